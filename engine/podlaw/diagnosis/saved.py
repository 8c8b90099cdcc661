"""Explains evictions and killed containers from saved output of ``kubectl get pods``, without a cluster."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from podlaw.diagnosis.advice import Advice
from podlaw.diagnosis.causes import Causes
from podlaw.diagnosis.death_list import DeathList
from podlaw.diagnosis.deaths import Deaths
from podlaw.diagnosis.diagnoses import Diagnosis
from podlaw.diagnosis.inventory import SavedInventory
from podlaw.diagnosis.saved_workloads import SavedWorkloads
from podlaw.diagnosis.symptoms import Symptom, Topic, has_failed, pod_symptoms
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject
from podlaw.messages.requests.cluster_versions import choose_versions
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.saved_failures import DIED


def _is_saved(subject: Subject) -> bool:
    """Whether a subject is a Pod that has been in a cluster."""
    return subject.kind == POD and subject.owner is None and isinstance(subject.value.get("status"), dict)


def with_deaths(
    answers: Sequence[Answer], documents: Documents, ask: Ask, workloads: SavedWorkloads | None = None
) -> Iterator[Answer]:
    """Yield the answers, with a warning for each death. Events and Nodes among the objects are evidence too.

    An audit passes its ``workloads``. That leaves out the deaths which they have got over, as `why` does, and does not
    try the advice, which an audit does not show. Otherwise each counts, because whoever saves a dead Pod asks about it.
    """
    units = {unit.name: unit for unit in documents.units}
    objects = [{**item.value, "kind": item.kind} for unit in documents.units for item in unit.state.objects]
    inventory = SavedInventory(objects)
    version = next((answer.verdict.kubernetes for answer in answers if answer.verdict is not None), "")
    versions = choose_versions(named=documents.kubernetes, server=version)
    causes = Causes(inventory, ask, version)
    deaths = Deaths(causes, versions, shipped_kinds(), tries_advice=workloads is None)

    for answer in answers:
        unit = units[answer.unit]
        if answer.verdict is None or not _is_saved(answer.subject) or DIED in unit.ignored:
            yield answer
            continue
        diagnosis = Diagnosis(answer, _find_deaths(answer.subject, inventory))
        if workloads is not None and diagnosis.symptoms:
            diagnosis = _within_workload(diagnosis, workloads)
        explained = deaths.explain(diagnosis, unit).symptoms if diagnosis.symptoms else []
        yield answer.with_findings(_warning_about(symptom) for symptom in explained if symptom.is_failure)


def _within_workload(diagnosis: Diagnosis, workloads: SavedWorkloads) -> Diagnosis:
    """Return the diagnosis of a Pod with what `why` would know: the present template and Pods of its workload."""
    pod = diagnosis.answer.subject
    template = workloads.find_newer_template(pod.value) or pod
    symptoms = [death for death in diagnosis.symptoms if not workloads.has_job_succeeded_since(death)]
    return Diagnosis(replace(diagnosis.answer, subject=template), symptoms, pods=workloads.find_successors(pod.value))


def _find_deaths(subject: Subject, inventory: SavedInventory) -> list[Symptom]:
    pod = {**subject.value, "kind": POD}
    deaths = DeathList(inventory, subject.namespace)
    if eviction := deaths.eviction(pod):
        return [eviction]
    return [symptom for symptom in pod_symptoms(pod, deaths.container_symptoms(pod)) if _is_about_resources(symptom)]


def _is_about_resources(symptom: Symptom) -> bool:
    """Whether a symptom is a death, or a kubelet had no room for the Pod."""
    return symptom.is_death or (symptom.topic is Topic.SCHEDULING and has_failed(symptom.value))


def _warning_about(death: Symptom) -> pb.Finding:
    where = f" on node {death.node}" if death.node else ""
    explanation = " ".join(death.causes) if death.causes else death.message
    cause = f"its status says {death.reason}{where}. {explanation}"
    step = " ".join(_step_sentences(death.advice)) if death.advice else ""

    summary = f"{cause} {step}".strip().removesuffix(".")
    finding = pb.Finding(
        name=DIED, severity=pb.SEVERITY_WARNING, summary=summary, message=death.message, field="status"
    )
    finding.explanation.more.update({"beforeStep": cause, "nextStep": step})  # on a screen, the step starts a line
    return finding


def _step_sentences(advice: Advice) -> Iterator[str]:
    if advice.steps:
        yield advice.steps_text
    for proposal in advice.proposals:
        yield f"In {proposal.holder}, set {proposal.field}: {proposal.new}."
    yield from advice.notes
