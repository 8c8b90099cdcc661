"""Builds small requests that need a fix, and describes the fix briefly."""

import re

from podlaw.analysis.fixes import find_fix
from podlaw.engine import Request
from tests import builders

RATIO = "maxLimitRequestRatio"


def request_for(resource, containers, *ranges, quota=None, replicas=1):
    """Containers are pairs of a request and a limit; each LimitRange has one item."""
    sides = ("requests", "limits")
    resources = [
        {side: {resource: text} for side, text in zip(sides, pair, strict=True) if text} for pair in containers
    ]
    named = [builders.container(f"c{number}", **amounts) for number, amounts in enumerate(resources)]
    items = [{key: text if key == "type" else {resource: text} for key, text in bounds.items()} for bounds in ranges]
    return Request(
        {
            "pod": builders.pod(*named),
            "limitRanges": [builders.limit_range(f"l{at}", **item) for at, item in enumerate(items)],
            "resourceQuotas": [builders.quota(quota, name="q")] if quota else [],
            "owner": {"kind": "Deployment", "spec": {"replicas": replicas}},
        }
    )


def fix_for(policy, *arguments, **keywords):
    request = request_for(*arguments, **keywords)
    return find_fix(policy, request, policy.evaluate(request))


def changes(fix):
    """Return the changes as in "limits 4Gi, requests 512Mi"."""
    texts = []
    for change in fix.changes:
        list_name = re.search(r"\.resources\.(\w+)\[", change.path)[1]
        texts.append(f"{list_name} {change.after}")
    return ", ".join(sorted(texts))
