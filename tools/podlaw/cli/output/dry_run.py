"""What a cluster changes in a new Pod beyond the answer of podlaw, for example through webhooks."""

import json
from collections.abc import Iterator, Mapping
from itertools import chain
from typing import Any, Final

from podlaw.engine.values.quantity import try_parse
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.objects.names import amounts
from podlaw.manifests.units.subjects import POD, Subject, containers
from podlaw.workloads.answer import Answer

_METADATA: Final = ("labels", "annotations")


def noun(subject: Subject) -> str:
    """Return the word for the object of a dry run: "Pod" or "claim"."""
    return "Pod" if subject.kind == POD else "claim"


def dry_run_lines(answer: Answer) -> Iterator[tuple[int, str]]:
    """Yield the answer of the cluster to a Pod or claim, and what it changes, with indentation depths.

    A rejection that the rules did not predict is left out, because ``why`` prints it under the object's heading.
    """
    dry_run = answer.subject.dry_run
    if dry_run is None:
        return
    if dry_run.note:
        yield 0, dry_run.note
        return
    if dry_run.message:
        if answer.refused:
            yield 0, f"the cluster rejects the {noun(answer.subject)}: {dry_run.message}"
        return

    differences = list(changes(answer))
    yield 0, f"the cluster accepts the {noun(answer.subject)}" + (", and changes it:" if differences else "")
    yield from ((1, difference) for difference in differences)


def changes(answer: Answer) -> Iterator[str]:
    """Yield how the Pod that a dry run returns differs from the one that podlaw expects."""
    dry_run, verdict = answer.subject.dry_run, answer.verdict
    if dry_run is None or not dry_run.pod or verdict is None or not verdict.pod.manifest:
        return

    expected = _describe_parts(json.loads(verdict.pod.manifest))
    stored = _describe_parts(dry_run.pod)
    for name in dict.fromkeys(chain(expected, stored)):
        if name not in stored:
            yield f"removes {name}"
        elif expected.get(name) != stored[name]:
            details = f" with {stored[name]}" if stored[name] else ""
            yield f"{'changes' if name in expected else 'adds'} {name}{details}"


def _describe_parts(pod: Mapping[str, Any]) -> dict[str, str]:
    """Return the parts of a Pod to compare, such as ``{"label team": "", "container app": "limits ..."}``."""
    names = ((key.removesuffix("s"), name) for key in _METADATA for name in at(pod, ("metadata", key)) or {})
    parts = {f"{kind} {name}": "" for kind, name in names}
    for container in containers(pod).values():
        parts[f"container {text_at(container, 'name')}"] = _describe_resources(at(container, ("resources",)) or {})
    return parts


def _describe_resources(resources: Mapping[str, Any]) -> str:
    texts = []
    for requirement, values in sorted(resources.items()):
        if isinstance(values, Mapping):  # `claims` is a list
            canonical = {resource: _canonical_amount(value) for resource, value in values.items()}
            texts.append(f"{requirement} {amounts(canonical)}")
    return "; ".join(texts)


def _canonical_amount(value: Any) -> str:
    """Return an amount in the notation of Kubernetes."""
    quantity = try_parse(value)
    return str(value) if quantity is None else quantity.canonical
