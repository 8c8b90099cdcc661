"""Finds unused declarations: named values, definitions, tables, notes, memories, conclusions and kinds."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from typing import Final

from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.errors import Place, Problem
from podlaw.engine.syntax.effects import names_left
from podlaw.engine.syntax.facts import FactSchema, reached
from podlaw.engine.syntax.reader import nearest
from podlaw.engine.syntax.rule_tree import Definition, RuleSet
from podlaw.engine.syntax.types import Type
from podlaw.engine.values.own_names import unqualified

_OFFER: Final = "or offer it to other folders with `internal: false`"


def problems(fact_schema: FactSchema, rule_sets: Iterable[RuleSet], supplied: Collection[str] = ()) -> list[Problem]:
    """Return everything unused, and the inputs that are not ``supplied``; if that is empty, all inputs are allowed.

    Only fields, and the definitions and tables that say ``internal: false``, may be declared without being used.
    """
    sets = list(rule_sets)
    read = words_in(*sets)
    return [
        *(unsupplied_inputs(fact_schema, supplied) if supplied else ()),
        *_lets(sets),
        *_definitions(sets),
        *_tables(sets, read),
        *_left(fact_schema, sets, read),
        *_kinds(fact_schema, sets, read),
    ]


def unsupplied_inputs(fact_schema: FactSchema, supplied: Collection[str]) -> Iterator[Problem]:
    """Yield a problem for each input that is absent in every request."""
    for one in fact_schema.inputs.values():
        if one.name not in supplied and one.name not in fact_schema.memories:
            hint = nearest(one.name, supplied) or f"callers supply {', '.join(sorted(supplied))}"
            yield one.place.problem(f"no request can supply the input `{unqualified(one.name)}`", hint)


def _lets(sets: list[RuleSet]) -> Iterator[Problem]:
    for rule_set in sets:
        unused: dict[Place, str] = {}
        used: set[Place] = set()
        for rule in rule_set.rules:
            needed = words_in(replace(rule, lets=()), rule_set.explain)
            for name, tree in reversed(rule.lets):
                if name in needed:
                    used.add(tree.place)
                    needed |= words_in(tree)
                else:
                    unused[tree.place] = name
        for place, name in unused.items():
            if place not in used:
                yield place.problem(f"nothing uses `{name}`", "use it, or leave it out of `let`")


def _definitions(sets: list[RuleSet]) -> Iterator[Problem]:
    by_name: dict[str, list[Definition]] = {}
    for definition in (one for rule_set in sets for one in rule_set.definitions):
        by_name.setdefault(definition.name, []).append(definition)
    words = words_in(*((rule_set.rules, rule_set.explain) for rule_set in sets))
    words |= {one.name for rule_set in sets for one in rule_set.definitions if rule_set.is_retired or one.is_offered}
    used = reached(words, lambda name: words_in(*by_name.get(name, ())))
    for name, definitions in by_name.items():
        if name not in used:
            hint = f"use it, leave it out of `define`, {_OFFER}"
            if name != unqualified(name):
                hint = "leave it out of `define`: only `replace` changes the extended policy's definition"
            yield definitions[0].place.problem(f"no rule uses `{name}`", hint)


def _tables(sets: list[RuleSet], read: set[str]) -> Iterator[Problem]:
    for table in (one for rule_set in sets if not rule_set.is_retired for one in rule_set.tables):
        if table.name not in read and not table.is_offered:
            name, hint = unqualified(table.name), f"read it, leave it out, {_OFFER}"
            if name != table.name:
                hint = "to change the values of an extended folder's table, write them under `tables` in policy.yaml"
            yield table.place.problem(f"nothing reads the table `{name}`", hint)


def _left(fact_schema: FactSchema, sets: list[RuleSet], read: set[str]) -> Iterator[Problem]:
    """Yield the notes, memories and conclusions that no rule writes, and the notes and memories that none reads."""
    left = {n for rule_set in sets for rule in rule_set.rules for case in rule.cases for n in names_left(case.effect)}
    for name, note in fact_schema.notes.items():
        if name in read and name not in left:
            hint = "leave some by `note` or `rank`"
            yield note.place.problem(f"rules read the notes `{name}`, but none leaves any", hint)
        elif name in left and name not in read:
            hint = "read them, or leave none"
            yield note.place.problem(f"rules leave the notes `{name}`, but none reads them", hint)
        elif name not in left:
            yield note.place.problem(f"no rule leaves or reads the notes `{name}`", "leave them out of facts.yaml")
    for name, memory in fact_schema.memories.items():
        if name not in left:
            yield memory.place.problem(f"no rule remembers `{name}`", "leave facts there by `remember`")
        elif name not in read:
            yield memory.place.problem(f"rules remember `{name}`, but none reads it", "read it, or leave it out")
    for name, conclusion in fact_schema.conclusions.items():
        if name not in left:
            hint = "draw it by `conclude`, or leave it out of facts.yaml"
            yield conclusion.place.problem(f"no rule draws the conclusion `{name}`", hint)


def _kinds(fact_schema: FactSchema, sets: list[RuleSet], read: set[str]) -> Iterator[Problem]:
    declared = [*fact_schema.inputs.values(), *fact_schema.notes.values(), *fact_schema.conclusions.values()]
    used = read | {_kind_of(one.type) for one in declared}
    for kind in fact_schema.kinds.values():
        used |= {_kind_of(field.type) for field in kind.fields.values()} - {kind.name}
    used |= {words.rpartition(" ")[2] for rule_set in sets for one in rule_set.definitions for _, words in one.given}
    for kind in fact_schema.kinds.values():
        if kind.name not in used:
            hint = "give it as the type of an input, note or field, or leave it out"
            yield kind.place.problem(f"nothing is a {kind.name}", hint)


def _kind_of(type_: Type) -> str:
    inner = type_.of or type_.entry
    return _kind_of(inner) if inner is not None else type_.name
