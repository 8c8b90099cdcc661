"""Reads the text of the page's editor as the command reads a file, but without looking at any file."""

from podlaw.engine import Policy
from podlaw.manifests.problems.namespace_hints import list_named_namespaces
from podlaw.manifests.reach.doubt_texts import FOR_REQUESTS
from podlaw.manifests.reach.doubts import Reach
from podlaw.manifests.units.contents import Documents
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import read_files


def read_text(request: pb.EvaluateManifestsRequest, policy: Policy) -> Documents:
    """Return the objects in the files of a request, with the doubts about their constraints."""
    documents = read_files(request, policy)
    Reach([documents], FOR_REQUESTS).note_doubts()
    return documents


def is_choice_outdated(request: pb.EvaluateManifestsRequest, policy: Policy) -> bool:
    """Whether the namespace of a request was chosen for other manifests: these name only other namespaces."""
    if not request.namespace:
        return False
    documents = read_files(pb.EvaluateManifestsRequest(files=request.files), policy)
    named = list_named_namespaces(documents.subjects)
    return bool(named) and request.namespace not in named
