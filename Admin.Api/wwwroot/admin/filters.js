// Applies a search and its filters while the user changes them. Without JavaScript, the forms have a button.
import { prepareParts } from './elements.js';

const pause = 250;
// The fields in a part depend on the list, and are replaced with it.
const names = form => [...form.elements].filter(field => !field.closest('[data-part]')).map(field => field.name).join();
const partsOf = page => [...page.querySelectorAll('[data-part]')];

// Omits empty filters from the URL.
for (const form of document.querySelectorAll('form.filters')) {
  form.addEventListener('formdata', event => {
    for (const [name, value] of [...event.formData]) if (value === '') event.formData.delete(name);
  });
}

const form = document.querySelector('form[data-instant]');
if (form) {
  const status = document.createElement('span');
  status.className = 'visually-hidden';
  status.setAttribute('role', 'status');
  form.append(status);

  let request = new AbortController();
  let later;
  let applied = String(new URLSearchParams(new FormData(form)));

  const show = page => {
    const found = new Map(partsOf(page).map(part => [part.dataset.part, part]));
    const focused = document.activeElement;
    for (const part of partsOf(document)) part.replaceWith(found.get(part.dataset.part));
    // The choices show their numbers of rows.
    const filters = page.querySelector('form[data-instant]');
    for (const select of form.querySelectorAll('select')) {
      const { value } = select;
      select.replaceChildren(...filters.elements[select.name].children);
      select.value = value;
    }
    prepareParts([...found.values()]);
    // The user may have ticked an attribute, or selected a row of the previous list.
    const box = [...form.querySelectorAll('.facets input')].find(input => input.value === focused.value);
    const link = [...document.querySelectorAll('.list .main')].find(other => other.href === focused.href);
    if (!focused.isConnected) (box ?? link ?? form.elements.q).focus();
    status.textContent = document.querySelector('.total, .empty strong')?.textContent ?? '';
  };

  const apply = async () => {
    clearTimeout(later);
    const query = String(new URLSearchParams(new FormData(form)));
    if (query === applied || !form.checkValidity()) return;
    applied = query;
    request.abort();
    request = new AbortController();
    const { signal } = request;
    const address = new URL(location.pathname, location);
    address.search = query;
    try {
      const answer = await fetch(address, { signal, headers: { accept: 'text/html' } });
      const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
      // Another page, such as the sign-in, replaces this one.
      if (!answer.ok || answer.redirected || !page.querySelector('form[data-instant]')) return location.assign(address);
      if (signal.aborted) return;
      // The gallery has one more field than the table.
      if (names(page.querySelector('form[data-instant]')) !== names(form)) return location.assign(address);
      history.replaceState(null, '', address);
      show(page);
    } catch {
      if (!signal.aborted) location.assign(address);
    }
  };

  form.addEventListener('submit', event => {
    event.preventDefault();
    apply();
  });
  form.addEventListener('change', apply);
  form.addEventListener('input', event => {
    clearTimeout(later);
    // While an input method composes a text, wait until it is complete.
    if (!event.isComposing) later = setTimeout(apply, pause);
  });
  form.addEventListener('compositionend', () => { later = setTimeout(apply, pause); });
}
