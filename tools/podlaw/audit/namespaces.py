"""Checks each namespace of an audit as a whole, in several processes.

:mod:`.namespace_sorting` has written a file for each namespace. A process loads one file at a time, and checks it once
for each *side* of the audit. For example, ``--limit-ranges new.yaml`` has two sides: the stored LimitRanges, and the
new ones.
"""

from collections import Counter
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any

from podlaw.audit.namespace_check import NamespaceRow, ask_of, check_namespace
from podlaw.audit.namespace_comparison import merge_tool_results, new_on_last_side
from podlaw.audit.namespace_files import Objects, load_objects, read_objects
from podlaw.audit.namespace_sorting import SortedObjects, is_running_pod
from podlaw.audit.question import NamespaceKey, Question, Side
from podlaw.audit.rows import Tally
from podlaw.engine import Policy
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.kinds import kinds_of
from podlaw.manifests.objects.stored_pods import is_bound_replica
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMIT_RANGE, LIMITING, POD, Subject
from podlaw.processes import ProcessPool
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.tool_comparison import ToolComparison
from podlaw.workloads.trimmed_pods import find_running_trimmed_pods


def namespace_tally(question: Question, objects: SortedObjects, processes: int) -> Tally:
    """Return the findings about all namespaces; of two sides, those that only the second has."""
    files = list(objects.files.items())
    process_count = min(processes, len(files))
    shares = [files[start::process_count] for start in range(process_count)]

    count_share = partial(_count_namespaces, question)
    if process_count > 1:
        return sum(ProcessPool(process_count).map(count_share, shares), Counter())
    return sum(map(count_share, shares), Counter())


def _count_namespaces(question: Question, files: Sequence[tuple[NamespaceKey, Path]]) -> Tally:
    """Return the tally of the namespaces that one process checks."""
    checker = _NamespaceChecker(question)
    tally: Tally = Counter()
    for (cluster, namespace), file in files:
        tally.update(new_on_last_side(checker.check_sides(load_objects(file), cluster, namespace)))
    return tally


class _NamespaceChecker:
    """Holds what all namespaces of an audit share: the rules of each side, and the state of each cluster."""

    def __init__(self, question: Question) -> None:
        self._question = question
        self._policies = {side.rules: Policy.load(side.rules) for side in question.sides}
        self._states = question.states()
        self._kinds = kinds_of(self._policies[question.sides[-1].rules])

    def check_sides(self, objects: Objects, cluster: str, namespace: str) -> list[list[NamespaceRow]]:
        """Return the rows about one namespace, for each side."""
        running_pods, manifests = self._split_off_running_pods(objects, cluster, namespace)
        rows_by_side = []
        for side in self._question.sides:
            documents = self._build_documents(manifests, cluster, namespace, side)
            template = self._build_template(cluster, side)
            # Only new defaults change what the replacements of running Pods take.
            replaced_pods = running_pods if side.limit_ranges else []
            rows_by_side.append(_check_side(documents, replaced_pods, template, self._policies[side.rules], cluster))
        return rows_by_side

    def _split_off_running_pods(self, objects: Objects, cluster: str, namespace: str) -> tuple[list[Any], Objects]:
        """Return the Pods that the usage of the quotas includes, and all other objects."""
        trimmed_names = self._name_running_trimmed_pods(objects, cluster, namespace)
        running_pods = []
        others = []
        for value, kind in objects:
            is_trimmed = kind == POD and is_bound_replica(value) and text_at(value, "metadata", "name") in trimmed_names
            if is_running_pod(value, kind) or is_trimmed:
                running_pods.append(value)
            else:
                others.append((value, kind))
        return running_pods, others

    def _name_running_trimmed_pods(self, objects: Objects, cluster: str, namespace: str) -> set[str]:
        """Return the names of the Pods that run although they lack a UID. The first side shows the cluster as it is."""
        manifests = [(value, kind) for value, kind in objects if not is_running_pod(value, kind)]
        if not any(kind == POD and is_bound_replica(value) for value, kind in manifests):
            return set()

        side = self._question.sides[0]
        documents = self._build_documents(manifests, cluster, namespace, side)
        ask = ask_of(self._policies[side.rules])
        return {pod.name for pod in find_running_trimmed_pods(documents, self._build_template(cluster, side), ask)}

    def _build_template(self, cluster: str, side: Side) -> pb.EvaluateRequest:
        version = side.kubernetes or self._question.versions.get(cluster, "")
        return pb.EvaluateRequest(kubernetes=version, time=self._question.time)

    def _build_documents(self, objects: Objects, cluster: str, namespace: str, side: Side) -> Documents:
        """Return the objects of a namespace, with the classes of its cluster and the constraints of one side."""
        state = self._states[cluster]
        documents = read_objects(objects, namespace, self._kinds)
        documents.ignored = dict.fromkeys(self._question.ignored, "")
        documents.state.limit_ranges.clear()  # they are validated, but those of the side apply
        documents.state.surroundings = state.surroundings

        for kind in LIMITING:
            in_force = {constraint.name: constraint.value for constraint in state.constraints_in(namespace, kind)}
            if kind == LIMIT_RANGE:
                in_force |= side.ranges_in(namespace)
            already_read = {constraint.name for constraint in documents.state.constraints_in(namespace, kind)}
            for name, value in in_force.items():
                if name not in already_read:
                    documents.state.add_stored(Subject(kind, value, "", namespace))
        return documents


def _check_side(
    documents: Documents, running_pods: Sequence[Any], template: pb.EvaluateRequest, policy: Policy, cluster: str
) -> list[NamespaceRow]:
    """Check a namespace as `kubectl apply` sends it. If that drops an amount without a value, also check it with 0."""
    applied = ToolComparison(documents).applied
    as_applied = check_namespace(applied, running_pods, template, policy, cluster)
    if applied is documents:
        return as_applied
    as_zero = check_namespace(documents, running_pods, template, policy, cluster)
    return merge_tool_results(as_applied, as_zero, documents.ignored)
