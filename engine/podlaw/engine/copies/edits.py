"""Says how far each edit in a copied file reaches. All reports about such edits are based on this.

Suppose that a folder copies a file, and edits the definition `total` for Kubernetes 1.38. A copied rule uses the edited
`total`, but the rule `quota/usage` in another file still uses the original. That gives:

    Edit(declaration=<total>, minors={"1.38"}, missed=[Use(rule="quota/usage", ...)])

The *caveats* of this edit are "only for the copied rules and only in Kubernetes 1.38".
"""

from collections.abc import Collection, Mapping, Sequence

from podlaw.engine.copies.comparison import CopiedDeclaration, list_copies
from podlaw.engine.copies.fingerprints import Declaration
from podlaw.engine.copies.users import Use, UserIndex
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.minors import covers, in_order
from podlaw.engine.values.records import Record


class Edit(Record, frozen=True):
    """An edited declaration, and the Kubernetes versions in which the edit has an effect."""

    declaration: CopiedDeclaration
    minors: Collection[str]
    missed: Sequence[Use] = ()
    """Where rules still use the original definition or table."""

    def describe_caveats(self, tree: PolicyTree) -> str:
        """Return a phrase such as "only in Kubernetes 1.38"; "" if the edit applies everywhere."""
        if not self.minors:
            return "without effect"
        caveats = ["only for the copied rules"] if self.missed else []
        if versions := _describe_minors(tree, self.minors):
            caveats.append(versions)
        return " and ".join(caveats)


def list_edits(tree: PolicyTree, declarations: Sequence[CopiedDeclaration]) -> list[Edit]:
    """Return an edit for each of the copied declarations that its author has changed."""
    index = UserIndex(tree)
    edits = []
    for declaration in declarations:
        if not declaration.edited_minors:
            continue
        if declaration.is_rule:
            edits.append(Edit(declaration, declaration.edited_minors))
            continue

        copy = declaration.variants[0]
        minors = {use.minor for use in index.find_uses(copy, declaration.edited_minors)}
        missed = []
        if declaration.originals:
            original = declaration.originals[0]
            missed = index.find_uses(original, declaration.edited_minors, only_values=_keeps_keys(copy, original))
        edits.append(Edit(declaration, minors, missed))
    return edits


def _keeps_keys(copy: Declaration, original: Declaration) -> bool:
    return isinstance(copy, Table) and isinstance(original, Table) and copy.rows.keys() == original.rows.keys()


def find_unedited_rules(copies: Sequence[CopiedDeclaration]) -> dict[str, CopiedDeclaration]:
    """Return the rules that were copied without a change, by name. In a chain, the last copy is the one that runs."""
    running = {copy.name: copy for copy in copies if copy.is_rule}
    return {name: copy for name, copy in running.items() if not copy.edited_minors}


def describe_changes(tree: PolicyTree, copies: Sequence[CopiedDeclaration]) -> dict[str, str]:
    """Return the edits that have an effect, and the replaced definitions, each with a phrase for its caveats or ""."""
    caveats = {edit.declaration.name: edit.describe_caveats(tree) for edit in list_edits(tree, copies) if edit.minors}

    replaced_minors: dict[str, set[str]] = {}
    for definition in (definition for rule_set in tree.written for definition in rule_set.replacements):
        minors = (minor for minor in tree.policy.minors if covers(definition.since, definition.until, minor))
        replaced_minors.setdefault(definition.name, set()).update(minors)
    return caveats | {name: _describe_minors(tree, minors) for name, minors in replaced_minors.items()}


def describe_simulations(tree: PolicyTree, lost_scopes: Mapping[str, str]) -> list[str]:
    """Return what a folder changes in Kubernetes' rules, as text for people.

    For example, an edited definition can give ``classResources (only for the copied rules)``.

    :param lost_scopes: all simulations by name, each with where the replaced rule no longer applies.
    """
    copies = list_copies(tree)
    caveats = describe_changes(tree, copies)
    caveats |= {name: f"not applied {lost}" for name, lost in lost_scopes.items() if lost}

    unedited = find_unedited_rules(copies)
    names = {name for name in lost_scopes if name in caveats or name not in unedited}
    names |= {copy.name for copy in copies if not copy.is_rule and copy.name in caveats}
    texts = [f"{name} ({caveats[name]})" if caveats.get(name) else name for name in sorted(names)]

    # A copy without edits is still a simulation, because the corrections of later releases do not reach it.
    edited_files = {copy.file for copy in copies if copy.name in names}
    unedited_copies = [copy for copy in unedited.values() if copy.name in lost_scopes and copy.file not in edited_files]
    if texts:  # beside real edits, only those copies are worth naming that already lack a correction
        unedited_copies = [copy for copy in unedited_copies if copy.is_outdated]
    versions = {copy.rule_set.name: copy.rule_set.version for copy in unedited_copies}
    return texts + [f"{name} (unedited rules, copied from version {version})" for name, version in versions.items()]


def _describe_minors(tree: PolicyTree, minors: Collection[str]) -> str:
    if len(minors) == len(tree.policy.minors):
        return ""
    return f"only in Kubernetes {', '.join(in_order(minors))}"
