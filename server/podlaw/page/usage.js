// The usage that one enters on the page, and the kubelet's summary that it stands for.

import { bytes, number } from "./amounts.js";
import { h } from "./dom.js";
import { podName } from "./eviction.js";

const MEMORY = "memory";
const MEBIBYTE = 2 ** 20;

/** For each signal of the page: its resource, and the least range of its sliders. */
export const SIGNALS = new Map([
  ["memory.available", { resource: MEMORY, range: 2048 * MEBIBYTE }],
  ["nodefs.available", { resource: "ephemeral-storage", range: 16384 * MEBIBYTE }],
]);

/** Returns a number of bytes, or undefined if the text is none. */
function byteCount(text) {
  const count = Math.ceil(number((text ?? "").trim()));
  return Number.isSafeInteger(count) && count >= 0 ? count : undefined;
}

/** Returns what can use something in a Pod: "memory", and parts on disk such as "container app". */
function partsOf(pod) {
  return [MEMORY, ...(pod.storage?.uses ?? []).filter((use) => use.isCounted).map((use) => use.part)];
}

/**
 * Returns the summary for a usage, which is a query string such as "shop/a memory=1Gi". Once any Pod has a figure for
 * memory, or for its disk, the empty fields of that resource count as 0.
 */
export function kubeletSummary(pods, usage) {
  const entered = new URLSearchParams(usage);
  const typed = (pod, part) => byteCount(entered.get(`${podName(pod)} ${part}`));
  const given = pods.flatMap((pod) => partsOf(pod).filter((part) => typed(pod, part) !== undefined));
  const measured = new Set(given.map((part) => part === MEMORY));
  const used = (pod, part) => typed(pod, part) ?? (measured.has(part === MEMORY) ? 0 : undefined);
  return JSON.stringify({ pods: pods.flatMap((pod) => statistics(pod, used)) });
}

function statistics(pod, used) {
  const amounts = partsOf(pod)
    .map((part) => [part.split(" "), used(pod, part)])
    .filter(([, usedBytes]) => usedBytes !== undefined)
    .map(([[kind, name], usedBytes]) => ({ kind, name, usedBytes }));
  if (!amounts.length) return [];
  const { memory, container = [], volume = [] } = Object.groupBy(amounts, ({ kind }) => kind);
  const onDisk = [...container, ...volume].map(({ usedBytes }) => usedBytes);
  return {
    podRef: { namespace: pod.object.namespace, name: pod.object.name },
    memory: memory && { workingSetBytes: memory[0].usedBytes },
    containers: container.map(({ name, usedBytes }) => ({ name, rootfs: { usedBytes }, logs: { usedBytes: 0 } })),
    volume: volume.map(({ name, usedBytes }) => ({ name, usedBytes })),
    "ephemeral-storage": onDisk.length ? { usedBytes: onDisk.reduce((sum, count) => sum + count) } : undefined,
  };
}

/** Returns the entered amounts that belong to these Pods, such as "shop/a memory 1Gi". */
export function usageOf(pods, usage) {
  const names = pods.flatMap((pod) => partsOf(pod).map((part) => `${podName(pod)} ${part}`));
  const entered = [...new URLSearchParams(usage)].filter(([name, amount]) => amount && names.includes(name));
  return entered.map((entry) => entry.join(" "));
}

/** Returns the name and the range of each amount that one can enter for a signal. */
export function usageFields(pods, signal) {
  const { resource, range } = SIGNALS.get(signal);
  return pods.flatMap((pod) => {
    const amounts = [pod, ...pod.containers].flatMap(({ requests, limits }) => [requests[resource], limits[resource]]);
    const sizeLimits = resource === MEMORY ? [] : (pod.storage?.uses ?? []).map(({ limit }) => limit);
    const max = Math.max(range, ...[...amounts, ...sizeLimits].map((amount) => 2 * (byteCount(amount) ?? 0)));
    return partsOf(pod)
      .filter((part) => (part === MEMORY) === (resource === MEMORY))
      .map((part) => ({ name: `${podName(pod)} ${part}`, max }));
  });
}

/** Returns a slider and a text field for each amount; `changed` gets the new usage. */
export function usageControls(fields, usage, changed) {
  const entered = new URLSearchParams(usage);
  return fields.map(({ name, max }) => {
    const value = entered.get(name) ?? "";
    const field = h("input", { value, placeholder: "e.g. 1Gi", "aria-label": `Usage of ${name}` });
    const slider = h("input", { type: "range", max, step: 16 * MEBIBYTE, "aria-label": `Slider for ${name}` });
    const error = h("small", { role: "status" });
    const enter = () => {
      const isValid = field.value === "" || byteCount(field.value) !== undefined;
      field.setAttribute("aria-invalid", String(!isValid));
      error.textContent = isValid ? "" : "Enter an amount such as 512Mi.";
      if (!isValid) return;
      slider.value = byteCount(field.value) ?? 0;
      entered.set(name, field.value);
      changed(entered.toString());
    };
    slider.value = byteCount(value) ?? 0;
    field.addEventListener("input", enter);
    slider.addEventListener("input", () => {
      field.value = bytes(Number(slider.value));
      enter();
    });
    return h("div", {}, h("span", {}, name), slider, field, error);
  });
}
