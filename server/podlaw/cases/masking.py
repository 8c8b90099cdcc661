"""Replaces all values in objects that no rule can read, such as environment variables and commands.

For example, ``"command": ["sh", "run", "sh"]`` becomes ``["masked 1", "masked 2", "masked 1"]``. Rules can read only
the fields that a policy declares. Their paths form a trie, which is walked together with the input.
"""

import re
from collections.abc import Container, Iterator, Mapping
from functools import cached_property
from typing import Any, Final, NamedTuple

from podlaw.analysis.node_aliases import HOST_NODE, ORIGINALS
from podlaw.engine import Policy
from podlaw.engine.syntax.types import TEXT, Type
from podlaw.manifests.json_path import at, changed, leaves, text_at
from podlaw.messages.requests.constraints import CONSTRAINT_KINDS

ANY_VALUE: Final = "masked 0"
"""A mask that does not even show which other values are equal."""

_MASK: Final = re.compile(r"masked \d+")

_NAMES: Final = "names"
"""In ``Field.reading``, this marks a field that lists only the keys of an object, so the values can be masked."""

_NODE_NAME: Final = ("spec", "nodeName")
_NODE_INPUTS: Final = frozenset({"node", "nodePods", HOST_NODE})

_SELECTOR_FIELD: Final = "Pod", "selectedLabels"
"""Built-in rules read it only if a RuntimeClass has a node selector too. The Pod is then masked as it is for a node."""


class _Field(NamedTuple):
    """A field that a policy declares, as seen from one node of the trie."""

    schema_index: int
    """Which schema declares it: 0 is that of the policy, and those of its subpolicies follow."""
    steps: tuple[str, ...]
    """The keys that still lead from the node to the field."""
    type: Type


_TYPE_OF_OBJECT: Final = (_Field(0, ("apiVersion",), TEXT), _Field(0, ("kind",), TEXT))
"""These fields are never masked, whatever the policy declares."""

_NAMESPACE: Final = _Field(0, ("metadata", "namespace"), TEXT)
"""Nor is this one of a LimitRange or quota, because it decides whether that applies."""


class _TrieNode:
    """A path in an input, with the declared fields that are there or below."""

    def __init__(self, fields: frozenset[_Field]) -> None:
        self.fields = fields
        self.is_read = any(not field.steps for field in fields)
        """Whether rules can read everything here."""
        self.below: dict[str, _TrieNode] | None = None
        """The children by key; None until they are needed, because a kind can contain itself."""


_NOTHING: Final = _TrieNode(frozenset())


class Masking:
    """Masks the inputs of requests.

    Rules can read the fields that the policy declares, the names of all fields, and whether two objects differ. All
    this remains: equal values of one request have equal masks, and empty values stay empty.
    """

    def __init__(self, policy: Policy) -> None:
        self._policy = policy
        self._schemas = [participant.outline.fact_schema for participant in policy.participants]
        self._inputs: dict[tuple[str, bool], _TrieNode] = {}

    def masked(self, inputs: Mapping[str, Any], reduced: Container[str] = ()) -> dict[str, Any]:
        """Return the inputs of one request with masks; those in ``reduced`` lose the fields that no rule can read."""
        masks: dict[Any, str] = {}
        selects_nodes = bool(inputs.get("node") or at(inputs, ("runtimeClass", "scheduling", "nodeSelector")))
        roots = {name: self._root_of(name, has_node=selects_nodes) for name in inputs}
        inputs = {
            name: self._drop_unread(value, roots[name]) if name in reduced else value for name, value in inputs.items()
        }
        masked = {name: self._mask(value, roots[name], masks) for name, value in inputs.items()}
        if any(inputs.get(name) for name in _NODE_INPUTS):
            return masked

        # The name of a Pod's node is declared, but a request without a node keeps it only if a rule needs it.
        for name, value in inputs.items():
            node_name = text_at(value, *_NODE_NAME)
            if node_name and not self._reads_node_name:
                masked[name] = changed(masked[name], _NODE_NAME, self._mask(node_name, _NOTHING, masks))
        return masked

    def can_read(self, name: str, path: tuple[str, ...]) -> bool:
        """Whether the value at a path of an input always stays as it is; the path has no steps for lists."""
        trie = self._root_of(name, has_node=False)
        for step in path:
            if not trie.is_read:
                trie = self._children(trie).get(step, _NOTHING)
        return trie.is_read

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

    def _mask(self, value: Any, trie: _TrieNode, masks: dict[Any, str]) -> Any:
        if trie.is_read:
            return value
        if isinstance(value, dict):
            below = self._children(trie)
            return {name: self._mask(inner, below.get(name, _NOTHING), masks) for name, inner in value.items()}
        if isinstance(value, list):
            return [self._mask(item, trie, masks) for item in value]
        if value is None or value == "" or isinstance(value, bool):
            return value
        if value not in masks:
            masks[value] = f"masked {len(masks) + 1}"
        return masks[value]

    def _drop_unread(self, value: Any, trie: _TrieNode) -> Any:
        if trie.is_read:
            return value
        if isinstance(value, dict):
            below = self._children(trie)
            return {name: self._drop_unread(inner, below[name]) for name, inner in value.items() if name in below}
        return [self._drop_unread(item, trie) for item in value] if isinstance(value, list) else value

    def _root_of(self, name: str, *, has_node: bool) -> _TrieNode:
        """Return the root of an input, with the fields of the policy and of all its subpolicies."""
        if (name, has_node) not in self._inputs:
            names = [name, new_input_name(name)]  # an update compares its objects, so both need the same masks
            if has_node:
                names += [alias for alias, original in ORIGINALS.items() if original in names]
            fields = {*_TYPE_OF_OBJECT, _NAMESPACE} if name in CONSTRAINT_KINDS else set(_TYPE_OF_OBJECT)
            for schema_index, schema in enumerate(self._schemas):
                for input_name in names:
                    if declared := schema.inputs.get(input_name):
                        fields.update(self._expand_field(schema_index, (), declared.type))
            self._inputs[name, has_node] = _TrieNode(frozenset(fields))
        return self._inputs[name, has_node]

    def _children(self, trie: _TrieNode) -> dict[str, _TrieNode]:
        if trie.below is None:
            steps = {field.steps[0] for field in trie.fields}
            trie.below = {known: _TrieNode(frozenset(self._fields_after(trie, known))) for known in steps}
        return trie.below

    def _fields_after(self, trie: _TrieNode, step: str) -> Iterator[_Field]:
        for field in trie.fields:
            if field.steps[0] == step:
                yield from self._expand_field(field.schema_index, field.steps[1:], field.type)

    def _expand_field(self, schema_index: int, steps: tuple[str, ...], type_: Type) -> Iterator[_Field]:
        """Yield a field itself, or its fields if it is an object or a list of objects."""
        element = type_.of or type_
        if steps or not element.kind:
            yield _Field(schema_index, steps, type_)
            return
        for field in self._schemas[schema_index].kinds[element.name].fields.values():
            if field.path and _NAMES not in field.reading and (element.name, field.name) != _SELECTOR_FIELD:
                yield _Field(schema_index, field.path, field.type)


def new_input_name(name: str) -> str:
    """Return ``pod`` for ``oldPod``, and so on; other names stay as they are."""
    return re.sub("^old([A-Z])", lambda match: match[1].lower(), name)


def has_mask(value: Any) -> bool:
    """Whether a value is a mask, or contains one."""
    return any(mask_flags(value))


def mask_flags(value: Any) -> Iterator[bool]:
    """Yield for each value that could be a mask whether it is one."""
    for _, leaf in leaves(value):
        if leaf not in (None, "") and not isinstance(leaf, bool):
            yield isinstance(leaf, str) and bool(_MASK.fullmatch(leaf))
