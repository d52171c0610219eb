// Stores the choice of staff to leave their browser out of the figures. visits.js reads it.

const choice = /** @type {HTMLInputElement} */ (document.getElementById('own-visit'));

try {
  choice.checked = localStorage.getItem('own-visit') !== null;
  choice.disabled = false;
} catch {
  // The browser doesn't let the site store data, so the choice stays disabled.
}

choice.addEventListener('change', () => {
  if (choice.checked) localStorage.setItem('own-visit', 'true');
  else localStorage.removeItem('own-visit');
});
