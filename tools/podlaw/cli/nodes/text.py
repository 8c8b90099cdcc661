"""Formats the sync cycles of a node, tables and amounts as text."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable
from podlaw.engine.values.quantity import parse
from podlaw.engine.values.wording import in_bytes
from podlaw.manifests.names import counted
from podlaw.v1 import policy_pb2 as pb

Row = Sequence[str]

IN_BYTES: Final = ("memory", "ephemeral-storage")


def pod_name(pod: pb.PodOnNode) -> str:
    """Return the name of a Pod with its namespace."""
    return "/".join(filter(None, (pod.object.namespace, pod.object.name))) or pod.about


def size_in_bytes(amount: str) -> int:
    """Return the bytes of a quantity."""
    return int(parse(amount).exact)


def size(amount: str | int) -> str:
    """Return bytes in the largest unit that fits, with at most one decimal."""
    count = size_in_bytes(amount) if isinstance(amount, str) else amount
    return in_bytes(count) if count else str(amount)


def steps_text(steps: Sequence[Mapping[str, Any]], conclusions: Sequence[Mapping[str, Any]], style: Style) -> str:
    """Return the events of each sync cycle as lines."""
    return wrapped((line for step, one in zip(steps, conclusions, strict=True) for line in _step(step, one)), style)


def wrapped(lines: Iterator[str], style: Style) -> str:
    """Return lines that fit the width; the rest of a long one is indented further."""
    found: list[str] = []
    for line in map(str.rstrip, map(printable, lines)):
        indent = len(line) - len(line.lstrip())
        found += [line] if len(line) <= style.width else style.paragraph(line.lstrip(), indent, 2)
    return "".join(f"{line}\n" for line in found)


def _step(step: Mapping[str, Any], conclusions: Mapping[str, Any]) -> Iterator[str]:
    conditions = ", ".join(conclusions.get("nodeConditions", ())) or "none"
    yield f"{step['at']}: conditions: {conditions}"
    for name, title in (("observed", "threshold crossed"), ("met", "grace period over")):
        if conclusions.get(name):
            yield f"  {title}: {', '.join(conclusions[name])}"
    for signal, calls in sorted(conclusions.get("nodeReclaim", {}).items()):
        yield f"  {signal}: {', '.join(calls)}"
    for pod, message in conclusions.get("localStorageMessage", {}).items():
        yield f"  evicted: {pod}: {message}"
    evictions = conclusions.get("evictions", ())
    if len(evictions) > 1:
        yield f"  one of {counted(len(evictions), 'outcome')}, which of them is left to chance:"
    for one in evictions:
        yield f"  evicted for {eviction_text(one)}"
    turned_away = [pod for pod, admitted in conclusions.get("admit", {}).items() if not admitted]
    if turned_away:
        yield f"  would not be admitted now: {', '.join(turned_away)}"


def eviction_text(one: Mapping[str, Any]) -> str:
    """Return an eviction for node pressure in one line."""
    return f"{one['signal']}: {one['pod']}, grace {one['gracePeriodSeconds']}s: {one['message']}"


def table(rows: Sequence[Row], style: Style) -> Iterator[str]:
    """Yield rows as aligned columns; the first row contains the headings.

    Columns that do not fit the line width follow in a further table, which repeats the first column. If that
    column takes most of the line, each of its cells gets a line of its own instead.
    """
    widths = [max(len(printable(cell)) for cell in column) for column in zip(*rows, strict=True)]
    if widths[0] > style.width // 2 and sum(widths) + 2 * len(widths) > style.width:
        for row, rest in zip(rows, _columns(rows, range(1, len(widths)), widths), strict=True):
            yield from (f"  {printable(row[0])}", f"  {rest}")
        return
    shown, used = [0], 2 + widths[0]
    for column in range(1, len(widths)):
        if len(shown) > 1 and used + 2 + widths[column] > style.width:
            yield from _columns(rows, shown, widths)
            yield ""
            shown, used = [0], 2 + widths[0]
        shown.append(column)
        used += 2 + widths[column]
    yield from _columns(rows, shown, widths)


def _columns(rows: Sequence[Row], shown: Sequence[int], widths: Sequence[int]) -> Iterator[str]:
    for row in rows:
        yield "  " + "  ".join(printable(row[column]).ljust(widths[column]) for column in shown)
