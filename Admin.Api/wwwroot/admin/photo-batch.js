// Uploads photos one after the other while the user groups and names them, and then adds all their products together.
import { PhotoAttributes } from './photo-attributes.js';
import { find, PhotoCard } from './photo-card.js';
import { PhotoDraft } from './photo-draft.js';
import { PhotoGrid } from './photo-grid.js';
import { proposeProducts } from './photo-groups.js';
import { T } from './texts.js';
import { acceptDrops, chooseFile, createBody, mayBePhoto, say, upload } from './uploads.js';

/**
 * @typedef {object} Answer
 * @property {string} [next] The next page, if the products are added.
 * @property {import('./draft-additions.js').Addition} [added] What the draft has added before.
 * @property {string[]} [missing] The pictures that no longer exist.
 * @property {{ index: number, field: string, error: string }[]} [errors]
 */

class PhotoBatch {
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
    this.grid = new PhotoGrid(
      form,
      () => this.update(),
      cards => this.resume(cards),
    );
    this.attributes = new PhotoAttributes(form, key => {
      this.update();
      this.products[0]?.fields[key].focus();
    });
    this.draft = new PhotoDraft(form, () => this.clear());
    this.category = find(form, '[data-all-categories]', HTMLInputElement);
    this.suggestions = find(form, 'datalist', HTMLDataListElement);
    this.knownCategories = [...this.suggestions.options].map(option => option.value);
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
    this.form.addEventListener('keydown', event => this.handleEnter(event));
    find(this.form, '.photo-products', HTMLElement).addEventListener('change', () => this.suggestCategories());
    this.category.addEventListener('input', () => this.update());
    find(this.form, '.photo-products', HTMLElement).addEventListener('input', () => this.keep());
    this.form.addEventListener('submit', event => event.preventDefault());
    for (const button of this.buttons) {
      button.addEventListener('click', () => {
        this.choice = button;
        this.update();
      });
    }
    // A draft can't hold the files that aren't uploaded yet.
    addEventListener('beforeunload', event => {
      if (!this.draft.draft.isStored || this.cards.some(card => card.state === 'waiting')) event.preventDefault();
    });
    this.restore();
    this.update();
  }

  /** Empties the page, and returns a function that fills it again. */
  clear() {
    const category = this.category.value;
    const putBack = this.grid.takeOut(this.cards);
    this.category.value = '';
    this.update();
    return () => {
      this.category.value ||= category;
      putBack();
    };
  }

  /**
   * Uploads the photos that were removed before their turn.
   * @param {PhotoCard[]} cards
   */
  resume(cards) {
    for (const card of cards) {
      if (card.state === 'waiting' && card.file) this.enqueue(card, card.file);
    }
    this.update();
    cards[0]?.box.focus({ preventScroll: true });
  }

  restore() {
    const work = this.draft.open();
    if (!work) return;
    this.category.value = work.category;
    this.attributes.restore(work.products.flatMap(product => [product.texts, ...product.cards.map(card => card.texts)]));
    for (const product of work.products) {
      const cards = product.cards.map(stored => {
        const card = this.createCard(stored.name, null);
        card.restore(stored);
        return card;
      });
      this.grid.add(cards, product.proposal).restore(product);
    }
    this.suggestCategories();
  }

  keep() {
    const products = this.grid.products.filter(product => product.hasWork).map(product => product.stored);
    this.draft.keep({ category: this.category.value, products });
  }

  get cards() {
    return this.grid.cards;
  }

  get products() {
    return this.grid.products.filter(product => product.accepted.length > 0);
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
    for (const product of proposeProducts(files, this.grid.maxPictures)) {
      const cards = product.files.map(file => this.createCard(file.name, file));
      this.grid.add(cards, product.title);
    }
    this.update();
    if (!this.form.contains(document.activeElement)) this.cards[0]?.box.focus();
  }

  /**
   * @param {string} name
   * @param {File | null} file
   */
  createCard(name, file) {
    const card = new PhotoCard(find(this.form, '[data-card]', HTMLTemplateElement), name, file);
    card.retryButton.addEventListener('click', async () => {
      card.file ??= await chooseFile(this.files.accept);
      card.restart();
      this.enqueue(card, card.file);
      this.update();
    });
    if (file && mayBePhoto(file)) this.enqueue(card, file);
    else if (file) card.finish({ error: T('This file isn’t a picture. Use JPEG, HEIC, PNG, WebP, GIF or AVIF.') });
    return card;
  }

  /**
   * Moves to the same field of the next product. Enter would otherwise publish the photos that have no title yet.
   * @param {KeyboardEvent} event
   */
  handleEnter(event) {
    const { target } = event;
    if (event.key !== 'Enter' || event.isComposing || !(target instanceof HTMLInputElement) || target === this.files) return;
    event.preventDefault();
    const index = this.products.findIndex(product => product.element.contains(target));
    const [name] = Object.entries(this.products[index]?.fields ?? {}).find(([, field]) => field === target) ?? ['title'];
    const next = this.products[index + 1]?.fields[name];
    (next ?? this.buttons[0]).focus();
    next?.select();
  }

  /** Offers the categories that the user has typed for the other products too. */
  suggestCategories() {
    const typed = this.products.map(product => product.fields.category.value.trim()).filter(Boolean);
    this.suggestions.replaceChildren(...[...new Set([...typed, ...this.knownCategories])].map(name => new Option('', name)));
  }

  /**
   * @param {PhotoCard} card
   * @param {File} file
   */
  enqueue(card, file) {
    this.previews = this.previews.then(() => card.preview()).then(() => this.grid.show());
    this.uploads = this.uploads.then(async () => {
      const isDue = this.cards.includes(card) && card.state === 'waiting';
      if (!isDue) return;
      card.finish(await upload(this.form.dataset.photos ?? '', this.form, file, share => card.showProgress(share)));
      // The user reads why a photo has failed and then decides again.
      if (card.state === 'failed') this.choice = null;
      this.update();
    });
  }

  update() {
    const { accepted, products } = this;
    for (const product of this.grid.products) product.addAttributes(this.attributes.fields);
    this.grid.show();
    for (const product of products) product.fields.category.placeholder = this.category.value;
    const stored = accepted.filter(card => card.state === 'stored');
    if (accepted.length === 0) this.choice = null;
    if (this.choice && !this.isSaving && stored.length === accepted.length) this.save(products, this.choice);

    this.keep();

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
   * @param {import('./photo-product.js').PhotoProduct[]} products
   * @param {HTMLButtonElement} button
   */
  async save(products, button) {
    this.isSaving = true;
    const body = createBody(this.form);
    body.append('action-id', this.draft.actionId);
    body.append('draft-id', this.draft.actionId);
    body.append(button.name, button.value);
    const wasUnconfirmed = this.draft.isUnconfirmed;
    this.draft.isUnconfirmed = true;
    this.keep();
    // The texts of a failed photo aren't sent, so their draft must stay.
    const isComplete = this.grid.products.every(product => !product.hasWork || products.includes(product));
    if (isComplete) body.append('draft-revision', this.draft.draft.record?.revision ?? '');
    const sent = products.flatMap(product => product.cards);
    for (const product of products) {
      const [first, ...others] = product.accepted.map(card => card.picture);
      body.append('picture', first);
      body.append('others', others.join(' '));
      product.appendTexts(body);
    }
    /** @type {Answer} */
    const answer = await fetch(this.form.dataset.addPhotos ?? '', { method: 'POST', body, redirect: 'manual' })
      .then(response => response.json())
      .catch(() => ({}));
    this.isSaving = false;
    this.choice = null;

    if (answer.next) {
      this.grid.remove(sent);
      this.draft.renew();
      this.keep();
      // More photos can have been dropped in the meantime.
      if (this.accepted.length === 0) location.assign(answer.next);
    } else if (answer.added) {
      say(this.status, []);
      this.draft.showAdded(answer.added, button);
    } else if (answer.missing) {
      this.draft.isUnconfirmed = wasUnconfirmed;
      const error = T('This picture no longer exists. Upload it again.');
      for (const card of sent.filter(other => answer.missing?.includes(other.picture))) card.finish({ error, canRetry: true });
      this.showError(T('Nothing was added, because some photos no longer exist.'));
    } else if (answer.errors) {
      this.draft.isUnconfirmed = wasUnconfirmed;
      for (const [index, product] of products.entries()) product.showErrors(answer.errors.filter(error => error.index === index));
      const [{ index, field }] = answer.errors;
      (products[index].fields[field] ?? products[index].fields.title).focus();
    } else {
      this.showError(T('Adding the products wasn’t confirmed. Try again. Nothing is added twice.'));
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
