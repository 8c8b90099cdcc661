"""Runs ``--fix`` on the text of the page's editor, which stays in memory."""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from podlaw.analysis.fixes.preferences import FixRules
from podlaw.cli.fixing import DraftEvaluator
from podlaw.engine.values.records import Record
from podlaw.fixing.files import WritableFiles
from podlaw.fixing.plans import FixPlanner
from podlaw.fixing.proposals import NoProposal, proposal_for, with_proposals
from podlaw.fixing.runs import Run
from podlaw.manifests.editing.rewriting import RewriteError
from podlaw.repositories.inputs.drafts import Draft
from podlaw.repositories.inputs.settings import Settings
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.response import read_files

_FILE: Final = Path("/podlaw-ui/manifests")
"""The path of the text. It is in no real folder, whose other files would count as evidence about the text."""


class Fix(Record, frozen=True):
    """What can be done about a rejected object."""

    text: str = ""
    """The text that ``--fix`` writes, or else the text with the advice about the object; "" if there is neither."""
    objection: str = ""
    """Why ``--fix`` leaves the object as it is."""


class _EditorText(WritableFiles):
    def __init__(self, text: str) -> None:
        super().__init__([str(_FILE)], Settings(), will_save=False)
        self._data = text.encode()
        self.label = lambda path: "the text"  # noqa: ARG005

    def original(self, file: Path) -> bytes:  # noqa: ARG002 - whatever its name, the only file is the text
        return self._data


def fix_object(text: str, index: int, options: pb.EvaluateManifestsRequest, client: LocalClient) -> Fix:
    """Return the fix of the object at an index of the answers. Like ``--fix``, a safe fix covers all objects."""
    files = _EditorText(text)
    evaluator = DraftEvaluator(client)

    def run_draft(draft: Draft) -> Run:
        data = draft.files.get(_FILE) or files.original(_FILE)
        file = pb.ManifestFile(name=str(_FILE), text=data.decode())
        documents = read_files(pb.EvaluateManifestsRequest(files=[file], namespace=options.namespace), client.policy)
        documents.kubernetes = options.kubernetes
        return evaluator.run(documents)

    plan = FixPlanner(files, _FILE.parent, FixRules(client.policy), run_draft).plan()
    key = dict(enumerate(plan.before.answers)).get(index)
    if key is None or not plan.before.answers[key].refused:  # the rules have changed since the page has asked
        return Fix(objection="the object is no longer rejected")

    answer = plan.before.answers[key]
    reasons = [unfixed.reason for unfixed in plan.unfixed if unfixed.answer is plan.after.answers.get(key)]
    if not reasons or any(changed.old is answer for changed in plan.changed):
        return Fix(text=plan.draft.files[_FILE].decode())
    return _follow_advice([answer], files, objection=reasons[0])


def find_unwritable(text: str, answers: Sequence[Answer], indices: Sequence[int]) -> dict[int, str]:
    """Return why the advice about some answers cannot be written, by their indices. Each try reads the whole text."""
    fix = _follow_advice([answers[index] for index in indices], _EditorText(text), objection="")
    if not fix.objection:
        return {}
    if len(indices) == 1:
        return {indices[0]: fix.objection}
    return find_unwritable(text, answers, indices[::2]) | find_unwritable(text, answers, indices[1::2])


def _follow_advice(answers: Sequence[Answer], files: WritableFiles, objection: str) -> Fix:
    """Write the advice about objects, for a person who decides against the ``objection``."""
    try:
        proposals = [proposal_for(answer, Draft(folder=None), files) for answer in answers]
        contents = with_proposals({}, proposals, files)
    except (NoProposal, RewriteError) as error:
        return Fix(objection=str(error))
    return Fix(b"".join(contents.values()).decode(), objection)
