// Uploads the photo that the user drops, pastes or chooses for a product. Without this script, the form sends the file.
import { Gallery } from './gallery.js';
import { T } from './texts.js';
import { acceptDrops, mayBePhoto, say, upload } from './uploads.js';

// In the form of a product, uploads the photo immediately and enters its address.
for (const field of document.querySelectorAll('[data-photo]')) {
  const file = field.querySelector('input[type=file]');
  const { form } = file;
  const status = field.querySelector('[data-photo-status]');
  const zone = field.querySelector('.zone');
  const image = field.querySelector('[name=image]');
  const setImage = address => {
    image.value = address;
    image.dispatchEvent(new Event('input', { bubbles: true }));
    image.dispatchEvent(new Event('change', { bubbles: true }));
  };
  const clearChoice = () => { for (const choice of field.querySelectorAll('[name=existing]')) choice.checked = false; };
  let latest = 0;
  const take = async ([photo]) => {
    if (!photo) return say(status, [T('This file isn’t a picture. Use JPEG, HEIC, PNG, WebP, GIF or AVIF.')]);
    const current = ++latest;
    // The form sends the file itself if it is saved before the upload ends.
    const data = new DataTransfer();
    data.items.add(photo);
    file.files = data.files;
    say(status, [T('Uploading…')], false);
    zone.setAttribute('aria-busy', 'true');
    const answer = await upload(field.dataset.photo, form, photo);
    if (current !== latest) return;
    zone.removeAttribute('aria-busy');
    file.value = '';
    say(status, answer.error ? [answer.error] : []);
    if (!answer.image) return;
    setImage(answer.image);
    clearChoice();
  };
  field.classList.add('live');
  field.querySelector('.hint span').textContent = T('Drop a photo here, paste it, or click to choose');
  file.addEventListener('change', () => take(file.files));
  // Dropped photos are added to those that the product has. A chosen one replaces the first.
  const gallery = new Gallery(form.querySelector('[data-gallery]'), image, field.dataset.photo);
  acceptDrops(zone, files => {
    const photos = files.filter(mayBePhoto);
    if (photos.length === 0 || (photos.length === 1 && gallery.pictures.length === 0 && !zone.hasAttribute('aria-busy'))) take(photos);
    else gallery.add(photos);
  });
  field.addEventListener('change', event => {
    if (event.target.name !== 'existing') return;
    setImage(event.target.value);
    say(status, []);
  });
  // A link that the user types replaces the choice.
  image.addEventListener('input', event => { if (event.isTrusted) clearChoice(); });
}
