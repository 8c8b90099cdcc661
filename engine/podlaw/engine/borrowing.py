"""Decides what a policy *borrows* from the shipped rules, if it does not extend them. ``Policy`` sends requests there.

A user's full copy of the rules of an earlier release lacks the questions, inputs and subpolicies that came later:

    podlaw needs                               who answers
    a decision on admission                    the copy alone, so its decisions, digest and lock stay as they are
    a question that the copy has               the copy, corrected if an input that it lacks changes the shipped answer
    a question or subpolicy that it lacks      the shipped rules
    a conclusion or topic that it lacks        the table ``copy_defaults.json``

A policy that was written from scratch is not meant to answer as Kubernetes does. It gets only what that table lists.
"""

import hashlib
from collections.abc import Callable
from dataclasses import replace
from typing import Final

from podlaw.engine.copy_defaults import defaults
from podlaw.engine.input_adapter import CONTEXT
from podlaw.engine.rules import Rules
from podlaw.engine.syntax.outline import Outline, Question
from podlaw.engine.verdict import Request, Verdict

_NODE: Final = "node"
_FIRST_NODE_RULES: Final = ("c063653d1394", "586e88d2b7f9")
"""The digests of ``node/`` in 0.1.0. It cannot report on a node, so the shipped one replaces an unedited one."""


class Borrowing:
    """What one policy borrows: the subpolicies named in ``parts``, the ``inputs`` that it lacks, and questions."""

    def __init__(self, own: Outline, rules: Rules, shipped: Outline) -> None:
        self._own = own
        self._shipped = shipped
        self._is_copy = own.policy.name == shipped.policy.name or rules.is_copy()
        self.parts: set[str] = set()
        self.inputs: set[str] = set()
        if self._is_copy:
            self.parts = shipped.parts.keys() - own.parts.keys()
            self.inputs = shipped.fact_schema.inputs.keys() - own.fact_schema.inputs.keys() - CONTEXT
        if _NODE in own.parts and not own.parts[_NODE].policy.handover and _digest_node(rules) in _FIRST_NODE_RULES:
            self.parts.add(_NODE)

    def borrows(self, question: Question, own_answerer: Outline | None) -> bool:
        """Whether the shipped rules answer a question. ``own_answerer`` is the own policy or subpolicy that has it."""
        if own_answerer is not None:
            needed_conclusions = defaults("conclusions").get(question.name, ())
            return any(name not in own_answerer.fact_schema.conclusions for name in needed_conclusions)
        if not self._is_copy:
            return defaults("from scratch").get(question.name) == "shipped"
        if question not in self._shipped.parts[_NODE].policy.questions:
            return True
        # The answers about a node make one report, so the copy's own rules must see all that this question sees.
        node = self._own.parts[_NODE]
        return node.policy.handover is not None and node.fact_schema.inputs.keys() >= set(question.needs)

    def complete(self, own: Verdict, request: Request, ask_shipped: Callable[[Request], Verdict]) -> Verdict:
        """Add to the copy's answer the difference between the shipped answers with and without the inputs it lacks."""
        inputs = {name: value for name, value in request.inputs.items() if name in self._shipped.fact_schema.inputs}
        inputs_of_copy = {name: value for name, value in inputs.items() if name not in self.inputs}
        with_all = ask_shipped(replace(request, inputs=inputs))
        with_fewer = ask_shipped(replace(request, inputs=inputs_of_copy))
        if with_all.conclusions == with_fewer.conclusions:
            return own

        # False counts even if both have it: an edit may have made it True, but the further inputs can add a reason.
        changes = {
            name: value
            for name, value in with_all.conclusions.items()
            if value != with_fewer.conclusions.get(name) or value is False
        }
        new_findings = (finding for finding in with_all.findings if finding not in with_fewer.findings)
        return replace(own, conclusions={**own.conclusions, **changes}, findings=(*own.findings, *new_findings))


def empty_question(question: Question) -> Question | None:
    """Return a stand-in that runs no rule, if ``copy_defaults.json`` gives one to a policy without the question."""
    if defaults("from scratch").get(question.name) != "empty":
        return None
    return replace(question, stages=(), needs=(), answers=(), is_internal=True)


def _digest_node(rules: Rules) -> str:
    """Return a digest of the files in ``node/``, in the whole chain of folders. Comments and layout do not count."""
    from podlaw.engine.loading.parsed_files import parse_file

    files = (*rules.files.base, *rules.files.files) if rules.files else ()
    digests = [parse_file(file).digest for file in files if file.path.startswith(f"{_NODE}/")]
    return hashlib.sha256("".join(digests).encode()).hexdigest()[:12]
