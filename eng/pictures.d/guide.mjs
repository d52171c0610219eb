// The pictures in docs/guide/pictures show parts of a narrow window, so that they are readable on a phone.
import { settle } from './camera.mjs';
import { control, previewImport, selectPhotos } from './steps.mjs';

/** @import { Locator, Page } from 'playwright-core' */
/** @typedef {(name: string, area: string, marked?: Locator, maxHeight?: number) => Promise<void>} Take Saves the top of an element. */

const viewport = { width: 720, height: 1000 };

/** @param {string} heading */
const card = heading => `.card:has(> h2:has-text("${heading}"))`;

/**
 * @param {import('./camera.mjs').Camera} camera
 * @param {import('./platform.mjs').Platform} platform
 */
export async function takeGuide(camera, platform) {
  const page = await camera.open({ viewport, deviceScaleFactor: 1.25 });

  /** @type {Take} */
  async function take(name, area, marked, maxHeight = 520) {
    const element = page.locator(area).first();
    await marked?.evaluate(target => Object.assign(target.style, { outline: '3px solid #e8590c', outlineOffset: '2px' }));
    await settle(page);
    await element.evaluate((target, shop) => {
      for (const code of target.querySelectorAll('code')) code.textContent = code.textContent.replace(shop, 'https://shop.example.com');
      if (target.matches('main')) target.style.cssText = 'align-self: start; padding-bottom: .5rem';
      scrollBy(0, target.getBoundingClientRect().top - 100);
    }, platform.shop);
    const box = await element.boundingBox();
    const margin = box.x > 0 ? 6 : 0;
    const clip = { x: 0, y: box.y - margin, width: viewport.width, height: Math.min(box.height + 2 * margin, maxHeight) };
    await camera.save(page, `docs/guide/pictures/${name}.webp`, clip);
    await marked?.evaluate(target => target.removeAttribute('style'));
  }

  for (const topic of [start, spreadsheets, settings, products, colleagues, insights]) await topic(page, take, platform.shop);
  await page.close();
}

/** @typedef {(page: Page, take: Take, shop: string) => Promise<void>} Topic */

/** @type {Topic} */
async function start(page, take) {
  await page.goto('/admin');
  await take('overview', '.next-steps');
  await control(page, 'Remove sample data').click();
  await take('samples', 'main', page.getByRole('button', { name: 'Remove sample data' }));
  await page.goto('/admin/shop/region');
  await take('region', 'main');
  await page.goto('/admin/shop/contact');
  await page.getByLabel('Email address').fill('you@example.com');
  await take('contact', 'main');
  await page.goto('/admin/products/1');
  await page.getByText('In the shop', { exact: true }).waitFor();
  await take('visible', '.card:has([name=visible])', page.getByLabel('Visible in the shop'), 700);
}

/** @type {Topic} */
async function spreadsheets(page, take, shop) {
  await previewImport(page);
  await take('import', 'main', control(page, 'Import 5 products'));
  await take('columns', 'main details[open]');
  await page.route('https://old-shop.example/**', async route =>
    route.fulfill({ response: await page.request.get(`${shop}/pictures/mug-glazes.svg`) }),
  );
  await previewImport(page, 'Handle,Title,Variant Price,Image Src\nthree-mugs,Three mugs,39.00,https://old-shop.example/mugs.jpg');
  await take('moving', 'main', page.getByLabel('Copy pictures to this shop'));
  await page.goto('/admin/products');
  await page.locator('.tools summary').first().click();
  await take('export', 'main', control(page, /as Excel/), 400);
}

/** @type {Topic} */
async function settings(page, take, shop) {
  await page.goto('/admin/shop');
  await take('name', card('Name and appearance'), undefined, 600);
  await take('appearance', card('Products'), undefined, 620);
  await page.goto(shop);
  await take('front', 'body', undefined, 640);
  await page.goto('/admin/front');
  await page.getByLabel('Announcement').fill('Meet us at the spring market on 3 May.');
  await take('announcement', '.field:has([name=announcement])');
  await page.goto('/admin/front/categories');
  await take('categories', 'main');
  await page.goto('/admin/pages');
  await take('privacy', 'main', control(page, 'Start a privacy page'));
  await control(page, 'Add page').click();
  await page.locator('[name=title]').fill('Our workshop');
  await page.locator('textarea').fill('Every piece is **handmade**.\n\n# What we make\n\n- Mugs\n- Chairs');
  await take('page', 'main', undefined, 600);
}

/** @type {Topic} */
async function products(page, take) {
  await selectPhotos(page);
  await take('photos', '.workbench > div', control(page, 'One product'));
  await page.goto('/admin/products/1');
  await page.locator('summary', { hasText: 'Web address' }).click();
  await take('product', 'main', undefined, 885);
  await page.goto('/admin/products/featured');
  await take('featured', 'main');
  await page.goto('/admin/products?category=Living');
  await page.getByText(/^Discard \d+ photos/).click();
  // The page offers to undo that until it is loaded again.
  await page.reload();
  await take('sold-out', 'main', page.locator('.availability').first());
  await page.getByLabel('Select this page').check();
  await take('hide', 'main .list', control(page, 'Hide in shop'));
  await control(page, 'Edit selected…').click();
  await page.getByLabel('Category for all').fill('Living');
  await take('category', '.field:has([name=category])');
  await page.locator('[name=priceBy]').fill('10');
  await control(page, 'Preview').click();
  await take('prices', 'main', control(page, /^Change \d products/), 585);
  await control(page, /^Change \d products/).click();
  await control(page, 'Undo').waitFor();
  await page.goto('/admin/products/3/history');
  await take('history', 'main', control(page, /^Revert to this/));
  await page.goto('/admin/changes');
  await take('changes', 'main');
}

/** @type {Topic} */
async function colleagues(page, take) {
  await page.goto('/admin/users/add');
  await page.getByLabel(/^Name/).fill('Maria Lopez');
  await page.getByLabel('Email address').fill('maria@example.com');
  await take('invite', 'main', undefined, 600);
  await control(page, 'Add user').click();
  await control(page, 'Send by email').waitFor();
  await page.goto('/admin/users?q=maria@example.com');
  await page.locator('tbody a').first().click();
  await take('access', card('Permissions'), page.getByLabel('Active'), 198);
  await take('password', card('About the account'), control(page, 'Create a link for a new password'));
  await page.goto('/admin/account');
  await take('account', card('Preferences'));
  await take('second-factor', card('Two-factor authentication'), control(page, 'Set up'));
  await page.goto('/admin/tokens/add');
  await take('token', 'main', undefined, 600);
}

/** @type {Topic} */
async function insights(page, take) {
  await page.goto('/admin/users?q=admin');
  await control(page, 'admin').click();
  await page.getByLabel('Email address').fill('you@example.com');
  await control(page, 'Save').click();
  await page.goto('/admin/likes');
  await take('insights', 'main', undefined, 660);
  await take('searches', card('Where visitors come from'));
  await page.getByRole('switch').click();
  await page.getByRole('switch', { checked: true }).waitFor();
  await page.reload();
  await take('weekly-mail', '#weekly-mail', page.getByRole('switch', { checked: true }));
  await control(page, 'Don’t count this browser').click();
  await page.getByLabel('Don’t count this browser').check();
  await take('own-visits', 'main .empty');
  await page.goto('/admin/share');
  await page.getByLabel('Name of the campaign').fill('spring market');
  await control(page, 'Make a link').click();
  await take('campaign', card('QR code'), control(page, 'Download as PNG'), 700);
  await page.locator('#website:not([open]) summary').click();
  await take('website', '#website', page.locator('#snippet + button'), 800);
  await take('feed', card('Feed of new products'), page.locator('#feed + button'));
}
