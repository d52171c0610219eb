// The messages about drafts.
import { T } from './texts.js';

/** @type {(text: string, act: () => void) => HTMLButtonElement} */
export const createButton = (text, act) => {
  const button = Object.assign(document.createElement('button'), { type: 'button', className: 'link', textContent: text });
  button.addEventListener('click', act);
  return button;
};

/** @type {(text: string, href: string) => HTMLAnchorElement} */
export const createLink = (text, href) => Object.assign(document.createElement('a'), { href, dir: 'auto', textContent: text });

/**
 * Replaces the text with which a note was created. Warnings that were appended stay.
 * @type {(note: HTMLElement, ...parts: (string | Node)[]) => void}
 */
export const setText = (note, ...parts) => note.querySelector('span')?.replaceChildren(...parts);

/** @type {(text: string, ...controls: HTMLElement[]) => HTMLElement} */
export const createNote = (text, ...controls) => {
  const note = Object.assign(document.createElement('div'), { className: 'flash warning draft' });
  note.setAttribute('role', 'status');
  const paragraph = document.createElement('p');
  paragraph.append(Object.assign(document.createElement('span'), { textContent: text }));
  note.append(paragraph, ...controls);
  return note;
};

/** @param {boolean} [isUnconfirmed] */
export const describeDraft = isUnconfirmed =>
  isUnconfirmed
    ? T('This is what you typed before. Saving it wasn’t confirmed, so check the list before you change it.')
    : T('This is what you typed before. It is not saved yet.');

/** @type {(text: string, undo: () => void) => HTMLElement} */
export const createUndoNote = (text, undo) => {
  const button = createButton(T('Undo'), () => {
    note.remove();
    undo();
  });
  const note = createNote(text, button);
  note.classList.replace('warning', 'notice');
  return note;
};

/**
 * Shows a note with Undo, and gives it the focus, because the button that had the focus is gone.
 * @param {(note: HTMLElement) => void} insert
 * @param {string} text
 * @param {() => void} undo
 */
export const offerUndo = (insert, text, undo) => {
  const note = createUndoNote(text, undo);
  insert(note);
  note.querySelector('button')?.focus({ preventScroll: true });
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
