// Compares the fields of one object with its draft. Only the fields that the user has changed are restored, so the others stay current.
import { areEquivalent, fill, keyOf, parseWas, read, readDefaults } from './field-values.js';

/** @typedef {import('./field-values.js').Field} Field */
/** @typedef {import('./field-values.js').Values} Values */

/**
 * @typedef {object} Work
 * @property {Values} base The saved values, their "was" fields and their version when the user began.
 * @property {Values} changes
 */

const wasSuffix = /-was(?=$|-\d+$)/;

/** @type {(field: Field) => boolean} */
const isTyped = field => !field.matches('[readonly], :disabled, [type=hidden], [type=password], [type=file], [type=submit], [type=button]');

export class DraftFields {
  /**
   * The values that the unsaved changes replaced before a conflict. Only saving settles the conflict, so a restored draft has it again.
   * @type {Values}
   */
  #unsettled = {};

  /**
   * @param {Element} container A form, or a row of it.
   * @param {boolean} isNew Whether the form adds an object. Its draft returns whole, because the original of a duplicate can change meanwhile.
   */
  constructor(container, isNew) {
    this.isNew = isNew;
    const named = /** @type {Field[]} */ ([...container.querySelectorAll(':is(input, textarea, select)[name]')]);
    const hidden = named.filter(field => field.type === 'hidden');
    this.typed = named.filter(isTyped);
    // The server detects a colleague's change with these hidden fields. No other hidden field is stored.
    this.wasFields = hidden.filter(field => wasSuffix.test(field.name));
    this.versions = hidden.filter(field => /^version(-|$)/.test(field.name));
    this.all = [...this.typed, ...this.wasFields, ...this.versions];
    this.loaded = readDefaults(this.all);
    this.base = { ...this.loaded };

    /** The saved values that the page states. */
    this.saved = read(this.wasFields);
    for (const was of this.wasFields) {
      for (const field of this.#findInputs(was)) this.saved[keyOf(field)] = parseWas(field, was.value);
    }
  }

  get changed() {
    const values = read(this.typed);
    return this.typed.filter(field => values[keyOf(field)] !== this.base[keyOf(field)]);
  }

  get isChanged() {
    return this.changed.length > 0;
  }

  /** @returns {Work} */
  get work() {
    return { base: { ...this.base, ...this.#unsettled }, changes: read(this.changed) };
  }

  /**
   * The response to a form shows what the user has sent. For a field without a "was" field, only the draft knows the saved value.
   * @param {Work} [work]
   */
  continueFrom(work) {
    const earlier = work?.base ?? {};
    this.base = { ...this.base, ...earlier, ...this.saved };
    const unsaved = this.#findWasFields(this.changed).flatMap(was => [was, ...this.#findInputs(was)].map(keyOf));
    this.#unsettled = Object.fromEntries(Object.entries(earlier).filter(([key]) => unsaved.includes(key)));
  }

  /**
   * Restores the unsaved changes with the values that they replaced, so that the server reports a conflict if one of those has changed.
   * @param {Work} work
   * @returns {boolean} Whether there is such a conflict.
   */
  restore({ base, changes }) {
    const unsaved = this.typed.filter(
      field => keyOf(field) in changes && !areEquivalent(field, changes[keyOf(field)], this.loaded[keyOf(field)]),
    );
    const wasFields = this.#findWasFields(unsaved);
    const inputs = [...unsaved, ...wasFields.flatMap(was => this.#findInputs(was))];
    const compared = [...inputs, ...wasFields.filter(was => this.#findInputs(was).length === 0)];
    const hasConflict = compared.some(field => {
      const key = keyOf(field);
      return key in base && ![this.loaded[key], this.saved[key]].some(value => areEquivalent(field, base[key], value));
    });

    const keys = [...(this.isNew ? this.typed : inputs), ...wasFields, ...(hasConflict ? this.versions : [])].map(keyOf);
    for (const key of keys) this.base[key] = base[key] ?? this.base[key];
    this.fill(Object.fromEntries(keys.map(key => [key, changes[key] ?? this.base[key]])));
    return hasConflict;
  }

  reset() {
    this.base = { ...this.loaded };
    this.fill(this.loaded);
  }

  /** @param {Values} values */
  fill(values) {
    fill(this.all, values);
  }

  /** @param {Field} was */
  #findInputs(was) {
    const name = was.name.replace(wasSuffix, '');
    return this.typed.filter(field => field.name === name);
  }

  /**
   * Fields with the same data-group count as one, such as the price and the former price.
   * @param {Field[]} inputs
   */
  #findWasFields(inputs) {
    const own = this.wasFields.filter(was => this.#findInputs(was).some(field => inputs.includes(field)));
    const groups = own.map(was => was.dataset.group).filter(Boolean);
    return this.wasFields.filter(was => own.includes(was) || groups.includes(was.dataset.group));
  }
}
