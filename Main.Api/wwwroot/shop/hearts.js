// Adds the visitor's hearts to a shared page, and toggles them without reloading it. Without this script, the server renders the hearts, and
// the buttons submit forms.

/** @typedef {{ liked: boolean, likes: number }} State */
/** @typedef {{ kind: string, text: string, state?: State }} Answer The state is missing if the request failed. */
/** @typedef {{ address: string, state: State, total: number }} Change A like or its removal, and the visitor's number of likes after it. */
/** @typedef {{ address: string, liked: boolean, until: number }} Sent A like or its removal that has no answer yet. */
/**
 * The liked products in the shop, valid while a cookie has the stamp and pages have the catalogue's fingerprint. The change is for the
 * other tabs.
 * @typedef {{ stamp: string | null, products: number[], catalogue?: string, at?: number, change?: Change, sent?: Sent }} Copy
 */

/** After a like, the visitor gets pages of their own for this time, until the counts of the shared pages include it. */
const sharedPageMilliseconds = 3000;
/** Likes can change without this browser's knowledge, for example in a restore, so the copy expires. */
const maxCopyMilliseconds = 30 * 60_000;
const timeoutMilliseconds = 20_000;
const pollMilliseconds = 400;
const { lang, dataset } = document.documentElement;

/** @type {Record<string, string>} */
const translated = JSON.parse(document.getElementById('texts')?.textContent ?? '{}');

/** @type {(english: string, ...values: unknown[]) => string} */
const T = (english, ...values) => (translated[english] ?? english).replace(/\{(\d)\}/g, (_, place) => `${values[place]}`);

const counter = /** @type {HTMLElement} */ (document.getElementById('heart-count'));
const getTotal = () => Number(counter.textContent);

/** @param {number} total The number of products that the visitor likes. */
function showTotal(total) {
  counter.textContent = total > 0 ? `${total}` : '';
}

/** Whether the cookie of a like on this page didn't come back, although scripts may set cookies. */
let isCookieLost = false;
let hasLiked = false;

/** Without a cookie, each like would make a new visitor. Some browsers report navigator.cookieEnabled although they block cookies. */
function acceptsCookies() {
  try {
    // biome-ignore lint/suspicious/noDocumentCookie: The Cookie Store API needs HTTPS.
    document.cookie = 'cookie-check=1; path=/; samesite=lax';
    const isStored = document.cookie.includes('cookie-check=1');
    // biome-ignore lint/suspicious/noDocumentCookie: The Cookie Store API needs HTTPS.
    document.cookie = 'cookie-check=; path=/; samesite=lax; max-age=0';
    return isStored && !isCookieLost;
  } catch {
    return false;
  }
}

/** @type {Promise<unknown>} */
let lastRequest = Promise.resolve();

/**
 * Runs one request at a time, because two requests without the cookie would make two visitors. The lock includes other tabs, but browsers
 * offer it only over HTTPS and if the site may store data.
 * @param {() => Promise<void>} request
 */
function enqueue(request) {
  lastRequest = lastRequest.then(() => navigator.locks?.request('hearts', () => request()).catch(() => request()) ?? request());
}

/**
 * @param {string} address
 * @returns {Promise<Answer>}
 */
async function post(address) {
  const failure = { kind: 'bad', text: T('That did not work. Please try again.') };
  try {
    const response = await fetch(address, {
      method: 'POST',
      headers: { Accept: 'application/json' },
      // The heart has already changed, so the visitor may leave the page.
      keepalive: true,
      signal: AbortSignal.timeout?.(timeoutMilliseconds),
    });
    const { kind, text, liked, likes } = await response.json();
    if (kind) return { kind, text, state: kind === 'bad' ? undefined : { liked, likes } };
    if (response.status === 500) return { kind: 'bad', text: T('Your change may have been saved. Reload the page to check.') };
    if (response.status !== 429) return failure;
    return { kind: 'bad', text: T('Too many likes. Try again in {0} s.', response.headers.get('Retry-After')) };
  } catch {
    return failure;
  }
}

/** @returns {Copy | null} */
function readCopy() {
  try {
    return JSON.parse(localStorage.getItem('hearts') ?? 'null');
  } catch {
    return null;
  }
}

/** @param {Copy | null} copy */
function storeCopy(copy) {
  try {
    if (copy) localStorage.setItem('hearts', JSON.stringify(copy));
    else localStorage.removeItem('hearts');
  } catch {
    // If the site may not store data, each page asks for the hearts.
  }
}

/** @param {number | string} id */
const getAddress = id => `/products/${id}`;

/** On My likes, the products of all its pages. */
const ownList = document.querySelector('[data-own-list]')?.getAttribute('data-own-list')?.split(' ').filter(Boolean).map(getAddress);

/** @type {(address: string, liked: boolean) => void} Reloads My likes after a change for which this page has no heart. */
function followOnList(address, liked) {
  if (ownList?.includes(address) === !liked && !hearts.some(heart => heart.address === address)) location.reload();
}

/** @param {Copy} copy */
function showCopy({ products }) {
  const addresses = new Set(products.map(getAddress));
  for (const heart of hearts) heart.fill(addresses.has(heart.address));
  showTotal(addresses.size);
  if (ownList) for (const address of new Set([...ownList, ...addresses])) followOnList(address, addresses.has(address));
}

/** @param {Sent} [sent] The request of the previous page. Until the server has it, this page keeps asking. */
async function renewCopy(sent) {
  try {
    const response = await fetch('/hearts', { signal: AbortSignal.timeout?.(timeoutMilliseconds) });
    if (!response.ok) return;
    /** @type {Copy} */
    const copy = await response.json();
    const isAwaited = sent && Date.now() < sent.until && copy.products.map(getAddress).includes(sent.address) !== sent.liked;
    if (isAwaited) setTimeout(() => enqueue(() => renewCopy(sent)), pollMilliseconds);
    else storeCopy(copy.stamp ? { ...copy, at: Date.now() } : null);
    if (copy.stamp) showCopy(copy);
  } catch {
    // The next page tries again.
  }
}

let renewal = 0;

/** Whether the browser has kept this page while the visitor was on others. Its counts lack their likes since then. */
let isRestored = false;

function renewCopyLater() {
  clearTimeout(renewal);
  renewal = setTimeout(() => enqueue(renewCopy), sharedPageMilliseconds);
}

/** @param {boolean} areIncluded Whether the server has just rendered the hearts. */
function addHearts(areIncluded) {
  const copy = readCopy();
  const isCurrent = copy?.stamp && document.cookie.includes(copy.stamp);
  if (copy?.sent) {
    enqueue(() => renewCopy(copy.sent));
  } else if (isCurrent) {
    if (!areIncluded) showCopy(copy);
    const isOld = Date.now() - (copy.at ?? 0) > maxCopyMilliseconds;
    if (isOld || copy.catalogue !== dataset.catalogue || copy.products.length !== getTotal()) enqueue(renewCopy);
  } else if (areIncluded) {
    renewCopyLater();
  } else if (copy || document.cookie.includes('hearts-shop')) {
    enqueue(renewCopy);
    // Without a storage, the page can't know whether a like of the previous one is still on its way.
    renewCopyLater();
  }
}

/**
 * @param {HTMLFormElement} form
 * @returns {{ address: string, fill: (liked: boolean) => void, replace: (state: State) => void }}
 */
function connect(form) {
  const address = form.dataset.like ?? '';

  /** @param {string} selector */
  const part = selector => /** @type {HTMLElement} */ (form.querySelector(selector));

  /** @type {State} The last state that the server has confirmed. */
  let stored = { liked: part('button').getAttribute('aria-pressed') === 'true', likes: Number(form.dataset.likes) };
  let wanted = stored.liked;

  /** Shows the heart and the count as they will be when the server has the wanted state. */
  function show(kind = '', text = '') {
    const likes = Math.max(0, stored.likes + Number(wanted) - Number(stored.liked));
    part('button').setAttribute('aria-pressed', `${wanted}`);
    part('[data-word]').textContent = wanted ? T('Liked') : T('Like');
    part('[data-message]').className = `message ${kind}`;
    part('[data-message]').textContent = text;
    // Single pieces have no public count.
    if (!form.querySelector('.count')) return;
    part('.count').hidden = likes === 0;
    part('[data-count]').textContent = likes.toLocaleString('en').replaceAll(',', dataset.group ?? ',');
    const plural = new Intl.PluralRules(lang).select(likes);
    part('[data-noun]').textContent = plural === 'one' ? T('like') : (translated[`likes|${plural}`] ?? T('likes'));
  }

  async function save() {
    if (wanted === stored.liked) return;
    if (!acceptsCookies()) {
      wanted = stored.liked;
      return show('bad', T('Hearts need cookies. Allow them for this shop, then reload the page.'));
    }

    const isLike = wanted;
    // The copy is outdated even if the answer gets lost.
    storeCopy({ stamp: null, products: [], sent: { address, liked: isLike, until: Date.now() + timeoutMilliseconds } });
    const { kind, text, state } = await post(`${address}/${isLike ? 'like' : 'unlike'}`);
    renewCopyLater();
    // The server answers a removal with this kind only if the request had no cookie.
    if (!isLike && kind === 'info' && hasLiked) isCookieLost = true;
    if (state) {
      hasLiked ||= state.liked;
      showTotal(getTotal() + Number(state.liked) - Number(stored.liked));
      storeCopy({ stamp: null, products: [], change: { address, state, total: getTotal() } });
      stored = state;
    } else {
      wanted = stored.liked;
    }
    // After another click, the next request shows its message.
    if (wanted === stored.liked) show(kind, text);
  }

  // A tab that inherits a sandbox without forms gets no submit event. Enter and Space also cause a click.
  part('button').addEventListener('click', event => {
    event.preventDefault();
    wanted = !wanted;
    show();
    enqueue(save);
  });

  /** @param {State} state */
  function replace(state) {
    stored = state;
    // If a click is waiting, it wants the same state.
    wanted = state.liked;
    show();
  }

  /** @param {boolean} liked */
  function fill(liked) {
    if (liked === stored.liked) return;
    const uncounted = isRestored ? Number(liked) - Number(stored.liked) : 0;
    replace({ liked, likes: Math.max(stored.likes + uncounted, Number(liked)) });
  }

  return { address, fill, replace };
}

const hearts = [...document.forms].filter(form => form.dataset.like).map(connect);
const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
// After Back, the browser can show a page from its cache without asking the server.
addHearts((dataset.hearts === 'included' || ownList !== undefined) && arrival?.type !== 'back_forward');
addEventListener('pageshow', event => {
  isRestored = event.persisted;
  if (isRestored) addHearts(false);
});

// Browsers raise this event in all other tabs of the shop.
addEventListener('storage', event => {
  /** @type {Copy | null} */
  const copy = event.key === 'hearts' ? JSON.parse(event.newValue ?? 'null') : null;
  if (copy?.stamp) showCopy(copy);
  const change = copy?.change;
  if (!change) return;
  hearts.find(heart => heart.address === change.address)?.replace(change.state);
  showTotal(change.total);
  followOnList(change.address, change.state.liked);
});
