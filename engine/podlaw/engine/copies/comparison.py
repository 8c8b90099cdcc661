"""Tells what an author has edited in the copy of a rule file from what only came along with it.

The merged rules cannot show that: if one definition is edited, the loader renames it in all declarations that use it
(``loading/shadowing.py``). So the files are compared as they were written.

Suppose that a folder copies a file with one rule and two definitions, and edits one definition for Kubernetes 1.38.
That gives three :class:`CopiedDeclaration` objects, of which only one has ``edited_minors``: ``("1.38",)``.
"""

from collections.abc import Iterator, Sequence

from podlaw.engine.checker.dependencies import find_used_words
from podlaw.engine.copies import fingerprints
from podlaw.engine.loading.declarations import list_definitions
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.released_copies import is_released, is_released_name
from podlaw.engine.syntax.rule_tree import Definition, Rule, RuleSet
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.records import Record


class CopiedDeclaration(Record, frozen=True):
    """A rule, definition or table that a folder has copied from a policy that it extends."""

    name: str
    """For a rule, the name of its findings."""
    rule_set: RuleSet
    """The folder's file."""
    variants: Sequence[fingerprints.Declaration]
    """Its text for each range of Kubernetes versions; most have only one."""
    originals: Sequence[fingerprints.Declaration]
    """Empty if only an earlier release had this definition or table."""
    edited_minors: tuple[str, ...]
    """The Kubernetes versions for which the author has changed its text."""
    original_has_changed: bool = False
    """Whether it lacks a change that its original has had since it was copied."""

    @property
    def is_outdated(self) -> bool:
        """Whether it is unedited, but its original has changed."""
        return self.original_has_changed and not self.edited_minors

    @property
    def is_rule(self) -> bool:
        """Whether it is a rule, rather than a definition or table."""
        return isinstance(self.variants[0], Rule)

    @property
    def file(self) -> str:
        """The folder's file, as problems name it."""
        return self.rule_set.place.file


def list_copies(tree: PolicyTree) -> list[CopiedDeclaration]:
    """Return the copied declarations of all folders in the chain, beginning with those of the first folder."""
    declarations = tree.known_copies
    if declarations is None:  # comparing is slow, and a check asks several times
        declarations = _compare_folders(tree)
        object.__setattr__(tree, "known_copies", declarations)
    return list(declarations)


def _compare_folders(tree: PolicyTree) -> list[CopiedDeclaration]:
    subpolicies = tree, *tree.parts.values()
    unmerged_files = {rule_set.place.file for subpolicy in subpolicies for rule_set in subpolicy.rule_sets.values()}
    written = [rule_set for rule_set in tree.written if tree.is_added(rule_set.place.file)]

    # A file that replaces rules is merged into its original. What the other files use was written for them.
    new_rule_sets = [rule_set for rule_set in written if rule_set.place.file in unmerged_files]
    new_rules = [(rule_set.rules, rule_set.explain, tuple(rule_set.replacements)) for rule_set in new_rule_sets]
    own_words = find_used_words(written, *new_rules)

    declarations: list[CopiedDeclaration] = []
    for rule_set in written:
        depth = tree.depth_of(rule_set.place)
        base = [other for other in tree.written if tree.depth_of(other.place) < depth]
        original = next((candidate for candidate in base if candidate.name == rule_set.name), None)
        adds_rules = bool(rule_set.rules) and rule_set.place.file in unmerged_files
        if original and not adds_rules and not rule_set.replacements:
            declarations += _compare_copy(rule_set, original, base, tree.policy.minors)
        else:
            declarations += _compare_namesakes(rule_set, base, own_words, tree.policy.minors)
    return declarations


def _compare_copy(
    copy: RuleSet, original: RuleSet, base: Sequence[RuleSet], minors: Sequence[str]
) -> Iterator[CopiedDeclaration]:
    """Yield the declarations of a file that has the name of an extended rule set, without the author's own helpers."""
    source = fingerprints.find_source(copy, original, minors)
    originals_by_name = fingerprints.group_variants(original)
    for name, variants in fingerprints.group_variants(copy).items():
        originals = originals_by_name.get(name) or _find_namesake(variants[0], base)
        if originals and not _compare_variants(variants, originals, minors):
            yield CopiedDeclaration(name, copy, variants, originals, ())
        elif originals or is_released_name(name):
            edited_minors = fingerprints.find_differing_minors(variants, source, minors)
            has_changed = not (edited_minors and originals) or bool(
                fingerprints.find_differing_minors(originals, source, minors)
            )
            yield CopiedDeclaration(name, copy, variants, originals, edited_minors, has_changed)


def _compare_namesakes(
    rule_set: RuleSet, base: Sequence[RuleSet], own_words: set[str], minors: Sequence[str]
) -> Iterator[CopiedDeclaration]:
    """Yield the definitions and tables of any other file that seem meant to change those of the extended policy."""
    declared = {item.name for _, item in list_definitions([rule_set]) if not is_released(rule_set, item)}
    candidates = declared - own_words
    for name, variants in fingerprints.group_variants(rule_set).items():
        if name in candidates and (originals := _find_namesake(variants[0], base)):
            yield CopiedDeclaration(name, rule_set, variants, originals, _compare_variants(variants, originals, minors))


def _compare_variants(
    variants: Sequence[fingerprints.Declaration], originals: Sequence[fingerprints.Declaration], minors: Sequence[str]
) -> tuple[str, ...]:
    """Return the Kubernetes versions in which two declarations differ."""
    now = fingerprints.digest_by_minor(variants, minors)
    before = fingerprints.digest_by_minor(originals, minors)
    return tuple(minor for minor in minors if now[minor] != before[minor])


def _find_namesake(copy: fingerprints.Declaration, base: Sequence[RuleSet]) -> list[fingerprints.Declaration]:
    """Return the variants of the table, or of the definition with the same parameter types, that has a copy's name."""
    namesakes = [other for _, other in list_definitions(base) if other.name == copy.name and _is_alike(other, copy)]
    if not namesakes:
        return []
    # Several subpolicies can define a name. The subfolder of the copy tells which one is meant.
    nearest = max(namesakes, key=lambda declaration: _get_subfolder(declaration) == _get_subfolder(copy))
    return [declaration for declaration in namesakes if declaration.place.file == nearest.place.file]


def _is_alike(first: fingerprints.Declaration, second: fingerprints.Declaration) -> bool:
    if isinstance(first, Definition) and isinstance(second, Definition):
        return [type_ for _, type_ in first.given] == [type_ for _, type_ in second.given]
    return isinstance(first, Table) and isinstance(second, Table)


def _get_subfolder(declaration: fingerprints.Declaration) -> str:
    return declaration.place.file.split("/")[1]
