"""Many ways to write a house rule, each with an independent measure of how badly a Pod breaks it.

A Pod selects a form with its label ``form``. A container is a dict of its amounts, in Mi and in thousandths of a CPU.
"""

import random
from collections import Counter
from fractions import Fraction

import yaml

from tests.builders import container, pod

MEMORY, REQUEST = '(c.limits["memory"] otherwise 0)', '(c.requests["memory"] otherwise 0)'
CPU, CPU_REQUEST = '(c.limits["cpu"] otherwise 0)', '(c.requests["cpu"] otherwise 0)'
ALL = "c in pod.allContainers"
TOTAL = '(pod.{}["memory"] otherwise 0)'
POLICY = {
    "policy": "house",
    "version": "1.0.0",
    "extends": "kubernetes-resources >=0.1.0 <1.0.0",
    "stages": [{"stage": "houseRules", "after": "conclusions", "code": 403}],
}
SHARED = {
    "define": {
        "isLarge": {"given": {"c": "Container"}, "is": f"{MEMORY} > 8Gi"},
        "isAbove": {"given": {"one": "quantity", "other": "quantity"}, "is": "one > other"},
    },
    "tables": {"most": {"by": ["resource"], "gives": "quantity", "rows": {"cpu": 4, "memory": "8Gi"}}},
}
_AMOUNTS = {
    "memory": [1024, 4096, 8192, 10240, 12288, 20480, 65536],
    "request": [64, 512, 1024, 3072, 4096, 10240],
    "cpu": [1000, 4000, 5000, 8000, 32000],
    "cpu request": [5, 20, 50, 100, 1000, 3000, 4000],
}


def _large(c):
    return c["memory"] - 8192


def _hot(c):
    return c["cpu"] - 4000


def _low(c):
    return 100 - c["cpu request"]


def _high(c):
    return c["cpu request"] - 2000


def _ratio(c):
    return Fraction(c["memory"], c["request"]) - 4


def _per_container(*excesses):
    return lambda containers: {(n, excess): excess(c) for n, c in enumerate(containers) for excess in excesses}


def _total(containers):
    return {"total": sum(c["memory"] for c in containers) - 16384}


def each(when=None, **others):
    return {"for each": {"c": "pod.allContainers"}, **({"when": when} if when else {}), **others}


_LARGE, _BOTH = _per_container(_large), _per_container(_large, _hot)
_EXCEPTION = {"when": 'pod.name = "other"', "until": "2999-01-01", "owner": "shop", "reason": "old"}
FORMS = {
    "direct": (each(f"{MEMORY} > 8Gi"), _LARGE),
    "enforced": (each("limit is absent or limit > 8Gi", let={"limit": 'enforcedLimit(pod, c, "memory")'}), _LARGE),
    "mirrored": ({"when": f"any {ALL} where 8Gi < {MEMORY}"}, _LARGE),
    "any": ({"when": f"any {ALL} where {MEMORY} > 8Gi"}, _LARGE),
    "not-every": ({"when": f"not (every {ALL} where {MEMORY} <= 8Gi)"}, _LARGE),
    "not-no": ({"when": f"not (no {ALL} where {MEMORY} > 8Gi)"}, _LARGE),
    "definition": (each("c.isLarge"), _LARGE),
    "arguments": (each(f"isAbove({MEMORY}, 8Gi)"), _LARGE),
    "where": ({"for each": {"c": f"pod.allContainers where {MEMORY} > 8Gi"}}, _LARGE),
    "filtered": ({"for each": {"large": f"list of c for {ALL} where {MEMORY} > 8Gi"}}, _LARGE),
    "messages": ({"deny": "{name}", "each": {"name": f"list of c.name for {ALL} where c.isLarge"}}, _LARGE),
    "let": (each("large", let={"large": f"{MEMORY} > 8Gi"}), _LARGE),
    "tier": (each(f'(if {MEMORY} > 8Gi then "large" else "small") = "large"'), _LARGE),
    "count": ({"when": f"(count of {ALL} where {MEMORY} > 8Gi) > 0"}, _LARGE),
    "not-empty": ({"when": f"(list of c.name for {ALL} where {MEMORY} > 8Gi) is not empty"}, _LARGE),
    "selected": ({"when": f"(first {ALL} where {MEMORY} > 8Gi) is present"}, _LARGE),
    "maximum": ({"when": f"((max of {MEMORY} for {ALL}) otherwise 0) > 8Gi"}, _LARGE),
    "except": ({"when": f"any {ALL} where {MEMORY} > 8Gi", "except": [_EXCEPTION]}, _LARGE),
    "exemption": (each(first=[{"when": f"{MEMORY} <= 8Gi", "warn": "fine"}, {"deny": "large"}]), _LARGE),
    "guard-any": ({"when": f"size(pod.containers) > 1 and any {ALL} where {MEMORY} > 8Gi"}, _LARGE),
    "table": (
        {
            "for each": {"c": "pod.allContainers", "r": '["cpu", "memory"]'},
            "when": "(c.limits[r] otherwise 0) > (most[r] otherwise 0)",
        },
        _BOTH,
    ),
    "any-table": ({"when": f'any {ALL} where {MEMORY} > (most["memory"] otherwise 0)'}, _LARGE),
    "or": (each(f"{CPU} > 4 or {MEMORY} > 8Gi"), _BOTH),
    "any-or": ({"when": f"any {ALL} where {CPU} > 4 or {MEMORY} > 8Gi"}, _BOTH),
    "first": (each(first=[{"when": f"{CPU} > 4", "deny": "hot"}, {"when": f"{MEMORY} > 8Gi", "deny": "large"}]), _BOTH),
    "minimum": (each(f"{CPU_REQUEST} < 100m"), _per_container(_low)),
    "any-minimum": ({"when": f"any {ALL} where {CPU_REQUEST} < 100m"}, _per_container(_low)),
    "guarded-minimum": (each(f"{CPU_REQUEST} > 0 and {CPU_REQUEST} < 100m"), _per_container(_low)),
    "range": (each(f"{CPU_REQUEST} < 100m or {CPU_REQUEST} > 2"), _per_container(_low, _high)),
    "any-range": ({"when": f"any {ALL} where {CPU_REQUEST} < 100m or {CPU_REQUEST} > 2"}, _per_container(_low, _high)),
    "quotient": (each(f"(amount({MEMORY}) / amount({REQUEST}) otherwise 0) > 4"), _per_container(_ratio)),
    "product": (each(f"amount({MEMORY}) > amount({REQUEST}) * 4"), _per_container(_ratio)),
    "any-ratio": ({"when": f"any {ALL} where amount({MEMORY}) > amount({REQUEST}) * 4"}, _per_container(_ratio)),
    "equal": (each(f"{MEMORY} != {REQUEST}"), _per_container(lambda c: c["memory"] - c["request"])),
    "sum": ({"when": f"(sum of {MEMORY} for {ALL}) > 16Gi"}, _total),
    "total": ({"when": f"{TOTAL.format('totalLimits')} > 16Gi"}, _total),
    "enforced-total": (
        {"when": "all is absent or all > 16Gi", "let": {"all": 'enforcedPodLimit(pod, "memory")'}},
        _total,
    ),
    "total-not": ({"when": f"not ({TOTAL.format('effectiveLimits')} <= 16Gi)"}, _total),
    "conclusion": ({"when": 'not ((podLimits["memory"] otherwise 0) <= 16Gi)'}, _total),
}


def files_of(rules_by_form, shared=None, **others):
    """Return the files of a folder in which each rule applies to the Pods with its form. Others are whole rule sets."""
    files = {"policy": POLICY, **others}
    if shared:
        files["shared"] = {"ruleset": "shared", "version": "1.0.0", **shared}
    for form, rule in rules_by_form.items():
        effect = {} if "first" in rule else {"deny": form}
        files[form] = rule_set(form, effect | rule, when=f'(pod.labels["form"] otherwise "") = "{form}"')
    return {f"{name}.yaml": yaml.safe_dump(content, sort_keys=False) for name, content in files.items()}


def rule_set(name, rule, stage="houseRules", **others):
    return {"ruleset": f"form-{name}", "version": "1.0.0", "stage": stage, **others, "rules": [{"name": "a", **rule}]}


OF_OTHER_KINDS = {
    "claim": rule_set("claim", {"when": "isLargeClaim", "deny": "large"})
    | {"define": {"isLargeClaim": {"is": '(persistentVolumeClaim.requests["storage"] otherwise 0) > 8Gi'}}},
    "quota": rule_set(
        "quota",
        {
            "for each": {
                "quota": "resourceQuotas",
                "key": '["memory", "requests.memory"] where (quota.specified[key] otherwise 0) > 8Gi',
            },
            "deny": "large",
        },
        stage="quotaValidation",
    ),
    "range": rule_set(
        "range",
        {
            "for each": {"range": "limitRanges"},
            "when": 'any item in range.items where (item.max["memory"] otherwise 0) > 8Gi',
            "deny": "large",
        },
        stage="rangeValidation",
    ),
}
"""Rule sets that cap claims, quotas and LimitRanges at 8Gi, without a comparison that their findings show."""


def with_form(form, value):
    metadata = value["spec"].get("template", value)["metadata"]
    metadata["labels"] = metadata.get("labels", {}) | {"form": form}
    return value


def pod_of(form, containers):
    def build(number, c):
        limits = {"memory": f"{c['memory']}Mi", "cpu": f"{c['cpu']}m"}
        requests = {"memory": f"{c['request']}Mi", "cpu": f"{c['cpu request']}m"}
        return container(f"c{number}", limits=limits, requests=requests)

    return with_form(form, pod(*(build(number, c) for number, c in enumerate(containers))))


def resizes(form, seed, count):
    """Yield ``count`` resizes of each effect that leave a violation: the effect, and the Pod before and after."""
    generator = random.Random(f"{form} {seed}")  # noqa: S311 - repeatable
    _, measure = FORMS[form]
    counts = Counter()
    while counts.total() < 3 * count:
        old = [{name: generator.choice(amounts) for name, amounts in _AMOUNTS.items()} for _ in range(2)]
        new = [dict(c) for c in old]
        for name in generator.choices(list(_AMOUNTS), k=generator.choice([1, 1, 2, 3, 4])):
            generator.choice(new)[name] = generator.choice(_AMOUNTS[name])

        before, after = ({key: excess for key, excess in measure(one).items() if excess > 0} for one in (old, new))
        is_valid = all(c["request"] <= c["memory"] and c["cpu request"] < c["cpu"] for c in old + new)
        if not (is_valid and before and after) or old == new:
            continue
        is_worse = any(excess > before.get(key, 0) for key, excess in after.items())
        effect = "worse" if is_worse else "neutral" if before == after else "better"
        if counts[effect] < count:
            counts[effect] += 1
            yield effect, pod_of(form, old), pod_of(form, new)
