// Uses the browser's storage, which can be full or forbidden.

/** @param {'localStorage' | 'sessionStorage'} area */
const open = area => {
  /** @type {<Result>(use: (storage: Storage) => Result, otherwise: Result) => Result} */
  const attempt = (use, otherwise) => {
    try {
      return use(window[area]);
    } catch {
      return otherwise;
    }
  };
  return {
    area,
    keys: () => attempt(storage => Object.keys(storage), []),
    /** @type {(key: string) => any} */
    read: key => attempt(storage => JSON.parse(storage.getItem(key) ?? 'null'), null),
    /** @type {(key: string, value: unknown) => boolean} */
    write: (key, value) =>
      attempt(storage => {
        storage.setItem(key, JSON.stringify(value));
        return true;
      }, false),
    /** @type {(key: string) => void} */
    remove: key => attempt(storage => storage.removeItem(key), undefined),
  };
};

export const browserStorage = open('localStorage');
export const tabStorage = open('sessionStorage');
