// A Pod on a node: its QoS class, whether it fits, and the OOM scores and cgroup values of its containers.

import { bytesToCompare, isInBytes, number, roundedBytes, shortSize } from "./amounts.js";
import { h, table } from "./dom.js";

const optionalBytes = (count) => count && roundedBytes(Number(count));
const CONTAINER_ROWS = {
  oom_score_adj: ({ oomScoreAdj }) => oomScoreAdj ?? "unknown",
  "cpu.max": ({ cgroup }) => cgroup?.cpuMax ?? "unknown",
  "cpu.weight": ({ cgroup }) => cgroup?.cpuWeight,
  "memory.max": ({ cgroup }) => shortSize(cgroup?.memoryMax ?? "unknown"),
  "memory.high": ({ cgroup }) => optionalBytes(cgroup?.memoryHighBytes),
  "memory.low": ({ cgroup }) => optionalBytes(cgroup?.memoryLowBytes),
  "memory.min": ({ cgroup }) => optionalBytes(cgroup?.memoryMinBytes),
};
const FIT_COLUMNS = ["requested", "used", "allocatable", "free"];
const PLACEMENT_PARTS = ["qos", "oomScoreAdj", "cgroup"];

/** Draws what a node does with a Pod; `assumed` says which node that is, if the input has none. */
export function placementOf(pod, title, assumed) {
  const { qos, containers, fit, nodeName, unknown } = pod;
  const rows = Object.entries(CONTAINER_ROWS)
    .map(([name, valueOf]) => [name, containers.map(valueOf)])
    .filter(([, values]) => values.some((value) => value !== undefined));
  const gaps = unknown.filter(({ part }) => PLACEMENT_PARTS.includes(part) || (part === "fit" && !assumed));
  return [
    qos?.qosClass && h("p", {}, "QoS class ", h("b", {}, qos.qosClass), qos.reason && `: ${qos.reason}.`),
    qos?.cgroupTier &&
      h("p", { class: "later" }, `The class is fixed for the life of the Pod. Its cgroup is in ${qos.cgroupTier}.`),
    assumed && h("p", { class: "later" }, assumed),
    rows.length > 0 &&
      table(`Values of ${title} on the node`, ["", ...containers.map(({ name }) => name)], namedRows(rows)),
    !assumed && fit && fitOf(fit, nodeName, title),
    gaps.map(({ part, input, reason }) => h("p", { class: "later" }, `${part} is unknown: ${input} ${reason}`)),
  ];
}

function fitOf({ fits, reasons, resources, isNodeEmpty }, nodeName, title) {
  const answer = {
    DECISION_YES: `One such Pod fits on node ${nodeName}${isNodeEmpty ? ", taken as empty" : ""}. The table leaves out other new Pods.`,
    DECISION_NO: `It does not fit on node ${nodeName}: ${reasons.join(", ")}.`,
  }[fits];
  if (!answer) return null;
  const rows = resources.map((row) => [row.resource, FIT_COLUMNS.map((column) => amountOf(row, column))]);
  return [
    h("p", {}, `${answer} Only requests count, not limits or the class.`),
    table(`Requests of ${title}, and what is free`, ["", ...FIT_COLUMNS], namedRows(rows)),
  ];
}

function amountOf(row, column) {
  const count = number(row[column]);
  const size = bytesToCompare([row.requested, row.free].map(number));
  return isInBytes(row.resource) && count > 0 ? size(count) : row[column];
}

function namedRows(rows) {
  const cell = (value) => h("td", {}, value ?? "–");
  const row = ([name, values]) => h("tr", {}, h("th", { scope: "row" }, name), values.map(cell));
  return h("tbody", {}, rows.map(row));
}
