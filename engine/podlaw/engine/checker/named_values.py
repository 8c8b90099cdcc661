"""Rewrites definitions without their named values, for the code generator and the cache key."""

from collections import Counter
from collections.abc import Callable, Container, Iterator, Mapping
from dataclasses import replace

from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.checker.definitions import DefinitionChecker
from podlaw.engine.checker.reachability import named
from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.expression_tree import Loop

_PLAIN_READS = frozenset(("constant", "variable", "field"))


def keep_repeated_names(definition: CheckedDefinition) -> CheckedDefinition:
    """Return a definition with only the named values that save work. The others are written out where they are used."""
    if not definition.lets:
        return definition

    uses = Counter(_list_uses(definition.body))
    kept = []
    for let in reversed(definition.lets):  # a value can only use those before it
        if not uses[let.slot]:
            continue
        uses.update(_list_uses(let.term))
        is_plain_read = all(subterm.operation in _PLAIN_READS for subterm in let.term.all())
        if uses[let.slot] > 1 and not is_plain_read:
            kept.append(let)

    slots = {let.slot for let in kept}
    lets = tuple(replace(let, term=write_out(let.term, slots)) for let in reversed(kept))
    return replace(definition, body=write_out(definition.body, slots), lets=lets)


def _list_uses(term: Term, *, is_in_loop: bool = False) -> Iterator[str]:
    """Yield the slot of each named value that a term uses; twice if a loop can repeat that use."""
    if term.definition is not None:
        yield term.data
        if is_in_loop:
            yield term.data
    for subterm in term.below():
        is_repeated = bool(term.loops) and subterm is not term.loops[0].source
        yield from _list_uses(subterm, is_in_loop=is_in_loop or is_repeated)


def expand(term: Term, checker: DefinitionChecker, looks_into: Callable[[str], bool]) -> Term:
    """Return what a named value stands for, or a definition in a file that it ``looks_into``; else the term itself."""
    term = named(term)
    if term.operation != "apply" or not looks_into(checker.sources[term.data].place.file):
        return term
    definition = checker.definition(term.data, term.tree)
    body = write_out(definition.body, arguments=dict(zip(definition.slots, term.parts, strict=True)))
    return expand(body, checker, looks_into)


def write_out(term: Term, kept_slots: Container[str] = (), arguments: Mapping[str, Term] | None = None) -> Term:
    """Return a term with the value of each name in its place, except for the names that are kept.

    ``arguments`` has the values of parameters, by slot.
    """
    if arguments and term.operation == "variable" and term.data in arguments:
        return replace(arguments[term.data], optional=term.optional)
    if term.definition is not None:
        value = write_out(term.definition, kept_slots, arguments)
        if term.data in kept_slots:
            return replace(term, definition=value)
        # The place of use can know more: that the value is present, or the type of `[]`.
        return replace(value, type=term.type, optional=term.optional)
    if not term.parts and not term.loops:
        return term

    def write_out_clause(clause: Term | None) -> Term | None:
        return None if clause is None else write_out(clause, kept_slots, arguments)

    parts = tuple(write_out(subterm, kept_slots, arguments) for subterm in term.parts)
    loops = tuple(
        Loop(
            loop.name,
            write_out(loop.source, kept_slots, arguments),
            loop.running,
            write_out_clause(loop.running_of),
            write_out_clause(loop.running_where),
        )
        for loop in term.loops
    )
    return replace(term, parts=parts, loops=loops, where=write_out_clause(term.where))
