"""Finds paths in ``facts.yaml`` that are one typo away from a field of Kubernetes, and so never have a value.

For example, a field of the kind Pod with ``path: spec.hostNetwrok`` gets the hint "did you mean `hostNetwork`?".
A name that is further away gets no hint, because it may be a field of a later version of Kubernetes.
"""

from collections.abc import Iterator
from typing import Final, NamedTuple

from podlaw.authoring.api_fields import fields_of
from podlaw.engine import Policy, Problem
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.rule_files import RuleFile
from podlaw.engine.syntax.types import innermost
from podlaw.engine.syntax.yaml_nodes import Node, Text, read
from podlaw.engine.values.own_names import unqualified

_API_TYPE_BY_KIND: Final = {"Pod": "Pod", "Object": "Workload", "Template": "Template"}
"""Where the search begins, besides the metadata of each input. The other kinds are reached through fields."""


class _Typo(NamedTuple):
    """A misspelt step in the path of a declared field."""

    kind: str
    field: str
    written: str
    meant: str


def path_hints(policy: Policy) -> Iterator[Problem]:
    """Yield a hint for each such path in the folder's own files."""
    tree = policy.rules.tree
    for file in policy.rules.files.files if policy.rules.files else ():
        folder, _, name = file.path.rpartition("/")
        if name != "facts.yaml":
            continue
        if subpolicy := tree.parts.get(folder) if folder else tree:
            for typo in _find_typos(subpolicy.fact_schema):
                yield from _describe(typo, file)


def _find_typos(schema: FactSchema) -> set[_Typo]:
    roots = {innermost(declared.type).name: "Object" for declared in schema.inputs.values()} | _API_TYPE_BY_KIND
    return {typo for kind, api_type in roots.items() for typo in _check_kind(schema, kind, api_type)}


def _check_kind(schema: FactSchema, kind: str, api_type: str) -> Iterator[_Typo]:
    """Follow the paths of a kind's fields through the type of Kubernetes' API that the kind describes."""
    if kind not in schema.kinds or not api_type:
        return
    for field in schema.kinds[kind].fields.values():
        reached_type = api_type
        for step in field.path:
            known = fields_of(reached_type)
            if step not in known:
                meant = [name for name in known if _is_one_typo_away(step.lower(), name.lower())]
                if meant:
                    yield _Typo(unqualified(kind), unqualified(field.name), step, meant[0])
            reached_type = known.get(step, "")
        if field.path:
            yield from _check_kind(schema, innermost(field.type).name, reached_type)


def _is_one_typo_away(written: str, name: str) -> bool:
    """Whether at most one letter is wrong, missing or added, or two neighbouring letters are swapped."""
    while written and name and written[0] == name[0]:
        written, name = written[1:], name[1:]
    is_swapped = written[:2] == name[:2][::-1] and written[2:] == name[2:]
    return is_swapped or written[1:] in (name, name[1:]) or written == name[1:]


def _describe(typo: _Typo, file: RuleFile) -> Iterator[Problem]:
    """Yield the hint if the field is declared in this file, and not in a folder that it extends."""
    reader = Reader()
    node: Node | None = read(file.data, file.name)[0] if isinstance(file.data, bytes) else None
    for key in ("kinds", typo.kind, "fields", typo.field, "path"):
        node = reader.mapping(node).get(key)

    for text in reader.items(node) or (node,):  # a path is a text with dots, or a list of steps
        if isinstance(text, Text) and typo.written in text.value.split("."):
            offset = f".{text.value}.".index(f".{typo.written}.")
            message = f"hint: Kubernetes has no field `{typo.written}` here"
            yield text.at(offset).problem(message, f"did you mean `{typo.meant}`?", written=typo.written)
