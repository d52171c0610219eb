// Cancel discards the drafts of a form, and the next page offers Undo. Signing out removes all drafts of the user.
import { createUndoNote } from './draft-notes.js';
import { bringBack, listOwnDrafts, ownPrefix, removeAtSignOut } from './draft-store.js';
import { tabStorage } from './storage.js';
import { T } from './texts.js';

/** @typedef {{ text: string, drafts: import('./draft-store.js').DiscardedDraft[] }} Discarded */

const cancelledKey = 'cancelled-drafts';

/**
 * @param {ParentNode} container Contains the links with data-discard-draft.
 * @param {string} address The page that shows the drafts.
 * @param {() => Discarded | null} discard
 */
export const discardOnCancel = (container, address, discard) => {
  for (const link of container.querySelectorAll('[data-discard-draft]')) {
    link.addEventListener('click', event => {
      const opensOtherTab = event instanceof MouseEvent && (event.ctrlKey || event.metaKey || event.shiftKey);
      const discarded = opensOtherTab ? null : discard();
      if (discarded?.drafts.length) tabStorage.write(cancelledKey, { ...discarded, address });
    });
  }
};

/** @type {(Discarded & { address: string }) | null} */
const cancelled = tabStorage.read(cancelledKey);
tabStorage.remove(cancelledKey);
if (cancelled?.drafts.every(({ key }) => key.startsWith(ownPrefix))) {
  const note = createUndoNote(cancelled.text, () => {
    bringBack(cancelled.drafts);
    location.assign(cancelled.address);
  });
  document.querySelector('.flashes')?.after(note);
}

document.querySelector('[data-sign-out]')?.addEventListener('submit', event => {
  if (listOwnDrafts().length > 0 && !confirm(T('Signing out discards what you have typed and not saved. Sign out anyway?'))) {
    event.preventDefault();
    return;
  }
  removeAtSignOut();
});
