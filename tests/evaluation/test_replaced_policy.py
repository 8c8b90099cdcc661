"""A program that loads its rules again and again does not keep the earlier ones."""

import gc
import weakref

import pytest

from podlaw.engine import Policy
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.places import ROOT

TEXT = pb.KubernetesObject(text="{spec: {containers: [{name: a, image: a}]}}")
TYPED = pb.KubernetesObject(pod={"spec": {"containers": [{"name": "a", "image": "a"}]}})


@pytest.mark.parametrize("pod", [TEXT, TYPED], ids=["text", "typed"])
def test_admission_does_not_keep_a_policy_alive(pod):
    policy = Policy.load(ROOT / "rules")
    reference = weakref.ref(policy)
    evaluate(pb.EvaluateRequest(pod=pod), policy)

    del policy
    gc.collect()
    assert reference() is None
