// Shows the progress of an import while the browser waits for its result.
import { T } from './texts.js';

const interval = 500;

/** @type {HTMLButtonElement | null} */
const button = document.querySelector('#import [data-progress]');
/** @type {HTMLElement | null} */
const panel = document.querySelector('[data-importing]');
let timer = 0;

/** @type {(count: number) => string} */
const format = count => count.toLocaleString('en').replaceAll(',', document.documentElement.dataset.group ?? ',');

/** @type {(panel: HTMLElement, progress: { done: number, total: number } | null) => void} */
const show = (panel, progress) => {
  const bar = panel.querySelector('progress');
  const text = panel.querySelector('span');
  if (!bar || !text) return;
  if (progress && progress.total > 0) {
    bar.max = progress.total;
    bar.value = progress.done;
    text.textContent = T('Saving: {0} of {1} products', format(progress.done), format(progress.total));
  } else {
    bar.removeAttribute('value');
    text.textContent = progress ? T('Comparing the file with the catalogue…') : T('Starting the import…');
  }
};

/** @type {(panel: HTMLElement, address: string) => Promise<void>} */
const follow = async (panel, address) => {
  try {
    // While a form is being sent, WebKit starts only requests with keepalive.
    const answer = await fetch(address, { redirect: 'manual', keepalive: true });
    if (answer.status === 200) show(panel, await answer.json());
  } catch {
    // The import goes on without its progress.
  }
  if (!panel.hidden) timer = setTimeout(follow, interval, panel, address);
};

if (button && panel) {
  button.form?.addEventListener('submit', event => {
    clearTimeout(timer);
    panel.hidden = event.submitter !== button;
    if (panel.hidden) return;
    show(panel, null);
    timer = setTimeout(follow, interval, panel, button.dataset.progress);
  });
  // The user can return with Back.
  addEventListener('pageshow', event => {
    if (event.persisted) panel.hidden = true;
  });
}
