// The report about a node: the answers are in the page itself.

import { counted, h, sentence } from "./dom.js";
import { evictionOrder, isEvicted, podName, signalChoice } from "./eviction.js";
import { unpacked } from "./packing.js";
import { placementOf } from "./placement.js";
import { storageOf } from "./storage.js";

const find = (name) => document.getElementById(name);
const { nodeReport, newPods, notes } = await unpacked(find("data").textContent);

function podCard({ title, state = "", problem, status, remarks, onNode }) {
  const isFailure = status > 0;
  const head = [h("span", { class: "title" }, title), h("span", { class: "state" }, state)];
  return h(
    "details",
    { class: isFailure ? "card refused" : "card", "data-title": title, open: isFailure },
    h("summary", {}, head),
    problem && h("p", { class: "finding refusal" }, problem),
    remarks.map((text) => h("p", { class: "finding" }, sentence(text))),
    onNode && h("div", { class: "view node" }, placementOf(onNode, title)),
    onNode && h("div", { class: "view storage" }, storageOf(onNode, title)),
  );
}

function newPod({ outcome, ...pod }) {
  return pod.status ? { ...pod, problem: `The new Pod ${outcome}` } : { ...pod, state: outcome };
}

function runningPod(pod) {
  return {
    title: podName(pod),
    state: { DECISION_YES: "evicted", DECISION_NO: "not evicted" }[pod.eviction?.evicted] ?? "eviction unknown",
    status: Number(isEvicted(pod)),
    remarks: pod.findings.map((finding) => finding.summary),
    onNode: pod,
  };
}

const { name, pods } = nodeReport;
const signals = [...new Set(pods.flatMap((pod) => pod.ranks.map((rank) => rank.signal)))];
const first = signals.find((signal) => signal.startsWith("memory")) ?? signals[0];
const order = h("div", {}, evictionOrder(pods, first));
const choice = signalChoice(signals, first, (signal) => order.replaceChildren(evictionOrder(pods, signal)));
const evicted = pods.filter(isEvicted).length;
const eviction = evicted ? `the kubelet evicts ${evicted} of ` : "";
find("summary").textContent = `${name ? `Node ${name}` : "Node"}: ${eviction}${counted(pods.length, "Pod")}`;
find("notes").append(...notes.map((text) => h("li", {}, sentence(text))));
find("filter").remove();
find("objects").append(
  ...newPods.map(newPod).map(podCard),
  h(
    "section",
    { id: "eviction" },
    h("div", { class: "head" }, h("h2", {}, "Eviction order"), signals.length > 0 && choice),
    order,
  ),
  ...pods.map(runningPod).map(podCard),
);
