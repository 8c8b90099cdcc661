"""``podlaw upgrade``: shows what changes in another Kubernetes version, and the rule that causes it."""

import argparse
import json
import sys
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Final

from podlaw.analysis.comparison import by_stage
from podlaw.answers.answer import Answer
from podlaw.answers.pipeline import single_answers
from podlaw.answers.versions import comparable_request, compare_messages
from podlaw.cli.evaluation import checked, client_for, require_known_version
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable_json
from podlaw.cli.output.unchecked import unchecked_lines
from podlaw.cli.project import settings_for
from podlaw.engine.verdict import RuleReference
from podlaw.manifests.names import counted
from podlaw.manifests.notices import Notice
from podlaw.repositories.reading import read
from podlaw.v1 import policy_pb2 as pb

_RENDERED: Final = "a chart renders other objects for the new version"
_SCOPE: Final = "Evictions, OOM scores and cgroups were not compared: run `podlaw node` with each --kubernetes."
_NONE: Final = "-"
_PREFIXES: Final = {"rejection": "refusal ", "warning": "warning "}


@dataclass(frozen=True, slots=True)
class ShownDifference:
    """One change: what it affects, and its text before and after ("" for nothing)."""

    what: str
    before: str
    after: str
    kind: str = field(default="", compare=False)


@dataclass(frozen=True, slots=True)
class Difference:
    """One object whose answer differs, with the rule that causes it and all changes."""

    kind: str
    namespace: str
    name: str
    place: str
    rule: str
    newly_refused: bool
    changes: tuple[ShownDifference, ...]
    outcomes: tuple[str, str] = field(default=("", ""), compare=False)
    """The old and the new outcome for people; programs read "refused by ..." in ``changes``."""


def run(options: argparse.Namespace) -> int:
    """Print the differences; return 1 if an object is newly rejected, 2 if one has no answer, else 0."""
    settings = settings_for(options)
    documents = checked(read(options.filename, options.namespace, replace(settings, kubernetes=options.after)), options)
    if documents is None:
        return 2
    earlier = documents
    if documents.depends_on_version:
        earlier = read(options.filename, options.namespace, replace(settings, kubernetes=options.before))
    with client_for(options) as client:
        old = list(require_known_version(single_answers(earlier, comparable_request(options.before), client.ask)))
        new = list(require_known_version(single_answers(documents, comparable_request(options.after), client.ask)))
    pairs = list(zip(old, new, strict=True) if earlier is documents else _paired(old, new))
    minors = _minor(old, options.before), _minor(new, options.after)
    found = [d for before, after in pairs if (d := difference(before, after)) is not None]
    lost = [before if before.reason else after for before, after in pairs if before.reason or after.reason]
    unchecked = len(lost) + len(documents.unchecked)
    if options.output == "json":
        gaps = [Notice(answer.title, answer.reason, answer.subject.place, unit=answer.unit) for answer in lost]
        sys.stdout.write(_json(found, [*gaps, *documents.unchecked], len(pairs), minors))
    else:
        style = Style.of(sys.stdout)
        *lines, totals = _text(found, [answer for answer in lost if answer.errors], len(pairs), minors, style)
        lines += unchecked_lines(lost, documents, style, 1)
        lines += style.paragraph(_SCOPE, 0, 2)
        lines += style.paragraph(f"{totals}, {unchecked:,} not checked", 0) if unchecked else [totals]
        sys.stdout.writelines(f"{line}\n" for line in lines)
    if documents.errors or any(answer.errors for answer in (*old, *new)):
        return 2
    fails_strict = getattr(options, "strict", False) and unchecked > 0
    return int(fails_strict or any(entry.newly_refused for entry in found))


def _paired(old: Sequence[Answer], new: Sequence[Answer]) -> Iterator[tuple[Answer, Answer]]:
    """Yield each new answer with the old one about its object; one that was not rendered before was no problem."""
    earlier: dict[str, list[Answer]] = defaultdict(list)
    for answer in old:
        earlier[answer.label].append(answer)
    for answer in new:
        if earlier[answer.label]:
            yield earlier[answer.label].pop(0), answer
        else:
            yield replace(answer, verdict=pb.Verdict(allowed=True)) if answer.refused else answer, answer


def _minor(found: Sequence[Answer], count: str) -> str:
    """Return the Kubernetes version of the answers, or the requested one if there is no verdict."""
    return next((answer.verdict.kubernetes for answer in found if answer.verdict is not None), count or "(default)")


def difference(old: Answer, new: Answer) -> Difference | None:
    """Return how two answers about one object differ, None if they do not."""
    if old.verdict is None or new.verdict is None:
        return None
    changes, cause = compare_messages(old.verdict, new.verdict)
    if not changes:
        return None
    subject = old.subject
    is_rendered = not old.verdict.kubernetes or _inputs(old) != _inputs(new)
    return Difference(
        subject.kind,
        subject.namespace,
        subject.name,
        subject.place,
        _RENDERED if is_rendered else _rule_text(cause),
        new.refused and not old.refused,
        tuple(
            ShownDifference(_PREFIXES.get(kind, "") + name, before, after, kind)
            for kind, name, before, after in changes
        ),
        (_outcome(old, old.verdict), _outcome(new, new.verdict)),
    )


def _outcome(answer: Answer, verdict: pb.Verdict) -> str:
    return f"rejected {by_stage(verdict.stage, verdict.code)}" if answer.refused else answer.outcome.value


def _inputs(answer: Answer) -> list[Any]:
    return [subject.value.get("spec") for subject in (answer.subject, *answer.limit_ranges, *answer.quotas)]


def _rule_text(rule: RuleReference | None) -> str:
    if not rule:
        return "(no rule tells)"
    since, until = rule.since, rule.until
    words = " ".join(text for text in (since and f"since {since}", until and f"until {until}") if text)
    return f"{rule.ruleset}: {rule.rule}{f' ({words})' if words else ''}, {rule.file}:{rule.line}"


def _text(
    found: Sequence[Difference], lost: Sequence[Answer], count: int, minors: tuple[str, str], style: Style
) -> Iterator[str]:
    """Yield the differences by the rule that causes them, then objects without an answer, and the totals."""
    for rule in dict.fromkeys(one.rule for one in found):
        yield from style.paragraph(rule, 0, 2)
        for one in found:
            if one.rule == rule:
                yield ""
                yield from style.paragraph(f"{one.kind} {one.namespace}/{one.name}  {one.place}", 2, 2)
                for change in one.changes:
                    yield from style.paragraph(_change(change, one.outcomes, minors), 4, 2)
        yield ""
    for answer in lost:
        reasons = answer.reason
        yield from style.paragraph(f"NOT EVALUATED {answer.subject.namespace}/{answer.subject.name}: {reasons}", 0, 2)
        yield ""
    refused = sum(one.newly_refused for one in found)
    differing = f"different answers for {len(found)} of {counted(count, 'object')}, {refused} newly rejected"
    yield f"Kubernetes {minors[0]} -> {minors[1]}: {differing}"


def _change(change: ShownDifference, outcomes: tuple[str, str], minors: tuple[str, str]) -> str:
    """Return the old and the new value, or a rejection or warning that only one version has."""
    if change.kind in _PREFIXES:
        minor = minors[0] if change.before else minors[1]
        return f"{change.kind} in {minor} only: {change.before or change.after}"
    if change.kind == "outcome":
        return f"outcome: {outcomes[0]} -> {outcomes[1]}"
    return f"{change.what}: {change.before or _NONE} -> {change.after or _NONE}"


def _json(found: Sequence[Difference], lost: Sequence[Notice], count: int, minors: tuple[str, str]) -> str:
    data: dict[str, Any] = {
        "from": minors[0],
        "to": minors[1],
        "objects": count,
        "notEvaluated": [notice.place for notice in lost],
        "notChecked": [{"title": notice.label, "place": notice.place, "text": notice.text} for notice in lost],
        "rules": [
            {"rule": rule, "objects": [_entry(one) for one in found if one.rule == rule]}
            for rule in dict.fromkeys(one.rule for one in found)
        ],
    }
    return printable_json(json.dumps(data, indent=2, ensure_ascii=False)) + "\n"


def _entry(one: Difference) -> dict[str, Any]:
    return {
        "kind": one.kind,
        "namespace": one.namespace,
        "name": one.name,
        "place": one.place,
        "changes": [{"what": change.what, "before": change.before, "after": change.after} for change in one.changes],
        "newlyRefused": one.newly_refused,
    }
