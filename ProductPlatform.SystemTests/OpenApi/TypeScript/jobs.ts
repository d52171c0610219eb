// Does the three jobs of docs/integrate/examples.md in an empty shop, with generated clients.
import { setTimeout } from 'node:timers/promises';
import createClient from 'openapi-fetch';
import type { paths as AdminPaths, components } from './admin.js';
import type { paths as MainPaths } from './main.js';

const { ADMIN = 'http://localhost:8000', SHOP = 'http://localhost:5000', TOKEN, KEY } = process.env;
const admin = createClient<AdminPaths>({ baseUrl: ADMIN, headers: { Authorization: `Bearer ${TOKEN}` } });
const browser = createClient<MainPaths>({ baseUrl: SHOP });
const server = createClient<MainPaths>({ baseUrl: SHOP, headers: { Authorization: `Bearer ${KEY}` } });

const catalogue: Record<string, components['schemas']['ProductRequest']> = {
  'MUG/BLUE': { title: 'Blue mug', price: '12.50', category: 'Kitchen' },
  'POT-1': { title: 'Teapot', price: '34.00', category: 'Kitchen' },
};

function read<T>(result: { data?: T; error?: unknown }): T {
  if (result.data === undefined) throw new Error(JSON.stringify(result.error));
  return result.data;
}

async function synchronize(): Promise<number[]> {
  const statuses = [];
  for (const [sku, body] of Object.entries(catalogue)) {
    const path = { sku };
    let { response } = await admin.PATCH('/api/v2/products/by-sku/{sku}', { params: { path }, body });
    if (response.status === 404) {
      const header = { 'If-None-Match': '*' };
      ({ response } = await admin.PUT('/api/v2/products/by-sku/{sku}', { params: { path, header }, body }));
    }
    statuses.push(response.status);
  }
  return statuses;
}

async function waitForShop(): Promise<void> {
  const signal = AbortSignal.timeout(60_000);
  while (read(await browser.GET('/storefront/v1/products')).items.length < Object.keys(catalogue).length) {
    await setTimeout(50, undefined, { signal });
  }
}

async function showCategory(category: string, currency: string): Promise<void> {
  const prices = new Intl.NumberFormat('en', { style: 'currency', currency });
  let cursor: { after?: string } = {};
  do {
    const query = { category, sort: '-price', limit: 1, ...cursor };
    const page = read(await browser.GET('/storefront/v1/products', { params: { query } }));
    for (const { title, price } of page.items) {
      console.log(`${category}: ${title} ${price === null ? '' : prices.format(Number(price))}`);
    }
    cursor = page.next === null ? {} : { after: page.next };
  } while (cursor.after);
}

async function likeAndUnlike(reference: string, id: number): Promise<void> {
  const params = { path: { reference, id } };
  await server.PUT('/storefront/v1/shoppers/{reference}/likes/{id}', { params });
  const liked = read(await server.GET('/storefront/v1/shoppers/{reference}/likes', { params }));
  console.log(`liked: ${liked.items.map(product => `${product.title} (${product.likes})`)}`);
  await server.DELETE('/storefront/v1/shoppers/{reference}/likes/{id}', { params });
  console.log(`after the removal: ${read(await browser.GET('/storefront/v1/products/{id}', { params })).likes}`);
}

console.log(`first night: ${await synchronize()}`);
console.log(`second night: ${await synchronize()}`);
const changes = read(await admin.GET('/api/v2/changes'));
console.log(`changes: ${changes.items.map(change => `${change.kind} ${change.product?.title}`)}`);

await waitForShop();
const shop = read(await browser.GET('/storefront/v1/shop'));
for (const category of shop.categories) await showCategory(category, shop.currency);

const found = read(await browser.GET('/storefront/v1/products', { params: { query: { search: 'POT-1' } } }));
for (const product of found.items) await likeAndUnlike('user-42', product.id);
