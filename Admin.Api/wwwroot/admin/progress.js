// Shows the progress of a form that takes long, and on the next pages how its changes reach the shop.
import { tabStorage } from './storage.js';
import { T } from './texts.js';

const interval = 1000;

// A proxy can hold a request while Admin.Api is down.
const maxWait = 15_000;

// In intervals.
const maxStandstill = 30;
const address = new URL('progress', import.meta.url).pathname;

// The ID of the form that was sent last. It is saved even if the user leaves its page.
const formKey = 'sent-form';

// The number of products whose changes are on their way.
const deliveryKey = 'delivering';

/** @type {HTMLElement | null} */
const panel = document.querySelector('[data-working]');
let timer = 0;

// Increases when the panel gets another subject, so that a late answer is ignored.
let subject = 0;

/** @type {(count: number) => string} */
const format = count => count.toLocaleString('en').replaceAll(',', document.documentElement.dataset.group ?? ',');

/** @type {(text: string, more?: { share?: number, link?: { text: string, href: string } }) => void} A link replaces the bar. */
const show = (text, { share, link } = {}) => {
  const bar = panel?.querySelector('progress');
  const label = panel?.querySelector('span');
  const anchor = panel?.querySelector('a');
  if (!panel || !bar || !label || !anchor) return;
  label.textContent = text;
  if (share === undefined) bar.removeAttribute('value');
  else bar.value = share;
  if (link) Object.assign(anchor, link);
  bar.hidden = link !== undefined;
  anchor.hidden = link === undefined;
  panel.hidden = false;
  panel.classList.add('used');
};

/** @type {(text: string) => void} */
const showProblem = text => show(text, { link: { text: T('Open the overview'), href: new URL('.', import.meta.url).pathname } });

const stop = () => {
  clearTimeout(timer);
  subject++;
  if (panel) panel.hidden = true;
};

/** @type {(path: string) => Promise<any>} Resolves to null if the answer has no content, and to undefined after a failure. */
const ask = async path => {
  try {
    // While a form is being sent, WebKit starts only requests with keepalive.
    const answer = await fetch(`${address}/${path}`, { redirect: 'manual', keepalive: true, signal: AbortSignal.timeout(maxWait) });
    if (answer.status === 204) return null;
    return answer.status === 200 ? await answer.json() : undefined;
  } catch {
    return undefined;
  }
};

/** @type {(id: string, own: number, hasBegun?: boolean) => Promise<void>} */
const followForm = async (id, own, hasBegun = false) => {
  /** @type {{ done: number, total: number, isFinished: boolean } | null | undefined} */
  const progress = await ask(`form?id=${id}`);
  if (own !== subject) return;
  const total = progress?.total ?? 0;
  if (total > 0) tabStorage.write(deliveryKey, total);

  if (progress && !progress.isFinished && total > 0) {
    show(T('Saving: {0} of {1} products', format(progress.done), format(total)), { share: progress.done / total });
  } else if (progress?.isFinished === false || document.querySelector('form.sending')) {
    show(T('Working…'));
  } else {
    // After a failed request, the form can still be running, so the next page asks again.
    if (progress !== undefined) tabStorage.remove(formKey);
    if (total > 0)
      return show(T('Your last change is finished.'), { link: { text: T('Show the result'), href: `${address}/result?id=${id}` } });
    return hasBegun ? showProblem(T('The result of your last change isn’t known. Check before you try again.')) : resumeDelivery();
  }
  timer = setTimeout(followForm, interval, id, own, hasBegun || total > 0);
};

/** @type {(total: number, own: number, counts: number[]) => Promise<void>} */
const followDelivery = async (total, own, counts) => {
  /** @type {number} */
  const waiting = (await ask('shop')) ?? counts.at(-1) ?? total;
  if (own !== subject) return;
  if (waiting === 0 || waiting >= (counts.at(-maxStandstill) ?? Infinity)) {
    tabStorage.remove(deliveryKey);
    return waiting === 0 ? stop() : showProblem(T('Your changes are saved, but haven’t reached the shop yet.'));
  }

  show(T('Changes on their way to the shop: {0}', format(waiting)), { share: Math.max(0, 1 - waiting / total) });
  timer = setTimeout(followDelivery, interval, total, own, [...counts, waiting]);
};

const resumeDelivery = () => {
  stop();
  const total = tabStorage.read(deliveryKey);
  if (total) followDelivery(total, subject, []);
};

// A saved form is answered with a redirect. After any other way to this page, the user hasn't seen its result.
const isRedirected = () =>
  performance.getEntriesByType('navigation').some(entry => entry instanceof PerformanceNavigationTiming && entry.redirectCount > 0);

if (panel) {
  if (isRedirected()) tabStorage.remove(formKey);
  addEventListener('submit', event => {
    const form = event.target;
    if (event.defaultPrevented || !(form instanceof HTMLFormElement) || form.getAttribute('method') !== 'post') return;
    stop();
    const id = form.querySelector('[name=action-id]')?.getAttribute('value') ?? '';
    tabStorage.write(formKey, id);
    timer = setTimeout(followForm, interval, id, subject);
  });
  // The user can also return with Back.
  addEventListener('pageshow', () => {
    const id = tabStorage.read(formKey);
    if (!id) return resumeDelivery();
    stop();
    followForm(id, subject);
  });
}
