"""Runs a rule that uses a field which can be unreadable, and finds the rows for which it is *undecided*.

    for each: {setting: container.settings}
    when: setting.name = "CACHE_SIZE" and setting.size > 1Gi

Such a rule shares its rows with no other, so the others always run. It is matched as usual, unless it meets a value
that cannot be read. Then its rows are decided one by one: ``LOG_LEVEL=debug`` fails the first test whatever its size
is, and only ``CACHE_SIZE=large`` is undecided.

For a manifest with variables, every house rule is decided one row at a time; see ``codegen/variable_checks.py``.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import partial
from typing import Any, Final

import msgspec

from podlaw.engine.runtime.actions import CaseRun, Facts
from podlaw.engine.runtime.aliases import find_target
from podlaw.engine.runtime.amount_effects import remove_amount, set_amount
from podlaw.engine.runtime.context import Environment
from podlaw.engine.runtime.effect_handlers import HANDLERS
from podlaw.engine.runtime.effects import Effects, UndecidedCase
from podlaw.engine.runtime.facts import FactRecord
from podlaw.engine.runtime.finding_effects import record_passed_check
from podlaw.engine.runtime.own_fields import find_variable_in_field
from podlaw.engine.values.records import Record
from podlaw.engine.values.row_choices import RowChoices
from podlaw.engine.values.unreadable import UNKNOWN_RESULT, Undecided, UnreadableField, readable_fact
from podlaw.engine.values.variable_texts import UnknownText, VariableText

SETTING_EFFECTS: Final = frozenset(("fill", "copy", "overwrite", "remove"))
_MAX_CHOICES: Final = 256
"""How many combinations of a table's rows one rule tries."""

_Condition = Callable[[Environment, Facts], bool]
_Source = Callable[[Environment, Facts], Iterable[Any]]
_Match = tuple[int, Facts, Exception | None]
"""The number of a case, a row to which it may apply, and the reason if that is not certain."""


class IsolatedRule(Record, frozen=True):
    """A rule with its ``number`` in the pass; ``codegen/isolated_rules.py`` writes its functions."""

    number: int
    make_rows: Callable[..., None] | None
    """Its ordinary function. A rule that checks for variables has none."""
    loops: tuple[tuple[_Source, _Condition], ...]
    """The list and the `where` of each loop."""
    cases: tuple[tuple[int, _Condition], ...]
    """The number and the condition of each case."""
    targets: Mapping[int, _Source]
    """For each case that sets a value, the fact that it changes and, for a resource list, the key."""
    is_detail: bool
    """Whether the decision can do without the rule."""
    values: Mapping[int, _Source] = msgspec.field(default_factory=dict)
    """In a rule that checks for variables, the values that each case sets or passes on."""

    def add_steps(self, environment: Environment, steps_of: Any, agenda: list[Any]) -> None:
        """Put the steps of the rule on the agenda of its pass, as a generated function for rows does.

        ``passes.py`` explains steps and the agenda, and ``steps_of`` is its :class:`Steps`.
        """
        steps: list[Any] = []
        if self.make_rows is None:
            steps = list(self._build_steps(self._match_for_all_choices(environment), steps_of, None))
        else:
            try:
                self.make_rows(environment, steps_of, steps)
            except UnreadableField as first_error:
                steps = list(self._build_steps(self._match_rows(environment), steps_of, first_error))
        agenda += [(order, partial(self._try_effect, apply), run, facts) for order, apply, run, facts in steps]

    def _build_steps(self, matches: Iterable[_Match], steps_of: Any, first_error: Undecided | None) -> Iterator[Any]:
        """Yield the step for each match."""
        for case, facts, error in matches:
            run = steps_of.cases[self.number, case]
            cause = error if isinstance(error, Undecided) else first_error
            if error is None:
                yield self.number, HANDLERS[run.action.kind], run, facts
            elif cause is None:
                raise error  # no unknown value explains it
            else:
                yield self.number, partial(self._leave_undecided, cause), run, facts

    def _match_rows(self, environment: Environment) -> Iterator[_Match]:
        """Decide each row by itself."""
        for facts, row_error in self._list_rows(environment, (), None):
            for case, error in self._find_possible_cases(environment, facts, row_error):
                yield case, facts, error

    def _match_for_all_choices(self, environment: Environment) -> Iterable[_Match]:
        """Decide the rows once for each value that a table can give for a key with a variable."""
        choices = environment.row_choices = RowChoices()
        rows_before = environment.rows_before
        runs: list[list[_Match]] = []
        has_more = True
        while has_more and len(runs) < _MAX_CHOICES:
            environment.rows_before = rows_before
            runs.append(list(self._match_rows(environment)))
            has_more = choices.advance()
        environment.row_choices = None

        if choices.cause is None:
            return runs[0]
        if has_more:  # without choices, such a lookup is unknown
            return self._match_rows(environment)
        return _merge_matches(runs, UnknownText(choices.cause))

    def _list_rows(
        self, environment: Environment, facts: Facts, error: Exception | None
    ) -> Iterator[tuple[Facts, Exception | None]]:
        """Yield the rows that begin with some facts, each with the reason if it is not certain to be a row."""
        if len(facts) == len(self.loops):
            environment.rows_before += 1
            environment.check_limits(0)
            yield facts, error
            return

        source, where = self.loops[len(facts)]
        try:
            elements = source(environment, facts)
        except UNKNOWN_RESULT as unknown:
            yield facts, error or unknown  # a test of the facts so far may still rule out every element
            return
        environment.raise_if_cancelled()
        for element in elements:
            may_hold, reason = _test(where, environment, (*facts, element))
            if may_hold:
                yield from self._list_rows(environment, (*facts, element), error or reason)

    def _find_possible_cases(
        self, environment: Environment, facts: Facts, error: Exception | None
    ) -> Iterator[tuple[int, Exception | None]]:
        """Yield the cases that can be the first to hold for a row, each with the reason if that is not certain."""
        for number, condition in self.cases:
            may_hold, reason = _test(condition, environment, facts)
            error = error or reason
            if may_hold:
                yield number, error
                if reason is None:
                    return

    def _try_effect(self, apply: Callable[..., None], effects: Effects, run: CaseRun, facts: Facts) -> None:
        """Apply an effect, unless its message, value or target is unreadable."""
        try:
            if self.values and apply is HANDLERS[run.action.kind]:
                self.values[run.action.reference.case](effects.environment, facts)  # only these check for variables
            if apply in (set_amount, remove_amount):
                target, *_ = self.targets[run.action.reference.case](effects.environment, facts)
                readable_fact(target, run.action.within or run.action.field, needs_value=False)
            apply(effects, run, facts)
        except Undecided as error:
            if apply is not record_passed_check:  # the check has passed, and only the trace lacks its details
                self._leave_undecided(error, effects, run, facts)

    def _leave_undecided(self, error: Undecided, effects: Effects, run: CaseRun, facts: Facts) -> None:
        action = run.action
        if action.missing_inputs:  # a doubt matches wherever it could
            HANDLERS[action.kind](effects, run, facts)
        elif action.kind not in SETTING_EFFECTS or self._may_set_value(effects, run, facts):
            new = UndecidedCase(action, _find_cause(error), self.is_detail)
            if action.kind in SETTING_EFFECTS and isinstance(new.cause, VariableText):
                if effects.applies_undecided and self._apply_if_known(effects, run, facts):
                    return
                owner, _key = self._find_owner_and_key(effects, run, facts)
                effects.undecided_targets += ((action.reference.finding, owner),)
            is_known = any(case.action is action and case.root == new.root for case in effects.undecided_cases)
            if not is_known:  # one row for each object is enough to name the cause
                effects.undecided_cases += (new,)

    def _apply_if_known(self, effects: Effects, run: CaseRun, facts: Facts) -> bool:
        """Apply a case whatever its condition is; return False if its value or target is unknown too."""
        with suppress(*UNKNOWN_RESULT):
            if None not in self.values[run.action.reference.case](effects.environment, facts):
                HANDLERS[run.action.kind](effects, run, facts)
                return True
        return False

    def _find_owner_and_key(self, effects: Effects, run: CaseRun, facts: Facts) -> tuple[FactRecord | None, str | None]:
        """Return the fact that a case would change, and the key in its resource list; no fact if that is unknown."""
        try:
            owner, *keys = self.targets[run.action.reference.case](effects.environment, facts)
        except UNKNOWN_RESULT:
            return None, None
        return owner, keys[0] if keys else None

    def _may_set_value(self, effects: Effects, run: CaseRun, facts: Facts) -> bool:
        """Whether a case would change its target. A default does not if the target has a value already."""
        action = run.action
        if action.reference.file in effects.skipped_files:
            return False
        if action.kind not in ("fill", "copy") or action.within:
            return True
        owner, key = self._find_owner_and_key(effects, run, facts)
        return owner is None or find_target(effects, action, owner, key).get() is None


def _merge_matches(runs: list[list[_Match]], unknown_row: UnknownText) -> Iterator[_Match]:
    """Yield the matches of several runs. One is certain only if it is so in each of them."""
    matches: dict[tuple[Any, ...], _Match] = {}
    certain_in: dict[tuple[Any, ...], set[int]] = {}
    for number, run in enumerate(runs):
        for case, facts, error in run:
            key = case, *(fact if isinstance(fact, FactRecord) else repr(fact) for fact in facts)
            matches.setdefault(key, (case, facts, error))
            if error is None:
                certain_in.setdefault(key, set()).add(number)
    for key, (case, facts, error) in matches.items():
        is_certain = len(certain_in.get(key, ())) == len(runs)
        yield case, facts, error if is_certain or isinstance(error, Undecided) else unknown_row


def _find_cause(error: Undecided) -> UnreadableField | VariableText:
    """Return why a rule is undecided. A variable in place of a number or a list also makes its field unreadable."""
    if isinstance(error, UnknownText):
        return error.text
    assert isinstance(error, UnreadableField)  # noqa: S101 - there are no other subclasses
    return find_variable_in_field(error.fact, error.name) or error


def _test(condition: _Condition, environment: Environment, facts: Facts) -> tuple[bool, Exception | None]:
    """Return whether a condition may hold, and the reason if that is unknown."""
    try:
        return condition(environment, facts), None
    except UNKNOWN_RESULT as error:
        return True, error
