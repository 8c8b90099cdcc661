"""Lists what a folder changes in the shipped rules, for the input ``changedRuleSets``.

Some rules give advice that restates another rule set. If a folder changes that set, the advice may be wrong, so those
rules look for its name in this input.

For example, "raise the LimitRange's `max`" may not help a user who has replaced the check of `max`. Unless podlaw tries
a warning's advice before it prints it, the rule should skip the warning for such a user. It must not skip the warning
because of unrelated changes, or a build that should fail on that warning will pass.
"""

from collections.abc import Iterable, Iterator

from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.loading.digest_format import published_digest
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Fill, Rank
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.rule_tree import Rule, definitions_in, group_versions
from podlaw.engine.syntax.types import innermost


def changed_names(tree: PolicyTree, simulations: Iterable[str]) -> list[str]:
    """Return the changes of a folder, sorted. ``simulations`` names the changed rules, definitions or rule sets.

    - ``SET`` for each changed rule set, with ``SET/RULE`` for each changed rule, or ``SET/*`` if its file is edited.
    - ``SET/RULE: off`` for each rule that is switched off, rather than replaced.
    - ``house defaults`` if house rules set amounts.
    - ``RULE: KEY`` for each sort key that :func:`_find_unreliable_keys` finds, and ``RULE: none`` for ties.
    """
    names = set()
    for name in simulations:
        if not _equals_original(tree, name):
            rule_set, _, rule_name = name.partition("/")
            names |= {rule_set, f"{rule_set}/{rule_name or '*'}"}

    names.update(f"{rule.name}: off" for rule in tree.switched_off if rule.replaced_at and not rule.originals)

    house_rules = filter(tree.is_house, tree.rules())
    if any(isinstance(case.effect, Fill) for rule in house_rules for case in rule.cases):
        names.add("house defaults")

    for subpolicy in tree.parts.values():
        for rule in filter(subpolicy.is_house, subpolicy.rules()):
            names.update(f"{rule.name}: {key}" for key in _find_unreliable_keys(subpolicy, rule))
    return sorted(names)


def _equals_original(tree: PolicyTree, name: str) -> bool:
    """Whether a replacement equals its original, as most rules of a copied file do."""
    originals = [rule for replaced in tree.switched_off if replaced.name == name for rule in replaced.originals]
    if not originals:
        return False

    sources = (source for subpolicy in (tree, *tree.parts.values()) for source in subpolicy.sources())
    replacements = [source.rule for source in sources if source.rule.finding(source.rule_set.name) == name]
    return list(map(_digest_rule, originals)) == list(map(_digest_rule, replacements))


def _digest_rule(rule: Rule) -> str:
    return published_digest(rule, rule.since, rule.until, [(case.since, case.until) for case in rule.cases])


def _find_unreliable_keys(tree: PolicyTree, rule: Rule) -> Iterator[str]:
    """Yield the sort keys of a ranking that may be wrong for notes, the facts that other rules create.

    A note lacks the fields that the folder adds to its kind. That spoils a key that reads one, and all keys after it.
    The last key is ``none``, which stands for a tie. So if a ranking sorts by ``priority``, ``team`` and ``usage``, and
    the folder has added ``team``, the result is ``team``, ``usage`` and ``none``.
    """
    noted_kinds = {innermost(note.type).name for note in tree.fact_schema.notes.values()}
    empty_fields = {name for kind, name in tree.added_fields if kind in noted_kinds}
    definitions = group_versions(definitions_in(tree.visible_rule_sets))

    def words_behind(word: str) -> set[str]:
        return words_in(*(value for name, value in rule.lets if name == word), *definitions.get(word, ()))

    for case in rule.cases:
        if not isinstance(case.effect, Rank):
            continue
        is_spoiled = False
        for _direction, expression, name, _wording in case.effect.labelled():
            is_spoiled = is_spoiled or not empty_fields.isdisjoint(reached(words_in(expression), words_behind))
            if is_spoiled:
                yield name or str(expression)
        if is_spoiled:
            yield "none"
