"""Runs the examples of rules as tests and compares the results with what the examples expect."""

import copy
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from podlaw.authoring import unread
from podlaw.authoring.example_files import all_examples
from podlaw.authoring.example_policies import ExamplePolicies
from podlaw.authoring.influences import Influences
from podlaw.conformance.comparison import differing_paths
from podlaw.engine.compiler import SoundPolicy
from podlaw.engine.errors import EvaluationFault, Problem, RequestError, UnsupportedRequest
from podlaw.engine.evaluator import CHANGED_RULE_SETS
from podlaw.engine.inspection import policy_of
from podlaw.engine.loading.loader import PolicyTree
from podlaw.engine.loading.plain_data import meaning
from podlaw.engine.policy import Policy
from podlaw.engine.runtime.later_fields import later_paths, without_paths
from podlaw.engine.syntax.effect_parser import SETTING
from podlaw.engine.syntax.exceptions import WARN
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.minors import ADDED_BELOW
from podlaw.engine.syntax.reader import nearest
from podlaw.engine.syntax.rule_tree import Example, Rule, Source
from podlaw.engine.syntax.types import innermost
from podlaw.engine.syntax.yaml_nodes import Mapping as Keys
from podlaw.engine.syntax.yaml_nodes import Text, plain_value
from podlaw.engine.values.go_durations import time_of
from podlaw.engine.values.minors import covers
from podlaw.engine.values.own_names import resolved, unqualified
from podlaw.engine.verdict import Request, Verdict

NOT_YOURS = "this is a fault of podlaw, not of the example: please report it"
_MAX_PATHS = 3


def check_examples(policy: Policy, sound: SoundPolicy) -> list[Problem]:
    """Return the problems of all examples: missing, for an unknown minor version, or failed.

    ``sound`` is the same policy after checking.
    """
    tree = policy.rules.tree
    problems: list[Problem] = []
    for rule in (rule for rule_set in tree.own_rule_sets for rule in tree.own_rules(rule_set)):
        if not rule.examples:
            hint = "add `examples:` with `given:` and what it denies, fills or concludes"
            problems.append(rule.place.problem(f"rule `{rule.name}` has no example", hint))
        for example in all_examples(tree, rule):
            if example.kubernetes and example.kubernetes not in policy.minors:
                known = f"known: {', '.join(policy.minors)}"
                problems.append(example.place.problem(f"the policy does not answer for {example.kubernetes}", known))
    return sorted(problems + _not_shown(policy, sound))


def _not_shown(policy: Policy, sound: SoundPolicy) -> list[Problem]:
    """Run the examples that a rule change may have affected since they passed; with an observer, run all."""
    rules = policy.rules
    name, influences, cache = f"examples {rules.folder}", Influences(sound), rules.cache.made_by(Path(__file__).parent)
    known: frozenset[bytes] = frozenset() if rules.observer else cache.read(name) or frozenset()
    own = (rule for rule in rules.tree.rules() if rules.tree.is_own(rule.place.file))
    request = {one.place: _digest(rule, one) for rule in own for one in all_examples(rules.tree, rule)}
    passed: set[bytes] = set()
    problems: dict[Problem, list[str]] = defaultdict(list)
    for minor in policy.minors:
        by_tables = defaultdict(list)  # other tables mean compiling again, so each group gets only the rules it needs
        for source, example in examples_of(rules.tree, minor):
            needed = influences.on(source, example)
            digest = meaning(request[example.place], influences.state(needed, minor))
            if digest in known or (digest in passed and not rules.observer):
                passed.add(digest)
            elif example.kubernetes or not needs_later_version(rules.tree, example.given, minor):
                by_tables[meaning(example.tables)].append((source, example, needed, digest))
        for waiting in by_tables.values():
            wanted = {number for _, _, numbers, _ in waiting for number in numbers}
            reduced = policy if rules.observer else policy_of(influences.only(wanted))
            tried = ExamplePolicies(reduced, rules.tree.house_files)
            for source, example, _, digest in waiting:
                found = set(run_example(tried, rules.tree, source, example, minor))
                for problem in found:
                    problems[problem].append(minor)
                passed |= set() if found else {digest}
    if passed != known:
        cache.write(name, lambda: frozenset(passed))
    return [_on(minors, problem, policy.minors) for problem, minors in problems.items()]


def _on(minors: list[str], problem: Problem, known: tuple[str, ...]) -> Problem:
    """Return a problem with the minor versions on which it exists, unless these are all."""
    return (
        problem if len(minors) == len(known) else replace(problem, message=f"on {', '.join(minors)}, {problem.message}")
    )


def examples_of(tree: PolicyTree, minor: str) -> Iterator[tuple[Source, Example]]:
    """Yield the examples that apply to a minor version, with their rules.

    An example that names this version applies even if its rule does not. Those of an extended policy are left out: they
    show what its rules do alone.
    """
    for source in (one for one in tree.sources() if tree.is_own(one.rule.place.file)):
        is_active = covers(source.rule.since, source.rule.until, minor)
        for example in all_examples(tree, source.rule):
            if example.kubernetes == minor or (is_active and not example.kubernetes):
                yield source, example


def needs_later_version(tree: PolicyTree, given: Keys, minor: str) -> bool:
    """Whether an example or test gives a field that a minor version lacks, or may not be written for it."""
    if tree.extends and minor in ADDED_BELOW:
        return True
    fact_schema = tree.fact_schema
    for name, value in given_inputs(fact_schema, given)[0].items():
        type_ = innermost(fact_schema.inputs[resolved(name, fact_schema.inputs)].type)
        paths = later_paths(fact_schema.kinds[type_.name], minor) if type_.kind else []
        if any(without_paths(item, paths) is not item for item in (value if isinstance(value, list) else [value])):
            return True
    return False


def _digest(rule: Rule, example: Example) -> bytes:
    expected = [(word, plain_value(node)) for word, node in example.expected]
    request = rule.name, example.on, example.kubernetes, example.question, example.tables, example.with_defaults
    return meaning(*request, repr(plain_value(example.given, decimals=True)), repr(expected))


def run_example(
    policies: ExamplePolicies, tree: PolicyTree, source: Source, example: Example, minor: str
) -> list[Problem]:
    """Return the problems of one example, which runs without the defaults of other house rules unless it asks for them.

    Up to 0.3.0, examples always ran with them. In a folder that those releases could load, that is still enough.

    :raises PolicyError: if the rules or the tables of the example have errors.
    """

    def problems(without: list[Source]) -> list[Problem]:
        return list(example_problems(policies.of(example, without), tree.fact_schema, source, example, minor))

    defaults = [] if example.with_defaults else policies.other_defaults(source)
    found = problems(defaults)
    if not found or not defaults or problems([]):
        return found
    hint = (
        "it passes with the values that other house rules set: give them in the example, or add `with defaults: true`"
    )
    return [replace(problem, hint=hint) for problem in found] if tree.folders else []


def example_problems(
    policy: Policy, fact_schema: FactSchema, source: Source, example: Example, minor: str
) -> Iterator[Problem]:
    """Yield the problems of one example on one minor version."""
    inputs, wrong = given_inputs(fact_schema, example.given)
    if wrong is not None:
        yield wrong
        return
    if CHANGED_RULE_SETS in fact_schema.inputs:  # an example is about its own rule, whatever else was changed
        inputs = {CHANGED_RULE_SETS: [], **inputs}
    try:
        operation, _, subresource = (example.on or next(iter(source.rule.on), policy.operations[0])).partition("/")
        request = Request(inputs, minor, operation, subresource, question=example.question, trace=True)
        verdict = policy.evaluate(request)
    except (RequestError, UnsupportedRequest) as error:
        refused = next((plain_value(node) for word, node in example.expected if word == "refuses"), None)
        if refused is None or not isinstance(error, RequestError) or "; ".join(refused) != str(error):
            yield example.place.problem(f"the example cannot be evaluated: {error}")
        return
    except EvaluationFault as error:
        yield example.place.problem(f"the example cannot be evaluated: {error}", NOT_YOURS)
        return
    result = _Result(fact_schema, source, verdict)
    for word, node in example.expected:
        message = result.differs(word, plain_value(node))
        if message:
            hint = unread.hint(fact_schema, example.given) or result.hint or _sidecar_hint(fact_schema, example.given)
            yield node.place.problem(f"rule `{source.rule.name}` {message}", hint)


def _sidecar_hint(fact_schema: FactSchema, given: Keys) -> str:
    if given.get("initContainer") is None or "plainInitContainer" not in fact_schema.shorthands:
        return ""
    return "`initContainer` is a sidecar; for one that runs to completion, write `plainInitContainer`"


def given_inputs(fact_schema: FactSchema, given: Keys) -> tuple[dict[str, Any], Problem | None]:
    """Return the inputs of an example, and its first problem: an unknown key, or a time that does not exist."""
    inputs: dict[str, Any] = {}
    bases = {name: plain_value(base) for name, base in fact_schema.bases.items()}
    for name in bases.keys() & fact_schema.shorthands.keys() & {key.value for key, _ in given.entries}:
        bases[".".join(fact_schema.shorthands[name][:-1])] = bases[name]  # a shorthand can have a base of its own
    for key, node in given.entries:
        steps = fact_schema.shorthands.get(key.value) or tuple(key.value.split("."))
        if resolved(steps[0], fact_schema.inputs) not in fact_schema.inputs:
            known = [*fact_schema.inputs, *fact_schema.shorthands]
            hint = nearest(key.value, known) or f"known: {', '.join(known)}"
            return {}, key.place.problem(f"`{key.value}` is neither an input nor a shorthand", hint, written=key.value)
        if key.value == "time" and isinstance(node, Text) and time_of(node.value) is None:
            hint = "write it in RFC 3339, such as 2026-12-24T18:00:00Z"
            return {}, node.place.problem(f"`{node.value}` is not a time", hint, written=node.value)
        put(inputs, steps, plain_value(node, decimals=True), bases)
    return inputs, None


def put(inputs: dict[str, Any], steps: tuple[str, ...], value: Any, bases: Mapping[str, Any]) -> None:
    """Set a value at a path, beside the fields that are there; missing objects on the way start from their base."""
    held: Any = inputs
    for number, step in enumerate(steps):
        last = number == len(steps) - 1
        fresh = copy.deepcopy(bases.get(".".join(steps[: number + 1])))
        if last:
            there = held.get(step) if isinstance(held, dict) else dict(enumerate(held)).get(int(step))
            merged = {**(fresh or {}), **(there or {}), **value} if isinstance(value, dict) else value
            fresh = merged if isinstance(fresh or there or {}, dict) else value
        elif fresh is None:
            fresh = [] if steps[number + 1].isdigit() else {}
        if isinstance(held, list):
            index = int(step)
            held.extend({} for _ in range(index - len(held)))
            if last and index < len(held):
                held[index] = fresh
            elif index == len(held):
                held.append(fresh)
            held = held[index]
        else:
            if last or step not in held:
                held[step] = fresh
            held = held[step]


class _Result:
    """The effects of one rule on one request."""

    def __init__(self, fact_schema: FactSchema, source: Source, verdict: Verdict) -> None:
        self.fact_schema = fact_schema
        self.verdict = verdict
        self.hint = ""
        name = (source.rule_set.name, source.rule.name)
        self.firings = [f for f in verdict.trace if (f.rule.ruleset, f.rule.rule) == name]
        refusals = verdict.refusals + verdict.unreported
        self.messages = [one.message for one in refusals if (one.rule.ruleset, one.rule.rule) == name]
        self.warnings = [f.value for f in self.firings if f.effect == "warn"]
        if source.rule_set.mode == WARN:
            self.messages = self.warnings  # so that an example holds in both modes

    def differs(self, word: str, wanted: Any) -> str:
        """Return how the result differs from the expectation, "" if it does not."""
        method: Any = getattr(self, f"_{word}")
        return str(method(wanted))

    def _denies(self, wanted: Any) -> str:
        return _unlike("deny", wanted, "denied", self.messages)

    def _warns(self, wanted: Any) -> str:
        return _unlike("warn", wanted, "warned", self.warnings)

    def _refuses(self, wanted: Any) -> str:
        return f"should refuse {_listed(wanted)}, but answered"

    def _silent(self, wanted: Any) -> str:
        if wanted is not True:
            return "expects `silent: true` or no such line"
        if not self.firings:
            return ""
        effects = ", ".join(sorted({f.effect for f in self.firings}))
        return f"should have no effect, but has one ({effects}: {_listed(self.messages + self.warnings)})"

    def _fills(self, wanted: Any) -> str:
        if not any(f.effect in SETTING for f in self.firings):
            self.hint = self._why_unchanged(wanted)
            return "should fill a value, but filled none"
        for place, amount in wanted.items():
            found = found_at(self.fact_schema, self.verdict, place)
            if found != str(amount):
                return f"should fill {place} with {amount}, but it is {found or 'absent'}"
        return ""

    def _why_unchanged(self, wanted: Mapping[str, Any]) -> str:
        """Return a hint if a value was there before the rule ran."""
        present = ((place, found_at(self.fact_schema, self.verdict, place)) for place in wanted)
        place, amount = next(((place, amount) for place, amount in present if amount is not None), ("", None))
        if amount is None:
            return ""
        settings = (f for f in self.verdict.trace if f.effect in SETTING)
        rules = [f.rule for f in settings if _is_at(self.fact_schema, f.target, place)]
        if not rules:
            return f"{place} is {amount} in `given`; only `overwrite` replaces a value, and only by a different amount"
        return (
            f"{rules[0].finding} set {place} to {amount}: write `overwrite` to replace that, and read "
            "`container.writtenRequests` or `container.writtenLimits` for what the author wrote"
        )

    def _removes(self, wanted: Any) -> str:
        if not any(f.effect == "remove" for f in self.firings):
            return "should remove a value, but removed none"
        for place in wanted:
            if (found := found_at(self.fact_schema, self.verdict, place)) is not None:
                self.hint = "a later rule may set it again, as Kubernetes does with a request that has a limit"
                return f"should remove {place}, but it is {found}"
            if not any(_is_at(self.fact_schema, f.target, place) for f in self.firings):
                return f"should remove {place}, but removed {_listed([f.target for f in self.firings])}"
        return ""

    def _takes(self, wanted: Any) -> str:
        if not any(f.effect == "take" for f in self.firings):
            return "should take something over, but did not"
        for place, value in wanted.items():
            found = found_at(self.fact_schema, self.verdict, place)
            if paths := describe_difference(place, value, found):
                return f"leaves something else: {paths}"
        return ""

    def _concludes(self, wanted: Any) -> str:
        if not any(f.effect in ("conclude", "rank", "choose", "remember", "note") for f in self.firings):
            return "should conclude, but did not"
        for name, value in wanted.items():
            found = self.verdict.conclusions.get(resolved(name, self.verdict.conclusions))
            if paths := describe_difference(name, value, found):
                return f"concludes something else: {paths}"
        return ""


def _is_at(fact_schema: FactSchema, target: str, place: str) -> bool:
    """Whether the target of an effect is at a path of an example."""
    return target.replace("[", ".").replace("]", "") == ".".join(_steps(fact_schema, place))


def _steps(fact_schema: FactSchema, place: str) -> list[str]:
    """Return the path in the objects for a place of an example, which may use a shorthand and the names of fields."""
    head, *written = place.split(".")
    name, *rest = *fact_schema.shorthands.get(head, (head,)), *written
    if name not in fact_schema.inputs:
        return [name, *rest]
    steps, type_ = [name], fact_schema.inputs[name].type
    while rest and (type_.of or type_.kind):
        if type_.of:
            steps.append(rest.pop(0))
            type_ = type_.of
            continue
        fields = [
            one for one in fact_schema.kinds[type_.name].fields.values() if one.path and "names" not in one.reading
        ]
        by_path = [one for one in fields if one.path == tuple(rest[: len(one.path)])]
        if by_path:
            field = max(by_path, key=lambda one: len(one.path))
            del rest[: len(field.path)]
        elif by_name := [one for one in fields if unqualified(one.name) == rest[0]]:
            field = by_name[-1]
            del rest[0]
        else:
            break
        steps += field.path
        type_ = field.type
    return steps + rest


def found_at(fact_schema: FactSchema, verdict: Verdict, place: str) -> Any:
    """Return the value at a path in a verdict's objects, None if absent; the path may begin with a shorthand."""
    steps = _steps(fact_schema, place)
    held: Any = verdict.objects
    for number, step in enumerate(steps):
        if isinstance(held, list):
            held = held[int(step)] if step.isdigit() and int(step) < len(held) else None
        elif isinstance(held, Mapping):
            joined = ".".join(steps[number:])
            if joined in held:
                return held[joined]
            held = held.get(step)
        else:
            return None
    return held


def as_texts(value: Any) -> Any:
    """Return a JSON value with every scalar converted to text."""
    if isinstance(value, dict):
        return {name: as_texts(inner) for name, inner in value.items()}
    if isinstance(value, list):
        return [as_texts(inner) for inner in value]
    return str(value)


def describe_difference(name: str, wanted: Any, found: Any) -> str:
    """Return the first paths at which a value is not the wanted one, with both values; "" if it is."""
    if as_texts(wanted) == as_texts(found):
        return ""
    if found is None:
        return f"{name} is absent, not {wanted}"
    if not isinstance(wanted, dict | list) or not isinstance(found, type(wanted)):
        return f"{name} is {found}, not {wanted}"
    paths = list(differing_paths(name, as_texts(wanted), as_texts(found), by_element=True))
    texts = [f"{one.place} is {one.answered}, not {one.recorded}" for one in paths[:_MAX_PATHS]]
    return "; ".join(texts) + (f"; and {len(paths) - _MAX_PATHS} more" if len(paths) > _MAX_PATHS else "")


def same_messages(wanted: list[str], found: list[str]) -> bool:
    """Whether both lists have the same messages, in any order; the line break that ends a YAML block does not count."""
    return Counter(one.rstrip("\n") for one in wanted) == Counter(one.rstrip("\n") for one in found)


def _unlike(verb: str, wanted: list[str], past: str, found: list[str]) -> str:
    return "" if same_messages(wanted, found) else f"should {verb} {_listed(wanted)}, but {past} {_listed(found)}"


def _listed(texts: list[str]) -> str:
    return "; ".join(f"`{text}`" for text in texts) or "nothing"
