import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { chromium } from 'playwright-core';

/** @import { Browser, BrowserContextOptions, Page } from 'playwright-core' */
/** @import { Platform } from './platform.mjs' */

const browsers = ['chromium-headless-shell', 'chromium', 'google-chrome', 'chromium-browser'].map(name => `/usr/bin/${name}`);
// The pages use the font of the system. With this one, the pictures are the same on every machine.
const font = await readFile(new URL('node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2', import.meta.url));
const style = `
  @font-face { font-family: Inter; font-weight: 100 900; src: url(data:font/woff2;base64,${font.toString('base64')}); }
  body { font-family: Inter, sans-serif !important; --body-font: Inter !important; --fontFamilyBase: Inter !important; }`;

/** Opens pages as the administrator, and saves their pictures as WebP. */
export class Camera {
  /** @type {Set<string>} */
  #taken = new Set();

  /**
   * @param {Browser} browser
   * @param {Platform} platform
   * @param {string[]} names The pictures to write; all if it is empty.
   */
  constructor(browser, platform, names) {
    this.browser = browser;
    this.platform = platform;
    this.names = names;
  }

  /**
   * @param {Platform} platform
   * @param {string[]} names
   */
  static async start(platform, names) {
    const browser = await chromium.launch({
      executablePath: browsers.find(existsSync),
      args: ['--font-render-hinting=none'],
      handleSIGINT: false,
    });
    const camera = new Camera(browser, platform, names);
    const page = await camera.open({});
    await page.goto(platform.signIn);
    await page.getByRole('heading', { name: 'Overview' }).waitFor();
    camera.session = await page.context().storageState();
    await page.close();
    return camera;
  }

  /** @param {BrowserContextOptions} options */
  async open(options) {
    const page = await this.browser.newPage({
      baseURL: this.platform.admin,
      storageState: this.session,
      locale: 'en-US',
      timezoneId: 'UTC',
      reducedMotion: 'reduce',
      bypassCSP: true,
      ...options,
    });
    await page.addInitScript(text => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(text);
      document.adoptedStyleSheets.push(sheet);
    }, style);
    return page;
  }

  /**
   * @param {Page} page
   * @param {string} file
   * @param {{ x: number, y: number, width: number, height: number }} [clip] A part of the window.
   */
  async save(page, file, clip) {
    const name = basename(file, '.webp');
    this.#taken.add(name);
    if (this.names.length > 0 && !this.names.includes(name)) return;
    await settle(page);
    const png = await page.screenshot({ clip, animations: 'disabled' });
    await writeFile(file, await convert(page, `data:image/png;base64,${png.toString('base64')}`, 'image/webp'));
    console.log(file);
  }

  checkNames() {
    const unknown = this.names.filter(name => !this.#taken.has(name));
    if (unknown.length > 0) throw new Error(`No picture is named ${unknown.join(' or ')}.`);
  }
}

/**
 * Waits for fonts and pictures, and removes the pointer and the focus.
 * @param {Page} page
 */
export async function settle(page) {
  await page.waitForLoadState();
  await page.mouse.move(0, 0);
  await page.evaluate(async () => {
    if (!document.activeElement?.closest('.menu')) document.activeElement?.blur();
    for (const image of document.images) image.loading = 'eager';
    await Promise.allSettled([document.fonts.ready, ...[...document.images].map(image => image.decode())]);
  });
}

/**
 * Lets the browser encode a picture.
 * @param {Page} page
 * @param {string} address
 * @param {string} type
 */
export async function convert(page, address, type) {
  const data = await page.evaluate(
    async ([src, format]) => {
      const image = Object.assign(new Image(), { src });
      await image.decode();
      const canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height });
      canvas.getContext('2d').drawImage(image, 0, 0, image.width, image.height);
      return canvas.toDataURL(format, 0.75).split(',')[1];
    },
    [address, type],
  );
  return Buffer.from(data, 'base64');
}
