// Reads and writes the browser's two stores, which can be full or forbidden.

export const THIS_TAB = "sessionStorage";
export const ALL_TABS = "localStorage";
const PREFIX = "podlaw.";
const TEXT = "text"; // apart from the settings, because JSON could double its size
const SETTINGS = "settings";

/** Returns what `use` returns for a store, or `otherwise` if that fails. */
function attempt(store, use, otherwise) {
  try {
    return use(window[store]);
  } catch {
    return otherwise;
  }
}

function keysIn(store) {
  const keys = attempt(store, Object.keys, []);
  return keys.filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length));
}

function remove(store, key) {
  attempt(store, (items) => items.removeItem(PREFIX + key));
}

/** Returns a stored JSON value, or null. */
export function readValue(store, key) {
  return attempt(store, (items) => JSON.parse(items.getItem(PREFIX + key)), null);
}

/** Stores a JSON value, or else removes the earlier one, which is outdated. */
export function writeValue(store, key, value) {
  if (!write(store, key, JSON.stringify(value))) remove(store, key);
}

function write(store, key, text) {
  const setItem = (items) => {
    items.setItem(PREFIX + key, text);
    return true;
  };
  return attempt(store, setItem, false);
}

/** Returns the IDs of the states in a store. An ID is the end of their keys, and can be empty. */
export function stateIds(store) {
  const textKeys = keysIn(store).filter((key) => key.startsWith(TEXT));
  return textKeys.map((key) => key.slice(TEXT.length));
}

/** Returns a stored state, or null. */
export function readState(store, id = "") {
  const text = attempt(store, (items) => items.getItem(PREFIX + TEXT + id), null);
  return text === null ? null : { ...readValue(store, SETTINGS + id), text };
}

/** Stores a state, and returns whether there was room for its text. */
export function writeState(store, { text, ...settings }, id = "") {
  if (!write(store, TEXT + id, text)) return false;
  writeValue(store, SETTINGS + id, settings);
  return true;
}

export function removeState(store, id = "") {
  remove(store, TEXT + id);
  remove(store, SETTINGS + id);
}

/** Removes all that the page has put into a store. */
export function removeAll(store) {
  for (const key of keysIn(store)) remove(store, key);
}
