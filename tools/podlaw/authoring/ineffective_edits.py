"""Finds edits of the extended policy that do nothing, or not what their author expects."""

from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Final

from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.errors import PolicyError, Problem
from podlaw.engine.loading.digest_format import published_digest
from podlaw.engine.loading.loader import PolicyTree
from podlaw.engine.loading.parsed_files import parse_file
from podlaw.engine.loading.replacing import explained_rules
from podlaw.engine.rules import Rules
from podlaw.engine.simulations import gaps_of
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.rule_files import RuleFiles, rule_files
from podlaw.engine.syntax.rule_tree import Definition, Rule, RuleSet

_FULL_COPY: Final = "see `A copy of all rules` in docs/extending.md"


def edit_hints(tree: PolicyTree, files: RuleFiles) -> Iterator[Problem]:
    """Yield the hints about a folder."""
    if not tree.extends:
        return
    extended = {
        rule_set.name: rule_set
        for part in (tree, *tree.parts.values())
        for rule_set in part.rule_sets.values()
        if not tree.is_own(rule_set.place.file)
    }
    # The tree lacks what had no effect, so the files are read as they were written.
    written = [file.rule_set for file in map(parse_file, files.files) if file.rule_set]
    separate = {one.place.file for part in (tree, *tree.parts.values()) for one in part.rule_sets.values()}
    added = [one for one in written if one.place.file in separate]
    for copy in (one for one in written if one.place.file not in separate and one.name in extended):
        yield from _left_out(tree, copy, extended[copy.name])
        yield from _ignored_settings(copy, extended[copy.name])
    yield from _added_twins(tree, added, extended.values())
    yield from _namesakes(tree, written, added)
    yield from _gaps(tree)


def likely_causes(folder: Path) -> list[Problem]:
    """Return the hints about a folder whose rules have errors, since such an edit can be their cause."""
    try:
        files = rule_files(folder)
        return sorted(edit_hints(Rules.of(files).tree, files))
    except PolicyError:  # the files cannot be read
        return []


def _gaps(tree: PolicyTree) -> Iterator[Problem]:
    """Yield a hint for each replacement that applies less often than its original."""
    for gap in gaps_of(tree):
        steps = []
        if gap.operations:
            steps.append(f"add `on: [{', '.join(gap.on)}]`")
        if gap.minors:
            steps.append("copy the original too, with `since` or `until` for these versions")
        yield gap.place.problem(f"hint: neither this rule nor its original applies {gap}", ", and ".join(steps))


def _left_out(tree: PolicyTree, copy: RuleSet, merged: RuleSet) -> Iterator[Problem]:
    """Yield a hint if a file seems to be a whole copy with parts deleted: it repeats a rule unchanged, or has none."""
    originals = {_meaning(rule) for off in tree.switched_off for rule in off.originals}
    if copy.rules and originals.isdisjoint(map(_meaning, explained_rules(copy))):
        return
    if staying := staying_rules(tree, merged):
        message = f"hint: what this file leaves out stays in force: {', '.join(staying)}"
        yield copy.place.problem(message, "to remove a rule, list it under `switch off` in policy.yaml")
    if copy.rules and merged.stop_after and not copy.stop_after:
        yield copy.place.problem("hint: `stop after` stays in force, although this file leaves it out", _FULL_COPY)


def staying_rules(tree: PolicyTree, merged: RuleSet) -> list[str]:
    """Return the names of the rules of a set that the folder neither replaces nor switches off."""
    return list(dict.fromkeys(rule.finding(merged.name) for rule in merged.rules if not tree.is_own(rule.place.file)))


def _ignored_settings(copy: RuleSet, merged: RuleSet) -> Iterator[Problem]:
    for key, written, kept in (
        ("stop after", copy.stop_after, merged.stop_after),
        ("stop after", copy.ends_stage, merged.ends_stage),
        ("begin", copy.only_if_clean, merged.only_if_clean),
    ):
        if written and written != kept:
            yield copy.place.problem(f"hint: `{key}` has no effect in a file that replaces rules", _FULL_COPY)


def _added_twins(tree: PolicyTree, added: list[RuleSet], extended: Iterable[RuleSet]) -> Iterator[Problem]:
    """Yield a hint for each copy of a rule that is in a new rule set; it has kept the name and the source."""
    sets = {
        (rule.name, rule.source): rule_set.name
        for rule_set in extended
        for rule in rule_set.rules
        if rule.source and not tree.is_added(rule.place.file)
    }
    for rule in (rule for rule_set in added for rule in rule_set.rules):
        if name := sets.get((rule.name, rule.source)):
            message = f"hint: this does not replace {rule.finding(name)}, which stays in force"
            yield rule.place.problem(message, f"to replace it, write `ruleset: {name}`, and give the file no stage")


def _namesakes(tree: PolicyTree, written: list[RuleSet], added: list[RuleSet]) -> Iterator[Problem]:
    """Yield a hint for each definition or table that seems meant to change the one of its name.

    One that new rules use has that name by chance.
    """
    of_new_rules = _used(written, *((one.rules, one.explain, tuple(one.replacements)) for one in added))
    for own in written:
        for definition in own.definitions:
            if not definition.replaces and definition.name not in of_new_rules:
                yield from _definition_hint(tree, own, definition)
        for table in (table for table in own.tables if table.name not in of_new_rules):
            old = next(filter(None, (part.tables().get(table.name) for part in (*tree.parts.values(), tree))), None)
            if old is None or tree.is_added(old.place.file) or published_digest(old) == published_digest(table):
                continue
            if _is_still_used(tree, table.name):
                yield table.place.problem(f"hint: the shipped rules keep their own table `{table.name}`", _FULL_COPY)


def _definition_hint(tree: PolicyTree, own: RuleSet, new: Definition) -> Iterator[Problem]:
    originals = [
        (folder, rule_set, old)
        for folder, part in (("", tree), *tree.parts.items())
        for rule_set in part.rule_sets.values()
        for old in rule_set.definitions
        if old.name == new.name and not tree.is_own(old.place.file)
        if rule_set.name == own.name or [*dict(old.given).values()] == [*dict(new.given).values()]
    ]
    if not originals or any(_meaning(old) == _meaning(new) for _, _, old in originals):
        return
    if _is_still_used(tree, new.name):
        beside = [one for one in originals if f"/{one[0]}/" in new.place.file]
        folder, rule_set, old = (beside or originals)[0]
        message = f"hint: the {'extended' if tree.is_added(old.place.file) else 'shipped'} rules keep their own"
        yield new.place.problem(f"{message} `{new.name}`", _how_to_replace(old, rule_set, folder))


def _how_to_replace(old: Definition, rule_set: RuleSet, folder: str) -> str:
    where = f"alone in a file in {folder}/" if folder else "alone in a file"
    if not old.internal_to:
        return f"to change it, move it under `replace`, {where}"
    public = (one for one in rule_set.definitions if not one.internal_to and one.place.file == old.place.file)
    if users := dict.fromkeys(f"`{one.name}`" for one in public if old.name in _used([rule_set], one)):
        return f"it is internal: instead, write {' or '.join(users)} under `replace`, {where}"
    return f"it is internal, so `replace` cannot change it: {_FULL_COPY}"


def _is_still_used(tree: PolicyTree, name: str) -> bool:
    """Whether a word is used by a rule of the extended policy that the folder has left in force."""
    return any(
        name in _used(part.visible_rule_sets, *(rule for rule in part.rules() if not tree.is_own(rule.place.file)))
        for part in (tree, *tree.parts.values())
    )


def _used(rule_sets: Iterable[RuleSet], *users: object) -> set[str]:
    """Return the words in parts of rules, and in the definitions that these lead to."""
    definitions: dict[str, list[Definition]] = {}
    for definition in (one for rule_set in rule_sets for one in rule_set.definitions):
        definitions.setdefault(definition.name, []).append(definition)
    return set(reached(words_in(*users), lambda name: words_in(*definitions.get(name, ()))))


def _meaning(declared: Rule | Definition) -> str:
    return published_digest(declared, declared.since, declared.until)
