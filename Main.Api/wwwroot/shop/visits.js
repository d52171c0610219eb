// Reports views, clicks on the button and searches. A report has no cookie, and the script stores nothing in the browser.
const endpoint = new URL('../visits', import.meta.url);

/** @param {{ view: number } | { click: number } | { search: string, found: boolean }} visit */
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

/** Whether the visitor has just come here: not by a reload or the Back button, and not from this product or search itself. */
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

const subject = document.querySelector('[data-view], [data-search]');
if (subject instanceof HTMLElement) {
  const { view, search, found } = subject.dataset;
  if (hasArrived()) whenVisible(() => report(search ? { search, found: found === 'true' } : { view: Number(view) }));

  // A double click counts once. The middle button opens the link in a new tab.
  let isClicked = false;
  /** @param {Event} event */
  const click = event => {
    if (isClicked || (event instanceof MouseEvent && event.button > 1)) return;
    isClicked = true;
    report({ click: Number(view) });
  };
  for (const type of ['click', 'auxclick']) subject.querySelector('a.buy')?.addEventListener(type, click);
}
