"""Makes cases of what a real kubelet did. The answers are the observed values and events of the captures."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final

from recorder.differential.draw import Object

CAPTURES: Final = Path(__file__).parents[2] / "tests" / "kubelet" / "captures"

_SOURCE: Final = "observed on kubelet 1.34.3 with containerd 1.6.20, runc 1.1.5 and Linux 6.1"
_NODE: Final = {"node": "node", "summary": "summary", "kubeletConfig": "configz"}
_SIGNALS: Final = {
    "memory-ranking": "memory.available",
    "disk-ranking": "nodefs.available",
    "image-disk-ranking": "nodefs.available",
}
_CAUSES: Final = {"Pod ephemeral": "pod", "Usage of EmptyDir": "emptyDir", "Container ": "container"}
_UNITS: Final = (("Gi", 2**30), ("Mi", 2**20), ("Ki", 2**10), ("", 1))

_NOT_KUBERNETES: Final = {
    ("b", "volume ram", "size"): "the kernel rounds 10M up to whole pages",
    ("sidecar", "pod", "memory.max"): "the kernel rounds 300M down to whole pages",
    ("sidecar", "app", "memory.max"): "the kernel rounds 300M down to whole pages",
    ("new-runc", "app", "cpu.weight"): "this Pod ran on runc 1.4.1, which has another formula",
}
"""Observed values that the kubelet did not set, by Pod, part and file."""

_RESIZED: Final = ("b", "c")
"""The Pods whose resize was finished: running containers keep their old OOM score, and volumes their old size."""

_NOT_YET_MEASURED: Final = "one-limit"
"""The Pod that went above its limit after the summary was taken."""


_TIE: Final = ("image-disk-ranking", "a")
"""A Pod that ranks the same as `resized`. The kubelet had it later in its own list, which a capture does not show."""

_STATEMENTS: Final = {
    "real-kubelet/cgroups/a": "qos/class-picks-the-cgroup-tier/best-effort",
    "real-kubelet/cgroups/b": "qos/class-picks-the-cgroup-tier/burstable",
    "real-kubelet/cgroups/c": "qos/class-picks-the-cgroup-tier/guaranteed",
    "real-kubelet/storage/ram-full": "ephemeral-storage/full-memory-volume-fails-writes-and-evicts-nothing",
}
"""The cases that show a statement which only a running node can show."""


def cases() -> Iterator[Object]:
    """Yield all cases."""
    for case in _observed():
        if statement := _STATEMENTS.get(case["id"]):
            case.update(id=f"statement/{statement}", tags=[*case["tags"], "statements"])
        yield case


def _observed() -> Iterator[Object]:
    yield from _values("cgroups")
    yield from _values("resize")
    yield from _storage()
    for capture, signal in _SIGNALS.items():
        order = [f"{pod['namespace']}/{pod['name']}" for pod in (event["involvedObject"] for event in _events(capture))]
        note = "The order in which the kubelet evicted all Pods after this summary."
        state: dict[str, Any] = _state(capture) | {"signal": signal}
        state["nodePods"].sort(key=lambda pod: (capture, pod["metadata"]["name"]) == _TIE)
        if capture in _TIE:
            note += " The Pods a and resized rank the same; they are listed in the order in which they went."
        yield _case(capture, note, state, {"evictionOrder": {signal: order}})


def _read(capture: str, name: str) -> Any:
    return json.loads((CAPTURES / capture / f"{name}.json").read_bytes())


def _events(capture: str) -> list[Object]:
    return [event for event in _read(capture, "events")["items"] if event["reason"] == "Evicted"]


def _state(capture: str, *, has_summary: bool = True) -> Object:
    state = {name: _read(capture, file) for name, file in _NODE.items() if has_summary or name != "summary"}
    return state | {
        "kubeletConfig": state["kubeletConfig"]["kubeletconfig"],
        "nodePods": _read(capture, "pods")["items"],
    }


def _case(name: str, note: str, given: Object, expect: Object) -> Object:
    case = {"id": f"real-kubelet/{name}", "kubernetes": "1.34", "source": _SOURCE, "note": note}
    return case | {"input": given, "expect": expect, "tags": ["real-kubelet"]}


def _values(capture: str) -> Iterator[Object]:
    state, observed = _state(capture, has_summary=False), _read(capture, "observed")
    for pod in state["nodePods"]:
        name = pod["metadata"]["name"]
        fields: Object = {"qosClass": pod["status"]["qosClass"], "containers": {}}
        is_resized = capture == "resize" and name in _RESIZED
        for part, values in observed[name].items():
            files = {file: value for file, value in values.items() if (name, part, file) not in _NOT_KUBERNETES}
            if part == "pod":
                fields |= {"cgroup": _cgroup(files), "cgroupTier": files["tier"]}
            elif not part.startswith("volume "):
                score = {} if is_resized else {"oomScoreAdj": int(files["oom_score_adj"])}
                fields["containers"][part] = {"cgroup": _cgroup(files), **score}
            elif files and not is_resized:
                fields["memoryVolumes"] = {part.removeprefix("volume "): _quantity(int(files["size"]))}
        reasons = dict.fromkeys(reason for (about, *_), reason in _NOT_KUBERNETES.items() if about == name)
        reasons |= dict.fromkeys(["scores and sizes of volumes date from before the resize"] * is_resized)
        note = "The values in the kernel." + "".join(f" Left out: {reason}." for reason in reasons)
        yield _case(f"{capture}/{name}", note, state | {"pod": pod, "nodePods": [pod]}, {"onNode": fields})


def _cgroup(files: dict[str, str]) -> dict[str, str]:
    return {file: "max" if value.startswith("max") else value for file, value in files.items() if "." in file}


def _quantity(size: int) -> str:
    return next(f"{size // unit}{suffix}" for suffix, unit in _UNITS if size % unit == 0)


def _storage() -> Iterator[Object]:
    state = _state("storage")
    messages = {event["involvedObject"]["name"]: event["message"] for event in _events("storage")}
    for pod in state["nodePods"]:
        name = pod["metadata"]["name"]
        fields: Object = {"evicted": name in messages}
        if name in messages:
            cause = next(cause for start, cause in _CAUSES.items() if messages[name].startswith(start))
            fields |= {"evictionCause": cause, "evictionMessage": messages[name]}
        if name != _NOT_YET_MEASURED:
            note = "What the kubelet did with the Pod after this summary."
            yield _case(f"storage/{name}", note, state | {"pod": pod}, {"onNode": fields})
