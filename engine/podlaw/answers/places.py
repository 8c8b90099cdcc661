"""Finds where the fields of answers are written in the manifests."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Final

from podlaw.answers.answer import Answer
from podlaw.answers.namespaces import APPLY, CONTROLLERS
from podlaw.manifests.documents import FILE
from podlaw.manifests.json_path import steps_of
from podlaw.manifests.positions import FieldPath, locate
from podlaw.manifests.subjects import Source, Subject
from podlaw.v1 import policy_pb2 as pb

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
        yield subject_at(answer, finding.root), steps_of(_field(finding)), finding.place
        for step in finding.alternative_steps:
            if step.path:
                yield subject_at(answer, step.root), steps_of(step.path), step.place


def quota_of(answer: Answer, finding: pb.Finding) -> Subject | None:
    """Return the ResourceQuota that a finding asks to raise, if there is one."""
    named = (quota for quota in answer.quotas if quota.name == finding.explanation.subject)
    is_of_namespace = finding.stage in (APPLY, CONTROLLERS)
    return next(named, None) if is_of_namespace and finding.explanation.at_least else None


def quota_places(answer: Answer, findings: Iterable[pb.Finding]) -> list[pb.Place]:
    """Return the places of the amounts of ResourceQuotas that findings ask to raise."""
    fields = [
        (quota, (*_QUOTA_AMOUNTS, finding.explanation.resource), pb.Place())
        for finding in findings
        if (quota := quota_of(answer, finding))
    ]
    fill_places(fields)
    return [place for _, _, place in fields if place.file]


def origin_fields(answer: Answer) -> Iterator[Field]:
    """Yield the field that each value comes from: its own, or one of a LimitRange."""
    for value in answer.verdict.values if answer.verdict is not None else ():
        source = value.origin.source or value.path
        yield subject_at(answer, source), steps_of(_ROOT.sub("", source, count=1)), value.origin.place


def fill_places(fields: Iterable[Field]) -> None:
    """Find the places of fields, as far as their objects are from files."""
    by_source: dict[Source, list[tuple[FieldPath, pb.Place]]] = defaultdict(list)
    for subject, steps, place in fields:
        if subject.source is not None:
            by_source[subject.source].append(((*subject.path, *steps), place))
    for source, found in by_source.items():
        places = {} if source.origin else locate(source.data, [path for path, _ in found], FILE)
        for path, place in found:
            name, line, column = source.origin(path) if source.origin else (source.label, *places[path].key)
            file = name.encode("utf-8", "backslashreplace").decode()  # a file name can be any bytes
            place.CopyFrom(pb.Place(file=file, line=line, column=column))


def subject_at(answer: Answer, path: str) -> Subject:
    """Return the object that a path leads to: the subject of the answer, or a LimitRange or ResourceQuota."""
    found = _ROOT.match(path)
    if found and found["range"]:
        return answer.limit_ranges[int(found["range"])]
    return answer.quotas[int(found["quota"])] if found and found["quota"] else answer.subject


def _field(finding: pb.Finding) -> str:
    """Return the field to change, else the one that Kubernetes names; "" if there is none."""
    paths = (finding.explanation.at, finding.field)
    return next((one for one in paths if one.startswith(("spec", "metadata"))), "")
