// Replaces a picture that doesn't load by the icon beneath it. The form shows a preview while the user types the address.
import { T } from './texts.js';

// The page loads uploaded pictures from this host. If a picture is missing there, it tries the host in the product's picture address.
const uploaded = /\/pictures\/[0-9a-f]{32}(-small|-medium)?\.webp$/;
const own = address => uploaded.exec(address)?.[0] ?? address;
const broken = image => {
  if (image.srcset) return image.removeAttribute('srcset');
  const { original } = image.dataset;
  delete image.dataset.original;
  if (original) image.src = original;
  else image.closest('.picture')?.classList.add('missing');
};
// Error events don't bubble, so this listener uses the capture phase. It also handles pictures that are added later.
document.addEventListener('error', event => { if (event.target instanceof HTMLImageElement) broken(event.target); }, true);
// Limits the light backing to the photo, which can be narrower or lower than its frame. A frame that isn't shown yet counts as square.
const fitBacking = image => {
  const ratio = image.naturalWidth / image.naturalHeight / (image.clientWidth / image.clientHeight || 1);
  if (ratio > 0) image.style.backgroundSize = [ratio, 1 / ratio].map(share => `calc(${100 * Math.min(1, share)}% - 2px)`).join(' ');
};
document.addEventListener('load', event => { if (event.target.matches?.('.picture img')) fitBacking(event.target); }, true);
for (const image of document.querySelectorAll('.picture img')) {
  if (image.complete && image.naturalWidth === 0) broken(image);
  else fitBacking(image);
}

// Shows the length of a text that is near its maximum. The user can shorten a text that is too long.
for (const counter of document.querySelectorAll('[data-limit]')) {
  const counted = document.getElementById(counter.dataset.for);
  const limit = Number(counter.dataset.limit);
  const show = () => {
    const length = [...counted.value.trim()].length;
    counter.textContent = length < limit * .8 ? '' : ` ${T('{0} of {1} characters.', length, limit)}`;
    counter.classList.toggle('over', length > limit);
  };
  counted.addEventListener('input', show);
  if (!counted.readOnly) show();
}

const field = document.querySelector('[data-picture-source]');
const preview = document.querySelector('[data-picture-preview]');
if (field && preview) {
  const input = field.querySelector('input');
  const allowed = address => {
    try {
      return address !== '' && ['http:', 'https:'].includes(new URL(address, location.href).protocol);
    } catch {
      return false;
    }
  };
  const show = () => {
    const address = input.value.trim();
    if (uploaded.test(address) && !field.contains(document.activeElement)) field.open = false;
    preview.classList.toggle('missing', !allowed(address));
    let image = preview.querySelector('img');
    if (!allowed(address)) return image?.remove();
    if (!image) {
      image = document.createElement('img');
      image.alt = '';
      image.addEventListener('error', () => broken(image));
      image.addEventListener('load', () => preview.classList.remove('missing'));
      preview.prepend(image);
    }
    if (image.getAttribute('src') !== own(address)) image.src = own(address);
  };
  let later;
  input.addEventListener('input', () => {
    clearTimeout(later);
    later = setTimeout(show, 300);
  });

  // Only warn, because the picture can be uploaded later.
  const warning = field.querySelector('[data-picture-warning]');
  const warn = text => { warning.textContent = text; };
  const check = () => {
    const address = input.value.trim();
    if (address === '') return warn('');
    if (!/^(https?:\/\/|\/)/i.test(address)) return warn(T('The picture’s address does not begin with https:// or a slash.'));
    const probe = new Image();
    probe.addEventListener('load', () => { if (input.value.trim() === address) warn(''); });
    probe.addEventListener('error', () => { if (input.value.trim() === address) warn(T('This picture does not load.')); });
    probe.src = own(address);
  };
  input.addEventListener('change', () => {
    clearTimeout(later);
    show();
    check();
  });
  if (!input.readOnly) check();
}
