// Stores what one user has typed for one object. Tabs that change the same object get a record each.
import { browserStorage, tabStorage } from './storage.js';

const lifetime = 7 * 24 * 60 * 60 * 1000;
const prefix = 'draft:';

/** Lists the drafts of the form that this tab has sent. If the next page reports a success, saved.js removes them. */
const sentKey = 'sent-drafts';

const { user, cookiePath } = document.documentElement.dataset;

/** The keys of this user's drafts begin with this text. */
export const ownPrefix = `${prefix}[${JSON.stringify(cookiePath ?? null)},${JSON.stringify(user ?? null)},`;

export const createId = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');

/** @type {string} */
const tab = tabStorage.read('tab') ?? createId();

/** Gets a new value when a user signs out. A page that was open at that time stores no more drafts. */
const signOutKey = `sign-out:${cookiePath}`;
const lastSignOut = browserStorage.read(signOutKey);

/** @type {(storage: typeof browserStorage, key: string, record: object) => boolean} */
const store = (storage, key, record) => browserStorage.read(signOutKey) === lastSignOut && storage.write(key, record);

/** @type {(one: unknown, other: unknown) => boolean} */
const isSame = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/**
 * @typedef {object} Attempt
 * @property {string} [actionId] Only for a form that adds something. The server adds once for each ID.
 * @property {boolean} [isUnconfirmed] Whether the work was sent, and may have been saved.
 */

/**
 * @typedef {object} Origin
 * @property {string} tab
 * @property {number} at
 * @property {string} revision Changes with the work. A record without it has another format, and is removed.
 * @property {boolean} [isPrivate] Whether another tab has continued the work, so that only this one restores it.
 */

/** @typedef {{ area: string, key: string, record: object }} DiscardedDraft */
/** @typedef {{ area: string, key: string, at: number }} SentDraft */

/** @type {SentDraft[]} */
const sent = tabStorage.read(sentKey) ?? [];
tabStorage.remove(sentKey);

/** Whether this page is the response to a form. */
export const answersForm = document.querySelector('meta[name=request-method]')?.getAttribute('content') === 'POST';

const isRefusal = answersForm || !user || document.querySelector('.flashes :is(.error, .warning)') !== null;
for (const storage of [browserStorage, tabStorage]) {
  for (const key of storage.keys().filter(name => name.startsWith(prefix))) {
    const record = storage.read(key);
    if (!(record?.revision && Date.now() - record.at < lifetime)) storage.remove(key);
    else if (isRefusal && sent.some(draft => draft.key === key)) storage.write(key, { ...record, isUnconfirmed: false });
  }
}

/** @param {(SentDraft | null)[]} drafts */
export const markAsSent = drafts => tabStorage.write(sentKey, drafts.filter(Boolean));

/** @param {DiscardedDraft[]} drafts */
export const bringBack = drafts => {
  tabStorage.write('tab', tab);
  for (const { area, key, record } of drafts) {
    store(area === tabStorage.area ? tabStorage : browserStorage, key, { ...record, tab, at: Date.now() });
  }
};

export const listOwnDrafts = () =>
  [browserStorage, tabStorage].flatMap(storage => storage.keys().flatMap(key => (key.startsWith(ownPrefix) ? [{ storage, key }] : [])));

/** Removes the user's drafts, also those that other tabs keep for themselves. */
export const removeAtSignOut = () => {
  for (const { storage, key } of listOwnDrafts()) storage.remove(key);
  browserStorage.write(signOutKey, createId());
};

// A suspended tab can get this event after the next sign-in, so it leaves the drafts of other tabs alone.
addEventListener('storage', event => {
  if (event.key !== signOutKey) return;
  for (const { storage, key } of listOwnDrafts()) {
    if (storage === tabStorage || storage.read(key)?.tab === tab) storage.remove(key);
  }
});

/** @template Work */
export class Draft {
  /**
   * What this page has last read or written.
   * @type {(Attempt & Origin & { work: Work }) | null}
   */
  record = null;

  /** False if the storage has refused the latest work. */
  isSafe = true;

  #hasWritten = false;

  /** @param {string} name Identifies the object. */
  constructor(name, storage = browserStorage) {
    this.storage = storage;
    this.prefix = `${ownPrefix}${JSON.stringify(name)}]`;
    this.key = this.prefix + createId();
    // Another tab has opened this draft, and has changed it. What the user has typed here is still on the page.
    addEventListener('storage', ({ key, newValue }) => {
      if (key !== this.key || newValue === null || !this.record || !this.#hasWritten) return;
      const { work, actionId } = JSON.parse(newValue);
      if (isSame(work, this.record.work)) return;
      // Two forms that add something can describe different objects, so both drafts stay available.
      this.record = { ...this.record, isPrivate: !actionId };
      this.key = this.prefix + createId();
      this.isSafe = store(storage, this.key, this.record);
    });
  }

  /** Whether leaving the page loses nothing. Another tab can have discarded the draft that this one still shows. */
  get isStored() {
    return this.isSafe && (this.record === null || this.storage.read(this.key) !== null);
  }

  /** Whether this page follows the form that has sent the draft. */
  get wasJustSent() {
    return sent.some(draft => draft.key === this.key);
  }

  /** @returns {SentDraft | null} */
  get reference() {
    return this.record && { area: this.storage.area, key: this.key, at: this.record.at };
  }

  /** Continues the draft of this tab, or else the latest one of another tab, which may be closed. */
  open(includesOtherTabs = true) {
    const [found] = this.storage
      .keys()
      .filter(key => key.startsWith(this.prefix))
      .map(key => ({ key, record: this.storage.read(key) }))
      .filter(({ record }) => record?.work && (record.tab === tab || (includesOtherTabs && !record.isPrivate)))
      .sort(({ record: one }, { record: other }) => Number(other.tab === tab) - Number(one.tab === tab) || other.at - one.at);
    if (found) Object.assign(this, found);
    return this.record;
  }

  /**
   * @param {Work} work
   * @param {Attempt} attempt
   */
  write(work, attempt = {}) {
    if (this.#isChangedElsewhere()) this.key = this.prefix + createId();
    if (this.record?.tab !== tab) tabStorage.write('tab', tab);
    const revision = (this.has(work) && this.record?.revision) || createId();
    const record = { ...attempt, work, revision, tab, at: Date.now() };
    this.isSafe = store(this.storage, this.key, record);
    if (this.isSafe) this.record = record;
    this.#hasWritten = true;
  }

  /** @param {Work} work */
  has(work) {
    return this.isSafe && isSame(work, this.record?.work);
  }

  /** Removes a draft that is saved or empty. */
  remove() {
    if (!this.#isChangedElsewhere()) this.storage.remove(this.key);
    this.key = this.prefix + createId();
    this.record = null;
    this.isSafe = true;
  }

  /**
   * Removes a draft that isn't saved. Another tab that still shows it stores it again only when the user continues there.
   * @returns {DiscardedDraft[]} What bringBack needs.
   */
  discard() {
    const discarded = this.record ? [{ area: this.storage.area, key: this.prefix + createId(), record: this.record }] : [];
    this.remove();
    return discarded;
  }

  #isChangedElsewhere() {
    const stored = this.storage.read(this.key);
    return stored !== null && !isSame(stored.work, this.record?.work);
  }
}
