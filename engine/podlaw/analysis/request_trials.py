"""Evaluates a node again with each request that the rules want tried, and keeps the advice that holds."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any, Final

from podlaw.engine.verdict import Verdict
from podlaw.manifests.json_path import changed, steps_of

_PODS: Final = "nodePods"
_SHORTAGES: Final = "shortages"


def with_tried_requests(
    verdict: Verdict, inputs: Mapping[str, Any], evaluate: Callable[[dict[str, Any]], Verdict]
) -> Verdict:
    """Return a verdict with the advice of each trial in which the Pod stays, and no other Pod goes in its place."""
    conclusions: Mapping[str, Any] = verdict.conclusions
    for trial in conclusions.get("requestTrials", ()):
        path = (_PODS, trial["index"], *steps_of(trial["at"]))
        after = evaluate(changed(inputs, path, str(trial["request"])))
        if _evicted(after.conclusions) <= _evicted(conclusions) - {trial["name"]}:
            shortages = [
                {**one, "advice": [*one["advice"], trial["advice"]]} if one["signal"] == trial["signal"] else one
                for one in conclusions[_SHORTAGES]
            ]
            conclusions = {**conclusions, _SHORTAGES: shortages}
    return verdict if conclusions is verdict.conclusions else replace(verdict, conclusions=conclusions)


def _evicted(conclusions: Mapping[str, Any]) -> set[str]:
    return {pod["name"] for shortage in conclusions[_SHORTAGES] for pod in shortage["pods"] if pod["isNeeded"]}
