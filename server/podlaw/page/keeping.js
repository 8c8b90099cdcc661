// Makes each change of the state, so that no text of a person is lost.

import { byId } from "./dom.js";
import { clearStoredTexts, dropClearedDraft, loadDraft, saveDraft } from "./draft.js";
import { editor, numberLines, tell, withEditorLineBreaks } from "./editor.js";
import { closeEntry, fillMenu, isKept, keepEdit, keepSettings, recentTexts } from "./recent.js";
import { state, validParts } from "./state.js";
import { addStep, resetSteps, showSteps, stepsToStore, takeStep } from "./undo.js";

const NOT_STORED = "The browser cannot store this text: copy it before you close the page.";
const CLEARED = "Another tab has cleared the stored texts. To keep this one, edit or copy it before you close the page.";

let isCleared = false; // whether Clear has deleted the text that the editor shows: only a new text is stored again

/** Shows the draft of this tab, or else the newest text. Returns "draft" or "recent", or null if there is neither. */
export function restore() {
  const draft = loadDraft();
  const found = draft?.state ?? recentTexts()[0];
  if (!found) return null;
  resetSteps(draft?.steps);
  adopt(validParts(draft ? found : { ...found, origin: "user" }));
  return draft ? "draft" : "recent";
}

/** Replaces the text, and maybe settings, so that one step undoes it. */
export function replace(name, parts) {
  const changes = { ...parts, text: withEditorLineBreaks(parts.text) };
  if (state.text) addStep(name, changes, isCleared);
  leaveText();
  adopt(changes);
}

/** Takes a step in the direction "undo" or "redo". */
export function step(direction) {
  const changes = takeStep(direction, isCleared);
  leaveText();
  adopt(changes);
}

/** Takes over what a person has done in the editor. If that `isAnotherText`, the earlier one keeps its entry. */
export function edit(isAnotherText) {
  if (isAnotherText) leaveText();
  Object.assign(state, { text: editor.value, origin: "user" });
  const needsNoEntry = !state.text.trim() || (isAnotherText && isKept(state.text));
  textChanged(needsNoEntry || keepEdit(state));
}

export function changeSetting(name, value) {
  state[name] = value;
  if (isCleared) return;
  keepSettings(state);
  saveDraft(state, stepsToStore());
}

/** Empties the editor, and deletes all stored texts. */
export function clear() {
  closeEntry();
  resetSteps();
  adopt({ text: "", origin: "user", namespace: "", usage: "" });
  clearStoredTexts();
  showKept();
}

/** Follows what other tabs have stored or deleted. */
export function noticeOtherTabs() {
  if (dropClearedDraft()) {
    isCleared = true;
    closeEntry();
    resetSteps();
    warn(isOwnText() ? CLEARED : "");
  }
  showKept();
}

/** Whether closing the tab would lose its text. */
export function isAtRisk() {
  return !byId("unsaved").hidden;
}

function isOwnText() {
  return state.origin === "user" && Boolean(state.text.trim());
}

/** Adds a person's text to the recent ones unless it is there. Returns false if the browser does not store it. */
function keepText() {
  return !isOwnText() || isKept(state.text) || keepEdit(state);
}

function leaveText() {
  if (!isCleared) keepText(); // its entry may have been edited by the tab that owns it, or have been the oldest
  closeEntry();
}

function adopt(changes) {
  Object.assign(state, changes);
  editor.value = state.text;
  textChanged(keepText());
}

function textChanged(isStored) {
  isCleared = false;
  saveDraft(state, stepsToStore());
  warn(isStored ? "" : NOT_STORED);
  byId("examples").value = "";
  numberLines();
  tell();
  showKept();
}

function warn(text) {
  if (byId("unsaved").textContent !== text) byId("unsaved").textContent = text; // a screen reader reads each change
  byId("unsaved").hidden = !text;
}

function showKept() {
  showSteps();
  fillMenu(byId("recent"), state.text);
}
