"""Evaluates a set of manifests: each object alone, then on nodes, then with its namespace.

Suppose that the files have a Deployment of three replicas, a LimitRange, a ResourceQuota and a Node. Each *subject*,
here the Pod template, the LimitRange and the quota, gets an answer, which passes through these steps:

1. :mod:`single_objects` asks whether one Pod of the Deployment is admitted. For a Pod that runs already,
   :mod:`replacements` asks about the one that will replace it.
2. :mod:`placing` adds whether its three replicas fit on the Node.
3. :mod:`namespace_answers` adds whether the quota has room for all three.
4. :mod:`tool_comparison` repeats those steps if an amount has no value, because tools differ in what they send then.
5. :mod:`double_counting` and :mod:`constraint_trials` deal with what files alone cannot show about the cluster.
6. :mod:`statuses` adds what the status of an exported object reports.
7. :mod:`unknown_creators` adds the objects whose Pods are unknown.
8. :mod:`failures` marks the doubts that fail the run, and :mod:`order_trials` adds those of other orders.
9. :mod:`past_objects` exempts what has ended.

:mod:`verdict` then derives the verdict on the whole set from these answers.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

from podlaw.engine import FieldViolation, RequestError
from podlaw.manifests.problems.empty_amounts import documents_as_applied
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Subject
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, Client, RefusedQuestion
from podlaw.workloads.constraint_trials import with_constraint_trials
from podlaw.workloads.double_counting import allow_for_double_counting
from podlaw.workloads.failures import mark_failures
from podlaw.workloads.namespace_answers import with_namespaces
from podlaw.workloads.order_trials import with_order_trials
from podlaw.workloads.owned_pods import count_owned_pods
from podlaw.workloads.past_objects import without_past_failures
from podlaw.workloads.placing.placement import with_nodes
from podlaw.workloads.replacements import is_running, with_replacements
from podlaw.workloads.single_objects import single_answers
from podlaw.workloads.statuses import with_statuses
from podlaw.workloads.tool_comparison import ToolComparison
from podlaw.workloads.trimmed_pods import find_running_trimmed_pods
from podlaw.workloads.unknown_creators import note_unknown_creators


def answers(  # noqa: PLR0913 - the options are named
    documents: Documents,
    wanted: pb.EvaluateRequest,
    client: Client,
    later: Sequence[pb.EvaluateRequest] = (),
    *,
    node: pb.NodeState | None = None,
    report: pb.NodeReport | None = None,
    observe: Callable[[Iterable[Answer]], Iterable[Answer]] = iter,
    knows_cluster: bool = False,
    knows_replacements: bool = False,
    places_pods: bool = True,
) -> list[Answer]:
    """Return the answers for all subjects, in order; in each unit, those for other objects with findings follow.

    :param wanted: a request without objects, whose options apply to every subject.
    :param later: follow-up questions about each admitted Pod, as the only Pod on the question's node. A rejected Pod
        is first changed as its findings propose; if they propose nothing, it is skipped.
    :param node: the node to place the Pods on, unless there are Nodes among the objects.
    :param report: is filled with the report on ``node``.
    :param observe: sees the answers for single objects, and passes them on to the later steps.
    :param knows_cluster: whether the manifests were compared with the stored objects, so that none counts twice.
    :param knows_replacements: whether the documents already say what the replacements of their Pods use.
    :param places_pods: whether to check that Pods fit on the nodes. Otherwise, Nodes only give the version.
    """
    ask = client.ask
    if node is not None and node.assumed_usage:
        _check_assumed_usage(node, wanted, ask)

    def evaluate_together(alone: Iterable[Answer], sent: Documents, report: pb.NodeReport | None) -> Iterator[Answer]:
        if has_running_pods:
            alone = with_replacements(alone, sent, wanted, ask, node=node, are_counted=knows_replacements)
        placed = with_nodes(alone, sent, ask, node, report=report, wanted=wanted) if places_pods else alone
        return with_namespaces(placed, sent, ask)

    def evaluate_again(sent: Documents) -> Iterator[Answer]:
        return evaluate_together(single_answers(sent, wanted, ask, node=node), sent, report=None)

    def count_once(results: Iterable[Answer], sent: Documents) -> list[Answer]:
        return list(results) if knows_cluster else allow_for_double_counting(results, sent, evaluate_again)

    def judge_again(sent: Documents) -> list[Answer]:  # without the comparison of tools, and the trials
        return mark_failures(count_once(evaluate_again(sent), sent), sent, client.has_rejecting_house_rules)

    objects = (item for unit in documents.units for item in unit.state.objects)
    has_running_pods = not knows_cluster and any(map(is_running, objects))
    counted = _with_running_pods(documents, wanted, ask) if has_running_pods else documents
    tools = ToolComparison(counted)

    singles = observe(single_answers(tools.applied, wanted, ask, later, node))
    together = evaluate_together(singles, tools.applied, report)
    compared = count_once(tools.compare(together, evaluate_again), tools.applied)
    results = with_constraint_trials(compared, tools.applied, client, knows_cluster=knows_cluster)
    reported = with_statuses(results, counted, ask, explains_deaths=not knows_cluster)

    def has_other_limits(namespace: str) -> bool:
        is_unread = knows_cluster and namespace not in documents.used_namespaces  # nobody has asked for its constraints
        return is_unread or client.has_rejecting_house_rules()

    note_unknown_creators(documents, has_other_limits)
    marked = mark_failures(reported, documents, client.has_rejecting_house_rules)
    return list(without_past_failures(with_order_trials(marked, tools.applied, ask, judge_again)))


def _with_running_pods(documents: Documents, wanted: pb.EvaluateRequest, ask: Ask) -> Documents:
    """Return a copy in which the Pods of an export count as existing."""
    revised: dict[Subject, Subject] = {}
    for unit in documents.units:
        revised |= {pod: replace(pod, may_exist=True) for pod in find_running_trimmed_pods(unit, wanted, ask)}
        revised |= count_owned_pods(unit)
    return documents_as_applied(documents, lambda subject: revised.get(subject, subject))


def _check_assumed_usage(node: pb.NodeState, wanted: pb.EvaluateRequest, ask: Ask) -> None:
    """Raise :class:`~podlaw.engine.RequestError` for an invalid assumed usage: one error, not one for each Pod."""
    request = pb.EvaluateRequest(pod={"text": "{}"}, node={"assumed_usage": node.assumed_usage}, facets=["onNode"])
    # Any version would do, but a server has prepared that of its control plane.
    request.control_plane = wanted.control_plane
    request.allow_nearest_kubernetes = wanted.allow_nearest_kubernetes
    try:
        ask(request)
    except RefusedQuestion as refused:
        raise RequestError([FieldViolation(*error) for error in refused.errors]) from None
