"""Compares two verdicts on one object: what differs, and which rule causes it."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Literal, NamedTuple, TypeVar

from podlaw.engine.values.minors import number
from podlaw.engine.verdict import Finding, RuleReference, Verdict

_Item = TypeVar("_Item")
Kind = Literal["outcome", "rejection", "value", "conclusion", "warning", "patch"]


class Statement(NamedTuple):
    """One thing in a verdict that users can notice; ``rule`` is the rule that it is from, if that is known.

    ``name`` identifies it among those of its kind: a path, the name of a conclusion, or the message of a finding.
    """

    kind: Kind
    name: str
    text: str
    rule: RuleReference | None = None


class ChangedStatement(NamedTuple):
    """A statement that differs, with its text in each verdict; "" if that verdict lacks it."""

    kind: Kind
    name: str
    before: str
    after: str


class VerdictComparison(NamedTuple):
    """All changes, and the rule that causes them; None if nothing differs or no rule acts differently."""

    changes: tuple[ChangedStatement, ...]
    cause: RuleReference | None


def compare(before: Verdict, after: Verdict) -> VerdictComparison:
    """Return how two verdicts differ; only verdicts with a trace reveal the cause."""
    sides = differing(statements(before), statements(after))
    old, new = ({(kind, name): text for kind, name, text, _ in side} for side in sides)
    changes = [ChangedStatement(*key, old.get(key, ""), new.get(key, "")) for key in old | new]
    changes = [change for change in changes if change.kind != "patch"] or changes  # patches repeat the values
    return VerdictComparison(tuple(changes), _cause(before, after) if changes else None)


def differing(
    before: Iterable[Statement], after: Iterable[Statement], *, by_rule: bool = False
) -> tuple[list[Statement], list[Statement]]:
    """Return the statements that only the first verdict makes, and those that only the second makes.

    With ``by_rule``, a statement also differs if a rule of another name makes it.
    """

    def key(statement: Statement) -> tuple[str, ...]:
        kind, name, text, rule = statement
        return kind, name, text, rule.finding if by_rule and rule else ""

    old, new = ({key(statement): statement for statement in side} for side in (before, after))
    lost, added = exclusive(old, new)
    return [old[name] for name in lost], [new[name] for name in added]


def exclusive(before: Iterable[_Item], after: Iterable[_Item]) -> tuple[list[_Item], list[_Item]]:
    """Return the items that only the first has, and those that only the second has, in their order."""
    old, new = list(before), list(after)
    common = set(old) & set(new)
    return [item for item in old if item not in common], [item for item in new if item not in common]


def by_stage(stage: str, code: int) -> str:
    """Return the words for what rejects a request, such as ``by validation (422)``."""
    return f"by {stage} ({code})"


def statements(verdict: Verdict) -> Iterator[Statement]:
    """Yield everything that is compared."""
    outcome = "admitted" if verdict.allowed else f"refused {by_stage(verdict.stage, verdict.code)}"
    yield Statement("outcome", "outcome", outcome)
    yield from rejections((_message(finding), finding.rule) for finding in verdict.refusals)
    for finding in verdict.warnings:
        yield Statement("warning", finding.summary, finding.summary, finding.rule)
    for value in verdict.values:
        yield Statement("value", value.path, value.value, value.origin.rule)
    for value in verdict.removed:
        yield Statement("value", value.path, "removed", value.origin.rule)
    for name, conclusion in verdict.conclusions.items():
        if text := _text(conclusion):
            yield Statement("conclusion", name, text)
    for name, patch in verdict.patches.items():
        for operation in patch:
            yield Statement("patch", name + operation["path"], str(operation.get("value", "removed")))


def rejections(messages: Iterable[tuple[str, RuleReference | None]]) -> Iterator[Statement]:
    """Yield a statement for each message and its rule; repetitions count, because each is about another container."""
    seen: Counter[str] = Counter()
    for text, rule in messages:
        seen[text] += 1
        yield Statement("rejection", text if seen[text] == 1 else f"{text} #{seen[text]}", text, rule)


def _message(finding: Finding) -> str:
    return f"{finding.field}: {finding.message} ({finding.type})" if finding.field else finding.message


def _text(conclusion: object) -> str:
    if isinstance(conclusion, Mapping):
        return ", ".join(f"{key} {_text(conclusion[key])}" for key in sorted(conclusion))
    if isinstance(conclusion, list | tuple):
        return ", ".join(map(_text, conclusion))
    return str(conclusion).lower() if isinstance(conclusion, bool) else str(conclusion)


def differing_rules(before: Verdict, after: Verdict) -> list[RuleReference]:
    """Return the rule of each effect that only one of two traced verdicts has, in the order in which they act."""
    old, new = _effects(before), _effects(after)
    lost, added = exclusive(old, new)
    effects = [*(old[key] for key in lost), *(new[key] for key in added)]
    return [rule for _, rule in sorted(effects, key=lambda effect: effect[0])]


def _effects(verdict: Verdict) -> dict[object, tuple[int, RuleReference]]:
    """Return the position and the rule of each effect."""
    effects: dict[object, tuple[int, RuleReference]] = {}
    positions: dict[RuleReference, int] = defaultdict(lambda: len(verdict.trace))
    for position, firing in enumerate(verdict.trace):
        bindings = frozenset(firing.bindings.items())
        effects[firing.rule.finding, firing.effect, bindings, firing.target, firing.value] = position, firing.rule
        positions.setdefault(firing.rule, position)
    for finding in verdict.findings:
        key = finding.name, finding.severity, _message(finding), finding.summary
        effects[key] = positions[finding.rule], finding.rule
    return effects


def _cause(before: Verdict, after: Verdict) -> RuleReference | None:
    """Return the first rule that acts differently.

    Rules that begin or end between the two Kubernetes versions take precedence, because the others may only react to
    their results. Among them, one that rejects the object comes first.
    """
    rules = differing_rules(before, after)
    low, high = sorted(number(side.kubernetes) for side in (before, after))
    versioned = [rule for rule in rules if any(low < number(limit) <= high for limit in (rule.since, rule.until))]
    rejecting = {finding.rule for side in (before, after) for finding in side.refusals}
    return next(iter([rule for rule in versioned if rule in rejecting] or versioned or rules), None)
