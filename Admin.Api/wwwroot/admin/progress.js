// Shows the progress of a form that takes long, and on the next pages how its changes reach the shop.
import { tabStorage } from './storage.js';
import { T } from './texts.js';

const interval = 1000;

// In intervals.
const maxStandstill = 30;
const address = new URL('progress', import.meta.url).pathname;

// The number of products whose changes are on their way.
const deliveryKey = 'delivering';

/** @type {HTMLElement | null} */
const panel = document.querySelector('[data-working]');
let timer = 0;

// Increases when the panel gets another subject, so that a late answer is ignored.
let subject = 0;

/** @type {(count: number) => string} */
const format = count => count.toLocaleString('en').replaceAll(',', document.documentElement.dataset.group ?? ',');

/** @type {(text: string, share?: number) => void} */
const show = (text, share) => {
  const bar = panel?.querySelector('progress');
  const label = panel?.querySelector('span');
  if (!panel || !bar || !label) return;
  label.textContent = text;
  if (share === undefined) bar.removeAttribute('value');
  else bar.value = share;
  panel.hidden = false;
};

const stop = () => {
  clearTimeout(timer);
  subject++;
  if (panel) panel.hidden = true;
};

/** @type {(path: string) => Promise<any>} Resolves to null if the server has no answer. */
const ask = async path => {
  try {
    // While a form is being sent, WebKit starts only requests with keepalive.
    const answer = await fetch(`${address}/${path}`, { redirect: 'manual', keepalive: true });
    return answer.status === 200 ? await answer.json() : null;
  } catch {
    return null;
  }
};

/** @type {(form: HTMLFormElement, own: number) => Promise<void>} */
const followForm = async (form, own) => {
  const id = form.querySelector('[name=action-id]')?.getAttribute('value') ?? '';
  /** @type {{ done: number, total: number } | null} */
  const progress = await ask(`form?id=${id}`);
  if (own !== subject) return;
  if (!progress && !form.classList.contains('sending')) return stop();

  if (progress && progress.total > 0) {
    show(T('Saving: {0} of {1} products', format(progress.done), format(progress.total)), progress.done / progress.total);
    tabStorage.write(deliveryKey, progress.total);
  } else if (panel?.hidden) {
    show(T('Working…'));
  }
  timer = setTimeout(followForm, interval, form, own);
};

/** @type {(total: number, own: number, counts: number[]) => Promise<void>} */
const followDelivery = async (total, own, counts) => {
  /** @type {number | null} */
  const waiting = await ask('shop');
  if (own !== subject) return;
  // The overview explains a delivery that has stopped.
  if (!waiting || waiting >= (counts.at(-maxStandstill) ?? Infinity)) {
    tabStorage.remove(deliveryKey);
    return stop();
  }

  show(T('Changes on their way to the shop: {0}', format(waiting)), Math.max(0, 1 - waiting / total));
  timer = setTimeout(followDelivery, interval, total, own, [...counts, waiting]);
};

if (panel) {
  addEventListener('submit', event => {
    const form = event.target;
    if (event.defaultPrevented || !(form instanceof HTMLFormElement) || form.getAttribute('method') !== 'post') return;
    stop();
    timer = setTimeout(followForm, interval, form, subject);
  });
  // The user can also return with Back.
  addEventListener('pageshow', () => {
    stop();
    const total = tabStorage.read(deliveryKey);
    if (total) followDelivery(total, subject, []);
  });
}
