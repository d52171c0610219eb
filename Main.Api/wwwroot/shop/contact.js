// Copies the shop's email address or number, or the address that a visitor pastes into a message.

for (const contact of document.querySelectorAll('.contact')) {
  const button = contact.querySelector('button');
  const address = contact.querySelector('bdi');
  const status = contact.querySelector('[role=status]');
  if (!button || !address || !status) continue;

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
