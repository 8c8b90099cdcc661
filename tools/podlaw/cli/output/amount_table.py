"""The table of `explain`: for each request and limit, what was written, copied, added and checked.

The holder of an amount is ``spec.containers[0]`` for a container, ``spec`` for the Pod or claim itself, and "" for the
total of all containers.
"""

import re
import textwrap
from collections import defaultdict
from collections.abc import Container, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import product
from typing import Final

from podlaw.cli.output.short_sizes import short_amounts
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import align_columns, printable
from podlaw.engine.values.finding_names import finding_name
from podlaw.manifests.units.subjects import POD
from podlaw.messages.responses.readable_amounts import readable_sizes
from podlaw.messages.responses.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.advice import size_of
from podlaw.workloads.answer import Answer

_PATH: Final = re.compile(r"(?:(?P<holder>.*)\.resources\.)?.*?(?P<list>request|limit)s\[(?P<resource>.+)\]")
"""The path of an amount, such as ``spec.containers[0].resources.limits[cpu]``."""
_TOTALS: Final = "all containers together"
_COLUMNS: Final = ("written", "copied", "added")
_COLUMN_BY_ORIGIN: Final = {pb.ORIGIN_KIND_DECLARED: "written", pb.ORIGIN_KIND_COPIED: "copied"}
_VERB_BY_ORIGIN: Final = {pb.ORIGIN_KIND_COPIED: "Copied", pb.ORIGIN_KIND_REMOVED: "Removed"}
_STORED_DEFAULT: Final = pb.Origin(kind=pb.ORIGIN_KIND_FILLED)
"""Marks an amount of a stored Pod that looks written, but came from a LimitRange."""
_MIN_RESULT_WIDTH: Final = 24
"""With less room than this, the result of the checks goes below its row."""
_INDENT_BELOW_ROW: Final = 6


@dataclass(slots=True)
class _Amount:
    """A request or limit; one that only a finding names has no value and no origin."""

    resource: str
    requirement: str
    value: str = ""
    origin: pb.Origin | None = None
    failed: list[pb.Finding] = field(default_factory=list)
    passed: list[pb.Check] = field(default_factory=list)
    is_in_rejected_total: bool = False

    @property
    def name(self) -> str:
        return f"{self.resource} {self.requirement}"

    @property
    def shown(self) -> str:
        """The value for its cell. One that is rejected is not rounded, which could hide why."""
        return readable_sizes(self.value) if self.failed else short_amounts(self.resource, self.value)[0]

    @property
    def cells(self) -> list[str]:
        """The row of the amount: its name, and its value in the column of its origin."""
        values = dict.fromkeys(_COLUMNS, "")
        if self.origin is not None:
            column = _COLUMN_BY_ORIGIN.get(self.origin.kind, "added")
            values[column] = self.shown
        return [printable(self.name), *values.values()]


def amount_tables(
    answer: Answer, verdict: pb.Verdict, style: Style, stored_defaults: Container[str], *, is_simulation: bool
) -> Iterator[str]:
    """Yield a table for each container, for the object itself and for totals, and where added values come from.

    ``stored_defaults`` are the paths of the amounts that a LimitRange gave a Pod when it was created.
    If the answer ``is_simulation``, any rule may have been edited, so no value is said to come from Kubernetes.
    """
    tables = _Tables(answer.subject.kind)
    tables.add_values(verdict, stored_defaults)
    tables.add_results(answer, verdict)
    tables.fill_totals(verdict.conclusions)
    tables.mark_parts_of_rejected_totals()
    if answer.subject.kind == POD:  # bounds do not apply to the limit of a claim
        tables.share_broken_bounds()

    has_other_cause = any(not _PATH.fullmatch(finding.explanation.at) for finding in answer.refusals)
    for title, amounts in tables.in_order():
        for line in style.paragraph(title, 2):
            yield style.painted(line, "bold")
        header, *rows = _format_rows(title, amounts)
        yield style.painted(f"{header}checked", "dim")
        for row, amount in zip(rows, amounts, strict=True):
            sign = _choose_sign(amount, answer, style, has_other_cause=has_other_cause)
            yield from _row_lines(row, sign, printable(readable_sizes(_describe_checks(amount))), style)
        yield from _origin_lines(amounts, style, is_simulation=is_simulation)

    for value in verdict.removed:
        removed = f"{value.resource} {value.list.removesuffix('s')} of {value.subject}, {readable_sizes(value.value)}"
        yield from style.paragraph(f"{_describe_origin(value.origin, is_simulation=is_simulation)}: {removed}", 2, 2)


class _Tables:
    """Collects the amounts of an object, in one table for each holder."""

    def __init__(self, kind: str) -> None:
        self._titles = {"": _TOTALS, "spec": "Pod as a whole" if kind == POD else "claim"}
        self._amounts: dict[str, dict[str, _Amount]] = defaultdict(dict)  # by holder, then by path

    def add_values(self, verdict: pb.Verdict, stored_defaults: Container[str]) -> None:
        """Record the value and the origin of each amount."""
        for value in verdict.values:
            amount = self._amount_at(value.path, value.subject)
            amount.value = value.value
            amount.origin = value.origin
            if value.path in stored_defaults and value.origin.kind == pb.ORIGIN_KIND_DECLARED:
                amount.origin = _STORED_DEFAULT

    def add_results(self, answer: Answer, verdict: pb.Verdict) -> None:
        """Record the rejections of each amount, and the checks of LimitRanges that it passed."""
        for finding in answer.refusals:
            self._amount_at(finding.explanation.at, finding.explanation.subject).failed.append(finding)
        for check in verdict.checks:
            if check.explanation.limit_range:
                self._amount_at(check.explanation.at, check.explanation.subject).passed.append(check)

    def fill_totals(self, conclusions: pb.Conclusions) -> None:
        """Set the values of the totals that were checked. They are conclusions, not fields of the object."""
        totals = {"request": conclusions.limit_ranger_pod_requests, "limit": conclusions.limit_ranger_pod_limits}
        for amount in self._amounts.get("", {}).values():
            amount.value = totals[amount.requirement].get(amount.resource, "")

    def mark_parts_of_rejected_totals(self) -> None:
        """Mark the amounts of each resource whose total is rejected: any of them can be at fault."""
        rejected = {total.resource for total in self._amounts.get("", {}).values() if total.failed}
        for amounts in self._amounts.values():
            for amount in amounts.values():
                amount.is_in_rejected_total = amount.resource in rejected

    def share_broken_bounds(self) -> None:
        """Compare a request with the bounds that its limit breaks, and the reverse: Kubernetes stops at the first."""
        for amounts in self._amounts.values():
            reported = [(amount, finding) for amount in amounts.values() for finding in amount.failed]
            for (rejected, finding), other in product(reported, amounts.values()):
                is_twin = other.resource == rejected.resource and other is not rejected
                if is_twin and other.value and _breaks_min_or_max(other.value, finding):
                    other.failed.append(finding)

    def in_order(self) -> Iterator[tuple[str, list[_Amount]]]:
        """Yield the title and the amounts of each table. Totals come last, and a request precedes its limit."""
        for holder in sorted(self._amounts, key=lambda holder: not holder):
            amounts = sorted(self._amounts[holder].values(), key=lambda one: (one.resource, one.requirement == "limit"))
            yield self._titles[holder], amounts

    def _amount_at(self, path: str, subject: str) -> _Amount:
        """Find or add the amount at a path. Any other field gets a placeholder that is in no table."""
        match = _PATH.fullmatch(path)
        if match is None:
            return _Amount("", "")
        holder = match["holder"] or ""
        self._titles.setdefault(holder, _container_title(holder, subject))
        return self._amounts[holder].setdefault(path, _Amount(match["resource"], match["list"]))


def _breaks_min_or_max(value: str, finding: pb.Finding) -> bool:
    """Whether a finding is about the `min` or `max` of a LimitRange, and a value is beyond that."""
    bound = finding.explanation
    if not bound.limit_range or topic_of(finding) == FindingTopic.RATIO:
        return False
    if bound.at_least and size_of(value) < size_of(bound.at_least):
        return True
    return bool(bound.at_most) and size_of(value) > size_of(bound.at_most)


def _container_title(holder: str, subject: str) -> str:
    if " " in subject:  # a finding says "container app" where a value says only "app"
        return subject
    if holder.startswith("spec.init"):
        return f"init container {subject}"
    return f"container {subject}"


def _format_rows(title: str, amounts: list[_Amount]) -> list[str]:
    """Return the header and a row for each amount, aligned, up to the column "checked"."""
    if title == _TOTALS:
        rows = [["", "total"], *([printable(amount.name), amount.shown] for amount in amounts)]
    else:
        rows = [["", *_COLUMNS], *(amount.cells for amount in amounts)]
    return [f"    {row}  " for row in align_columns(rows)]


def _choose_sign(amount: _Amount, answer: Answer, style: Style, *, has_other_cause: bool) -> str:
    if amount.failed:
        return style.sign("refused")
    if answer.why_not_checked:
        return style.sign("error")
    if amount.is_in_rejected_total or (has_other_cause and not amount.passed):
        return ""  # a rejection of the total, or one that names no amount, may still be about this one
    return style.sign("admitted")


def _row_lines(row: str, sign: str, result: str, style: Style) -> Iterator[str]:
    """Yield a row with the result of its checks: beside it if there is room, else below it."""
    indent = len(row) + 2  # the sign and a space
    if style.width - indent >= _MIN_RESULT_WIDTH:
        beside, *below = textwrap.wrap(result, style.width - indent) or [""]
    else:
        indent = _INDENT_BELOW_ROW
        beside = ""
        below = textwrap.wrap(result, style.width - indent)

    yield f"{row}{sign or ' '} {beside}".rstrip()
    for line in below:
        yield " " * indent + line


def _describe_checks(amount: _Amount) -> str:
    """Say which bounds an amount fails or, if none, the narrowest that it meets."""
    if not amount.failed:
        return _describe_bounds(amount, amount.passed)
    if not amount.value:
        return "must be set"
    bounds = _describe_bounds(amount, amount.failed)
    return f"must be {bounds}" if bounds else "not allowed"


def _describe_bounds(amount: _Amount, results: Sequence[pb.Finding | pb.Check]) -> str:
    """Return the narrowest bounds among the results, such as "100m to 2, at most 4 times the request"."""
    bounds = [result.explanation for result in results if topic_of(result) != FindingTopic.RATIO]
    ratios = [result.explanation for result in results if topic_of(result) == FindingTopic.RATIO]
    minimum = max((bound.at_least for bound in bounds if bound.at_least), key=size_of, default="")
    maximum = min((bound.at_most for bound in bounds if bound.at_most), key=size_of, default="")
    max_ratio = min((ratio.bound for ratio in ratios if ratio.bound), key=size_of, default="")

    if not amount.failed:
        minimum, maximum = short_amounts(amount.resource, minimum, maximum)

    if minimum and maximum and not amount.failed:
        phrases = [f"{minimum} to {maximum}"]
    else:
        phrases = [f"{words} {bound}" for words, bound in (("at least", minimum), ("at most", maximum)) if bound]
    if max_ratio and amount.requirement == "limit" and amount.value:
        phrases.append(f"at most {float(size_of(max_ratio)):g} times the request")
    return ", ".join(phrases)


def _origin_lines(amounts: list[_Amount], style: Style, *, is_simulation: bool) -> Iterator[str]:
    """Yield where the amounts that nobody wrote come from."""
    names_by_origin: dict[str, list[str]] = defaultdict(list)
    for amount in amounts:
        if amount.origin is not None and amount.origin.kind != pb.ORIGIN_KIND_DECLARED:
            names_by_origin[_describe_origin(amount.origin, is_simulation=is_simulation)].append(amount.name)

    for origin, names in names_by_origin.items():
        yield from style.paragraph(f"{origin}: {', '.join(names)}", 4, 2)


def _describe_origin(origin: pb.Origin, *, is_simulation: bool) -> str:
    if origin is _STORED_DEFAULT:
        return "Added by a LimitRange when the Pod was created"

    verb = _VERB_BY_ORIGIN.get(origin.kind, "Added")
    if origin.rule.house:
        return f"{verb} by house rule {finding_name(origin.rule.ruleset, origin.rule.rule)}"
    if origin.source.startswith("limitRanges"):
        return f"{verb} from `{_written_key(origin)}` of LimitRange {origin.source_name}"

    source_amount = _PATH.fullmatch(origin.source)
    if origin.kind == pb.ORIGIN_KIND_COPIED and source_amount:
        return f"Copied from the {source_amount['list']}"
    if is_simulation:
        return f"{verb} by rule {finding_name(origin.rule.ruleset, origin.rule.rule)}"
    return f"{verb} by Kubernetes ({origin.rule.rule})"


def _written_key(origin: pb.Origin) -> str:
    """Return the key that the author of a LimitRange wrote: its `default` may itself be copied from its `max`."""
    while origin.earlier.source:
        origin = origin.earlier
    last_step = origin.source.rpartition("].")[2]  # such as "max[cpu]"
    return last_step.partition("[")[0]
