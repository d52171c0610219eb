// Marks a link to the shop while the user follows it, so that the shop doesn't count the visit. A copied link has no mark.

/** @param {MouseEvent} event */
function mark(event) {
  const link = event.target instanceof Element ? event.target.closest('a[data-shop]') : null;
  if (!(link instanceof HTMLAnchorElement) || event.button > 1 || link.hash) return;

  const address = link.href;
  link.hash = 'own-visit';
  setTimeout(() => {
    link.href = address;
  });
}

document.addEventListener('click', mark);
document.addEventListener('auxclick', mark);
