// Keeps the values of a form with a draft in the back/forward cache. Safari empties the fields with autocomplete="off" when it shows the
// page again, and no script restores the draft then.

addEventListener('pagehide', event => {
  if (!event.persisted) return;
  const forms = ':is([data-draft], [data-photos])';
  const elements = document.querySelectorAll(`${forms}, ${forms} [autocomplete=off]`);
  for (const element of elements) element.removeAttribute('autocomplete');
  const restore = () => {
    for (const element of elements) element.setAttribute('autocomplete', 'off');
  };
  addEventListener('pageshow', () => requestAnimationFrame(restore), { once: true });
});
