// Shows one photo of a batch in the grid, with its progress and the number of its product.
import { T } from './texts.js';

const thumbnailWidth = 400;
// Decoding a larger photo can exhaust the memory of a phone.
const maxPreviewBytes = 12 * 1024 * 1024;

/**
 * @template {Element} Found
 * @param {ParentNode} parent
 * @param {string} selector
 * @param {new () => Found} type
 */
export const find = (parent, selector, type) => {
  const element = parent.querySelector(selector);
  if (element instanceof type) return element;
  throw new Error(`The page has no ${selector}.`);
};

/** @typedef {{ name: string, picture: string, small: string, texts: Record<string, string> }} StoredCard */

export class PhotoCard {
  /** @type {'waiting' | 'stored' | 'failed'} */
  state = 'waiting';

  /** The name of the stored picture. */
  picture = '';

  /** The address of its thumbnail. */
  small = '';

  /**
   * What the user has typed for this photo before it became part of another product.
   * @type {Record<string, string>}
   */
  texts = {};

  /**
   * @param {HTMLTemplateElement} template
   * @param {string} name The name of the file.
   * @param {File | null} file Null for a photo of a draft.
   */
  constructor(template, name, file) {
    this.name = name;
    this.file = file;
    const parts = document.importNode(template.content, true);
    this.element = find(parts, 'li', HTMLElement);
    this.thumbnail = find(this.element, '.picture', HTMLElement);
    this.progress = find(this.element, 'progress', HTMLProgressElement);
    this.box = find(this.element, 'input', HTMLInputElement);
    /** The entry in the list of failed photos. */
    this.failure = find(parts, '[data-failure]', HTMLElement);
    this.retryButton = find(this.failure, 'button', HTMLButtonElement);
    this.progress.setAttribute('aria-label', name);
    this.element.title = name;
  }

  /** @returns {StoredCard} */
  get stored() {
    return { name: this.name, picture: this.picture, small: this.small, texts: { ...this.texts } };
  }

  /** @param {StoredCard} stored */
  restore({ picture, small, texts }) {
    this.texts = { ...texts };
    this.finish(picture ? { name: picture, small } : { error: T('This photo wasn’t uploaded. Choose it again.'), canRetry: true });
  }

  /**
   * @param {number} number The number of the product, from 1.
   * @param {PhotoCard[]} cards The photos of that product.
   */
  showPlace(number, cards) {
    this.element.classList.toggle('grouped', cards.length > 1);
    this.element.classList.toggle('even', number % 2 === 0);
    this.element.classList.toggle('first', cards[0] === this);
    this.element.classList.toggle('last', cards.at(-1) === this);
    this.element.classList.toggle('failed', this.state === 'failed');
    find(this.element, '.place', HTMLElement).textContent = String(number);
    this.box.setAttribute('aria-label', T('{0}, product {1}', this.name, number));
  }

  /** Returns another element with the thumbnail, if there is one yet. */
  copyThumbnail() {
    const shown = this.thumbnail.firstElementChild;
    const copy = shown?.cloneNode();
    if (shown instanceof HTMLCanvasElement && copy instanceof HTMLCanvasElement) copy.getContext('2d')?.drawImage(shown, 0, 0);
    return copy;
  }

  /** Shows the local file until the server has made a thumbnail. */
  async preview() {
    if (this.state !== 'waiting' || !this.file || this.file.size > maxPreviewBytes) return;
    try {
      const bitmap = await createImageBitmap(this.file, { resizeWidth: thumbnailWidth, resizeQuality: 'medium' });
      const canvas = Object.assign(document.createElement('canvas'), { width: bitmap.width, height: bitmap.height });
      canvas.getContext('2d')?.drawImage(bitmap, 0, 0);
      bitmap.close();
      if (!this.picture) this.thumbnail.replaceChildren(canvas);
    } catch {
      // Most browsers can't decode HEIC.
    }
  }

  /** @param {number} share */
  showProgress(share) {
    // After the last byte, the server converts the photo for an unknown time.
    if (share < 1) this.progress.value = share;
    else this.progress.removeAttribute('value');
  }

  restart() {
    this.state = 'waiting';
    this.box.focus();
  }

  /** @param {import('./uploads.js').Upload} upload */
  finish({ name, small, error, canRetry }) {
    this.state = name ? 'stored' : 'failed';
    this.picture = name ?? '';
    this.small = small ?? '';
    this.progress.value = name ? 1 : 0;
    find(this.failure, '.errors', HTMLElement).textContent = `${this.name}: ${error}`;
    this.retryButton.hidden = !canRetry;
    if (small) this.thumbnail.replaceChildren(Object.assign(new Image(), { src: small, alt: '' }));
  }
}
