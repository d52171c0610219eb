// Keeps what the user types into a form until the server has saved it, and restores it when the form is opened again.
//
// data-guard       The tab keeps the form from the moment when it is sent, and the browser asks before the user leaves it.
// data-draft       The browser keeps each change. The value names the object; without one, the address does.
// data-draft-kind  "add" for a form that adds an object, and "rows" for a table with one object in each row.
//
// A link with data-discard-draft, such as Cancel, discards the drafts.
import { rehomeAttributes } from './attributes.js';
import { findAddition, showAddition } from './draft-additions.js';
import { DraftFields } from './draft-fields.js';
import { discardOnCancel } from './draft-leaving.js';
import { checkPictures, markAsRestored, nameChanges, removeMarks } from './draft-marks.js';
import { createButton, createNote, describeDraft, offerUndo, setText, showSafety } from './draft-notes.js';
import { answersForm, createId, Draft, markAsSent } from './draft-store.js';
import { browserStorage, tabStorage } from './storage.js';
import { T } from './texts.js';

/** @typedef {{ fields: DraftFields, draft: Draft<import('./draft-fields.js').Work> }} Part */

const maxNamedChanges = 5;

class FormDraft {
  /** While this script fills the fields, their events aren't the user's. */
  isFilling = false;
  isSent = false;

  /** Whether the page shows unsaved values that no draft has. */
  lacksDraft = false;

  /** @type {HTMLElement | null} */
  note = null;
  discardButton = createButton('', () => this.discard());

  /** @param {HTMLFormElement} form */
  constructor(form) {
    this.form = form;
    this.isLasting = 'draft' in form.dataset;
    this.hasRows = form.dataset.draftKind === 'rows';
    /** @type {HTMLInputElement | null} */
    this.id = form.querySelector('[name=draft-id]');
    this.isUnconfirmed = false;
    this.isTouched = form.dataset.guard === 'changed';

    const name = form.dataset.draft || location.pathname + location.search;
    /** @type {(container: Element, name: string) => Part} */
    const createPart = (container, name) => ({
      fields: new DraftFields(container, form.dataset.draftKind === 'add'),
      draft: new Draft(name, this.isLasting ? browserStorage : tabStorage),
    });
    const ids = [...form.querySelectorAll('tr [name=id]')];
    this.parts = this.hasRows
      ? ids.map(id => createPart(id.closest('tr') ?? form, `${name} ${id.getAttribute('value')}`))
      : [createPart(form, name)];
  }

  start() {
    if (answersForm) this.fill(() => this.continueAfterAnswer());
    else this.restore();

    for (const type of ['input', 'change']) {
      this.form.addEventListener(type, event => {
        if (this.isFilling) return;
        this.isTouched = true;
        this.isSent = false;
        if (this.note?.isConnected) this.showCount();
        if (this.isLasting)
          this.keep(this.parts.filter(({ fields }) => !this.hasRows || fields.typed.some(field => field === event.target)));
      });
    }
    discardOnCancel(document, location.pathname + location.search, () =>
      this.parts.some(({ draft }) => draft.record) ? this.discard() : null,
    );
    addEventListener('beforeunload', event => {
      if (this.isTouched && !this.isSent && !this.isKept) event.preventDefault();
    });
  }

  /** Whether the drafts have all of the user's work. They can't hold files. */
  get isKept() {
    const hasFiles = [...this.form.querySelectorAll('input')].some(input => input.files?.length);
    return this.isLasting && !this.lacksDraft && !hasFiles && this.parts.every(({ draft }) => draft.isStored);
  }

  get changed() {
    return this.parts.flatMap(({ fields }) => fields.changed);
  }

  /**
   * @template Result
   * @param {() => Result} setFields
   */
  fill(setFields) {
    this.isFilling = true;
    const result = setFields();
    this.isFilling = false;
    return result;
  }

  continueAfterAnswer() {
    for (const { fields, draft } of this.parts) {
      const record = draft.open(false);
      this.lacksDraft = !record && !this.hasRows;
      fields.continueFrom(record?.work);
      if (!record) continue;
      if (!this.isLasting) draft.remove();
      // A reload sends the earlier values again, and the user can have typed more since.
      else if (!draft.wasJustSent) fields.fill(record.work.changes);
    }
    if (this.isLasting) this.keep(this.parts);
  }

  restore() {
    let hasConflict = false;
    /** @type {import('./field-values.js').Field[]} */
    const restored = [];
    for (const { fields, draft } of this.parts) {
      const record = draft.open();
      if (!record) continue;
      const work = { ...record.work, changes: rehomeAttributes(this.form, record.work.changes) };
      if (this.fill(() => fields.restore(work))) hasConflict = true;
      restored.push(...fields.changed);
      if (fields.isChanged) this.attempt = record;
      else draft.remove();
    }
    if (restored.length > 0) this.describe(restored, hasConflict);
  }

  /**
   * @param {import('./field-values.js').Field[]} restored
   * @param {boolean} hasConflict
   */
  async describe(restored, hasConflict) {
    this.isTouched = true;
    const note = createNote(T('This is what you typed before.'), this.discardButton, markAsRestored(restored));
    if (hasConflict && !this.id) {
      note.firstElementChild?.append(` ${T('One of the fields that you changed was saved with another value meanwhile.')}`);
    }
    this.note = note;
    this.form.prepend(note);
    this.showCount();
    checkPictures(restored, note);

    const [{ draft }] = this.parts;
    const added = await findAddition(draft);
    if (!added) return setText(note, describeDraft(this.isUnconfirmed));
    showAddition(note, added, draft.record !== null);
    const addAsNew = createButton(T('Add as new'), () => {
      addAsNew.remove();
      this.attempt = { actionId: createId() };
      this.form.requestSubmit();
    });
    this.discardButton.before(addAsNew);
  }

  showCount() {
    const { length } = nameChanges(this.changed);
    this.discardButton.textContent = length === 1 ? T('Discard 1 change') : T('Discard {0} changes', length);
    this.discardButton.hidden = length === 0;
  }

  discard() {
    const { attempt } = this;
    const works = this.parts.map(({ fields }) => fields.work);
    const labels = nameChanges(this.changed).map(({ label }) => label);
    const named = labels.length > maxNamedChanges ? [...labels.slice(0, maxNamedChanges), `… (${labels.length})`] : labels;
    const text = T('Your changes were discarded: {0}', named.join(', '));
    // A form without data-draft hasn't stored what was typed since it was sent.
    this.keep(this.parts);
    const drafts = this.parts.flatMap(({ draft }) => draft.discard());
    this.isTouched = false;
    // The response to a form has no note and no saved values to show. Its Cancel leaves the page.
    if (answersForm) return { text, drafts };

    for (const { fields } of this.parts) this.fill(() => fields.reset());
    this.attempt = { actionId: createId() };
    this.note?.remove();
    removeMarks(this.form);
    const undo = () => {
      const conflicts = this.fill(() => this.parts.map(({ fields }, index) => fields.restore(works[index])));
      this.attempt = attempt;
      this.keep(this.parts);
      this.describe(this.changed, conflicts.includes(true));
      this.discardButton.focus();
    };
    offerUndo(note => this.form.prepend(note), text, undo);
    return { text, drafts };
  }

  /** @returns {import('./draft-store.js').Attempt} */
  get attempt() {
    return { actionId: this.id?.value, isUnconfirmed: this.isUnconfirmed };
  }

  set attempt({ actionId, isUnconfirmed }) {
    if (this.id && actionId) this.id.value = actionId;
    this.isUnconfirmed = isUnconfirmed === true;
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

  /**
   * Returns the references of the drafts. An unchanged form has one too, because the response can add a photo to it.
   * @param {HTMLElement | null} button
   */
  send(button) {
    if (button instanceof HTMLButtonElement && button.name === 'new-draft-id') this.attempt = { actionId: button.value };
    this.isSent = true;
    this.isUnconfirmed = this.form.dataset.draftKind === 'add';
    for (const { fields, draft } of this.parts) {
      if (!this.hasRows || fields.isChanged) draft.write(fields.work, this.attempt);
    }
    this.form.querySelector('[name=draft-revision]')?.setAttribute('value', this.parts[0].draft.record?.revision ?? '');
    return this.parts.map(({ draft }) => draft.reference);
  }
}

const form = document.querySelector('form[data-guard]');
const formDraft = form instanceof HTMLFormElement ? new FormDraft(form) : null;
formDraft?.start();

// The success of another form says nothing about this one.
addEventListener('submit', event => {
  if (!event.defaultPrevented) markAsSent(formDraft && event.target === form ? formDraft.send(event.submitter) : []);
});
