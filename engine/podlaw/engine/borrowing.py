"""The one door for a complete policy, such as a full copy of an earlier release: it *borrows* what it lacks.

    a copy has                    who answers
    the rules of admission        the copy alone, so its decisions, digest and lock stay as they are
    a question                    the copy, unless it overlooks an input that changes the shipped answer
    no such question or folder    the shipped rules
    no such conclusion or topic   the table ``copy_defaults.json``

A policy that was written from scratch is not meant to answer as Kubernetes does. It gets only what that table lists.
This module decides what is borrowed, and ``Policy`` sends the requests there.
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
"""The digests of ``node/`` in 0.1.0. It cannot report on a node, so it gives way unless it was edited."""


class Borrowing:
    """What one complete policy takes from the shipped one: ``parts`` and ``inputs`` by name, and questions."""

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

    def borrows(self, question: Question, answering: Outline | None) -> bool:
        """Whether the shipped rules answer one of their questions; ``answering`` would otherwise do so."""
        if answering is not None:
            needed = defaults("conclusions").get(question.name, ())
            return any(name not in answering.fact_schema.conclusions for name in needed)
        if not self._is_copy:
            return defaults("from scratch").get(question.name) == "shipped"
        if question not in self._shipped.parts[_NODE].policy.questions:
            return True
        # The answers about a node make one report, so the copy's own rules must see all that this question sees.
        node = self._own.parts[_NODE]
        return node.policy.handover is not None and node.fact_schema.inputs.keys() >= set(question.needs)

    def complete(self, own: Verdict, request: Request, ask_shipped: Callable[[Request], Verdict]) -> Verdict:
        """Return the copy's answer to a question, with what the borrowed inputs change in the shipped answer."""
        inputs = {name: value for name, value in request.inputs.items() if name in self._shipped.fact_schema.inputs}
        seen = {name: value for name, value in inputs.items() if name not in self.inputs}
        whole = ask_shipped(replace(request, inputs=inputs))
        blind = ask_shipped(replace(request, inputs=seen))
        if whole.conclusions == blind.conclusions:
            return own

        # The inputs can add a reason to a no that an edit has made a yes, so a no counts even if it is not new.
        changes = {
            name: value
            for name, value in whole.conclusions.items()
            if value != blind.conclusions.get(name) or value is False
        }
        added = (finding for finding in whole.findings if finding not in blind.findings)
        return replace(own, conclusions={**own.conclusions, **changes}, findings=(*own.findings, *added))


def empty_question(question: Question) -> Question | None:
    """Return a question that runs no rule, if the table gives one to a policy that neither has nor borrows it."""
    if defaults("from scratch").get(question.name) != "empty":
        return None
    return replace(question, stages=(), needs=(), answers=(), is_internal=True)


def _digest_node(rules: Rules) -> str:
    """Return a digest of the files in ``node/``, in the whole chain of folders. Comments and layout do not count."""
    from podlaw.engine.loading.parsed_files import parse_file

    files = (*rules.files.base, *rules.files.files) if rules.files else ()
    digests = [parse_file(file).digest for file in files if file.path.startswith(f"{_NODE}/")]
    return hashlib.sha256("".join(digests).encode()).hexdigest()[:12]
