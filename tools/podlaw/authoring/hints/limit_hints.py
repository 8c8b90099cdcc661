"""Hints for house rules that judge a LimitRange or ResourceQuota itself.

Such a rule belongs in the stage that validates these objects, which names them under ``of``. In another stage, it also
rejects every Pod in the namespace of the offending object.
"""

from collections.abc import Collection, Iterator
from typing import Final

from podlaw.engine import Policy, Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.rule_tree import Source

_ABOUT_PODS_AND_CLAIMS: Final = frozenset(("pod", "oldPod", "persistentVolumeClaim", "oldPersistentVolumeClaim"))


def limit_hints(policy: Policy) -> Iterator[Problem]:
    """Yield a hint for each such rule that rejects the wrong object, or reads a status in place of the spec."""
    tree = policy.rules.tree
    checked_policy = policy.rules.check_main()
    for source in tree.sources():
        rule = source.rule
        # Without a loop, a rule is about the namespace: "it needs a quota" is meant to reject Pods.
        if not rule.bindings or not tree.adds_to_kubernetes(source.rule_set, rule):
            continue
        reads, _ = checked_policy.touched[checked_policy.digests.of(rule)]
        inputs = {name for kind, name in reads if kind == "input"}
        if not inputs.isdisjoint(_ABOUT_PODS_AND_CLAIMS):
            continue

        yield from _check_stage(tree, source, inputs)
        # A rule that also reads `used` or `specified` means the status.
        quota_fields = {name for kind, name in reads if kind == "ResourceQuota"}
        if "hard" in quota_fields and quota_fields.isdisjoint(("used", "specified")):
            message = "hint: `hard` is the status, which a new or changed ResourceQuota does not have yet"
            yield rule.place.problem(message, "for `spec.hard`, read `specified`")


def _check_stage(tree: PolicyTree, source: Source, inputs: Collection[str]) -> Iterator[Problem]:
    """Yield a hint if a rule rejects outside the stage that validates the objects which it reads."""
    if not source.rule.denies:
        return
    if any(stage.of for stage in tree.policy.stages if stage.name == source.stage):
        return

    stage_by_input = {stage.of: stage.name for stage in tree.policy.stages if stage.code and stage.of in inputs}
    if len(stage_by_input) == 1:  # a rule that compares both kinds belongs in neither stage
        judged, stage_name = stage_by_input.popitem()
        message = f"hint: if one of the {judged} breaks this rule, every new Pod and claim beside it is rejected"
        yield source.rule.place.problem(message, f"to reject only that object, write `stage: {stage_name}`")
