"""Lists the replacements of a folder, and finds those that switch rules off.

A rule does not run without each input that it reads, even through a definition. So if a replacement of ``appliesTo``
reads ``oldPod``, no LimitRange applies to a new Pod.
"""

from collections.abc import Iterator

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.replacement_reads import Replacement, find_replacements
from podlaw.engine.checker.rules import RuleChecker
from podlaw.engine.compiler import Lowered, lower_needed, lower_policy
from podlaw.engine.errors import Place, Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.minors import distinct, unlike
from podlaw.engine.syntax.rule_tree import definitions_in


def list_replacements(tree: PolicyTree) -> Iterator[Replacement]:
    """Yield the replacements of a policy or subpolicy for all Kubernetes versions, without their users."""
    if not tree.replacements:
        return
    for minor in distinct(tree.policy.minors, definitions_in(tree.visible_rule_sets)):
        lowered = lower_policy(tree.with_rules(()), minor, definitions=sorted(tree.replacements))
        yield from find_replacements(lowered.checker, ())


def find_disabling_replacements(main: PolicyTree) -> list[Problem]:
    """Return a problem for each input that a replacement needs, and without which one of its users used to run."""
    problems: dict[tuple[object, str], Problem] = {}
    for tree in (main, *main.parts.values()):
        if not any(replacement.needs for replacement in list_replacements(tree)):
            continue  # this saves lowering all rules
        for minor in unlike(tree.policy.minors, tree.visible_rule_sets):
            for replacement, name, rule in _find_disabled_rules(tree, minor, is_subpolicy=tree is not main):
                problems.setdefault((replacement.definition.place, name), _describe(replacement, name, rule))
    return sorted(problems.values())


def _find_disabled_rules(
    tree: PolicyTree, minor: str, *, is_subpolicy: bool
) -> Iterator[tuple[Replacement, str, CheckedRule]]:
    """Yield each replacement with the name of an input that it needs, and a rule that no longer runs without it."""
    lowered = lower_needed(tree, minor, None, "")
    guaranteed = _find_guaranteed_inputs(lowered, is_subpolicy=is_subpolicy)
    for replacement in find_replacements(lowered.checker, lowered.rules):
        deciding_first = sorted(replacement.users, key=lambda rule: not rule.added_reads)
        for rule in deciding_first:
            for name in replacement.needs - guaranteed[rule.rule.place]:
                yield replacement, name, rule


def _find_guaranteed_inputs(lowered: Lowered, *, is_subpolicy: bool) -> dict[Place, set[str]]:
    """Return the inputs that a request had whenever a rule took effect without the replacements, by its place.

    Notes pass inputs on. If every rule that leaves a note needs ``oldPod``, so does a rule that loops over these notes.
    """
    originals = RuleChecker(lowered.checker, use_originals=True)
    by_rule = {}
    by_note: dict[str, set[str]] = {}
    for rule in lowered.rules:
        inputs = _find_required_inputs(lowered.tree, rule.stage, is_subpolicy=is_subpolicy)
        inputs |= originals.with_accesses(rule).shape.inputs
        for binding in rule.shape.bindings:
            if binding.source.operation == "notes":
                inputs |= by_note.get(binding.source.data, set())
        for kind, name in rule.writes:
            if kind == "notes":
                by_note[name] = inputs & by_note.get(name, inputs)
        by_rule[rule.rule.place] = inputs
    return by_rule


def _find_required_inputs(tree: PolicyTree, stage_name: str, *, is_subpolicy: bool) -> set[str]:
    """Return the inputs that every request for a stage must have. Only questions require any."""
    is_for_questions = any(stage.for_questions for stage in tree.policy.stages if stage.name == stage_name)
    needs = [set(question.needs) for question in tree.policy.questions if stage_name in question.stages]
    if needs and (is_subpolicy or is_for_questions):
        return set.intersection(*needs)
    return set()


def _describe(replacement: Replacement, name: str, rule: CheckedRule) -> Problem:
    message = (
        f"this replacement of `{replacement.name}` reads `{name}`, so in a request without one, "
        f"it switches off every rule that uses it, such as {rule.rule.finding(rule.rule_set.name)}"
    )
    hint = f"remove `{name}` from it and its helpers, and read it only in a separate rule: see docs/extending.md"
    return replacement.definition.place.problem(message, hint)
