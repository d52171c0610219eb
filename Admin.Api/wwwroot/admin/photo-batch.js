// Uploads photos one after the other while the user groups and names them, and then adds all their products together.
import { find, PhotoCard } from './photo-card.js';
import { proposeProducts } from './photo-groups.js';
import { T } from './texts.js';
import { acceptDrops, createBody, mayBePhoto, say, upload } from './uploads.js';

class PhotoBatch {
  /** @type {PhotoCard[]} */
  cards = [];
  uploads = Promise.resolve();
  previews = Promise.resolve();
  isSaving = false;

  /**
   * The button that the user has pressed. It takes effect after the last upload.
   * @type {HTMLButtonElement | null}
   */
  choice = null;

  /** @param {HTMLFormElement} form */
  constructor(form) {
    this.form = form;
    this.maxPictures = Number(form.dataset.maxPictures);
    this.files = find(form, 'input[type=file]', HTMLInputElement);
    this.status = find(form, '[data-photo-status]', HTMLElement);
    this.buttons = [...form.querySelectorAll('button')].filter(button => button.type === 'submit');
  }

  start() {
    this.form.classList.add('live');
    const isTouch = matchMedia('(pointer: coarse)').matches;
    if (!isTouch) find(this.form, '.hint span', HTMLElement).textContent = T('Drop photos here, or click to choose');
    acceptDrops(
      this.form,
      files => this.take(files),
      text => this.showError(text),
    );
    this.files.addEventListener('change', () => {
      this.take([...(this.files.files ?? [])]);
      this.files.value = '';
    });
    this.form.addEventListener('submit', event => event.preventDefault());
    for (const button of this.buttons) {
      button.addEventListener('click', () => {
        this.choice = button;
        this.update();
      });
    }
    addEventListener('beforeunload', event => {
      if (this.accepted.length > 0) event.preventDefault();
    });
    this.update();
  }

  get accepted() {
    return this.cards.filter(card => card.state !== 'failed');
  }

  /** @param {File[]} files */
  take(files) {
    const max = Number(this.form.dataset.maxPhotos);
    this.form.classList.add('open');
    if (this.cards.length + files.length > max) return this.showError(T('Add up to {0} photos at a time.', max));
    say(this.status, []);
    // The user hasn't seen the titles of these photos yet.
    this.choice = null;
    for (const product of proposeProducts(files, this.maxPictures)) {
      const [first, ...others] = product.files.map(file => this.add(file));
      first.title.value = product.title;
      for (const card of others) card.joins.checked = true;
    }
    if (!this.form.contains(document.activeElement)) this.accepted[0]?.title.focus();
    this.update();
  }

  /** @param {File} file */
  add(file) {
    const card = new PhotoCard(find(this.form, 'template', HTMLTemplateElement), file);
    this.cards.push(card);
    find(this.form, '.photo-cards', HTMLElement).append(card.element);
    card.removeButton.addEventListener('click', () => {
      this.passOnProduct(card);
      this.focusAfter(card);
      this.remove(card);
      this.update();
    });
    card.retryButton.addEventListener('click', () => {
      card.restart();
      this.enqueue(card);
      this.update();
    });
    card.joins.addEventListener('change', () => this.update());
    // Enter would publish the photos that have no title yet.
    card.element.addEventListener('keydown', event => {
      if (event.key !== 'Enter' || event.isComposing || !(event.target instanceof HTMLInputElement)) return;
      event.preventDefault();
      this.focusAfter(card, event.target === card.price ? 'price' : 'title');
    });
    if (mayBePhoto(file)) this.enqueue(card);
    else card.finish({ error: T('This file isn’t a picture. Use JPEG, HEIC, PNG, WebP, GIF or AVIF.') });
    return card;
  }

  /**
   * Gives the title and the price to the second photo of a product before its first one is removed.
   * @param {PhotoCard} card
   */
  passOnProduct(card) {
    const next = this.cards[this.cards.indexOf(card) + 1];
    if (card.joins.checked || !next?.joins.checked) return;
    next.joins.checked = false;
    next.fields.hidden = false;
    next.title.value = card.title.value;
    next.price.value = card.price.value;
  }

  /** Shows to which product each photo belongs, and returns the cards of each product. */
  arrange() {
    /** @type {PhotoCard[][]} */
    const products = [];
    const places = this.cards.map(card => {
      const previous = products.at(-1);
      const canJoin = previous !== undefined && previous.length < this.maxPictures;
      if (canJoin && card.joins.checked) previous.push(card);
      else products.push([card]);
      return { card, canJoin, product: products[products.length - 1] };
    });
    for (const { card, canJoin, product } of places) card.showPlace(product, canJoin);
    return products;
  }

  /** @param {PhotoCard} card */
  remove(card) {
    this.cards = this.cards.filter(other => other !== card);
    card.element.remove();
  }

  /**
   * @param {PhotoCard} card
   * @param {'title' | 'price'} field
   */
  focusAfter(card, field = 'title') {
    const next = this.cards.slice(this.cards.indexOf(card) + 1).find(other => !other.fields.hidden)?.[field];
    (next ?? this.buttons[0]).focus();
    next?.select();
  }

  /** @param {PhotoCard} card */
  enqueue(card) {
    this.previews = this.previews.then(() => card.preview());
    this.uploads = this.uploads.then(async () => {
      if (!this.cards.includes(card)) return;
      card.finish(await upload(this.form.dataset.photos ?? '', this.form, card.file, share => card.showProgress(share)));
      // The user reads why a photo has failed and then decides again.
      if (card.state === 'failed') this.choice = null;
      this.update();
    });
  }

  update() {
    const { accepted } = this;
    const products = this.arrange().filter(cards => cards.some(card => card.state !== 'failed'));
    const stored = accepted.filter(card => card.state === 'stored');
    if (accepted.length === 0) this.choice = null;
    if (this.choice && !this.isSaving && stored.length === accepted.length) this.save(products, this.choice);

    const failed = this.cards.length - accepted.length;
    find(this.form, '[data-photo-progress]', HTMLElement).textContent = [
      this.cards.length > 0 && T('Uploaded: {0} of {1}.', stored.length, this.cards.length),
      failed > 0 && T('Failed: {0}.', failed),
      products.length < accepted.length && T('Products: {0}.', products.length),
      this.choice && !this.isSaving && T('The products are added after the last upload.'),
    ]
      .filter(Boolean)
      .join(' ');
    this.form.classList.toggle('filled', this.cards.length > 0);
    for (const button of this.buttons) {
      button.hidden = accepted.length === 0;
      button.disabled = this.isSaving;
    }
  }

  /**
   * @param {PhotoCard[][]} products
   * @param {HTMLButtonElement} button
   */
  async save(products, button) {
    this.isSaving = true;
    const body = createBody(this.form);
    body.append(button.name, button.value);
    for (const cards of products) {
      const [first, ...others] = cards.map(card => card.picture).filter(Boolean);
      body.append('picture', first);
      body.append('others', others.join(' '));
      body.append('title', cards[0].title.value);
      body.append('price', cards[0].price.value);
    }
    /** @type {{ next?: string, index?: number, field?: string, error?: string }} */
    const answer = await fetch(this.form.dataset.addPhotos ?? '', { method: 'POST', body, redirect: 'manual' })
      .then(response => response.json())
      .catch(() => ({}));
    this.isSaving = false;
    this.choice = null;

    if (answer.next) {
      for (const card of products.flat()) this.remove(card);
      // More photos can have been dropped in the meantime.
      if (this.accepted.length === 0) location.assign(answer.next);
    } else if (answer.index !== undefined) {
      const [card] = products[answer.index];
      card.error.textContent = answer.error ?? '';
      (answer.field === 'price' ? card.price : card.title).focus();
    } else {
      this.showError(T('Adding the products wasn’t confirmed. Check the list in another tab before you try again.'));
    }
    this.update();
  }

  /** @param {string} text */
  showError(text) {
    this.form.classList.add('open');
    say(this.status, [text]);
    this.status.scrollIntoView({ block: 'center' });
  }
}

const form = document.querySelector('[data-photos]');
if (form instanceof HTMLFormElement) new PhotoBatch(form).start();
