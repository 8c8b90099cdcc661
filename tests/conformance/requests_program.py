"""A program for the profile requests that knows only what docs/profiles.md says. It answers with plain numbers."""

import json
import sys
from collections import Counter
from decimal import Decimal

UNITS = {"m": Decimal("0.001"), "": 1, "k": 10**3, "M": 10**6, "G": 10**9, "T": 10**12}
UNITS |= {"Ki": 2**10, "Mi": 2**20, "Gi": 2**30, "Ti": 2**40}


def read(amounts):
    def value(text):
        return Decimal(text.rstrip("mkKMGTi")) * UNITS[text.lstrip("0123456789.")]

    return Counter({resource: value(text) for resource, text in amounts.items()})


def requests(holder):
    return read(holder.get("resources", {}).get("requests", {}))


def pod_requests(spec):
    sidecars, starting = Counter(), Counter()
    for container in spec.get("initContainers", ()):
        if container.get("restartPolicy") == "Always":
            sidecars += requests(container)
        else:
            starting |= sidecars + requests(container)
    running = sum(map(requests, spec["containers"]), sidecars)
    overhead = read(spec.get("overhead", {}))
    return Counter({**(running | starting), **requests(spec)}) + overhead


if __name__ == "__main__":
    for line in sys.stdin:
        case = json.loads(line)
        amounts = {resource: float(amount) for resource, amount in pod_requests(case["input"]["pod"]["spec"]).items()}
        sys.stdout.write(f"{json.dumps({'id': case['id'], 'expect': {'podRequests': amounts}})}\n")
        sys.stdout.flush()
