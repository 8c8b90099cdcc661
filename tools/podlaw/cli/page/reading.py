"""Reads the text of the page's editor as the command reads a file, but without looking at any file."""

from collections.abc import Iterable

from podlaw.engine import Policy
from podlaw.manifests.problems.notices import UNKNOWN_NAMESPACE
from podlaw.manifests.problems.variables import VARIABLE
from podlaw.manifests.units.contents import Documents
from podlaw.repositories.reading import note_doubts
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.response import read_files


def read_text(request: pb.EvaluateManifestsRequest, policy: Policy) -> Documents:
    """Return the objects in the files of a request, with the doubts about their constraints."""
    documents = read_files(request, policy)
    note_doubts(documents)
    return documents


def is_choice_outdated(request: pb.EvaluateManifestsRequest, policy: Policy) -> bool:
    """Whether the namespace of a request was chosen for other manifests: these name only other namespaces."""
    if not request.namespace:
        return False
    documents = read_files(pb.EvaluateManifestsRequest(files=request.files), policy)
    named = _list_named_namespaces(documents)
    return bool(named) and request.namespace not in named


def suggest_namespaces(answers: Iterable[Answer], documents: Documents) -> list[str]:
    """Return the namespaces that a person may choose for the objects that name none."""
    if any(answer.doubt == UNKNOWN_NAMESPACE for answer in answers):
        return sorted(_list_named_namespaces(documents))
    return documents.suggested_namespaces


def _list_named_namespaces(documents: Documents) -> set[str]:
    names = {subject.namespace for subject in documents.subjects if not subject.has_guessed_namespace}
    return {name for name in names if not VARIABLE.search(name)}
