"""Reconstructs a Pod as its author wrote it, so that house rules see what they see in a manifest or a template.

A webhook gets the Pod after Kubernetes' defaults, and perhaps after house defaults. Its template or its annotations
tell how it was written, but they can be forged or out of date. So a written amount counts only if applying the rules to
it gives the amounts that the Pod really has.
"""

from collections.abc import Awaitable, Callable, Iterator, Mapping
from typing import Any, Final

from podlaw.engine.values.quantity import try_parse
from podlaw.manifests.json_path import Steps, at, changed, fields_at, items_at, steps_of, text_at
from podlaw.manifests.objects.stored_pods import last_applied
from podlaw.v1 import policy_pb2 as pb

_CONTAINER_LISTS: Final = ("containers", "initContainers")
_ROUNDS: Final = 2
"""How many attempts a reconstruction gets. After that, the Pod is taken as it is."""

Amounts = Mapping[Steps, str]
"""The requests and limits of containers by path, such as ``spec, containers, 0, resources, limits, cpu``."""

Changes = Mapping[Steps, str | None]
"""New amounts by path; None removes an amount."""

Evaluate = Callable[[Any], Awaitable[pb.Verdict]]


def amounts_of(pod: Any) -> Amounts:
    """Return the amounts in a Pod."""
    return {path: text for steps, container in _containers(pod) for path, text in _amounts(steps, container)}


def amounts_in(verdict: pb.Verdict) -> Amounts:
    """Return the amounts that the rules give a Pod."""
    amounts = {}
    for value in verdict.values:
        path = steps_of(value.path)
        is_of_container = path[3:4] == ("resources",) and path[1] in _CONTAINER_LISTS
        if is_of_container:
            amounts[path] = value.value
    return amounts


def differences(actual: Amounts, desired: Amounts) -> Changes:
    """Return the changes that turn the actual amounts into the desired ones."""
    paths = dict.fromkeys((*desired, *actual))
    return {path: desired.get(path) for path in paths if not _is_same(actual.get(path), desired.get(path))}


def with_changes(pod: Any, changes: Changes) -> Any:
    """Return a Pod with other amounts."""
    for path, text in changes.items():
        pod = changed(pod, path, text)
        if not at(pod, path[:-1]):
            pod = changed(pod, path[:-1], None)
    return pod


def stated_changes(pod: Any, controller: Any) -> Changes | None:
    """Return the changes that give a Pod the amounts of its controller's template, or else of its last apply.

    Return None if there is neither. Containers that a webhook has added stay as they are.
    """
    source = at(controller, ("spec", "template")) if controller else last_applied(pod)
    if not source:
        return None

    originals = {_container_key(steps, container): container for steps, container in _containers(source)}
    changes: dict[Steps, str | None] = {}
    for steps, container in _containers(pod):
        original = originals.get(_container_key(steps, container))
        if not original:
            continue
        written = dict(_amounts(steps, original))
        if all(try_parse(text) is not None for text in written.values()):
            changes |= differences(dict(_amounts(steps, container)), written)
    return changes


async def reconstruct(
    pod: Any, changes: Changes, with_house: Evaluate, without_house: Evaluate
) -> tuple[Any, pb.Verdict]:
    """Return the Pod as it was written, and the verdict on that.

    The changes to a resource of a container are kept only if they explain it: the rules, with or without house
    defaults, must lead from them to its actual request and limit.
    """
    if not changes:
        return pod, await with_house(pod)

    actual = amounts_of(pod)

    def unexplained(verdict: pb.Verdict) -> set[Steps]:
        return set(map(_resource_key, differences(actual, amounts_in(verdict))))

    for _ in range(_ROUNDS):
        written = with_changes(pod, changes)
        verdict = await with_house(written)
        wrong = unexplained(verdict).intersection(map(_resource_key, changes))
        if wrong:
            wrong &= unexplained(await without_house(written))
        if not wrong:
            return written, verdict
        changes = {path: text for path, text in changes.items() if _resource_key(path) not in wrong}
    return pod, await with_house(pod)


def _container_key(steps: Steps, container: Any) -> tuple[str | int, str]:
    """Identify a container by its list and its name, since webhooks can insert others before it."""
    return steps[1], text_at(container, "name")


def _resource_key(path: Steps) -> Steps:
    """Return what the request and the limit of one resource of one container have in common."""
    return (*path[:-2], path[-1])


def _is_same(left: str | None, right: str | None) -> bool:
    if left is None or right is None:
        return left is right
    return left == right or try_parse(left) == try_parse(right)


def _containers(pod: Any) -> Iterator[tuple[Steps, Any]]:
    for field in _CONTAINER_LISTS:
        for index, container in enumerate(items_at(pod, "spec", field)):
            yield ("spec", field, index), container


def _amounts(steps: Steps, container: Any) -> Iterator[tuple[Steps, str]]:
    for requirement in ("requests", "limits"):
        for resource, amount in fields_at(container, "resources", requirement).items():
            yield (*steps, "resources", requirement, resource), str(amount)
