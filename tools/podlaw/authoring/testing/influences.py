"""Finds the rules that can change the result of an example, so that unaffected examples are not run again.

A rule influences an example if it writes something that the example expects, or that the example's rule reads or
writes; and so on for that rule. Rules are identified by their position in the policy.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from functools import cache

from podlaw.authoring.testing.example_inputs import default_operation
from podlaw.engine.checker.rules import ANY_FIELD, NO_ANSWER
from podlaw.engine.compiler import NEEDS, SoundPolicy
from podlaw.engine.loading.plain_data import meaning
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.rule_tree import Example, Rule, Source
from podlaw.engine.syntax.types import innermost
from podlaw.engine.syntax.yaml_nodes import Mapping as Keys
from podlaw.engine.values.finding_names import NOT_CHECKED
from podlaw.engine.values.minors import covers
from podlaw.engine.values.own_names import qualified
from podlaw.engine.values.records import Record

OF_ITS_RULE = ("denies", "warns", "silent", "refuses")
"""Expectations about the example's own rule alone; other rules can affect all other expectations."""

Names = frozenset[tuple[str, str]]
"""What rules read or write, such as ``("input", "pod")`` or ``("conclusions", "qosClass")``."""


class _Rule(Record, frozen=True):
    """A rule, what it reads or writes, and the version ranges of the rule and of the definitions it uses."""

    source: Source
    digest: bytes
    touched: Names
    ranges: Names
    """Pairs of ``since`` and ``until``."""


class Influences:
    """The rules of a policy, indexed by what they read and write."""

    def __init__(self, policy: SoundPolicy, measured: Iterable[Rule] = ()) -> None:
        """Number the rules of a checked policy or subpolicy, and note which of them write each name.

        What the ``measured`` rules do counts as a part of the result of every example.
        """
        digests = policy.digests
        self._tree = digests.tree
        self._shared = digests.shared

        self._rules: list[_Rule] = []
        self._writers: dict[tuple[str, str], set[int]] = defaultdict(set)
        for number, source in enumerate(self._tree.sources()):
            digest = digests.of(source.rule)
            reads, writes = policy.touched[digest]
            ranges = {(definition.since, definition.until) for definition in digests.used_by(source.rule)}
            ranges |= {(case.since, case.until) for case in source.rule.cases}
            ranges.add((source.rule.since, source.rule.until))
            self._rules.append(_Rule(source, digest, reads | writes, frozenset(ranges)))
            for name in writes:
                self._writers[name].add(number)
        self._writers[ANY_FIELD] = set().union(*self._writers.values())
        self._numbers = {rule.source.rule.place: number for number, rule in enumerate(self._rules)}
        self._measured = {self._numbers[rule.place] for rule in measured if rule.place in self._numbers}
        self.all_rules = frozenset(self._numbers.values())

        # Many examples have these results in common.
        self._find_influences = cache(self._follow_dependencies)
        self.state = cache(self._digest_state)

    def on(self, source: Source, example: Example) -> frozenset[int]:
        """Return the numbers of the rules that can change the result of an example."""
        operation = example.on or default_operation(source.rule, self._tree.policy.operations)
        expected = frozenset(_list_expected_names(example))
        return self._find_influences(self._numbers[source.rule.place], operation, example.question, expected)

    def on_tests(self, given: Collection[str], *, with_warnings: bool) -> set[int]:
        """Return the numbers of the rules that can change the result of tests which give only these inputs.

        These are all except the built-in rules that need another object and, unless ``with_warnings``, mere advice.
        """
        objects = [one for one in self._tree.fact_schema.inputs.values() if innermost(one.type).kind]
        # The service derives the internal inputs from others, so a test can have them without giving them.
        missing = {(NEEDS, one.name) for one in objects if one.name not in given and not one.internal_to}
        for_questions = {stage.name for stage in self._tree.policy.stages if stage.for_questions}

        needed = set(self.all_rules)
        for number, rule in enumerate(self._rules):
            if not self._tree.is_shipped(rule.source.rule.place.file) or rule.source.stage in for_questions:
                continue
            if missing & rule.touched or (_is_advice(rule.source) and not with_warnings):
                needed.remove(number)
        return needed

    def _digest_state(self, numbers: frozenset[int], minor: str) -> bytes:
        """Return a digest of how some rules behave on a minor version.

        Two versions get the same digest if no ``since`` or ``until`` in these rules tells them apart.
        """
        rules = [self._rules[number] for number in sorted(numbers)]
        ranges = sorted({bounds for rule in rules for bounds in rule.ranges})
        active = [covers(since, until, minor) for since, until in ranges]
        return meaning(self._shared, [(rule.source.stage, rule.digest) for rule in rules], active)

    def only(self, numbers: Collection[int]) -> PolicyTree:
        """Return the policy with only the numbered rules."""
        return self._tree.with_rules(self._rules[number].source.rule for number in numbers)

    def _follow_dependencies(self, number: int, operation: str, question_name: str, expected: Names) -> frozenset[int]:
        """Return a rule, those that write what its example expects or can prevent an answer, and all they depend on."""
        question = next((question for question in self._tree.policy.questions if question.name == question_name), None)
        running = {self._numbers[source.rule.place] for source in self._tree.sources("", question, operation)}

        direct = running & {number, *self._measured, *self._find_writers({NO_ANSWER, *expected})}
        return frozenset(reached(direct, lambda rule: running & self._find_writers(self._rules[rule].touched)))

    def _find_writers(self, names: Collection[tuple[str, str]]) -> set[int]:
        return {writer for name in names for writer in self._writers.get(name, ())}


def _is_advice(source: Source) -> bool:
    """Whether a built-in rule only warns, and cannot leave an object "not checked"."""
    rule = source.rule
    only_warns = all(case.effect.kind == "warn" for case in rule.cases)
    return only_warns and not rule.with_decision and rule.finding(source.rule_set.name) != NOT_CHECKED


def _list_expected_names(example: Example) -> Iterator[tuple[str, str]]:
    """Yield the names that an example expects and that other rules may write."""
    for word, node in example.expected:
        if word == "concludes" and isinstance(node, Keys):
            names = (name for key, _ in node.entries for name in (key.value, qualified(key.value)))
            yield from ((what, name) for name in names for what in ("conclusions", "notes"))
        elif word not in OF_ITS_RULE:
            yield ANY_FIELD
