// Keeps the names of the uploaded photos, their groups and their texts until their products are added.
import { findAddition, showAddition } from './draft-additions.js';
import { discardOnCancel } from './draft-leaving.js';
import { createButton, createLink, createNote, describeDraft, offerUndo, setText, showSafety } from './draft-notes.js';
import { bringBack, createId, Draft } from './draft-store.js';
import { T } from './texts.js';

/** @typedef {{ category: string, products: import('./photo-product.js').StoredProduct[] }} Work */

/** @type {(work: Work) => number} */
const countPhotos = work => work.products.flatMap(product => product.cards).length;

/** @type {(count: number) => string} */
const describeDiscard = count => (count === 1 ? T('Discard 1 photo and its texts') : T('Discard {0} photos and their texts', count));

/** @type {(count: number) => string} */
export const describeRemoval = count => (count === 1 ? T('1 photo was removed.') : T('{0} photos were removed.', count));

export class PhotoDraft {
  /** @type {Draft<Work>} */
  draft = new Draft('photos');

  /** Stays the same until the products are added, so the server adds them once. */
  actionId = createId();
  isUnconfirmed = false;
  photoCount = 0;

  /** @type {HTMLElement | null} */
  note = null;
  discardButton = createButton('', () => this.discard());

  /**
   * @param {HTMLFormElement} form
   * @param {() => () => void} clear Empties the page, and returns a function that fills it again.
   */
  constructor(form, clear) {
    this.form = form;
    this.clear = clear;
    discardOnCancel(form, form.action, () => (this.photoCount > 0 ? this.discard() : null));
  }

  /** Returns the work to restore. */
  open() {
    if (this.form.classList.contains('overlay')) {
      this.offer();
      return null;
    }
    const record = this.draft.open();
    if (!record) return null;
    this.actionId = record.actionId ?? this.actionId;
    this.isUnconfirmed = record.isUnconfirmed === true;
    this.describe();
    return record.work;
  }

  async describe() {
    const note = this.showNote();
    const added = await findAddition(this.draft);
    if (added) this.showAdded(added);
    else setText(note, describeDraft(this.isUnconfirmed));
  }

  showNote() {
    this.note?.remove();
    this.note = createNote(T('This is what you typed before.'), this.discardButton);
    this.form.prepend(this.note);
    return this.note;
  }

  /**
   * @param {import('./draft-additions.js').Addition} added
   * @param {HTMLButtonElement} [choice] The button that the user has pressed. Without one, the user still chooses whether to publish.
   */
  showAdded(added, choice) {
    const note = this.showNote();
    showAddition(note, added, this.draft.record !== null && this.draft.record.revision !== added.revision);
    const addAsNew = createButton(T('Add as new'), () => {
      this.renew();
      if (this.draft.record) this.keep(this.draft.record.work);
      note.remove();
      if (choice) choice.click();
      else [...this.form.querySelectorAll('button')].find(button => button.type === 'submit')?.focus();
    });
    this.discardButton.before(addAsNew);
    if (choice) note.querySelector('a')?.focus();
  }

  /** On the list of products, the form would cover the list, so a link leads to the draft. */
  async offer() {
    /** @type {Draft<Work>} */
    const earlier = new Draft('photos');
    if (!earlier.open()) return;
    const added = await findAddition(earlier);
    const note = createNote(T('Some of your photos aren’t added as products yet.'));
    if (added) showAddition(note, added, earlier.record !== null);
    if (earlier.record) {
      const count = countPhotos(earlier.record.work);
      const discard = createButton(describeDiscard(count), () => {
        const drafts = earlier.discard();
        const undo = () => {
          bringBack(drafts);
          this.offer();
        };
        offerUndo(undoNote => note.replaceWith(undoNote), describeRemoval(count), undo);
      });
      note.append(createLink(T('Continue'), this.form.action), discard);
    }
    this.form.before(note);
  }

  discard() {
    const { actionId, isUnconfirmed } = this;
    const text = describeRemoval(this.photoCount);
    const drafts = this.draft.discard();
    this.renew();
    const refill = this.clear();
    const undo = () => {
      this.actionId = actionId;
      this.isUnconfirmed = isUnconfirmed;
      refill();
      this.describe();
    };
    offerUndo(note => this.form.prepend(note), text, undo);
    return { text, drafts };
  }

  /** @param {Work} work */
  keep(work) {
    const { draft, actionId, isUnconfirmed } = this;
    if (work.products.length === 0) {
      draft.remove();
      this.note?.remove();
    } else if (!draft.has(work) || draft.record?.isUnconfirmed !== isUnconfirmed || draft.record.actionId !== actionId) {
      draft.write(work, { actionId, isUnconfirmed });
    }
    this.photoCount = countPhotos(work);
    this.discardButton.textContent = describeDiscard(this.photoCount);
    showSafety(this.form, draft.isSafe);
  }

  /** The next products are another action. */
  renew() {
    this.actionId = createId();
    this.isUnconfirmed = false;
  }
}
