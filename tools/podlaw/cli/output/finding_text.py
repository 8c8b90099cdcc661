"""The lines that both a rejection and a warning can have: a table, the places to edit, and the rule."""

from collections.abc import Iterable, Iterator, Sequence

from podlaw.cli.output.conclusions import speaker
from podlaw.cli.output.finding_table import table_lines
from podlaw.cli.output.repeats import Line
from podlaw.cli.output.style import Style
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.places import quota_places
from podlaw.workloads.results import causes_of


def finding_table_lines(finding: pb.Finding, answer: Answer) -> Iterator[Line]:
    """Yield the table of a finding, if it has one."""
    return table_lines(finding.explanation.more.get("table", ""), answer.subject.namespace)


def place_lines(answer: Answer, findings: Sequence[pb.Finding], style: Style) -> Iterator[str]:
    """Yield the places to edit outside an object's own file: in the sources of a rendered object, and in quotas."""
    source = answer.subject.source
    if source is not None and source.origin is not None:  # a chart or overlay has rendered it
        shown_findings = causes_of(answer) or answer.warnings
        places = [finding.place for finding in findings if finding in shown_findings]
        for finding in findings:
            places += (step.place for step in finding.alternative_steps if not step.root)  # in the object itself
        elsewhere = [place for place in places if place.file not in ("", source.label)]
        yield from _list_places("Set in", elsewhere, style)
    yield from _list_places("The quota is in", quota_places(answer, findings), style)


def _list_places(introduction: str, places: Iterable[pb.Place], style: Style) -> Iterator[str]:
    distinct = sorted({(place.file, place.line) for place in places})
    if distinct:
        listing = ", ".join(f"{file}:{line}" for file, line in distinct)
        yield from style.paragraph(f"{introduction} {listing}", indent=2, hanging=2)


def detail_lines(finding: pb.Finding, style: Style) -> Iterator[str]:
    """Yield the name, the rule and Kubernetes' message of a finding."""
    rule_place = f"{finding.rule.file}:{finding.rule.line}" if finding.rule.file else ""
    yield from style.paragraph(f"{finding.name}  {rule_place}".rstrip(), indent=4, hanging=2)
    if finding.message and finding.message != finding.summary:
        message = f"{finding.field}: {finding.message}" if finding.field else finding.message
        yield from style.paragraph(f"{speaker(finding)}: {message}", indent=4, hanging=2)


def capitalize(text: str) -> str:
    """Return a sentence with a capital letter; a path such as ``spec.limits`` stays as it is."""
    first_word, _, _ = text.partition(" ")
    return text[:1].upper() + text[1:] if first_word.isalpha() else text
