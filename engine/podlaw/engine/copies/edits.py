"""Says how far each edit in a copied file reaches. All reports about such edits take their facts from here."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass

from podlaw.engine.copies.comparison import CopiedPart, list_copied_parts
from podlaw.engine.copies.users import Use, UserIndex
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.minors import covers, in_order


@dataclass(frozen=True, slots=True)
class Edit:
    """An edited part, and the Kubernetes versions in which the edit has an effect."""

    part: CopiedPart
    minors: Collection[str]
    missed: Sequence[Use] = ()
    """Where rules still use the original definition or table."""

    def describe_limits(self, tree: PolicyTree) -> str:
        """Return a phrase such as "only in Kubernetes 1.38"; "" if the edit applies everywhere."""
        if not self.minors:
            return "without effect"
        limits = ["only for the copied rules"] if self.missed else []
        if versions := _describe_minors(tree, self.minors):
            limits.append(versions)
        return " and ".join(limits)


def list_edits(tree: PolicyTree, parts: Sequence[CopiedPart]) -> list[Edit]:
    """Return an edit for each of the copied parts that its author has changed."""
    index = UserIndex(tree)
    edits = []
    for part in parts:
        if not part.edited_minors:
            continue
        if part.is_rule:
            edits.append(Edit(part, part.edited_minors))
            continue

        minors = {use.minor for use in index.find_uses(part.forms[0], part.edited_minors)}
        missed = []
        if part.originals:
            missed = index.find_uses(part.originals[0], part.edited_minors, only_values=_keeps_keys(part))
        edits.append(Edit(part, minors, missed))
    return edits


def _keeps_keys(part: CopiedPart) -> bool:
    copy = part.forms[0]
    original = part.originals[0]
    return isinstance(copy, Table) and isinstance(original, Table) and copy.rows.keys() == original.rows.keys()


def find_unedited_rules(parts: Sequence[CopiedPart]) -> dict[str, CopiedPart]:
    """Return the rules that were copied without a change, by name. In a chain, the last copy is the one that runs."""
    running = {part.name: part for part in parts if part.is_rule}
    return {name: part for name, part in running.items() if not part.edited_minors}


def describe_changes(tree: PolicyTree, parts: Sequence[CopiedPart]) -> dict[str, str]:
    """Return the edits that have an effect, and the replaced definitions, each with a phrase for its limits or ""."""
    limits = {edit.part.name: edit.describe_limits(tree) for edit in list_edits(tree, parts) if edit.minors}

    replaced_minors: dict[str, set[str]] = {}
    for definition in (definition for rule_set in tree.written for definition in rule_set.replacements):
        minors = (minor for minor in tree.policy.minors if covers(definition.since, definition.until, minor))
        replaced_minors.setdefault(definition.name, set()).update(minors)
    return limits | {name: _describe_minors(tree, minors) for name, minors in replaced_minors.items()}


def describe_simulations(tree: PolicyTree, lost_scopes: Mapping[str, str]) -> list[str]:
    """Return what a folder changes in Kubernetes' rules, as text for people.

    :param lost_scopes: all simulations by name, each with where the replaced rule no longer applies.
    """
    parts = list_copied_parts(tree)
    limits = describe_changes(tree, parts)
    limits |= {name: f"not applied {lost}" for name, lost in lost_scopes.items() if lost}

    unedited = find_unedited_rules(parts)
    names = {name for name in lost_scopes if name in limits or name not in unedited}
    names |= {part.name for part in parts if not part.is_rule and part.name in limits}
    texts = [f"{name} ({limits[name]})" if limits.get(name) else name for name in sorted(names)]

    # A copy without edits is still a simulation, because the corrections of later releases do not reach it.
    edited_files = {part.file for part in parts if part.name in names}
    idle = [part for part in unedited.values() if part.name in lost_scopes and part.file not in edited_files]
    return texts + list(_describe_unedited_files([part for part in idle if part.is_outdated or not texts]))


def _describe_unedited_files(parts: Sequence[CopiedPart]) -> Iterator[str]:
    versions = {part.rule_set.name: part.rule_set.version for part in parts}
    for name, version in versions.items():
        yield f"{name} (unedited rules, copied from version {version})"


def _describe_minors(tree: PolicyTree, minors: Collection[str]) -> str:
    if len(minors) == len(tree.policy.minors):
        return ""
    return f"only in Kubernetes {', '.join(in_order(minors))}"
