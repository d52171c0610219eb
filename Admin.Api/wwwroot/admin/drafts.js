// Keeps what the user types into a form until the server has saved it, and restores it when the form is opened again.
//
// data-guard       The tab keeps the form from the moment when it is sent, and the browser asks before the user leaves it.
// data-draft       The browser keeps each change. The value names the object; without one, the address does.
// data-draft-kind  "add" for a form that adds an object, and "rows" for a table with one object in each row.
import { DraftFields } from './draft-fields.js';
import { createDraftNote, describeDraft, showSafety } from './draft-notes.js';
import { answersForm, Draft, markAsSent } from './draft-store.js';
import { browserStorage, tabStorage } from './storage.js';
import { T } from './texts.js';

/** @typedef {{ fields: DraftFields, draft: Draft<import('./draft-fields.js').Work> }} Part */

const uploadedPictures = /\/pictures\/[0-9a-f]{32}(-small|-medium)?\.webp/g;

class FormDraft {
  /** While this script fills the fields, their events aren't the user's. */
  isFilling = false;
  isSent = false;

  /** Whether the page shows unsaved values that no draft has. */
  lacksDraft = false;

  /** @param {HTMLFormElement} form */
  constructor(form) {
    this.form = form;
    this.isLasting = 'draft' in form.dataset;
    this.hasRows = form.dataset.draftKind === 'rows';
    /** @type {HTMLInputElement | null} */
    this.actionId = form.dataset.draftKind === 'add' ? form.querySelector('[name=action-id]') : null;
    this.loadedActionId = this.actionId?.value ?? '';
    this.isUnconfirmed = false;
    this.isTouched = form.dataset.guard === 'changed';

    const name = form.dataset.draft || location.pathname + location.search;
    /** @type {(container: Element, name: string) => Part} */
    const createPart = (container, name) => ({
      fields: new DraftFields(container),
      draft: new Draft(name, this.isLasting ? browserStorage : tabStorage),
    });
    const ids = [...form.querySelectorAll('tr [name=id]')];
    this.parts = this.hasRows
      ? ids.map(id => createPart(id.closest('tr') ?? form, `${name} ${id.getAttribute('value')}`))
      : [createPart(form, name)];
  }

  start() {
    this.isFilling = true;
    if (answersForm) this.continueAfterAnswer();
    else this.restore();
    this.isFilling = false;

    for (const type of ['input', 'change']) {
      this.form.addEventListener(type, event => {
        if (this.isFilling) return;
        this.isTouched = true;
        this.isSent = false;
        if (this.isLasting)
          this.keep(this.parts.filter(({ fields }) => !this.hasRows || fields.typed.some(field => field === event.target)));
      });
    }
    for (const link of document.querySelectorAll('[data-discard-draft]')) {
      link.addEventListener('click', () => {
        for (const { draft } of this.parts) draft.discard();
      });
    }
    addEventListener('beforeunload', event => {
      if (this.isTouched && !this.isSent && !this.isKept) event.preventDefault();
    });
  }

  /** Whether the drafts have all of the user's work. They can't hold files. */
  get isKept() {
    const hasFiles = [...this.form.querySelectorAll('input')].some(input => input.files?.length);
    return this.isLasting && !this.lacksDraft && !hasFiles && this.parts.every(({ draft }) => draft.isSafe);
  }

  continueAfterAnswer() {
    for (const { fields, draft } of this.parts) {
      const record = draft.open(false);
      this.lacksDraft = !record && !this.hasRows;
      if (!record) continue;
      fields.continueFrom(record.work);
      if (!this.isLasting) draft.remove();
      // A reload sends the earlier values again, and the user can have typed more since.
      else if (!draft.wasJustSent) fields.fill(record.work.changes);
    }
    if (this.isLasting) this.keep(this.parts);
  }

  restore() {
    let hasConflict = false;
    /** @type {Part[]} */
    const restored = [];
    for (const part of this.parts) {
      const record = part.draft.open();
      if (!record) continue;
      if (part.fields.restore(record.work)) hasConflict = true;
      if (!part.fields.isChanged) {
        part.draft.remove();
        continue;
      }
      restored.push(part);
      this.isUnconfirmed = record.isUnconfirmed === true;
      if (this.actionId && record.actionId) this.actionId.value = record.actionId;
    }
    if (restored.length === 0) return;

    this.isTouched = true;
    const conflict = hasConflict ? ` ${T('One of the fields that you changed was saved with another value meanwhile.')}` : '';
    const note = createDraftNote(describeDraft(this.isUnconfirmed) + conflict, () => this.discard());
    this.form.prepend(note);
    this.checkPictures(restored, note);
  }

  /**
   * The server deletes an uploaded picture that nothing uses.
   * @param {Part[]} parts
   * @param {HTMLElement} note
   */
  checkPictures(parts, note) {
    const texts = parts.flatMap(({ fields }) => Object.values(fields.work.changes)).join(' ');
    const warning = document.createTextNode(` ${T('One of its pictures no longer loads. Upload it again.')}`);
    for (const address of new Set(texts.match(uploadedPictures))) {
      const probe = new Image();
      probe.addEventListener('error', () => note.firstElementChild?.append(warning));
      probe.src = address.replace(/(-small|-medium)?\.webp$/, '-small.webp');
    }
  }

  discard() {
    this.isFilling = true;
    for (const { fields, draft } of this.parts) {
      draft.discard();
      fields.reset();
    }
    if (this.actionId) this.actionId.value = this.loadedActionId;
    this.isFilling = false;
    this.isTouched = false;
    this.isUnconfirmed = false;
  }

  get attempt() {
    return { actionId: this.actionId?.value, isUnconfirmed: this.isUnconfirmed };
  }

  /** @param {Part[]} parts */
  keep(parts) {
    for (const { fields, draft } of parts) {
      if (!fields.isChanged) draft.remove();
      else if (!draft.has(fields.work)) draft.write(fields.work, this.attempt);
    }
    const isSafe = this.parts.every(({ draft }) => draft.isSafe);
    showSafety(this.form, isSafe);
  }

  /** Returns the references of the drafts. An unchanged form has one too, because the response can add a photo to it. */
  send() {
    this.isSent = true;
    this.isUnconfirmed = this.form.dataset.draftKind === 'add';
    for (const { fields, draft } of this.parts) {
      if (!this.hasRows || fields.isChanged) draft.write(fields.work, this.attempt);
    }
    return this.parts.map(({ draft }) => draft.reference);
  }
}

const form = document.querySelector('form[data-guard]');
const formDraft = form instanceof HTMLFormElement ? new FormDraft(form) : null;
formDraft?.start();

// The success of another form says nothing about this one.
addEventListener('submit', event => {
  if (!event.defaultPrevented) markAsSent(formDraft && event.target === form ? formDraft.send() : []);
});
