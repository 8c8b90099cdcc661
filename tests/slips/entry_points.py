"""The calls that scenes name besides commands. Each returns what a command would: a status, and what the user sees."""

import asyncio
import math
from pathlib import Path

import yaml
from google.rpc import status_pb2

from podlaw.server.answering import answer
from podlaw.server.jobs import Job
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.messages import read_review
from podlaw.webhook.modes import Modes
from podlaw.webhook.reviewer import Reviewer
from tests.command_line import Ran

_NOT_CHECKED = 3


def _handle(policy, method, data):
    result = answer(Job(method, data, "slips", math.inf, math.inf), policy, lambda: False)
    assert "fault" not in result.logged, result.logged["fault"]
    return result


def _call(policy, method, request, response):
    result = _handle(policy, method, request.SerializeToString())
    if result.status:
        return Ran(2, "", status_pb2.Status.FromString(result.status).message)
    response.ParseFromString(result.data)
    status = {pb.ADMISSION_ADMITTED: 0, pb.ADMISSION_REJECTED: 1}.get(response.outcome, _NOT_CHECKED)
    return Ran(status, pb.Admission.Name(response.outcome), "")


def evaluate_manifests(policy, *names):
    files = [pb.ManifestFile(name=name, text=Path(name).read_text()) for name in names]
    request = pb.EvaluateManifestsRequest(files=files, advice=True)
    return _call(policy, "EvaluateManifests", request, pb.EvaluateManifestsResponse())


def evaluate(policy, *arguments):
    """Each argument is FIELD=FILE, such as ``node.pods=pods.yaml``."""
    request = pb.EvaluateRequest(advice=True)
    for argument in arguments:
        path, _, file = argument.partition("=")
        holder = request.node if path.startswith("node.") else request
        field = path.removeprefix("node.")
        for text in Path(file).read_text().split("---\n"):
            if field in ("summary", "kubelet_config"):
                setattr(holder, field, text)
            elif field == "metrics":
                holder.metrics.append(text)
            elif field in ("pods", "limit_ranges", "resource_quotas"):
                getattr(holder, field).add(text=text)
            else:
                getattr(holder, field).text = text
    if request.HasField("node"):
        request.facets.append("onNode")
    return _call(policy, "Evaluate", request, pb.EvaluateResponse())


class _Cluster:
    """What the reviewer of the webhook knows of a cluster and of its workers."""

    kubernetes = "v1.35.4"
    emulation_notice = ""
    is_complete = True
    modes = Modes()
    age = 0

    def __init__(self, policy, limit_ranges):
        self._policy = policy
        self._limits = {"ResourceQuota": {}, "Namespace": {}, "mutators": {}}
        self._limits["LimitRange"] = {value["metadata"]["name"]: value for value in limit_ranges}

    def mode(self, _):
        return "deny"

    def limits(self, _):
        return self._limits

    async def current_mutators(self):
        return {}

    async def current_limits(self, *_):
        return self._limits

    async def stored(self, *_):
        return {}

    async def answer(self, method, _caller, _id, _seconds, data):
        return _handle(self._policy, method, data)

    label = mode
    require_namespace = stored


def review(policy, review_file, limits_file):
    try:
        asked = read_review(Path(review_file).read_bytes())
    except ValueError as error:
        return Ran(2, "", str(error))
    cluster = _Cluster(policy, yaml.safe_load_all(Path(limits_file).read_text()))
    reviewed = asyncio.run(Reviewer(cluster, cluster, 60, has_house_rules=lambda: False).answer(asked))
    status = {"admitted": 0, "denied": 1}.get(reviewed.result, _NOT_CHECKED)
    return Ran(status, " ".join((reviewed.result, reviewed.denied, *reviewed.warnings)), "")


CALLS = {"EvaluateManifests": evaluate_manifests, "Evaluate": evaluate, "review": review}
