"""Lists the fields that a policy's own rules read, which replay compares with what a log has masked.

For example, a house rule that looks up the label ``team`` of a Pod gives a ``FieldRead`` for the Pod's labels, whose
use has that one entry. Replay can then trust a log that has masked only other labels.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache
from typing import Final, NamedTuple

from podlaw.engine import Policy
from podlaw.engine.syntax.field_paths import FieldAtPath, list_field_paths
from podlaw.engine.syntax.types import TEXT, innermost
from podlaw.engine.value_reads import RuleUses, Use, find_uses
from podlaw.v1 import policy_pb2 as pb


class _Condition(NamedTuple):
    """The requests for which a rule runs."""

    operations: tuple[str, ...]
    needed_inputs: tuple[str, ...]


_ALWAYS: Final = _Condition(operations=(), needed_inputs=())


def field_reads_message(policy: Policy, minor: str) -> pb.FieldReads:
    """Return the fields for a Kubernetes version; none for the shipped rules, or a version that the policy lacks."""
    return _analyse(policy, minor) if _has_own_rules(policy, minor) else pb.FieldReads()


def field_reads_by_rule(policy: Policy, minor: str) -> list[tuple[str, pb.FieldReads]]:
    """Return the name of each own rule about admission, with the fields that its decision depends on."""
    if not _has_own_rules(policy, minor):
        return []
    declared_fields = list_field_paths(policy.outline.fact_schema)
    reads = []
    for rule in find_uses(policy, minor, with_wording=False):
        if used := [declared for declared in declared_fields if declared.name in rule.uses]:
            reads.append((rule.finding, pb.FieldReads(fields=_describe_fields(used, [rule], is_about_node=False))))
    return reads


def _has_own_rules(policy: Policy, minor: str) -> bool:
    files = policy.rules.files
    is_shipped = files is not None and files.is_shipped
    return not is_shipped and minor in policy.minors


@cache
def _analyse(policy: Policy, minor: str) -> pb.FieldReads:
    fields = list(_list_fields(policy, minor, is_about_node=False))
    if "node" in policy.parts:
        fields += _list_fields(policy.parts["node"], minor, is_about_node=True)
    return pb.FieldReads(fields=fields)


def _list_fields(policy: Policy, minor: str, *, is_about_node: bool) -> Iterator[pb.FieldRead]:
    fields = list_field_paths(policy.outline.fact_schema)
    return _describe_fields(fields, find_uses(policy, minor), is_about_node=is_about_node)


def _describe_fields(
    fields: Sequence[FieldAtPath], rules: Sequence[RuleUses], *, is_about_node: bool
) -> Iterator[pb.FieldRead]:
    for declared in fields:
        type_ = declared.field.type
        holds_objects = bool(innermost(type_).kind)
        if holds_objects:  # their own fields are listed instead
            continue

        uses = _merge_uses(declared, rules, is_about_node=is_about_node)
        holds_texts = TEXT in (type_, type_.of, type_.entry)  # a text, a list of texts, or a map of texts
        if uses or not holds_texts:
            yield pb.FieldRead(
                input=declared.input, path=declared.path, about_node=is_about_node, holds_texts=holds_texts, uses=uses
            )


def _merge_uses(declared: FieldAtPath, rules: Sequence[RuleUses], *, is_about_node: bool) -> list[pb.FieldUse]:
    """Return one use for all rules that run for the same requests."""
    merged: dict[_Condition, Use] = defaultdict(Use)
    for rule in rules:
        use = rule.uses.get(declared.name)
        if use is None:
            continue
        if is_about_node:  # these rules get the Pod of the request under several names, whatever the operation
            total = merged[_ALWAYS]
        elif _can_reach(rule, declared.input):
            total = merged[_Condition(tuple(sorted(rule.operations)), tuple(sorted(rule.needed_inputs)))]
        else:
            continue
        total.needs_whole_value |= use.needs_whole_value
        total.entries |= use.entries

    return [
        pb.FieldUse(operations=operations, needs=needs, whole_value=use.needs_whole_value, entries=sorted(use.entries))
        for (operations, needs), use in merged.items()
    ]


def _can_reach(rule: RuleUses, input_name: str) -> bool:
    """Whether a rule reads an input, or reads notes, into which an earlier rule may have copied from any input."""
    return ("input", input_name) in rule.reads or any(kind == "notes" for kind, _ in rule.reads)
