"""House rules that depend on what a webhook sees differently from a manifest."""

import json

import yaml

CONTAINERS = {"container": "pod.allContainers"}
CPU, MEMORY = 'container.limits["cpu"]', 'container.limits["memory"]'
STORAGE = 'persistentVolumeClaim.requests["storage"]'
IN_PRODUCTION = '(namespace.labels["env"] otherwise "") = "prod"'
ACCOUNT = '"system:serviceaccount:kube-system:" + {0}.labels["by"]'

DENIALS = {
    "labels": [
        {"for each": CONTAINERS, "when": f"{IN_PRODUCTION} and ({MEMORY} otherwise 0) > 1Gi", "deny": "too large"},
        {"when": '(pod.labels["team"] otherwise "") = "closed"', "deny": "a closed team"},
        {"for each": {"container": "pod.ephemeralContainers"}, "when": 'container.image = "bad"', "deny": "bad image"},
        {"when": 'pod.labels["agent"] is present and (owner.kind otherwise "") != "DaemonSet"', "deny": "no agent"},
        {"when": 'pod.labels["driver"] is present and (owner.kind otherwise "") != "Spark"', "deny": "no driver"},
        {"when": 'pod.labels["web"] is present and (owner.kind otherwise "") = "Spark"', "deny": "no Spark"},
        {
            "when": 'pod.labels["run"] is present and (owner.kind otherwise "") != "Spark" '
            'and (user.name otherwise "") != "operator"',
            "deny": "no run",
        },
        {
            "for each": {"range": "limitRanges"},
            "when": '(range.labels["team"] otherwise "") = "closed"',
            "deny": "a closed range",
        },
        {"for each": {"quota": "resourceQuotas"}, "when": 'quota.name = "closed"', "deny": "a closed quota"},
    ],
    "user": [
        {
            "when": f'pod.labels["by"] is present and (user.name otherwise "") != {ACCOUNT.format("pod")}',
            "deny": "another user",
        },
    ],
    "defaults": [
        {
            "for each": CONTAINERS,
            "when": 'pod.labels["strict"] is present and container.writtenLimits["cpu"] is absent',
            "deny": "no written limit",
        },
        {
            "for each": CONTAINERS,
            "when": f'pod.labels["bounded"] is present and {MEMORY} is absent',
            "deny": "no bound",
        },
    ],
    "remove": [
        {"for each": CONTAINERS, "when": f'pod.labels["free"] is present and {CPU} is present', "deny": "a cpu limit"},
    ],
    "claims": [
        {"when": f"({STORAGE} otherwise 0) > 10Gi", "deny": "a large claim"},
        {
            "when": 'persistentVolumeClaim.labels["by"] is present and (user.name otherwise "") != '
            + ACCOUNT.format("persistentVolumeClaim"),
            "deny": "a claim of another user",
        },
        {
            "on": ["UPDATE"],
            "when": f'({STORAGE} otherwise 0) > 2 * (oldPersistentVolumeClaim.requests["storage"] otherwise 0)',
            "deny": "more than doubled",
        },
    ],
}
VALUES = {
    "labels": [{"for each": CONTAINERS, "when": IN_PRODUCTION, "fill": MEMORY, "with": "768Mi"}],
    "defaults": [
        {
            "for each": CONTAINERS,
            "let": {"request": 'container.requests["cpu"]'},
            "when": f'container.writtenLimits["cpu"] is absent and {CPU} is present and request is present '
            f"and {CPU} < request",
            "overwrite": CPU,
            "with": "request",
        },
        {"for each": CONTAINERS, "fill": MEMORY, "with": "512Mi"},
    ],
    "remove": [{"for each": CONTAINERS, "when": 'pod.labels["free"] is present', "remove": CPU}],
    "claims": [{"when": f"{STORAGE} is present and {STORAGE} > 50Gi", "overwrite": STORAGE, "with": "10Gi"}],
}
SIMULATED = {"defaults": {"limit-range/maximum": "a simulation, which no cluster follows"}}
NAMES = tuple(DENIALS)


def write_folder(folder, *names):
    """Write a folder with the rules of these names."""
    folder.mkdir()
    policy = {
        "policy": "house",
        "version": "1.0.0",
        "extends": "kubernetes-resources >=0.1.0 <1.0.0",
        "defaults are applied": True,
        "stages": [
            {"stage": "houseDefaults", "after": "injection"},
            {"stage": "houseRules", "after": "runtimeClassCheck", "code": 403},
        ],
    }
    if off := {rule: reason for name in names for rule, reason in SIMULATED.get(name, {}).items()}:
        policy["switch off"] = off
    files = {"policy": policy}
    for name in names:
        for rule_set, stage, rules in ((name, "houseRules", DENIALS), (f"{name}-values", "houseDefaults", VALUES)):
            named = [{"name": rule.get("deny", f"value {n}"), **rule} for n, rule in enumerate(rules.get(name, ()))]
            if named:
                files[rule_set] = {"ruleset": f"house-{rule_set}", "version": "1.0.0", "stage": stage, "rules": named}
    for name, content in files.items():
        without_aliases = json.loads(json.dumps(content))
        (folder / f"{name}.yaml").write_text(yaml.dump(without_aliases, sort_keys=False), "utf-8")
    return folder
