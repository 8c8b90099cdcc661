"""Makes a ``NodeReport`` for old copies of the rules, which have no handover to the node and cannot make one.

It is built from the result of ``node_overview.py``.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from podlaw.messages.responses.filling import fill_message
from podlaw.v1 import policy_pb2 as pb


def report_from(overview: Mapping[str, Any]) -> pb.NodeReport:
    """Return as much of the report as such rules conclude."""
    report = pb.NodeReport(name=overview["node"], conditions=overview.get("nodeConditions", ()))
    rankings = overview["rankings"]
    victims = {eviction["pod"] for eviction in overview.get("evictions", ())}
    protected = {name for ranking in rankings.values() for name in ranking.get("skipped", ())}

    for index, pod in enumerate(overview["pods"]):
        namespace, _, name = pod["name"].rpartition("/")
        names = {name, pod["name"]}  # rules add the namespace only to an ambiguous name
        eviction = {
            **pod.get("evicted", {}),
            "evicted": _decide_eviction(pod, is_victim=bool(names & victims)),
            "isProtected": bool(names & protected),
        }
        ranks = [
            {"signal": signal, "rank": rank, "reason": _explain_rank(rankings[signal], rank)}
            for signal, rank in pod["ranks"].items()
        ]

        fields = {
            "object": {"kind": "Pod", "namespace": namespace, "name": name},
            "about": f"nodePods[{index}]",
            "qos": pod,  # fill_message picks the keys that this field has
            "requests": pod.get("podRequests"),
            "containers": list(_container_fields(pod)),
            "storage": pod.get("localStorage"),
            "eviction": eviction,
            "ranks": ranks,
        }
        fill_message(report.pods.add(), fields)
    return report


def _decide_eviction(pod: Mapping[str, Any], *, is_victim: bool) -> "pb.Decision":
    """Return whether a Pod is evicted. It stays only if its storage was checked, and no eviction names it."""
    if "evicted" in pod:
        return pb.DECISION_YES
    if "localStorage" in pod and not is_victim:
        return pb.DECISION_NO
    return pb.DECISION_UNKNOWN


def _container_fields(pod: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    for name, settings in pod.get("containerCgroups", {}).items():
        yield {"name": name, "oomScoreAdj": pod.get("oomScoreAdj", {}).get(name), "cgroup": _cgroup_fields(settings)}


def _cgroup_fields(settings: Mapping[str, Any]) -> dict[str, Any]:
    cpu_max = "no limit"
    if settings.get("cpuQuota", 0) > 0:
        cpu_max = f"{settings['cpuQuota']} {settings['cpuPeriod']}"
    fields = {
        "cpuWeight": settings.get("cpuWeight"),
        "cpuMax": cpu_max,
        "memoryMax": str(settings.get("memoryMax") or "no limit"),
    }

    # Sizes also have numeric fields, such as memoryMaxBytes. fill_message skips the names that do not exist.
    for name, value in settings.items():
        if str(value).isdecimal():
            fields[f"{name}Bytes"] = int(value)
    return fields


def _explain_rank(ranking: Mapping[str, Any], rank: int) -> str:
    """Return why the Pod with a rank is evicted before the next one; "" for the last Pod."""
    pairs = ranking.get("rankingReasons", ())
    if rank > len(pairs):
        return ""
    pair = pairs[rank - 1]
    values = f" ({pair['firstValue']}, {pair['secondValue']})" if pair["firstValue"] else ""
    return f"before {pair['second']}: {pair['key']}{values}"
