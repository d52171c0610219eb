// Saves the order of featured products, categories or attributes after a drag, through the button that moves the dragged item.
import { makeSortable } from './sortable.js';

const list = document.querySelector('[data-featured]');
if (list instanceof HTMLElement) {
  makeSortable(list, (_from, to) => {
    const button = list.children[to]?.querySelector('button');
    if (!button) return;
    const address = new URL(button.formAction);
    address.searchParams.set('to', String(to));
    button.formAction = address.href;
    button.click();
  });
}
