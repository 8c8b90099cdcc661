"""Seeded calls of the service and the webhook, and their decision log. Each object has the name of its call."""

import json
import random
from datetime import datetime

from podlaw.cases.logs.logged import make_cases
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.messages.requests import typed
from podlaw.server.answering import Job, answer
from podlaw.server.decision_log import Entry
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, deployment, limit_range, namespace, pod
from tests.webhook.in_process import View, answered, review_of

LOGGED_AT = "2020-12-24T18:00:00Z"
PRIVATE = "private"
"""Every value that must stay out of the log contains this word."""

MI = 2**20
BOUNDS = limit_range(max={"cpu": "2"})
FACETS = ([], ["decision"], ["decision", "jsonPatch"], ["object"], ["values"], ["onNode"])


def text(value):
    return pb.KubernetesObject(text=json.dumps(value))


def typed_pod(value):
    """Go's own messages have fields that podlaw's lack, such as `spec.hostname`, number 16."""
    sent = pb.KubernetesObject()
    typed.write(sent.pod, value)
    sent.pod.spec.MergeFromString(b"\x82\x01\x07private")
    return sent


def exchange(policy, request):
    """Return a call as the server hands it to the writer of the log."""
    method = "BatchEvaluate" if isinstance(request, pb.BatchEvaluateRequest) else "Evaluate"
    data = request.SerializeToString()
    result = answer(Job(method, data, "", float("inf"), float("inf")), policy, lambda: False)
    assert not result.status, result.logged
    return method, data, result.data


def write_log(file, policy, exchanges, times=(LOGGED_AT,)):
    policies = PolicyCache([policy])
    cases = []
    for time in times:
        for number, (method, request, response) in enumerate(exchanges):
            cases += make_cases(
                Entry(datetime.fromisoformat(time).timestamp(), method, str(number), request, response), policies
            )
    file.write_text("".join(f"{json.dumps(case)}\n" for case in cases))
    return cases


def seeded_exchanges(policy, seed):
    """Return single calls, a batch with shared LimitRanges, calls with a node, and the evaluations of the webhook."""
    draw = random.Random(seed)  # noqa: S311
    requests = [_pod_request(draw, f"call-{number}", facets) for number, facets in enumerate(FACETS * 4)]
    batch = pb.BatchEvaluateRequest(requests=requests[12:], limit_ranges=[text(BOUNDS)])
    on_node = [_node_request(draw, f"node-{number}") for number in range(6)]
    exchanges = [exchange(policy, request) for request in (*requests[:12], batch, *on_node)]

    for number in range(6):
        value = deployment(_container(draw), name=f"review-{number}")
        review = review_of(value, user={"username": f"{PRIVATE}-ann"})
        exchanges.append(("BatchEvaluate", *answered(policy, review, View(namespace(env="prod"), BOUNDS)).decided))
    return exchanges


def _container(draw):
    limits = draw.choice(
        [{"cpu": "1"}, {"cpu": "1"}, {"cpu": "3"}, {"memory": "256Mi"}, {"memory": "1Gi"}, {"memory": "2Gi"}]
    )
    return container(limits=limits) | {"env": [{"name": "TOKEN", "value": PRIVATE}]}


def _pod_request(draw, name, facets):
    value = pod(_container(draw), name=name, volumes=[{"name": "cache", "emptyDir": {}}])
    if draw.random() < 0.5:
        value["metadata"]["ownerReferences"] = [{"kind": "Job", "name": f"{PRIVATE}-job", "controller": True}]
    request = pb.EvaluateRequest(pod=draw.choice([text, text, typed_pod])(value), facets=facets)
    if draw.random() < 0.5:
        request.namespace.CopyFrom(text(namespace(env=draw.choice(["prod", "dev"]))))
    if draw.random() < 0.5:
        request.user.CopyFrom(pb.User(username=f"{PRIVATE}-ann", groups=[f"{PRIVATE}-team"]))
    return request


def _node_request(draw, name):
    """The Pod stays within its request, so it is the other Pod that is evicted if memory runs short."""
    room = {"cpu": "4", "memory": "4Gi", "pods": "110"}
    other = pod(name="other", nodeName="a") | {"status": {"phase": "Running"}}
    other["metadata"]["uid"] = "1"
    free = draw.choice([450, 550, 2000]) * MI
    summary = {
        "node": {"nodeName": "a", "memory": {"availableBytes": free, "workingSetBytes": 4096 * MI - free}},
        "pods": [{"podRef": other["metadata"], "memory": {"workingSetBytes": 700 * MI}}],
    }
    state = pb.NodeState(
        node=text({"metadata": {"name": "a"}, "status": {"capacity": room, "allocatable": room}}),
        pods=[text(other)],
        summary=json.dumps(summary),
        signal="memory.available",
        kubelet_config=json.dumps({"evictionHard": {"memory.available": "100Mi"}}),
        assumed_usage={"memory": "200Mi"},
    )
    value = pod(container(limits={"memory": "256Mi"}), name=name)
    return pb.EvaluateRequest(pod=text(value), node=state, facets=draw.choice([["onNode"], []]))
