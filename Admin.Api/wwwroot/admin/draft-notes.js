// The messages about drafts.
import { T } from './texts.js';

/** @param {string} text */
const createNote = text => {
  const note = Object.assign(document.createElement('div'), { className: 'flash warning draft' });
  note.setAttribute('role', 'status');
  note.append(Object.assign(document.createElement('p'), { textContent: text }));
  return note;
};

/** @param {boolean} [isUnconfirmed] */
export const describeDraft = isUnconfirmed =>
  isUnconfirmed
    ? T('This is what you typed before. Saving it wasn’t confirmed, so check the list before you change it.')
    : T('This is what you typed before. It is not saved yet.');

/**
 * @param {string} text
 * @param {() => void} discard
 */
export const createDraftNote = (text, discard) => {
  const note = createNote(text);
  const button = Object.assign(document.createElement('button'), { type: 'button', className: 'link', textContent: T('Discard it') });
  button.addEventListener('click', () => {
    note.remove();
    discard();
  });
  note.append(button);
  return note;
};

/**
 * Shows a warning while the browser refuses to store the form's draft.
 * @param {HTMLFormElement} form
 * @param {boolean} isSafe
 */
export const showSafety = (form, isSafe) => {
  const shown = form.querySelector('.draft.unsafe');
  if (isSafe) shown?.remove();
  if (isSafe || shown) return;
  const note = createNote(T('This browser can’t keep a draft. Save before you leave this page.'));
  note.classList.add('unsafe');
  form.prepend(note);
};
