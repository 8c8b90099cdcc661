"""Replaces all values in objects that no rule can read, such as environment variables and commands.

For example, ``"command": ["sh", "run", "sh"]`` becomes ``["masked 1", "masked 2", "masked 1"]``. Rules can read only
the fields that a policy declares. Their paths form a tree of ``_Place`` nodes, which is walked together with the input.
"""

import re
from collections.abc import Container, Iterator, Mapping
from functools import cached_property
from typing import Any, Final

from podlaw.engine import Policy
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.types import TEXT, Type
from podlaw.manifests.json_path import changed, items_at, text_at

_Fact = tuple[int, tuple[str, ...], Type]
"""The index of the schema that declares a fact, the keys that lead to it from the current place, and its type."""

ANY_VALUE: Final = "masked 0"
"""A mask that does not even show which other values are equal."""

_MASK: Final = re.compile(r"masked \d+")
_INDIVISIBLE: Final = frozenset({"valueFrom", "downwardAPI", "projected", "volumeMounts"})
"""Fields that are invalid without their masked parts; rules read only the divisors and names of volumes in them."""

_NAMES: Final = "names"
"""In ``Field.reading``, this marks a fact that lists only the keys of an object, so the values can be masked."""

_NODE_NAME: Final = ("spec", "nodeName")
_NODE_INPUTS: Final = frozenset({"node", "nodePods"})

_TYPE_OF_OBJECT: Final[frozenset[_Fact]] = frozenset({(0, ("apiVersion",), TEXT), (0, ("kind",), TEXT)})
"""These fields are never masked, whatever the policy declares."""


class _Place:
    """A place in an input, with the facts that are there or below."""

    def __init__(self, facts: frozenset[_Fact]) -> None:
        self.facts = facts
        self.is_read = any(not steps for _, steps, _ in facts)
        """Whether rules can read everything here."""
        self.below: dict[str, _Place] | None = None
        """The places one step further that have facts; None until they are needed, as facts can contain themselves."""


_NOTHING: Final = _Place(frozenset())


class Masking:
    """Masks the inputs of requests.

    Rules can read the facts that the policy declares, the names of all fields, and whether two objects differ. All this
    remains: equal values of one request have equal masks, and empty values stay empty.
    """

    def __init__(self, policy: Policy) -> None:
        self._policy = policy
        self._schemas = tuple(_schemas(policy))
        self._inputs: dict[str, _Place] = {}

    def masked(self, inputs: Mapping[str, Any], reduced: Container[str] = ()) -> dict[str, Any]:
        """Return the inputs of one request with masks; those in ``reduced`` lose the fields that no rule can read."""
        masks: dict[Any, str] = {}
        inputs = {
            name: self._drop_unread(value, self._place_of_input(name)) if name in reduced else value
            for name, value in inputs.items()
        }
        masked = {name: self._mask(value, self._place_of_input(name), masks) for name, value in inputs.items()}
        if any(inputs.get(name) for name in _NODE_INPUTS):
            return masked

        # The name of a Pod's node is a fact, but a request without a node keeps it only if a rule needs it.
        for name, value in inputs.items():
            node = text_at(value, *_NODE_NAME)
            if node and not self._reads_node_name:
                masked[name] = changed(masked[name], _NODE_NAME, self._mask(node, _NOTHING, masks))
        return masked

    def can_read(self, name: str, path: tuple[str, ...]) -> bool:
        """Whether the value at a path of an input stays as it is; the path has no steps for lists."""
        place = self._place_of_input(name)
        for step in path:
            if not place.is_read:
                place = self._below(place, step)
        return place.is_read

    @cached_property
    def _reads_node_name(self) -> bool:
        """Whether a rule reads the name of a Pod's node in requests that are not about a node."""
        kinds = self._schemas[0].kinds.values()
        fields = {
            (kind.name, field.name) for kind in kinds for field in kind.fields.values() if field.path == _NODE_NAME
        }
        node_inputs = {("input", name) for name in _NODE_INPUTS}
        accesses_by_rule = self._policy.rules.check_main().touched.values()
        return any(fields & (reads - writes) and not reads & node_inputs for reads, writes in accesses_by_rule)

    def _mask(self, value: Any, place: _Place, masks: dict[Any, str]) -> Any:
        if place.is_read:
            return value
        if isinstance(value, dict):
            below = self._places_below(place)
            return {name: self._mask(inner, below.get(name, _NOTHING), masks) for name, inner in value.items()}
        if isinstance(value, list):
            return [self._mask(item, place, masks) for item in value]
        if value is None or value == "" or isinstance(value, bool):
            return value
        if value not in masks:
            masks[value] = f"masked {len(masks) + 1}"
        return masks[value]

    def _drop_unread(self, value: Any, place: _Place) -> Any:
        if place.is_read:
            return value
        if isinstance(value, dict):
            places = ((name, self._below(place, name)) for name in value)
            return {name: self._drop_unread(value[name], below) for name, below in places if below is not _NOTHING}
        return [self._drop_unread(item, place) for item in value] if isinstance(value, list) else value

    def _place_of_input(self, name: str) -> _Place:
        """Return the root of an input, with the facts of the policy and of all its subpolicies."""
        if name not in self._inputs:
            names = name, _new_input_name(name)  # an update compares its objects, so both need the same masks
            facts = set(_TYPE_OF_OBJECT)
            for schema_index, schema in enumerate(self._schemas):
                for input_name in names:
                    if declared := schema.inputs.get(input_name):
                        facts.update(self._expand_fact(schema_index, (), declared.type))
            self._inputs[name] = _Place(frozenset(facts))
        return self._inputs[name]

    def _below(self, place: _Place, step: str) -> _Place:
        """Return the place after one more step."""
        return self._places_below(place).get(step, _NOTHING)

    def _places_below(self, place: _Place) -> dict[str, _Place]:
        if place.below is None:
            steps = {steps[0] for _, steps, _ in place.facts}
            place.below = {known: _Place(frozenset(self._facts_after(place, known))) for known in steps}
        return place.below

    def _facts_after(self, place: _Place, step: str) -> Iterator[_Fact]:
        for schema_index, steps, type_ in place.facts:
            if steps[0] == step:
                yield from self._expand_fact(schema_index, steps[1:], type_)

    def _expand_fact(self, schema_index: int, steps: tuple[str, ...], type_: Type) -> Iterator[_Fact]:
        """Yield a fact itself, or its fields if it is an object or a list of objects."""
        element = type_.of or type_
        if steps or not element.kind:
            yield schema_index, steps, type_
            return
        for field in self._schemas[schema_index].kinds[element.name].fields.values():
            if field.path and _NAMES not in field.reading:
                yield schema_index, field.path, field.type


def _new_input_name(name: str) -> str:
    """Return ``pod`` for ``oldPod``, and so on; other names stay as they are."""
    return re.sub("^old([A-Z])", lambda match: match[1].lower(), name)


def evenly_masked(inputs: Mapping[str, Any]) -> dict[str, Any]:
    """Repair an update that podlaw 0.1.0 logged, where a field can be masked in the old object only.

    Such a field gets the value of the new object, so that it counts as unchanged.
    """
    return {name: _unmask_old(value, inputs.get(_new_input_name(name))) for name, value in inputs.items()}


def _unmask_old(old: Any, new: Any) -> Any:
    """Return the old value with the parts of the new one wherever only the old one is masked."""
    if old is new:
        return old
    if isinstance(old, dict) and isinstance(new, dict):
        return {name: _unmask_old(inner, new.get(name)) for name, inner in old.items()}
    if isinstance(old, list) and isinstance(new, list):
        return [*map(_unmask_old, old, new), *old[len(new) :]]
    is_only_old_masked = set(_mask_flags(old)) == {True} and set(_mask_flags(new)) == {False}
    return new if is_only_old_masked else old


def with_volume_sources(inputs: dict[str, Any]) -> dict[str, Any]:
    """Mark the volumes of a node's Pods whose sources a log has left out, so that they do not count as emptyDirs."""
    for pod_index, pod in enumerate(items_at(inputs, "nodePods")):
        for index, volume in enumerate(items_at(pod, "spec", "volumes")):
            if isinstance(volume, dict) and volume.keys() == {"name"}:
                path = ("nodePods", pod_index, "spec", "volumes", index, "source")
                inputs = changed(inputs, path, ANY_VALUE)
    return inputs


def without_masks(value: Any) -> Any:
    """Return an input without the fields that hold nothing but masks, which Kubernetes could not decode."""
    if isinstance(value, dict):
        return {name: without_masks(inner) for name, inner in value.items() if not _is_lost(name, inner)}
    if isinstance(value, list):
        return [without_masks(item) for item in value]
    return value


def _is_lost(name: str, value: Any) -> bool:
    """Whether masking has left nothing of a field that Kubernetes would accept."""
    are_masks = set(_mask_flags(value))
    if name in _INDIVISIBLE:
        return any(are_masks)
    return are_masks == {True}


def has_mask(value: Any) -> bool:
    """Whether a value is a mask, or contains one."""
    return any(_mask_flags(value))


def _mask_flags(value: Any) -> Iterator[bool]:
    """Yield for each value that could be a mask whether it is one."""
    if isinstance(value, dict | list):
        for inner in value.values() if isinstance(value, dict) else value:
            yield from _mask_flags(inner)
    elif value not in (None, "") and not isinstance(value, bool):
        yield isinstance(value, str) and bool(_MASK.fullmatch(value))


def _schemas(policy: Policy) -> Iterator[FactSchema]:
    yield policy.outline.fact_schema
    for subpolicy in policy.parts.values():
        yield from _schemas(subpolicy)
