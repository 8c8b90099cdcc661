"""Finds the texts that rules only carry: they show them, test whether they are empty, and match them with each other.

Giving such a text another spelling changes the answer only where it shows the text. Any other use counts as a
decision, so a new operation of the language is safe until it is listed here.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Mapping, Sequence
from contextlib import suppress
from enum import Enum, auto
from functools import reduce

from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.questions import Source
from podlaw.engine.syntax.effects import Conclude, Deny, Effect, Leave
from podlaw.engine.syntax.expression_tree import expressions
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.types import TEXT, innermost


class _Holds(Enum):
    """What a value, or each element of a list, has to do with the text."""

    NOTHING = auto()  # it is empty or absent
    OTHER = auto()
    TEXT = auto()
    MIXED = auto()  # the text within a longer one, or among others
    KEYS = auto()  # a map by the text


_UNRELATED = frozenset((_Holds.NOTHING, _Holds.OTHER))
_COMPARABLE = frozenset((_Holds.NOTHING, _Holds.TEXT))


class _DecidesError(Exception):
    """A rule may decide something by the spelling of the text."""


def carried(
    sources: Iterable[Source],
    rules: Sequence[CheckedRule],
    definitions: Mapping[str, CheckedDefinition],
    schema: FactSchema,
) -> dict[Source, bool]:
    """Return the fields whose texts the rules only carry, each with whether an answer can show the text."""
    found = {}
    for source in sources:
        flow = _Flow(source, definitions, schema)
        with suppress(_DecidesError):
            flow.follow(rules)
            found[source] = flow.is_shown
    return found


def _joined(one: _Holds, other: _Holds) -> _Holds:
    if other in (one, _Holds.NOTHING):
        return one
    if one is _Holds.NOTHING:
        return other
    _require(_Holds.KEYS not in (one, other))
    return _Holds.MIXED


def _require(is_harmless: bool) -> None:
    if not is_harmless:
        raise _DecidesError


class _Flow:
    """Follows a text through variables, definitions, facts and conclusions."""

    def __init__(self, source: Source, definitions: Mapping[str, CheckedDefinition], schema: FactSchema) -> None:
        self.is_shown = False
        self._has_grown = True
        self._applied: set[str] = set()
        self._source, self._definitions, self._kinds = source, definitions, schema.kinds
        self._held = defaultdict[Hashable, _Holds](lambda: _Holds.NOTHING)
        self._carrying_kinds = {source[0]}

    def follow(self, rules: Sequence[CheckedRule]) -> None:
        while self._has_grown:
            self._has_grown = False
            for rule in rules:
                self.rule(rule)
            for name in sorted(self._applied):
                self.store(("definition", name), self.of(self._definitions[name].body))

    def _shown(self, terms: Iterable[Term]) -> None:
        held = [self.of(term) for term in terms]
        self.is_shown |= not _UNRELATED.issuperset(held)

    def store(self, place: Hashable, holds: _Holds) -> None:
        if (joined := _joined(self._held[place], holds)) is not self._held[place]:
            self._held[place], self._has_grown = joined, True

    def rule(self, rule: CheckedRule) -> None:
        for binding in rule.shape.bindings:
            self.store(binding.slot, self.of(binding.source))
        for term in expressions((rule.shape.bindings, rule.lets), Term):
            self.of(term)
        for case in rule.cases:
            self._shown(expressions(case, Term, without=("effect",)))
            self._effect(case.effect)

    def _effect(self, effect: Effect[Term]) -> None:
        if isinstance(effect, Conclude):
            for one in effect.conclusions:
                value = self.of(one.value)
                _require(value is not _Holds.TEXT)  # the code that reads a conclusion can compare it
                if one.key is not None and (key := self.of(one.key)) not in _UNRELATED:
                    _require(key is _Holds.TEXT and value in _UNRELATED)
                    value = _Holds.KEYS
                elif one.key is not None:
                    _require(value in _UNRELATED)
                    value = _Holds.OTHER
                self.is_shown |= value not in _UNRELATED
                self.store(("conclusions", one.name), value)
        elif isinstance(effect, Deny) and effect.each is None:
            self._shown(expressions(effect, Term))
        elif isinstance(effect, Leave):
            _require(all(self.of(one.value) in _UNRELATED for one in effect.fact.fields))
        else:
            _require(all(self.of(term) in _UNRELATED for term in expressions(effect, Term)))
        if isinstance(effect, Leave):
            _require(effect.fact.kind != self._source[0])

    def of(self, term: Term) -> _Holds:
        """Return what a term holds; raise if it decides something by the text."""
        if term.definition is not None:
            return self.of(term.definition)
        for loop in term.loops:
            self.store(loop.name, self.of(loop.source))
        for inner in (*term.below(),)[len(term.parts) :]:
            self.of(inner)
        parts = [self.of(part) for part in term.parts]
        if (holds := self._passed_on(term, parts)) is not None:
            return holds
        if term.operation == "compare" or term.data == "distinct":  # these can look at all fields of a fact
            _require(self._carrying_kinds.isdisjoint(innermost(part.type).name for part in term.parts))
        _require(_UNRELATED.issuperset(parts) or _is_blind(term, parts))
        return _Holds.OTHER

    def _passed_on(self, term: Term, parts: list[_Holds]) -> _Holds | None:  # noqa: C901, PLR0911, PLR0912 - a table of cases
        """Return what an operation gives that passes values on without looking at them; None for the others."""
        match term.operation, term.data:
            case ("constant", None | ""):
                return _Holds.NOTHING
            case ("variable", _):
                return self._held[term.data] if innermost(term.type) == TEXT or term.type.entry else _Holds.OTHER
            case ("conclusions", _):
                return self._held["conclusions", term.data]
            case ("field", _):
                return _Holds.TEXT if term.data == self._source else _joined(_Holds.OTHER, self._held[term.data])
            case ("apply", _):
                self._has_grown |= term.data not in self._applied
                self._applied.add(term.data)
                for slot, holds in zip(self._definitions[term.data].slots, parts, strict=True):
                    self.store(slot, holds)
                return self._held["definition", term.data]
            case ("fact", (kind, *names)):
                self._fact(kind, zip(names, parts, strict=True))
                return _Holds.OTHER
            case ("if", _):
                return _joined(*parts[1:])
            case ("quantifier", "first" | "last"):
                return self._held[term.loops[0].name]
            case ("otherwise" | "list", _) | ("aggregate", "list"):
                return reduce(_joined, parts, _Holds.NOTHING)
            case ("binary", "+") if term.type.of:
                return _joined(*parts)
            case ("call", "distinct") if parts == [_Holds.TEXT]:
                return _Holds.TEXT
            case ("keys", _) if parts in ([_Holds.KEYS], [_Holds.NOTHING]):
                return _Holds.TEXT if parts == [_Holds.KEYS] else _Holds.NOTHING
            case ("message", _) if not _UNRELATED.issuperset(parts):
                _require(all(holds in _UNRELATED or not form for holds, form in zip(parts, term.data, strict=True)))
                return _Holds.MIXED
            case ("binary", "+") | ("call", "join") if not _UNRELATED.issuperset(parts):
                return _Holds.MIXED
        return None

    def _fact(self, kind: str, values: Iterable[tuple[str, _Holds]]) -> None:
        own_path = self._kinds[self._source[0]].fields[self._source[1]].path
        _require(kind != self._source[0])
        for name, holds in values:
            if holds in _UNRELATED:
                continue
            path = self._kinds[kind].fields[name].path
            if holds is _Holds.MIXED:
                _require(len(path) <= 1)  # a longer path is part of a patch, which other rules read
                self.is_shown = True
            else:
                _require(holds is _Holds.TEXT and path[1:] == own_path)  # a patch puts it back where it came from
            self.store((kind, name), holds)
            self._has_grown |= kind not in self._carrying_kinds
            self._carrying_kinds.add(kind)


def _is_blind(term: Term, parts: list[_Holds]) -> bool:
    """Whether an operation on the text has the same result for every spelling."""
    match term.operation, term.data:
        case ("test", "empty" | "present" | "absent"):
            return True
        case ("compare", "=" | "!=" | "in"):
            return _COMPARABLE.issuperset(parts) and term.parts[1].type != (TEXT if term.data == "in" else None)
        case ("call", "size"):
            return term.parts[0].type != TEXT
        case ("index", _):
            return parts[0] in (_Holds.KEYS, _Holds.NOTHING) and parts[1] in _COMPARABLE
    return False
