"""Finds the texts that the cache key can leave out when a request asks what any node would do with a Pod.

    when: pod.uid is empty

If the rules about nodes do no more with the UID, it can be *renamed* without changing what they decide. So the replicas
of a workload can share an entry of the cache. The result says for each such text whether an answer can contain it:

    {("Pod", "uid"): "passed on"}     for this rule: no answer contains the UID
    {("Pod", "uid"): "shown"}         if a rule also has the UID in its message
    {}                                if a rule also tests `pod.uid = "abc"`

This module picks the fields that are worth examining, ``carried_texts.py`` examines them, and
``evaluation/caching/lone_pod.py`` uses the result.
"""

from collections.abc import Container, Iterator, Mapping, Sequence

from podlaw.engine.cache_key.carried_texts import find_carried_texts
from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.runtime.cache_key_fields import Source, TextUse
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.outline import Question
from podlaw.engine.syntax.types import TEXT


def find_renamable_texts(
    fields: Container[Source],
    rules: Sequence[CheckedRule],
    definitions: Mapping[str, CheckedDefinition],
    tree: PolicyTree,
    question: Question | None,
) -> dict[Source, TextUse]:
    """Return those of the ``fields`` whose spelling decides nothing, each with whether an answer can show it.

    The result is for requests without a node, so it ignores the rules that read one.
    """
    pod_input = _find_pod_input(tree, question)
    if pod_input is None:
        return {}
    candidates = [source for source in _list_candidates(tree.fact_schema, pod_input) if source in fields]
    rules_without_node = [rule for rule in rules if "node" not in rule.shape.inputs]
    is_shown = find_carried_texts(candidates, rules_without_node, definitions, tree.fact_schema)
    return {source: "shown" if is_shown[source] else "passed on" for source in is_shown}


def _list_candidates(schema: FactSchema, pod_input: str) -> Iterator[Source]:
    """Yield each text of the Pod, such as its UID, and the name of each other kind of fact, such as a volume."""
    pod_kind = schema.inputs[pod_input].type.name
    for kind in sorted(schema.kinds):
        for name, field in schema.kinds[kind].fields.items():
            if field.type == TEXT and (kind == pod_kind or name == "name"):
                yield kind, name


def _find_pod_input(tree: PolicyTree, question: Question | None) -> str | None:
    """Return the name of the input with the Pod; None unless the question is asked about a Pod without a node.

    The policy about nodes declares ``handover: {admitted: pod, joins: nodePods, by: placement}``. This says that the
    question ``placement`` prepares the input ``pod``, which is then added to the list ``nodePods``. The result is:

        placement    "pod"    it prepares the Pod
        cgroup       "pod"    it belongs to the policy about nodes, and needs only the Pod
        oomScore     None     it needs the node too
    """
    handovers = [subpolicy.policy.handover for subpolicy in (tree, *tree.parts.values()) if subpolicy.policy.handover]
    if question is None or not handovers:
        return None
    handover = handovers[0]
    if handover.admitted not in tree.fact_schema.inputs:
        return None

    prepares_pod = question.name == handover.question
    is_in_node_policy = tree.policy.handover is not None
    needs_only_pods = set(question.needs) <= {handover.admitted, handover.joins}
    if prepares_pod or (is_in_node_policy and needs_only_pods):
        return handover.admitted
    return None
