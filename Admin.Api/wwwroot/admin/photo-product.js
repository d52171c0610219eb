// The photos and the fields of one product that is made from photos.
import { prefix } from './attributes.js';
import { find } from './photo-card.js';
import { isAutomaticName } from './photo-groups.js';

/** @typedef {import('./photo-card.js').PhotoCard} PhotoCard */
/** @typedef {{ field: string, error: string }} FieldError */

/**
 * @typedef {object} StoredProduct
 * @property {string} proposal
 * @property {Record<string, string>} texts
 * @property {Record<string, number>} owners
 * @property {import('./photo-card.js').StoredCard[]} cards
 */

export class PhotoProduct {
  /**
   * For each field, the photo that has brought its text. The text leaves the product with that photo.
   * @type {Map<string, PhotoCard>}
   */
  owners = new Map();

  /** @type {FieldError[]} */
  errors = [];

  /** @type {Element | null} */
  shownThumbnail = null;

  /**
   * @param {HTMLTemplateElement} template
   * @param {PhotoCard[]} cards
   * @param {string} proposal The title if the user types none.
   */
  constructor(template, cards, proposal) {
    this.proposal = proposal;
    this.cards = cards;
    this.element = find(document.importNode(template.content, true), 'li', HTMLElement);
    this.error = find(this.element, '.errors', HTMLElement);
    /**
     * The keys are the names in the request.
     * @type {Record<string, HTMLInputElement | HTMLTextAreaElement>}
     */
    this.fields = {
      title: find(this.element, '[data-title]', HTMLInputElement),
      price: find(this.element, '[data-price]', HTMLInputElement),
      category: find(this.element, '[data-category]', HTMLInputElement),
      description: find(this.element, '[data-description]', HTMLTextAreaElement),
    };
    this.addAttributes(find(template.content, '.attribute-fields', HTMLElement));
    // Typing replaces a proposal such as "IMG 4101".
    if (isAutomaticName(proposal, cards[0].name)) this.fields.title.placeholder = proposal;
    else this.fields.title.defaultValue = proposal;
    this.element.addEventListener('input', ({ target }) => {
      this.showErrors(this.errors.filter(({ field }) => field in this.fields && this.fields[field] !== target));
    });
  }

  /**
   * Adds the fields of the attributes that the product lacks.
   * @param {HTMLElement} wanted The fields in the template.
   */
  addAttributes(wanted) {
    const own = find(this.element, '.attribute-fields', HTMLElement);
    own.append(...[...wanted.children].slice(own.children.length).map(label => document.importNode(label, true)));
    for (const label of own.children) this.fields[prefix + label.getAttribute('data-attribute')] = find(label, 'input', HTMLInputElement);
  }

  /**
   * Adds the texts to a request. All attributes are one value, because a form can have only so many.
   * @param {FormData} body
   */
  appendTexts(body) {
    const attributes = new URLSearchParams();
    for (const [name, field] of Object.entries(this.fields)) {
      // The placeholders are the proposed title and the category for all.
      if (!name.startsWith(prefix)) body.append(name, field.value || field.placeholder);
      else if (field.value) attributes.append(name.slice(prefix.length), field.value);
    }
    body.append('attributes', String(attributes));
  }

  /** @param {FieldError[]} errors */
  showErrors(errors) {
    this.errors = errors;
    this.error.textContent = errors.map(({ error }) => error).join(' ');
    for (const [name, input] of Object.entries(this.fields)) {
      if (errors.some(({ field }) => field === name)) input.setAttribute('aria-invalid', 'true');
      else input.removeAttribute('aria-invalid');
    }
  }

  get accepted() {
    return this.cards.filter(card => card.state !== 'failed');
  }

  /** The texts that the user has typed. */
  get texts() {
    const typed = Object.entries(this.fields).filter(([, field]) => field.value !== field.defaultValue);
    return Object.fromEntries(typed.map(([name, field]) => [name, field.value]));
  }

  get isDescribed() {
    return Object.keys(this.texts).length > 0;
  }

  /** The texts of a product stay even if its photo has failed. */
  get hasWork() {
    return this.accepted.length > 0 || this.isDescribed;
  }

  /** @returns {StoredProduct} */
  get stored() {
    return {
      proposal: this.proposal,
      texts: this.texts,
      owners: Object.fromEntries([...this.owners].map(([name, card]) => [name, this.cards.indexOf(card)])),
      cards: this.cards.map(card => card.stored),
    };
  }

  /** @param {StoredProduct} stored */
  restore({ texts, owners }) {
    for (const [name, text] of Object.entries(texts)) this.fields[name].value = text;
    this.owners = new Map(Object.entries(owners).map(([name, index]) => [name, this.cards[index]]));
  }

  /** Fills the untouched fields with the texts that the photos have brought. */
  adoptTexts() {
    for (const [name, field] of Object.entries(this.fields)) {
      const owner = this.cards.find(card => name in card.texts);
      if (!owner || name in this.texts) continue;
      field.value = owner.texts[name];
      this.owners.set(name, owner);
    }
  }

  /**
   * Gives their texts to photos that move to another product. If all photos move, the first one also gets the texts of the product.
   * @param {PhotoCard[]} cards
   */
  handOver(cards) {
    const { texts } = this;
    const staying = this.cards.filter(card => !cards.includes(card));
    for (const [name, field] of Object.entries(this.fields)) {
      const owner = this.owners.get(name) ?? (staying.length === 0 && name in texts ? this.cards[0] : null);
      if (!owner || !cards.includes(owner)) continue;
      if (name in texts) owner.texts[name] = texts[name];
      else delete owner.texts[name];
      field.value = field.defaultValue;
    }
    this.remove(cards);
  }

  /**
   * The texts in the fields stay.
   * @param {PhotoCard[]} cards
   */
  remove(cards) {
    if (!this.cards.some(card => cards.includes(card))) return;
    this.cards = this.cards.filter(card => !cards.includes(card));
    this.owners = new Map([...this.owners].filter(([, card]) => !cards.includes(card)));
    this.adoptTexts();
  }

  /** @param {number} number */
  show(number) {
    for (const card of this.cards) card.showPlace(number, this.cards);
    const first = this.accepted[0] ?? this.cards[0];
    this.element.hidden = !this.hasWork;
    if (this.element.hidden) return;

    for (const field of Object.values(this.fields)) {
      field.setAttribute('aria-label', `${field.closest('label')?.textContent?.trim()} ${first.name}`);
    }
    if (this.shownThumbnail !== first.thumbnail.firstElementChild) {
      this.shownThumbnail = first.thumbnail.firstElementChild;
      find(this.element, '.picture', HTMLElement).replaceChildren(first.copyThumbnail() ?? '');
    }
  }
}
