// Shows all pictures of a product as a list, in which the user adds, moves and removes them. The form's fields keep the addresses.
import { makeSortable } from './sortable.js';
import { T } from './texts.js';
import { say, upload } from './uploads.js';

const uploaded = /\/pictures\/[0-9a-f]{32}(?=(-small|-medium)?\.webp$)/;

/** @type {(address: string) => string} */
const thumbnailOf = address => uploaded.exec(address)?.[0].concat('-small.webp') ?? address;

export class Gallery {
  /** The uploads run one after another, so that the pictures keep the order of their files. */
  #uploads = Promise.resolve();
  #waiting = 0;

  /**
   * @param {HTMLElement} field
   * @param {HTMLInputElement} image The field with the address of the first picture.
   * @param {string} uploadAddress
   */
  constructor(field, image, uploadAddress) {
    this.image = image;
    this.uploadAddress = uploadAddress;
    this.form = /** @type {HTMLFormElement} */ (image.form);
    this.limit = Number(field.dataset.limitPictures);
    this.placeholder = field.dataset.placeholder ?? '';
    this.list = /** @type {HTMLElement} */ (field.querySelector('.sortable'));
    this.others = /** @type {HTMLTextAreaElement} */ (field.querySelector('textarea'));
    this.status = /** @type {HTMLElement} */ (field.querySelector('[data-photo-status]'));

    const files = /** @type {HTMLInputElement} */ (field.querySelector('input[type=file]'));
    files.addEventListener('change', () => {
      this.add([...(files.files ?? [])]);
      files.value = '';
    });
    image.addEventListener('change', () => this.#show());
    this.others.addEventListener('input', () => this.#show());
    makeSortable(this.list, (from, to) => this.#move(from, to));
    // The form waits for its photos.
    this.form.addEventListener(
      'submit',
      event => {
        if (this.#waiting === 0) return;
        event.preventDefault();
        event.stopImmediatePropagation();
        this.#uploads.then(() => {
          if (this.status.className !== 'errors') this.form.requestSubmit(event.submitter);
        });
      },
      true,
    );
    this.#show();
  }

  get pictures() {
    const lines = this.others.value.split('\n').map(line => line.trim());
    return [this.image.value.trim(), ...lines].filter(address => address !== '' && address !== this.placeholder);
  }

  /** @param {File[]} photos */
  add(photos) {
    const room = Math.max(0, this.limit - this.pictures.length - this.#waiting);
    const errors = photos.slice(room).map(photo => `${photo.name}: ${T('A product can have up to {0} pictures.', this.limit)}`);
    const accepted = photos.slice(0, room);
    this.#waiting += accepted.length;
    this.#uploads = this.#uploads.then(async () => {
      for (const photo of accepted) {
        say(this.status, [T('Uploading…')], false);
        const answer = await upload(this.uploadAddress, this.form, photo);
        this.#waiting--;
        if (answer.error) errors.push(`${photo.name}: ${answer.error}`);
        else if (answer.image && !this.pictures.includes(answer.image)) this.#set([...this.pictures, answer.image]);
      }
      say(this.status, errors);
    });
  }

  /** @param {string[]} pictures */
  #set([first, ...others]) {
    this.image.value = first ?? this.placeholder;
    this.others.value = others.join('\n');
    // The server would take the chosen picture for the first one.
    for (const choice of this.form.querySelectorAll('input')) if (choice.name === 'existing') choice.checked = false;
    this.image.dispatchEvent(new Event('input', { bubbles: true }));
    this.image.dispatchEvent(new Event('change', { bubbles: true }));
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  #move(from, to) {
    const { pictures } = this;
    if (to < 0 || to >= pictures.length) return;
    pictures.splice(to, 0, ...pictures.splice(from, 1));
    this.#set(pictures);
    say(this.status, [T('The picture is now number {0} of {1}.', to + 1, pictures.length)], false);
    this.#focus(to, to < from ? 0 : 1);
  }

  /** @param {number} place */
  #remove(place) {
    this.#set(this.pictures.filter((_, index) => index !== place));
    say(this.status, [T('Picture {0} is removed.', place + 1)], false);
    this.#focus(Math.min(place, this.pictures.length - 1), 2);
  }

  /**
   * @param {number} place
   * @param {number} button
   */
  #focus(place, button) {
    const buttons = this.list.children[place]?.querySelectorAll('button');
    const target = this.list.hidden ? this.form.querySelector('#id_photos') : (buttons?.[button] ?? buttons?.[0]);
    if (target instanceof HTMLElement) target.focus({ preventScroll: true });
  }

  #show() {
    const { pictures } = this;
    // A single typed address stays in its field. A list that appeared when the user leaves the field would move the Save button away.
    const listed = pictures.length > 1 || pictures.some(address => uploaded.test(address)) ? pictures : [];
    this.list.hidden = listed.length === 0;
    this.list.replaceChildren(...listed.map((address, place) => this.#createItem(address, place, listed.length)));
  }

  /**
   * @param {string} address
   * @param {number} place
   * @param {number} count
   */
  #createItem(address, place, count) {
    const picture = Object.assign(document.createElement('img'), {
      alt: T('Picture {0}', place + 1),
      draggable: false,
    });
    if (/^(https?:\/\/|\/)/i.test(address)) picture.src = thumbnailOf(address);
    picture.dataset.handle = '';

    /** @type {(sign: string, label: string, isAvailable: boolean, act: () => void) => HTMLButtonElement} */
    const createButton = (sign, label, isAvailable, act) => {
      const button = Object.assign(document.createElement('button'), { type: 'button', textContent: sign, title: label, ariaLabel: label });
      // A disabled button would lose the focus at the end of the list.
      button.ariaDisabled = String(!isAvailable);
      button.addEventListener('click', act);
      return button;
    };
    const item = document.createElement('li');
    // The form already shows the first picture.
    if (count === 1) {
      item.className = 'single';
      item.append(createButton(T('Remove the picture'), T('Remove the picture'), true, () => this.#remove(place)));
      return item;
    }
    item.append(
      picture,
      createButton('←', T('Move picture {0} forward', place + 1), place > 0, () => this.#move(place, place - 1)),
      createButton('→', T('Move picture {0} back', place + 1), place < count - 1, () => this.#move(place, place + 1)),
      createButton('×', T('Remove picture {0}', place + 1), true, () => this.#remove(place)),
    );
    return item;
  }
}
