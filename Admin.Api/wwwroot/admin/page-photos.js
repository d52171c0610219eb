// Adds a chosen photo to a text page at once, at the line of the cursor. Without this script, Preview and Save add it at the end.
const cursor = document.querySelector('[name=cursor]');
const text = document.querySelector('[name=text]');
const button = document.querySelector('[name=then][value=photo]');
if (cursor instanceof HTMLInputElement && text instanceof HTMLTextAreaElement && button instanceof HTMLButtonElement) {
  text.addEventListener('blur', () => {
    cursor.value = String(text.selectionEnd);
  });
  document.querySelector('[name=file]')?.addEventListener('change', () => button.click());
}
