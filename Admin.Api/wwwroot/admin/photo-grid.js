// The grid in which the user selects photos to join, separate, move and remove them.
import { createUndoNote } from './draft-notes.js';
import { find } from './photo-card.js';
import { describeRemoval } from './photo-draft.js';
import { suggestTitle } from './photo-groups.js';
import { PhotoProduct } from './photo-product.js';
import { T } from './texts.js';

/** @typedef {import('./photo-card.js').PhotoCard} PhotoCard */

/**
 * Leaves the elements that are in their place, because a moved one loses the focus.
 * @param {Element} list
 * @param {Element[]} items
 */
const arrange = (list, items) => {
  for (const [index, item] of items.entries()) {
    if (list.children[index] !== item) list.insertBefore(item, list.children[index] ?? null);
  }
  while (list.children.length > items.length) list.lastElementChild?.remove();
};

export class PhotoGrid {
  /** @type {PhotoProduct[]} */
  products = [];

  /**
   * In the order in which the user has selected them.
   * @type {PhotoCard[]}
   */
  selected = [];

  /** @type {PhotoProduct | null} */
  lastJoined = null;

  /**
   * @param {HTMLFormElement} form
   * @param {() => void} changed
   * @param {(cards: PhotoCard[]) => void} returned Gets the photos that Undo has put back.
   */
  constructor(form, changed, returned) {
    this.form = form;
    this.returned = returned;
    this.maxPictures = Number(form.dataset.maxPictures);
    /** @type {Record<string, { applies: () => boolean, run: () => void }>} */
    this.tools = {
      join: { applies: () => this.selected.length > 1 && this.selected.length <= this.maxPictures, run: () => this.join(this.selected) },
      repeat: { applies: () => this.selected.length === 0 && this.proposeRest().length > 0, run: () => this.joinRest() },
      separate: { applies: () => this.findProducts(this.selected).some(product => product.cards.length > 1), run: () => this.separate() },
      earlier: { applies: () => this.findMovable() !== null, run: () => this.move(-1) },
      later: { applies: () => this.findMovable() !== null, run: () => this.move(1) },
      remove: { applies: () => this.selected.length > 0, run: () => this.removeSelected() },
    };
    for (const [name, tool] of Object.entries(this.tools)) {
      this.findButton(name).addEventListener('click', () => {
        const place = Math.max(...this.selected.map(card => this.cards.indexOf(card)));
        tool.run();
        changed();
        if (!tool.applies()) (this.cards[place] ?? this.cards.at(-1))?.box.focus({ preventScroll: true });
      });
    }
    form.addEventListener('change', event => {
      const card = this.cards.find(other => other.box === event.target);
      if (!card) return;
      this.selected = card.box.checked ? [...this.selected, card] : this.selected.filter(other => other !== card);
      this.show();
    });
  }

  get cards() {
    return this.products.flatMap(product => product.cards);
  }

  /** @param {string} name */
  findButton(name) {
    return find(this.form, `[data-tool=${name}]`, HTMLButtonElement);
  }

  /** @param {PhotoCard[]} cards */
  findProducts(cards) {
    return this.products.filter(product => product.cards.some(card => cards.includes(card)));
  }

  /** @param {PhotoCard[]} cards */
  add(cards, title = suggestTitle(cards[0].name), place = this.products.length) {
    const product = new PhotoProduct(find(this.form, '[data-product]', HTMLTemplateElement), cards, title);
    this.products.splice(place, 0, product);
    return product;
  }

  /** @param {PhotoCard[]} cards */
  remove(cards) {
    for (const product of this.products) product.remove(cards);
    this.products = this.products.filter(product => product.cards.length > 0);
    this.selected = [];
  }

  /**
   * Removes photos, and returns a function that puts them back with their texts. Other changes in between stay.
   * @param {PhotoCard[]} cards
   */
  takeOut(cards) {
    const sources = this.findProducts(cards).map(product => ({
      product,
      place: this.products.indexOf(product),
      photos: [...product.cards.entries()].filter(([, card]) => cards.includes(card)),
      owners: [...product.owners].filter(([, card]) => cards.includes(card)),
    }));
    this.remove(cards);
    return () => {
      for (const { product, place, photos, owners } of sources) {
        if (!this.products.includes(product)) this.products.splice(place, 0, product);
        for (const [index, card] of photos) product.cards.splice(index, 0, card);
        for (const [name, card] of owners) product.owners.set(name, card);
      }
      this.returned(cards);
    };
  }

  /** Only the note of the latest removal is visible. After its Undo, the one before appears. */
  removeSelected() {
    const note = createUndoNote(describeRemoval(this.selected.length), this.takeOut(this.selected));
    // The tools are hidden without photos.
    if (this.cards.length === 0) this.form.prepend(note);
    else find(this.form, '.photo-tools', HTMLElement).prepend(note);
  }

  /** @param {PhotoCard[]} cards */
  join(cards) {
    const sources = this.findProducts(cards);
    const place = this.products.indexOf(sources[0]);
    for (const source of sources) source.handOver(cards);
    this.remove(cards);
    const emptied = sources.filter(source => source.cards.length === 0);
    this.lastJoined = this.add(cards, emptied[0]?.proposal, emptied.includes(sources[0]) ? place : place + 1);
    this.lastJoined.adoptTexts();
  }

  /** Returns the single photos that follow the last joined product, in groups of its size. A described photo is a piece of its own. */
  proposeRest() {
    const last = this.lastJoined;
    if (!last || last.cards.length < 2) return [];
    const following = this.products.slice(this.products.indexOf(last) + 1);
    const end = following.findIndex(product => product.cards.length > 1);
    /** @type {PhotoCard[][]} */
    const groups = [[]];
    for (const product of following.slice(0, end < 0 ? undefined : end)) {
      const group = groups[groups.length - 1];
      if (!product.isDescribed) group.push(...product.cards);
      if (product.isDescribed || group.length === last.cards.length) groups.push([]);
    }
    return groups.filter(group => group.length === last.cards.length);
  }

  joinRest() {
    for (const cards of this.proposeRest()) this.join(cards);
  }

  /** The last photo of a product stays in it, with its texts. */
  separate() {
    for (const card of this.cards.filter(other => this.selected.includes(other)).reverse()) {
      const [product] = this.findProducts([card]);
      if (product.cards.length === 1) continue;
      product.handOver([card]);
      this.add([card], undefined, this.products.indexOf(product) + 1).adoptTexts();
    }
    this.selected = [];
  }

  /**
   * One photo moves within its product, and a whole product among the others.
   * @returns {{ list: unknown[], item: unknown } | null}
   */
  findMovable() {
    const [product, other] = this.findProducts(this.selected);
    if (!product || other) return null;
    if (product.cards.length === this.selected.length) return this.products.length > 1 ? { list: this.products, item: product } : null;
    return this.selected.length === 1 ? { list: product.cards, item: this.selected[0] } : null;
  }

  /** @param {number} steps */
  move(steps) {
    const movable = this.findMovable();
    if (!movable) return;
    const from = movable.list.indexOf(movable.item);
    movable.list.splice(from, 1);
    movable.list.splice(Math.max(0, from + steps), 0, movable.item);
  }

  show() {
    const { cards, form } = this;
    const lists = {
      '.photo-cards': cards.map(card => card.element),
      '.photo-failures': cards.filter(card => card.state === 'failed').map(card => card.failure),
      '.photo-products': this.products.map(product => product.element),
    };
    for (const [selector, items] of Object.entries(lists)) arrange(find(form, selector, HTMLElement), items);
    for (const [index, product] of this.products.entries()) product.show(index + 1);
    for (const card of cards) card.box.checked = this.selected.includes(card);
    for (const [name, tool] of Object.entries(this.tools)) this.findButton(name).hidden = !tool.applies();
    this.findButton('repeat').textContent = T('Group the rest by {0}', this.lastJoined?.cards.length ?? 0);
    find(form, '.photo-tools .errors', HTMLElement).textContent =
      this.selected.length > this.maxPictures ? T('A product can have up to {0} pictures.', this.maxPictures) : '';
  }
}
