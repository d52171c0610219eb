import { each } from './elements.js';
import { tabStorage } from './storage.js';
import { T } from './texts.js';

// Remembers the selected rows of other pages and other searches of a list, as long as the filters stay the same.
const openSelection = () => {
  const address = new URL(location);
  const filters = [...address.searchParams].filter(([name, value]) => value && !['page', 'sort', 'q'].includes(name));
  const key = `selected ${address.pathname}?${new URLSearchParams(filters)}`;
  const read = () => new Set(tabStorage.read(key));
  return {
    read,
    store(boxes) {
      const ids = read();
      for (const box of boxes) ids[box.checked ? 'add' : 'delete'](box.value);
      if (ids.size) tabStorage.write(key, [...ids]); else tabStorage.remove(key);
    },
    clear: () => tabStorage.remove(key),
  };
};

// Adds a check box that selects all rows of the page, and shows the number of selected rows.
each('[data-selection]', list => {
  const boxes = [...list.querySelectorAll('input[type=checkbox][name=id]')];
  const all = list.querySelector('[data-select-page]');
  const count = list.querySelector('[data-selected]');
  const everything = list.querySelector('input[name=everything]');
  const bar = list.querySelector('form.selection');
  if (!bar) return;

  const selection = openSelection();
  const many = Boolean(everything);
  // A selection of products is often collected from several searches.
  const remembers = many || list.hasAttribute('data-collects');
  const remembered = remembers ? selection.read() : new Set();
  for (const box of boxes) box.checked ||= remembered.has(box.value);
  const others = () => remembers ? [...selection.read()].filter(id => !boxes.some(box => box.value === id)) : [];
  // Screen readers don't announce the number in the bar, which is hidden at first.
  const status = document.createElement('span');
  status.className = 'visually-hidden';
  status.setAttribute('role', 'status');
  list.append(status);
  const show = () => {
    const ticked = boxes.filter(box => box.checked).length;
    const selected = ticked + others().length;
    if (all) {
      all.checked = ticked > 0 && ticked === boxes.length;
      all.indeterminate = ticked > 0 && ticked < boxes.length;
    }
    count.textContent = everything?.checked ? T('All pages selected') : T('{0} selected', selected);
    if (selected > 0 || status.textContent) status.textContent = count.textContent;
    bar.classList.toggle('open', selected > 0);
    if (remembers) selection.store(boxes);
    for (const box of boxes) box.closest('tr, li').classList.toggle('selected', box.checked);
  };
  if (all) {
    all.hidden = false;
    all.addEventListener('change', () => {
      for (const box of boxes) box.checked = all.checked;
      if (many) everything.checked = false;
      show();
    });
  }
  everything?.addEventListener('change', () => {
    for (const box of boxes) box.checked = everything.checked;
  });
  list.addEventListener('change', event => {
    // If the user clears a row, the selection no longer includes all pages.
    if (many && boxes.includes(event.target) && !event.target.checked) everything.checked = false;
    show();
  });
  const clear = bar.querySelector('[data-clear]');
  clear.hidden = false;
  clear.addEventListener('click', () => {
    for (const box of boxes) box.checked = false;
    if (many) everything.checked = false;
    selection.clear();
    show();
  });
  bar.addEventListener('formdata', event => {
    if (!everything?.checked) for (const id of others()) event.formData.append('id', id);
    selection.clear();
  });

  // Shift+click selects all rows between this one and the last one.
  let last = null;
  for (const box of boxes) {
    box.addEventListener('click', event => {
      if (event.shiftKey && last) {
        const [from, to] = [boxes.indexOf(last), boxes.indexOf(box)].sort((a, b) => a - b);
        for (const between of boxes.slice(from, to + 1)) between.checked = box.checked;
      }
      last = box;
    });
  }
  show();
  // When the user navigates back, the browser restores the check boxes after the scripts have run.
  addEventListener('pageshow', () => { if (list.isConnected) show(); });
});

// Keeps the column headings visible. A table that is too wide scrolls horizontally in its container instead.
each('.list > .scroll', scroll => {
  const table = scroll.querySelector('table');
  const measure = () => scroll.classList.toggle('cramped', table.offsetWidth > scroll.clientWidth);
  measure();
  const observer = new ResizeObserver(measure);
  observer.observe(scroll);
  observer.observe(table);
});
