"""Turns the advice about a rejected object into changes of files."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from podlaw.answers.answer import Answer
from podlaw.fixing.files import WritableFiles
from podlaw.manifests.json_path import at, steps_of
from podlaw.manifests.positions import FieldPath
from podlaw.manifests.rewriting import rewritten, value_at
from podlaw.manifests.subjects import Written
from podlaw.messages.fix_notes import is_risky
from podlaw.repositories.drafts import Draft
from podlaw.repositories.files import real
from podlaw.v1 import policy_pb2 as pb


class FieldChange(NamedTuple):
    """A field in a file, and its new text; "" removes it."""

    written: Written
    after: str


Proposal = frozenset[FieldChange]
"""All changes that one object needs."""


class NoProposal(Exception):
    """An object that is left as it is; the text says why."""


def changes_of(answer: Answer) -> list[pb.Change]:
    """Return the changes that the findings about an object propose."""
    return [change for finding in answer.findings for change in finding.changes]


def proposal_for(answer: Answer, draft: Draft, files: WritableFiles) -> Proposal:
    """Return the changes of a draft that fix a rejected object; raise :class:`NoProposal`."""
    if is_risky(answer.findings):
        raise NoProposal("it needs wider limits or a risky cut, which is for you to decide")
    if not changes_of(answer):
        raise NoProposal("podlaw knows no safe change of its requests and limits that helps")
    proposal = frozenset(_field_changes(answer, draft, files))
    if len({change.written for change in proposal}) < len(proposal):
        raise NoProposal("one value sets several of its amounts, which need different changes")
    return proposal


def _field_changes(answer: Answer, draft: Draft, files: WritableFiles) -> Iterator[FieldChange]:
    subject, source = answer.subject, answer.subject.source
    for change in changes_of(answer):
        steps = steps_of(change.path)
        path, written = (*subject.path, *steps), None
        if source is not None and source.origin is None:
            written = Written(Path(source.label), path)
        elif source is not None and source.written is not None:
            written = source.written(path)
        if written is None:
            raise NoProposal("the amount is in a template, or no single value or patch sets it")
        file = real(written.file)
        if obstacle := files.obstacle(file) or _unrendered_user(file, draft, files):
            raise NoProposal(obstacle)
        present = value_at(draft.files.get(file) or files.original(file), written.path, written.inner)
        if str(present) != str(at(subject.value, steps)):
            raise NoProposal(f"the amount is not written as such in {files.label(file)}")
        yield FieldChange(written._replace(file=file), change.after)


def _unrendered_user(file: Path, draft: Draft, files: WritableFiles) -> str:
    users = sorted(folder for folder, read in draft.unrendered.items() if not read.isdisjoint((file, *file.parents)))
    return f"{files.label(users[0])} uses the same file, and cannot be rendered" if users else ""


def with_proposals(
    contents: Mapping[Path, bytes], proposals: Iterable[Proposal], files: WritableFiles
) -> dict[Path, bytes]:
    """Return the contents of changed files after further changes; raise a ``RewriteError``."""
    by_file: dict[Path, dict[tuple[FieldPath, FieldPath], str]] = defaultdict(dict)
    for written, after in sorted({change for proposal in proposals for change in proposal}):
        by_file[written.file][written.path, written.inner] = after
    changed = {file: rewritten(contents.get(file) or files.original(file), by_file[file]) for file in by_file}
    return {**contents, **changed}
