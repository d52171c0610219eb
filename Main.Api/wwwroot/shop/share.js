// Shares a product or the visitor's likes with the browser's dialog. Without one, it copies the address, or else shows it.

const button = /** @type {HTMLElement | null} */ (document.querySelector('.share'));
const message = /** @type {HTMLElement} */ (document.querySelector('.shared'));

function getUrl() {
  if (button instanceof HTMLAnchorElement) return button.href;
  return /** @type {HTMLLinkElement} */ (document.querySelector('link[rel=canonical]')).href;
}

/** @param {string} url */
async function copy(url) {
  try {
    await navigator.clipboard.writeText(url);
    message.textContent = button?.dataset.copied ?? '';
  } catch {
    // Browsers offer the clipboard only over HTTPS, and the visitor can deny it.
    message.textContent = url;
    getSelection()?.selectAllChildren(message);
  }
}

button?.addEventListener('click', async event => {
  event.preventDefault();
  const url = getUrl();
  try {
    await navigator.share({ title: document.title, url });
  } catch (error) {
    const isCancelled = error instanceof DOMException && error.name === 'AbortError';
    if (!isCancelled) await copy(url);
  }
});
