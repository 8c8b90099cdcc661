"""Compares two verdicts on one object: what differs, and which rule causes it."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Literal, NamedTuple

from podlaw.engine.values.minors import number
from podlaw.engine.verdict import PARTIAL_LIMITS, REPORTING_STAGE, UNREADABLE_FIELD, Firing, RuleReference, Verdict

Kind = Literal["outcome", "rejection", "value", "conclusion", "warning", "patch"]


class Statement(NamedTuple):
    """One thing in a verdict that users can notice; ``rule`` is the rule that it is from, if that is known.

    ``name`` identifies it among those of its kind: a path, the name of a conclusion, or the message of a finding.
    """

    kind: Kind
    name: str
    text: str
    rule: RuleReference | None = None
    message: str = ""
    """The text of a rejection without its type of error."""

    @property
    def rule_name(self) -> str:
        """The name of the findings of its rule; "" if that is not known."""
        return self.rule.finding if self.rule else ""

    @property
    def summary(self) -> str:
        """How a report shows it beside the outcome, without the stage, status code and type of error."""
        if self.kind in ("outcome", "rejection"):
            return self.message
        return f"warning: {self.text}" if self.kind == "warning" else f"{self.name}: {self.text}"


class ChangedStatement(NamedTuple):
    """A statement that differs, as each verdict makes it; None if that verdict lacks it."""

    kind: Kind
    name: str
    old: Statement | None
    new: Statement | None

    @property
    def before(self) -> str:
        """The old text, or ""."""
        return self.old.text if self.old else ""

    @property
    def after(self) -> str:
        """The new text, or ""."""
        return self.new.text if self.new else ""


class VerdictComparison(NamedTuple):
    """All changes, and the rule that causes them; None if nothing differs or no rule acts differently."""

    changes: tuple[ChangedStatement, ...]
    cause: RuleReference | None


class _Effect(NamedTuple):
    """Which rule did something, and where in the trace."""

    position: int
    rule: RuleReference


def compare(before: Verdict, after: Verdict) -> VerdictComparison:
    """Return how two verdicts differ; only verdicts with a trace reveal the cause."""
    # Between two Kubernetes versions, one rule often takes over from another.
    by_rule = before.kubernetes == after.kubernetes
    lost, added = differing(statements(before), statements(after), by_rule=by_rule)
    old = {(statement.kind, statement.name): statement for statement in lost}
    new = {(statement.kind, statement.name): statement for statement in added}

    changes = [ChangedStatement(*key, old.get(key), new.get(key)) for key in old | new]
    if not changes:
        return VerdictComparison(changes=(), cause=None)

    # Patches repeat the values, so they are listed only if nothing else differs.
    without_patches = [change for change in changes if change.kind != "patch"]
    cause = _find_cause(before, after, changes) or _find_concluding_rule(changes, (*after.trace, *before.trace))
    return VerdictComparison(tuple(without_patches or changes), cause)


def differing(
    before: Iterable[Statement], after: Iterable[Statement], *, by_rule: bool = False
) -> tuple[list[Statement], list[Statement]]:
    """Return the statements that only the first verdict makes, and those that only the second makes.

    With ``by_rule``, a statement also differs if a rule of another name makes it.
    """

    def identify(statement: Statement) -> tuple[str, ...]:
        return statement.kind, statement.name, statement.text, statement.rule_name if by_rule else ""

    old = {identify(statement): statement for statement in before}
    new = {identify(statement): statement for statement in after}
    return [old[key] for key in old if key not in new], [new[key] for key in new if key not in old]


def by_stage(stage: str, code: int) -> str:
    """Return the words for what rejects a request, such as ``by validation (422)``."""
    return f"by {stage} ({code})" if code else f"by {stage}"


def statements(verdict: Verdict) -> Iterator[Statement]:
    """Break a verdict down into the statements by which it is compared."""
    outcome = f"refused {by_stage(verdict.stage, verdict.code)}" if verdict.is_rejected else "admitted"
    yield Statement("outcome", "outcome", outcome)
    numbered = rejections((kubernetes_message(finding), finding.rule) for finding in verdict.refusals)
    messages = (f"{one.field}: {one.message}" if one.field else one.message for one in verdict.refusals)
    yield from (statement._replace(message=message) for statement, message in zip(numbered, messages, strict=True))
    for finding in verdict.warnings:
        text = finding.summary
        if field := finding.explanation.get(UNREADABLE_FIELD):  # the summary has a path in the rules folder
            text = f"a rule is undecided, because it cannot read {field}"
        yield Statement("warning", text, text, finding.rule)

    for value in verdict.values:
        yield Statement("value", value.path, value.value, value.origin.rule)
    for value in verdict.removed:
        yield Statement("value", value.path, "removed", value.origin.rule)

    for name, conclusion in verdict.conclusions.items():
        if name == PARTIAL_LIMITS:
            continue  # it would repeat the change of the total limits
        if text := _format_conclusion(conclusion):
            yield Statement("conclusion", name, text)
    yield from _patch_statements(verdict)


def _patch_statements(verdict: Verdict) -> Iterator[Statement]:
    for name, patch in verdict.patches.items():
        for operation in patch:
            # A version drops the fields of a status that it lacks, but the API server takes no status from a request.
            if not operation["path"].startswith("/status/"):
                yield Statement("patch", name + operation["path"], str(operation.get("value", "removed")))


def rejections(messages: Iterable[tuple[str, RuleReference | None]]) -> Iterator[Statement]:
    """Yield a statement for each message and its rule; repetitions count, because each is about another container."""
    seen: Counter[str] = Counter()
    for text, rule in messages:
        seen[text] += 1
        name = text if seen[text] == 1 else f"{text} #{seen[text]}"
        yield Statement("rejection", name, text, rule)


def kubernetes_message(finding: Any) -> str:
    """Return Kubernetes' message of a ``Finding`` or ``pb.Finding``; for a field error, with the field and its type."""
    return f"{finding.field}: {finding.message} ({finding.type})" if finding.field else finding.message


def _format_conclusion(conclusion: object) -> str:
    if isinstance(conclusion, Mapping):
        return ", ".join(f"{key} {_format_conclusion(conclusion[key])}" for key in sorted(conclusion))
    if isinstance(conclusion, list | tuple):
        return ", ".join(map(_format_conclusion, conclusion))
    if isinstance(conclusion, bool):
        return str(conclusion).lower()
    return str(conclusion)


def differing_rules(before: Verdict, after: Verdict) -> list[RuleReference]:
    """Return the rule of each effect that only one of two traced verdicts has, in the order in which they act."""
    old = _collect_effects(before)
    new = _collect_effects(after)
    effects = [old[key] for key in old if key not in new] + [new[key] for key in new if key not in old]
    effects.sort(key=lambda effect: effect.position)
    return [effect.rule for effect in effects]


def _collect_effects(verdict: Verdict) -> dict[object, _Effect]:
    """Return all that the rules did, under keys that are equal for the same effect in another verdict."""
    effects: dict[object, _Effect] = {}
    first_positions: dict[RuleReference, int] = {}
    for position, firing in enumerate(verdict.trace):
        if firing.stage == REPORTING_STAGE:
            continue  # no rule runs after it, so it causes no other change
        bindings = frozenset(firing.bindings.items())
        firing_key = firing.rule.finding, firing.effect, bindings, firing.target, firing.value
        effects[firing_key] = _Effect(position, firing.rule)
        first_positions.setdefault(firing.rule, position)

    # A finding is placed where its rule first fired, or last if the trace lacks that rule.
    for finding in verdict.findings:
        finding_key = finding.name, finding.severity, kubernetes_message(finding), finding.summary
        position = first_positions.get(finding.rule, len(verdict.trace))
        effects[finding_key] = _Effect(position, finding.rule)
    return effects


def _find_cause(before: Verdict, after: Verdict, changes: Iterable[ChangedStatement]) -> RuleReference | None:
    """Return the first rule that acts differently.

    Rules that begin or end between the two Kubernetes versions take precedence, because the others may only react to
    their results. Among them, one that rejects the object comes first.
    """
    rules = differing_rules(before, after)
    older, newer = sorted([number(before.kubernetes), number(after.kubernetes)])

    def is_between(version: str) -> bool:
        return older < number(version) <= newer

    versioned = [rule for rule in rules if is_between(rule.since) or is_between(rule.until)]
    rejecting = {finding.rule for finding in (*before.refusals, *after.refusals)}
    suspects = [rule for rule in versioned if rule in rejecting]

    # If the same amounts get another outcome, the rule that rejects is to blame: its definitions can have versions.
    has_same_amounts = not any(change.kind == "value" for change in changes)
    if not suspects and has_same_amounts and before.is_rejected != after.is_rejected:
        suspects = [rule for rule in rules if rule in rejecting]
    return next(iter(suspects or versioned or rules), None)


def _find_concluding_rule(changes: Iterable[ChangedStatement], trace: Iterable[Firing]) -> RuleReference | None:
    """Return the first rule that draws a changed conclusion: of one that draws several, the trace has no values."""
    changed_names = {change.name for change in changes if change.kind == "conclusion"}
    for firing in trace:
        if changed_names.intersection(target.partition("[")[0] for target in firing.target.split(", ")):
            return firing.rule
    return None
