"""Looks up the paths that examples and tests write in their expectations.

A path may begin with a shorthand, and may call fields by the names that rules use. So both ``container.limits.cpu`` and
``pod.containers.0.limits.cpu`` stand for ``pod.spec.containers.0.resources.limits.cpu``.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from podlaw.engine.syntax.facts import FactSchema, Field, Kind
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.verdict import Verdict


class _FieldMatch(NamedTuple):
    """The field with which a path begins, and the steps after it."""

    field: Field
    remaining: list[str]


def resolve_path(fact_schema: FactSchema, path: str) -> list[str]:
    """Return the keys and list indexes that a written path stands for. Undeclared steps stay as they are."""
    written = path.split(".")
    if written[0] in fact_schema.shorthands:
        start, rest = fact_schema.shorthands[written[0]], written[1:]
        if rest and rest[0] == start[-1] == "resources":  # `container.resources.limits`, as a rule writes it
            rest = rest[1:]
        written = [*start, *rest]
    input_name, *remaining = written
    if input_name not in fact_schema.inputs:
        return written

    steps = [input_name]
    type_ = fact_schema.inputs[input_name].type
    while remaining and (type_.of or type_.kind):
        if type_.of:
            steps.append(remaining.pop(0))  # an index into a list
            type_ = type_.of
        elif match := _match_field(fact_schema.kinds[type_.name], remaining):
            steps += match.field.path
            type_ = match.field.type
            remaining = match.remaining
        else:
            break
    return steps + remaining


def _match_field(kind: Kind, steps: list[str]) -> _FieldMatch | None:
    """Find the field whose path, or else whose name, is at the start of ``steps``."""
    fields = [field for field in kind.fields.values() if field.path and "names" not in field.reading]
    matching_by_path = [field for field in fields if field.path == tuple(steps[: len(field.path)])]
    if matching_by_path:
        longest = max(matching_by_path, key=lambda field: len(field.path))
        return _FieldMatch(longest, steps[len(longest.path) :])

    for field in reversed(fields):
        if unqualified(field.name) == steps[0]:
            return _FieldMatch(field, steps[1:])
    return None


def is_at(fact_schema: FactSchema, target: str, path: str) -> bool:
    """Whether the target of an effect is at a path of an example."""
    dotted_target = target.replace("[", ".").replace("]", "")
    return dotted_target == ".".join(resolve_path(fact_schema, path))


def found_at(fact_schema: FactSchema, verdict: Verdict, place: str) -> Any:
    """Return the value at a path in a verdict's objects, None if absent; the path may begin with a shorthand."""
    steps = resolve_path(fact_schema, place)
    value: Any = verdict.objects
    for depth, step in enumerate(steps):
        if isinstance(value, Mapping):
            dotted_key = ".".join(steps[depth:])  # such as nvidia.com/gpu
            if dotted_key in value:
                return value[dotted_key]
            value = value.get(step)
        elif isinstance(value, list) and step.isdigit() and int(step) < len(value):
            value = value[int(step)]
        else:
            return None
    return value
