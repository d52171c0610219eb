// Reports arrivals, views, clicks on the button and searches. A report has no cookie, and the script stores nothing in the browser.
const endpoint = new URL('../visits', import.meta.url);

/** @typedef {{ arrival: string, campaign?: string }} Arrival */

/** @param {{ view: number } | { click: number } | { search: string, found: boolean, similar?: true } | Arrival} visit */
function report(visit) {
  fetch(endpoint, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(visit),
    credentials: 'omit',
    keepalive: true,
  }).catch(() => {
    // A lost report must not disturb the visitor.
  });
}

/** Whether the visitor has just come here: not by a reload or the Back button, and not from this page or search itself. */
function hasArrived() {
  const [navigation] = performance.getEntriesByType('navigation');
  if (navigation instanceof PerformanceNavigationTiming && ['reload', 'back_forward'].includes(navigation.type)) return false;
  if (!document.referrer) return true;
  /** @param {URL} address */
  const subject = address => `${address.origin}${address.pathname} ${address.searchParams.get('q')}`;
  return subject(new URL(document.referrer)) !== subject(new URL(location.href));
}

/**
 * A page that is prerendered or opened in the background is hidden.
 * @param {() => void} action
 */
function whenVisible(action) {
  if (document.visibilityState === 'visible') action();
  else document.addEventListener('visibilitychange', () => whenVisible(action), { once: true });
}

/** Whether staff have come from the dashboard (shop.js), or have left this browser out (own-visits.js). */
function isOwnVisit() {
  try {
    return (
      'ownVisit' in document.documentElement.dataset || Boolean(sessionStorage.getItem('own-visit') ?? localStorage.getItem('own-visit'))
    );
  } catch {
    return false;
  }
}

/** @param {string} name */
const findData = name => document.querySelector(`[data-${name}]`)?.getAttribute(`data-${name}`);

function reportArrival() {
  const referrer = document.referrer ? new URL(document.referrer) : undefined;
  const query = new URLSearchParams(location.search);
  // A longer text would make the report too large. The server keeps 100 characters.
  const campaign = [...(query.get('utm_source') || query.get('ref') || '')].slice(0, 500).join('');
  if (referrer?.host !== location.host) report({ arrival: referrer?.hostname ?? '', ...(campaign ? { campaign } : {}) });
  // The frame on the owner's website is a page of this host.
  else if (referrer.pathname === '/embed') report({ arrival: '', campaign: 'embed' });
}

/** Whether the visitor has only chosen a category or a filter for results that were counted already. */
function isNarrowedSearch() {
  const before = document.referrer ? new URL(document.referrer).searchParams.get('q') : null;
  return findData('narrowed') === 'true' && before?.trim() === findData('search');
}

function reportPage() {
  reportArrival();
  const [view, search] = [findData('view'), findData('search')];
  if (view) report({ view: Number(view) });
  if (!search || isNarrowedSearch()) return;
  if (findData('similar') === 'true') report({ search, found: false, similar: true });
  else report({ search, found: findData('found') === 'true' });
}

/** The page of a product asks about that product, My likes about those that have a heart, and another list about all. */
function findAskedProducts() {
  const view = findData('view');
  const hearts = document.querySelectorAll(findData('own-list') ? '.products [aria-pressed=true]' : '.products [aria-pressed]');
  const listed = [...hearts].map(heart => heart.closest('li')?.id.slice(1));
  return (view ? [view] : listed).map(Number);
}

function watchClicks() {
  // A double click counts once. The middle button opens the link in a new tab.
  let isClicked = false;
  /** @param {Event} event */
  const click = event => {
    if (isClicked || (event instanceof MouseEvent && event.button > 1)) return;
    isClicked = true;
    for (const product of findAskedProducts()) report({ click: product });
  };
  for (const control of document.querySelectorAll('[data-enquiry]')) {
    for (const type of ['click', 'auxclick']) control.addEventListener(type, click);
  }
}

if (!isOwnVisit()) {
  if (hasArrived()) whenVisible(reportPage);
  watchClicks();
}
