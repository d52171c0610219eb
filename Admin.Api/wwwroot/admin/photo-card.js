// Shows one photo of a batch with its thumbnail, its progress, and the title and price of its product.
import { suggestTitle } from './photo-groups.js';

const thumbnailWidth = 400;
// Decoding a larger photo can exhaust the memory of a phone.
const maxPreviewBytes = 12 * 1024 * 1024;

/**
 * @template {Element} T
 * @param {ParentNode} parent
 * @param {string} selector
 * @param {new () => T} type
 */
export const find = (parent, selector, type) => {
  const element = parent.querySelector(selector);
  if (element instanceof type) return element;
  throw new Error(`The page has no ${selector}.`);
};

export class PhotoCard {
  /** @type {'waiting' | 'stored' | 'failed'} */
  state = 'waiting';

  /** The name of the stored picture. */
  picture = '';

  /**
   * @param {HTMLTemplateElement} template
   * @param {File} file
   */
  constructor(template, file) {
    this.file = file;
    this.element = find(document.importNode(template.content, true), 'li', HTMLElement);
    this.thumbnail = find(this.element, '.picture', HTMLElement);
    this.progress = find(this.element, 'progress', HTMLProgressElement);
    this.title = find(this.element, '[data-title]', HTMLInputElement);
    this.price = find(this.element, '[data-price]', HTMLInputElement);
    this.fields = find(this.element, '.fields', HTMLElement);
    this.joins = find(this.element, '[type=checkbox]', HTMLInputElement);
    this.joinsLabel = find(this.element, '.joins', HTMLElement);
    this.error = find(this.element, '.errors', HTMLElement);
    this.retryButton = find(this.element, '[data-retry]', HTMLButtonElement);
    this.removeButton = find(this.element, '[data-remove]', HTMLButtonElement);

    find(this.element, 'bdi', HTMLElement).textContent = file.name;
    this.progress.setAttribute('aria-label', file.name);
    this.removeButton.setAttribute('aria-label', `${this.removeButton.textContent}: ${file.name}`);
    for (const input of [this.title, this.price, this.joins]) {
      input.setAttribute('aria-label', `${input.closest('label')?.textContent?.trim()} ${file.name}`);
    }
    this.title.value = suggestTitle(file.name);
    this.fields.addEventListener('input', () => {
      if (this.state !== 'failed') this.error.textContent = '';
    });
  }

  /**
   * @param {PhotoCard[]} product The cards of the product to which the photo belongs.
   * @param {boolean} canJoin Whether a product with room for the photo precedes it.
   */
  showPlace(product, canJoin) {
    const isJoined = product[0] !== this;
    this.element.classList.toggle('joined', isJoined);
    this.fields.hidden = isJoined || product.every(card => card.state === 'failed');
    this.joins.checked = isJoined;
    this.joinsLabel.hidden = !canJoin || (this.state === 'failed' && !isJoined);
  }

  /** Shows the local file until the server has made a thumbnail. */
  async preview() {
    if (this.state !== 'waiting' || this.file.size > maxPreviewBytes) return;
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
    this.error.textContent = '';
    this.retryButton.hidden = true;
    this.removeButton.focus();
  }

  /** @param {import('./uploads.js').Upload} upload */
  finish({ name, small, error, canRetry }) {
    this.state = name ? 'stored' : 'failed';
    this.picture = name ?? '';
    this.progress.value = name ? 1 : 0;
    this.error.textContent = error ?? '';
    this.retryButton.hidden = !canRetry;
    if (small) this.thumbnail.replaceChildren(Object.assign(new Image(), { src: small, alt: '' }));
  }
}
