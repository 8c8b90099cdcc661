"""Random situations in which a Pod may be rejected, not fit or be evicted, and the ways to ask about them."""

import json
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Any

from google.protobuf.json_format import MessageToDict

from podlaw.engine import RequestError
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests import builders as b
from tests.builders import GI, MI

OF_NODE = ("node", "pods", "summary", "kubelet_config")
LISTS = ("limit_ranges", "resource_quotas")
NO_FILES = ("user", "time", "assumed_usage")
UNKNOWN_FIELDS = ("fields/unknown-field-of-a-container", "manifest/unknown-field")
"""The one intended effect of an unknown field: kubectl rejects it, and a warning says so."""
STUCK_RESIZE = "status/resize-stuck"
"""The one intended effect of a status: a warning repeats that the resize is stuck."""
REPEATED = ("pod", "digest", "column", "warnings")
"""The keys of a verdict that repeat its input, its places in the file, or its findings."""
AT = "2026-01-01T00:00:00Z"


def _class(kind, group, name, **fields):
    return {"apiVersion": f"{group}/v1", "kind": kind, "metadata": {"name": name}, **fields}


def random_container(random, name):
    amounts = {"cpu": random.choice("1235"), "memory": random.choice(("1Gi", "2Gi"))}
    limits = {resource: amount for resource, amount in amounts.items() if random.random() < 0.75}
    return b.container(name, limits=limits, requests=random.choice(({}, {}, {"cpu": "1"}, amounts)))


def situation(random: Random, has_node: bool) -> dict[str, Any]:
    """Return all that a cluster knows about a new Pod, by the fields of a request."""
    pod = b.pod(*(random_container(random, f"c{n}") for n in range(random.choice((1, 1, 2)))))
    pod["metadata"]["labels"] = random.choice(({}, {"team": "a"}))
    labels = {"zone": random.choice(("edge", "core", "east")), "tier": random.choice("abc")}
    found = {
        "pod": pod,
        "namespace": b.namespace(**{key: value for key, value in labels.items() if random.random() < 0.8}),
        "user": {"username": random.choice(("ann", "bob")), "groups": random.choice(([], ["ml"]))},
        "time": random.choice((AT, "2100-01-01T00:00:00Z")),
    }
    if random.random() < 0.2:
        found["limit_ranges"] = b.limit_range(max={"cpu": "2"})
    if random.random() < 0.3:
        found["resource_quotas"] = b.quota({"pods": "9", "requests.memory": "3Gi"}, {"requests.memory": "1Gi"})
    if random.random() < 0.3:
        pod["spec"]["runtimeClassName"] = "kata"
        overhead = {"podFixed": {"cpu": "1", "memory": "1500Mi"}}
        found["runtime_class"] = _class("RuntimeClass", "node.k8s.io", "kata", handler="kata", overhead=overhead)
        pod["spec"] |= random.choice(({}, {"overhead": overhead["podFixed"]}, {"overhead": {"cpu": "1m"}}))
    if random.random() < 0.3:
        pod["spec"] |= {"priorityClassName": "batch", **random.choice(({}, {}, {"priority": 900}))}
        found["priority_class"] = _class("PriorityClass", "scheduling.k8s.io", "batch", value=random.choice((-5, 900)))
    return found | (_node(random) if has_node else {})


def _node(random):
    others, statistics = [], []
    for name in "ab"[: random.choice((1, 2))]:
        other = b.pod(b.container(requests={"cpu": random.choice("12"), "memory": "512Mi"}), name=name, priority=0)
        other["metadata"]["uid"] = name
        others.append(other | {"spec": other["spec"] | {"nodeName": "node-1"}, "status": {"phase": "Running"}})
        statistics.append(b.usage(name, 400 * MI))
        statistics[-1]["podRef"]["uid"] = name
    free = random.choice((300 * MI, 600 * MI, 3 * GI))
    memory = {"time": AT, "availableBytes": free, "workingSetBytes": 4 * GI - free}
    disk = {"time": AT, "availableBytes": 90 * GI, "capacityBytes": 100 * GI, "inodesFree": 900, "inodes": 1000}
    measured = {"memory": memory, "fs": disk, "runtime": {"imageFs": disk, "containerFs": disk}}
    threshold = random.choice((100, 500))
    thresholds = {"memory.available": f"{threshold}Mi", "nodefs.available": random.choice(("10%", "10%", "95%"))}
    crossed = {"Memory": free < threshold * MI, "Disk": thresholds["nodefs.available"] == "95%", "PID": False}
    conditions = [
        {
            "type": f"{name}Pressure",
            "status": str(is_crossed or random.random() < 0.1),
        }  # a condition outlasts its cause
        for name, is_crossed in crossed.items()
        if random.random() < 0.8 or is_crossed  # a condition that is not listed reports no pressure
    ]
    node = b.node(conditions=conditions)
    node["metadata"]["uid"] = "node-1"
    return {
        "node": node,
        "pods": {"apiVersion": "v1", "kind": "List", "items": others},
        "summary": b.summary(*statistics, **measured),
        "kubelet_config": {"kubeletconfig": {"evictionHard": thresholds}},
        "assumed_usage": {"memory": random.choice(("300Mi", "900Mi", "100Gi"))},
    }


def as_text(value: Any) -> str:
    """A text stands for a damaged file."""
    return value if isinstance(value, str) else json.dumps(value)


@dataclass
class Reply:
    """What a way to ask says to each question, and everything else that a caller can act on.

    That is "yes", "no", "" for unknown, or the assumption that the answer names beside its yes.
    """

    says: dict[str, str] = field(default_factory=dict)
    details: Any = None


def _reply(outcome: str, verdict: dict[str, Any]) -> Reply:
    on_node = verdict.get("onNode", {})
    fits, evicted = on_node.get("fit", {}).get("fits"), on_node.get("eviction", {}).get("evicted")
    says = {
        "admitted": {"admitted": "yes", "rejected": "no"}.get(outcome, ""),
        "fits": {"DECISION_YES": "yes", "DECISION_NO": "no"}.get(fits, ""),
        "stays": {"DECISION_NO": "yes", "DECISION_YES": "no"}.get(evicted, ""),
    }
    if on_node.get("fit", {}).get("isNodeEmpty") and says["fits"] == "yes":
        says["fits"] = "if empty"
    if on_node.get("eviction", {}).get("hasAssumedThresholds"):
        says |= {question: "if by default" for question in ("fits", "stays") if says[question] == "yes"}
    return Reply(says, (outcome, _comparable(verdict)))


def _comparable(value: Any) -> Any:
    if isinstance(value, list):
        intended = *UNKNOWN_FIELDS, STUCK_RESIZE
        return [_comparable(item) for item in value if not (isinstance(item, dict) and item.get("name") in intended)]
    if not isinstance(value, dict):
        return value
    kept = {key: _comparable(inner) for key, inner in value.items() if key not in REPEATED}
    return {key: inner for key, inner in kept.items() if inner != []}


def by_call(given: dict[str, Any], policy, facet: str, memory) -> Reply:
    """Ask as a caller of ``Evaluate`` does."""
    request = pb.EvaluateRequest(facets=[facet] if facet else [], time=given.get("time"), user=given.get("user"))
    if "assumed_usage" in given:
        request.node.assumed_usage.update(given["assumed_usage"])
    for name, value in given.items():
        if name == "pods":
            items = [value] if isinstance(value, str) else value["items"]
            request.node.pods.extend(pb.KubernetesObject(text=as_text(item)) for item in items)
        elif name in ("summary", "kubelet_config"):
            setattr(request.node, name, as_text(value))
        elif name in LISTS:
            getattr(request, name).add(text=as_text(value))
        elif name not in NO_FILES:
            getattr(request.node if name in OF_NODE else request, name).text = as_text(value)
    try:
        response = evaluate(request, policy, None, memory)
    except RequestError:
        return Reply()
    outcome = pb.Admission.Name(response.outcome).removeprefix("ADMISSION_").lower()
    return _reply(outcome, MessageToDict(response.verdict))


def _written(given: dict[str, Any], folder: Path) -> dict[str, Path]:
    files = {name: folder / f"{name}.json" for name in given if name not in NO_FILES}
    for name, file in files.items():
        file.write_text(as_text(given[name]))
    return files


def _user(given: dict[str, Any]) -> list[str]:
    user = given.get("user")
    return [f"--user={user['username']}", *(f"--group={group}" for group in user["groups"])] if user else []


def _usage(given: dict[str, Any]) -> list[str]:
    return [f"--assumed-usage=memory={given['assumed_usage']['memory']}"] if "assumed_usage" in given else []


def _with_status(says: dict[str, str], status: int) -> dict[str, str]:
    """To a script, status 0 is a yes to whatever the answer leaves open."""
    return {question: word or "yes" for question, word in says.items()} if status == 0 else says


def by_evaluate(given: dict[str, Any], podlaw, rules: Path, folder: Path) -> Reply:
    """Ask ``podlaw evaluate --strict``, whose status 0 says yes to all. With 2, it could not do its work."""
    files = _written(given, folder).values()
    ran = podlaw("evaluate", "--strict", "--rules", rules, "-o", "json", *_usage(given), *_user(given), "-f", *files)
    pods = [one for one in json.loads(ran.out)["pods"] if one["name"] == "web"] if ran.status != 2 else []
    if not pods:
        return Reply()
    reply = _reply(pods[0]["outcome"], pods[0]["verdict"])
    return Reply(_with_status(reply.says, ran.status), reply.details)


def by_node(given: dict[str, Any], podlaw, rules: Path, folder: Path) -> Reply:
    """Ask ``podlaw node``; the file of the Pod also has what surrounds it."""
    files = _written({name: value for name, value in given.items() if name in OF_NODE}, folder)
    options = [f"--{name.replace('_', '-')}={file}" for name, file in files.items()]
    others = _written({name: value for name, value in given.items() if name not in OF_NODE}, folder).values()
    options += (f"--pod={file}" for file in others)
    ran = podlaw("node", "--rules", rules, *options, *_usage(given), *_user(given), "-o", "json")
    for new in json.loads(ran.out)["newPods"] if ran.out else ():
        outcome = {0: "admitted", 1: "rejected" if "rejected" in new["outcome"] else ""}.get(new["status"], "")
        reply = _reply(outcome, {"onNode": new["onNode"]})
        return Reply(_with_status(reply.says, ran.status), ran.status)
    return Reply()


def by_audit(given: dict[str, Any], podlaw, rules: Path, folder: Path) -> Reply:
    """Ask ``podlaw audit``, whose status says whether all is well."""
    ran = podlaw("audit", "--rules", rules, "-o", "jsonl", *_user(given), "-f", *_written(given, folder).values())
    facts = {json.loads(line).get("fact") for line in ran.out.splitlines()}
    is_plain = ran.status == 0 and "unchecked" not in facts
    if ran.status == 1:
        return Reply({"admitted": "no"}, ran.status)
    return Reply({"admitted": "yes" if is_plain else ""}, ran.status)
