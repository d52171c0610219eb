// The photos and the fields of one product that is made from photos.
import { find } from './photo-card.js';

/** @typedef {import('./photo-card.js').PhotoCard} PhotoCard */

export class PhotoProduct {
  /** @type {Element | null} */
  shownThumbnail = null;

  /**
   * @param {HTMLTemplateElement} template
   * @param {PhotoCard[]} cards
   * @param {string} title
   */
  constructor(template, cards, title) {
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
    this.fields.title.defaultValue = title;
    // Typing replaces a proposal such as "IMG 4101".
    this.fields.title.addEventListener('focus', () => {
      if (this.fields.title.value === title) this.fields.title.select();
    });
    this.element.addEventListener('input', () => {
      this.error.textContent = '';
    });
  }

  get accepted() {
    return this.cards.filter(card => card.state !== 'failed');
  }

  /**
   * Fills the untouched fields with what the user has typed for a product that becomes part of this one.
   * @param {PhotoProduct} other
   */
  takeOver(other) {
    for (const [name, field] of Object.entries(this.fields)) {
      const { value, defaultValue } = other.fields[name];
      if (field.value === field.defaultValue && value !== defaultValue) field.value = value;
    }
  }

  /** @param {number} number */
  show(number) {
    for (const card of this.cards) card.showPlace(number, this.cards);
    const [first] = this.accepted;
    this.element.hidden = !first;
    if (!first) return;

    for (const field of Object.values(this.fields)) {
      field.setAttribute('aria-label', `${field.closest('label')?.textContent?.trim()} ${first.file.name}`);
    }
    if (this.shownThumbnail !== first.thumbnail.firstElementChild) {
      this.shownThumbnail = first.thumbnail.firstElementChild;
      find(this.element, '.picture', HTMLElement).replaceChildren(first.copyThumbnail() ?? '');
    }
  }
}
