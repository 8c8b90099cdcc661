// The notes below the headline of the page, with their buttons.

import { differences, notes, ordered, stateOf } from "./answers.js";
import { nodePods } from "./calls.js";
import { byId, counted, h } from "./dom.js";
import { lineButton } from "./editor.js";
import { usageOf } from "./usage.js";

const PASTE_IT = "To check such an object on this page, paste the manifests that it results in.";

/** Returns the notes about an error. If a call had no answer, such as one that timed out, a button repeats it. */
export function errorNotes({ problems, canRetry }, retry) {
  const onclick = (target) => {
    target.disabled = true;
    retry();
  };
  return canRetry ? [h("li", {}, button("Try again", "primary", onclick))] : problems.map(note);
}

/** Returns the notes about the answer `now` to the state `asked`. Their buttons call `choose` with a setting. */
export function answerNotes(now, asked, view, choose) {
  const texts = [asked.other && comparison(now, asked.other), ...repeatedObjects(now), ...notes(now), now.notChecked.length && PASTE_IT];
  const usage = view === "eviction" ? [] : usageOf(nodePods(now), asked.usage);
  return [...texts.filter(Boolean).map(note), ...usageNotes(usage, choose), ...namespaceChoice(now, choose)];
}

/** Returns a note; if it begins with a place in the editor, with a link to it. */
function note(remark) {
  const [, line, column = 1, text] = /^manifests:(\d+)(?::(\d+))?: (.*)$/s.exec(remark) ?? [];
  return h("li", {}, line ? [lineButton({ line: Number(line), column: Number(column) }), ` ${text}`] : remark);
}

function button(title, kind, action) {
  const onclick = ({ target }) => {
    byId("summary").focus(); // the button goes away
    action(target);
  };
  return h("button", { type: "button", class: kind, onclick }, title);
}

/** Says whether another version answers differently; "" if there is no answer to compare. */
function comparison(now, other) {
  const objects = ordered(now.objects);
  const hasNoAnswers = (one) => stateOf(one) === "failed" && one.comparison?.errors.length > 0;
  const differing = objects.filter((one) => differences(one).length && !hasNoAnswers(one)).length;
  if (differing) return `Kubernetes ${other} gives other answers for ${counted(differing, "object")}.`;

  const checked = objects.filter((one) => one.comparison && stateOf(one) !== "failed").length;
  if (!checked) return "";
  if (checked === objects.length && !now.notChecked.length && !now.errors.length) return `Kubernetes ${other} gives the same answers.`;
  return `Kubernetes ${other} gives the same answers for the ${counted(checked, "object")} that ${checked > 1 ? "were" : "was"} checked.`;
}

/** Says which objects are in the text twice, as after one has dropped a newer version. */
function repeatedObjects({ objects }) {
  const advice = "Both are checked, so delete the one that you do not need.";
  const notesAbout = ([first, ...others]) =>
    others.map(({ title, line }) => `manifests:${line}: ${title} is also defined in line ${first.line}. ${advice}`);
  const versions = Map.groupBy(objects, ({ title, identity }) => JSON.stringify([title, identity]));
  return [...versions.values()].flatMap(notesAbout);
}

/** Returns a note with the usage that an answer rests on, for the views that have no controls for it. */
function usageNotes(usage, choose) {
  if (!usage.length) return [];
  return [h("li", {}, `With the usage ${usage.join(", ")}. `, button("Remove the usage", "", () => choose("usage", "")))];
}

/** Returns notes that put the objects without a namespace into that of the limits, or take them out again. */
function namespaceChoice({ namespace: chosen, suggestedNamespaces }, choose) {
  if (chosen) {
    return [h("li", {}, `Objects that name no namespace are in ${chosen}. `, button("Undo", "", () => choose("namespace", "")))];
  }
  const offer = (name) => button(`Check them in namespace ${name}`, "primary", () => choose("namespace", name));
  if (!suggestedNamespaces.length) return [];
  const remark = "Objects that name no namespace were not checked against all LimitRanges and quotas in the text.";
  return [h("li", {}, remark), ...suggestedNamespaces.map((name) => h("li", {}, offer(name)))];
}
