"""Describes the changes of a fix as people say them, such as "limits.cpu: 350m"."""

import re
from collections.abc import Iterable
from typing import Final

from podlaw.manifests.units.subjects import POD, container_names
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer

_AMOUNT_PATH: Final = re.compile(r"(?P<holder>.*?)\.?resources\.(?P<list>requests|limits)\[(?P<resource>.+)\]")
"""Matches ``spec.containers[0].resources.limits[cpu]``. The holder is a container, or the spec of the Pod."""


def fix_text(answer: Answer, findings: Iterable[pb.Finding]) -> str:
    """Return the changes that belong to findings, such as ``limits.cpu: 700m``; "" if there are none."""
    return ", ".join(_describe_change(change, answer) for finding in findings for change in finding.changes)


def _describe_change(change: pb.Change, answer: Answer) -> str:
    name = field_name(change.path, answer)
    if change.after or name == change.path:
        return f"{name}: {change.after}"
    # A change without a value removes the amount: "app limits.cpu" becomes "app remove limits.cpu".
    container, _, amount = name.rpartition(" ")
    return f"{container} remove {amount}".lstrip()


def field_name(path: str, answer: Answer) -> str:
    """Return an amount as people call it: ``limits.cpu``, after its container if there are several.

    Amounts of the Pod itself have their whole path, ``spec.resources.limits.cpu``.
    """
    match = _AMOUNT_PATH.fullmatch(path)
    if match is None:
        return path

    amount = f"{match['list']}.{match['resource']}"
    if answer.subject.kind != POD:
        return amount
    if match["holder"] == "spec":
        return f"spec.resources.{amount}"

    names = container_names(answer.subject.value)
    container = names.get(match["holder"])
    return f"{container} {amount}" if container and len(names) > 1 else amount
