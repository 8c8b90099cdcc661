// What the page shows: the text of the editor and its settings. Drafts and links store it, so each part is a text.

import { SIGNALS } from "./usage.js";

const [FIRST_SIGNAL] = SIGNALS.keys();

export const DEFAULTS = {
  text: "",
  origin: "start", // of the text: "start" for the first example, "example", "link", or "user" after any edit
  namespace: "",
  kubernetes: "",
  other: "",
  view: "steps",
  rules: "hidden",
  memory: "16Gi",
  signal: FIRST_SIGNAL,
  usage: "",
};

export const state = { ...DEFAULTS };

/** Returns the valid parts of a state, which may come from anybody's link. */
export function validParts(found) {
  const names = Object.keys(DEFAULTS).filter((name) => typeof found[name] === "string");
  const parts = Object.fromEntries(names.map((name) => [name, found[name]]));
  if (!SIGNALS.has(parts.signal)) delete parts.signal;
  return parts;
}
