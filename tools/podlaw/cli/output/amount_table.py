"""The table of `explain`: for each request and limit, what was written, copied, added and checked."""

import re
import textwrap
from collections import defaultdict
from collections.abc import Container, Iterator
from dataclasses import dataclass, field
from typing import Final

from podlaw.answers.advice import size_of
from podlaw.answers.answer import Answer
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable
from podlaw.engine.values.finding_names import finding_name
from podlaw.manifests.subjects import POD
from podlaw.messages.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb

_PATH: Final = re.compile(r"(?:(?P<holder>.*)\.resources\.)?.*?(?P<list>request|limit)s\[(?P<resource>.+)\]")
"""The path of an amount; the total of all containers has no holder."""
_TOTALS: Final = "all containers together"
_HEADS: Final = ("written", "copied", "added")
_COLUMNS: Final = {pb.ORIGIN_KIND_DECLARED: 0, pb.ORIGIN_KIND_COPIED: 1}
_STORED_DEFAULT: Final = pb.Origin(kind=pb.ORIGIN_KIND_FILLED)
_MIN_WIDTH: Final = 24
"""With less room than this, the result of the checks stands below its amount."""


@dataclass(slots=True)
class _Amount:
    """A request or limit; one that only a finding names has no value and no origin."""

    resource: str
    side: str
    value: str = ""
    origin: pb.Origin | None = None
    failed: list[pb.Finding] = field(default_factory=list)
    passed: list[pb.Check] = field(default_factory=list)

    @property
    def name(self) -> str:
        return f"{self.resource} {self.side}"

    @property
    def cells(self) -> list[str]:
        column = _COLUMNS.get(self.origin.kind, 2) if self.origin else None
        return [printable(self.name), *(self.value if number == column else "" for number in range(len(_HEADS)))]


def amount_tables(
    answer: Answer, verdict: pb.Verdict, style: Style, stored_defaults: Container[str] = ()
) -> Iterator[str]:
    """Yield a table for each container, for the object itself and for totals, and where added values come from.

    ``stored_defaults`` are the paths of the amounts that a LimitRange gave a Pod when it was created.
    """
    has_other_cause = any(not _PATH.fullmatch(finding.explanation.at) for finding in answer.refusals)
    for title, amounts in _groups(answer, verdict, stored_defaults):
        rows = [["", *_HEADS], *(amount.cells for amount in amounts)]
        if title == _TOTALS:
            rows = [["", "total"], *([printable(amount.name), amount.value] for amount in amounts)]
        widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
        head, *starts = (f"    {'  '.join(map(str.ljust, row, widths))}  " for row in rows)
        yield from (style.painted(line, "bold") for line in style.paragraph(title, 2))
        yield style.painted(f"{head}checked", "dim")
        for start, amount in zip(starts, amounts, strict=True):
            sign = style.sign("error" if answer.gap else "admitted")
            if amount.failed:
                sign = style.sign("refused")
            if has_other_cause and not (amount.failed or amount.passed or answer.gap):
                sign = ""  # the rejection may be about it
            room = style.width - len(start) - 2
            lines = textwrap.wrap(printable(_checked(amount)), room if room >= _MIN_WIDTH else style.width - 6)
            first = lines.pop(0) if lines and room >= _MIN_WIDTH else ""
            yield f"{start}{sign} {first}".rstrip()
            yield from (" " * (len(start) + 2 if first else 6) + line for line in lines)
        for source, names in _sources(amounts).items():
            yield from style.paragraph(f"{source}: {', '.join(names)}", 4, 2)
    for value in verdict.removed:
        what = f"{value.resource} {value.list.removesuffix('s')} of {value.subject}, {value.value}"
        yield from style.paragraph(f"{_source(value.origin)}: {what}", 2, 2)


def _groups(
    answer: Answer, verdict: pb.Verdict, stored_defaults: Container[str]
) -> Iterator[tuple[str, list[_Amount]]]:
    titles = {"": _TOTALS, "spec": "Pod as a whole" if answer.subject.kind == POD else "claim"}
    groups: dict[str, dict[str, _Amount]] = defaultdict(dict)

    def amount_at(path: str, subject: str) -> _Amount:
        parts = _PATH.fullmatch(path)
        if parts is None:
            return _Amount("", "")
        holder = parts["holder"] or ""
        titles.setdefault(holder, _container(holder, subject))
        return groups[holder].setdefault(path, _Amount(parts["resource"], parts["list"]))

    for value in verdict.values:
        amount = amount_at(value.path, value.subject)
        is_default = value.path in stored_defaults and value.origin.kind == pb.ORIGIN_KIND_DECLARED
        amount.value, amount.origin = value.value, _STORED_DEFAULT if is_default else value.origin
    for finding in answer.refusals:
        amount_at(finding.explanation.at, finding.explanation.subject).failed.append(finding)
    for check in (check for check in verdict.checks if check.explanation.limit_range):
        amount_at(check.explanation.at, check.explanation.subject).passed.append(check)
    totals = verdict.conclusions
    for amount in groups.get("", {}).values():
        of_side = totals.limit_ranger_pod_limits if amount.side == "limit" else totals.limit_ranger_pod_requests
        amount.value = of_side.get(amount.resource, "")
    for holder, amounts in sorted(groups.items(), key=lambda group: not group[0]):
        yield titles[holder], sorted(amounts.values(), key=lambda amount: (amount.resource, amount.side == "limit"))


def _container(holder: str, subject: str) -> str:
    if " " in subject:  # a finding names it in full
        return subject
    return f"{'init ' if holder.startswith('spec.init') else ''}container {subject}"


def _checked(amount: _Amount) -> str:
    """Say which bounds an amount fails or, if none, the narrowest that it meets."""
    results: list[pb.Finding | pb.Check] = [*amount.failed] or [*amount.passed]
    bounds = [each.explanation for each in results if topic_of(each) != FindingTopic.RATIO]
    ratios = [each.explanation.bound for each in results if topic_of(each) == FindingTopic.RATIO]
    least = max(filter(None, (each.at_least for each in bounds)), key=size_of, default="")
    most = min(filter(None, (each.at_most for each in bounds)), key=size_of, default="")
    ratio = min(filter(None, ratios), key=size_of, default="")
    texts = [least and f"at least {least}", most and f"at most {most}"]
    if least and most and not amount.failed:
        texts = [f"{least} to {most}"]
    if ratio and amount.side == "limit" and amount.value:
        texts.append(f"at most {float(size_of(ratio)):g} times the request")
    text = ", ".join(filter(None, texts))
    if not amount.failed:
        return text
    if not amount.value:
        return "must be set"
    return f"must be {text}" if text else "not allowed"


def _sources(amounts: list[_Amount]) -> dict[str, list[str]]:
    """Return the names of the amounts that nobody wrote, by where they come from."""
    sources: dict[str, list[str]] = defaultdict(list)
    for amount in amounts:
        if amount.origin is not None and amount.origin.kind != pb.ORIGIN_KIND_DECLARED:
            sources[_source(amount.origin)].append(amount.name)
    return sources


def _source(origin: pb.Origin) -> str:
    verb = {pb.ORIGIN_KIND_COPIED: "Copied", pb.ORIGIN_KIND_REMOVED: "Removed"}.get(origin.kind, "Added")
    if origin is _STORED_DEFAULT:
        return "Added by a LimitRange when the Pod was created"
    if origin.rule.house:
        return f"{verb} by house rule {finding_name(origin.rule.ruleset, origin.rule.rule)}"
    if origin.source.startswith("limitRanges"):
        written = origin
        while written.earlier.source:
            written = written.earlier
        key = written.source.rpartition("].")[2].partition("[")[0]
        return f"{verb} from `{key}` of LimitRange {origin.source_name}"
    if origin.kind == pb.ORIGIN_KIND_COPIED and (copied := _PATH.fullmatch(origin.source)):
        return f"Copied from the {copied['list']}"
    return f"{verb} by Kubernetes ({origin.rule.rule})"
