// Keeps the names of the uploaded photos, their groups and their texts until their products are added.
import { createDraftNote, describeDraft, showSafety } from './draft-notes.js';
import { createId, Draft } from './draft-store.js';
import { T } from './texts.js';

/** @typedef {{ category: string, products: import('./photo-product.js').StoredProduct[] }} Work */

export class PhotoDraft {
  /** @type {Draft<Work>} */
  draft = new Draft('photos');

  /** Stays the same until the products are added, so the server recognizes a repetition. */
  actionId = createId();
  isUnconfirmed = false;

  /** @type {HTMLElement | null} */
  note = null;

  /** @param {HTMLFormElement} form */
  constructor(form) {
    this.form = form;
  }

  /**
   * Returns the work to restore.
   * @param {() => void} clear Empties the page when the user discards the work.
   */
  open(clear) {
    if (this.form.classList.contains('overlay')) {
      this.offer();
      return null;
    }
    const record = this.draft.open();
    if (!record) return null;
    this.actionId = record.actionId ?? this.actionId;
    this.isUnconfirmed = record.isUnconfirmed === true;
    this.note = createDraftNote(describeDraft(this.isUnconfirmed), () => {
      this.draft.discard();
      this.renew();
      clear();
    });
    this.form.prepend(this.note);
    return record.work;
  }

  /** On the list of products, the form would cover the list, so a link leads to the draft. */
  offer() {
    const earlier = new Draft('photos');
    if (!earlier.open()) return;
    const note = createDraftNote(T('Some of your photos aren’t added as products yet.'), () => earlier.discard());
    note.firstElementChild?.after(Object.assign(document.createElement('a'), { href: this.form.action, textContent: T('Continue') }));
    this.form.before(note);
  }

  /** @param {Work} work */
  keep(work) {
    if (work.products.length === 0) {
      this.draft.remove();
      this.note?.remove();
    } else if (!this.draft.has(work) || this.draft.record?.isUnconfirmed !== this.isUnconfirmed) {
      this.draft.write(work, { actionId: this.actionId, isUnconfirmed: this.isUnconfirmed });
    }
    showSafety(this.form, this.draft.isSafe);
  }

  /** The next products are another action. */
  renew() {
    this.actionId = createId();
    this.isUnconfirmed = false;
  }
}
