"""A program for `podlaw cases replay --program`: the OOM scores of a Pod's containers."""

import json
import re
import sys

UNITS = {"": 1, "k": 10**3, "M": 10**6, "G": 10**9, "T": 10**12, "Ki": 2**10, "Mi": 2**20, "Gi": 2**30, "Ti": 2**40}


def _amount(container, side, resource):
    number, unit = re.fullmatch(r"(\d+)(\D*)", container.get("resources", {}).get(side, {}).get(resource, "0")).groups()
    return int(number) / 1000 if unit == "m" else int(number) * UNITS[unit]


def _scores(pod, node):
    containers = pod["spec"].get("initContainers", []) + pod["spec"]["containers"]
    pairs = [(_amount(c, "requests", r), _amount(c, "limits", r)) for c in containers for r in ("cpu", "memory")]
    qos = "Guaranteed" if all(request == limit > 0 for request, limit in pairs) else "Burstable"
    qos = pod.get("status", {}).get("qosClass") or (qos if any(map(any, pairs)) else "BestEffort")
    capacity = _amount({"resources": node["status"]}, "capacity", "memory")
    smallest = min(_amount(container, "requests", "memory") for container in pod["spec"]["containers"])
    for container in containers:  # a sidecar is not killed before the containers that it serves
        request = max(_amount(container, "requests", "memory"), smallest * (container.get("restartPolicy") == "Always"))
        score = min(max(1000 - 1000 * request // capacity, 3), 999)
        yield container["name"], {"Guaranteed": -997, "BestEffort": 1000}.get(qos, score)


for case in map(json.loads, sys.stdin):
    scores = dict(_scores(case["input"]["pod"], case["input"]["node"]))
    print(json.dumps({"id": case["id"], "expect": {"oomScoreAdj": scores}}), flush=True)
