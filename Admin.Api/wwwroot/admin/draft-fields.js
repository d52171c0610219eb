// Compares the fields of one object with its draft. Only the fields that the user has changed are restored, so the others stay current.

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */
/** @typedef {Record<string, string | boolean>} Values */

/**
 * @typedef {object} Work
 * @property {Values} base The saved values and their version when the user began.
 * @property {Values} changes
 */

/** @type {(field: Field) => field is HTMLInputElement & { type: 'checkbox' | 'radio' }} */
const isBox = field => field.type === 'checkbox' || field.type === 'radio';

/** @type {(field: Field) => string} */
const keyOf = field => (isBox(field) ? `${field.name}=${field.value}` : field.name);

/** @type {(field: Field) => boolean} */
const isTyped = field => !field.matches('[readonly], :disabled, [type=hidden], [type=password], [type=file], [type=submit], [type=button]');

/**
 * The server detects a colleague's change with these hidden fields. No other hidden field is stored.
 * @type {(field: Field) => boolean}
 */
const isVersion = field => field.type === 'hidden' && /^version(-|$)|-was-/.test(field.name);

/** @type {(fields: Field[]) => Values} */
const read = fields => Object.fromEntries(fields.map(field => [keyOf(field), isBox(field) ? field.checked : field.value]));

/**
 * Returns the values that the server has sent. The user can type before the scripts run.
 * @param {Field[]} fields
 */
const readDefaults = fields => {
  const copies = fields.map(field => /** @type {Field} */ (field.cloneNode(true)));
  const form = document.createElement('form');
  form.append(...copies);
  form.reset();
  return read(copies);
};

export class DraftFields {
  /** @param {Element} container A form, or a row of it. */
  constructor(container) {
    const named = /** @type {Field[]} */ ([...container.querySelectorAll(':is(input, textarea, select)[name]')]);
    this.typed = named.filter(isTyped);
    this.versions = named.filter(isVersion);
    this.loaded = readDefaults([...this.typed, ...this.versions]);
    this.base = { ...this.loaded };
  }

  /** @returns {Work} */
  get work() {
    const changes = Object.entries(read(this.typed)).filter(([key, value]) => value !== this.base[key]);
    return { base: { ...this.base }, changes: Object.fromEntries(changes) };
  }

  get isChanged() {
    return Object.keys(this.work.changes).length > 0;
  }

  /**
   * The response to a form shows what the user has sent, so only the draft knows what is saved.
   * @param {Work} work
   */
  continueFrom({ base }) {
    this.base = { ...this.base, ...base };
  }

  /**
   * If one of the changed fields has another saved value by now, the form gets its earlier version, and the server reports a conflict.
   * @param {Work} work
   * @returns {boolean} Whether there is such a field.
   */
  restore({ base, changes }) {
    const conflicts = Object.keys(changes).filter(key => key in this.loaded && ![base[key], changes[key]].includes(this.loaded[key]));
    const earlier = conflicts.length > 0 ? [...conflicts, ...this.versions.map(keyOf)].filter(key => key in base) : [];
    for (const key of earlier) this.base[key] = base[key];
    this.fill({ ...Object.fromEntries(earlier.map(key => [key, base[key]])), ...changes });
    return conflicts.length > 0;
  }

  reset() {
    this.base = { ...this.loaded };
    this.fill(this.loaded);
  }

  /** @param {Values} values */
  fill(values) {
    const current = read([...this.typed, ...this.versions]);
    const fields = [...this.typed, ...this.versions].filter(
      field => keyOf(field) in values && values[keyOf(field)] !== current[keyOf(field)],
    );
    const assign = () => {
      for (const field of fields) {
        if (isBox(field)) field.checked = values[keyOf(field)] === true;
        else field.value = String(values[keyOf(field)]);
      }
    };
    assign();
    // Other scripts show previews and lengths. One of them proposes a currency, which must not replace the restored one.
    for (const field of fields.filter(other => other.type !== 'radio')) {
      for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
    }
    assign();
  }
}
