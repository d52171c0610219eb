// Replaces a picture that fails to load with its original address, or else with an icon.
for (const image of document.querySelectorAll('.picture img')) {
  const broken = () => {
    if (image.srcset) return image.removeAttribute('srcset');
    const { original } = image.dataset;
    delete image.dataset.original;
    if (original) image.src = original;
    else image.closest('.picture').classList.add('missing');
  };
  image.addEventListener('error', broken);
  if (image.complete && image.naturalWidth === 0) broken();
}

// Limits the light backing to a whole photo, which can be narrower or lower than its frame.
for (const image of document.querySelectorAll('.slides .picture img, [data-tiles=whole] .products .picture img')) {
  const fit = () => {
    const ratio = image.naturalWidth / image.naturalHeight / (image.clientWidth / image.clientHeight);
    // One pixel less on each side leaves no light edge beside an opaque photo.
    const shares = [ratio, 1 / ratio].map(share => `calc(${100 * Math.min(1, share)}% - 2px)`);
    if (ratio > 0) image.style.backgroundSize = shares.join(' ');
  };
  image.addEventListener('load', fit);
  fit();
}

// On a phone, the categories are one row that scrolls.
const category = document.querySelector('.categories [aria-current]');
category?.parentElement.scrollTo(category.offsetLeft - (innerWidth - category.offsetWidth) / 2, 0);

// After Back, the browser restores the word of the search that left this page. On a phone, the field would then cover the header.
addEventListener('pageshow', event => {
  if (!event.persisted && performance.getEntriesByType('navigation')[0]?.type !== 'back_forward') return;
  const search = document.querySelector('header [role=search]');
  search?.reset();
  search?.querySelector(':focus')?.blur();
});

// These menus close like those of the browser.
for (const menu of document.querySelectorAll('.filter, .sort, .page-menu')) {
  for (const type of ['click', 'focusin']) {
    document.addEventListener(type, event => {
      // A click on the text of a menu gives the focus to an element around it.
      if (!menu.contains(event.target) && (type === 'click' || !event.target.contains(menu))) menu.open = false;
    });
  }
  menu.addEventListener('keydown', event => {
    if (event.key !== 'Escape') return;
    menu.open = false;
    menu.querySelector('summary').focus();
  });
}

// The dashboard marks its links, so that the visits of this tab don't count. The mark leaves the address, which staff may pass on.
if (location.hash === '#own-visit') {
  document.documentElement.dataset.ownVisit = '';
  history.replaceState(history.state, '', location.pathname + location.search);
  try {
    sessionStorage.setItem('own-visit', 'true');
  } catch {
    // If the site may not store data, only this page is left out.
  }
}
