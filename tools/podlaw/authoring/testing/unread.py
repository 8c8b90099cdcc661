"""Finds what an example gives, but no rule can read: usually a field at the wrong path."""

from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.types import Type
from podlaw.engine.syntax.yaml_nodes import Mapping


def hint(fact_schema: FactSchema, given: Mapping) -> str:
    """Return a hint about the first field that no rule can read, "" if there is none."""
    # Only the keys directly under each entry of `given` are checked.
    for key, node in given.entries:
        name, *steps = fact_schema.shorthands.get(key.value) or key.value.split(".")
        if name not in fact_schema.inputs or not isinstance(node, Mapping):
            continue
        for child in node.keys():  # noqa: SIM118 - it is no dictionary
            if not _is_read(fact_schema, fact_schema.inputs[name].type, (*steps, child)):
                return f"no rule reads `{'.'.join((name, *steps, child))}`: {_advise(fact_schema, key.value, child)}"
    return ""


def _advise(fact_schema: FactSchema, key: str, child: str) -> str:
    """Say where a field belongs. Under a shorthand such as `container`, authors expect that of the whole container."""
    if path := fact_schema.shorthands.get(key):
        name, *steps = path
        if steps and _is_read(fact_schema, fact_schema.inputs[name].type, (*steps[:-1], child)):
            return (
                f"`{key}` stands for `{'.'.join(path)}`, so write `{'.'.join(path[:-1])}: {{{child}: ...}}` beside it"
            )
    return "objects are written as in Kubernetes, with `metadata` and `spec`"


def _is_read(fact_schema: FactSchema, type_: Type, path: tuple[str, ...]) -> bool:
    """Whether a path within a value of this type leads to a declared field, towards one, or into one."""
    if path and type_.of is not None:
        return _is_read(fact_schema, type_.of, path[1:])  # skip the index into a list
    if not path or not type_.kind:
        return True

    # One path must start with the other. A field that is read as `names` sees only keys, so it does not count.
    return any(
        field.path[: len(path)] == path[: len(field.path)]
        and _is_read(fact_schema, field.type, path[len(field.path) :])
        for field in fact_schema.kinds[type_.name].fields.values()
        if field.path and "names" not in field.reading
    )
