// Prints the price list when its pictures have loaded, if a link has asked for that.
document.querySelector('[data-print]')?.addEventListener('click', () => print());

if (location.hash === '#print') {
  // Reloading the page, or returning to it, prints nothing.
  history.replaceState(history.state, '', location.pathname + location.search);
  addEventListener('load', () => print());
}
