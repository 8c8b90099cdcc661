// The ways in which a text gets into the editor: typing, pasting, dropping, an example, a link and a recent text.

import { NO_SERVER } from "./calls.js";
import { byId } from "./dom.js";
import { editor, fits, MAX_TEXT, tell } from "./editor.js";
import { clear, edit, isAtRisk, noticeOtherTabs, replace, restore, step } from "./keeping.js";
import { unpacked } from "./packing.js";
import { chosenIn, isKept } from "./recent.js";
import { DEFAULTS, state, validParts } from "./state.js";
import { isJustReplaced } from "./undo.js";

const TOO_LARGE = "This is too large for the page: paste fewer objects, such as those of one namespace";
const DAMAGED = "This link is damaged: ask for it again, or paste your manifests";

let page; // its `changed()` asks for a new answer, and its `fail(error)` shows an error instead

/**
 * Shows the link, else the draft, else the newest text, else the first example, and follows all further input.
 * Returns whether the settings were chosen for this tab, by a link or before a reload.
 */
export async function startInputs(listeners) {
  page = listeners;
  const link = location.hash.slice(1);
  const linked = link && (await unpacked(link, MAX_TEXT).catch(() => null));
  const restored = restore();
  watchEditor();
  watchControls();
  watchWindow();
  editor.readOnly = false; // what one typed earlier would have been overwritten

  if (link) openLink(linked);
  else if (restored) page.changed();
  else await openFirstExample();
  return Boolean(link) || restored === "draft";
}

/** Replaces the text so that one step undoes it, unless the new one is too large. */
export function replaceText(name, changes) {
  if (!fits(changes.text)) return page.fail(TOO_LARGE);
  replace(name, changes);
  page.changed();
}

function openLink(found) {
  const hasText = typeof found?.text === "string";
  if (hasText && fits(found.text)) {
    replaceText("the link", { ...DEFAULTS, ...validParts(found), origin: "link" });
  } else {
    replace("the link", { ...DEFAULTS, origin: "link" });
    page.fail(hasText ? TOO_LARGE : DAMAGED);
  }
  history.replaceState(null, "", location.pathname); // or a reload would replace the edits with the link
}

/** Returns the state of an example, or null after saying that it cannot be loaded. */
async function loadExample({ value, dataset }) {
  const text = await fetch(value)
    .then((response) => (response.ok ? response.text() : null))
    .catch(() => null);
  if (text === null) {
    byId("examples").value = "";
    tell(`The example cannot be loaded. ${NO_SERVER}`);
    return null;
  }
  const { namespace, other, view, signal, usage } = DEFAULTS;
  const example = { text, namespace, other, view, signal, usage, ...dataset };
  return dataset.other ? { ...example, kubernetes: "" } : example; // a comparison shows what differs from the default
}

async function openFirstExample() {
  const option = byId("examples").options[1];
  const example = await loadExample(option);
  if (!example || state.origin !== "start") return; // somebody has typed in the meantime
  replaceText("the example", example);
  byId("examples").value = option.value;
}

async function chooseExample(option) {
  const example = option.value && (await loadExample(option));
  if (!example) return;
  replaceText("the example", { ...example, origin: "example" });
  byId("examples").value = option.value;
}

function chooseRecent(menu) {
  const entry = chosenIn(menu);
  if (!entry) return;
  replace("opening the text", { ...validParts(entry), origin: "user" });
  page.changed();
}

async function addFiles(files) {
  const texts = await Promise.all(files.map((file) => file.text())).catch(() => null);
  if (!texts) return tell("This cannot be read: drop files, not folders.");
  const present = state.origin === "start" ? "" : state.text; // nobody has asked for the first example
  const parts = [present, ...texts].filter((text) => text.trim());
  const text = parts.reduce((all, part) => `${all}${all.endsWith("\n") ? "" : "\n"}---\n${part}`, parts.shift() ?? "");
  replaceText("the drop", { text, origin: "user", namespace: "", usage: "" });
}

function takeStep(direction) {
  step(direction);
  page.changed();
  if (byId(direction).hidden) byId(direction === "undo" ? "redo" : "undo").focus({ preventScroll: true });
}

/** Lets Ctrl+Z undo a replacement, which the browser's own history of the editor does not contain. */
function undoByKey(event) {
  const isUndo = (event.ctrlKey || event.metaKey) && !event.shiftKey && event.key === "z";
  if (!isUndo || event.target.matches("input") || !isJustReplaced()) return;
  event.preventDefault();
  takeStep("undo");
  event.target.focus({ preventScroll: true });
}

function isMostSelected() {
  return 2 * (editor.selectionEnd - editor.selectionStart) >= editor.value.length;
}

function watchEditor() {
  let replacesMost = false;
  editor.addEventListener("beforeinput", () => {
    replacesMost = isMostSelected();
  });
  editor.addEventListener("input", ({ inputType }) => {
    // If the browser's own Undo brings back what was overwritten, such as an example, it selects that again.
    const returnsToEarlierText = /^history/.test(inputType) && (isKept(editor.value) || isMostSelected());
    if (replacesMost) state.usage = ""; // it was entered for other Pods, even if they have the same names
    edit(replacesMost || returnsToEarlierText);
    page.changed();
  });
  editor.addEventListener("paste", (event) => {
    const text = event.clipboardData.getData("text");
    if (fits(text)) {
      state.namespace = ""; // it was chosen for other manifests
      if (/\bkind\b/.test(text)) state.usage = ""; // a whole object, and not just a value
    } else {
      event.preventDefault();
      page.fail(TOO_LARGE);
    }
  });
}

function watchControls() {
  byId("examples").addEventListener("change", ({ target }) => chooseExample(target.selectedOptions[0]));
  byId("recent").addEventListener("change", ({ target }) => chooseRecent(target));
  byId("undo").addEventListener("click", () => takeStep("undo"));
  byId("redo").addEventListener("click", () => takeStep("redo"));
  byId("clear").addEventListener("click", () => {
    clear();
    page.changed();
  });
}

function watchWindow() {
  // The editor inserts a dropped text itself. For anything else, the browser would leave the page.
  const isTextForEditor = ({ target, dataTransfer }) => target === editor && !dataTransfer.types.includes("Files");
  document.addEventListener("dragover", (event) => isTextForEditor(event) || event.preventDefault());
  document.addEventListener("drop", (event) => {
    if (isTextForEditor(event)) return;
    event.preventDefault();
    if (event.dataTransfer.files.length) addFiles([...event.dataTransfer.files]);
  });
  document.addEventListener("keydown", undoByKey);
  window.addEventListener("hashchange", () => location.reload());
  window.addEventListener("beforeunload", (event) => {
    if (isAtRisk()) event.preventDefault();
  });
  window.addEventListener("storage", noticeOtherTabs);
  window.addEventListener("pageshow", noticeOtherTabs); // a page in the browser's history gets no events
  noticeOtherTabs();
}
