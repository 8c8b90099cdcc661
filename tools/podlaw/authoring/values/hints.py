"""Hints about values that are probably mistakes, such as the resource "memroy", or 512m of memory.

:mod:`flow` finds out how a rule uses each written text and amount, and this module judges these uses. A *set* lists the
texts that are valid somewhere, such as the QoS classes. *Lowered* rules are type-checked for one minor version.

Only values that are written literally are judged, not the results of functions.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Final

from podlaw.authoring.hints.default_limits import default_limit_hints
from podlaw.authoring.hints.ephemeral_containers import ephemeral_container_hints
from podlaw.authoring.hints.fallbacks import fallback_hints
from podlaw.authoring.hints.path_reads import path_read_hints
from podlaw.authoring.values.flow import Flow, FlowValue, Uses, WrittenAmount, WrittenText
from podlaw.authoring.values.sets import ValueSets
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.conversion_hints import as_operand
from podlaw.engine.checker.dependencies import DefinitionIndex
from podlaw.engine.checker.units import is_sensible
from podlaw.engine.compiler import Lowered, lower_needed, lower_policy
from podlaw.engine.copies.comparison import list_copies
from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.expression_tree import Tree, expressions, list_nodes
from podlaw.engine.syntax.facts import ValueSet
from podlaw.engine.syntax.minors import distinct
from podlaw.engine.syntax.reader import nearest
from podlaw.engine.syntax.tables import Table
from podlaw.engine.syntax.types import EXACT, INT64

_BRACED: Final = re.compile(r"\{\s*([A-Za-z]\w*(?:\.\w+|\[[^]{}]*\])*)\s*\}")
"""A name or a path in braces, which is what remains of `{{...}}` in a parsed message."""
_BARE_NUMBER: Final = re.compile(r"[0-9.]+")
_FEWEST_BYTES: Final = 2
_MOST_BYTES: Final = 1023
"""A number of bytes in this range probably lacks its unit. 0 and 1 only ask whether there is an amount at all."""
_CONVERSIONS: Final = {INT64: "value({})", EXACT: "amount({})"}
"""How to write a quantity where another type is needed."""


def value_hints(tree: PolicyTree) -> set[Problem]:
    """Return the hints about the house rules of a policy without errors, and of its subpolicies."""
    hints: set[Problem] = set()
    for subpolicy in (tree, *tree.parts.values()):
        for lowered in house_rules_of(subpolicy):
            hints.update(hints_in(lowered))
        if subpolicy.replacements:  # they are checked even if no house rule uses them
            for minor in subpolicy.policy.minors:
                lowered = lower_policy(subpolicy.with_rules(()), minor, definitions=sorted(subpolicy.replacements))
                hints.update(hints_in(lowered))
    return hints


def house_rules_of(tree: PolicyTree) -> Iterator[Lowered]:
    """Yield the checked house rules for each minor version on which they differ.

    :raises PolicyError: if they have errors.
    """
    rules = list(filter(tree.is_house, tree.rules()))
    if not rules:
        return
    cases = [case for rule in rules for case in rule.cases]
    for minor in distinct(tree.policy.minors, (*rules, *cases)):
        yield lower_needed(tree.with_rules(rules), minor, None, "")


def hints_in(lowered: Lowered) -> Iterator[Problem]:
    """Yield the hints about house rules and replacements, for what is written in the folder itself."""
    tree = lowered.tree
    sets = ValueSets(tree)
    rules = [rule for rule in lowered.rules if tree.is_house(rule.rule)]
    all_uses = [Flow(lowered.checker, sets).follow_rule(rule) for rule in rules]
    all_uses += [Flow(lowered.checker, sets).follow_definition(name) for name in tree.replacements]

    definitions = [source for source in lowered.checker.sources.values() if tree.is_added(source.place.file)]
    hints = list(path_read_hints(lowered, rules))
    for rule in rules:
        hints += _check_double_braces(rule)
        hints += ephemeral_container_hints(rule, tree, DefinitionIndex(definitions))
        if tree.adds_to_kubernetes(rule.rule_set, rule.rule):  # Kubernetes' own default can be below the request
            hints += default_limit_hints(rule, lowered.checker)
    written = (*((rule.rule, rule.rule_set.explain) for rule in rules), *definitions)
    hints += fallback_hints(expressions(written, Tree))
    nodes = list_nodes(written)
    copied = {(copy.file, node.word) for copy in list_copies(tree) for node in list_nodes(tuple(copy.originals))}
    for uses in all_uses:
        expected = list(_list_expectations(uses, sets, tree))
        kinds = [text for text, value_set in expected if value_set.name == sets.owner_kinds.name]
        hints += _check_owner_kinds(kinds, nodes, lowered.checker.tables)
        own = [(text, value_set) for text, value_set in expected if (text.place.file, text.text) not in copied]
        hints += _check_set_members(own, sets)
        hints += _check_choices(uses)
        hints += _check_units(uses, sets, tree)
    yield from (hint for hint in hints if tree.is_own(hint.file))


def infer_sets(uses: Uses, sets: ValueSets, tree: PolicyTree) -> dict[FlowValue, ValueSet]:
    """Return the set of each value: a text that is compared with a member of a set is meant to be one, too."""
    inferred: dict[FlowValue, ValueSet] = {}

    def assign(value: FlowValue, value_set: ValueSet) -> None:
        sources = [source for source in value.sources() if source not in inferred]
        # If a shipped text does not fit, it is the guess of the set that is wrong.
        shipped_texts = [written for source in sources for written in source.texts if _is_shipped(written, tree)]
        if all(sets.has(value_set, written.text) for written in shipped_texts):
            for source in sources:
                inferred[source] = source.declared_set or value_set

    for value, value_set in uses.expected:
        assign(value, sets.resources if sets.are_resources(value_set) else value_set)

    # Sets spread along comparisons, until no further value gets one.
    while True:
        count_before = len(inferred)
        for value, other in _in_both_directions(uses.compared):
            if known_set := value.declared_set or inferred.get(value):
                assign(other, known_set)
        if len(inferred) == count_before:
            return inferred


def _is_shipped(written: WrittenText, tree: PolicyTree) -> bool:
    return not tree.is_own(written.place.file) and not tree.is_added(written.place.file)


def _in_both_directions(pairs: list[tuple[FlowValue, FlowValue]]) -> Iterator[tuple[FlowValue, FlowValue]]:
    for left, right in pairs:
        yield left, right
        yield right, left


def _check_set_members(expected: list[tuple[WrittenText, ValueSet]], sets: ValueSets) -> Iterator[Problem]:
    """Yield a hint for each text that is not in the set that it should be in."""
    missing_from: dict[WrittenText, ValueSet] = {}
    for written, value_set in expected:
        if not sets.has(value_set, written.text):
            missing_from.setdefault(written, value_set)

    for written, value_set in missing_from.items():
        correction = _suggest_spelling(written.text, value_set.names)
        if written.is_fallback and not correction:
            continue  # a text such as "none" is outside the set on purpose
        advice = correction or f"such as {', '.join(sets.offered(value_set))}"
        if value_set.name == sets.owner_kinds.name and not correction:
            advice = "write one such as Deployment, or describe a custom kind in your kinds.yaml"
        yield _make_hint(written, f"`{written.text}` is not {value_set.name}", advice)


def _list_expectations(uses: Uses, sets: ValueSets, tree: PolicyTree) -> Iterator[tuple[WrittenText, ValueSet]]:
    """Yield each text with the sets that it should be in, the narrower one first."""
    for value, value_set in uses.expected:
        for written in value.all_texts():
            # A table can serve Pods and claims alike, so only the texts of the rule itself must be in the narrower set.
            if not written.is_in_table and sets.are_resources(value_set):
                yield written, value_set

    for value, value_set in infer_sets(uses, sets, tree).items():
        for written in value.texts:
            yield written, value_set


def _check_choices(uses: Uses) -> Iterator[Problem]:
    """Yield a hint for a misspelt text in a comparison, such as ``tier = "glod"`` in a loop over gold and silver."""
    for choice, other in _in_both_directions(uses.compared):
        if not choice.is_choice or any(source.is_choice for source in other.sources()):
            continue
        possible = {written.text for written in choice.all_texts()}
        compared = other.all_texts()
        # A text that is already spelt right in this comparison is not the one that was meant.
        candidates = sorted(possible - {written.text for written in compared})

        for written in compared:
            if written.text not in possible and (correction := _suggest_spelling(written.text, candidates)):
                yield _make_hint(written, f"`{written.text}` is compared with a value that is never that", correction)


def _suggest_spelling(text: str, candidates: Collection[str]) -> str:
    for candidate in candidates:
        if candidate.lower() == text.lower():
            return f"did you mean `{candidate}`?"
    return nearest(text, candidates)


def _make_hint(written: WrittenText, message: str, advice: str) -> Problem:
    return written.place.problem(f"hint: {message}", advice, written=written.text)


def _check_units(uses: Uses, sets: ValueSets, tree: PolicyTree) -> Iterator[Problem]:
    """Yield a hint for each amount that makes no sense in any unit that it can have, such as 512m of memory."""
    schema = tree.fact_schema
    for measured, other in _in_both_directions(uses.same_unit):
        for literal in other.amounts:
            units = _infer_units(literal, measured, sets)
            if units and not any(is_sensible(schema, unit, literal.amount) for unit in units):
                message = f"hint: `{literal.written}` makes no sense as a number of {' or '.join(units)}"
                yield literal.place.problem(message, schema.units[units[0]], written=literal.written)
            elif units == ["bytes"] and _lacks_unit(literal):
                yield _advise_unit(literal)


def _lacks_unit(literal: WrittenAmount) -> bool:
    return bool(_BARE_NUMBER.fullmatch(literal.written)) and _FEWEST_BYTES <= literal.amount.exact <= _MOST_BYTES


def _advise_unit(literal: WrittenAmount) -> Problem:
    number = literal.written
    conversion = _CONVERSIONS.get(literal.type, "{}")
    choices = " or ".join(f"`{conversion.format(number + suffix)}`" for suffix in ("Mi", "Gi"))
    message = f"hint: `{number}` has no unit, so it means {number} bytes"
    return literal.place.problem(message, f"add the unit, as in {choices}", written=number)


def _infer_units(literal: WrittenAmount, measured: FlowValue, sets: ValueSets) -> list[str]:
    """Return the units that an amount can have where it meets a value; none if that is not known."""
    if not measured.unit and measured.resource is None:
        return []
    # An amount that is written for a resource, as in a row of a table, has the unit of that resource.
    for selector in reversed(literal.when):
        if unit := sets.unit(selector):
            return [unit]
    if measured.unit or measured.resource is None:
        return [measured.unit]

    is_for_extended_resource = any("/" in selector for selector in literal.when)
    are_resources_known = all(source.texts or source.origins for source in measured.resource.sources())
    if is_for_extended_resource or not are_resources_known:
        return []
    resources = {written.text for written in measured.resource.all_texts()}
    units = {sets.unit(resource) for resource in resources.difference(literal.unless)}
    return [] if "" in units else sorted(units)


def _check_double_braces(rule: CheckedRule) -> Iterator[Problem]:
    """Yield a hint for `{{name}}`, which other engines replace by a value."""
    # The case of an exception repeats the message of a denial, and adds its `reason`, in which braces are plain text.
    nodes = list_nodes((rule.rule.written_cases, rule.rule.lets, rule.rule_set.explain))
    messages = [node for node in nodes if node.form == "message"]
    for message in messages:
        plain_texts = [part.word for part in message.parts if part.form == "text"]
        for text in plain_texts:
            for match in _BRACED.finditer(text):
                printed, name = match.group(0, 1)
                hint = f"hint: `{{{printed}}}` prints the text `{printed}`, not a value"
                yield message.place.problem(hint, f"write single braces: `{{{name}}}`")


def _check_owner_kinds(
    kinds: list[WrittenText], nodes: Sequence[Tree], tables: Mapping[str, Table]
) -> Iterator[Problem]:
    """Yield a hint if a rule names Job but not CronJob, and so misses every Job that a CronJob has created.

    The rule consists of the ``nodes``, and compares ``owner.kind``, the kind of the topmost workload, with ``kinds``.
    The table ``creatorsOfKind`` of the built-in rules says which kinds create which.
    """
    for kind in kinds:
        creators = tables["creatorsOfKind"].rows.get((kind.text,))
        if not creators or any(other.text in creators for other in kinds):
            continue
        creator = creators[0]
        message = f"hint: if a {creator} has created the {kind.text}, `owner.kind` is {creator}"
        comparison = next((node for node in nodes if _compares_with(node, kind)), None)
        if comparison is None:
            yield kind.place.problem(message, f"to cover that too, add {creator} beside it", written=kind.text)
            continue
        (value,) = (part for part in comparison.parts if part.place != kind.place)
        operator = "not in" if comparison.word == "!=" else "in"
        advice = f'to cover that too, write `{as_operand(value)} {operator} ["{kind.text}", "{creator}"]`'
        yield comparison.place.problem(message, advice, written=comparison)


def _compares_with(node: Tree, kind: WrittenText) -> bool:
    return node.form == "compare" and any(part.form == "text" and part.place == kind.place for part in node.parts)
