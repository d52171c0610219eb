// Shows the progress of copied pictures. Without this script, the user reloads the page.
const interval = 2000;

const refresh = async () => {
  const shown = document.querySelector('[data-copies=running]');
  if (!shown) return;
  try {
    const answer = await fetch(location.pathname, { redirect: 'manual' });
    // A redirect leads to the sign-in: the session has ended.
    if (answer.type === 'opaqueredirect') return;
    const current = new DOMParser().parseFromString(await answer.text(), 'text/html').querySelector('[data-copies]');
    // Replacing the element would take the focus from its links.
    if (current && !shown.contains(document.activeElement)) shown.replaceWith(current);
  } catch {
    // The server can't be reached at the moment.
  }
  setTimeout(refresh, interval);
};
setTimeout(refresh, interval);
