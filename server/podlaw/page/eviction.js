// The eviction order of a node: a bar for each Pod, and the reason for its place.

import { bytesToCompare } from "./amounts.js";
import { bar, h, sentence } from "./dom.js";

/** Returns the name of a Pod on a node, with its namespace. */
export function podName({ object, about }) {
  return [object?.namespace, object?.name].filter(Boolean).join("/") || about;
}

/** Whether the kubelet evicts a Pod. */
export function isEvicted(pod) {
  return pod?.eviction?.evicted === "DECISION_YES";
}

/** Returns the control that chooses an eviction signal. */
export function signalChoice(signals, chosen, changed) {
  const options = signals.map((signal) => h("option", { selected: signal === chosen }, signal));
  return h("label", {}, "Signal ", h("select", { onchange: ({ target }) => changed(target.value) }, options));
}

/** Draws the Pods in the order in which the kubelet evicts them for a signal. */
export function evictionOrder(pods, signal) {
  const ranked = pods
    .flatMap((pod) => pod.ranks.filter((rank) => rank.signal === signal).map((rank) => ({ pod, ...rank })))
    .sort((left, right) => left.rank - right.rank);
  if (!ranked.length) return h("div", {}, pods.length ? doubts(pods) : h("p", { class: "later" }, "No Pod runs here."));
  const largest = Math.max(1, ...ranked.flatMap(({ request, usage = 0, limit = 0 }) => [request, usage, limit]));
  return h(
    "div",
    {},
    h("p", { class: "later" }, `If the node runs short of ${ranked[0].resource}, the kubelet evicts from the top.`),
    h(
      "ol",
      { class: "order", "aria-label": `Eviction order for ${signal}` },
      ranked.map((entry) => rankedPod(entry, (amount) => (100 * amount) / largest)),
    ),
    doubts(pods.filter((pod) => !ranked.some((entry) => entry.pod === pod))),
    h(
      "p",
      { class: "later" },
      "In Kubernetes' own rules, the QoS class does not decide the order. Preemption, where the scheduler removes " +
        "Pods in favour of one of higher priority, is a separate mechanism.",
    ),
  );
}

/** Says whose place the input does not decide, and why. */
function doubts(pods) {
  const explained = ({ input, reason }) =>
    /^node\.summary\.pods($|\[\*\])/.test(input) ? "no usage is given" : `${input} ${reason}`;
  const gaps = pods.flatMap((pod) => {
    const gap = pod.unknown.find(({ part }) => part === "ranks");
    return gap ? { name: podName(pod), reason: explained(gap) } : [];
  });
  return [...Map.groupBy(gaps, ({ reason }) => reason)].map(([reason, same]) =>
    h("p", { class: "finding" }, `The place of ${same.map(({ name }) => name).join(", ")} is unknown: ${reason}.`),
  );
}

function rankedPod({ pod, rank, reason, resource, request, usage, limit, priority }, percent) {
  const isCount = ["inodes", "pids"].includes(resource);
  const size = bytesToCompare([request, usage, limit]);
  const format = (amount) => (isCount ? `${amount} ${resource}` : size(Number(amount)));
  const within = isCount ? Number(usage ?? 0) : Math.min(usage ?? 0, request);
  const excess = (usage ?? 0) - within;
  const isKilled = resource === "memory" && Number(usage) > Number(limit);
  const traits = [pod.qos?.qosClass, `priority ${priority}`, pod.eviction?.isProtected && "never evicted"];
  return h(
    "li",
    { "data-pod": podName(pod) },
    h("b", { class: "rank" }, rank),
    h("div", {}, h("b", {}, podName(pod)), h("small", {}, traits.filter(Boolean).join(", "))),
    h(
      "div",
      {},
      h(
        "div",
        { class: "gauge", "aria-hidden": "true" },
        request > 0 && bar("requested", 0, percent(request)),
        within > 0 && bar("used", 0, percent(within)),
        excess > 0 && bar("used excess", percent(within), percent(excess)),
        limit !== undefined && bar("cap", percent(limit)),
      ),
      h(
        "ul",
        { class: "key" },
        !isCount && h("li", { class: "requested" }, request > 0 ? `request ${format(request)}` : "no request"),
        h("li", { class: excess ? "used excess" : "used" }, `usage ${usage === undefined ? "unknown" : format(usage)}`),
        !isCount && h("li", { class: "cap" }, limit === undefined ? "no limit" : `limit ${format(limit)}`),
      ),
      h("p", { class: "reason" }, sentence(reason)),
      isKilled && h("p", { class: "evicted" }, "The usage is above the limit: the kernel kills a container first (OOMKilled)."),
      isEvicted(pod) && h("p", { class: "evicted" }, `Evicted now: ${pod.eviction.message}`),
    ),
  );
}
