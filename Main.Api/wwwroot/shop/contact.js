// Copies the shop's email address or phone number, and keeps the mail about the visitor's likes in line with the hearts.

const contact = document.querySelector('.contact');
const button = contact?.querySelector('button');
const address = contact?.querySelector('bdi');
const status = contact?.querySelector('[role=status]');

if (button && address && status) {
  button.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(address.textContent ?? '');
      status.textContent = button.dataset.copied ?? '';
    } catch {
      // Browsers offer the clipboard only over HTTPS, and the visitor can deny it.
      getSelection()?.selectAllChildren(address);
      if (document.execCommand('copy')) status.textContent = button.dataset.copied ?? '';
    }
  });
}

const listMail = document.querySelector('.list-enquiry a');
if (listMail instanceof HTMLAnchorElement && listMail.href.includes('&body=')) {
  const [start, body] = listMail.href.split('&body=');
  listMail.addEventListener('click', () => {
    const removed = [...document.querySelectorAll('.like [aria-pressed=false]')].map(heart => heart.closest('form')?.dataset.like ?? '');
    const lines = decodeURIComponent(body).split('\r\n');
    const kept = lines.filter(line => !removed.some(product => line.endsWith(product)));
    listMail.href = `${start}&body=${encodeURIComponent(kept.join('\r\n'))}`;
  });
}
