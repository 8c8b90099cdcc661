"""Builds the inputs of a request from what an example or a test has under ``given``.

Two things in ``facts.yaml`` keep an example short. A *shorthand* is a name for a long path in the inputs, and a *base*
has the fields that an object starts with. For example, ``container: {limits: {cpu: 1}}`` puts the limits at
``pod.spec.containers.0.resources``, and the Pod and its container get their names from their bases.
"""

import copy
from collections.abc import Mapping, Sequence
from typing import Any

from podlaw.engine.errors import Problem
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.reader import nearest
from podlaw.engine.syntax.rule_tree import Rule
from podlaw.engine.syntax.yaml_nodes import Mapping as Keys
from podlaw.engine.syntax.yaml_nodes import Text, plain_value
from podlaw.engine.values.go_durations import time_of
from podlaw.engine.values.own_names import resolved


def given_inputs(fact_schema: FactSchema, given: Keys) -> tuple[dict[str, Any], Problem | None]:
    """Return the inputs of an example, and its first problem, such as an unknown key."""
    inputs: dict[str, Any] = {}
    bases = _collect_bases(fact_schema, given)
    for key, node in given.entries:
        steps = fact_schema.shorthands.get(key.value) or tuple(key.value.split("."))
        if resolved(steps[0], fact_schema.inputs) not in fact_schema.inputs:
            known = [*fact_schema.inputs, *fact_schema.shorthands]
            hint = nearest(key.value, known) or f"known: {', '.join(known)}"
            return {}, key.place.problem(f"`{key.value}` is neither an input nor a shorthand", hint, written=key.value)
        if key.value == "time" and isinstance(node, Text) and time_of(node.value) is None:
            hint = "write it in RFC 3339, such as 2026-12-24T18:00:00Z"
            return {}, node.place.problem(f"`{node.value}` is not a time", hint, written=node.value)
        try:
            put(inputs, steps, plain_value(node, decimals=True), bases)
        except TypeError, ValueError:
            message = f"`{key.value}` does not fit what is there already: a mapping, a list and a text cannot be merged"
            return {}, key.place.problem(message, written=key.value)
    return inputs, None


def sidecar_hint(fact_schema: FactSchema, given: Keys) -> str:
    """Return the hint for a failed example or test that uses the shorthand with a misleading name; else ""."""
    if given.get("initContainer") is None or "plainInitContainer" not in fact_schema.shorthands:
        return ""
    return "`initContainer` is a sidecar; for one that runs to completion, write `plainInitContainer`"


def _collect_bases(fact_schema: FactSchema, given: Keys) -> dict[str, Any]:
    """Return the fields that an example need not write, such as a container's name, by the path of their object."""
    bases = {name: plain_value(base) for name, base in fact_schema.bases.items()}
    written_keys = {key.value for key, _ in given.entries}
    # A shorthand can have a base of its own.
    for shorthand in bases.keys() & fact_schema.shorthands.keys() & written_keys:
        parent_path = ".".join(fact_schema.shorthands[shorthand][:-1])
        bases[parent_path] = bases[shorthand]
    return bases


def put(inputs: dict[str, Any], steps: tuple[str, ...], value: Any, bases: Mapping[str, Any]) -> None:
    """Set a value at a path, beside the fields that are there; missing objects on the way start from their base."""
    parent: Any = inputs
    for depth, step in enumerate(steps, start=1):
        base = copy.deepcopy(bases.get(".".join(steps[:depth])))
        if depth == len(steps):
            _merge_child(parent, step, value, base)
            return
        if base is None:
            next_step = steps[depth]
            base = [] if next_step.isdigit() else {}
        parent = _ensure_child(parent, step, base)


def _ensure_child(parent: Any, step: str, default: Any) -> Any:
    """Like ``dict.setdefault``, but also for a list, which is padded with empty objects. A null counts as absent."""
    if not isinstance(parent, list):
        if step not in parent or parent[step] is None:
            parent[step] = default
        return parent[step]

    index = int(step)
    while len(parent) < index:
        parent.append({})
    if len(parent) == index:
        parent.append(None)
    if parent[index] is None:
        parent[index] = default
    return parent[index]


def _merge_child(parent: Any, step: str, value: Any, base: Any) -> None:
    """Set an entry of an object or a list. A value that is an object keeps the base's fields, and the existing ones."""
    key = step if isinstance(parent, dict) else int(step)
    if isinstance(value, dict):
        children = parent if isinstance(parent, dict) else dict(enumerate(parent))
        existing = children.get(key) or {}
        value = {**(base or {}), **existing, **value}
    _ensure_child(parent, step, value)
    parent[key] = value


def default_operation(rule: Rule, policy_operations: Sequence[str]) -> str:
    """Return the operation of an example without ``on``: the first of its rule, such as "UPDATE/resize"."""
    return rule.on[0] if rule.on else policy_operations[0]
