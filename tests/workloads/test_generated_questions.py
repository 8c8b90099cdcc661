"""A generated question has the same answer however it is asked.

Each way returns the parts that it is asked for, and they must equal those of ``Evaluate`` over gRPC.
These differences are intended; no other is allowed:

1. Findings about the state of the node come with the Pod of ``Evaluate``, but only with the first Pod of files. Files
   may hold many nodes, so they leave out the Pods of other nodes without a warning. For the other Pods of files, a
   new Pod with ``spec.nodeName`` is a neighbour, whose statistics they miss.
2. Only files have places, ``after_fix``, and the findings about a namespace as a whole (``quota-room``). They
   also count the other Pods in a quota, so no question has both.
3. The service gives advice only on request. Here it is requested; ``node``, ``audit`` and the webhook give none.
4. ``evaluate()`` of the library takes no quota and no Namespace, so it is asked only without them.
5. ``node`` has no values, prints a notice about the version instead of a finding, and has what is not checked in its
   outcome.
6. ``audit`` and the webhook ask without a node, and have no values.
7. Of rejections, ``audit`` lists only those that Kubernetes reports.
8. The webhook always knows the Namespace, so it is asked only with one. It gets the Pod as a Deployment, because the
   API server itself rejects a Pod, and has its findings in one text. A denial leaves out a full quota.
"""

import json
from contextlib import ExitStack
from dataclasses import replace
from functools import cache

import grpc
import pytest
from google.protobuf.json_format import MessageToDict, ParseDict

from podlaw import api
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub
from tests.builders import deployment, quota
from tests.conftest import known
from tests.http_api.asking import call
from tests.places import ROOT, RULES
from tests.repetition import long_except
from tests.server.asking import typed_object
from tests.serving import DEADLINE, serving
from tests.webhook.in_process import View, answered
from tests.workloads.questions import question

FOLDERS = {"shipped": RULES, "house": ROOT / "examples" / "house"}
SEEDS = long_except(range(80), range(10))
OUTCOMES = {
    pb.ADMISSION_ADMITTED: "admitted",
    pb.ADMISSION_REJECTED: "rejected",
    pb.ADMISSION_NOT_CHECKED: "not checked",
}
MUTATOR = {"name": "defaults.podlaw.dev", "rules": [dict.fromkeys(("operations", "apiGroups", "resources"), ("*",))]}
NEAREST, NOT_CHECKED, ELSEWHERE = "kubernetes/nearest-version", "inputs/not-checked", "placement/bound-elsewhere"
OPEN_ON_NODE = "node-state/not-checked"
ON_TOP = "counted as new, on top of what the quota reports as used: "
"""Only a manifest may be deployed already: the caller of `Evaluate` names the operation."""


@pytest.fixture(scope="module")
def server_for(server):
    with ExitStack() as stack:
        limits = "--default-seconds", DEADLINE, "--max-seconds", DEADLINE  # some calls wait for the compiler
        options = *limits, "--http", "127.0.0.1:0"
        yield cache(lambda folder: server if folder == RULES else stack.enter_context(serving(*options, rules=folder)))


def parts(outcome, verdict, others=()):
    """Return the parts of an answer; ``others`` are the verdicts that can have the findings about the node."""
    findings = [
        *verdict.findings,
        *(finding for other in others for finding in other.findings if finding.root == "node"),
    ]
    return {
        "outcome": outcome,
        "kubernetes": verdict.kubernetes,
        "findings": {(one.name, one.severity, one.summary.removeprefix(ON_TOP)) for one in filter(is_own, findings)},
        "findings about the node": of_node(findings),
        "reported": {one.summary.removeprefix(ON_TOP) for one in findings if one.reported},
        "values": {value.path: value.value for value in verdict.values},
        "on_node": on_node(verdict.on_node),
    }


def is_own(finding):
    return finding.root != "node" and not finding.name.startswith("quota-room/")


def of_node(findings):
    own = (one for one in findings if one.root == "node" and one.name != ELSEWHERE)
    return {(one.name, one.message) for one in own if "Pod new;" not in one.message}


def on_node(message):
    """Return it without what is compared elsewhere, and without positions in the request."""
    data = MessageToDict(message)
    return {key: value for key, value in data.items() if key not in ("findings", "afterFix")}


def request_for(asked):
    def text(value):
        return {"text": json.dumps(value)}

    request = {"pod": text(asked.pod), "advice": True, "limitRanges": list(map(text, asked.limit_ranges))}
    request["resourceQuotas"] = list(map(text, asked.quotas))
    if asked.namespace:
        request["namespace"] = text(asked.namespace)
    if asked.node:
        request["node"] = {"node": text(asked.node), "pods": list(map(text, asked.pods))}
        documents = {"summary": asked.summary, "kubeletConfig": asked.kubelet_config}
        request["node"] |= {name: json.dumps(value) for name, value in documents.items() if value}
    return request


class Ways:
    """The ways to ask one question."""

    def __init__(self, asked, folder, server, podlaw, files):
        self.asked, self.folder, self.server, self.podlaw, self.files = asked, folder, server, podlaw, files
        self.text = stream(*asked.around, *asked.of_node, asked.pod)

    def saved(self, name, *objects):
        (self.files / name).write_text(stream(*objects))
        return self.files / name

    def reference(self, asked):
        with grpc.insecure_channel(self.server.address) as channel:
            response = PolicyServiceStub(channel).Evaluate(ParseDict(request_for(asked), pb.EvaluateRequest()))
        return expected(parts(OUTCOMES[response.outcome], response.verdict))

    def http(self):
        response = ParseDict(call(self.server.url, "Evaluate", request_for(self.asked)).json, pb.EvaluateResponse())
        return parts(OUTCOMES[response.outcome], response.verdict)

    def typed(self):
        request = ParseDict(request_for(self.asked), pb.EvaluateRequest())
        forms = {
            "pod": [request.pod, *request.node.pods],
            "node": [request.node.node] if self.asked.node else [],
            "limit_range": [sent for sent in request.limit_ranges if "maxx" not in sent.text],  # only text can misspell
        }
        for form, objects in forms.items():
            for sent in objects:
                sent.CopyFrom(typed_object(form, json.loads(sent.text)))
        with grpc.insecure_channel(self.server.address) as channel:
            response = PolicyServiceStub(channel).Evaluate(request)
        return parts(OUTCOMES[response.outcome], response.verdict)

    def library(self):
        asked = self.asked
        if asked.namespace or asked.quotas:
            return {}
        state = asked.node and api.node_state(asked.node, asked.pods, asked.summary, asked.kubelet_config)
        verdict = api.evaluate(asked.pod, asked.limit_ranges, state, rules=known(self.folder))
        return parts(OUTCOMES[api.outcome_of(verdict).outcome], verdict)

    def api_for_manifests(self):
        return of_manifests(api.evaluate_manifests(self.text, rules=known(self.folder)))

    def page(self):
        request = {"files": [{"name": "all.yaml", "text": self.text}], "advice": True}
        response = call(self.server.url, "EvaluateManifests", request).json
        return of_manifests(ParseDict(response, pb.EvaluateManifestsResponse()))

    def evaluate(self):
        file = self.saved("all.yaml", *self.asked.around, *self.asked.of_node, self.asked.pod)
        entries = json.loads(self.podlaw("evaluate", "-f", file, "--rules", self.folder, "-o", "json").out)["pods"]
        verdicts = [verdict_in(entry) for entry in entries]
        return parts(entries[-1]["outcome"], verdicts[-1], verdicts)

    def node(self):
        asked = self.asked
        if not asked.node:
            return {}
        files = {"node": [asked.node], "pods": asked.pods, "pod": [*asked.around, asked.pod]}
        files |= {"summary": [asked.summary], "kubelet-config": [asked.kubelet_config]}
        options = [
            word for name, values in files.items() if any(values) for word in (f"--{name}", self.saved(name, *values))
        ]
        ran = self.podlaw("node", *options, "--rules", self.folder, "-o", "json")
        assert ran.out, ran.err
        report = json.loads(ran.out)
        (new,) = report["newPods"]
        return {
            "kubernetes": report["kubernetes"],
            "is rejected": "rejected" in new["outcome"],
            "is a yes": new["status"] == 0,
            "texts": about_pod(new["remarks"]),
            "on_node": on_node(ParseDict(new["onNode"], pb.PodOnNode())),
        }

    def audit(self):
        file = self.saved("audit.yaml", *self.asked.around, self.asked.pod)
        printed = self.podlaw("audit", "-f", file, "--rules", self.folder, "-o", "jsonl").out
        facts = [fact for fact in map(json.loads, printed.splitlines()) if "/new" in json.dumps(fact)]
        kinds = {fact["fact"] for fact in facts}
        outcome = "not checked" if "unchecked" in kinds else "admitted"
        if "refused" in kinds:
            outcome = "rejected"
        listed = ("refused", "also refused") if outcome == "rejected" else ("warning", "warned")
        texts = about_pod(fact["reason"] for fact in facts if fact["fact"] in listed)
        return {"outcome": outcome, "reported" if outcome == "rejected" else "texts": texts}

    def webhook(self):
        asked = self.asked
        if not asked.namespace:
            return {}
        workload = deployment(name="new")
        workload["spec"]["template"]["metadata"]["labels"] |= asked.pod["metadata"].get("labels", {})
        workload["spec"]["template"]["spec"] = asked.pod["spec"]
        request = {"uid": "1", "kind": {"kind": "Deployment"}, "namespace": "shop", "object": workload}
        view = View(*asked.around)
        view.limits("shop")["mutators"]["podlaw"] = [MUTATOR]
        answer = answered(known(self.folder), {"request": request}, view)
        said = " ".join(answer.found)
        outcome = "rejected" if "rejected" in said or "break a house rule" in said else "admitted"
        return {"outcome": "not checked" if "not checked" in said else outcome, "text": said}


def about_pod(texts):
    """Return the summaries among printed texts, without the mark of house rules."""
    others = "the namespace needs", "the node was taken as empty"
    summaries = (text.removeprefix(ON_TOP).removesuffix(" (house rule)") for text in texts)
    return {text for text in summaries if not text.startswith(others)}


def stream(*objects):
    return "".join(f"---\n{json.dumps(value)}\n" for value in objects)


def verdict_in(entry):
    data = {key: value for key, value in entry["verdict"].items() if key not in ("pod", "limitRanges")}
    return ParseDict(data, pb.Verdict(), ignore_unknown_fields=True)


def of_manifests(response):
    pods = [answer for answer in response.objects if answer.kind == "Pod"]
    return parts(OUTCOMES[pods[-1].outcome], pods[-1].verdict, [answer.verdict for answer in pods])


def expected(answer):
    """Return an answer with the parts that ``node``, ``audit`` and the webhook have in place of the others."""
    pod = answer["on_node"]
    is_evicted = pod.get("eviction", {}).get("evicted") == "DECISION_YES"
    fits = pod.get("fit", {}).get("fits") == "DECISION_YES"
    return answer | {
        "is rejected": answer["outcome"] == "rejected",
        "is a yes": answer["outcome"] == "admitted" and fits and not is_evicted,
        "texts": {text for name, _, text in answer["findings"] if name not in (NEAREST, NOT_CHECKED, OPEN_ON_NODE)},
    }


def differences(ways):
    """Yield the way, the part, and both values."""
    asked = ways.asked
    with_node = ways.reference(asked)
    unused = [quota(one["spec"]["hard"]) for one in asked.quotas]
    for way in (ways.http, ways.typed, ways.library):
        yield from compared(way, with_node)

    # The usage of a quota may be that of the manifest itself, so it alone proves no rejection of a file.
    without_node = replace(asked, node=None)
    with_files = (ways.api_for_manifests, ways.page, ways.evaluate, ways.node)
    for same_question, way in (*((asked, way) for way in with_files), (without_node, ways.audit)):
        reference = ways.reference(same_question)
        if reference["is rejected"] and not ways.reference(replace(same_question, quotas=unused))["is rejected"]:
            answer = way()
            expected_parts = {"outcome": "not checked", "is rejected": False, "is a yes": False}
            for part in answer.keys() & expected_parts:
                if answer[part] != expected_parts[part]:
                    yield way.__name__, part, answer[part], expected_parts[part]
        else:
            yield from compared(way, reference)
    yield from compared(ways.webhook, ways.reference(without_node))


def compared(way, reference):
    for part, value in way().items():
        if part == "text":  # one text with all findings
            if missing := {text for text in reference["reported"] or reference["texts"] if text not in value}:
                yield way.__name__, part, value, missing
        elif value != reference[part]:
            yield way.__name__, part, value, reference[part]


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("rules", long_except(FOLDERS, ["shipped"]))
@pytest.mark.slowest
def test_each_entry_point_answers_as_grpc_does(podlaw, server_for, tmp_path, rules, seed):
    folder = FOLDERS[rules]
    ways = Ways(question(seed), folder, server_for(folder), podlaw, tmp_path)
    found = list(differences(ways))
    assert not found, "\n".join(f"{way}, {part}: {short(value, other)}" for way, part, value, other in found)


def short(value, other):
    """Return what differs between a value and that of gRPC."""
    if isinstance(value, dict):
        value, other = (
            {key: one.get(key) for key in {*value, *other} if value.get(key) != other.get(key)}
            for one in (value, other)
        )
    elif isinstance(value, set):
        value, other = value - other, other - value
    return f"{value}, but gRPC: {other}"
