"""Compares what a rule did with what its example expects.

Each keyword of an example has one function here. For ``denies: [no limit]`` and a rule that did nothing,
``_check_denies`` returns the mismatch "should deny `no limit`, but denied nothing".
"""

from collections import Counter
from collections.abc import Callable, Mapping
from typing import Any, Final, NamedTuple

from podlaw.authoring.testing.equal_amounts import ActualValues
from podlaw.authoring.testing.example_paths import found_at, is_at
from podlaw.authoring.testing.failure_text import list_messages, quote_all
from podlaw.conformance.comparison import differing_paths
from podlaw.engine.syntax.effect_parser import SETTING
from podlaw.engine.syntax.exceptions import WARN
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.rule_tree import Rule, Source
from podlaw.engine.verdict import UNREADABLE_FIELD, Verdict

_MAX_PATHS: Final = 3
"""The most differences within one value that a message lists."""


class Mismatch(NamedTuple):
    """How a result differs from an expectation. The message continues a sentence that begins with the rule."""

    message: str
    hint: str = ""


class RuleResult:
    """The effects of one rule on one request."""

    def __init__(self, fact_schema: FactSchema, source: Source, verdict: Verdict, *, pins_spelling: bool) -> None:
        self.fact_schema = fact_schema
        self.verdict = verdict
        self.values = ActualValues(fact_schema, verdict, pins_spelling)
        self.why_undecided = _explain_undecided(source.rule, verdict)

        name = (source.rule_set.name, source.rule.name)
        self.firings = [firing for firing in verdict.trace if (firing.rule.ruleset, firing.rule.rule) == name]
        self.effects: set[str] = {firing.effect for firing in self.firings}
        self.warnings = [firing.value for firing in self.firings if firing.effect == "warn"]

        refusals = verdict.refusals + verdict.unreported
        self.rejections = [refusal for refusal in refusals if (refusal.rule.ruleset, refusal.rule.rule) == name]
        self.is_in_warn_mode = source.rule_set.mode == WARN


def _explain_undecided(rule: Rule, verdict: Verdict) -> str:
    """Return the failure of an example that must not pass just because its rule could not read a field; else ""."""
    lines = {(case.place.file, case.place.line) for case in rule.cases}
    for warning in verdict.warnings:
        if UNREADABLE_FIELD in warning.explanation and (warning.rule.file, warning.rule.line) in lines:
            return f"has no result: {warning.summary}"
    return ""


def check_expectation(result: RuleResult, keyword: str, expected: Any) -> Mismatch | None:
    """Return how a result differs from an expectation such as ``denies: [...]``, None if it does not."""
    if result.why_undecided:
        return Mismatch(result.why_undecided)
    return _CHECKS[keyword](result, expected)


def _check_denies(result: RuleResult, expected: list[str]) -> Mismatch | None:
    # With `mode: warn`, warnings count as denials, so that an example holds in both modes.
    denials = result.warnings if result.is_in_warn_mode else list_messages(result.rejections, expected)
    if same_messages(expected, denials):
        return None
    return Mismatch(f"should deny {quote_all(expected)}, but denied {quote_all(denials)}")


def _check_warns(result: RuleResult, expected: list[str]) -> Mismatch | None:
    if same_messages(expected, result.warnings):
        return None
    return Mismatch(f"should warn {quote_all(expected)}, but warned {quote_all(result.warnings)}")


def _check_refuses(_result: RuleResult, expected: list[str]) -> Mismatch | None:
    # The expected error would have prevented a verdict.
    return Mismatch(f"should refuse {quote_all(expected)}, but answered")


def _check_silent(result: RuleResult, _expected: object) -> Mismatch | None:
    if not result.firings:
        return None
    effects = ", ".join(sorted(result.effects))
    if messages := list_messages(result.rejections) + result.warnings:
        effects += f": {quote_all(messages)}"
    return Mismatch(f"should have no effect, but has one ({effects})")


def _check_fills(result: RuleResult, expected: Mapping[str, Any]) -> Mismatch | None:
    if result.effects.isdisjoint(SETTING):
        return Mismatch("should fill a value, but filled none", _explain_unchanged(result, expected))
    for path, amount in expected.items():
        actual = result.values.read_path(path, amount)
        if actual != str(amount):
            return Mismatch(f"should fill {path} with {amount}, but it is {actual or 'absent'}")
    return None


def _explain_unchanged(result: RuleResult, expected: Mapping[str, Any]) -> str:
    """Return a hint if a value was there before the rule ran."""
    for path in expected:
        amount = found_at(result.fact_schema, result.verdict, path)
        if amount is None:
            continue
        for firing in result.verdict.trace:
            if firing.effect in SETTING and is_at(result.fact_schema, firing.target, path):
                return (
                    f"{firing.rule.finding} set {path} to {amount}: write `overwrite` to replace that, and read "
                    "`container.writtenRequests` or `container.writtenLimits` for what the author wrote"
                )
        return f"{path} is {amount} in `given`; only `overwrite` replaces a value, and only by a different amount"
    return ""


def _check_removes(result: RuleResult, expected: list[str]) -> Mismatch | None:
    if "remove" not in result.effects:
        return Mismatch("should remove a value, but removed none")
    targets = [firing.target for firing in result.firings]
    for path in expected:
        actual = found_at(result.fact_schema, result.verdict, path)
        if actual is not None:
            hint = "a later rule may set it again, as Kubernetes does with a request that has a limit"
            return Mismatch(f"should remove {path}, but it is {actual}", hint)
        if not any(is_at(result.fact_schema, target, path) for target in targets):
            return Mismatch(f"should remove {path}, but removed {quote_all(targets)}")
    return None


def _check_takes(result: RuleResult, expected: Mapping[str, Any]) -> Mismatch | None:
    if "take" not in result.effects:
        return Mismatch("should take something over, but did not")
    for path, value in expected.items():
        actual = result.values.read_path(path, value)
        if difference := describe_difference(path, value, actual):
            return Mismatch(f"leaves something else: {difference}")
    return None


def _check_concludes(result: RuleResult, expected: Mapping[str, Any]) -> Mismatch | None:
    if result.effects.isdisjoint(("conclude", "rank", "choose", "remember", "note")):
        return Mismatch("should conclude, but did not")
    for name, value in expected.items():
        actual = result.values.read_conclusion(name, value)
        if difference := describe_difference(name, value, actual):
            return Mismatch(f"concludes something else: {difference}")
    return None


_CHECKS: Final[dict[str, Callable[[RuleResult, Any], Mismatch | None]]] = {
    "denies": _check_denies,
    "warns": _check_warns,
    "refuses": _check_refuses,
    "silent": _check_silent,
    "fills": _check_fills,
    "removes": _check_removes,
    "takes": _check_takes,
    "concludes": _check_concludes,
}


def describe_difference(name: str, expected: Any, found: Any) -> str:
    """Return the first paths at which a value is not the expected one, with both values; "" if it is."""
    if as_texts(expected) == as_texts(found):
        return ""
    if found is None:
        return f"{name} is absent, not {expected}"
    if not isinstance(expected, dict | list) or not isinstance(found, type(expected)):
        return f"{name} is {found}, not {expected}"

    paths = list(differing_paths(name, as_texts(expected), as_texts(found), by_element=True))
    texts = [f"{path.place} is {path.answered}, not {path.recorded}" for path in paths[:_MAX_PATHS]]
    if len(paths) > _MAX_PATHS:
        texts.append(f"and {len(paths) - _MAX_PATHS} more")
    return "; ".join(texts)


def as_texts(value: Any) -> Any:
    """Return a JSON value with every scalar converted to text."""
    if isinstance(value, dict):
        return {name: as_texts(inner) for name, inner in value.items()}
    if isinstance(value, list):
        return [as_texts(inner) for inner in value]
    return str(value)


def same_messages(wanted: list[str], found: list[str]) -> bool:
    """Whether both lists have the same messages, in any order; the line break that ends a YAML block does not count."""
    return Counter(text.rstrip("\n") for text in wanted) == Counter(text.rstrip("\n") for text in found)
