// The local storage of a Pod: who pays for its budget, who can use it, and the checks of the kubelet.

import { bytesToCompare, number, shortSize } from "./amounts.js";
import { bar, h, heading, table } from "./dom.js";

/** Draws the local storage of a Pod on a node; returns null if nothing limits or requests any. */
export function storageOf(pod, title) {
  if (!pod.storage) return null;
  const { budget, budgetTerms, checks } = pod.storage;
  const sizes = new Map(Object.entries(pod.memoryVolumes).map(([name, size]) => [`volume ${name}`, size]));
  const uses = pod.storage.uses.filter(({ part }) => !sizes.get(part));
  const inMemory = pod.storage.uses.filter(({ part }) => sizes.get(part));
  if (!budget && !inMemory.length && !uses.some((use) => use.limit || use.request)) return null;
  const amounts = [budget, ...uses.flatMap((use) => [use.request, use.limit]), ...checks.map((check) => check.used)];
  const largest = Math.max(1, ...amounts.filter(Boolean).map(number));
  const span = (kind, from, to) => to > from && bar(kind, (100 * from) / largest, (100 * (to - from)) / largest);
  const pays = ({ part, amount, reason }) => storageRow(part, amount, [reason], span("pays", 0, number(amount)));
  const sections = {
    "Who pays": budget ? budgetTerms.map(pays) : [],
    "Who can use it": uses.map((use) => useRow(use, budget, span)),
    "In memory": inMemory.map((use) => memoryVolumeRow(use, sizes.get(use.part), pod.nodeName)),
    "What the kubelet checks": checks.map((check) => checkRow(check, span)),
  };
  const bodies = Object.entries(sections).map(([name, rows]) => rows.length > 0 && h("tbody", {}, heading(name, 3), rows));
  return [
    h(
      "p",
      {},
      budget
        ? `All containers and volumes on disk share ${shortSize(budget)}. The kubelet evicts the Pod if they use more.`
        : "The Pod as a whole has no limit on local storage.",
    ),
    table(`Local storage of ${title}`, [], bodies),
    h(
      "p",
      { class: "later" },
      "A request caps nothing. Writes to disk succeed beyond a limit: the kubelet evicts the Pod afterwards, and " +
        "only if it can measure the file systems of the node.",
    ),
  ];
}

function storageRow(name, amount, remarks, bars) {
  return h(
    "tr",
    {},
    h("th", { scope: "row" }, name),
    h("td", {}, h("b", {}, shortSize(amount)), h("small", {}, remarks.filter(Boolean).join("; "))),
    h("td", { class: "bars" }, bars),
  );
}

function useRow({ part, isCounted, reason, request, limit }, budget, span) {
  const share = number(budget);
  const compared = (amount) => shortSize(amount) + (number(amount) > share ? ", more than it can use" : "");
  const isBelow = !budget || !isCounted || number(limit) <= share;
  const amount = isBelow ? limit : budget;
  const remarks = [
    reason,
    !isCounted && "does not count",
    request && `requests ${compared(request)}`,
    !isBelow && limit && `its own limit is ${compared(limit)}`,
  ];
  const expected = Math.max(...[request, limit].filter(Boolean).map(number));
  const bars = isCounted && [span("uses", 0, number(amount)), span("above", share, expected)];
  return storageRow(part, amount || "no limit", remarks, bars);
}

function memoryVolumeRow({ part, limit }, size, nodeName) {
  const isCapped = number(limit) !== number(size);
  return storageRow(part, size, [
    isCapped && `bounded by the memory of the Pod or the ${nodeName ? "" : "assumed "}node`,
    isCapped && limit && `its sizeLimit is ${shortSize(limit)}`,
    "a write beyond this size fails",
  ]);
}

function checkRow({ part, limit, used, isOver, toChange }, span) {
  const [most, usage] = [limit, used].map(number);
  const bars = [span("uses", 0, most), span("pays", 0, Math.min(usage, most)), span("above", most, usage)];
  const size = bytesToCompare([usage, most]);
  const amount = `${isOver ? "✗" : "✓"} ${size(usage)} of ${size(most)}`;
  return storageRow(part, amount, [toChange && `needs ${toChange}`], bars);
}
