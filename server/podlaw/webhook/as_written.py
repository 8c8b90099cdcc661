"""Reconstructs a Pod as its author wrote it, so that house rules see what they see in a manifest or a template.

A webhook gets the Pod after Kubernetes' defaults, and perhaps after house defaults. What says how it was written can
be forged or out of date. So a written amount counts only if the rules make the Pod's own amounts of it again.
"""

import json
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import suppress
from fractions import Fraction
from typing import Any, Final

from podlaw.engine.values.quantity import QuantityError, parse
from podlaw.manifests.json_path import Steps, at, changed, items_at, steps_of, text_at
from podlaw.v1 import policy_pb2 as pb

_APPLIED: Final = "kubectl.kubernetes.io/last-applied-configuration"
_LISTS: Final = ("containers", "initContainers")
_ROUNDS: Final = 2
"""How often amounts that explain nothing are taken back; then the Pod counts as written."""

Amounts = Mapping[Steps, str]
"""The requests and limits of containers by path, such as ``spec, containers, 0, resources, limits, cpu``."""

Changes = Mapping[Steps, str | None]
"""Other amounts, None for no amount."""

Evaluate = Callable[[Any], Awaitable[pb.Verdict]]


def amounts_of(pod: Any) -> Amounts:
    """Return the amounts in a Pod."""
    return {path: text for steps, container in _containers(pod) for path, text in _amounts(steps, container)}


def amounts_in(verdict: pb.Verdict) -> Amounts:
    """Return the amounts that the rules give a Pod."""
    paths = ((steps_of(value.path), value.value) for value in verdict.values)
    return {path: text for path, text in paths if path[3:4] == ("resources",) and path[1] in _LISTS}


def differences(given: Amounts, wanted: Amounts) -> Changes:
    """Return what turns amounts into others."""
    paths = dict.fromkeys((*wanted, *given))
    return {path: wanted.get(path) for path in paths if not _is_same(given.get(path), wanted.get(path))}


def with_changes(pod: Any, changes: Changes) -> Any:
    """Return a Pod with other amounts."""
    for path, text in changes.items():
        pod = changed(pod, path, text)
        if not at(pod, path[:-1]):
            pod = changed(pod, path[:-1], None)
    return pod


def stated_changes(pod: Any, controller: Any) -> Changes | None:
    """Return how the template of its controller, or else the note of ``kubectl apply``, differs from a Pod.

    Return None if there is neither. Containers that a webhook has added stay as they are.
    """
    source = at(controller, ("spec", "template")) if controller else _applied(pod)
    if not source:
        return None
    originals = {(steps[1], text_at(container, "name")): container for steps, container in _containers(source)}
    changes: dict[Steps, str | None] = {}
    for steps, container in _containers(pod):
        if original := originals.get((steps[1], text_at(container, "name"))):
            written = dict(_amounts(steps, original))
            if None not in map(_exact, written.values()):
                changes |= differences(dict(_amounts(steps, container)), written)
    return changes


async def reconstructed(
    pod: Any, changes: Changes, with_house: Evaluate, without_house: Evaluate
) -> tuple[Any, pb.Verdict]:
    """Return the written Pod, which has those of the changes that explain the Pod, and the verdict on it.

    They explain a resource of a container if its request and limit follow from them, with or without house defaults.
    """
    given = amounts_of(pod)

    def unexplained(verdict: pb.Verdict) -> set[Steps]:
        return set(map(_resource, differences(given, amounts_in(verdict))))

    for _ in range(_ROUNDS if changes else 0):
        written = with_changes(pod, changes)
        verdict = await with_house(written)
        wrong = unexplained(verdict).intersection(map(_resource, changes))
        if wrong:
            wrong &= unexplained(await without_house(written))
        if not wrong:
            return written, verdict
        changes = {path: text for path, text in changes.items() if _resource(path) not in wrong}
    return pod, await with_house(pod)


def _resource(path: Steps) -> Steps:
    """Return what the request and the limit of one resource of one container have in common."""
    return (*path[:-2], path[-1])


def _is_same(one: str | None, other: str | None) -> bool:
    if one == other or one is None or other is None:
        return one == other
    return _exact(one) == _exact(other)


def _exact(text: str) -> Fraction | None:
    with suppress(QuantityError):
        return parse(text).exact
    return None


def _applied(pod: Any) -> Any:
    with suppress(ValueError, RecursionError):
        return json.loads(text_at(pod, "metadata", "annotations", _APPLIED))
    return None


def _containers(pod: Any) -> Iterator[tuple[Steps, Any]]:
    for field in _LISTS:
        for index, container in enumerate(items_at(pod, "spec", field)):
            yield ("spec", field, index), container


def _amounts(steps: Steps, container: Any) -> Iterator[tuple[Steps, str]]:
    for side in ("requests", "limits"):
        amounts = at(container, ("resources", side))
        for resource, amount in amounts.items() if isinstance(amounts, dict) else ():
            yield (*steps, "resources", side, resource), str(amount)
