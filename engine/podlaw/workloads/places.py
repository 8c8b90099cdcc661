"""Finds where the fields of answers are written in the manifests."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Final

from podlaw.manifests.documents import FILE
from podlaw.manifests.editing.positions import FieldPath, locate
from podlaw.manifests.json_path import steps_of
from podlaw.manifests.units.subjects import Source, Subject
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_findings import APPLY, CONTROLLERS

_ROOT: Final = re.compile(
    r"(?:pod|persistentVolumeClaim|limitRanges\[(?P<range>\d+)\]|resourceQuotas\[(?P<quota>\d+)\])(?:\.|$)"
)
"""The input that a path can begin with."""
_QUOTA_AMOUNTS: Final = steps_of("spec.hard")

Field = tuple[Subject, FieldPath, pb.Place]
"""A field of an object, and the message that gets its place."""


def add_places(answers: Iterable[Answer]) -> None:
    """Add the place of its field to each finding; files with findings are parsed again for this."""
    fill_places(field for answer in answers for field in finding_fields(answer))


def finding_fields(answer: Answer) -> Iterator[Field]:
    """Yield the field of each finding, and those of the steps of its alternative."""
    for finding in answer.findings:
        yield subject_at(answer, finding.root), steps_of(_choose_field(finding)), finding.place
        for step in finding.alternative_steps:
            if step.path:
                yield subject_at(answer, step.root), steps_of(step.path), step.place


def quota_of(answer: Answer, finding: pb.Finding) -> Subject | None:
    """Return the ResourceQuota that a finding asks to raise, if there is one."""
    is_of_namespace = finding.stage in (APPLY, CONTROLLERS)
    if not is_of_namespace or not finding.explanation.at_least:
        return None
    return next((quota for quota in answer.quotas if quota.name == finding.explanation.subject), None)


def quota_places(answer: Answer, findings: Iterable[pb.Finding]) -> list[pb.Place]:
    """Return the places of the amounts of ResourceQuotas that findings ask to raise."""
    fields: list[Field] = []
    for finding in findings:
        if quota := quota_of(answer, finding):
            path = (*_QUOTA_AMOUNTS, finding.explanation.resource)
            fields.append((quota, path, pb.Place()))
    fill_places(fields)
    return [place for _, _, place in fields if place.file]


def origin_fields(answer: Answer) -> Iterator[Field]:
    """Yield the field that each value comes from: its own, or the one of a LimitRange that its author wrote."""
    if answer.verdict is None:
        return
    for value in answer.verdict.values:
        source = _first_source(value.origin) or value.path
        yield *field_at(answer, source), value.origin.place


def _first_source(origin: pb.Origin) -> str:
    """Return the field that a value was first copied from, such as the ``max`` that became a ``default``."""
    earlier_source = _first_source(origin.earlier) if origin.HasField("earlier") else ""
    return earlier_source or origin.source


def fill_places(fields: Iterable[Field]) -> None:
    """Find the places of fields, as far as their objects are from files."""
    by_source: dict[Source, list[tuple[FieldPath, pb.Place]]] = defaultdict(list)
    for subject, steps, place in fields:
        if subject.source is not None:
            by_source[subject.source].append(((*subject.path, *steps), place))

    # Each file is parsed once for all its fields, unless it has an `origin` that knows their places.
    for source, source_fields in by_source.items():
        positions = {} if source.origin else locate(source.data, [path for path, _ in source_fields], FILE)
        for path, place in source_fields:
            if source.origin:
                name, line, column = source.origin(path)
            else:
                name = source.label
                line, column = positions[path].key
            place.CopyFrom(pb.Place(file=valid_unicode(name), line=line, column=column))


def valid_unicode(text: str) -> str:
    """Return a text as valid Unicode: a file name can be any bytes."""
    return text.encode("utf-8", "backslashreplace").decode()


def field_at(answer: Answer, path: str) -> tuple[Subject, FieldPath]:
    """Return the object that a path in a request leads to, and the steps to its field."""
    return subject_at(answer, path), steps_of(_ROOT.sub("", path, count=1))


def subject_at(answer: Answer, path: str) -> Subject:
    """Return the object that a path leads to: the subject of the answer, or a LimitRange or ResourceQuota."""
    root = _ROOT.match(path)
    if root and root["range"]:
        return answer.limit_ranges[int(root["range"])]
    if root and root["quota"]:
        return answer.quotas[int(root["quota"])]
    return answer.subject


def _choose_field(finding: pb.Finding) -> str:
    """Return the field to change, else the one that Kubernetes names; "" if there is none."""
    paths = (finding.explanation.at, finding.field)
    return next((path for path in paths if path.startswith(("spec", "metadata"))), "")
