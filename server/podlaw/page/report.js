// A report: the answers are in the page itself.

import { notes, ordered, stateOf, STATES } from "./answers.js";
import { counted, h } from "./dom.js";
import { unpacked } from "./packing.js";
import { card, offered, viewButtons } from "./views.js";

const find = (name) => document.getElementById(name);
const report = await unpacked(find("data").textContent);
const objects = ordered(report.objects);
const chosen = { view: "steps", rules: "hidden", state: "", text: "" };
const tools = (object) => ({
  file: object.place && h("small", {}, `${object.place.file}:${object.place.line}`), // one without a template has no place
  memory: () => find("objects").dataset.node,
  place: (place) =>
    place &&
    h("span", {}, `${place.file === object.place?.file ? "line " : `${place.file.split("/").at(-1)}:`}${place.line}`),
  isOpen: () => object.fails || stateOf(object) === "failed",
});

function change(key, value) {
  const index = [...find("views").children].indexOf(document.activeElement);
  chosen[key] = value;
  render();
  find("views").children[index]?.focus();
}

function isShown(object) {
  const text = JSON.stringify([
    object.title,
    object.place?.file,
    object.verdict?.findings.map((one) => [one.name, one.summary]),
  ]);
  return (!chosen.state || stateOf(object) === chosen.state) && text.toLowerCase().includes(chosen.text.toLowerCase());
}

function render() {
  const shown = objects.filter(isShown);
  find("count").textContent = `${counted(shown.length, "object")} shown`;
  const found = offered(objects, chosen.view);
  find("views").replaceChildren(...viewButtons(found, chosen.rules, change));
  find("objects").dataset.rules = chosen.rules;
  find("objects").replaceChildren(...shown.map((one) => card(one, found.view, tools(one))));
}

const states = Object.keys(STATES).filter((state) => objects.some((one) => stateOf(one) === state));
const options = states.map((state) =>
  h("option", { value: state }, `${STATES[state]} (${objects.filter((one) => stateOf(one) === state).length})`),
);
find("filter").append(
  h("label", {}, "Find ", h("input", { type: "search", oninput: ({ target }) => change("text", target.value) })),
  h(
    "label",
    {},
    "Show ",
    h(
      "select",
      { onchange: ({ target }) => change("state", target.value) },
      h("option", { value: "" }, `all (${objects.length})`),
      options,
    ),
  ),
  h("span", { id: "count", role: "status" }),
);
find("summary").textContent = report.headline;
find("notes").append(...notes(report).map((text) => h("li", {}, text)));
render();
