"""Addresses the requests and limits of an object.

An *amount* is one request or limit, whether or not it is set::

    spec.containers[0].resources . limits      [cpu]
    holder                         requirement resource
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from podlaw.engine.values.functions import quantity_of
from podlaw.engine.verdict import Verdict
from podlaw.manifests.json_path import Steps, at, path_text

Holder = Steps
"""The path of a ``resources`` field: that of a container, or that of the Pod or claim itself."""


class AmountPath(NamedTuple):
    """The address of one request or limit."""

    holder: Holder
    requirement: str
    resource: str

    @property
    def steps(self) -> Steps:
        """The keys and indices that lead to the amount."""
        return *self.holder, self.requirement, self.resource

    @property
    def path(self) -> str:
        """The path as verdicts write it."""
        return f"{path_text((*self.holder, self.requirement))}[{self.resource}]"

    @property
    def spec_field(self) -> str:
        """The field of the spec that contains the amount, such as ``initContainers``."""
        return str(self.steps[1])

    def text_in(self, manifest: Any) -> str:
        """Return the text of the amount in an object without blanks around it, "" if it is absent."""
        entry = at(manifest, self.steps)
        return "" if entry is None else str(entry).strip()


AmountValues = dict[AmountPath, str]
"""Texts of amounts. As a change, "" removes the amount."""


class ResourceList(NamedTuple):
    """The address of a map from resources to quantities, such as the ``limits`` of one container."""

    holder: Holder
    requirement: str

    @property
    def steps(self) -> Steps:
        """The keys and indices that lead to the list."""
        return *self.holder, self.requirement

    def amount(self, resource: str) -> AmountPath:
        """Return the address of a resource in this list."""
        return AmountPath(self.holder, self.requirement, resource)

    def texts_in(self, manifest: Any) -> AmountValues:
        """Return the amounts that an object has in this list."""
        resources = at(manifest, self.steps)
        if not isinstance(resources, Mapping):
            return {}
        return {amount: amount.text_in(manifest) for amount in map(self.amount, resources)}


def is_in_container(holder: Holder) -> bool:
    """Whether a holder is in an element of a list, as ``spec.containers[0].resources`` is."""
    return isinstance(holder[-2], int)


def are_different_containers(first: Holder | None, second: Holder | None) -> bool:
    """Whether two holders are known to belong to two containers, whose amounts do not depend on each other."""
    if not first or not second:
        return False
    # The paths of all containers are equally long; that of the Pod's own resources is shorter.
    return first != second and len(first) == len(second)


def direction(before: str, after: str) -> str:
    """Return how an amount changes, as the rules name it; "" if its value is unchanged."""
    old, new = quantity_of(before), quantity_of(after)
    if old == new:
        return ""
    if old is None:
        return "add"
    if new is None:
        return "remove"
    return "raise" if new > old else "lower"


def values_by_path(verdict: Verdict) -> dict[str, str]:
    """Return the amounts as admission leaves them."""
    return {value.path: value.value for value in verdict.values}
