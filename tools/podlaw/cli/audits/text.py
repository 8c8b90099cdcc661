"""What ``podlaw audit`` prints: a summary that fits a screen.

:mod:`podlaw.audit.rows` lists what a tally counts. ``sides`` is 2 if the audit compares an old and a
new setup, else 1.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from podlaw.audit.rows import FindingRow, ObjectTitle, ReportedText, Row, RowKind, Tally
from podlaw.audit.summary import Findings, fields_of, findings, is_complete, number, pod_count, reserved
from podlaw.cli.nodes.text import size
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.objects.names import counted
from podlaw.manifests.problems.notices import TextWithSetting
from podlaw.manifests.problems.skipped import describe_skipped

_MAX_REJECTIONS: Final = 10
_MAX_LISTED: Final = 5
_TWO_DIGITS: Final = 10

# The signs before headings, by their names in `Style`.
_TICK: Final = "admitted"
_CROSS: Final = "refused"
_EXCLAMATION_MARK: Final = "warning"
_QUESTION_MARK: Final = "error"

_SIGNS_OF_GROUPS: Final = {
    RowKind.REJECTED: _CROSS,
    RowKind.NEWLY_ADMITTED: _TICK,
    RowKind.CHANGED: _EXCLAMATION_MARK,
    RowKind.HOUSE_WARNING: _EXCLAMATION_MARK,
    RowKind.NAMESPACE_WARNING: _EXCLAMATION_MARK,
}
_TITLES_FOR_ONE_SIDE: Final = {RowKind.REJECTED: "would be rejected if {they_were} created again"}
_TITLES_FOR_TWO_SIDES: Final = {
    RowKind.REJECTED: "that {are} admitted now would be rejected",
    RowKind.NEWLY_ADMITTED: "that {are} rejected now would be admitted",
    RowKind.CHANGED: "would be different",
}

_HOUSE_WARNINGS: Final = RowKind.HOUSE_WARNING, RowKind.ALSO_HOUSE_WARNING
"""A tally also has these among the warnings about objects."""


class _RemarkHeading(NamedTuple):
    sign: str
    noun: str
    suffix: str = ""


_REMARK_HEADINGS: Final = {
    RowKind.ERROR: _RemarkHeading(_QUESTION_MARK, "object", " without an answer"),
    RowKind.NOT_CHECKED: _RemarkHeading(_QUESTION_MARK, "object", " not checked"),
    RowKind.WARNING: _RemarkHeading(_EXCLAMATION_MARK, "warning"),
}
"""The kinds of rows that get only a count and examples."""

Units = Mapping[str, str]
"""The unit of each resource, such as ``bytes``."""


def summary(tally: Tally, style: Style, units: Units, sides: int) -> Iterator[str]:
    """Yield the lines about a tally of one side, or of two that are compared."""
    for kind, title, group in groups(tally, sides):
        if group:
            is_undeserved_tick = _SIGNS_OF_GROUPS[kind] == _TICK and not is_complete(tally)
            sign = _QUESTION_MARK if is_undeserved_tick else _SIGNS_OF_GROUPS[kind]
            has_failure = any((RowKind.FAILURE, finding.workload, finding.reason) in tally for finding in group)
            yield style.heading(_CROSS if has_failure else sign, title)
            yield from _group_lines(group, style, _MAX_REJECTIONS if kind == RowKind.REJECTED else _MAX_LISTED)
        elif kind == RowKind.REJECTED and not number(tally, RowKind.NAMESPACE_WARNING):
            yield _no_rejection_heading(tally, title, style)

    for text in (*requests(tally, units, sides), *classes(tally)):
        yield from style.paragraph(text, indent=0, hanging=2)
    yield from _node_lines(tally, style)
    yield from _remark_lines(tally, style)

    skipped = [
        describe_skipped(tally[RowKind.SKIPPED, reason], reason) for (reason,) in fields_of(tally, RowKind.SKIPPED)
    ]
    if skipped:
        yield from style.paragraph(f"Skipped: {', '.join(skipped)}", indent=0, hanging=2)
    yield from style.paragraph(" ".join(notes(tally)), indent=0, hanging=2)


def notes(tally: Tally) -> list[str]:
    """Return the sentences about the audit as a whole."""
    return [text for (text,) in fields_of(tally, RowKind.NOTE)]


def _under_heading(text: str, style: Style) -> Iterator[str]:
    return style.paragraph(text, indent=2, hanging=2)


def _no_rejection_heading(tally: Tally, title: str, style: Style) -> str:
    """Say that nothing is rejected. This gets a tick only if everything was checked, without a warning."""
    if not is_complete(tally):
        sign = _QUESTION_MARK
    elif number(tally, RowKind.WARNING):
        sign = _EXCLAMATION_MARK
    else:
        sign = _TICK
    return style.heading(sign, title if number(tally, RowKind.ANSWERED) else "No Pod or PVC was checked")


def _remark_lines(tally: Tally, style: Style) -> Iterator[str]:
    """Yield a count and examples for errors, for unchecked objects and for warnings."""
    house_warnings = (FindingRow(*row) for row in tally if row[0] in _HOUSE_WARNINGS)
    already_shown = {(row.workload, row.reason) for row in house_warnings}
    for kind, heading in _REMARK_HEADINGS.items():
        remarks = fields_of(tally, kind)
        if kind == RowKind.WARNING:
            remarks = [fields for fields in remarks if fields not in already_shown]
        if remarks:
            count = sum(tally[kind, *fields] for fields in remarks)
            failures = [fields for fields in fields_of(tally, RowKind.FAILURE) if (kind, *fields) in tally]
            title = f"{counted(count, heading.noun)}{heading.suffix}: -o jsonl lists all"
            yield style.heading(_CROSS if failures else heading.sign, title)
            examples = _choose_examples(remarks) if kind == RowKind.WARNING else remarks[:1]
            settings = dict.fromkeys(text.setting for _, text in failures if isinstance(text, TextWithSetting))
            for example in failures[:_MAX_LISTED] or examples:
                text = ": ".join(field for field in example if field)
                for advice, line in settings:
                    text = text.removesuffix(f" {advice} {line}")
                yield from _under_heading(text, style)
            for advice, line in settings:
                yield from _under_heading(advice, style)
                yield printable(f"    {line}")  # it is not wrapped, so that it can be copied


def _choose_examples(warnings: Sequence[Row]) -> list[Row]:
    """Return a few titles and texts of warnings, all different, first those about what a cluster has reported."""
    reported = [(title, text) for title, text in warnings if isinstance(text, ReportedText)]
    return [first for first, *_ in grouped((*reported, *warnings), key=lambda row: row[1]).values()][:_MAX_LISTED]


def groups(tally: Tally, sides: int) -> Iterator[tuple[RowKind, str, Findings]]:
    """Yield each kind of findings with a title and the findings."""
    predicates = _TITLES_FOR_TWO_SIDES if sides > 1 else _TITLES_FOR_ONE_SIDE
    for kind, predicate in predicates.items():
        group = findings(tally, kind)
        yield kind, _group_title(group, predicate), group

    if on_trial := findings(tally, RowKind.HOUSE_WARNING):
        count = pod_count(on_trial)
        subject = "1 Pod or PVC gets" if count == 1 else f"{count:,} Pods and PVCs get"
        yield RowKind.HOUSE_WARNING, f"{subject} warnings of house rules, such as those on trial", on_trial

    if warned := findings(tally, RowKind.NAMESPACE_WARNING):
        noun = "new warning" if sides > 1 else "warning"
        yield RowKind.NAMESPACE_WARNING, f"{counted(len(warned), noun)} about namespaces", warned


def _group_title(group: Findings, predicate: str) -> str:
    """Return a title such as "3 Pods and PVCs would be different"."""
    count = pod_count(group)
    if any(isinstance(finding.workload, ObjectTitle) for finding in group):
        subject = counted(count, "object")
    elif count == 0:
        subject = "No Pods or PVCs"
    elif count == 1:
        subject = "1 Pod or PVC"
    else:
        subject = f"{count:,} Pods and PVCs"

    if count == 1:
        return f"{subject} {predicate.format(are='is', they_were='it were')}"
    return f"{subject} {predicate.format(are='are', they_were='they were')}"


def _group_lines(group: Findings, style: Style, max_shown: int) -> Iterator[str]:
    """Yield the counts by rule and by namespace, and the largest findings."""
    by_rule: Counter[str] = Counter()
    by_namespace: Counter[str] = Counter()
    for finding, count in group.items():
        by_rule[finding.rule or "-"] += count
        if not finding.is_further:  # otherwise another finding counts the same Pods
            by_namespace[finding.namespace or "-"] += count
    yield from _under_heading(f"by rule: {_format_counts(by_rule)}", style)
    yield from _under_heading(f"by namespace: {_format_counts(by_namespace)}", style)

    width = len(f"{max(group.values()):,}")
    for finding, count in list(group.items())[:max_shown]:
        count_column = f"{count:{width},}  "
        text = f"{count_column}{finding.workload}: {finding.reason}"
        yield from style.paragraph(text, indent=2, hanging=len(count_column))
    if len(group) > max_shown:
        yield f"  and {counted(len(group) - max_shown, 'more finding')}: -o jsonl lists all"
    yield ""


def _format_counts(counts: Counter[str]) -> str:
    texts = [f"{name} {counts[name]:,}" for name in _largest(counts)]
    if len(counts) > _MAX_LISTED:
        texts.append(f"{len(counts) - _MAX_LISTED} more")
    return ", ".join(texts)


def _largest(amounts: Mapping[str, int]) -> list[str]:
    """Return the names of the few amounts that are furthest from zero."""
    return sorted(amounts, key=lambda name: (-abs(amounts[name]), name))[:_MAX_LISTED]


def requests(tally: Tally, units: Units, sides: int) -> Iterator[str]:
    """Yield what all Pods request together and, if two sides are compared, what changes."""
    before = reserved(tally, 0)
    after = reserved(tally, sides - 1)
    old_totals: Counter[str] = sum(before.values(), Counter())
    new_totals: Counter[str] = sum(after.values(), Counter())
    resources = sorted(old_totals | new_totals)

    totals = [_format_total(resource, old_totals[resource], new_totals[resource], units) for resource in resources]
    yield f"Requests in total: {', '.join(totals) or 'none'}"
    if old_totals == new_totals:
        return

    for resource in resources:
        differences = {name: after[name][resource] - before[name][resource] for name in before.keys() & after.keys()}
        changes = {namespace: change for namespace, change in differences.items() if change}
        if changes:
            texts = [f"{name} {_format_change(resource, changes[name], units)}" for name in _largest(changes)]
            yield f"Requests of {resource} change most in {', '.join(texts)}"


def _format_total(resource: str, before: int, after: int, units: Units) -> str:
    text = f"{resource} {_format_amount(resource, before, units)}"
    if after != before:
        text += f" -> {_format_amount(resource, after, units)}"
    return text


def _format_change(resource: str, amount: int, units: Units) -> str:
    return f"{'+' if amount > 0 else '-'}{_format_amount(resource, abs(amount), units)}"


def _format_amount(resource: str, thousandths: int, units: Units) -> str:
    """Round an amount for the screen, as in 250m, 2.5 or 1,200. Bytes get a suffix."""
    amount = thousandths / 1000
    if 0 < amount < 1:
        return f"{thousandths}m"
    if units.get(resource) == "bytes":
        return size(int(amount))
    if amount >= _TWO_DIGITS or amount.is_integer():
        return f"{amount:,.0f}"
    return f"{amount:,.1f}"


def classes(tally: Tally) -> Iterator[str]:
    """Yield how many Pods get another QoS class."""
    moves = [
        f"{tally[RowKind.QOS_CHANGE, old, new]:,} {old} -> {new}" for old, new in fields_of(tally, RowKind.QOS_CHANGE)
    ]
    if moves:
        yield f"QoS classes: {', '.join(moves)}"


def _node_lines(tally: Tally, style: Style) -> Iterator[str]:
    """Yield which Pods use too much local storage, and which are evicted first."""
    for kind, sign, state in (
        (RowKind.OVER_LIMIT, _CROSS, "over a limit"),
        (RowKind.NEAR_LIMIT, _EXCLAMATION_MARK, "near a limit"),
    ):
        usages = fields_of(tally, kind)
        if usages:
            yield style.heading(sign, f"Local storage: {len(usages):,} {state}")
            for node, pod, part, used, limit in usages[:_MAX_LISTED]:
                yield from _under_heading(f"{node}: {pod}, {part}: {used} of {limit}", style)

    evicted_first = fields_of(tally, RowKind.EVICTED_FIRST)
    if evicted_first:
        yield "Evicted first if a node runs short; -o jsonl lists all:"
        for node, pod, signals in evicted_first[:_MAX_LISTED]:
            yield from _under_heading(f"{node}: {pod} ({signals})", style)
