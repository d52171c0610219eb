// Uploads the photos that the user drops, pastes or chooses for a product. Without this script, the form sends the files.
import { Gallery } from './gallery.js';
import { T } from './texts.js';
import { acceptDrops, mayBePhoto, say } from './uploads.js';

for (const field of document.querySelectorAll('[data-photo]')) {
  const status = field.querySelector('[data-photo-status]');
  const zone = field.querySelector('.zone');
  const image = field.querySelector('[name=image]');
  const setImage = address => {
    image.value = address;
    image.dispatchEvent(new Event('input', { bubbles: true }));
    image.dispatchEvent(new Event('change', { bubbles: true }));
  };
  const clearChoice = () => { for (const choice of field.querySelectorAll('[name=existing]')) choice.checked = false; };
  field.classList.add('live');
  if (!matchMedia('(pointer: coarse)').matches) field.querySelector('.hint span').textContent = T('Drop photos here, paste them, or click to add');
  const gallery = new Gallery(field, image, field.dataset.photo);
  acceptDrops(zone, files => {
    const photos = files.filter(mayBePhoto);
    if (photos.length > 0) gallery.add(photos);
    else say(status, [T('This file isn’t a picture. Use JPEG, HEIC, PNG, WebP, GIF or AVIF.')]);
  }, text => say(status, [text]));
  field.addEventListener('change', event => {
    if (event.target.name !== 'existing') return;
    setImage(event.target.value);
    say(status, []);
  });
  // A link that the user types replaces the choice.
  image.addEventListener('input', event => { if (event.isTrusted) clearChoice(); });
}
