// The draft of this tab, which a reload finds: its state, and the steps of Undo and Redo.
//
// Only a tab itself can delete its draft. So each draft has a copy of a mark that all tabs share, and Clear deletes the
// shared mark. The other tabs notice that at once, or when they next load the page.

import { ALL_TABS, readState, readValue, removeAll, removeState, THIS_TAB, writeState, writeValue } from "./stores.js";

const MARK = "mark";
const STEPS = "steps";

/** Returns the `state` and the `steps` of this tab, or null if it has no draft. */
export function loadDraft() {
  dropClearedDraft();
  const state = readState(THIS_TAB);
  return state && { state, steps: readValue(THIS_TAB, STEPS) };
}

export function saveDraft(state, steps) {
  if (!readValue(THIS_TAB, MARK)) {
    if (!readValue(ALL_TABS, MARK)) writeValue(ALL_TABS, MARK, String(Math.random()));
    writeValue(THIS_TAB, MARK, readValue(ALL_TABS, MARK));
  }
  writeValue(THIS_TAB, STEPS, steps);
  if (!writeState(THIS_TAB, state)) removeState(THIS_TAB); // a reload must not show an earlier text instead
}

/** Deletes the draft of this tab if another tab has cleared the stored texts, and returns whether it has. */
export function dropClearedDraft() {
  const mark = readValue(THIS_TAB, MARK);
  const isCleared = Boolean(mark) && mark !== readValue(ALL_TABS, MARK);
  if (isCleared) removeAll(THIS_TAB);
  return isCleared;
}

/** Deletes the recent texts, and the drafts of all tabs. */
export function clearStoredTexts() {
  removeAll(ALL_TABS);
  removeAll(THIS_TAB);
}
