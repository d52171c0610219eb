// Proposes which files show the same product, from names such as mug-1.jpg and mug-2.jpg.

/** Cameras, phones and programs make the names of all their files from these words and numbers. */
const programWords = new Set(
  [
    'img image images imagen pic picture photo foto bild scan dsc dscf dscn pxl p e mvimg cimg imgp gopr dji fullsizerender',
    'whatsapp wa signal telegram fb received attachment download descarga téléchargement file pasted photoroom',
    'screenshot screen shot bildschirmfoto capture d écran captura de pantalla',
    'unnamed untitled design unbenannt ohne titel diseño sin título sans titre',
    'at am pm um à a las copy kopie copia copie',
  ].flatMap(line => line.split(' ')),
);

/** The names on the memory card of any camera, such as SAM_0001.JPG and 100_0001.JPG. */
const cameraFile = /^[A-Z\d_]{4}\d{4}\./;
const date = /^20\d\d ?[01]\d( ?[0-3]\d|$)/;
const invisibleMarks = /[\u00AD\u200B\u2060\uFEFF\p{Bidi_Control}]/gu;

/**
 * Returns a title such as "Oak chair 2" for "oak-chair_2.jpg", as the server does for a form without scripts.
 * @param {string} fileName
 */
export const suggestTitle = fileName =>
  fileName
    .replace(invisibleMarks, '')
    .normalize()
    .replace(/\.[^.]*$/, '')
    .replace(/[-\u2010\u2011_\s]+/g, ' ')
    .trim()
    .replace(/^./u, letter => letter.toUpperCase());

/** @typedef {{ file: File, title: string, stem: string, number: number }} Name */

/**
 * @param {File} file
 * @returns {Name}
 */
function splitName(file) {
  const title = suggestTitle(file.name);
  const digits = /(?:\((\d+)\)|(\d+))$/.exec(title);
  return { file, title, stem: title.slice(0, digits?.index).trim(), number: Number(digits?.[1] ?? digits?.[2] ?? 0) };
}

/** @param {string} text */
const getKey = text => text.toUpperCase();

/**
 * Whether a person has chosen a name. It can be an article number, such as 1042 or A-17.
 * @param {string} stem
 */
function namesProduct(stem) {
  const words = stem.toLowerCase().match(/\p{L}+/gu);
  if (!words) return /\d/.test(stem) && !date.test(stem);
  return /^\p{L}{1,2} ?\d{1,5}$/u.test(stem) || !words.every(word => programWords.has(word));
}

/**
 * Whether a title is only the name that a camera or a program has given a file, such as "IMG 4101".
 * @param {string} title
 * @param {string} fileName
 */
export const isAutomaticName = (title, fileName) => cameraFile.test(fileName) || !namesProduct(title);

/**
 * Beside bowl1-2, the number of bowl1 is that of the piece, not of the photo. So is the number of bowl2.
 * @param {Name[]} names
 * @returns {Name[]}
 */
function keepNumbersOfPieces(names) {
  const stems = names.filter(name => name.stem !== name.title).map(name => getKey(name.stem));
  const series = new Set(stems.filter(stem => /\d$/.test(stem)).map(stem => stem.replace(/ ?\d+$/, '')));
  return names.map(name => (series.has(getKey(name.stem)) ? { ...name, stem: name.title, number: 0 } : name));
}

/**
 * Returns the products in the order of their first files. Numbers that a gallery can't have, as in vase-1 to vase-15 or poster-50 and
 * poster-70, belong to different products. So do equal names, which come from different folders.
 * @param {File[]} files
 * @param {number} maxPictures
 * @returns {{ title: string, files: File[] }[]}
 */
export function proposeProducts(files, maxPictures) {
  const names = keepNumbersOfPieces(files.map(splitName));
  return names.flatMap(name => {
    const same = names.filter(other => getKey(other.stem) === getKey(name.stem));
    const isOneProduct =
      same.length > 1 &&
      same.length <= maxPictures &&
      same.every(other => other.number <= maxPictures) &&
      new Set(same.map(other => other.file.name)).size === same.length &&
      !same.some(other => cameraFile.test(other.file.name)) &&
      namesProduct(name.stem);
    if (!isOneProduct) return [{ title: name.title, files: [name.file] }];
    if (name !== same[0]) return [];
    return [{ title: name.stem, files: same.sort((one, other) => one.number - other.number).map(other => other.file) }];
  });
}
