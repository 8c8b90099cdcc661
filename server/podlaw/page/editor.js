// The editor: its line numbers, the links to its lines, how much text it takes, and the status below it.

import { h } from "./dom.js";

export const MAX_TEXT = 3 * 1024 * 1024;
const MAX_LINES = 20_000; // beyond it, browsers take seconds to show a text

export const editor = document.getElementById("editor");
const sheet = document.getElementById("sheet");

/** Whether the editor can show a text. */
export function fits(text) {
  return text.length <= MAX_TEXT && text.split("\n", MAX_LINES + 1).length <= MAX_LINES;
}

/** Returns a text as the editor would contain it. */
export function withEditorLineBreaks(text) {
  return text.replaceAll(/\r\n?/g, "\n");
}

/** Says what came of the latest action. */
export function tell(...content) {
  document.getElementById("status").replaceChildren(...content);
}

/** Numbers the lines of the editor, and makes it as high as its text. */
export function numberLines() {
  const lines = editor.value.split("\n").length;
  editor.rows = Math.max(lines, 12);
  document.getElementById("lines").textContent = Array.from({ length: lines }, (_, index) => index + 1).join("\n");
}

/** Returns a button that selects a place in the editor. */
export function lineButton(place) {
  return h("button", { type: "button", class: "line", onclick: () => select(place) }, `line ${place.line}`);
}

/** Returns the index of a place; columns count characters, and some take two units of a text. */
function indexOf(text, { line, column }) {
  const lines = text.split("\n");
  const before = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, 0);
  return before + [...(lines[line - 1] ?? "")].slice(0, Math.max(column - 1, 0)).join("").length;
}

function select(place) {
  const text = editor.value;
  const begin = indexOf(text, place);
  const end = text.indexOf("\n", begin);
  editor.focus({ preventScroll: true });
  editor.setSelectionRange(begin, end < 0 ? text.length : end);
  const height = editor.scrollHeight / editor.rows;
  sheet.scrollTo({ top: (place.line - 4) * height });
  sheet.scrollIntoView({ block: "nearest" }); // on a phone, the editor is above the answer
}
