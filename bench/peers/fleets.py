"""The workloads w4 and w5: the Pods of a company, each with the LimitRanges of its namespace."""

import json
import random
from functools import cache
from typing import Any

from bench.fleet import fleet
from podlaw.engine.values.quantity import parse

Item = dict[str, Any]

_TEMPLATES = 300
_SEED = 1
_BOUNDS = {"min": {"cpu": "10m", "memory": "16Mi"}, "maxLimitRequestRatio": {"cpu": "20", "memory": "16"}}
_POD_ITEM = {"type": "Pod", "max": {"cpu": "4", "memory": "6Gi"}}
_UNITS = {"cpu": "m", "memory": "Mi"}


def replicas(count: int) -> list[Item]:
    """Return w4: Pods from 300 templates."""
    objects = [json.loads(line) for line in fleet(count, _TEMPLATES, 0, _SEED)]
    ranges = {}
    for number, limit_range in enumerate(objects[:-count]):
        limit_range["spec"]["limits"][0] |= _BOUNDS
        if number % 3 == 0:
            limit_range["spec"]["limits"].append(_POD_ITEM)
        ranges[limit_range["metadata"]["namespace"]] = [limit_range]
    return [{"pod": pod, "limitRanges": ranges.get(pod["metadata"]["namespace"], [])} for pod in objects[-count:]]


def distinct(count: int) -> list[Item]:
    """Return w5: the Pods of w4, each with its own container names, lower requests and higher limits."""
    dice, items = random.Random(_SEED), replicas(count)  # noqa: S311 - the same Pods each time
    for number, item in enumerate(items):
        spec = item["pod"]["spec"]
        for container in (*spec["containers"], *spec.get("initContainers", ())):
            container["name"] += f"-{number}"
            for side, amounts in container["resources"].items():
                for resource, text in amounts.items():
                    factor, unit = dice.uniform(1, 2) / (2 if side == "requests" else 1), _UNITS[resource]
                    amounts[resource] = f"{int(millis(text) * factor / millis('1' + unit))}{unit}"
    return items


@cache
def millis(text: str) -> int:
    """Return a quantity in thousandths."""
    return int(parse(text).exact * 1000)
