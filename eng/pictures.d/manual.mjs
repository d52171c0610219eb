// The pictures in docs/pictures show whole windows.
import { control, previewImport, selectPhotos } from './steps.mjs';

/** @import { Page } from 'playwright-core' */
/** @import { Platform } from './platform.mjs' */

/**
 * @param {import('./camera.mjs').Camera} camera
 * @param {Platform} platform
 */
export async function takeManual(camera, platform) {
  const page = await camera.open({ viewport: { width: 1280, height: 920 } });
  /** @param {string} name */
  const save = name => camera.save(page, `docs/pictures/${name}.webp`);

  for (const [name, address, width, colorScheme] of [
    ['product', '/admin/products/1', 1280, 'dark'],
    ['overview', '/admin', 1280, 'light'],
    ['products', '/admin/products', 1280, 'light'],
    ['insights', '/admin/likes', 1280, 'light'],
    ['shop-identity', '/admin/shop', 1280, 'light'],
    ['shop-product', `${platform.shop}/products/1`, 1280, 'dark'],
    ['shop-category', `${platform.shop}/?category=Living`, 390, 'light'],
    ['storefront', platform.shop, 1280, 'light'],
  ]) {
    await page.setViewportSize({ width, height: 920 });
    await page.emulateMedia({ colorScheme });
    await page.goto(address);
    await save(`${name}-${width}-${colorScheme}`);
  }

  await previewImport(page);
  await save('import-1280-light');
  await groupPhotos(page);
  await save('photos-1280-light');
  await traceLike(page, platform);
  await save('trace-1280-light');
  await page.close();
}

/** @param {Page} page */
async function groupPhotos(page) {
  await selectPhotos(page);
  await control(page, 'One product').click();
  await control(page, 'Group the rest by 3').click();
  for (const [index, title] of ['Stoneware mug', 'Desk lamp', 'Oak chair'].entries()) {
    await page.locator('[data-title]').nth(index).fill(title);
    await page.locator('[data-price]').nth(index).fill(['14.50', '49', '189'][index]);
  }
  await page.evaluate(() => scrollTo(0, 0));
}

/**
 * Opens the trace of the last of several likes, because the first ones include the compilation of their code.
 * @param {Page} page
 * @param {Platform} platform
 */
async function traceLike(page, platform) {
  for (const product of [5, 4, 3, 2, 1]) {
    await page.goto(`${platform.shop}/products/${product}`, { waitUntil: 'networkidle' });
    await Promise.all([page.waitForResponse(/\/like\b/), control(page, /^Like /).click()]);
    // The worker would process likes that arrive together in one batch.
    await page.waitForTimeout(1000);
  }
  await page.goto(platform.aspire);
  await page.goto(new URL('/traces', platform.aspire).href);
  await page.getByPlaceholder('Filter...').last().fill('}/like');
  await page.getByRole('row').filter({ hasText: '}/like' }).filter({ hasText: 'admin-worker' }).nth(4).getByText('}/like').click();
  await page.waitForURL(/detail/);
  await page.getByText('Depth').waitFor();
  await page.getByRole('row').filter({ hasText: 'admin-worker' }).first().waitFor();
}
