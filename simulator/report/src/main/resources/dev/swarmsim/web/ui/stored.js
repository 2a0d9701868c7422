// Texts that outlast the page in the browser's storage. Where that is denied, they last until the page is closed.

/** @type {Map<string, string>} */
const unstored = new Map();

/**
 * @param {string} key
 * @returns {any} null for nothing, and for a text that is not JSON
 */
export function stored(key) {
  try {
    return JSON.parse(unstored.get(key) ?? localStorage.getItem(`swarmsim ${key}`) ?? "null");
  } catch {
    return null;
  }
}

/**
 * @param {string} key
 * @param {unknown} value null removes it
 * @returns {boolean} whether it outlasts the page
 */
export function store(key, value) {
  unstored.delete(key);
  try {
    if (value === null) localStorage.removeItem(`swarmsim ${key}`); else localStorage.setItem(`swarmsim ${key}`, JSON.stringify(value));
    return true;
  } catch {
    unstored.set(key, JSON.stringify(value));
    return false;
  }
}
