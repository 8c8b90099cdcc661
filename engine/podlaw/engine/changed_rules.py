"""Lists what the rules with advice cannot rely on in a folder. They read it as the input ``changedRuleSets``."""

from collections.abc import Iterable, Iterator

from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.loading.digest_format import published_digest
from podlaw.engine.loading.loader import PolicyTree
from podlaw.engine.syntax.effects import Fill, Rank
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.rule_tree import Rule
from podlaw.engine.syntax.types import innermost


def changed_names(tree: PolicyTree, simulations: Iterable[str]) -> list[str]:
    """Return the changes of a folder, sorted.

    - ``SET`` for each changed rule set, with ``SET/RULE`` for each changed rule, or ``SET/*`` if its file is edited.
    - ``house defaults`` if house rules set amounts.
    - ``RULE: KEY`` for each sort key that cannot place a fact which the rules make up; ``RULE: none`` for its ties.
    """
    names = set()
    for name in (name for name in simulations if not _is_repeated(tree, name)):
        rule_set, _, rule_name = name.partition("/")
        names |= {rule_set, f"{rule_set}/{rule_name or '*'}"}
    if any(isinstance(case.effect, Fill) for rule in filter(tree.is_house, tree.rules()) for case in rule.cases):
        names.add("house defaults")
    for part in tree.parts.values():
        for rule in filter(part.is_house, part.rules()):
            names.update(f"{rule.name}: {key}" for key in _unreliable_keys(part, rule))
    return sorted(names)


def _is_repeated(tree: PolicyTree, name: str) -> bool:
    """Whether a replacement equals its original, as most rules of a copied file do."""
    originals = [rule for off in tree.switched_off if off.name == name for rule in off.originals]
    sources = (one for part in (tree, *tree.parts.values()) for one in part.sources())
    rules = (one.rule for one in sources if one.rule.finding(one.rule_set.name) == name)
    return bool(originals) and [*map(_meaning, originals)] == [*map(_meaning, rules)]


def _meaning(rule: Rule) -> str:
    return published_digest(rule, rule.since, rule.until, [(case.since, case.until) for case in rule.cases])


def _unreliable_keys(tree: PolicyTree, rule: Rule) -> Iterator[str]:
    """Yield the sort keys from the first one that reads an added field, which the notes of other rules leave empty."""
    noted = {innermost(note.type).name for note in tree.fact_schema.notes.values()}
    empty = {name for kind, name in tree.added_fields if kind in noted}
    named = [*rule.lets, *((one.name, one.body) for each in tree.visible_rule_sets for one in each.definitions)]

    def words_behind(word: str) -> set[str]:
        return words_in(*(value for name, value in named if name == word))

    for keys in (case.effect.labelled() for case in rule.cases if isinstance(case.effect, Rank)):
        for index, (_, value, _, _) in enumerate(keys):
            if empty.intersection(reached(words_in(value), words_behind)):
                yield from (name or str(key) for _, key, name, _ in keys[index:])
                yield "none"
