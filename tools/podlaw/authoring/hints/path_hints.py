"""Finds paths in ``facts.yaml`` that Kubernetes lacks, and that so never have a value.

For example, a field of the kind Pod with ``path: spec.hostNetwrok`` gets the hint "did you mean `hostNetwork`?".
That is no error, because it may be a field of a later version of Kubernetes.
"""

from collections.abc import Iterator
from typing import NamedTuple

from podlaw.engine import Policy, Problem
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.api_fields import fields_of
from podlaw.engine.syntax.api_types import are_complete, find_api_types, follow, list_steps, suggest_step
from podlaw.engine.syntax.rule_files import RuleFile
from podlaw.engine.syntax.types import Type, entry_of
from podlaw.engine.syntax.yaml_nodes import Node, Text, as_items, as_mapping, read_file
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.values.wording import is_one_typo_apart
from podlaw.messages.requests.typed import UNKNOWN

_OWN_STEPS = (".", "podlaw")
"""The first steps that podlaw adds: the object itself, and podlaw's notes in it."""


class _WrongStep(NamedTuple):
    """A step that Kubernetes lacks, by its position in a path."""

    position: int
    advice: str


def path_hints(policy: Policy) -> Iterator[Problem]:
    """Yield a hint for each such path in the folder's own files."""
    tree = policy.rules.tree
    if policy.rules.files is None:
        return
    for file in policy.rules.files.files:
        folder, _, name = file.path.rpartition("/")
        if name != "facts.yaml":
            continue
        if subpolicy := tree.parts.get(folder) if folder else tree:
            yield from _check_file(file, subpolicy)


def _check_file(file: RuleFile, tree: PolicyTree) -> Iterator[Problem]:
    for kind, api_types in find_api_types(tree.fact_schema).items():
        for field in tree.fact_schema.kinds[kind].fields.values():
            if field.place.file != file.name or not field.path or field.path[0] in _OWN_STEPS:
                continue
            if field.path[-1].startswith(UNKNOWN):  # podlaw's note about what a typed message lacks
                continue
            if wrong := _find_wrong_step(api_types, field.path):
                node = _find_path_node(file, unqualified(kind), unqualified(field.name))
                step = field.path[wrong.position]
                place = _locate_step(node, field.path, wrong.position) or field.place
                yield place.problem(f"hint: Kubernetes has no field `{step}` here", wrong.advice, written=step)


def _find_wrong_step(api_types: set[str], path: tuple[str, ...]) -> _WrongStep | None:
    """Follow a path through the types of Kubernetes' API that its kind describes."""
    for position, step in enumerate(path):
        reached = follow(api_types, path[:position])
        known = list_steps(reached)
        if step not in known:
            if meant := [name for name in known if is_one_typo_apart(step.lower(), name.lower())]:
                return _WrongStep(position, f"did you mean `{meant[0]}`?")
            if are_complete(reached):
                return _WrongStep(position, suggest_step(api_types, path[:position], step))
            return None

        types = [fields_of(api_type)[step].type for api_type in sorted(reached) if step in fields_of(api_type)]
        if types and not any(type_.kind for type_ in types):
            return _check_end(types[0], path, position)
    return None


def _check_end(type_: Type, path: tuple[str, ...], position: int) -> _WrongStep | None:
    """Check the steps after one that is no object. Only a map allows a further step, its key."""
    remaining = path[position + 1 :]
    if not remaining or (entry_of(type_) and len(remaining) == 1):
        return None
    if entry_of(type_):
        steps = ", ".join((*path[: position + 1], ".".join(remaining)))
        return _WrongStep(position + 2, f"for a key with a dot, write the path as a list: `[{steps}]`")
    if type_.of:
        return _WrongStep(position + 1, f"a path cannot lead through a list: declare `{path[position]}` as a list")
    return _WrongStep(position + 1, f"end the path at `{path[position]}`")


def _find_path_node(file: RuleFile, kind: str, field: str) -> Node | None:
    node, _ = read_file(file)
    for key in ("kinds", kind, "fields", field, "path"):
        node = as_mapping(node).get(key)
    return node


def _locate_step(node: Node | None, path: tuple[str, ...], position: int) -> Place | None:
    """Return the place of a step. A path is written as a text with dots, or as a list of steps."""
    if isinstance(node, Text):
        return node.at(sum(len(step) + 1 for step in path[:position]))
    steps = as_items(node)
    return steps[position].place if steps else None
