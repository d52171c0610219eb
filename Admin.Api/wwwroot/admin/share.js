// Sends the ready message with the user's changes, and folds the snippet on phones.
import { T } from './texts.js';

/** @param {HTMLElement} card */
function prepareMessage(card) {
  const text = /** @type {HTMLTextAreaElement} */ (card.querySelector('textarea'));
  const mail = /** @type {HTMLAnchorElement} */ (card.querySelector('[data-mail]'));
  const whatsApp = /** @type {HTMLAnchorElement} */ (card.querySelector('[data-whatsapp]'));
  const copy = /** @type {HTMLButtonElement} */ (card.querySelector('[data-copy-message]'));
  const share = /** @type {HTMLButtonElement} */ (card.querySelector('[data-share]'));
  const subject = card.dataset.subject ?? '';
  const copyLabel = copy.textContent;

  const update = () => {
    const body = encodeURIComponent(text.value);
    mail.href = `mailto:?subject=${encodeURIComponent(subject)}&body=${body.replaceAll('%0A', '%0D%0A')}`;
    whatsApp.search = `text=${body}`;
    copy.textContent = copyLabel;
  };
  text.addEventListener('input', update);
  // When the user navigates back, the browser restores the text after the scripts have run.
  addEventListener('pageshow', update);

  copy.hidden = !navigator.clipboard;
  copy.addEventListener('click', async () => {
    await navigator.clipboard.writeText(text.value);
    copy.textContent = T('Copied');
  });

  share.hidden = !navigator.share;
  share.addEventListener('click', async () => {
    try {
      await navigator.share({ title: subject, text: text.value });
    } catch (error) {
      // Closing the sheet is no failure. Otherwise, the user can copy the selected text.
      if (!(error instanceof DOMException && error.name === 'AbortError')) text.select();
    }
  });
}

const message = document.querySelector('[data-message]');
if (message instanceof HTMLElement) prepareMessage(message);

const website = document.getElementById('website');
if (website && location.hash !== '#website' && matchMedia('(max-width: 56rem)').matches) website.removeAttribute('open');
