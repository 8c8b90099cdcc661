"""Checks each namespace of an audit as a whole. Its objects can be anywhere, so they are first sorted into files."""

import hashlib
import pickle
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any, Final, NamedTuple

import re2

from podlaw.answers.local_client import LocalClient
from podlaw.answers.namespaces import APPLY
from podlaw.answers.pipeline import namespaces_of, single_answers
from podlaw.engine import EvaluationFault, Policy, RequestError, UnsupportedRequest
from podlaw.fleet.counting import PLANNED, Fact, LimitTitle, ObjectTitle, Tally
from podlaw.fleet.files import Part, records
from podlaw.fleet.objects import Found, found, objects_in
from podlaw.fleet.question import Place, Question, Side
from podlaw.fleet.replacements import preview_replacements
from podlaw.manifests.documents import Documents, Reader
from podlaw.manifests.documents import Place as Origin
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.kinds import Kinds, kinds_of
from podlaw.manifests.state import SURROUNDINGS, ClusterState
from podlaw.manifests.subjects import CLAIM, LIMIT_RANGE, LIMITING, POD, Source, Subject
from podlaw.messages.findings import labelled
from podlaw.messages.namespace_inputs import has_namespace_rules
from podlaw.messages.outcome import rejections_among
from podlaw.processes import ProcessPool
from podlaw.v1 import policy_pb2 as pb

_BUFFERED: Final = 2000
"""How many objects are kept in memory before they are written."""

_POD: Final = re2.compile(rb"kind[\"']?\s*:\s*[\"']?Pod[\"',\s]")
_LIST: Final = re2.compile(rb"kind[\"']?\s*:\s*[\"']?\w*List\b")

_Objects = list[tuple[dict[str, Any], str]]
"""Objects with their kinds."""


class SortedObjects(NamedTuple):
    """The file of each namespace that has more than Pods, and the uids of the custom workloads."""

    files: dict[Place, Path]
    custom_owners: tuple[str, ...]


def namespace_tally(question: Question, objects: SortedObjects, processes: int) -> Tally:
    """Return the findings about all namespaces; of two sides, those that only the second has."""
    files = list(objects.files.items())
    shares = [share for start in range(processes) if (share := files[start::processes])]
    count = partial(_count, question)
    return sum(ProcessPool(len(shares)).map(count, shares) if len(shares) > 1 else map(count, shares), Counter())


def _members(part: Part, *, with_running: bool) -> Iterator[tuple[dict[str, Any], str]]:
    """Yield the objects of a part; running Pods only on request, since the usage of a quota stands for them."""
    for record in records(part):
        is_owned = not with_running and b"ownerReferences" in record.data
        if is_owned and _POD.search(record.data) and not _LIST.search(record.data):
            continue  # most records are such Pods, and decoding takes far longer
        for value, kind in objects_in(record, part):
            is_covered = not with_running and _is_running(value, kind)
            if kind and isinstance(value, dict) and kind not in SURROUNDINGS and not is_covered:
                yield {key: inner for key, inner in value.items() if key not in ("data", "stringData")}, kind


def _is_running(value: Any, kind: str) -> bool:
    return kind == POD and any(at(value, ("metadata", key)) for key in ("uid", "ownerReferences"))


def sort_objects(parts: Iterable[Part], folder: Path, rules: Path, *, with_running: bool = False) -> SortedObjects:
    """Write the objects of each namespace to a file, in order."""
    policy = Policy.load(rules)
    kinds, owners = kinds_of(policy), set()
    files: dict[Place, Path] = {}
    waiting: dict[Path, list[bytes]] = defaultdict(list)
    members = (
        (part.cluster, value, kind) for part in parts for value, kind in _members(part, with_running=with_running)
    )
    for number, (cluster, value, kind) in enumerate(members, 1):
        place = cluster, text_at(value, "metadata", "namespace") or "default"
        file = folder / hashlib.sha256(ascii(place).encode()).hexdigest()
        if kind != POD or with_running or has_namespace_rules(policy):
            files[place] = file
        entry = kinds.find(kind, value)
        if entry and not entry.is_built_in and any(isinstance(item, Found) for item in found(value, kind, kinds)):
            owners.add(text_at(value, "metadata", "uid"))
        with suppress(RecursionError):  # counting the part has reported it
            waiting[file].append(pickle.dumps((value, kind)))
        if number % _BUFFERED == 0:
            _flush(waiting)
    _flush(waiting)
    return SortedObjects(files, tuple(sorted(owners - {""})))


def _flush(waiting: dict[Path, list[bytes]]) -> None:
    for file, objects in waiting.items():
        with file.open("ab") as stream:
            stream.writelines(objects)
    waiting.clear()


def _loaded(file: Path) -> _Objects:
    objects: _Objects = []
    with file.open("rb") as stream:
        while stream.peek(1):
            objects.append(pickle.load(stream))  # noqa: S301 - this audit wrote it, into a private folder
    return objects


def _count(question: Question, files: Sequence[tuple[Place, Path]]) -> Tally:
    policies, states = {side.rules: Policy.load(side.rules) for side in question.sides}, question.states()
    kinds = kinds_of(policies[question.sides[-1].rules])
    tally: Tally = Counter()
    for (cluster, namespace), file in files:
        objects, sides = _loaded(file), []
        for side in question.sides:
            documents = _documents(objects, states[cluster], namespace, side, kinds)
            documents.ignored = dict.fromkeys(question.ignored, "")
            version = side.kubernetes or question.versions.get(cluster, "")
            wanted = pb.EvaluateRequest(kubernetes=version, time=question.time)
            running = [value for value, kind in objects if side.limit_ranges and _is_running(value, kind)]
            sides.append(list(_facts(documents, running, wanted, policies[side.rules], cluster)))
        known = {_identity(fact) for facts in sides[:-1] for fact in facts if fact[0] != "unchecked"}
        tally.update(fact for fact in sides[-1] if _identity(fact) not in known)
    return tally


def _documents(objects: _Objects, cluster: ClusterState, namespace: str, side: Side, kinds: Kinds) -> Documents:
    """Return the objects of a namespace with what surrounds them on one side."""
    reader, source = Reader(namespace, kinds=kinds), Source("", b"")
    for number, (value, kind) in enumerate(objects):
        if not _is_running(value, kind):
            reader.add(value, Origin(source, number, (number,)), kind)
    documents = reader.documents
    documents.limit_ranges.clear()  # they are validated, but those of the side apply
    documents.surroundings = cluster.surroundings
    for kind in LIMITING:
        limits = {limit.name: limit.value for limit in cluster.limits_in(namespace, kind)}
        own = {limit.name for limit in documents.state.limits_in(namespace, kind)}
        for name, value in (limits | side.ranges_in(namespace) if kind == LIMIT_RANGE else limits).items():
            if name not in own:
                documents.state.add_stored(Subject(kind, value, "", namespace))
    return documents


def _facts(
    documents: Documents, running: Sequence[Any], wanted: pb.EvaluateRequest, policy: Policy, cluster: str
) -> Iterator[Fact]:
    ask = LocalClient(policy, errors=(EvaluationFault, RequestError, UnsupportedRequest)).ask
    if documents.quotas:
        preview_replacements(documents, running, cluster, wanted, ask)
    claims = (subject for subject in documents.subjects if subject.kind == CLAIM and not subject.owner)
    is_needed = documents.quotas or has_namespace_rules(policy)
    if not is_needed and all(text_at(claim.value, "metadata", "uid") for claim in claims):
        documents.subjects = [subject for subject in documents.subjects if subject.owner or subject.kind in LIMITING]
    singles, within = list(single_answers(documents, wanted, ask)), f" in {cluster}" if cluster else ""
    for answer in singles:
        if answer.refused and answer.subject.kind in LIMITING:
            yield from _rejections(
                answer.refusals, LimitTitle(answer.title + within), answer.subject.namespace + within
            )
        elif answer.subject.kind in LIMITING:
            yield from (("warning", answer.title + within, labelled(finding)) for finding in answer.warnings)
    for member in namespaces_of(singles, documents, ask).checked():
        title, namespace = member.subject.title + within, member.subject.namespace + within
        title = LimitTitle(title) if member.subject.kind in LIMITING else title
        is_reported = any(singles[position].refused or singles[position].errors for position in member.positions)
        if member.gap and not is_reported:
            yield "unchecked", title, member.gap
        rejections = rejections_among(member.findings)
        yield from _rejections((f for f in rejections if f.rule.house or not is_reported), title, namespace)
        for finding in member.findings:
            if finding.severity == pb.SEVERITY_WARNING and finding.name not in documents.ignored:
                yield "warned", PLANNED, title, finding.name, labelled(finding), namespace


def _rejections(findings: Iterable[pb.Finding], title: str, namespace: str) -> Iterator[Fact]:
    for number, finding in enumerate(findings):
        is_about_workload = finding.stage == APPLY and not isinstance(title, LimitTitle)
        what = ObjectTitle(title) if is_about_workload else title
        yield "also refused" if number else "refused", PLANNED, what, finding.name, labelled(finding), namespace


def _identity(fact: Fact) -> Fact:
    """Return a fact without its text, in which amounts differ from side to side."""
    if fact[0] == "warning":
        return fact[:-1]
    return ("refused" if fact[0] == "also refused" else fact[0], *fact[1:4])
