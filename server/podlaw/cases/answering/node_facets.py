"""Answers the node facets of the case format: evaluates a question and converts its conclusions.

For example, ``scheduling`` is made of the conclusions ``fits`` and ``fitReasons`` of the question ``fit``.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any, Final, Protocol

from podlaw.cases.answering.messages import Answered
from podlaw.cases.answering.sync_cycles import looks, step_of, thresholds_of
from podlaw.engine import FieldViolation, RequestError
from podlaw.manifests.json_path import text_at


class Case(Protocol):
    """What node facets need of :class:`podlaw.cases.answering.facets.CaseEvaluator`; ``given`` is the input."""

    given: Mapping[str, Any]

    def verdict(  # noqa: D102
        self, inputs: Sequence[str], question: str = "", instead: Mapping[str, Any] | None = None
    ) -> Answered: ...
    def answer_to(self, inputs: Mapping[str, Any], question: str) -> Answered: ...  # noqa: D102


SURROUNDINGS: Final = (
    "namespace",
    "time",
    "user",
    "owner",
    "priorityClass",
    "runtimeClass",
    "defaultStorageClass",
    "resourceQuotas",
)
"""The inputs beside the object that admission can depend on."""

_STORED_POD_INPUTS: Final = ("pod", "node", "kubeletConfig")
_NEW_POD_INPUTS: Final = ("pod", "limitRanges", "node", "nodePods", *SURROUNDINGS)
_EVICTION_INPUTS: Final = ("nodePods", "summary", "kubeletConfig", "diskInfo")


POD_TOTAL_FACETS: Final = ("qosClass", "podRequests", "podLimits")
"""The facets that :func:`totals` answers for a stored Pod."""


def is_stored(case: Case) -> bool:
    """Whether the pod of a case is already stored in a cluster, so that it gets no defaults."""
    return case.given.get("stored") is True


def totals(case: Case) -> Answered:
    """Return the verdict on the totals and QoS class of a stored pod."""
    return case.verdict(("pod", "kubeletConfig"), "totals")


def _oom_scores(case: Case) -> Any:
    return case.verdict(_STORED_POD_INPUTS, "oomScore").conclusions.get("oomScoreAdj", {})


def _cgroup(case: Case) -> dict[str, Any]:
    conclusions = case.verdict(_STORED_POD_INPUTS, "cgroup").conclusions
    return {"pod": conclusions.get("podCgroup", {}), "containers": conclusions.get("containerCgroups", {})}


def _disk_inputs(case: Case) -> dict[str, Any]:
    """Return the file systems of a case: one for everything, unless the case says otherwise."""
    return {} if case.given.get("detectLayout") else {"diskInfo": case.given.get("diskInfo") or {}}


def _storage(case: Case) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    """Return the causes and the messages for pods that are evicted because they exceed their own limits."""
    pods = [case.given["pod"]] if "pod" in case.given else case.given.get("nodePods", [])
    instead = {"nodePods": pods, "summary": case.given.get("summary") or {}, **_disk_inputs(case)}
    conclusions = case.verdict(_EVICTION_INPUTS, "localStorage", instead).conclusions
    return conclusions.get("localStorageCause", {}), conclusions.get("localStorageMessage", {})


def _storage_verdict(name: str, causes: Mapping[str, Any], messages: Mapping[str, Any]) -> dict[str, Any]:
    return {"evict": name in causes, "cause": causes.get(name, ""), "message": messages.get(name, "")}


def _storage_eviction(case: Case) -> dict[str, Any]:
    if "pod" not in case.given:
        raise RequestError([FieldViolation("pod", "is required")])
    causes, messages = _storage(case)
    return _storage_verdict(text_at(case.given["pod"], "metadata", "name"), causes, messages)


def _storage_evictions(case: Case) -> dict[str, Any]:
    causes, messages = _storage(case)
    names = [text_at(pod, "metadata", "name") for pod in case.given.get("nodePods", [])]
    return {name: _storage_verdict(name, causes, messages) for name in names}


def _storage_evicted(case: Case) -> list[str]:
    _, messages = _storage(case)
    return list(messages)


def _ranking(name: str, default: Any, case: Case) -> Any:
    """Return one conclusion of the question ``ranking``."""
    instead = {"summary": case.given.get("summary") or {}, **_disk_inputs(case)}
    return case.verdict((*_EVICTION_INPUTS, "signal"), "ranking", instead).conclusions.get(name, default)


def _ties(case: Case) -> list[Any]:
    return list(_ranking("rankingTies", {}, case).values())


def _config(name: str, default: Any, case: Case) -> Any:
    """Return one conclusion about the kubelet's configuration."""
    return case.verdict(("kubeletConfig", "fillIn"), "thresholds").conclusions.get(name, default)


def _thresholds(case: Case) -> Any:
    return thresholds_of(_config("thresholds", [], case))


def _fit(case: Case) -> dict[str, Any]:
    conclusions = case.verdict(_NEW_POD_INPUTS, "fit").conclusions
    return {"fits": conclusions.get("fits", False), "reasons": sorted(conclusions.get("fitReasons", []))}


def _memory_sizes(case: Case) -> Any:
    """Return the sizes of emptyDirs in memory; for a stored Pod, those that the kubelet sets."""
    if is_stored(case):
        return case.verdict(_STORED_POD_INPUTS, "cgroup").conclusions.get("emptyDirMemorySize", {})
    return case.verdict(_NEW_POD_INPUTS, "memoryVolumes").conclusions.get("emptyDirMemorySize", {})


def _steps(case: Case) -> list[dict[str, Any]]:
    """Return the result of each sync cycle of the eviction manager that the case lists under ``steps``."""
    constant_inputs = {
        name: case.given[name] for name in ("nodePods", "kubeletConfig", "fillIn", "diskInfo") if name in case.given
    }

    def ask(given: Mapping[str, Any]) -> Mapping[str, Any]:
        return case.answer_to(
            {"nodePods": [], **constant_inputs, **_disk_inputs(case), **given}, "nodePressure"
        ).conclusions

    steps = case.given.get("steps") or []
    if not isinstance(steps, list) or not all(isinstance(step, dict) for step in steps):
        raise RequestError([FieldViolation("steps", "must be a list of objects")])
    return [step_of(step) for step in looks(steps, ask)]


def _conditions(case: Case) -> list[str]:
    steps = _steps(case)
    return list(steps[-1]["nodeConditions"]) if steps else []


NODE_FACETS: Final[dict[str, Callable[[Case], Any]]] = {
    "scheduling": _fit,
    "emptyDirMemorySize": _memory_sizes,
    "oomScoreAdj": _oom_scores,
    "cgroup": _cgroup,
    "localStorageEviction": _storage_eviction,
    "localStorageEvictions": _storage_evictions,
    "localStorageEvicted": _storage_evicted,
    "ranking": partial(_ranking, "ranking", []),
    "evicted": partial(_ranking, "evicted", ""),
    "skipped": partial(_ranking, "skipped", []),
    "rankingTies": _ties,
    "configError": partial(_config, "configError", ""),
    "thresholds": _thresholds,
    "steps": _steps,
    "nodeConditions": _conditions,
}
