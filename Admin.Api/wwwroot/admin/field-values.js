// Reads and writes the values of fields. The hidden field "x-was" has the saved value of the field "x"; in a row, "x-was-7" belongs to "x-7".

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */
/** @typedef {Record<string, string | boolean>} Values */

/**
 * @param {Field} field
 * @returns {field is HTMLInputElement & { type: 'checkbox' | 'radio' }}
 */
const isBox = field => field.type === 'checkbox' || field.type === 'radio';

/** @type {(field: Field) => boolean} */
const isSingleBox = field => field.type === 'checkbox' && ['true', 'on'].includes(field.value);

/** @type {(field: Field) => Field} */
const copy = field => /** @type {Field} */ (field.cloneNode(true));

/** @type {(field: Field) => string} */
export const keyOf = field => (isBox(field) ? `${field.name}=${field.value}` : field.name);

/** @type {(fields: Field[]) => Values} */
export const read = fields => Object.fromEntries(fields.map(field => [keyOf(field), isBox(field) ? field.checked : field.value]));

/**
 * Returns the values that the server has sent. The user can type before the scripts run.
 * @param {Field[]} fields
 */
export const readDefaults = fields => {
  const copies = fields.map(copy);
  const form = document.createElement('form');
  form.append(...copies);
  form.reset();
  return read(copies);
};

/**
 * Returns the value that a field has when it shows the text of its "was" field.
 * @param {Field} field
 * @param {string} text
 */
export const parseWas = (field, text) => {
  if (isSingleBox(field)) return text === 'true';
  if (field.type === 'radio') return text === field.value;
  if (field.type === 'checkbox') return text.split(',').includes(field.value);
  // A text area normalizes line breaks, and a field with one line drops them.
  return Object.assign(copy(field), { value: text }).value;
};

/**
 * Whether two values mean the same. The server trims texts, and shows the price 55 as 55.00 or 55,00.
 * @param {Field} field
 * @param {(string | boolean)[]} values
 */
export const areEquivalent = (field, ...values) => {
  const [one, other] = values
    .map(value => String(value).trim())
    .map(text => (field.inputMode === 'decimal' && /^\d+([.,]\d\d?)?$/.test(text) ? Number(text.replace(',', '.')) : text));
  return one === other;
};

/**
 * @param {Field[]} fields
 * @param {Values} values
 */
export const fill = (fields, values) => {
  const wanted = { ...read(fields), ...values };
  const differing = fields.filter(field => wanted[keyOf(field)] !== read([field])[keyOf(field)]);
  const assign = () => {
    for (const field of fields) {
      const value = wanted[keyOf(field)];
      if (isBox(field)) field.checked = value === true;
      else if (field.value !== value) field.value = String(value);
    }
  };
  assign();
  // Other scripts show previews and lengths. One of them proposes a currency, which must not replace the restored one.
  for (const field of differing.filter(other => other.type !== 'radio')) {
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
  }
  assign();
};
