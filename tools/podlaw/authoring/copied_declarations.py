"""Lets ``rules diff`` tell what an author has edited in the copy of a rule file from what only came along with it.

Suppose that an author copies a shipped file with the definitions ``a``, ``b`` and ``c``, and edits ``a``. A later
release of podlaw changes ``b``. Compared with the shipped rules:

- ``a`` is *edited*. The loader calls the copy ``own__a``, but it is compared with ``a``.
- ``b`` is *outdated*. It differs too, but the author has not changed it.
- ``c`` equals its original, so the copy is left out.
"""

from collections.abc import Iterable
from dataclasses import replace

from podlaw.authoring.declarations import Declaration, list_declarations
from podlaw.engine.copies.comparison import CopiedDeclaration, list_copies
from podlaw.engine.copies.edits import list_edits
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.rule_tree import Rule
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.own_names import as_written


def index_declarations(tree: PolicyTree) -> dict[str, Declaration]:
    """Return all declarations by name. A copy stands in for its original, if the two differ."""
    copies = {(copy.file, _name_copy(copy)): copy for copy in list_copies(tree)}
    by_name: dict[str, Declaration] = {}
    for declaration in list_declarations(_restore_unedited_rules(tree, copies.values())):
        written_name = as_written(declaration.name)
        copy = copies.get((declaration.place.file, written_name))
        # If the folder also has the definition under `replace`, its edited copy is a second change.
        if copy is None or (copy.edited_minors and copy.name in tree.replacements):
            # A copy from an earlier release can come before its original, which must not overwrite it.
            by_name.setdefault(declaration.name, declaration)
        elif copy.is_outdated:
            by_name[written_name] = replace(declaration, is_copy=True, outdated_file=copy.rule_set)
        elif copy.edited_minors:
            by_name[written_name] = replace(declaration, is_copy=True)
    return by_name


def _restore_unedited_rules(tree: PolicyTree, copies: Iterable[CopiedDeclaration]) -> PolicyTree:
    """Put the originals in the place of unedited rules, to which the loader may have added empty fields."""
    originals: dict[Place, Rule] = {}
    for copy in copies:
        if not copy.edited_minors and not copy.is_outdated:
            pairs = zip(copy.variants, copy.originals, strict=False)
            originals |= {variant.place: original for variant, original in pairs if isinstance(original, Rule)}

    rule_sets = {}
    for name, rule_set in tree.rule_sets.items():
        rule_sets[name] = replace(rule_set, rules=tuple(originals.get(rule.place, rule) for rule in rule_set.rules))
    return replace(tree, rule_sets=rule_sets)


def is_as_shipped(tree: PolicyTree, name: str, declaration: Declaration | None) -> bool:
    """Whether a policy has neither written nor switched off a declaration. It is None if the policy lacks it."""
    if any(rule.name == name and not rule.originals for rule in tree.switched_off):
        return False
    if declaration is None:
        return True
    return not tree.is_added(declaration.place.file) and declaration.place not in tree.unshipped


def describe_edit_caveats(old: PolicyTree, new: PolicyTree) -> dict[str, str]:
    """Return where each edit in a copied file applies, such as "only in Kubernetes 1.38", by declaration.

    Declarations that the old policy has edited too are left out.
    """
    edited_before = {copy.name for copy in list_copies(old) if copy.edited_minors}
    copies = [copy for copy in list_copies(new) if copy.name not in edited_before]
    return {_name_copy(edit.declaration): edit.describe_caveats(new) for edit in list_edits(new, copies)}


def _name_copy(copy: CopiedDeclaration) -> str:
    """Return the name that the original of a copy has as a :class:`Declaration`."""
    if copy.is_rule:
        return copy.name
    return f"table {copy.name}" if isinstance(copy.variants[0], Table) else f"definition {copy.name}"
