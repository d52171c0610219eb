// Gives each product that is made from photos a field for each attribute: those of the shop, and those that the user adds.
import { isSameName, prefix } from './attributes.js';
import { find } from './photo-card.js';
import { T } from './texts.js';

export class PhotoAttributes {
  /**
   * @param {HTMLFormElement} form
   * @param {(key: string) => void} added Gets the key of the field that the user has asked for.
   */
  constructor(form, added) {
    this.form = form;
    this.added = added;
    this.input = find(form, '[data-attribute-name]', HTMLInputElement);
    /** The fields in the template of a product. */
    this.fields = find(find(form, '[data-product]', HTMLTemplateElement).content, '.attribute-fields', HTMLElement);
    const known = [...find(form, '#attribute-names', HTMLDataListElement).options].map(option => option.value);
    for (const name of known.slice(0, Number(form.dataset.maxAttributes))) this.add(name);
    this.known = known;

    find(form, '[data-add-attribute]', HTMLElement).addEventListener('click', () => this.addTyped());
    this.input.addEventListener('input', () => this.input.setCustomValidity(''));
    this.input.addEventListener('keydown', event => {
      if (event.key !== 'Enter' || event.isComposing) return;
      event.preventDefault();
      event.stopPropagation();
      this.addTyped();
    });
  }

  get names() {
    return [...this.fields.children].map(label => label.getAttribute('data-attribute') ?? '');
  }

  /**
   * Adds the fields for the texts of a draft. The shop may not have their names.
   * @param {Record<string, string>[]} texts
   */
  restore(texts) {
    for (const key of texts.flatMap(Object.keys).filter(name => name.startsWith(prefix))) this.add(key.slice(prefix.length));
  }

  /** @param {string} name */
  add(name) {
    if (this.names.includes(name)) return;
    const template = find(this.form, '[data-attribute-field]', HTMLTemplateElement);
    const label = find(document.importNode(template.content, true), 'label', HTMLElement);
    label.dataset.attribute = name;
    find(label, 'bdi', HTMLElement).textContent = name;
    this.fields.append(label);
  }

  addTyped() {
    const typed = this.input.value.trim();
    const max = Number(this.form.dataset.maxName);
    // A field can't be renamed, so its name is checked before the user fills it.
    const isValid = typed !== '' && !/[:\t]/.test(typed) && [...typed].length <= max;
    this.input.setCustomValidity(isValid ? '' : T('Enter a name of up to {0} characters, without a colon.', max));
    if (!this.input.reportValidity()) return;

    const name = [...this.names, ...this.known].find(other => isSameName(other, typed)) ?? typed;
    this.add(name);
    this.input.value = '';
    this.added(prefix + name);
  }
}
