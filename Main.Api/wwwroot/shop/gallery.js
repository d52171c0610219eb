// Marks the thumbnail of the visible photo, and opens the large view. Without this script, the photos scroll, and each is a link to its file.

const library = '/lib/photoswipe-5.4.4';
/** The large view enlarges smaller pictures, such as drawings without a size, to this many pixels. */
const minSide = 1000;

/** @type {Record<string, string>} */
const translated = JSON.parse(document.getElementById('texts')?.textContent ?? '{}');

/** @param {string} english */
const T = english => translated[english] ?? english;

const slides = /** @type {HTMLElement} */ (document.querySelector('.slides'));
const links = [...slides.querySelectorAll('a')];
const images = [...slides.querySelectorAll('img')];
const thumbnails = [...document.querySelectorAll('.thumbnails a')];

/** @param {number} index */
function show(index) {
  slides.scrollTo({ left: index * slides.clientWidth });
}

function markThumbnail() {
  const current = Math.round(slides.scrollLeft / slides.clientWidth);
  for (const [index, thumbnail] of thumbnails.entries()) thumbnail.setAttribute('aria-current', `${index === current}`);
}

/** @type {Promise<unknown> | undefined} */
let styles;

async function loadLibrary() {
  styles ??= new Promise((onload, onerror) => {
    document.head.append(
      Object.assign(document.createElement('link'), { rel: 'stylesheet', href: `${library}/photoswipe.css`, onload, onerror }),
    );
  });
  const [module] = await Promise.all([import(`${library}/photoswipe.esm.min.js`), styles]);
  return module.default;
}

/**
 * PhotoSwipe needs the size of each photo, which is known only after loading it.
 * @param {HTMLImageElement} image
 */
function describe({ src, srcset, alt, naturalWidth, naturalHeight }) {
  const loadedSide = Math.max(naturalWidth, naturalHeight, 1);
  // The page can have loaded a smaller file, which has the same shape. The last source is the one for the large view.
  const largeSide = Number(/(\d+)w$/.exec(srcset)?.[1] ?? loadedSide);
  const scale = Math.max(largeSide, minSide) / loadedSide;
  return { src, alt, width: naturalWidth * scale, height: naturalHeight * scale };
}

/** @type {{ destroy(): void } | undefined} */
let openView;

/**
 * The large view has an entry in the browser's history, so that Back closes it.
 * @returns {number | undefined} The photo with which the view of the current entry was opened.
 */
const photoInHistory = () => history.state?.photo;

/** @param {number} index */
async function enlarge(index) {
  const PhotoSwipe = await loadLibrary();
  if (openView) return;
  if (photoInHistory() === undefined) history.pushState({ photo: index }, '');
  const photos = images.map(describe);
  const view = new PhotoSwipe({
    dataSource: photos,
    index,
    bgOpacity: 1,
    showHideAnimationType: 'none',
    returnFocus: false,
    closeTitle: T('Close'),
    zoomTitle: T('Zoom'),
    arrowPrevTitle: T('Previous photo'),
    arrowNextTitle: T('Next photo'),
    errorMsg: T('The photo could not be loaded.'),
  });
  openView = view;
  view.on('destroy', () => {
    openView = undefined;
    if (photoInHistory() !== undefined) history.back();
    show(view.currIndex);
    links[view.currIndex].focus({ preventScroll: true });
  });
  view.init();
  view.element.setAttribute('aria-label', T('Photos'));
  view.element.setAttribute('aria-modal', 'true');

  for (const [place, image] of images.entries()) {
    image.loading = 'eager';
    image.onload = () => {
      photos[place] = describe(image);
      if (openView === view) view.refreshSlideContent(place);
    };
  }
}

/** Follows Back, Forward and a reload. */
function followHistory() {
  const photo = photoInHistory();
  if (photo === undefined) openView?.destroy();
  else if (photo < links.length) enlarge(photo);
}

for (const [index, link] of links.entries()) {
  link.addEventListener('click', event => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    enlarge(index).catch(() => location.assign(link.href));
  });
}

for (const [index, thumbnail] of thumbnails.entries()) {
  // Following the link would scroll the page and add to the browser's history.
  thumbnail.addEventListener('click', event => {
    event.preventDefault();
    show(index);
  });
}

slides.addEventListener('scroll', markThumbnail, { passive: true });
markThumbnail();
addEventListener('popstate', followHistory);
followHistory();
