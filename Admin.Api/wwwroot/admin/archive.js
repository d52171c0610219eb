// Sends the ZIP of a shop in pieces, because proxies and the server limit the size of a request. It then lets the server unpack the photos.
import { T } from './texts.js';
import { createBody, say } from './uploads.js';

// The server accepts multiples of 64 KiB.
const pieceBytes = 4 * 1024 * 1024;

/** @typedef {{ upload?: string, error?: string }} Answer */
/** @typedef {{ file: File, upload?: string, start: number }} Transfer */

/** @type {(form: HTMLFormElement, transfer: Transfer) => Promise<Answer>} */
const sendPiece = async (form, { file, upload, start }) => {
  const body = createBody(form);
  body.append('upload', upload ?? '');
  body.append('size', String(file.size));
  body.append('start', String(start));
  body.append('file', file.slice(start, start + pieceBytes), file.name);
  const answer = await fetch(form.dataset.archive ?? '', { method: 'POST', body, redirect: 'manual' });

  // Only a proxy sends this status. The server gives its reasons with status 200.
  return answer.status === 413
    ? { error: T('The web server in front of the dashboard refuses files of this size. Ask your administrator to raise its limit.') }
    : answer.json();
};

/** @type {(form: HTMLFormElement, upload: string) => void} */
const unpack = (form, upload) => {
  form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'upload', value: upload }));
  form.action = form.dataset.unpack ?? '';

  // With this type, the form sends only the name of the file.
  form.enctype = 'application/x-www-form-urlencoded';
  form.submit();
};

/** @param {HTMLFormElement} form */
const prepare = form => {
  /** @type {HTMLInputElement | null} */
  const input = form.querySelector('input[type=file]');
  /** @type {HTMLElement | null} */
  const panel = form.querySelector('.importing');
  const bar = form.querySelector('progress');
  const label = form.querySelector('#upload-progress');
  const status = form.querySelector('[role=alert]');
  if (!input || !panel || !bar || !label || !status) return;

  /** @type {Transfer | undefined} */
  let interrupted;

  /** @type {(transfer: Transfer) => Promise<string | undefined>} */
  const send = async transfer => {
    do {
      bar.value = transfer.start / Math.max(1, transfer.file.size);
      label.textContent = T('Uploading: {0} %', Math.floor(100 * bar.value));
      const answer = await sendPiece(form, transfer);
      if (answer.error) return answer.error;

      transfer.upload = answer.upload;
      transfer.start += pieceBytes;
    } while (transfer.start < transfer.file.size);

    bar.removeAttribute('value');
    label.textContent = T('Unpacking the photos…');
    unpack(form, transfer.upload ?? '');
    return undefined;
  };

  form.addEventListener('submit', async event => {
    event.preventDefault();
    const file = input.files?.[0];
    if (!file || !panel.hidden) return;

    const transfer = interrupted?.file === file ? interrupted : { file, start: 0 };
    interrupted = undefined;
    panel.hidden = false;
    say(status, []);
    const error = await send(transfer).catch(() => {
      // The next press continues with the piece that has failed.
      interrupted = transfer;
      return T('The upload failed. Check in another tab that you are online and signed in, then try again.');
    });
    if (error) {
      panel.hidden = true;
      say(status, [error]);
    }
  });

  // The user can return with Back, to a form that has changed.
  addEventListener('pageshow', event => {
    if (event.persisted) location.reload();
  });
};

/** @type {HTMLFormElement | null} */
const uploading = document.querySelector('form[data-archive]');
if (uploading) prepare(uploading);

/** @type {HTMLFormElement | null} */
const unpacking = document.querySelector('form[data-unpacking=running]');
if (unpacking) {
  unpacking.querySelector('.actions')?.remove();
  unpacking.submit();
}
