// Improves the pages. All of them work without JavaScript.
import './archive.js';
import './attributes.js';
import './back.js';
import './copies.js';
import './featured.js';
import './filters.js';
import './keyboard.js';
import './lines.js';
import { keyOf } from './keys.js';
import './lists.js';
import './live.js';
import './next-steps.js';
import './page-photos.js';
import './photo-batch.js';
import './photos.js';
import './pictures.js';
import './progress.js';
import './region.js';
import { remember } from './remember.js';
import './search.js';
import './sending.js';
import './shop-links.js';
import './side.js';
import { T } from './texts.js';
// This one is last, because the others show what it restores.
import './drafts.js';

// Tells the server the time zone of the browser. It applies if neither the account nor the shop has one.
const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
if (zone) remember('zone', zone);

// Changes the theme without loading the page again.
for (const form of document.querySelectorAll('[data-theme-form]')) {
  form.addEventListener('submit', event => {
    if (event.submitter?.name !== 'theme') return;
    event.preventDefault();
    document.documentElement.dataset.theme = event.submitter.value;
    document.querySelector('link[data-dark]').media = event.submitter.dataset.dark;
    remember('theme', event.submitter.value);
    for (const button of document.querySelectorAll('[data-theme-form] button[name=theme]')) {
      button.setAttribute('aria-pressed', String(button.value === event.submitter.value));
    }
  });
}

// Closes a menu after a click outside.
document.addEventListener('click', event => {
  for (const menu of document.querySelectorAll('[data-menu][open]')) if (!menu.contains(event.target)) menu.open = false;
});
// Moves the focus to the first field of a form in the menu. Toggle events don't bubble.
document.addEventListener('toggle', event => {
  if (event.target.matches('[data-menu][open]')) event.target.querySelector('input:not([type=hidden]):not([type=checkbox])')?.focus();
}, true);
document.addEventListener('keydown', event => {
  const menu = event.target.closest('[data-menu][open]');
  if (!menu || keyOf(event) !== 'Escape') return;
  menu.open = false;
  menu.querySelector('summary').focus();
});

// Closes a message.
for (const button of document.querySelectorAll('[data-dismiss]')) {
  button.hidden = false;
  button.addEventListener('click', () => button.closest('.flash').remove());
}

// On a phone, a message lies over the lower edge, and the page needs as much room below its end.
const messages = document.querySelector('.flashes');
if (messages) new ResizeObserver(() => document.body.style.setProperty('--message-height', `${messages.offsetHeight}px`)).observe(messages);

// Copies a token, which is shown only once. Without JavaScript, a click selects it.
for (const secret of document.querySelectorAll('[data-copy]')) {
  const button = secret.querySelector('button');
  if (!navigator.clipboard) continue;
  button.hidden = false;
  button.addEventListener('click', async () => {
    await navigator.clipboard.writeText(secret.querySelector('code').textContent);
    button.textContent = T('Copied');
  });
}

// The browser can focus the field with an error while the page is incomplete, and so scroll to the wrong position.
document.querySelector('.wrong :focus')?.scrollIntoView({ block: 'nearest' });
