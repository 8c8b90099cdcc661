"""Says that the Namespace of a live cluster asks for a sidecar, which no template shows.

For example, the Namespace ``shop`` has the label ``istio-injection: enabled``. The Pods of a Deployment there may get
a further container, whose requests and limits podlaw has not checked. That warning is called a *doubt* here.

A doubt does not change the exit status. Nor does a Namespace that cannot be read, since not everyone may read one.
"""

import json
from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Final

from podlaw.cluster.connection import Connection
from podlaw.cluster.errors import ClusterError
from podlaw.cluster.resources import NAMESPACES
from podlaw.diagnosis.diagnoses import Diagnosis
from podlaw.diagnosis.inventory import Inventory, name_of
from podlaw.diagnosis.merging import applied
from podlaw.engine import Request
from podlaw.engine.policy import shipped_policy
from podlaw.engine.verdict import Outcome
from podlaw.evaluation.doubts.injected_sidecars import INJECTED, find_injector_signs
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import NAMESPACE
from podlaw.manifests.units.subjects import POD
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Ask
from podlaw.workloads.namespaces import Namespaces

_MAX_SINGLE_READS: Final = 10
"""More Namespaces than this are listed in one request, which needs a cluster-wide permission."""


def read_injecting_namespaces(cluster: Connection, name: str) -> dict[str, Any]:
    """Read one Namespace, or all for "". Return those with an injector's label or annotation; none after an error."""
    try:
        if name:
            namespaces = [json.loads(cluster.one(NAMESPACES, name))]
        else:
            namespaces = [item for page in cluster.pages(NAMESPACES) for item in page["items"]]
    except ClusterError:
        return {}

    policy = shipped_policy()
    return {
        name_of(value): value
        for value in namespaces
        if find_injector_signs(Request({"pod": {}, "namespace": value}), policy)
    }


def describe_sidecar(namespaces: Sequence[str], warning: str) -> str:
    """Return the warning about a sidecar, after the Namespaces that ask for it."""
    who = f"Namespace {namespaces[0]} asks" if len(namespaces) == 1 else f"Namespaces {', '.join(namespaces)} ask"
    return f"{who} for a sidecar: {warning}"


def add_sidecar_doubts(diagnoses: Sequence[Diagnosis], documents: Documents, inventory: Inventory, ask: Ask) -> None:
    """Give a warning to each workload whose Namespace asks for a sidecar.

    Workloads that come from the cluster and already have Pods share one remark for their Namespace instead.
    """
    for unit in documents.units:
        candidates = [diagnosis for diagnosis in diagnoses if _may_get_sidecar(diagnosis, unit)]
        warnings = _find_warnings(candidates, unit, inventory, ask) if candidates else {}
        for diagnosis in candidates:
            subject = diagnosis.answer.subject
            for warning in warnings.pop(subject.object_key, ()):
                if any(finding.summary == warning.summary for finding in diagnosis.answer.findings):
                    continue  # the evaluation has found this sidecar already
                warning.summary = describe_sidecar([subject.namespace], warning.summary)
                remark = f"{warning.summary}."
                if subject.source is not None or not diagnosis.pods:
                    diagnosis.answer = diagnosis.answer.with_findings([warning])
                elif remark not in documents.remarks:
                    documents.remarks.append(remark)


def _may_get_sidecar(diagnosis: Diagnosis, unit: Documents) -> bool:
    """Whether a diagnosis is about a Pod of a unit that is admitted, and has had no dry run."""
    answer = diagnosis.answer
    subject = answer.subject
    if answer.unit != unit.name or subject.kind != POD or answer.outcome is not Outcome.ADMITTED:
        return False
    return subject.dry_run is None and INJECTED not in unit.ignored


def _find_warnings(
    diagnoses: Sequence[Diagnosis], unit: Documents, inventory: Inventory, ask: Ask
) -> dict[tuple[str, str, str], list[pb.Finding]]:
    """Check the namespaces again with their Namespace objects; return the warnings about sidecars by object."""
    answers = [diagnosis.answer for diagnosis in diagnoses]
    names = {answer.subject.namespace for answer in answers}
    scopes = [""] if inventory.is_everywhere or len(names) > _MAX_SINGLE_READS else sorted(names)
    injecting: dict[str, Any] = {}
    for scope in scopes:
        injecting |= read_injecting_namespaces(inventory.cluster, scope)
    names &= injecting.keys()
    if not names:
        return {}

    surroundings = dict(unit.state.surroundings)
    for name in names:
        known = surroundings.get((NAMESPACE, name))  # applying a Namespace keeps the labels that others have set
        surroundings[NAMESPACE, name] = applied(known, injecting[name]) if known else injecting[name]
    injected = replace(unit, state=replace(unit.state, surroundings=surroundings))
    members = Namespaces(answers, injected, ask).check_all(names)
    return {
        member.subject.object_key: [finding for finding in member.findings if finding.name == INJECTED]
        for member in members
    }
