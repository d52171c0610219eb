// Keeps the links of My likes in line with its hearts. A product whose heart is removed stays on the page, so that it can be liked again.

const ids = document.querySelector('[data-own-list]')?.getAttribute('data-own-list')?.split(' ') ?? [];
const actions = [...document.querySelectorAll('a.share, .list-enquiry')];
const links = [...document.querySelectorAll('a.share, .list-enquiry a')].map(link => ({ link, href: link.getAttribute('href') ?? '' }));
const shown = [...document.querySelectorAll('.list-enquiry bdi')].map(element => ({ element, text: element.textContent ?? '' }));

/**
 * Removes products from a message or an address: their lines, and their IDs in the address of the list.
 * @param {string} text
 * @param {Set<string | undefined>} removed
 */
function omit(text, removed) {
  const lines = text.split('\n').filter(line => !removed.has(/\/products\/(\d+)\r?$/.exec(line)?.[1] ?? ''));
  const rest = lines.join('\n').trimEnd();
  return rest.replace(/(\?products=)([\d-]+)/g, (_, start, /** @type {string} */ list) => {
    const kept = list.split('-').filter(id => !removed.has(id));
    return start + kept.join('-');
  });
}

function update() {
  const removed = new Set([...document.querySelectorAll('.products [aria-pressed=false]')].map(heart => heart.closest('li')?.id.slice(1)));
  const isEmpty = ids.every(id => removed.has(id));
  for (const action of actions) action.toggleAttribute('hidden', isEmpty);
  for (const { element, text } of shown) element.textContent = omit(text, removed);
  for (const { link, href } of links) {
    const [, start, message] = /^(.*[?&](?:body|text)=)([^&]*)$/.exec(href) ?? [];
    // A short link of WhatsApp stays as the owner has typed it.
    const hasProducts = message?.includes('products');
    link.setAttribute('href', hasProducts ? start + encodeURIComponent(omit(decodeURIComponent(message), removed)) : omit(href, removed));
  }
}

new MutationObserver(update).observe(document.body, { subtree: true, attributeFilter: ['aria-pressed'] });
update();
