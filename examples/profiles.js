// A program for `podlaw cases replay --program`: the profiles limit-range and qos, as docs/profiles.md specifies them.
const DECIMAL = {T: 1e15, G: 1e12, M: 1e9, k: 1e6, "": 1e3, m: 1}; // in thousandths
const BINARY = {Ti: 1e3 * 2 ** 40, Gi: 1e3 * 2 ** 30, Mi: 1e3 * 2 ** 20, Ki: 1e3 * 2 ** 10, "": 1e3, m: 1};
const map = (object, f) => Object.fromEntries(Object.entries(object ?? {}).map(([key, value]) => [key, f(value)]));
const parse = (text, [, digits, unit] = text.match(/^([\d.]+)(\w*)$/), units = unit in DECIMAL ? DECIMAL : BINARY) =>
  ({n: Math.round(digits * units[unit]), units});
const print = ({n, units}) => n ? Object.entries(units).filter(([, by]) => n % by === 0).map(([u, by]) => n / by + u)[0] : "0";
const add = (a, b) => a && b ? {n: a.n + b.n, units: a.n ? a.units : b.units} : a ?? b;
const larger = (a, b) => !a || b?.n > a.n ? b : a;
const lists = (from, f = parse) => ({requests: map(from?.requests, f), limits: map(from?.limits, f)});

function total(all, side, r) {
  const sum = some => some.map(c => c[side][r]).reduce(add, undefined);
  const steps = all.map((c, i) => c.init && !c.sidecar ? sum([c, ...all.slice(0, i).filter(o => o.sidecar)]) : undefined);
  return steps.reduce(larger, sum(all.filter(c => !c.init || c.sidecar)));
}
function containers(spec) {
  const all = ["containers", "initContainers"].flatMap(field => (spec[field] ?? []).map((c, i) => ({...lists(c.resources),
    name: c.name, init: field !== "containers", sidecar: c.restartPolicy === "Always", path: `spec.${field}[${i}]`})));
  return all.map(c => ({...c, requests: {...c.limits, ...c.requests}}));
}
const isAbove = (l, q, ratio, kubernetes) =>
  kubernetes >= "1.38" ? BigInt(l.n) * 1000n > BigInt(ratio) * BigInt(q.n) : l.n / q.n * 1000 > ratio;
function violations(item, {requests, limits}, kubernetes) {
  const each = (bounds, start, ending) => Object.entries(bounds).flatMap(([r, bound]) =>
    [ending(requests[r], limits[r], bound.n)].filter(Boolean).map(end => `${start(r)} per ${item.type} is ${print(bound)}${end}`));
  const but = (side, amount, isWrong) => isWrong && `, but ${side} is ${print(amount)}`;
  return [...each(item.min, r => `minimum ${r} usage`, (q, l, min) =>
    !q ? ".  No request is specified" : but("request", q, q.n < min) || but("limit", l, l?.n < min)),
  ...each(item.max, r => `maximum ${r} usage`, (q, l, max) => !l && item.type !== "PersistentVolumeClaim"
    ? ".  No limit is specified" : but("limit", l, l?.n > max) || but("request", q, q?.n > max)),
  ...each(item.ratio, r => `${r} max limit to request ratio`, (q, l, ratio) =>
    !q?.n ? ", but no request is specified or request is 0" : !l?.n ? ", but no limit is specified or limit is 0"
      : isAbove(l, q, ratio, kubernetes) && `, but provided ratio is ${(l.n / q.n).toFixed(6)}`)];
}
function admission({pod, persistentVolumeClaim: claim, limitRanges}, kubernetes) {
  const ranges = limitRanges.map(range => range.spec.limits.map(i => ({type: i.type, min: map(i.min, parse), max: map(i.max, parse),
    ratio: map(claim ? {} : i.maxLimitRequestRatio, parse), limits: map({...i.max, ...i.default}, parse),
    requests: map({...i.min, ...i.max, ...i.default, ...i.defaultRequest}, parse)})));
  const all = pod ? containers(pod.spec) : [], whole = pod?.spec.resources && lists(pod.spec.resources);
  let annotation = "";
  for (const item of ranges.flat().filter(i => i.type === "Container")) {
    const clauses = all.flatMap(c => ["requests", "limits"].flatMap(side => {
      const set = Object.keys(item[side]).filter(r => !c[side][r]);
      c[side] = {...item[side], ...c[side]};
      return set.length ? `${set.join(", ")} ${side.slice(0, -1)} for ${c.init ? "init " : ""}container ${c.name}` : [];
    }));
    if (clauses.length) annotation = `LimitRanger plugin set: ${clauses.join("; ")}`;
  }
  const invalid = all.flatMap(c => Object.keys(c.limits).filter(r => c.requests[r].n > c.limits[r].n).map(r => ({type: "FieldValueInvalid",
    field: `${c.path}.resources.requests`, detail: `must be less than or equal to ${r} limit of ${print(c.limits[r])}`})));
  const totals = side => Object.fromEntries(all.flatMap(c => Object.keys(c[side])).map(r => [r, total(all, side, r)]));
  const ofPod = side => ({...totals(side), ...whole?.[side]});
  const checked = claim ? {PersistentVolumeClaim: [lists({requests: claim.spec.resources.requests})]}
    : {Container: all, Pod: [{requests: ofPod("requests"), limits: ofPod("limits")}]};
  const byRange = ranges.map(items => items.flatMap(item => (checked[item.type] ?? []).flatMap(one => violations(item, one, kubernetes))));
  const errors = invalid.length ? invalid : byRange.find(some => some.length) ?? [];
  const named = init => Object.fromEntries(all.filter(c => c.init === init).map(c => [c.name, lists(c, print)]));
  return {allowed: !errors.length, stage: invalid.length ? "validation" : errors.length ? "limitRanger" : "", errors,
    ...pod && {annotation, resources: {containers: named(false), initContainers: named(true), pod: whole ? lists(whole, print) : {}}}};
}
function qosClass({pod: {spec}}, kubernetes) {
  const all = containers(spec), own = lists(spec.resources), both = ["cpu", "memory"], isNew = kubernetes >= "1.37";
  const hasLimit = both.some(r => own.limits[r]), hasAmount = hasLimit || both.some(r => own.requests[r]);
  const least = kubernetes >= "1.38" ? 1 : 0;
  for (const r of (isNew ? hasAmount : hasLimit) ? both : []) {
    own.requests[r] ??= total(all, "requests", r) ?? own.limits[r];
    if (isNew && all.every(c => c.limits[r]?.n >= least)) own.limits[r] ??= larger(own.requests[r], total(all, "limits", r));
  }
  const pairs = ((isNew ? hasAmount : spec.resources) ? [own] : all).flatMap(c => both.map(r => [c.requests[r]?.n, c.limits[r]?.n]));
  return !pairs.flat().some(Boolean) ? "BestEffort" : pairs.every(([q, l]) => l > 0 && q === l) ? "Guaranteed" : "Burstable";
}
require("node:readline").createInterface({input: process.stdin}).on("line", line => {
  const {id, kubernetes, input, facets} = JSON.parse(line), known = {admission, qosClass};
  if (kubernetes < "1.34") delete input.pod?.spec.resources;
  console.log(JSON.stringify({id, expect: Object.fromEntries(facets.map(name => [name, known[name]?.(input, kubernetes)]))}));
});
