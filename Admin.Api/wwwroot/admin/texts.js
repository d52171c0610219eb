// Translates the texts of the scripts. The page contains the translations by their English texts.
/** @type {Record<string, string>} */
const translated = JSON.parse(document.getElementById('texts')?.textContent ?? '{}');
/** @type {(english: string, ...values: (string | number)[]) => string} */
export const T = (english, ...values) => (translated[english] ?? english).replace(/\{(\d)\}/g, (_, place) => String(values[place]));
