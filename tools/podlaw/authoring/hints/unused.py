"""Finds unused declarations: named values, definitions, tables, notes, memories, conclusions and kinds."""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from typing import Final

from podlaw.engine.checker.dependencies import DefinitionIndex, words_in
from podlaw.engine.errors import Place, Problem
from podlaw.engine.syntax.effects import names_left
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.reader import nearest
from podlaw.engine.syntax.rule_tree import RuleSet, definitions_in
from podlaw.engine.syntax.types import Type
from podlaw.engine.values.own_names import unqualified

_OFFER: Final = "or offer it to other folders with `internal: false`"


def problems(
    fact_schema: FactSchema,
    rule_sets: Sequence[RuleSet],
    supplied: Collection[str] = (),
    is_own: Callable[[str], bool] = lambda _file: True,
) -> list[Problem]:
    """Return everything unused, and the inputs that are not ``supplied``; if that is empty, all inputs are allowed.

    Only fields, and the definitions and tables that say ``internal: false``, may be declared without being used.
    ``is_own`` selects the files whose problems are returned.
    """
    cases = [case for rule_set in rule_sets for rule in rule_set.rules for case in rule.cases]
    names_read = words_in(*rule_sets)
    names_written = {name for case in cases for name in names_left(case.effect)}

    unused: list[Problem] = []
    if supplied:
        unused += unsupplied_inputs(fact_schema, supplied)
    for rule_set in rule_sets:
        if any(is_own(declared.place.file) for declared in rule_set.declarations):
            unused += _check_lets(rule_set)
    unused += _check_definitions(fact_schema, rule_sets)
    unused += _check_tables(rule_sets, names_read)
    unused += _check_notes(fact_schema, names_read, names_written)
    unused += _check_memories(fact_schema, names_read, names_written)
    unused += _check_conclusions(fact_schema, names_written)
    unused += _check_kinds(fact_schema, rule_sets, names_read)
    return [problem for problem in unused if is_own(problem.file)]


def unsupplied_inputs(fact_schema: FactSchema, supplied: Collection[str]) -> Iterator[Problem]:
    """Yield a problem for each input that is absent in every request."""
    for declared in fact_schema.inputs.values():
        if declared.name not in supplied and declared.name not in fact_schema.memories:
            hint = nearest(declared.name, supplied) or f"callers supply {', '.join(sorted(supplied))}"
            yield declared.place.problem(f"no request can supply the input `{unqualified(declared.name)}`", hint)


def _check_lets(rule_set: RuleSet) -> Iterator[Problem]:
    unused: dict[Place, str] = {}
    used: set[Place] = set()
    scopes = [(rule.lets, words_in(replace(rule, lets=()), rule_set.explain)) for rule in rule_set.rules]
    scopes += [(definition.lets, words_in(definition.body)) for definition in rule_set.definitions if definition.lets]
    for lets, needed in scopes:
        for name, expression in reversed(lets):  # a value can only use those before it
            if name in needed:
                used.add(expression.place)
                needed.update(words_in(expression))
            else:
                unused[expression.place] = name

    # A `let` at the top of the file is part of every rule, and one beside `versions` of every version.
    # It is enough that one of them uses it.
    for place, name in unused.items():
        if place not in used:
            yield place.problem(f"nothing uses `{name}`", "use it, or leave it out of `let`")


def _check_definitions(fact_schema: FactSchema, rule_sets: Sequence[RuleSet]) -> Iterator[Problem]:
    definitions = DefinitionIndex(definitions_in(rule_sets))
    roots = fact_schema.definitions_of_fields()
    for rule_set in rule_sets:
        roots |= words_in(rule_set.rules, rule_set.explain)
        for definition in rule_set.definitions:
            if rule_set.is_retired or definition.is_offered:  # other folders may use it
                roots.add(definition.name)
    used = definitions.follow(roots)

    for name, versions in definitions.versions.items():
        if name in used:
            continue
        if _shadows_extended_policy(name):
            hint = "leave it out of `define`: only `replace` changes the extended policy's definition"
        else:
            hint = f"use it, leave it out of `define`, {_OFFER}"
        yield versions[0].place.problem(f"no rule uses `{name}`", hint)


def _check_tables(rule_sets: Sequence[RuleSet], names_read: set[str]) -> Iterator[Problem]:
    tables = [table for rule_set in rule_sets if not rule_set.is_retired for table in rule_set.tables]
    for table in tables:
        if table.name in names_read or table.is_offered:
            continue
        if _shadows_extended_policy(table.name):
            hint = "to change the values of an extended folder's table, write them under `tables` in policy.yaml"
        else:
            hint = f"read it, leave it out, {_OFFER}"
        yield table.place.problem(f"nothing reads the table `{unqualified(table.name)}`", hint)


def _shadows_extended_policy(name: str) -> bool:
    """Whether the loader has qualified a name, because the extended policy declares it too."""
    return name != unqualified(name)


def _check_notes(fact_schema: FactSchema, names_read: set[str], names_written: set[str]) -> Iterator[Problem]:
    for name, note in fact_schema.notes.items():
        if name in names_read and name not in names_written:
            hint = "leave some by `note` or `rank`"
            yield note.place.problem(f"rules read the notes `{name}`, but none leaves any", hint)
        elif name in names_written and name not in names_read:
            hint = "read them, or leave none"
            yield note.place.problem(f"rules leave the notes `{name}`, but none reads them", hint)
        elif name not in names_written:
            yield note.place.problem(f"no rule leaves or reads the notes `{name}`", "leave them out of facts.yaml")


def _check_memories(fact_schema: FactSchema, names_read: set[str], names_written: set[str]) -> Iterator[Problem]:
    for name, memory in fact_schema.memories.items():
        if name not in names_written:
            yield memory.place.problem(f"no rule remembers `{name}`", "leave facts there by `remember`")
        elif name not in names_read:
            yield memory.place.problem(f"rules remember `{name}`, but none reads it", "read it, or leave it out")


def _check_conclusions(fact_schema: FactSchema, names_written: set[str]) -> Iterator[Problem]:
    for name, conclusion in fact_schema.conclusions.items():
        if name not in names_written:
            hint = "draw it by `conclude`, or leave it out of facts.yaml"
            yield conclusion.place.problem(f"no rule draws the conclusion `{name}`", hint)


def _check_kinds(fact_schema: FactSchema, rule_sets: Sequence[RuleSet], names_read: set[str]) -> Iterator[Problem]:
    facts = [*fact_schema.inputs.values(), *fact_schema.notes.values(), *fact_schema.conclusions.values()]
    used = names_read | {_get_element_name(fact.type) for fact in facts}
    for kind in fact_schema.kinds.values():
        field_kinds = {_get_element_name(field.type) for field in kind.fields.values()}
        used |= field_kinds - {kind.name}  # containing itself does not make a kind used
    for definition in definitions_in(rule_sets):
        # The kind is the last word of a parameter's type, as in `list of Container`.
        used |= {type_text.rpartition(" ")[2] for _, type_text in definition.given}

    for kind in fact_schema.kinds.values():
        if kind.name not in used:
            hint = "give it as the type of an input, note or field, or leave it out"
            yield kind.place.problem(f"nothing is a {kind.name}", hint)


def _get_element_name(type_: Type) -> str:
    """Return the name of a type, without the lists and maps around it."""
    inner = type_.of or type_.entry
    return _get_element_name(inner) if inner is not None else type_.name
