// Remembers that the user has viewed the shop, which is the last of the first steps on the overview.
import { remember } from './remember.js';

if (document.querySelector('.next-steps')) {
  for (const link of document.querySelectorAll('[data-view-shop], .top .site')) {
    link.addEventListener('click', () => remember('next-steps', 'viewed'));
  }
}
