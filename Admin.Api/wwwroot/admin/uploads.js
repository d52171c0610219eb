// Receives photos from the user and sends them to the server.
import { readFiles } from './folders.js';
import { T } from './texts.js';

/** @typedef {{ name?: string, image?: string, small?: string, error?: string, canRetry?: boolean }} Upload */

// The server closes the connection of a larger request.
const maxRequestBytes = 100 * 1024 * 1024;

/**
 * Whether the size is within the limits of PictureLimits.cs.
 * @param {File} file
 */
const hasAllowedSize = file => file.size <= (file.type === 'image/jpeg' ? 64 : 25) * 1024 * 1024;

/**
 * Returns the body of a request with the form's anti-forgery token.
 * @param {HTMLFormElement} form
 */
export const createBody = form => {
  const token = '__RequestVerificationToken';
  const body = new FormData();
  body.append(token, new FormData(form).get(token) ?? '');
  return body;
};

/**
 * @param {string} address
 * @param {HTMLFormElement} form
 * @param {File} file
 * @param {(share: number) => void} [showProgress]
 * @returns {Promise<Upload>}
 */
export const upload = (address, form, file, showProgress) =>
  new Promise(resolve => {
    const tooLarge = { error: T('This picture is too large.') };
    const refusedInFront = {
      error: T('The web server in front of the dashboard refuses files of this size. Ask your administrator to raise its limit.'),
      canRetry: true,
    };
    if (file.size >= maxRequestBytes) return resolve(tooLarge);
    const body = createBody(form);
    body.append('file', file);
    // Unlike fetch, this reports the progress of an upload.
    const request = new XMLHttpRequest();
    request.upload.addEventListener('progress', event => {
      if (event.total > 0) showProgress?.(event.loaded / event.total);
    });
    request.addEventListener('loadend', () => {
      if (request.status === 200 && request.response) resolve(request.response);
      // Only a proxy sends this status. The server gives its reasons with status 200.
      else if (request.status === 413) resolve(hasAllowedSize(file) ? refusedInFront : tooLarge);
      else
        resolve({ error: T('The upload failed. Check in another tab that you are online and signed in, then try again.'), canRetry: true });
    });
    request.open('POST', address);
    request.responseType = 'json';
    request.send(body);
  });

/** @param {File} file */
export const mayBePhoto = file => file.type.startsWith('image/') || /\.(heic|heif|hif|avif)$/i.test(file.name);

/**
 * Opens the file dialog. The promise stays pending if the user cancels it.
 * @param {string} accept
 * @returns {Promise<File>}
 */
export const chooseFile = accept =>
  new Promise(resolve => {
    const input = Object.assign(document.createElement('input'), { type: 'file', accept, hidden: true });
    input.addEventListener('change', () => {
      if (input.files?.[0]) resolve(input.files[0]);
    });
    for (const type of ['change', 'cancel']) input.addEventListener(type, () => input.remove());
    // Safari can lose the choice of an element that isn't part of the page.
    document.body.append(input);
    input.click();
  });

/** @param {DragEvent} event */
const hasFiles = event => event.dataTransfer?.types.includes('Files');

/**
 * Accepts files and folders that are dropped anywhere on the page, because a browser would otherwise leave the page to show them.
 * @param {Element} target
 * @param {(files: File[]) => void} take
 * @param {(text: string) => void} showError
 */
export const acceptDrops = (target, take, showError) => {
  let depth = 0;
  const mark = () => target.classList.toggle('dropping', depth > 0);
  addEventListener('dragenter', event => {
    if (hasFiles(event)) {
      depth++;
      mark();
    }
  });
  addEventListener('dragleave', event => {
    if (hasFiles(event)) {
      depth--;
      mark();
    }
  });
  addEventListener('dragover', event => {
    if (hasFiles(event)) event.preventDefault();
  });
  addEventListener('drop', async event => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    depth = 0;
    mark();
    const entries = [...(event.dataTransfer?.items ?? [])].flatMap(item => item.webkitGetAsEntry() ?? []);
    if (!entries.some(entry => entry.isDirectory)) return take([...(event.dataTransfer?.files ?? [])]);

    const files = await Promise.all(entries.map(readFiles)).catch(() => []);
    const photos = files.flat().filter(mayBePhoto);
    if (photos.length > 0) take(photos);
    else showError(T('This folder has no photos that can be read. Open it, and choose the photos.'));
  });
  addEventListener('paste', event => {
    const photos = [...(event.clipboardData?.files ?? [])].filter(mayBePhoto);
    // Spreadsheet programs copy a cell both as text and as a picture.
    const isText = event.target instanceof Element && event.target.closest('.workbench') && event.clipboardData?.getData('text/plain');
    if (photos.length === 0 || isText) return;
    event.preventDefault();
    take(photos);
  });
};

/**
 * @param {Element} status
 * @param {string[]} texts
 */
export const say = (status, texts, isError = true) => {
  status.className = isError && texts.length > 0 ? 'errors' : 'help';
  status.replaceChildren(...texts.map(text => Object.assign(document.createElement('p'), { textContent: text })));
};
