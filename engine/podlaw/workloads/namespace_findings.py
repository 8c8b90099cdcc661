"""Reads the findings of the rules about whole namespaces."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Final, NamedTuple

from podlaw.engine.values.quantity import parse
from podlaw.messages.responses.topics import TOPIC, FindingTopic
from podlaw.v1 import policy_pb2 as pb

APPLY: Final = "apply"
CONTROLLERS: Final = "controllers"
"""The stages of the findings: what the API server rejects at once, and what runs short later."""
EXCEEDED_QUOTA: Final = "apply/exceeded-quota"
SHOWN_AS: Final = "shownAs"
"""The key in the explanation of a warning that is minor, or only an open question."""
WHOLE_NAMESPACE: Final = "wholeNamespace"
"""The key in the explanation of a house finding that is only shown with an object. Its value is the namespace."""

_PATH: Final = re.compile(r"(objects|resourceQuotas|limitRanges)\[(\d+)\]\.?(.*)", re.DOTALL)
_ABOUT_ROOM: Final = FindingTopic.REPLICAS, FindingTopic.ROOM
_SHORTAGE: Final = "shortage"


class RequestPath(NamedTuple):
    """A path such as ``objects[2].spec.replicas``: the input ``objects``, position 2, and the field after it."""

    input: str
    position: int
    field: str


def parse_request_path(text: str) -> RequestPath | None:
    """Parse the root of a finding or the field of an error; return None if it names no single object."""
    match = _PATH.match(text)
    return RequestPath(input=match[1], position=int(match[2]), field=match[3]) if match else None


def is_shortage(finding: pb.Finding) -> bool:
    """Whether a warning says that a quota has no room for what is applied, even before any update or scaling."""
    more = finding.explanation.more
    return more.get(TOPIC) in _ABOUT_ROOM and SHOWN_AS not in more


def keys_of(finding: pb.Finding) -> set[str]:
    """Return what a finding is about, as ``subject/resource``: one about quotas can have several keys."""
    about = finding.explanation
    return {f"{about.subject}/{about.resource}", *about.more.get("keys", "").split()}


def shortages_among(findings: Iterable[pb.Finding]) -> list[str]:
    """Return what findings say about room for all replicas, without the advice that follows."""
    return [finding.explanation.more[_SHORTAGE] for finding in findings if _SHORTAGE in finding.explanation.more]


def add_lacking_quota(finding: pb.Finding, needs: Iterable[Mapping[str, str]]) -> None:
    """If a shortage does not say how much it lacks, take that from ``needs``, the conclusion ``quotaNeeds``."""
    explanation, more = finding.explanation, finding.explanation.more
    if more.get(TOPIC) not in _ABOUT_ROOM or "lacks" in more:
        return
    lacking = Counter[str]()
    for need in needs:
        if "hard" in need:
            lacking[f"{need['quota']}/{need['resource']}"] = parse(need["atRest"]).milli - parse(need["hard"]).milli

    first = f"{explanation.subject}/{explanation.resource}"
    if "keys" in more and explanation.at_least and explanation.bound:  # a Helm hook needs nothing at rest
        lacking[first] = parse(explanation.at_least).milli - parse(explanation.bound).milli
    keys = more.get("keys", "").split() or list(+lacking)
    if first in keys and all(lacking[key] > 0 for key in keys):
        more["lacks"] = " ".join(f"{key}={lacking[key]}m" for key in keys)


def measure_lacking_quota(finding: pb.Finding) -> dict[str, int]:
    """Return how many thousandths each QUOTA/RESOURCE lacks. A shortage that does not say is known by its text."""
    more = finding.explanation.more
    if more.get(TOPIC) in _ABOUT_ROOM and "lacks" in more:
        entries = (entry.partition("=") for entry in more["lacks"].split())
        return {key: parse(amount).milli for key, _, amount in entries}
    return {finding.summary: 1} if is_shortage(finding) else {}
