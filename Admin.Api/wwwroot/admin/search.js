// Ctrl+K opens the search in a dialog. Without JavaScript, the link opens the search page.
import { keyOf } from './keys.js';
import { T } from './texts.js';

const link = document.querySelector('[data-find]');
if (link) {
  const dialog = document.createElement('dialog');
  dialog.className = 'finder';
  dialog.setAttribute('aria-label', T('Search everything'));
  dialog.innerHTML = '<form method="dialog"><input type="search" maxlength="100" autocomplete="off" /></form><div class="found" aria-live="polite"></div>';
  document.body.append(dialog);
  const input = dialog.querySelector('input');
  input.placeholder = T('Search products, users, roles and pages');
  input.setAttribute('aria-label', input.placeholder);
  const found = dialog.querySelector('.found');
  const links = () => [...found.querySelectorAll('a')];

  let later;
  let asked = 0;
  const ask = async () => {
    const number = ++asked;
    const address = new URL(link.href);
    address.searchParams.set('q', input.value);
    const answer = await fetch(address, { headers: { accept: 'text/html' } }).catch(() => null);
    if (number !== asked) return;
    const page = answer?.ok && !answer.redirected ? new DOMParser().parseFromString(await answer.text(), 'text/html') : null;
    const results = page?.querySelector('[data-results]');
    const focused = links().find(link => link === document.activeElement)?.href;
    if (results) found.replaceChildren(...results.childNodes);
    else found.textContent = T('The search did not work. Try again, or reload the page.');
    // The user may have selected a result of the previous response.
    if (focused) (links().find(link => link.href === focused) ?? input).focus();
  };
  input.addEventListener('input', () => {
    clearTimeout(later);
    later = setTimeout(ask, 150);
  });

  // The arrow keys select a result, and Enter opens the first one.
  dialog.addEventListener('keydown', event => {
    const key = keyOf(event);
    const all = links();
    const at = all.indexOf(document.activeElement);
    if (key === 'ArrowDown' || key === 'ArrowUp') {
      event.preventDefault();
      (all[at + (key === 'ArrowDown' ? 1 : -1)] ?? input).focus();
    } else if (key === 'Enter' && event.target === input) {
      event.preventDefault();
      if (all.length > 0) all[0].click();
    }
  });
  dialog.addEventListener('click', event => { if (event.target === dialog) dialog.close(); });

  const open = () => {
    dialog.showModal();
    input.select();
    ask();
  };
  link.addEventListener('click', event => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    open();
  });
  document.addEventListener('keydown', event => {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || keyOf(event) !== 'k') return;
    event.preventDefault();
    if (!dialog.open && !document.querySelector('dialog[open]')) open();
  });
}
