"""Describes a compiled case: one branch of a rule, with one effect. Generated code constructs these records.

    for each: {container: pod.containers}
    deny: "{container.name} is too large"

This case becomes a :class:`CaseRun`. Its :class:`Action` has what is the same for every request, such as the kind
``deny`` and the binding ``container``. Its function ``compute`` builds the message for one container.
"""

from collections.abc import Callable
from typing import Any

from podlaw.engine.runtime.context import Environment
from podlaw.engine.values.records import Record
from podlaw.engine.verdict import RuleReference

Facts = tuple[Any, ...]
"""The value of each variable under `for each` in one iteration, which is called a row. Most of them are facts."""


class DenyingSet(Record, frozen=True):
    """The settings of a rule set for its denials; :class:`podlaw.engine.syntax.rule_tree.RuleSet` documents them."""

    name: str
    stop_after: str = ""
    ends_stage: bool = False
    only_if_clean: bool = False


class Action(Record, frozen=True):
    """What a case does, except for the values that its function computes."""

    kind: str
    """The keyword of the effect, such as ``deny``."""
    stage: str
    rule_set: DenyingSet
    reference: RuleReference
    bindings: tuple[str, ...]
    """The names of the variables under `for each`."""
    judges_others: bool = False
    """Whether the stage checks an input of its own, such as the LimitRanges, instead of the requested object."""

    # Each of the following fields belongs to certain effects.
    type: str = ""
    """For a finding, Kubernetes' type of the field error."""
    field: str = ""
    """The field in which an amount is set or removed."""
    keep: str = ""
    """For `conclude`, which of several values stays: the ``first``, the ``last`` or ``each``."""
    into: str = ""
    """For `rank` and `choose`, the name of the result. For a new fact, that of the list that it joins."""
    ties: str = ""
    """For `rank`, the conclusion that lists the facts with equal sort keys."""
    missing_inputs: tuple[str, ...] = ()
    """For the case of a doubt, the inputs that it is about; see ``missing_inputs/doubts.py``."""
    within: str = ""
    """The optional fact that has ``field``, such as a Pod's ``resources``. It is created if it is absent."""
    shared: tuple[tuple[str, str], ...] = ()
    """The kind and name of each field that may have the same path as ``field``; see ``aliases.py``."""


class CaseRun(Record, frozen=True):
    """A case that is ready to run."""

    action: Action
    compute: Callable[[Environment, Facts], Any]
    """Returns the arguments of the effect, which ``effect_handlers.py`` lists."""
    explain_passed_check: Callable[[Environment, Facts], Any] | None = None
    """Returns what the case compared on a row that it does not deny. It is None if the case compares no amounts."""
