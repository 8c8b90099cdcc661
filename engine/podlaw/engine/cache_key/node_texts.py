"""Finds the texts that the cache key can leave out when a request asks what any node would do with a Pod.

    when: pod.uid is empty

If the rules about nodes do no more with the UID, its spelling does not matter, and the replicas of a workload can share
an entry of the cache. This module picks the fields that are worth examining, and ``carried_texts.py`` examines them.
``messages/lone_pod.py`` uses the result.
"""

from collections.abc import Container, Mapping, Sequence

from podlaw.engine.cache_key.carried_texts import find_carried_texts
from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.runtime.cache_key_fields import Source, TextUse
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

    The candidates are the texts of the Pod, and the names of other objects.
    """
    pod_input = _find_pod_input(tree, question)
    if pod_input is None:
        return {}
    schema = tree.fact_schema
    pod_kind = schema.inputs[pod_input].type.name
    candidates = [
        (kind, name)
        for kind in sorted(schema.kinds)
        for name, field in schema.kinds[kind].fields.items()
        if (kind, name) in fields and field.type == TEXT and (kind == pod_kind or name == "name")
    ]
    rules_without_node = [rule for rule in rules if "node" not in rule.shape.inputs]
    carried = find_carried_texts(candidates, rules_without_node, definitions, schema)
    return {source: "shown" if is_shown else "passed on" for source, is_shown in carried.items()}


def _find_pod_input(tree: PolicyTree, question: Question | None) -> str | None:
    """Return the name of the input with the Pod; None unless the question is asked about a Pod without a node.

    The policy about nodes declares ``handover: {admitted: pod, joins: nodePods, by: placement}``. This says that the
    question ``placement`` prepares the input ``pod``, which is then added to the list ``nodePods``.
    """
    handovers = [subpolicy.policy.handover for subpolicy in (tree, *tree.parts.values()) if subpolicy.policy.handover]
    if question is None or not handovers:
        return None
    handover = handovers[0]
    if handover.admitted not in tree.fact_schema.inputs:
        return None

    prepares_pod = question.name == handover.question
    is_about_node = tree.policy.handover is not None
    needs_only_pods = set(question.needs) <= {handover.admitted, handover.joins}
    if prepares_pod or (is_about_node and needs_only_pods):
        return handover.admitted
    return None
