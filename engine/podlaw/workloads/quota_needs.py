"""The quota that each namespace needs, and ResourceQuotas that provide it."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, Final

from podlaw.engine.values.grouping import grouped
from podlaw.engine.values.quantity import parse
from podlaw.manifests.json_path import at
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import QUOTA, Subject, reset_usage
from podlaw.messages.requests.cluster_versions import ClusterVersions
from podlaw.messages.responses.notes import is_note
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, require_decided
from podlaw.workloads.namespace_answers import with_namespaces
from podlaw.workloads.namespace_findings import CONTROLLERS
from podlaw.workloads.namespaces import Namespaces
from podlaw.workloads.order_trials import list_competitors, put_first
from podlaw.workloads.scopes import select_namespaces
from podlaw.workloads.single_objects import answer_unit
from podlaw.workloads.tool_comparison import ToolComparison

NEW_NAME: Final = "resources"
"""The name of the ResourceQuota for a namespace that has none."""
_WHOLE_NAMESPACE: Final = ""
"""The ``quota`` of the needs that belong to no existing ResourceQuota."""

QuotaNeed = dict[str, str]
"""What a namespace needs of one resource, as ``rules/namespace/facts.yaml`` declares it and the JSON output shows it::

    {"quota": "budget", "resource": "requests.cpu", "hard": "2", "peak": "3", "raiseTo": "3", ...}

``quota`` names a ResourceQuota, or is "" for all objects. ``raiseTo``, the quota to set, is missing if ``hard``
suffices for the ``peak``. ``unsetIn``, if present, is a workload with a container that does not set the resource.
"""


@dataclass(frozen=True, slots=True)
class NamespaceNeeds:
    """The conclusion ``quotaNeeds`` about a namespace, and ResourceQuotas that suffice."""

    namespace: str
    unit: str
    needs: list[QuotaNeed]
    quotas: list[dict[str, Any]]
    places: dict[str, str] = field(default_factory=dict)
    """Where each existing ResourceQuota is written, by name."""

    @property
    def is_idle(self) -> bool:
        """Whether the unit needs nothing in this namespace."""
        return all(need["peak"] == "0" for need in self.needs)

    def data(self) -> dict[str, Any]:
        """Return the form for JSON."""
        return {"namespace": self.namespace, "unit": self.unit, "needs": self.needs, "quotas": self.quotas}


def quota_needs(
    unit: Documents, versions: ClusterVersions, ask: Ask, nodes: int
) -> tuple[list[NamespaceNeeds], list[Answer]]:
    """Return what the namespaces of a unit need, and the answers under the ResourceQuotas that provide it."""
    evaluate_alone = partial(answer_unit, versions=versions, options=pb.EvaluateRequest(), ask=ask)

    def evaluate(documents: Documents) -> Iterator[Answer]:
        return with_namespaces(evaluate_alone(documents), documents, ask, nodes)

    applied = ToolComparison(unit).applied
    as_written = Namespaces(evaluate_alone(applied), applied, ask, nodes)
    orders = [as_written]
    for name, competing in list_competitors(as_written.answers, applied, ask).items():
        reordered = put_first(name, competing, select_namespaces(applied, competing))
        orders.append(Namespaces(evaluate_alone(reordered), reordered, ask, nodes))
    results = []
    raised_quotas = dict(unit.state.quotas)
    for namespace in as_written.names:
        cases = orders + [case for order in orders for case in _add_strays(order, namespace, nodes)]
        if needs := _select_largest(need for case in cases for need in case.check(namespace)):
            existing = {quota.name: quota for quota in unit.state.constraints_in(namespace, QUOTA)}
            raised = _provide_quotas(existing, namespace, needs)
            places = {name: quota.place for name, quota in existing.items()}
            results.append(NamespaceNeeds(namespace, unit.name, needs, [quota.value for quota in raised], places))
            raised_quotas[namespace] = [reset_usage(quota) for quota in raised]

    # Evaluate everything again, to show what more quota does not solve.
    tools = ToolComparison(replace(unit, state=replace(unit.state, quotas=raised_quotas)))
    return results, list(map(require_decided, tools.compare(evaluate(tools.applied), evaluate)))


def _add_strays(namespaces: Namespaces, name: str, nodes: int) -> Iterator[Namespaces]:
    """Yield a namespace with each set of autoscalers, Services and Nodes from elsewhere that may use its quotas."""
    unit = namespaces.unit
    doubts = (one for one in unit.doubtful_constraints if one.namespace == name and one.name not in unit.ignored)
    stray_sets = dict.fromkeys(tuple(user for user in one.quota_users if user in one.strays) for one in doubts)
    for strays in filter(None, stray_sets):
        with_strays = select_namespaces(unit, {name})
        with_strays.state.objects += (replace(stray, namespace=name) for stray in strays)
        answers = (answer for answer in namespaces.answers if answer.subject.namespace == name)
        yield Namespaces(answers, with_strays, namespaces.ask, nodes)


def _select_largest(needs: Iterable[QuotaNeed]) -> list[QuotaNeed]:
    """Keep the largest need for each key of a quota: Kubernetes applies the defaults of LimitRanges in random order."""
    by_key = grouped(needs, key=lambda need: (need["quota"], need["resource"]))
    return [max(of_key, key=lambda need: parse(need["peak"]).exact) for of_key in by_key.values()]


def without_idle_copies(namespaces: Sequence[NamespaceNeeds]) -> Iterator[NamespaceNeeds]:
    """Leave a quota out of a unit that only holds its file, if a unit with needs lists it too."""
    in_use = {(entry.namespace, place) for entry in namespaces if not entry.is_idle for place in entry.places.values()}
    for entry in namespaces:
        if not entry.is_idle:
            yield entry
            continue
        copies = {name for name, place in entry.places.items() if (entry.namespace, place) in in_use}
        if quotas := [quota for quota in entry.quotas if quota["metadata"]["name"] not in copies]:
            yield replace(entry, needs=[need for need in entry.needs if need["quota"] not in copies], quotas=quotas)


def _provide_quotas(existing: dict[str, Subject], namespace: str, needs: list[QuotaNeed]) -> list[Subject]:
    """Return ResourceQuotas that meet the needs: the existing ones with higher limits, or else a new one."""
    quotas = existing or {_WHOLE_NAMESPACE: Subject(QUOTA, {"metadata": {"name": NEW_NAME}}, "", namespace)}
    by_quota = grouped(needs, key=lambda need: need["quota"])
    return [replace(quota, value=_raise_quota(quota, namespace, by_quota[name])) for name, quota in quotas.items()]


def _raise_quota(quota: Subject, namespace: str, needs: list[QuotaNeed]) -> dict[str, Any]:
    """Return a ResourceQuota in which the limits that are too low are raised; none is lowered."""
    amounts = {need["resource"]: need.get("raiseTo", need.get("hard")) for need in needs}
    hard = {resource: amount for resource, amount in amounts.items() if amount is not None}

    metadata = {"name": quota.name, "namespace": namespace}
    for name in ("labels", "annotations"):
        if value := at(quota.value, ("metadata", name)):
            metadata[name] = value
    spec = {**(quota.value.get("spec") or {}), "hard": hard}
    return {"apiVersion": "v1", "kind": QUOTA, "metadata": metadata, "spec": spec}


def caveats(answer: Answer, *, with_notes: bool = True) -> Iterator[Notice]:
    """Yield what more quota does not solve for an object, and what the amounts leave out."""
    texts = [f"still rejected: {finding.summary}" for finding in answer.refusals[:1]]
    if answer.reason:
        texts.append(f"not checked: {answer.reason}")
    warnings = [warning for warning in answer.warnings if with_notes or not is_note(warning)]
    texts += [finding.summary for finding in warnings if finding.stage == CONTROLLERS]
    return (Notice(answer.title, text, answer.subject.place, unit=answer.unit) for text in texts)
