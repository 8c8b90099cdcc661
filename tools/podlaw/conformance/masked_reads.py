"""Finds the fields of a logged request that a folder's rules read, but whose values the log does not have.

A log masks what the rules that answered cannot read, and in the state of a node it leaves such fields out. Other rules
would take the mask for the value, or the field for absent, so their answer to such a request says nothing.

For example, a log has ``"nodeSelector": {"pool": "masked 1"}``. A rule that reads the entry ``pool`` cannot be
replayed, but one that only asks whether the Pod has a selector can.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import cache, cached_property
from typing import Any, Final

from podlaw.cases.answering.node_facets import NODE_FACETS
from podlaw.cases.answering.whole_call import CALL_FACETS, NODE_OBJECTS
from podlaw.cases.masking import ANY_VALUE, Masking, has_mask
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.replaying import CaseResult, Target, replay_on_service
from podlaw.engine import Policy
from podlaw.engine.policy import shipped_policy
from podlaw.manifests.json_path import at, changed, text_at
from podlaw.manifests.objects.kinds import parent_kinds
from podlaw.manifests.objects.names import controller_references, owner_of
from podlaw.messages.responses.field_reads import field_reads_message
from podlaw.v1 import policy_pb2 as pb

_HOST_NETWORK: Final = ("spec", "hostNetwork")
"""The built-in rules read this field of a node's Pods, but logs up to 0.15.0 left it out."""


def describe_masked(fields: Iterable[str]) -> str:
    """Return why a request is not checked, "" if there are no such fields."""
    names = ", ".join(dict.fromkeys(fields))
    return f"the rules read {names}, which the log has masked" if names else ""


def may_lack_values(case: Case) -> bool:
    """Whether a case has masks, or the logged state of a node."""
    if case.is_shipped:
        return False
    return has_mask(case.input) or any(_drops_unread_fields(case, name) for name in NODE_OBJECTS)


class MaskedReads:
    """Compares what a policy reads with what the lines of a log lack."""

    def __init__(self, reads_for: Callable[[Case], pb.FieldReads], cases: Iterable[Case]) -> None:
        """All ``cases`` together show which fields of a node were logged. They are read several times."""
        self._reads_for = reads_for
        self._cases = cases
        self._log_has_field = cache(self._search_log)

    @classmethod
    def for_policy(cls, policy: Policy, cases: Iterable[Case]) -> MaskedReads:
        """Compare with rules in this process. A line that they answered themselves has all that they read."""

        def reads_for(case: Case) -> pb.FieldReads:
            return pb.FieldReads() if case.policy == policy.digest else field_reads_message(policy, case.kubernetes)

        return cls(reads_for, cases)

    def find_paths(self, case: Case) -> list[str]:
        """Return the paths of the fields, such as ``pod.spec.nodeSelector[pool]``."""
        if not may_lack_values(case):
            return []

        case = _with_masked_owner(case)
        is_about_node = any(facet in NODE_FACETS or facet in CALL_FACETS for facet in case.expect)
        fields = (field for field in self._reads_for(case).fields if is_about_node or not field.about_node)
        return list(dict.fromkeys(name for field in fields for name in self._find_lost_paths(field, case)))

    def find_used_paths(self, case: Case, reads: pb.FieldReads) -> list[str]:
        """Like :meth:`find_paths`, for the ``reads`` of one rule. There are none if it does not run for the case."""
        case = _with_masked_owner(case)
        fields = (field for field in reads.fields if _uses_for(case, field))
        return [name for field in fields for name in self._find_lost_paths(field, case)]

    @cached_property
    def _shipped_masking(self) -> Masking:
        return Masking(shipped_policy())

    def _find_lost_paths(self, field: pb.FieldRead, case: Case) -> Iterator[str]:
        """Yield the path of a field, or those of its entries, if rules need a value that is masked or left out."""
        if field.input not in case.input:
            return
        values = list(_values_at(case.input[field.input], tuple(field.path)))
        masked_values = [value for value in values if has_mask(value)]
        if masked_values and not field.holds_texts:
            yield _spell_path(field)  # a mask cannot even be read as a number
        elif masked_values:
            for use in _uses_for(case, field):
                yield from _name_masked_values(field, masked_values, use)
        elif not values and _uses_for(case, field) and self._may_be_left_out(field, case):
            yield _spell_path(field)

    def _may_be_left_out(self, field: pb.FieldRead, case: Case) -> bool:
        """Whether an absent field may have been in the request. A log keeps all that the built-in rules read."""
        if not _drops_unread_fields(case, field.input):
            return False
        path = tuple(field.path)
        may_be_too_old = path == _HOST_NETWORK and case.policy != shipped_policy().digest
        if self._shipped_masking.can_read(field.input, path) and not may_be_too_old:
            return False
        return not self._log_has_field(case.policy, field.input, path)

    def _search_log(self, digest: str, input_name: str, path: tuple[str, ...]) -> bool:
        """Whether any line from the rules with a digest has a field, which shows that they declared it."""
        inputs = (case.input.get(input_name) for case in self._cases if case.policy == digest)
        return any(not has_mask(value) for given in inputs for value in _values_at(given, path))


def local_target(policy: Policy, cases: Iterable[Case]) -> Target:
    """Return a function that replays one of the cases in this process, unless the rules read a masked value."""
    masked_reads = MaskedReads.for_policy(policy, cases)

    def replay(case: Case, facets: list[str]) -> CaseResult:
        if reason := describe_masked(masked_reads.find_paths(case)):
            return CaseResult(case, facets, unchecked=reason)
        return replay_on_service(case, facets, policy)

    return replay


def _with_masked_owner(case: Case) -> Case:
    """Return a case whose ``owner`` has masks exactly if they hide which workload is the topmost one."""
    pod = case.input.get("pod")
    if "owner" not in case.input and has_mask(at(pod, ("metadata", "ownerReferences"))) and owner_of(pod):
        return replace(case, input=case.input | {"owner": {"kind": ANY_VALUE, "metadata": {"name": ANY_VALUE}}})

    # Logs up to 0.16.0 have masked the references of every owner.
    owner = case.input.get("owner")
    may_have_parent = text_at(owner, "kind") in parent_kinds() and controller_references(owner)
    if at(owner, ("metadata", "ownerReferences")) and not may_have_parent:
        return replace(case, input=changed(case.input, ("owner", "metadata", "ownerReferences"), None))
    return case


def _drops_unread_fields(case: Case, input_name: str) -> bool:
    """Whether an input is the logged state of a node, which lacks the fields that other inputs have masked."""
    return case.is_logged and input_name in NODE_OBJECTS and bool(case.input.get(input_name))


def _uses_for(case: Case, field: pb.FieldRead) -> list[pb.FieldUse]:
    """Return the uses of a field by the rules that can run for a case."""
    uses = (use for use in field.uses if not use.operations or case.operation in use.operations)
    return [use for use in uses if case.input.keys() >= set(use.needs)]  # it has all inputs that they need


def _name_masked_values(field: pb.FieldRead, values: list[Any], use: pb.FieldUse) -> Iterator[str]:
    if use.whole_value:
        yield _spell_path(field)
        return
    for key in use.entries:
        if any(isinstance(value, dict) and has_mask(value.get(key)) for value in values):
            yield f"{_spell_path(field)}[{key}]"


def _values_at(value: Any, path: tuple[str, ...]) -> Iterator[Any]:
    """Yield the values at a path, which leads through each element of a list."""
    if value is None:
        return
    if not path:
        yield value
    elif isinstance(value, list):
        for item in value:
            yield from _values_at(item, path)
    elif isinstance(value, dict):
        yield from _values_at(value.get(path[0]), path[1:])


def _spell_path(field: pb.FieldRead) -> str:
    return ".".join((field.input, *field.path))
