// Lets the user drag the items of a list with the mouse or a finger. The browser's drag and drop doesn't work on touch screens.

/**
 * @param {HTMLElement} list Its items are dragged by their element with the attribute data-handle.
 * @param {(from: number, to: number) => void} moved Runs when an item is dropped in another place.
 */
export const makeSortable = (list, moved) => {
  /** @param {Element} item */
  const placeOf = item => [...list.children].indexOf(item);

  list.addEventListener('pointerdown', start => {
    const item = start.target instanceof Element ? start.target.closest('[data-handle]')?.closest('li') : null;
    if (!item || start.button !== 0) return;
    start.preventDefault();
    const from = placeOf(item);
    const drag = new AbortController();
    const options = { signal: drag.signal };
    // Moving the item itself would end its capture of the pointer.
    list.setPointerCapture(start.pointerId);
    item.classList.add('dragged');

    list.addEventListener(
      'pointermove',
      event => {
        const other = document.elementFromPoint(event.clientX, event.clientY)?.closest('li');
        if (!other || other === item || other.parentElement !== list) return;
        if (placeOf(other) > placeOf(item)) other.after(item);
        else other.before(item);
      },
      options,
    );

    list.addEventListener(
      'lostpointercapture',
      event => {
        if (event.target !== list) return;
        drag.abort();
        item.classList.remove('dragged');
        if (placeOf(item) !== from) moved(from, placeOf(item));
      },
      options,
    );
  });
};
