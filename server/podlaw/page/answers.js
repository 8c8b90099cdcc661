// What the answers about manifests say, in words.

/** The states of objects in words, those with trouble first. */
export const STATES = {
  refused: "rejected",
  short: "admitted, but short of quota",
  failed: "not checked",
  warned: "admitted, with warnings",
  admitted: "admitted",
};
const ORDER = Object.keys(STATES);

/** Returns the key in STATES for the server's outcome of an object. Only a short quota fails one that is admitted. */
export function stateOf({ outcome, fails, ownFindings }) {
  if (outcome === "ADMISSION_REJECTED") return "refused";
  if (outcome !== "ADMISSION_ADMITTED") return "failed";
  if (fails) return "short";
  return ownFindings.length ? "warned" : "admitted";
}

/** Returns the objects to show, those with trouble first. */
export function ordered(objects) {
  return objects.filter(({ isShown }) => isShown).sort((one, other) => ORDER.indexOf(stateOf(one)) - ORDER.indexOf(stateOf(other)));
}

/** Says what differs in another version of Kubernetes; values are shown in their table. */
export function differences({ verdict, comparison, outcome }) {
  if (!verdict || !comparison) return [];
  const { allowed, errors, cause, differences: all } = comparison;
  const isRejected = outcome === "ADMISSION_REJECTED";
  const hasValues = all.some(({ kind }) => kind === "value");
  const texts = all.map(({ kind, name, before, after }) => {
    if (kind === "outcome") return allowed ? "admits it" : `rejects it${isRejected ? " at a different stage" : ""}`;
    if (kind === "value") return "sets other requests or limits, as marked below";
    if (kind === "rejection" || kind === "warning")
      return after ? `also says: ${after}` : allowed !== isRejected && `does not say: ${before}`;
    if (name === "qosClass" && after) return `gives it the QoS class ${after}`;
    return !hasValues && `${name}: ${after || "none"}`; // totals follow from the values
  });
  return [
    ...errors.map((text) => `has no answer: ${text}`),
    ...new Set(texts),
    cause && `cause: the rule “${cause.rule}” of ${cause.ruleset}`,
  ].filter(Boolean);
}

/** Returns what else to say about manifests: errors, what was not checked, warnings and remarks. */
export function notes({ errors, notes: remarks, notChecked, warnings }) {
  const about = ({ place, title }) => `${place.file}${place.line ? `:${place.line}` : ""}: ${title}`;
  const notices = [
    ...notChecked.map((notice) => `${notice.fails ? "✗ " : ""}${about(notice)}: not checked: ${notice.text}`),
    ...warnings.map((notice) => `${about(notice)}: ${notice.text}`),
  ];
  return [...errors, ...notices, ...remarks];
}
