"""Lets ``rules diff`` tell what an author has edited in the copy of a rule file from what only came along with it.

Suppose that an author copies a shipped file with the definitions ``a``, ``b`` and ``c``, and edits ``a``. A later
release of podlaw changes ``b``. Compared with the shipped rules:

- ``a`` is *edited*. The loader calls the copy ``own__a``, but it is compared with ``a``.
- ``b`` is *outdated*. It differs too, but the author has not changed it.
- ``c`` is *identical* to its original, so the copy is left out.
"""

from collections.abc import Iterable
from dataclasses import replace

from podlaw.authoring.diff.declarations import Declaration, list_declarations
from podlaw.engine.copies.comparison import CopiedDeclaration, list_copies
from podlaw.engine.copies.edits import list_edits
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.rule_tree import Rule
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.own_names import as_written


def index_declarations(tree: PolicyTree) -> dict[str, Declaration]:
    """Return all declarations by name. A copy stands in for its original, if the two differ."""
    copies = {(copy.file, _original_name(copy)): copy for copy in list_copies(tree)}
    restored_tree = _restore_identical_rules(tree, copies.values())

    by_name: dict[str, Declaration] = {}
    for declaration in list_declarations(restored_tree):
        original_name = as_written(declaration.name)  # "definition a" for "definition own__a"
        copy = copies.get((declaration.place.file, original_name))
        if copy is None:
            # A copy from an earlier release can come before its original, which must not overwrite it.
            by_name.setdefault(declaration.name, declaration)
        elif copy.is_outdated:
            by_name[original_name] = replace(declaration, is_copy=True, outdated_file=copy.rule_set)
        elif not copy.edited_minors:
            continue  # the original is listed instead
        elif copy.name in tree.replacements:
            # The folder also has the definition under `replace`, so the edited copy is a second, separate change.
            by_name.setdefault(declaration.name, declaration)
        else:
            by_name[original_name] = replace(declaration, is_copy=True)
    return by_name


def _restore_identical_rules(tree: PolicyTree, copies: Iterable[CopiedDeclaration]) -> PolicyTree:
    """Swap identical copies of rules for their originals, because the loader may have added empty fields to them."""
    identical = [copy for copy in copies if not copy.is_outdated and not copy.edited_minors]
    originals: dict[Place, Rule] = {}
    for copy in identical:
        # A rule has one variant for each range of Kubernetes versions.
        for variant, original in zip(copy.variants, copy.originals, strict=False):
            if isinstance(original, Rule):
                originals[variant.place] = original

    rule_sets = {}
    for name, rule_set in tree.rule_sets.items():
        rule_sets[name] = replace(rule_set, rules=tuple(originals.get(rule.place, rule) for rule in rule_set.rules))
    return replace(tree, rule_sets=rule_sets)


def is_as_shipped(tree: PolicyTree, name: str, declaration: Declaration | None) -> bool:
    """Whether the author has left a declaration alone. ``declaration`` is None if the policy lacks it."""
    # An entry with originals is a replaced rule, which is judged below by where it is written.
    switched_off = {rule.name for rule in tree.switched_off if not rule.originals}
    if name in switched_off:
        return False
    return declaration is None or not _is_written_by_author(tree, declaration.place)


def _is_written_by_author(tree: PolicyTree, place: Place) -> bool:
    """Whether a declaration is in a folder that extends the policy, or is the author's own in a full copy of it."""
    return tree.is_added(place.file) or place in tree.unshipped


def describe_edit_caveats(old: PolicyTree, new: PolicyTree) -> dict[str, str]:
    """Return where each edit in a copied file applies, such as "only in Kubernetes 1.38", by declaration.

    Declarations that the old policy has edited too are left out.
    """
    edited_before = {copy.name for copy in list_copies(old) if copy.edited_minors}
    copies = [copy for copy in list_copies(new) if copy.name not in edited_before]
    return {_original_name(edit.declaration): edit.describe_caveats(new) for edit in list_edits(new, copies)}


def _original_name(copy: CopiedDeclaration) -> str:
    """Return the name that the original of a copy has as a :class:`Declaration`."""
    if copy.is_rule:
        return copy.name
    return f"table {copy.name}" if isinstance(copy.variants[0], Table) else f"definition {copy.name}"
