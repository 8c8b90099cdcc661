"""The two calls of the page, which both take and return JSON.

Advice that names a command, a flag or a file of settings is reworded, because the page has none of these. A rule gives
its wording for the page in ``explain``, as ``onPage``.
"""

import json
from collections.abc import Sequence
from typing import Any, Final

import msgspec

from podlaw.cli.output.closing import limit_range_advice
from podlaw.cli.output.data import yaml_text
from podlaw.cli.output.page_data import page_data
from podlaw.cli.page.fixing import find_unwritable, fix_object
from podlaw.engine import Policy, RequestError, UnsupportedRequest
from podlaw.manifests.files.kubectl_text import pasted_text_error
from podlaw.manifests.objects.unknown_kinds import CREATES_CONSTRAINTS
from podlaw.manifests.problems.namespace_hints import list_named_namespaces
from podlaw.messages.encoding import decode
from podlaw.messages.requests.status import UnreadableError
from podlaw.server.answering import IsCancelled
from podlaw.server.jobs import Job, JobResult
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.double_counting import DOUBLE_COUNTING_ADVICE
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.response import answer_files, read_files
from podlaw.workloads.unknown_creators import MAY_CREATE_PODS

_ADD_LIMIT_RANGE: Final = (
    "No LimitRange was given for these objects: to check against those of your cluster, add them to the manifests."
)
_ON_PAGE: Final = {
    CREATES_CONSTRAINTS: "its controller seems to create LimitRanges or quotas: replace it with a copy of them",
    MAY_CREATE_PODS: "its kind is unknown, and may create Pods. To check them, paste those Pods in its place",
    DOUBLE_COUNTING_ADVICE: (
        "Manifests that are deployed already count twice under a quota with a status. For those, change neither quota "
        "nor replicas yet: remove the status from the quota, and paste all manifests of the namespace."
    ),
}
_NO_MANIFEST: Final = (
    "This is not a manifest. Paste YAML instead, such as the output of "
    "`kubectl get deployments,limitranges,resourcequotas -n NAMESPACE -o yaml`"
)


class _FixRequest(msgspec.Struct):
    text: str
    namespace: str
    kubernetes: str
    index: int
    """The position of the object among the answers about the text."""


def answer_evaluate(job: Job, policies: Sequence[Policy], is_cancelled: IsCancelled, _: object) -> JobResult:
    """Answer an ``EvaluateManifestsRequest`` with what the page shows about its files."""
    policy = policies[0]
    request = decode(job.data, pb.EvaluateManifestsRequest())
    if _is_choice_outdated(request, policy):
        request.namespace = ""
    documents = read_files(request, policy)
    answered = answer_files(request, documents, policy, is_cancelled)

    answers, message = answered.answers, answered.message(documents)
    advice = _ADD_LIMIT_RANGE if limit_range_advice(answers, documents) else ""
    data = page_data(message, answers, documents, advice)
    text = "".join(file.text for file in request.files)
    _reword_for_page(data, text)
    data["namespace"] = request.namespace
    obstacles = find_unwritable(text, answers, range(len(answers)))
    for index, card in enumerate(data["objects"]):
        card.update(storedAsYaml=_write_stored(message.objects[index]), obstacle=obstacles.get(index))
        card.update(identity=answers[index].subject.identity, line=answers[index].subject.line)
    return JobResult(json.dumps(data).encode())


def _is_choice_outdated(request: pb.EvaluateManifestsRequest, policy: Policy) -> bool:
    """Whether the namespace of a request was chosen for other manifests: these name only other namespaces."""
    if not request.namespace:
        return False
    documents = read_files(pb.EvaluateManifestsRequest(files=request.files), policy)
    named = list_named_namespaces(documents.subjects)
    return bool(named) and request.namespace not in named


def _write_stored(answer: pb.ObjectAnswer) -> str:
    """Return an object as Kubernetes stores it, in YAML; "" if it is rejected, or of a kind that gets no defaults."""
    candidates = (answer.verdict.pod, answer.verdict.persistent_volume_claim, *answer.verdict.limit_ranges)
    stored = next((candidate.text for candidate in candidates if candidate.text), "")
    return yaml_text(json.loads(stored)) if stored and answer.outcome != pb.ADMISSION_REJECTED else ""


def answer_fix(job: Job, policies: Sequence[Policy], is_cancelled: IsCancelled, _: object) -> JobResult:
    """Answer with the text in which an object is fixed."""
    try:
        request = msgspec.json.decode(job.data, type=_FixRequest)
    except msgspec.DecodeError as error:
        raise UnreadableError(str(error)) from None

    client = LocalClient(policies[0], is_cancelled, (RequestError, UnsupportedRequest))
    options = pb.EvaluateManifestsRequest(namespace=request.namespace, kubernetes=request.kubernetes)
    return JobResult(msgspec.json.encode(fix_object(request.text, request.index, options, client)))


def _reword_for_page(data: dict[str, Any], pasted: str) -> None:
    """Change the errors, the notes and the findings in the result of ``page_data`` about a text."""
    if not data["objects"] and pasted_text_error(pasted.encode()):
        data["errors" if data["errors"] else "notes"] = [_NO_MANIFEST]  # such text can happen to be valid YAML
    data["notes"] = [_ON_PAGE.get(note, note) for note in data["notes"]]
    for notice in data["notChecked"]:
        notice["text"] = _ON_PAGE.get(notice["text"], notice["text"])
    for card in data["objects"]:
        for finding in card.get("verdict", {}).get("findings", ()):
            if text := _word_finding(finding.get("explanation", {}).get("more", {})):
                card["reason"] = card["reason"].replace(finding["summary"], text)  # the reason quotes findings
                finding["summary"] = text


def _word_finding(explanation: dict[str, str]) -> str:
    """Return the summary of a finding for the page; "" if the usual one will do."""
    rule, inputs = explanation.get("undecidedRule"), explanation.get("missingInputs")
    if rule and inputs:
        lack = f"{rule} depends on what the manifests do not show ({inputs})"
        return f"{lack}. If that is an object of your cluster, paste that object too"
    return explanation.get("onPage") or explanation.get("beforeStep", "")
