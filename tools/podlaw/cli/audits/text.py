"""What ``podlaw audit`` prints: a summary that fits a screen."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from podlaw.cli.nodes.text import size
from podlaw.cli.output.style import Style
from podlaw.fleet.counting import LimitTitle, ObjectTitle, Tally
from podlaw.fleet.summary import Finding, facts, findings, is_complete, number, pod_count, reserved
from podlaw.manifests.names import counted

_LARGEST: Final = 10
_OTHERS: Final = 5
_THOUSAND: Final = 1000
_SMALL: Final = 10

_HOUSE: Final = "house warning"
_REFUSED: Final = {"refused": "would be rejected if {they_were} created again"}
_CHANGES: Final = {
    "refused": "that {are} admitted now would be rejected",
    "admitted": "that {are} rejected now would be admitted",
    "changed": "would be different",
}
_SINGLE: Final = {
    "failed": ("error", "object", " without an answer"),
    "unchecked": ("error", "object", " not checked"),
    "warning": ("warning", "warning", ""),
}

Units = Mapping[str, str]
"""The unit of each resource, such as ``bytes``."""


def summary(tally: Tally, style: Style, units: Units, sides: int) -> Iterator[str]:
    """Yield the lines about a tally of one side, or of two that are compared."""
    for kind, title, found in groups(tally, sides):
        if found:
            yield style.heading("warning" if kind in ("changed", "warned", _HOUSE) else kind, title)
            yield from _group(found, style, _LARGEST if kind == "refused" else _OTHERS)
        elif kind == "refused" and not number(tally, "warned"):
            kind_of_sign = "warning" if number(tally, "warning") else "admitted"
            if not is_complete(tally):
                kind_of_sign = "error"
            yield style.heading(kind_of_sign, title if number(tally, "answered") else "No Pod or claim was checked")
    for text in (*requests(tally, units, sides), *classes(tally)):
        yield from style.paragraph(text, 0, 2)
    yield from _nodes(tally, style)
    grouped = {(fact[1], fact[3]) for kind in (_HOUSE, f"also {_HOUSE}") for fact in facts(tally, kind)}
    for kind, (sign, noun, words) in _SINGLE.items():
        if others := [fact for fact in facts(tally, kind) if kind != "warning" or fact not in grouped]:
            count = sum(tally[kind, *fact] for fact in others)
            yield style.heading(sign, f"{counted(count, noun)}{words}: -o jsonl lists all")
            yield from style.paragraph(": ".join(filter(None, others[0])), 2, 2)
    left = [f"{count:,} {fact[1]}" for fact, count in sorted(tally.items()) if fact[0] == "left"]
    if left:
        yield from style.paragraph(f"Skipped: {', '.join(left)}", 0, 2)


def groups(tally: Tally, sides: int) -> Iterator[tuple[str, str, list[Finding]]]:
    """Yield each kind of findings with a title and the findings."""
    for kind, what in (_CHANGES if sides > 1 else _REFUSED).items():
        found = findings(tally, kind)
        count = pod_count(found)
        nouns = {0: "No Pods or claims", 1: "1 Pod or claim"}
        if any(isinstance(finding.workload, ObjectTitle | LimitTitle) for finding in found):
            nouns = {count: counted(count, "object")}
        verbs = {"are": "is", "they_were": "it were"} if count == 1 else {"are": "are", "they_were": "they were"}
        yield kind, f"{nouns.get(count, f'{count:,} Pods and claims')} {what.format_map(verbs)}", found
    if on_trial := findings(tally, _HOUSE):
        count = pod_count(on_trial)
        subject = "1 Pod or claim gets" if count == 1 else f"{count:,} Pods and claims get"
        yield _HOUSE, f"{subject} warnings of house rules, such as those on trial", on_trial
    if warned := findings(tally, "warned"):
        yield "warned", f"{counted(len(warned), 'new warning' if sides > 1 else 'warning')} about namespaces", warned


def _group(found: Sequence[Finding], style: Style, most: int) -> Iterator[str]:
    """Yield what findings have in common, and the largest of them."""
    for name, by in (("by rule", "rule"), ("by namespace", "namespace")):
        counts: Counter[str] = Counter()
        for one in (finding for finding in found if by == "rule" or not finding.is_further):
            counts[getattr(one, by) or "-"] += one.count
        yield from style.paragraph(f"{name}: {_listed(counts)}", 2, 2)
    width = len(f"{found[0].count:,}")
    for one in found[:most]:
        yield from style.paragraph(f"{one.count:{width},}  {one.workload}: {one.reason}", 2, width + 2)
    if len(found) > most:
        yield f"  and {counted(len(found) - most, 'more finding')}: -o jsonl lists all"
    yield ""


def _listed(counts: Counter[str]) -> str:
    largest = sorted(counts.items(), key=lambda one: (-one[1], one[0]))
    more = f", {len(largest) - _OTHERS} more" if len(largest) > _OTHERS else ""
    return ", ".join(f"{name} {count:,}" for name, count in largest[:_OTHERS]) + more


def requests(tally: Tally, units: Units, sides: int) -> Iterator[str]:
    """Yield what all Pods request together and, if two sides are compared, what changes."""
    before, after = (reserved(tally, side) for side in (0, sides - 1))
    old, new = (sum(one.values(), Counter()) for one in (before, after))
    names = sorted(old | new)
    yield f"Requests in total: {', '.join(_change(name, old[name], new[name], units) for name in names) or 'none'}"
    for name in names if old != new else ():
        changes = {space: after[space][name] - before[space][name] for space in before.keys() & after.keys()}
        largest = sorted((one for one in changes.items() if one[1]), key=lambda one: (-abs(one[1]), one[0]))
        if largest:
            listed = ", ".join(f"{space} {_signed(name, amount, units)}" for space, amount in largest[:_OTHERS])
            yield f"Requests of {name} change most in {listed}"


def _change(resource: str, before: int, after: int, units: Units) -> str:
    old, new = (_amount(resource, amount, units) for amount in (before, after))
    return f"{resource} {old}" if before == after else f"{resource} {old} -> {new}"


def _signed(resource: str, amount: int, units: Units) -> str:
    return f"{'+' if amount > 0 else '-'}{_amount(resource, abs(amount), units)}"


def _amount(resource: str, thousandths: int, units: Units) -> str:
    """Return a rounded amount with at least two digits."""
    amount = thousandths / _THOUSAND
    if 0 < amount < 1:
        return f"{thousandths}m"
    if units.get(resource) == "bytes":
        return size(int(amount))
    return f"{amount:,.{0 if amount >= _SMALL or amount == int(amount) else 1}f}"


def classes(tally: Tally) -> Iterator[str]:
    """Yield how many Pods get another QoS class."""
    found = sorted((fact[1:], count) for fact, count in tally.items() if fact[0] == "class")
    if found:
        yield "QoS classes: " + ", ".join(f"{count:,} {' -> '.join(names)}" for names, count in found)


def _nodes(tally: Tally, style: Style) -> Iterator[str]:
    """Yield which Pods use too much local storage, and which are evicted first."""
    for kind, sign, what in (("over", "refused", "over a limit"), ("near", "warning", "near a limit")):
        found = facts(tally, kind)
        if found:
            yield style.heading(sign, f"Local storage: {len(found):,} {what}")
            for node, pod, part, used, most in found[:_OTHERS]:
                yield from style.paragraph(f"{node}: {pod}, {part}: {used} of {most}", 2, 2)
    first = facts(tally, "first")
    if first:
        yield "Evicted first if a node runs short; -o jsonl lists all:"
        for node, pod, signals in first[:_OTHERS]:
            yield from style.paragraph(f"{node}: {pod} ({signals})", 2, 2)
