"""Reads the text of the page's editor as the command reads a file, but without looking at any file."""

from podlaw.answers.response import read_files
from podlaw.engine import Policy
from podlaw.manifests.contents import Documents
from podlaw.v1 import policy_pb2 as pb


def read_text(request: pb.EvaluateManifestsRequest, policy: Policy) -> Documents:
    """Return the objects in the files of a request."""
    return read_files(request, policy)
