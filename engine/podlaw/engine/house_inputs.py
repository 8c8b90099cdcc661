"""Finds the inputs that callers must send because of a folder's own rules."""

from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.compiler import SoundPolicy


def find_house_inputs(policy: SoundPolicy) -> tuple[str, ...]:
    """Return the inputs that house rules and replaced definitions read, sorted."""
    tree = policy.digests.tree
    inputs: set[str] = set()
    for rule in filter(tree.is_house, tree.rules()):
        reads, _ = policy.touched[policy.digests.of(rule)]
        inputs.update(name for kind, name in reads if kind == "input")

    for name in tree.replacements:
        words = words_in(*policy.digests.needed_for(name))
        inputs |= words.intersection(tree.fact_schema.inputs)
    return tuple(sorted(name for name in inputs if not tree.fact_schema.inputs[name].guess_for))
