"""Finds what differs between two policies, and which rules each difference can affect.

For example, an author edits a definition that two rules use, and the message of the first rule. That gives two changes.
The first rule is a change of its own, so the change of the definition lists only the second rule as affected.

In the copy of a rule file, what the author has edited is told from what only came along with it. Suppose that an author
copies a shipped file with the definitions ``a``, ``b`` and ``c``, and edits ``a``. A later release of podlaw changes
``b``. Compared with the shipped rules:

- ``a`` is *edited*. The loader calls the copy ``own__a``, but it is compared with ``a``.
- ``b`` is *outdated*. It differs too, but the author has not changed it.
- ``c`` is *identical* to its original, so the copy is left out.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from podlaw.authoring.diff.declarations import Declaration, list_declarations
from podlaw.engine.checker.dependencies import DefinitionIndex, words_in
from podlaw.engine.copies.comparison import CopiedDeclaration, list_copies
from podlaw.engine.copies.edits import list_edits
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.rule_tree import Rule, RuleSet, definitions_in
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.grouping import grouped
from podlaw.engine.values.own_names import as_written
from podlaw.engine.values.records import Record


class RuleChange(Record, frozen=True):
    """A declaration that differs. ``before`` and ``now`` are its lines in the two policies."""

    name: str
    kind: str
    """One of "added", "changed", "removed" and "switched off"."""
    place: Place
    before: tuple[str, ...]
    now: tuple[str, ...]
    rules: frozenset[str]
    """The rules whose results may change, by the names of their findings."""
    remark: str = ""
    """What the lines do not show about a copied file, such as "only in Kubernetes 1.38"."""


class _Difference(Record, frozen=True):
    """The two versions of a declaration. One is None if only the other policy has it."""

    name: str
    before: Declaration | None
    now: Declaration | None

    @property
    def versions(self) -> list[Declaration]:
        return [version for version in (self.before, self.now) if version is not None]

    @property
    def latest(self) -> Declaration:
        return self.versions[-1]


def rule_changes(old: PolicyTree, new: PolicyTree) -> list[RuleChange]:
    """Return the author's edits in the order of the policies, then outdated copies of files, then changes of order.

    The edits come first because, where several changes could explain an answer, the first is blamed.
    """
    edits = []
    outdated = []
    for difference in _list_differences(old, new):
        if file := _find_outdated_file(difference, old, new):
            outdated.append((file, difference))
        else:
            edits.append(difference)

    users = _index_users(old, new, without={edit.name for edit in edits})
    return [
        *_describe_edits(edits, users, old, new),
        *_describe_outdated_files(outdated, users),
        *_find_reorderings(old, new),
    ]


def _list_differences(old: PolicyTree, new: PolicyTree) -> Iterator[_Difference]:
    old_declarations = _index_declarations(old)
    new_declarations = _index_declarations(new)
    for name in new_declarations | old_declarations:
        before = old_declarations.get(name)
        now = new_declarations.get(name)
        if before is None or now is None or before.content != now.content:
            yield _Difference(name, before, now)


def _find_outdated_file(difference: _Difference, old: PolicyTree, new: PolicyTree) -> RuleSet | None:
    """Return the copied file if one policy has a declaration from an earlier release, and the other as shipped."""
    before, now = difference.before, difference.now
    if before and before.outdated_file and _is_as_shipped(new, difference.name, now):
        return before.outdated_file
    if now and now.outdated_file and _is_as_shipped(old, difference.name, before):
        return now.outdated_file
    return None


def _describe_edits(
    edits: list[_Difference], users: Mapping[str, set[str]], old: PolicyTree, new: PolicyTree
) -> Iterator[RuleChange]:
    caveats = _describe_edit_caveats(old, new)
    for edit in edits:
        yield RuleChange(
            name=edit.name,
            kind=_classify(edit, new),
            place=edit.latest.place,
            before=edit.before.lines if edit.before else (),
            now=edit.now.lines if edit.now else (),
            rules=_find_affected_rules(edit, users),
            remark=caveats.get(edit.name, ""),
        )


def _classify(edit: _Difference, new: PolicyTree) -> str:
    if edit.before is None:
        return "added"
    if edit.now is not None:
        return "changed"
    if any(rule.name == edit.name for rule in new.switched_off):
        return "switched off"
    return "removed"


def _describe_outdated_files(
    outdated: list[tuple[RuleSet, _Difference]], users: Mapping[str, set[str]]
) -> Iterator[RuleChange]:
    """Yield one change for each file. It stands for all that podlaw has changed since the file was copied."""
    for name, of_file in grouped(outdated, key=lambda pair: pair[0].name).items():
        file, _ = of_file[-1]
        remark = f"podlaw has changed it since version {file.version} was copied"
        rules = frozenset(rule for _, difference in of_file for rule in _find_affected_rules(difference, users))
        yield RuleChange(f"rule set {name}", "changed", file.place, before=(), now=(), rules=rules, remark=remark)


def _find_affected_rules(difference: _Difference, users: Mapping[str, set[str]]) -> frozenset[str]:
    """Return the rule that differs, or the rules that use the declaration that differs."""
    if difference.latest.is_rule:
        return frozenset({difference.name})

    if copies := [version for version in difference.versions if version.is_copy]:
        identifiers = {copy.identifier for copy in copies}  # the users of the original are not affected
    elif difference.before and difference.now:
        identifiers = {difference.now.identifier}
    else:
        return frozenset()  # rules that do not differ use nothing that only one policy has
    return frozenset(rule for identifier in identifiers for rule in users.get(identifier, ()))


def _index_users(old: PolicyTree, new: PolicyTree, *, without: set[str]) -> Mapping[str, set[str]]:
    """Return, for each identifier, the rules that use it in either policy, except those in ``without``."""
    users = defaultdict(set)
    for tree in (old, new):
        definitions = DefinitionIndex(definitions_in(tree.visible_rule_sets))
        for source in tree.sources():
            rule_name = source.rule.finding(source.rule_set.name)
            if rule_name not in without:
                for identifier in definitions.follow(words_in(source.rule, source.rule_set.explain)):
                    users[identifier].add(rule_name)
    return users


def _find_reorderings(old: PolicyTree, new: PolicyTree) -> Iterator[RuleChange]:
    """Yield a change if the stages were reordered, and one for each rule set whose rules were."""
    old_stages = [stage.name for stage in old.policy.stages]
    new_stages = [stage.name for stage in new.policy.stages]
    if change := _compare_order("stages", new.policy.stages[0].place, old_stages, new_stages):
        yield change

    for name, rule_set in new.rule_sets.items():
        if name in old.rule_sets:
            old_rules = [rule.finding(name) for rule in old.rule_sets[name].rules]
            new_rules = [rule.finding(name) for rule in rule_set.rules]
            if change := _compare_order(f"rules in {name}", rule_set.place, old_rules, new_rules):
                yield replace(change, rules=frozenset(change.now))


def _compare_order(what: str, place: Place, old_names: list[str], new_names: list[str]) -> RuleChange | None:
    """Return a change if the names that both lists have are in a different order."""
    before = tuple(name for name in old_names if name in new_names)
    now = tuple(name for name in new_names if name in old_names)
    if before == now:
        return None
    return RuleChange(f"order of {what}", "changed", place, before, now, rules=frozenset())


def _index_declarations(tree: PolicyTree) -> dict[str, Declaration]:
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


def _is_as_shipped(tree: PolicyTree, name: str, declaration: Declaration | None) -> bool:
    """Whether the author has left a declaration alone. ``declaration`` is None if the policy lacks it."""
    # An entry with originals is a replaced rule, which is judged below by where it is written.
    switched_off = {rule.name for rule in tree.switched_off if not rule.originals}
    return name not in switched_off and (declaration is None or not _is_written_by_author(tree, declaration.place))


def _is_written_by_author(tree: PolicyTree, place: Place) -> bool:
    """Whether a declaration is in a folder that extends the policy, or is the author's own in a full copy of it."""
    return tree.is_added(place.file) or place in tree.unshipped


def _describe_edit_caveats(old: PolicyTree, new: PolicyTree) -> dict[str, str]:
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
