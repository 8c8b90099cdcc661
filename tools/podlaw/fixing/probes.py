"""Finds out by rendering whether a line of a chart sets an amount."""

from dataclasses import replace

from podlaw.fixing.files import WritableFiles
from podlaw.fixing.proposals import FieldChange, with_proposals
from podlaw.manifests.editing.rewriting import RewriteError
from podlaw.manifests.json_path import Steps, at, steps_of
from podlaw.manifests.units.subjects import Source
from podlaw.repositories.inputs.drafts import Draft
from podlaw.repositories.inputs.files import documents_in
from podlaw.repositories.inputs.programs import RenderError
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer


def has_effect(answer: Answer, draft: Draft, files: WritableFiles, guess: FieldChange, change: pb.Change) -> bool:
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
