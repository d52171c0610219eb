// Proposes which files show the same product, from names such as mug-1.jpg and mug-2.jpg.

/** Cameras and phones give these names to all their files. */
const cameraName = /^(img|image|imagen|dsc[a-z]?|pxl|p|pic|picture|photo|foto|bild|scan|screenshot|untitled|whatsapp image)[\s\d.]*$/i;

/**
 * Returns a title such as "Oak chair 2" for "oak-chair_2.jpg", as the server does for a form without scripts.
 * @param {string} fileName
 */
export const suggestTitle = fileName =>
  fileName
    .normalize()
    .replace(/\.[^.]*$/, '')
    .replace(/[-_\s]+/g, ' ')
    .trim()
    .replace(/^./u, letter => letter.toUpperCase());

/** @param {File} file */
function splitName(file) {
  const title = suggestTitle(file.name);
  const digits = /(?:\((\d{1,9})\)|(\d{1,9}))$/.exec(title);
  return { file, stem: title.slice(0, digits?.index).trim(), number: Number(digits?.[1] ?? digits?.[2] ?? 0) };
}

/**
 * Returns the products in the order of their first files. Numbers that a gallery can't have, as in vase-1 to vase-15 or poster-50 and
 * poster-70, belong to different products.
 * @param {File[]} files
 * @param {number} maxPictures
 * @returns {{ title: string, files: File[] }[]}
 */
export function proposeProducts(files, maxPictures) {
  const names = files.map(splitName);
  return names.flatMap(name => {
    const same = names.filter(other => other.stem.toLowerCase() === name.stem.toLowerCase());
    const isOneProduct =
      same.length > 1 &&
      same.length <= maxPictures &&
      same.every(other => other.number <= maxPictures) &&
      /\p{L}/u.test(name.stem) &&
      !cameraName.test(name.stem);
    if (!isOneProduct) return [{ title: suggestTitle(name.file.name), files: [name.file] }];
    if (name !== same[0]) return [];
    return [{ title: name.stem, files: same.sort((one, other) => one.number - other.number).map(other => other.file) }];
  });
}
