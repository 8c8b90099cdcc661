// The amounts of an object, each with everything that an answer says about it.

const UNITS = { n: 1e-9, u: 1e-6, m: 1e-3, k: 1e3, M: 1e6, G: 1e9, T: 1e12, P: 1e15, E: 1e18 };
const BINARY = ["", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];
const QUANTITY = /^([+-]?[\d.]+)(?:[eE]([+-]?\d+)|([KMGTPE]i)|([numkMGTPE]))?$/;
const WHOLE = { Pod: "Pod as a whole", PersistentVolumeClaim: "claim" };
const LIST = /(requests|limits)\[([^\]]+)\]$/;

/** Returns a quantity as a number, precise enough to draw it. */
export function number(text) {
  const found = QUANTITY.exec(text);
  if (!found) return NaN;
  const [, digits, power, binary, decimal] = found;
  if (power) return digits * 10 ** power;
  return digits * (binary ? 1024 ** BINARY.indexOf(binary) : decimal ? UNITS[decimal] : 1);
}

/** Returns a number of bytes as people write it, if that is exact. */
export function bytes(count) {
  let unit = 0;
  while (count && count % 1024 === 0 && unit < BINARY.length - 1) {
    count /= 1024;
    unit += 1;
  }
  return `${count}${BINARY[unit]}`;
}

/** Returns a quantity as people write it, if Kubernetes prints it in thousandths of a byte: 1.2Gi for 1288490188800m. */
export function readable(text) {
  if (!/^\d{10,15}m$/.test(text)) return text;
  const spellings = ["Gi", "Mi"].map((unit) => `${Number((number(text) / number(`1${unit}`)).toFixed(4))}${unit}`);
  const exact = spellings.filter((spelling) => Math.abs(number(spelling) - number(text)) < 0.002);
  return exact.sort((one, other) => one.length - other.length)[0] ?? text;
}

/** Returns a number of bytes in the largest unit that fits, with at most one decimal. */
export function roundedBytes(count) {
  const unit = Math.min(Math.floor(Math.log2(count || 1) / 10), BINARY.length - 1);
  return `${Number((count / 1024 ** unit).toFixed(1))}${BINARY[unit]}`;
}

/** Returns a function that writes numbers of bytes: rounded, unless two different `counts` would then look alike. */
export function bytesToCompare(counts) {
  const different = new Set(counts.map(Number).filter(Number.isFinite));
  const rounded = new Set([...different].map(roundedBytes));
  return rounded.size < different.size ? bytes : roundedBytes;
}

/** Whether the amounts of a resource are bytes. */
export function isInBytes(resource) {
  return /(memory|storage|hugepages-\w+)$/.test(resource);
}

/** Returns a quantity of bytes for a table: a long number is rounded, as 2572864000 is to 2.4Gi. */
export function shortSize(text) {
  const exact = readable(text);
  return /^\d{5,}(m|k|Ki)?$/.test(exact) && number(exact) >= 1024 ? roundedBytes(number(exact)) : exact;
}

/**
 * Returns the amounts in groups, by what they belong to: a container, the Pod, or its totals. An amount has its value
 * and origin, the findings that refuse it, and the checks that it passed. Some are only in a finding: they are missing.
 */
export function groups({ kind: kindOfObject, verdict: { values, findings, checks } }) {
  const found = new Map();
  const amount = (path, subject, observed) => {
    const [holder, list = ""] = path.split(".resources.");
    const [, kind, resource] = LIST.exec(path) ?? [];
    if (!kind) return { refusals: [], passed: [] };
    const key = list ? holder : "";
    const name = list ? (holder === "spec" ? WHOLE[kindOfObject] : subject) : "all containers";
    if (!found.has(key)) found.set(key, { name, amounts: new Map() });
    const { amounts } = found.get(key);
    if (!amounts.has(path)) {
      amounts.set(path, { path, list: kind, resource, value: observed, refusals: [], passed: [] });
    }
    return amounts.get(path);
  };
  for (const one of values) Object.assign(amount(one.path, one.subject, ""), { value: one.value, origin: one.origin });
  for (const one of findings.filter((finding) => isRefusal(finding) && finding.explanation)) {
    const { at, subject, observed } = one.explanation;
    const written = findings.flatMap(({ changes }) => changes).find(({ path }) => path === at)?.before;
    const unreadable = one.name === "quantities/unreadable" ? written || "invalid" : "";
    amount(at, subject, observed || unreadable).refusals.push(one);
  }
  for (const one of checks)
    amount(one.explanation.at, one.explanation.subject, one.explanation.observed).passed.push(one);
  if (kindOfObject === "Pod") for (const { amounts } of found.values()) shareBrokenBounds([...amounts.values()]);
  markPartsOfRejectedTotals(found);
  return [...found.values()].map(({ name, amounts }) => ({ name, amounts: [...amounts.values()].sort(byResource) }));
}

/** Kubernetes reports a `min` or `max` for the request or the limit only, so this compares the other with it. */
function shareBrokenBounds(amounts) {
  const reported = amounts.flatMap((amount) => amount.refusals.filter(isMinOrMax).map((finding) => [amount, finding]));
  for (const [{ resource, list }, finding] of reported) {
    const other = amounts.find((one) => one.resource === resource && one.list !== list);
    const { atLeast, atMost } = finding.explanation;
    const value = number(other?.value ?? "");
    if (value < number(atLeast) || value > number(atMost)) other.refusals.push(finding);
  }
}

function isMinOrMax({ explanation: { limitRange, atLeast, atMost, more } }) {
  return Boolean(limitRange) && Boolean(atLeast || atMost) && more?.topic !== "ratio";
}

function markPartsOfRejectedTotals(groupsByHolder) {
  const totals = [...(groupsByHolder.get("")?.amounts.values() ?? [])];
  const rejected = new Set(totals.filter((total) => total.refusals.length).map((total) => total.resource));
  for (const { amounts } of groupsByHolder.values()) {
    for (const amount of amounts.values()) amount.isInRejectedTotal = rejected.has(amount.resource);
  }
}

/** Returns the sign of an amount. It has none if a rejection names a total or no amount, and so may be about this one. */
export function signOf({ refusals, isInRejectedTotal }, { reason, verdict: { findings } }) {
  if (refusals.length) return "✗ ";
  if (reason) return "? ";
  if (isInRejectedTotal) return "";
  return findings.some((one) => isRefusal(one) && !LIST.test(one.explanation?.at ?? "")) ? "" : "✓ ";
}

function byResource(one, other) {
  return one.resource.localeCompare(other.resource) || other.list.localeCompare(one.list);
}

/** Whether Kubernetes rejects the object because of a finding. */
export function isRefusal(finding) {
  return finding.severity === "SEVERITY_REFUSED";
}

/** Returns the name of an amount, such as "cpu limit". */
export function nameOf({ resource, list }) {
  return `${resource} ${list.slice(0, -1)}`;
}
