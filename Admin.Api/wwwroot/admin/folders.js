// Reads the files in a folder that the user has dropped.

const names = new Intl.Collator(undefined, { numeric: true });

/**
 * A browser returns at most 100 entries at a time.
 * @param {FileSystemDirectoryEntry} folder
 */
async function listEntries(folder) {
  const reader = folder.createReader();
  const entries = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const part = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (part.length === 0) return entries;
    entries.push(...part);
  }
}

/**
 * Returns a file, or the files of a folder and its subfolders in the order of their names. It leaves out hidden ones, such as the
 * "._mug.jpg" that macOS writes beside a photo.
 * @param {FileSystemEntry} entry
 * @returns {Promise<File[]>}
 */
export async function readFiles(entry) {
  if (entry.isFile) return [await new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject))];
  const entries = await listEntries(/** @type {FileSystemDirectoryEntry} */ (entry));
  const visible = entries.filter(inner => !inner.name.startsWith('.')).sort((one, other) => names.compare(one.name, other.name));
  return (await Promise.all(visible.map(readFiles))).flat();
}
