"""Generates the code of definitions, and decides where the results of each are cached.

- One that depends only on short texts, or on exact arithmetic with quantities, is cached across requests.
- A small one is not cached: its code is repeated where it is used.
- One that depends only on one fact and some texts is cached with the object, if the object outlives the evaluation.
- Others for at most one fact and some texts are cached in the environment, until a pass changes what they read.
  One with texts is cached only if it has a loop, or takes no fact and reads nothing that rules change.
"""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence

from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.expressions import Code
from podlaw.engine.codegen.writer import Writer
from podlaw.engine.syntax.effects import Conclude, Fill, Take, fact_left
from podlaw.engine.syntax.types import TEXT, entry_of

MAX_INLINED = 40
"""The most operations of a definition whose code is repeated where it is used."""

_Access = tuple[str, str]
"""What rules read and write: a kind and its field, or `input`, `notes` or `conclusions` and a name."""

_ANY_VALUE: _Access = ("values", "any")
"""Stands for the values that an effect can change under another name, such as the entries of a map."""
_ANY_LIST: _Access = ("lists", "any")
"""Stands for the lists that rules have stored: each may be the notes or a conclusion, to which later rules add."""
_OF_REQUEST = frozenset(("input", "notes", "conclusions"))
_SELECTING = frozenset(("field", "if", "otherwise"))
"""The operations that give a list which exists already."""


class Definitions:
    """The definitions of a module, each after those that it uses."""

    def __init__(
        self,
        checked: Iterable[CheckedDefinition],
        code: Code,
        rules: Sequence[CheckedRule],
        lasting_kinds: Container[str],
    ) -> None:
        """``rules`` are those that use them; ``lasting_kinds`` the kinds of facts that several evaluations may read."""
        self.by_name = {one.name: one for one in sorted(checked, key=lambda one: one.number)}
        self._code = code
        self._lasting_kinds = lasting_kinds
        self._written = _written_by(rules)
        self._made_kinds = _made_kinds(rules, (one.body for one in self.by_name.values()))
        self._reads: dict[str, set[_Access]] = {}  # of those that are cached

    def write(self, writer: Writer) -> None:
        """Write all definitions, and tell the code how to use each."""
        for name, definition in self.by_name.items():
            body, kinds = definition.body, set(definition.kinds)
            is_small = _is_small(body, self._code.inlined if definition.slots else {})
            if kinds <= {TEXT} and (kinds or not is_small) and self._needs_no_environment(body):
                parameters = ", ".join((*definition.slots, "e=None"))
                writer.line(0, f"m{definition.number} = Memo(lambda {parameters}: {self._code.of(body)})")
                self._code.memoized.add(name)
            elif is_small:
                self._code.inlined[name] = definition
            else:
                self._write_function(definition, writer)

    def _write_function(self, definition: CheckedDefinition, writer: Writer) -> None:
        name, body = f"d{definition.number}", definition.body
        facts = {slot: kind.name for slot, kind in zip(definition.slots, definition.kinds, strict=True) if kind.kind}
        texts = [slot for slot, kind in zip(definition.slots, definition.kinds, strict=True) if kind == TEXT]
        has_key = len(facts) <= 1 and len(facts) + len(texts) == len(definition.slots)
        if is_cached := has_key and (not texts or self._has_loops(body) or (not facts and self._never_changes(body))):
            self._reads[definition.name] = self._read_by(body)
        writer.line(0, f"def {name}({', '.join(('e', *definition.slots))}):")
        if is_cached and any(kind in self._lasting_kinds for kind in facts.values()) and self._stays_with_object(body):
            self._write_with_object(definition, *facts, texts=texts, writer=writer)
            return
        writer.lines.append(self._code.returning(body))
        if is_cached:
            self._code.cached.add(definition.name)

    def _write_with_object(self, definition: CheckedDefinition, fact: str, *, texts: list[str], writer: Writer) -> None:
        """Write a body that caches its result with the object of a fact or, if there is none, in the environment."""
        key = ", ".join((f"{self._code.constant(f'{definition.name} ')} + {fact}.path", *texts))
        writer.line(1, f"if {fact} and (top := {fact}.top): cache = top.results; key = {key}")
        writer.line(1, f"else: cache = e.cache[{definition.number}]; key = {', '.join(definition.slots)}")
        writer.line(1, "if key in cache: return cache[key]")
        writer.line(1, f"result = cache[key] = {self._code.of(definition.body)}")
        writer.line(1, "return result")

    def outdated_by(self, rules: Iterable[CheckedRule]) -> list[int]:
        """Return the numbers of the definitions whose results in the environment some rules can make wrong."""
        written = _written_by(rules)
        return [self.by_name[name].number for name, read in self._reads.items() if not written.isdisjoint(read)]

    def _read_by(self, body: Term) -> set[_Access]:
        """Return what a term reads that an effect can change."""
        places: set[_Access] = set()
        for term in self._terms(body):
            if term.operation in ("field", "notes", "conclusions"):
                places.add(term.data if term.operation == "field" else (term.operation, term.data))
            if term.operation == "fact" or entry_of(term.type) or _takes_facts(term):
                places.add(_ANY_VALUE)
            is_stored = term.operation == "field" and term.data[0] in self._made_kinds
            if term.type.of and (is_stored or term.operation == "conclusions"):
                places.add(_ANY_LIST)
        return places

    def _never_changes(self, body: Term) -> bool:
        return self._written.isdisjoint(self._read_by(body))

    def _needs_no_environment(self, body: Term) -> bool:
        applied = (term.data for term in self._terms(body) if term.operation == "apply")
        return self.is_pure(body) and self._reads.keys().isdisjoint(applied)

    def _terms(self, body: Term) -> Iterator[Term]:
        """Yield the terms of a body, and those of each definition that it leads to."""
        pending, seen = [body], set()
        while pending:
            for term in pending.pop().all():
                yield term
                if term.operation == "apply" and term.data not in seen:
                    seen.add(term.data)
                    pending.append(self.by_name[term.data].body)

    def _has_loops(self, body: Term) -> bool:
        return any(term.loops for term in self._terms(body))

    def _stays_with_object(self, body: Term) -> bool:
        """Whether a result holds wherever the object is in a request; one with facts would form a cycle with it."""
        if (body.type.of or body.type).kind:
            return False
        places = _OF_REQUEST | {"position"}
        return not any(term.operation in places or _takes_facts(term) for term in self._terms(body))

    def is_pure(self, body: Term) -> bool:
        """Whether a term depends only on its variables."""
        return not any(term.operation in _OF_REQUEST or term.operation == "fact" for term in self._terms(body))


def _written_by(rules: Iterable[CheckedRule]) -> set[_Access]:
    written: set[_Access] = set()
    for rule in rules:
        written |= rule.writes
        for effect in (case.effect for case in rule.cases):
            if isinstance(effect, Fill | Take) or (
                isinstance(effect, Conclude) and any(one.key for one in effect.conclusions)
            ):
                written.add(_ANY_VALUE)
    return written | {_ANY_LIST} if written else written


def _made_kinds(rules: Sequence[CheckedRule], bodies: Iterable[Term]) -> set[str]:
    """Return the kinds of the facts that rules create."""
    terms = (term for whole in (*bodies, *(term for rule in rules for term in rule.terms())) for term in whole.all())
    notes = (fact_left(case.effect) for rule in rules for case in rule.cases)
    return {term.data[0] for term in terms if term.operation == "fact"} | {note.kind for note in notes if note}


def _takes_facts(term: Term) -> bool:
    """Whether a term gives facts to a function, which may read any of their fields."""
    return term.operation == "call" and any(operand.type.kind for operand in term.parts)


def _expanded(body: Term, inlined: Mapping[str, CheckedDefinition]) -> Iterator[Term]:
    """Yield the terms of a body, with those of the inlined definitions in place of their uses."""
    for term in body.all():
        is_inlined = term.operation == "apply" and term.data in inlined
        yield from _expanded(inlined[term.data].body, inlined) if is_inlined else (term,)


def _is_small(body: Term, inlined: Mapping[str, CheckedDefinition]) -> bool:
    """Whether a definition is computed faster than it is looked up; an index needs the same list of facts each time."""
    terms = list(_expanded(body, inlined))
    is_plain = not any(term.loops or term.operation in ("apply", "fact") for term in terms)
    is_cheap = all(part.type.numeric for term in terms if term.operation == "call" for part in term.parts)
    makes_list = any(
        term.type.of and term.type.of.kind and term.operation not in _SELECTING and term.parts for term in terms
    )
    return len(terms) <= MAX_INLINED and is_plain and is_cheap and not makes_list
