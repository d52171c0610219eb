// Ignores a second press while a form is being sent. The buttons stay enabled, because a disabled one doesn't send its name and value.

/** @type {EventTarget | undefined} */
const navigation = Reflect.get(window, 'navigation');

// Only the Navigation API reports a stopped request. The server recognizes a form that is sent again after this time.
const maxWait = navigation ? 30_000 : 5_000;

let timer = 0;

const release = () => {
  clearTimeout(timer);
  document.querySelector('form.sending')?.classList.remove('sending');
};

// The capture phase comes before the listeners of the form.
addEventListener(
  'submit',
  event => {
    if (!(event.target instanceof HTMLFormElement) || !event.target.classList.contains('sending')) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  },
  true,
);

addEventListener('submit', event => {
  const form = event.target;
  if (event.defaultPrevented || !(form instanceof HTMLFormElement) || form.getAttribute('method') !== 'post') return;
  release();
  // The page stays after a download, and no event tells when that has begun.
  if (event.submitter?.hasAttribute('data-download')) return;
  form.classList.add('sending');
  timer = setTimeout(release, maxWait);
});

navigation?.addEventListener('navigateerror', release);
addEventListener('pageshow', event => {
  if (event.persisted) release();
});
