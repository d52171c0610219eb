// Steps in the dashboard that the manual and the guide both show.
import { convert } from './camera.mjs';

/** @import { Page } from 'playwright-core' */

const spreadsheet = `Name,Picture,Price,SKU,Category,In stock
Stoneware mug,/pictures/mug.svg,16.00,SAMPLE-01,Kitchen,yes
Oak chair,/pictures/chair.svg,189.00,SAMPLE-03,Living,no
Set of three mugs,/pictures/mug-glazes.svg,39.00,MUG-SET,Kitchen,yes
Pair of oak chairs,/pictures/chair-pair.svg,349.00,CHAIR-2,Living,yes
Reading lamp,/pictures/lamp-evening.svg,59.00,LAMP-2,Office,yes`;

/**
 * Finds the first visible button or link with a name.
 * @param {Page} page
 * @param {string | RegExp} name
 */
export function control(page, name) {
  const options = { name, exact: true };
  return page.getByRole('button', options).or(page.getByRole('link', options)).first();
}

/**
 * @param {Page} page
 * @param {string} [rows]
 */
export async function previewImport(page, rows = spreadsheet) {
  await page.goto('/admin/products/import');
  await page.getByLabel('Or paste rows').fill(rows);
  await control(page, 'Preview').click();
  await control(page, /^Import \d/).waitFor();
}

/**
 * Uploads three photos each of three pieces, and selects those of the first.
 * @param {Page} page
 */
export async function selectPhotos(page) {
  await page.goto('/admin/products/photos');
  await page.locator('form.live').waitFor();
  const drawings = ['mug', 'mug-glazes', 'mug-detail', 'lamp', 'lamp-evening', 'lamp-detail', 'chair', 'chair-pair', 'chair-detail'];
  const files = drawings.map(async (drawing, index) => ({
    name: `IMG_${2041 + index}.jpg`,
    mimeType: 'image/jpeg',
    buffer: await convert(page, `/pictures/${drawing}.svg`, 'image/jpeg'),
  }));
  await page.locator('[name=files]').setInputFiles(await Promise.all(files));
  await page.getByText('9 of 9').waitFor();
  for (const index of [0, 1, 2]) await page.locator('.photo-cards label').nth(index).click();
}
