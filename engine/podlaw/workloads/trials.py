"""Evaluates objects under *constraints*, LimitRanges and quotas, that replace their own. That is called a *trial*.

Suppose that a chart has a Deployment of three replicas, which may be deployed to the namespace shop::

    trial = Trials(chart, "1.35", ask).prepare("shop", [deployment], constraints_of_shop)
    alone = list(trial.evaluate_each())        # Do the constraints admit one Pod?
    trial.add_up(alone).describe_shortage()    # Do the quotas have room for all three?
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import OBJECT_INPUTS, ClusterState
from podlaw.manifests.units.subjects import QUOTA, Subject
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.namespace_answers import with_namespaces
from podlaw.workloads.namespace_findings import EXCEEDED_QUOTA, is_shortage
from podlaw.workloads.single_objects import single_answers


class Trials:
    """Prepares the trials of one unit, such as a chart, for one version of Kubernetes."""

    def __init__(self, unit: Documents, kubernetes: str, ask: Ask, *, knows_cluster: bool = False) -> None:
        self.unit = unit
        self.kubernetes = kubernetes
        self.knows_cluster = knows_cluster
        self._ask = ask
        self._nodes = unit.state.list_nodes()

    def prepare(self, namespace: str, objects: Iterable[Subject], constraints: Iterable[Subject]) -> Trial:
        """Put only these objects and constraints into a namespace. The Nodes and settings of the unit still apply."""
        original = self.unit.state
        state = ClusterState(surroundings=original.surroundings, user=original.user, shared_nodes=self._nodes)
        for constraint in constraints:
            state.add(replace(constraint, namespace=namespace))

        pods_and_claims = []
        for subject in objects:
            moved = subject if subject.namespace == namespace else replace(subject, namespace=namespace)
            if subject.kind in OBJECT_INPUTS:
                pods_and_claims.append(moved)
            else:
                state.objects.append(moved)

        # With its own counts, the trial does not change the summary of the run.
        documents = replace(self.unit, state=state, subjects=pods_and_claims, skipped=self.unit.skipped.copy())
        return Trial(documents, self.kubernetes, self._ask)

    def evaluate(self, subject: Subject, constraints: Iterable[Subject]) -> Answer:
        """Return the answer about one Pod or claim in its own namespace."""
        return next(self.prepare(subject.namespace, [subject], constraints).evaluate_each())

    def find_namespace_in_use(self, constraints: Iterable[Subject]) -> str | None:
        """Return the namespace of a quota, if the unit has running Pods that use a part of that quota."""
        with_quota = (constraint.namespace for constraint in constraints if constraint.kind == QUOTA)
        return next(filter(self.unit.state.used_by_replacements.get, with_quota), None)


class Trial(NamedTuple):
    """Some objects and constraints in one namespace, ready to be evaluated."""

    documents: Documents
    kubernetes: str
    ask: Ask

    def evaluate_each(self, *, advice: bool = False) -> Iterator[Answer]:
        """Yield the answer about each Pod or claim, as if it were alone in the namespace."""
        return single_answers(self.documents, pb.EvaluateRequest(kubernetes=self.kubernetes, advice=advice), self.ask)

    def evaluate_one(self, subject: Subject) -> Answer:
        """Return the answer about one of the Pods or claims, without evaluating the others."""
        only_subject = replace(self.documents, subjects=[subject])
        return next(self._replace(documents=only_subject).evaluate_each())

    def add_up(self, alone: Sequence[Answer]) -> Total:
        """Count all objects against the quotas, given the answer about each Pod or claim."""
        answers = list(with_namespaces(alone, self.documents, self.ask))  # first the same objects, then any others
        return Total(alone, together=answers[: len(alone)], without_pods=answers[len(alone) :])


class Total(NamedTuple):
    """The answers about each Pod or claim, alone and together, and about the other objects, such as Services."""

    alone: Sequence[Answer]
    together: Sequence[Answer]
    without_pods: Sequence[Answer]

    def describe_shortage(self) -> str | None:
        """Return why the first object that passes alone fails together with the others."""
        for alone, together in zip(self.alone, self.together, strict=True):
            findings = together.refusals or list(filter(is_shortage, together.warnings))
            if findings and not alone.refused:
                return findings[0].summary

        for answer in self.without_pods:
            for refusal in answer.refusals:
                if refusal.name == EXCEEDED_QUOTA:  # their other faults are reported already
                    return f"for {answer.subject.kind} {answer.subject.name} beside it, {refusal.summary}"
        return None
