"""Says which function applies each effect, and makes the effects of a pass visible to the next one.

When a case applies to a row, the handler of its effect is called. The handler gets its arguments from ``run.compute``,
a function that ``codegen/functions.py`` has generated:

    effect                          what ``run.compute`` returns
    deny, warn, refuse              messages, path of the field, texts of `explain` by role, comparisons
    fill, copy, overwrite, remove   fact, key or None, value, source (fact, field, key) or None, note or None
    take                            target fact, source fact, paths, whether the paths are left out
    conclude                        (name, key or None, value) of each conclusion, comparisons
    rank                            a ``RankEntry``
    choose                          whether the outcome is preferred, the outcome, comparisons
    note, remember                  the new fact, comparisons

These are plain tuples, because one is made each time that a rule applies.
"""

from collections.abc import Callable, Mapping
from typing import Final

from podlaw.engine.runtime.actions import CaseRun, Facts
from podlaw.engine.runtime.amount_effects import remove_amount, set_amount, take
from podlaw.engine.runtime.effects import Effects
from podlaw.engine.runtime.finding_effects import deny, refuse, warn
from podlaw.engine.runtime.result_effects import choose, conclude, note, rank, remember, store_choices, store_rankings

Handler = Callable[[Effects, CaseRun, Facts], None]


def _record_doubt(effects: Effects, run: CaseRun, _facts: Facts) -> None:
    """Record that a case could take effect if a missing input were known."""
    if not any(action is run.action for action in effects.doubts):
        effects.doubts += (run.action,)


def _do_nothing(_effects: Effects, _run: CaseRun, _facts: Facts) -> None:
    """Such a case exists only to keep the later cases of its rule from applying."""


HANDLERS: Final[Mapping[str, Handler]] = {
    "deny": deny,
    "warn": warn,
    "refuse": refuse,
    "fill": set_amount,
    "copy": set_amount,
    "overwrite": set_amount,
    "remove": remove_amount,
    "take": take,
    "conclude": conclude,
    "note": note,
    "remember": remember,
    "rank": rank,
    "choose": choose,
    # Rule files cannot use these three; `missing_inputs/doubts.py` explains them.
    "doubt": _record_doubt,
    "undecided": _record_doubt,
    "settled": _do_nothing,
}


def end_pass(effects: Effects, stale_definitions: frozenset[int] | None = None) -> None:
    """Finish a pass, so that later rules see its effects.

    ``stale_definitions`` has the numbers of those whose cached results may now be wrong; None stands for all.
    """
    if effects.rankings or effects.has_new_choices:
        store_rankings(effects)
        store_choices(effects)
    if effects.changed:
        effects.changed = False
        effects.environment.begin_pass(stale_definitions)
        while effects.changed_objects:
            effects.changed_objects.pop().results.clear()
