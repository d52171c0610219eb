// Suggests the values of an attribute, also after a semicolon and for a name that the user has just typed.
//
// data-attribute   Surrounds the input for the values. It has the name of the attribute, or nothing if an input before has the name.

/** Begins the name of the input for an attribute that the page knows. */
export const prefix = 'attribute:';

const withoutCase = new Intl.Collator('en', { sensitivity: 'accent' });

/** @type {(one: string, other: string) => boolean} */
export const isSameName = (one, other) => withoutCase.compare(one.trim(), other.trim()) === 0;

/**
 * Returns the typed values. A doubled semicolon is a part of its value.
 * @param {string} text
 */
const split = text => (text.match(/(?:[^;]|;;)+/g) ?? []).map(value => value.trim()).filter(Boolean);

/** @param {Element} group */
const findInputs = group => [...group.querySelectorAll('input')].filter(input => input.type === 'text');

/** @param {Element} group */
const getName = group => group.getAttribute('data-attribute') || (findInputs(group).at(-2)?.value ?? '');

/**
 * Returns the values of the shop, and those that the user has typed for other products on the page.
 * @param {Element} group
 */
const findValues = group => {
  const name = getName(group);
  const typed = [...document.querySelectorAll('[data-attribute]')]
    .filter(other => other !== group && isSameName(getName(other), name))
    .flatMap(other => split(findInputs(other).at(-1)?.value ?? ''));
  const list = [...document.querySelectorAll('datalist')].find(known => known.dataset.valuesOf && isSameName(known.dataset.valuesOf, name));
  return name ? [...new Set([...typed, ...[...(list?.options ?? [])].map(option => option.value)])] : [];
};

const suggestions = Object.assign(document.createElement('datalist'), { id: 'attribute-suggestions' });

/** @param {Event} event */
const suggest = ({ target }) => {
  if (!(target instanceof HTMLInputElement) || target !== document.activeElement) return;
  const group = target.closest('[data-attribute]');
  if (!group || findInputs(group).at(-1) !== target) return;

  // A suggestion replaces the whole text, so each begins with the values before the last separator.
  const [start = ''] = target.value.match(/^(?:(?:[^;]|;;)*;(?!;)\s*)*/) ?? [];
  const chosen = split(start);
  const texts = findValues(group)
    .filter(value => !chosen.includes(value))
    .map(value => start + value);
  // Replacing the options would close the list.
  if (texts.join('\n') !== [...suggestions.options].map(option => option.value).join('\n')) {
    suggestions.replaceChildren(...texts.map(text => new Option('', text)));
  }
  if (!suggestions.isConnected) document.body.append(suggestions);
  if (target.list !== suggestions) target.setAttribute('list', suggestions.id);
};

document.addEventListener('focusin', suggest);
document.addEventListener('input', suggest);

/**
 * Moves the values of a draft to the inputs for new attributes if the form no longer has their name, for example after a rename.
 * @param {HTMLFormElement} form
 * @param {import('./field-values.js').Values} changes
 */
export const rehomeAttributes = (form, changes) => {
  const free = [...form.querySelectorAll('.new-attribute')].map(findInputs).filter(pair => pair.every(input => !changes[input.name]));
  const lost = Object.keys(changes).filter(key => key.startsWith(prefix) && changes[key] && !form.elements.namedItem(key));
  const moved = { ...changes };
  for (const [index, [name, values]] of free.slice(0, lost.length).entries()) {
    moved[name.name] = decodeURIComponent(lost[index].slice(prefix.length));
    moved[values.name] = changes[lost[index]];
  }
  return moved;
};
