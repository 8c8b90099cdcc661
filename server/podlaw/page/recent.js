// The recent texts of a person, which all tabs share and which outlast them.
//
// A tab changes only the entry that it has added itself, and only while one edits that text. So no tab can overwrite
// the text of another, and no example, link or fix can overwrite the text that it replaces.

import { counted, h } from "./dom.js";
import { ALL_TABS, readState, removeState, stateIds, writeState } from "./stores.js";

const MAX_TEXTS = 30;
const MAX_CHARACTERS = 4_000_000; // browsers store about 5 million
const WHEN = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

let ownId = null;

/** Returns the recent texts, the newest first. Each is a state with an `id`, and the `time` of its last edit. */
export function recentTexts() {
  const entries = stateIds(ALL_TABS).map((id) => ({ time: 0, ...readState(ALL_TABS, id), id }));
  return entries.filter(({ text }) => text).sort((one, other) => other.time - one.time);
}

export function isKept(text) {
  return recentTexts().some((entry) => entry.text === text);
}

/** Leaves the entry of this tab as it is: the next edit goes into a new one. */
export function closeEntry() {
  ownId = null;
}

/** Writes a state into the entry of this tab, and returns whether the browser has stored it. */
export function keepEdit(state) {
  if (state.text.length > MAX_CHARACTERS) return false;
  ownId ??= `.${Math.random().toString(36).slice(2)}`;
  const others = recentTexts().filter(({ id }) => id !== ownId);
  let characters = state.text.length;
  for (const [index, { id, text }] of others.entries()) {
    characters += text.length;
    if (index + 1 >= MAX_TEXTS || characters > MAX_CHARACTERS) removeState(ALL_TABS, id);
  }
  const time = Math.max(Date.now(), (others[0]?.time ?? 0) + 1); // the clock can be set back
  return writeState(ALL_TABS, { ...state, time }, ownId);
}

/** Updates the settings in the entry of this tab, if it still has one. */
export function keepSettings(state) {
  const entry = ownId && readState(ALL_TABS, ownId);
  if (entry?.text === state.text) writeState(ALL_TABS, { ...entry, ...state }, ownId);
}

/** Lists the recent texts in a menu, and selects the one that the editor shows. */
export function fillMenu(menu, shownText) {
  const entries = recentTexts();
  const options = entries.map((entry) => h("option", { value: menuValue(entry) }, titleOf(entry)));
  menu.replaceChildren(h("option", { value: "" }, entries.length ? "Choose …" : "None yet"), ...options);
  menu.selectedIndex = entries.findIndex(({ text }) => text === shownText) + 1;
}

/** Returns the entry that is chosen in the menu, if it still exists. */
export function chosenIn(menu) {
  return recentTexts().find((entry) => menuValue(entry) === menu.value);
}

function menuValue({ id }) {
  return `text${id}`;
}

/** Returns a title by which a person recognizes a text, such as "Pod web, 12 lines, Jan 5, 2027, 9:30 AM". */
function titleOf({ text, time }) {
  const start = text.slice(0, 5000).trim();
  const firstValue = (key) => new RegExp(`\\b${key}"?: *["']?([\\w.-]{1,40})`).exec(start)?.[1];
  const object = ["kind", "name"].map(firstValue).filter(Boolean).join(" ");
  const lines = counted(text.trimEnd().split("\n").length, "line");
  return [object || start.split("\n")[0].slice(0, 40), lines, time && WHEN.format(time)].filter(Boolean).join(", ");
}
