"""Finds the fields that a rule reads, but that never have a value, because their declaration lacks ``path``."""

from collections.abc import Iterator

from podlaw.engine.compiler import SoundPolicy
from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.shipped_facts import shipped_facts
from podlaw.engine.syntax.facts import Field
from podlaw.engine.syntax.field_paths import FieldName, list_field_paths
from podlaw.engine.syntax.types import innermost
from podlaw.engine.values.own_names import unqualified


def find_pathless_fields(tree: PolicyTree) -> dict[FieldName, Field]:
    """Return the fields without a path that an author has declared within the inputs of a policy or subpolicy."""
    schema = tree.fact_schema
    input_types = [declared.type for declared in schema.inputs.values()]
    input_types += [declared.field.type for declared in list_field_paths(schema)]
    fields = {}
    for kind in {type_.name for type_ in map(innermost, input_types) if type_.kind}:
        for field in schema.kinds[kind].fields.values():
            if not field.path and not field.set_to and _is_by_author(kind, field, tree):
                fields[kind, field.name] = field
    return fields


def _is_by_author(kind: str, field: Field, tree: PolicyTree) -> bool:
    if tree.has_shipped_root:
        return tree.is_added(field.place.file)
    return not any(kind in schema.kinds and field.name in schema.kinds[kind].fields for schema in shipped_facts())


def warn_of_reads(policy: SoundPolicy) -> Iterator[Problem]:
    """Yield a warning for each such field that a rule reads."""
    # A rule that copies a whole object, or fills the field, counts as reading it and as writing it.
    read = {name for reads, writes in policy.touched.values() for name in reads - writes}
    for (kind, name), field in find_pathless_fields(policy.digests.tree).items():
        if (kind, name) in read:
            message = f"a rule reads `{unqualified(name)}`, which has no `path`, so no {kind} of a request has a value"
            yield field.place.problem(message, "add its place in the manifest, as in `path: spec.hostPID`")
