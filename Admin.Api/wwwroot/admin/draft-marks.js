// Shows which fields of a form come from a draft.
import { createButton } from './draft-notes.js';
import { T } from './texts.js';

/** @typedef {import('./field-values.js').Field} Field */

const uploadedPictures = /\/pictures\/[0-9a-f]{32}(-small|-medium)?\.webp/g;

/** @param {Field} field */
const getLabel = field => {
  const product = field.closest('tr')?.querySelector('[name^=title-was-]')?.getAttribute('value');
  const label = field.closest('.photo')?.querySelector('label') ?? field.labels?.[0];
  const text = label?.textContent?.replace(/\*\s*$/, '').trim();
  return product ? `${product} (${text || field.getAttribute('placeholder')})` : text || field.getAttribute('aria-label') || field.name;
};

/**
 * Returns one entry for each change as the user sees it. The fields of a product's photos are one, and so are the buttons of one choice.
 * @param {Field[]} fields
 */
export const nameChanges = fields => {
  const chosen = fields.filter(field => !field.matches('[type=radio]:not(:checked)'));
  const distinct = new Map(chosen.map(field => [field.closest('.photo') ?? field, field]));
  return [...distinct.values()].map(field => ({ field, label: getLabel(field) }));
};

/** @param {Field} field */
const unfold = field => {
  for (let part = field.closest('details'); part; part = part.parentElement?.closest('details') ?? null) part.open = true;
};

/**
 * Marks the fields, and returns a list that leads to each of them.
 * @param {Field[]} fields
 */
export const markAsRestored = fields => {
  for (const field of fields) {
    field.classList.add('restored');
    field.setAttribute('aria-description', T('This is what you typed before.'));
    unfold(field);
  }
  const list = document.createElement('ul');
  for (const { field, label } of nameChanges(fields)) {
    const button = createButton(label, () => {
      unfold(field);
      field.focus({ preventScroll: true });
      field.scrollIntoView({ block: 'center' });
    });
    list.appendChild(document.createElement('li')).append(button);
  }
  return list;
};

/** @param {HTMLFormElement} form */
export const removeMarks = form => {
  for (const field of form.querySelectorAll('.restored')) {
    field.classList.remove('restored');
    field.removeAttribute('aria-description');
  }
};

/**
 * The server deletes an uploaded picture that nothing uses.
 * @param {Field[]} fields
 * @param {HTMLElement} note
 */
export const checkPictures = (fields, note) => {
  const warning = document.createTextNode(` ${T('One of its pictures no longer loads. Upload it again.')}`);
  for (const address of new Set(fields.flatMap(field => field.value.match(uploadedPictures) ?? []))) {
    const probe = new Image();
    probe.addEventListener('error', () => note.firstElementChild?.append(warning));
    probe.src = address.replace(/(-small|-medium)?\.webp$/, '-small.webp');
  }
};
