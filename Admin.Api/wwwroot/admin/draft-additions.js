// Finds out whether a draft was added already. The response can have been lost, or another tab can have sent the draft.
import { createLink, setText } from './draft-notes.js';
import { T } from './texts.js';

/** @typedef {{ name: string, url: string, revision: string | null }} Addition */

const address = new URL('drafts/added', import.meta.url).pathname;

/**
 * Returns what the draft has added, and removes the draft unless it was changed afterward. Also returns null if the server doesn't answer;
 * it checks again when the draft is sent.
 * @template Work
 * @param {import('./draft-store.js').Draft<Work>} draft
 * @returns {Promise<Addition | null>}
 */
export const findAddition = async draft => {
  const id = draft.record?.actionId;
  if (!id) return null;
  const { added } = await fetch(`${address}?id=${encodeURIComponent(id)}`, { redirect: 'manual' })
    .then(response => response.json())
    .catch(() => ({}));
  if (!added || draft.record?.actionId !== id) return null;
  if (added.revision === draft.record.revision) draft.remove();
  return added;
};

/**
 * @param {HTMLElement} note
 * @param {Addition} added
 * @param {boolean} hasLaterChanges
 */
export const showAddition = (note, { name, url }, hasLaterChanges) =>
  setText(note, `${T('Already added:')} `, createLink(name, url), hasLaterChanges ? `. ${T('Your other changes aren’t saved.')}` : '');
