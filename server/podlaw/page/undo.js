// Undo and Redo, for what replaces the text at once: an example, a link, a drop or a fix.

import { byId, sentence } from "./dom.js";
import { state } from "./state.js";

const MAX_STORED_CHARACTERS = 200_000; // in each direction; the text itself needs the rest of the store

// Each step has the `name` of the replacement, the `parts` of the state to return to, and the `result`, its new text.
const steps = { undo: [], redo: [] };

/** Returns the present values of those parts of the state that a change sets. */
function partsBefore(changes) {
  return Object.fromEntries(Object.keys(changes).map((name) => [name, state[name]]));
}

/** Notes how to undo changes that are about to be made. The step back to a text that `isCleared` is never stored. */
export function addStep(name, changes, isCleared) {
  steps.undo.push({ name, parts: partsBefore(changes), result: changes.text, isCleared });
  steps.redo = [];
}

/** Returns the changes for "undo" or "redo". The step in the other direction leads back to what was typed since. */
export function takeStep(direction, isCleared) {
  const { name, parts } = steps[direction].pop();
  const opposite = direction === "undo" ? "redo" : "undo";
  steps[opposite].push({ name, parts: partsBefore(parts), result: parts.text, isCleared });
  return parts;
}

/** Whether the text is still as the last replacement has left it. */
export function isJustReplaced() {
  return steps.undo.at(-1)?.result === state.text;
}

/** Replaces all steps by stored ones, or by none. */
export function resetSteps(stored) {
  steps.undo = stored?.undo ?? [];
  steps.redo = stored?.redo ?? [];
}

/** Returns the latest steps, as many as a draft has room for. */
export function stepsToStore() {
  return { undo: latest(steps.undo), redo: latest(steps.redo) };
}

function latest(all) {
  const kept = [];
  let characters = 0;
  for (const step of all.toReversed()) {
    characters += step.parts.text.length + step.result.length;
    if (step.isCleared || characters > MAX_STORED_CHARACTERS) break;
    kept.unshift(step);
  }
  return kept;
}

export function showSteps() {
  for (const direction of ["undo", "redo"]) {
    const step = steps[direction].at(-1);
    const edits = direction === "undo" && !isJustReplaced() ? " and later edits" : "";
    byId(direction).hidden = !step;
    byId(direction).textContent = step ? `${sentence(direction)} ${step.name}${edits}` : "";
  }
}
