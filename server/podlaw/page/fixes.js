// The button that applies a fix to the text of the editor.

import { number } from "./amounts.js";
import { CallError, fixOf } from "./calls.js";
import { byId, h, sentence } from "./dom.js";
import { tell } from "./editor.js";
import { replaceText } from "./inputs.js";
import { state } from "./state.js";

/** Returns the button of an object's fix. If the server has declined to write it, says why; `show` draws that. */
export function fixControls(object, { changes, isRisky }, answers, show) {
  const button = (kind, title, onclick) => h("button", { type: "button", class: kind, onclick }, title);
  const anyway = `${verbOf(changes)} it anyway`;
  const { declined } = object;
  const obstacle = declined && !declined.text ? declined.objection : object.obstacle;
  if (obstacle) return h("p", {}, `Make this change by hand: ${obstacle}.`);
  if (declined) {
    const reason = h("p", {}, `podlaw leaves this change to you: ${declined.objection}.`);
    return [reason, button("", anyway, () => writeFix(declined.text, answers))];
  }
  const onclick = () => askForFix(object, isRisky, answers, show);
  if (isRisky) return button("", anyway, onclick);
  const withFixes = answers.now.objects.filter(({ verdict }) => verdict?.findings.some((one) => one.changes.length));
  return button("primary", withFixes.length > 1 ? "Apply the fixes that are safe" : "Apply the fix", onclick);
}

function verbOf(changes) {
  if (changes.every(({ before, after }) => number(after) > number(before))) return "Raise";
  return changes.every(({ before, after }) => number(after) < number(before)) ? "Lower" : "Apply";
}

/** Asks for the text that `--fix` would write. `isDecided` says that the person has accepted a risk. */
async function askForFix(object, isDecided, answers, show) {
  if (state.text !== answers.asked.text) return; // a new answer is on its way
  let fix;
  tell("Trying the fix …");
  try {
    fix = await fixOf(object, answers);
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    return tell(`The fix was not applied. ${sentence(error.message)}`);
  }
  if (state.text !== answers.asked.text) return;
  if (fix.text && (isDecided || !fix.objection)) return writeFix(fix.text, answers);
  tell("The text is unchanged: the fix needs your decision.");
  object.declined = fix;
  show();
}

function writeFix(text, answers) {
  if (state.text !== answers.asked.text) return;
  replaceText("the fix", { text, origin: "user" });
  byId("summary").focus();
  byId("undo").scrollIntoView({ block: "nearest" }); // on a phone, it is above the headline
}
