// Keyboard shortcuts. Single keys are ignored in text fields and open menus, and users can turn them off.
import { keyOf } from './keys.js';
import { browserStorage } from './storage.js';
import { T } from './texts.js';

// The rows of a list, by the link that opens each of them.
const rows = () => [...document.querySelectorAll('.list :is(tbody, .gallery) .main')];
const row = () => document.activeElement?.closest('.list :is(tr, li)');
const move = step => {
  const links = rows();
  const current = links.indexOf(row()?.querySelector('.main'));
  return links[Math.min(Math.max(current + step, 0), links.length - 1)];
};
const box = () => row()?.querySelector('[name=id][type=checkbox]');

const shortcuts = [
  ['/', T('Search this list'), () => document.querySelector('main [type=search]')],
  ['g', T('Go to the overview'), () => document.querySelector('.side .home')],
  ['p', T('Go to the products'), () => document.querySelector('.side a[href$="/admin/products"]')],
  ['j', T('Next row'), () => move(1)],
  ['k', T('Previous row'), () => move(-1)],
  ['x', T('Select this row'), box],
  ['a', T('Actions for the selected rows'), () => document.querySelector('.selection.open .end button')],
  ['n', T('Add new'), () => document.querySelector('.tools a[data-add]') ?? document.querySelector('.side a.add')],
  ['?', T('Show these shortcuts'), () => null],
];

const help = document.createElement('dialog');
help.className = 'shortcuts';
help.setAttribute('aria-labelledby', 'shortcuts-title');
help.innerHTML = `<h2 id="shortcuts-title">${T('Keyboard shortcuts')}</h2><dl></dl><label class="inline"><input type="checkbox" /> ${T('Single-key shortcuts')}</label><form method="dialog"><button autofocus>${T('Close')}</button></form>`;
const offKey = 'single-keys-off';
const single = help.querySelector('input');
single.checked = browserStorage.read(offKey) === null;
single.addEventListener('change', () => {
  if (single.checked) browserStorage.remove(offKey);
  else browserStorage.write(offKey, true);
});
const modified = [
  [T('Ctrl S'), T('Save this form')],
  [T('Ctrl K'), T('Search everything')],
];
for (const [key, meaning] of [...shortcuts, ...modified]) {
  const term = document.createElement('dt');
  const kbd = document.createElement('kbd');
  kbd.textContent = key;
  term.append(kbd);
  const text = document.createElement('dd');
  text.textContent = meaning;
  help.querySelector('dl').append(term, text);
}
document.body.append(help);
const opener = document.querySelector('[data-shortcuts]');
if (opener) {
  opener.hidden = false;
  opener.addEventListener('click', () => {
    opener.closest('[data-menu]').open = false;
    help.showModal();
  });
}

// Ctrl+S submits the form with the focus, or else the main form of the page.
const save = () => {
  const form = document.activeElement?.closest('main form') ?? document.querySelector('main form[data-guard]') ?? document.querySelector('main form[method=post]:not(.drop, .theme)');
  const button = form?.querySelector('button[data-stay]') ?? form?.querySelector('button.primary');
  button?.click();
  return Boolean(button);
};

document.addEventListener('keydown', event => {
  const pressed = keyOf(event);
  if ((event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey && pressed === 's') {
    if (!help.open && save()) event.preventDefault();
    return;
  }
  if (pressed === 'ArrowDown' && event.target.matches('form[data-instant] [type=search]') && rows().length > 0) {
    rows()[0].focus();
    event.preventDefault();
    return;
  }
  const typing = event.target.closest('input:not([type=checkbox]):not([type=radio]), textarea, select, [contenteditable]');
  if (!single.checked || document.querySelector('[data-menu][open]')) return;
  if (typing || event.ctrlKey || event.metaKey || event.altKey || help.open) return;
  if (pressed === '?') {
    help.showModal();
    event.preventDefault();
    return;
  }
  const target = shortcuts.find(([key]) => key === pressed)?.[2]();
  if (!target) return;
  event.preventDefault();
  if (target.matches('[type=search]')) target.select();
  else if ('ajk'.includes(pressed)) target.focus();
  else target.click();
});
