"""Finds what an example gives, but no rule can read: usually a field at the wrong path."""

from podlaw.authoring.testing.unknown_names import SchemaCursor
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.yaml_nodes import Mapping


def hint(fact_schema: FactSchema, given: Mapping) -> str:
    """Return a hint about the first field that no rule can read, "" if there is none."""
    # Only the keys directly under each entry of `given` are checked.
    for key, node in given.entries:
        name, *steps = fact_schema.shorthands.get(key.value) or key.value.split(".")
        if name not in fact_schema.inputs or not isinstance(node, Mapping):
            continue
        for child in node.keys():  # noqa: SIM118 - it is no dictionary
            if not SchemaCursor(fact_schema, fact_schema.inputs[name].type).is_read((*steps, child)):
                return f"no rule reads `{'.'.join((name, *steps, child))}`: {_advise(fact_schema, key.value, child)}"
    return ""


def _advise(fact_schema: FactSchema, key: str, child: str) -> str:
    """Say where a field belongs. Under a shorthand such as `container`, authors expect that of the whole container."""
    if path := fact_schema.shorthands.get(key):
        name, *steps = path
        if steps and SchemaCursor(fact_schema, fact_schema.inputs[name].type).is_read((*steps[:-1], child)):
            return (
                f"`{key}` stands for `{'.'.join(path)}`, so write `{'.'.join(path[:-1])}: {{{child}: ...}}` beside it"
            )
    return "objects are written as in Kubernetes, with `metadata` and `spec`"
