// What the answers about manifests say, in words.

import { counted } from "./dom.js";
import { isEvicted } from "./eviction.js";

/** The states of objects in words, those with trouble first. */
export const STATES = {
  failed: "not checked",
  refused: "rejected",
  warned: "admitted, with warnings",
  admitted: "admitted",
};
const LIMITING = ["LimitRange", "ResourceQuota"];
const ORDER = Object.keys(STATES);

/** Returns "failed", "refused", "warned" or "admitted". */
export function stateOf(object) {
  if (object.outcome !== "ADMISSION_ADMITTED") return object.outcome === "ADMISSION_REJECTED" ? "refused" : "failed";
  return object.ownFindings.length || object.shortages.length ? "warned" : "admitted";
}

/** Returns the objects to show, those with trouble first; beside others, a valid LimitRange or quota is background. */
export function ordered(objects) {
  const isLimiting = ({ kind }) => LIMITING.includes(kind);
  const areAlone = objects.every(isLimiting);
  const shown = objects.filter((object) => areAlone || !isLimiting(object) || stateOf(object) !== "admitted");
  return shown.sort((one, other) => ORDER.indexOf(stateOf(one)) - ORDER.indexOf(stateOf(other)));
}

/** Says in a sentence what Kubernetes does with the objects. */
export function summary(objects, { errors = [], notChecked = [], suggestedNamespaces = [] } = {}) {
  const refused = objects.filter((one) => stateOf(one) === "refused");
  if (refused.length > 1) return `Kubernetes rejects ${refused.length} of ${counted(objects.length, "object")}`;
  if (refused.length) return `Kubernetes rejects ${named(refused[0])}`;
  if (errors.length) return "Not checked: part of the input cannot be read";
  const failures = [...objects, ...notChecked].filter(({ fails }) => fails).length;
  if (failures) return `The check fails: Kubernetes may reject ${counted(failures, "object")}`;
  const unchecked = notChecked.length + objects.filter((object) => stateOf(object) === "failed").length;
  if (unchecked) return `Not checked: ${unchecked} of ${counted(objects.length + notChecked.length, "object")}`;
  if (!objects.length) return "Nothing to evaluate yet";
  if (suggestedNamespaces.length) return "Your LimitRanges and quotas were not applied to objects that name no namespace";
  const admitted = `Kubernetes admits ${objects.length === 1 ? named(objects[0]) : `all ${objects.length} objects`}`;
  const evicted = objects.filter(({ verdict }) => isEvicted(verdict.onNode)).length;
  return evicted ? `${admitted}, but evicts ${objects.length === 1 ? "it" : counted(evicted, "Pod")}` : admitted;
}

/** Says so if Pods or claims were evaluated without any LimitRange, since a cluster may then answer differently. */
export function missingLimitRange({ objects, errors }) {
  const hasLimitRange = objects.some(({ kind }) => kind === "LimitRange");
  const isEvaluated = objects.some(({ kind, verdict }) => verdict && ["Pod", "PersistentVolumeClaim"].includes(kind));
  if (hasLimitRange || !isEvaluated || errors.length) return [];
  return ["No LimitRange was given: to check against those of your cluster, add them to the manifests."];
}

function named({ kind, title }) {
  return kind === "Pod" && !title.startsWith(kind) ? `the Pods of ${title}` : title;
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

/** Returns the plural of a kind, as the command line writes it. "Endpoints" and "(no kind)" stay as they are. */
function plural(kind) {
  if (/(ss|us|x|ch|sh)$/.test(kind)) return `${kind}es`;
  return /[s)]$/.test(kind) ? kind : `${kind.replace(/([^aeiou])y$/, "$1ie")}s`;
}

/** Returns what else to say about manifests: errors, remarks, and kinds that were skipped. */
export function notes({ errors, notes: remarks, skipped, notChecked = [], warnings = [] }) {
  const kinds = Object.entries(skipped).map(([kind, count]) => `${count} ${count === 1 ? kind : plural(kind)}`);
  const about = ({ place, title }) => `${place.file}${place.line ? `:${place.line}` : ""}: ${title}`;
  const notices = [
    ...notChecked.map((notice) => `${notice.fails ? "✗ " : ""}${about(notice)}: not checked: ${notice.text}`),
    ...warnings.map((notice) => `${about(notice)}: ${notice.text}`),
  ];
  return [...errors, ...notices, ...remarks, ...(kinds.length ? [`Skipped: ${kinds.join(", ")}`] : [])];
}
