// The rules of the server: notices when their files are saved, and shows their errors and their text.

import { counted, h, remembered } from "./dom.js";

const LOOK_AFTER = 500; // milliseconds
const texts = new Map();

async function read(path) {
  const response = await fetch(path);
  return response.json();
}

/** Calls `changed` with the state of the rules whenever it changes, as long as the server watches their folder. */
export async function watchRules(changed) {
  let before = "";
  for (;;) {
    const state = await read("rules/state").catch(() => null); // the next call reports a server that has ended
    if (state && JSON.stringify(state) !== before) {
      before = JSON.stringify(state);
      texts.clear();
      changed(state);
    }
    if (state && !state.isWatched) return;
    await new Promise((resume) => setTimeout(resume, LOOK_AFTER));
  }
}

/** Says that saved rules are being loaded, or what is wrong with them. */
export function rulesNotice({ isLoading, problems }) {
  if (isLoading) return [h("p", { class: "later" }, "Loading the saved rules …")];
  if (!problems.length) return [];
  const items = problems.map(({ file, line, column, message, hint, source }) =>
    h(
      "div",
      { class: "finding refusal" },
      h("p", {}, message, hint && ` (${hint})`),
      file && h("small", {}, `${file}:${line}:${column}`),
      source.trim() && h("pre", { class: "code", tabindex: "0" }, `${source}\n${" ".repeat(column - 1)}^`),
    ),
  );
  const title = `The saved rules have ${counted(problems.length, "error")}: the answer below is from the rules before`;
  return [h("h3", {}, title), ...items];
}

/** Returns the rules that took effect on an object, in order, each with its text; house rules are unfolded. */
export function rulesInEffect({ verdict: { trace, findings } }) {
  const cases = [...trace, ...findings].map(({ rule }) => rule).filter((rule) => rule?.file);
  const rules = [...Map.groupBy(cases, ({ file, ruleset, rule }) => `${file} ${ruleset} ${rule}`).values()];
  return rules.length > 0 && h("section", { class: "effects" }, h("h3", {}, "Rules that took effect"), rules.map(shown));
}

/** Returns the rules that put Pods in order, each with its text. */
export function rankingRules({ rankings }) {
  return h("section", { class: "effects" }, h("h3", {}, "Rules that rank Pods"), rankings.map((rule) => shown([rule])));
}

function shown(cases) {
  const [{ file, line, ruleset, rule, house }] = cases;
  const place = `${file}:${line}`;
  const code = h("pre", { class: "code", tabindex: "0" });
  const summary = h("summary", {}, h("span", {}, `${ruleset}: ${rule}`), h("small", {}, place));
  const element = remembered(`rule ${ruleset} ${rule}`, h("details", { open: house }, summary, code));
  element.addEventListener("toggle", async () => {
    if (!element.open || code.childElementCount) return;
    if (!texts.has(place)) texts.set(place, read(`rules/text?${new URLSearchParams({ file, line })}`));
    const lines = await texts.get(place).catch(() => []);
    const marked = new Set(cases.map((each) => each.line));
    const row = ([number, text]) => h(marked.has(number) ? "mark" : "span", {}, `${String(number).padStart(4)}  ${text}\n`);
    code.replaceChildren(...lines.map(row));
  });
  return element;
}
