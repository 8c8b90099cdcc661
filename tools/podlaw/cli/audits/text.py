"""What ``podlaw audit`` prints: a summary that fits a screen.

``FIELDS`` in :mod:`podlaw.fleet.summary` lists what a tally counts. ``sides`` is 2 if the audit compares an old and a
new setup, else 1. ``sign`` is the symbol before a heading, such as a tick.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from podlaw.cli.nodes.text import size
from podlaw.cli.output.style import Style
from podlaw.fleet.counting import LimitTitle, ObjectTitle, Tally
from podlaw.fleet.summary import Finding, facts, findings, is_complete, number, pod_count, reserved
from podlaw.manifests.names import counted

_MAX_REJECTIONS: Final = 10
_MAX_LISTED: Final = 5
_THOUSAND: Final = 1000
_TWO_DIGITS: Final = 10

_HOUSE_WARNING: Final = "house warning"
_TITLES_FOR_ONE_SIDE: Final = {"refused": "would be rejected if {they_were} created again"}
_TITLES_FOR_TWO_SIDES: Final = {
    "refused": "that {are} admitted now would be rejected",
    "admitted": "that {are} rejected now would be admitted",
    "changed": "would be different",
}
_REMARKS: Final = {
    "failed": ("error", "object", " without an answer"),
    "unchecked": ("error", "object", " not checked"),
    "warning": ("warning", "warning", ""),
}
"""The kinds of facts that get only a count and one example: their sign, their noun, and the words after it."""

Units = Mapping[str, str]
"""The unit of each resource, such as ``bytes``."""


def summary(tally: Tally, style: Style, units: Units, sides: int) -> Iterator[str]:
    """Yield the lines about a tally of one side, or of two that are compared."""
    for kind, title, group in groups(tally, sides):
        if group:
            sign = "warning" if kind in ("changed", "warned", _HOUSE_WARNING) else kind
            yield style.heading(sign, title)
            yield from _group_lines(group, style, _MAX_REJECTIONS if kind == "refused" else _MAX_LISTED)
        elif kind == "refused" and not number(tally, "warned"):
            yield _no_rejection_heading(tally, title, style)

    for text in (*requests(tally, units, sides), *classes(tally)):
        yield from style.paragraph(text, 0, 2)
    yield from _node_lines(tally, style)
    yield from _remark_lines(tally, style)

    skipped = [f"{count:,} {fact[1]}" for fact, count in sorted(tally.items()) if fact[0] == "left"]
    if skipped:
        yield from style.paragraph(f"Skipped: {', '.join(skipped)}", 0, 2)


def _no_rejection_heading(tally: Tally, title: str, style: Style) -> str:
    """Say that nothing is rejected. This gets a tick only if everything was checked, without a warning."""
    if not is_complete(tally):
        sign = "error"
    elif number(tally, "warning"):
        sign = "warning"
    else:
        sign = "admitted"
    return style.heading(sign, title if number(tally, "answered") else "No Pod or claim was checked")


def _remark_lines(tally: Tally, style: Style) -> Iterator[str]:
    """Yield a count and an example for errors, for unchecked objects and for warnings."""
    house_warnings = facts(tally, _HOUSE_WARNING) + facts(tally, f"also {_HOUSE_WARNING}")
    already_shown = {(workload, reason) for _, workload, _, reason, *_ in house_warnings}

    for kind, (sign, noun, words) in _REMARKS.items():
        remarks = facts(tally, kind)
        if kind == "warning":
            remarks = [fact for fact in remarks if fact not in already_shown]
        if remarks:
            count = sum(tally[kind, *fact] for fact in remarks)
            yield style.heading(sign, f"{counted(count, noun)}{words}: -o jsonl lists all")
            yield from style.paragraph(": ".join(filter(None, remarks[0])), 2, 2)


def groups(tally: Tally, sides: int) -> Iterator[tuple[str, str, list[Finding]]]:
    """Yield each kind of findings with a title and the findings."""
    predicates = _TITLES_FOR_TWO_SIDES if sides > 1 else _TITLES_FOR_ONE_SIDE
    for kind, predicate in predicates.items():
        group = findings(tally, kind)
        yield kind, _group_title(group, predicate), group

    if on_trial := findings(tally, _HOUSE_WARNING):
        count = pod_count(on_trial)
        subject = "1 Pod or claim gets" if count == 1 else f"{count:,} Pods and claims get"
        yield _HOUSE_WARNING, f"{subject} warnings of house rules, such as those on trial", on_trial

    if warned := findings(tally, "warned"):
        noun = "new warning" if sides > 1 else "warning"
        yield "warned", f"{counted(len(warned), noun)} about namespaces", warned


def _group_title(group: list[Finding], predicate: str) -> str:
    """Return a title such as "3 Pods and claims would be different"."""
    count = pod_count(group)
    if any(isinstance(finding.workload, ObjectTitle | LimitTitle) for finding in group):
        subject = counted(count, "object")
    elif count == 0:
        subject = "No Pods or claims"
    elif count == 1:
        subject = "1 Pod or claim"
    else:
        subject = f"{count:,} Pods and claims"

    if count == 1:
        return f"{subject} {predicate.format(are='is', they_were='it were')}"
    return f"{subject} {predicate.format(are='are', they_were='they were')}"


def _group_lines(group: Sequence[Finding], style: Style, max_shown: int) -> Iterator[str]:
    """Yield the counts by rule and by namespace, and the largest findings."""
    by_rule: Counter[str] = Counter()
    by_namespace: Counter[str] = Counter()
    for finding in group:
        by_rule[finding.rule or "-"] += finding.count
        if not finding.is_further:  # otherwise another finding counts the same Pods
            by_namespace[finding.namespace or "-"] += finding.count
    yield from style.paragraph(f"by rule: {_format_counts(by_rule)}", 2, 2)
    yield from style.paragraph(f"by namespace: {_format_counts(by_namespace)}", 2, 2)

    width = len(f"{group[0].count:,}")
    for finding in group[:max_shown]:
        yield from style.paragraph(f"{finding.count:{width},}  {finding.workload}: {finding.reason}", 2, width + 2)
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
        changes = {}
        for namespace in before.keys() & after.keys():
            if change := after[namespace][resource] - before[namespace][resource]:
                changes[namespace] = change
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
    amount = thousandths / _THOUSAND
    if 0 < amount < 1:
        return f"{thousandths}m"
    if units.get(resource) == "bytes":
        return size(int(amount))
    if amount >= _TWO_DIGITS or amount.is_integer():
        return f"{amount:,.0f}"
    return f"{amount:,.1f}"


def classes(tally: Tally) -> Iterator[str]:
    """Yield how many Pods get another QoS class."""
    moves = sorted((fact[1:], count) for fact, count in tally.items() if fact[0] == "class")
    if moves:
        yield "QoS classes: " + ", ".join(f"{count:,} {' -> '.join(names)}" for names, count in moves)


def _node_lines(tally: Tally, style: Style) -> Iterator[str]:
    """Yield which Pods use too much local storage, and which are evicted first."""
    for kind, sign, state in (("over", "refused", "over a limit"), ("near", "warning", "near a limit")):
        usages = facts(tally, kind)
        if usages:
            yield style.heading(sign, f"Local storage: {len(usages):,} {state}")
            for node, pod, part, used, limit in usages[:_MAX_LISTED]:
                yield from style.paragraph(f"{node}: {pod}, {part}: {used} of {limit}", 2, 2)

    evicted_first = facts(tally, "first")
    if evicted_first:
        yield "Evicted first if a node runs short; -o jsonl lists all:"
        for node, pod, signals in evicted_first[:_MAX_LISTED]:
            yield from style.paragraph(f"{node}: {pod} ({signals})", 2, 2)
