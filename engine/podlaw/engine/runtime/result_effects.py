"""Applies the effects that store a result: `conclude`, `note`, `remember`, `rank` and `choose`.

A *conclusion*, such as the QoS class, goes into the answer. A *note* is a fact for later rules, and a *memory* is a
fact for the next evaluation. `rank` and `choose` collect entries from many rows, so their results are stored only at
the end of the pass.
"""

from typing import Any

from podlaw.engine.runtime.actions import Action, CaseRun, Facts
from podlaw.engine.runtime.effects import Effects, titled
from podlaw.engine.runtime.facts import FactRecord
from podlaw.engine.values.functions import shown
from podlaw.engine.values.rankings import Ranking


def conclude(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Set conclusions, or entries of them: keep the first value, the last one, or a list of all."""
    assignments, comparisons = run.compute(effects.environment, facts)
    effects.changed = True
    conclusions = effects.environment.conclusions
    keep = run.action.keep
    for name, key, value in assignments:
        if key is None:
            target, entry = conclusions, name
        else:
            target = conclusions.setdefault(name, {})
            entry = key

        if keep == "each":
            target.setdefault(entry, []).append(value)
        elif entry not in target or keep == "last":
            # A map is copied, because other rules may add entries to the conclusion.
            target[entry] = {**value} if type(value) is dict else value

    if effects.tracing:
        names, text = _describe_conclusions(assignments)
        effects.record_firing(run.action, facts, comparisons, target=names, value=text)


def _describe_conclusions(assignments: tuple[tuple[str, str | None, Any], ...]) -> tuple[str, str]:
    """Return for the trace the names of some conclusions and, if there is only one, its value."""
    names = ", ".join(name if key is None else f"{name}[{key}]" for name, key, _ in assignments)
    if len(assignments) != 1:
        return names, ""
    _, _, value = assignments[0]
    return names, shown(value)


def note(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Leave a fact for later rules."""
    fact, comparisons = run.compute(effects.environment, facts)
    add_note(effects, run.action, fact)
    if effects.tracing:
        effects.record_firing(run.action, facts, comparisons)


def add_note(effects: Effects, action: Action, fact: FactRecord) -> None:
    """Append a new fact to the notes that a case names."""
    effects.changed = True
    notes = effects.environment.notes[action.into]
    fact.position = len(notes)
    notes.append(fact)


def remember(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Save a fact for the next evaluation. The answer has it as the object that it will be read from.

    The fact lasts only until that evaluation, unless a rule remembers it again.
    """
    fact, comparisons = run.compute(effects.environment, facts)
    effects.changed = True
    effects.environment.conclusions.setdefault(run.action.into, []).append(fact)
    if effects.tracing:
        effects.record_firing(run.action, facts, comparisons)


def rank(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Add a fact to a ranking."""
    action = run.action
    effects.rankings.setdefault((action.into, action.ties), []).append(run.compute(effects.environment, facts))
    if effects.tracing:
        effects.record_firing(action, facts)


def choose(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Add a possible outcome."""
    preferred, value, comparisons = run.compute(effects.environment, facts)
    effects.choices.setdefault(run.action.into, []).append((preferred, value))
    effects.has_new_choices = True
    if effects.tracing:
        effects.record_firing(run.action, facts, comparisons)


def store_rankings(effects: Effects) -> None:
    """Sort and store the rankings of a pass. Facts with equal keys keep their order."""
    for (name, name_of_ties), entries in effects.rankings.items():
        ranking = Ranking(entries)
        _store_list(effects, name, ranking)
        if name_of_ties:
            effects.environment.conclusions[name_of_ties] = _name_ties(ranking)
    effects.rankings.clear()


def store_choices(effects: Effects) -> None:
    """Store each possible outcome once, those of earlier passes first. If some are preferred, drop the others."""
    for name, outcomes in effects.choices.items():
        preferred = [value for is_preferred, value in outcomes if is_preferred]
        chosen = preferred or [value for _, value in outcomes]
        _store_list(effects, name, list(dict.fromkeys(chosen)))
    effects.has_new_choices = False


def _store_list(effects: Effects, name: str, values: list[Any]) -> None:
    """Store a list as notes or as a conclusion."""
    effects.changed = True
    target = effects.environment.notes if name in effects.environment.notes else effects.environment.conclusions
    target[name] = values


def _name_ties(ranking: Ranking) -> dict[str, list[str]]:
    """Return the sorted names of facts with equal keys, by the name of the first."""
    ties = {}
    for facts in ranking.find_ties():
        names = [titled(fact) for fact in facts]
        ties[names[0]] = sorted(names)
    return ties
