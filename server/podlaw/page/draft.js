// Keeps the state of the page in the browser: for this tab, and a person's own text also for new tabs.

export const THIS_TAB = "sessionStorage";
export const ALL_TABS = "localStorage";
const TEXT = "podlaw.text"; // apart from the settings, because JSON could double its size
const SETTINGS = "podlaw.settings";

/** Returns the state in a storage, or null if there is none. */
export function loadDraft(storage) {
  try {
    const text = window[storage].getItem(TEXT);
    return text === null ? null : { ...JSON.parse(window[storage].getItem(SETTINGS)), text };
  } catch {
    return null; // the browser forbids storage
  }
}

/** Stores a state, and returns whether a reload will find it. A state without a text removes the draft. */
export function saveDraft(state) {
  // An example or a link must not replace what the person wrote, until they edit it.
  if (state.origin === "user") store(ALL_TABS, state);
  return store(THIS_TAB, state) || !state.text;
}

function store(storage, { text, ...settings }) {
  try {
    if (text) {
      window[storage].setItem(TEXT, text);
      window[storage].setItem(SETTINGS, JSON.stringify(settings));
    } else {
      window[storage].removeItem(TEXT);
      window[storage].removeItem(SETTINGS);
    }
    return true;
  } catch {
    return false; // the storage is forbidden or full
  }
}
