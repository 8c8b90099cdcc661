"""The steps of admission under titles, such as "In the manifest" and "Added", for `why` and `explain`."""

from collections.abc import Iterable, Iterator, Sequence

from podlaw.analysis.comparison import kubernetes_message
from podlaw.cli.output.origins import origin_text
from podlaw.cli.output.style import Style
from podlaw.manifests.objects.names import counted
from podlaw.manifests.units.subjects import POD
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer

Lines = Iterator[tuple[int, str]]
"""Lines with their indentation depth."""


def value_sections(values: Sequence[pb.Value], style: Style) -> Iterator[str]:
    """Yield how an object got its amounts."""
    yield from section("In the manifest", declared_lines(values), style)
    yield from section("Added", _short_origin_lines(values), style)


def message_sections(rejections: Sequence[pb.Finding], style: Style) -> Iterator[str]:
    """Yield rejections in the words of Kubernetes and of house rules."""
    by_kubernetes = [finding for finding in rejections if finding.reported and not finding.rule.house]
    messages = dict.fromkeys(kubernetes_message(finding) for finding in by_kubernetes)
    yield from section("Kubernetes says", plain_lines(messages), style)
    yield from section("House rules say", ((0, finding.message) for finding in rejections if finding.rule.house), style)


def section(title: str, lines: Lines, style: Style) -> Iterator[str]:
    """Yield a title and the lines below it; nothing without lines."""
    body = list(lines)
    if body:
        yield f"  {style.painted(title, 'bold')}"
    for depth, text in body:
        yield from style.paragraph(text, 4 + 2 * depth, 2)


def plain_lines(texts: Iterable[str]) -> Lines:
    """Return a line for each text that is not empty."""
    return ((0, text) for text in texts if text)


def declared_lines(values: Iterable[pb.Value]) -> Lines:
    """Yield a line for each container and list with what the manifest contains."""
    lists: dict[tuple[str, str], list[str]] = {}
    for value in values:
        if value.origin.kind == pb.ORIGIN_KIND_DECLARED:
            lists.setdefault((value.subject, value.list), []).append(f"{value.resource} {value.value}")
    for (subject, name), amounts in lists.items():
        yield 0, f"{subject}: {name} {', '.join(amounts)}"


def _short_origin_lines(values: Iterable[pb.Value]) -> Lines:
    """Yield the values that rules added, with one line for each container and source."""
    groups: dict[tuple[str, str], list[str]] = {}
    for value in values:
        origin = value.origin
        if origin.kind == pb.ORIGIN_KIND_DECLARED:
            continue
        if origin.source.startswith("limitRanges["):
            source = f"filled by LimitRange {origin.source_name}"
        else:
            source = origin_text(origin)
        groups.setdefault((value.subject, source), []).append(f"{value.list} {value.resource} {value.value}")

    for (subject, source), amounts in groups.items():
        yield 0, f"{subject}: {', '.join(amounts)}, {source}"


def quota_room_lines(answer: Answer) -> Lines:
    """Yield how many such objects fit into each ResourceQuota."""
    if answer.verdict is None or "quotaRoom" not in answer.verdict.conclusions.more:
        return
    noun = "such Pod" if answer.subject.kind == POD else "such PVC"
    for quota, room in sorted(answer.verdict.conclusions.more["quotaRoom"].entries.items()):
        yield 0, f"{quota} allows {counted(int(room), noun)}"
