"""Turns the advice about a rejected object into changes of files."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from podlaw.fixing.files import WritableFiles
from podlaw.manifests.editing.positions import FieldPath
from podlaw.manifests.editing.rewriting import RewriteError, rewritten, value_at
from podlaw.manifests.json_path import Steps, at, steps_of
from podlaw.manifests.units.subjects import FieldInFile, Source
from podlaw.repositories.inputs.drafts import Draft
from podlaw.repositories.inputs.files import documents_in, real
from podlaw.repositories.inputs.programs import RenderError
from podlaw.repositories.renderers.template_literals import with_literal
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, changes_of


class FieldChange(NamedTuple):
    """A field in a file, and its new text; "" removes it."""

    written: FieldInFile
    after: str


Proposal = frozenset[FieldChange]
"""All changes that one object needs."""


class NoProposal(Exception):
    """No change of a file was found that fixes an object; the message says why."""


class Computed(NoProposal):
    """No single line sets the amount, so the user must not be sent to one."""


def files_of(*proposals: Proposal) -> frozenset[Path]:
    """Return the files that proposals change."""
    return frozenset(change.written.file for proposal in proposals for change in proposal)


def fields_of(*proposals: Proposal) -> set[FieldInFile]:
    """Return the fields that proposals change."""
    return {change.written for proposal in proposals for change in proposal}


def proposal_for(answer: Answer, draft: Draft, files: WritableFiles) -> Proposal:
    """Return the changes of a draft that fix a rejected object; raise :class:`NoProposal` if there are none."""
    proposal = frozenset(_locate_change(answer, change, draft, files) for change in changes_of(answer))
    if len(fields_of(proposal)) < len(proposal):
        raise NoProposal("one value sets several of its amounts, which need different changes")
    return proposal


def _locate_change(answer: Answer, change: pb.Change, draft: Draft, files: WritableFiles) -> FieldChange:
    """Find the field in a file that sets an amount of an object; raise :class:`NoProposal` if there is none."""
    subject = answer.subject
    source = subject.source
    if source is None:
        raise NoProposal("it is not from a file")
    steps = steps_of(change.path)
    path = (*subject.path, *steps)
    amount = at(subject.value, steps)

    # A rendered object has a source map. Trust the place only if it holds the same amount.
    traced = source.written(path) if source.written else FieldInFile(Path(source.label), path)
    if traced is not None:
        file = real(traced.file)
        content = draft.files.get(file) or files.original(file)
        if str(value_at(content, traced.path, traced.inner)) == str(amount):
            return FieldChange(traced._replace(file=file), change.after)

    # A template can reach a value in ways that cannot be traced, so try the places that look like the amount.
    if source.guesses:
        for written in source.guesses(path):
            guess = FieldChange(written._replace(file=real(written.file)), change.after)
            if change.after.endswith(written.suffix) and _has_effect(answer, draft, files, guess, change):
                return guess

    if traced is not None:
        raise NoProposal(f"the amount is not written as such in {files.label(real(traced.file))}")
    if amount is None:
        raise NoProposal(f"{source.label} takes no further amount from a values file or patch")
    raise Computed(f"the amount is computed, or comes from an archive: no single line sets it for {source.label}")


def _has_effect(answer: Answer, draft: Draft, files: WritableFiles, guess: FieldChange, change: pb.Change) -> bool:
    """Whether editing the line in ``guess`` gives an object the amount that ``change`` advises.

    Only the object's chart is rendered, once with the edit and once without.
    """
    subject = answer.subject
    try:
        trial = replace(draft, files=with_proposals(draft.files, [frozenset([guess])], files))
    except RewriteError:
        return False

    path = (*subject.path, *steps_of(change.path))
    jobs = [job for job in draft.readers_of([guess.written.file]) if job.unit_name == answer.unit]
    for job in jobs:
        before = job.render(draft)
        after = job.render(trial)
        if isinstance(before, RenderError) or isinstance(after, RenderError) or len(before) != len(after):
            continue
        for old, new in zip(before, after, strict=True):
            is_subject = subject.source and old.label == subject.source.label and old.data == subject.source.data
            if is_subject and _read_amount(new, path) == change.after:
                return True
    return False


def _read_amount(source: Source, path: Steps) -> str:
    documents = [document.value for document in documents_in(source.data)]
    return str(at(documents, path, ""))


def with_proposals(
    contents: Mapping[Path, bytes], proposals: Iterable[Proposal], files: WritableFiles
) -> dict[Path, bytes]:
    """Return the contents of changed files after further changes; raise ``RewriteError`` if one fails."""
    new_contents = dict(contents)

    def content_of(file: Path) -> bytes:
        return new_contents.get(file) or files.original(file)

    changes = {change for proposal in proposals for change in proposal}
    fields_by_file: dict[Path, dict[tuple[FieldPath, FieldPath], str]] = defaultdict(dict)
    for written, text in sorted(changes, key=str):
        if written.line:  # a template is not YAML, so it is edited by line
            new_contents[written.file] = with_literal(content_of(written.file), written, text)
        else:
            fields_by_file[written.file][written.path, written.inner] = text.removesuffix(written.suffix)

    for file, fields in fields_by_file.items():
        new_contents[file] = rewritten(content_of(file), fields)
    return new_contents
