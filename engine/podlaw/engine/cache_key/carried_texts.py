"""Finds the texts that rules only *carry*: they pass them on, show them, and match them with each other.

    for each: {volume: pod.volumes}
    when: volume.name is not empty
    warn: "{volume.name} is on the node's disk"

If a volume gets another name, this rule gives the same warning with that name in it. So it carries the name, and the
cache key need not cover its spelling. With ``when: volume.name = "data"``, the spelling would decide.

``string_uses.py`` looks at one term at a time. That is too strict for the rules about nodes, which pass names through
definitions, lists and conclusions, so this module follows a text wherever it flows. This is a taint analysis: the text
is the source, and each use of its spelling is a sink. Any use that is not listed here counts as a sink, so a new
operation of the language is safe without a change.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from enum import IntEnum, auto
from typing import Final

from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.terms import Term
from podlaw.engine.runtime.cache_key_fields import Source
from podlaw.engine.syntax.effects import Conclude, Deny, Effect, Leave
from podlaw.engine.syntax.expression_tree import expressions
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.types import TEXT, innermost


class _Content(IntEnum):  # an Enum would be slow to hash
    """What a value, or each element of a list, can contain."""

    NOTHING = auto()  # it is empty or absent
    OTHER = auto()  # something that does not depend on the spelling of the text
    TEXT = auto()  # the text itself
    MIXED = auto()  # the text within a longer one, or among others
    KEYS = auto()  # a map with the text as its key


_UNRELATED: Final = frozenset((_Content.NOTHING, _Content.OTHER))
_COMPARABLE: Final = frozenset((_Content.NOTHING, _Content.TEXT))
"""Whether two such values are equal does not change if the text is renamed everywhere."""

_Storage = str | tuple[str, str]
"""Where a value is kept: the slot of a variable, ``(kind, field)``, ``("conclusions", name)`` or
``("definition", name)``.
"""


class _SpellingMattersError(Exception):
    """A rule may decide something by the spelling of the text."""


def find_carried_texts(
    sources: Iterable[Source],
    rules: Sequence[CheckedRule],
    definitions: Mapping[str, CheckedDefinition],
    schema: FactSchema,
) -> dict[Source, bool]:
    """Return those of some fields that the rules only carry, each with whether an answer can show its text."""
    carried = {}
    for source in sources:
        flow = _Flow(source, definitions, schema)
        try:
            flow.follow(rules)
        except _SpellingMattersError:
            continue
        carried[source] = flow.is_shown
    return carried


class _Flow:
    """Follows the text of one field through variables, definitions, facts and conclusions."""

    def __init__(self, source: Source, definitions: Mapping[str, CheckedDefinition], schema: FactSchema) -> None:
        self.is_shown = False
        self._source = source
        self._source_kind, field = source
        self._source_path = schema.kinds[self._source_kind].fields[field].path
        self._definitions = definitions
        self._kinds = schema.kinds

        self._contents = defaultdict[_Storage, _Content](lambda: _Content.NOTHING)
        self._used_definitions: set[str] = set()
        self._kinds_with_text = {self._source_kind}
        self._has_grown = True
        """Whether the current round has added to one of the three above."""

    def follow(self, rules: Sequence[CheckedRule]) -> None:
        """Visit all rules until a round finds nothing new. That happens, because no finding is ever taken back.

        :raises _SpellingMattersError: if the rules do more than carry the text.
        """
        while self._has_grown:
            self._has_grown = False
            for rule in rules:
                self._visit_rule(rule)
            for name in sorted(self._used_definitions):
                self._store(("definition", name), self._visit(self._definitions[name].body))

    def _store(self, storage: _Storage, content: _Content) -> None:
        """Add to what a variable, field, conclusion or definition can contain."""
        merged = _merge(self._contents[storage], content)
        if merged is not self._contents[storage]:
            self._contents[storage] = merged
            self._has_grown = True

    def _visit_rule(self, rule: CheckedRule) -> None:
        for binding in rule.shape.bindings:
            self._store(binding.slot, self._visit(binding.source))
        for term in expressions((rule.shape.bindings, rule.lets), Term):
            self._visit(term)
        for case in rule.cases:
            self._visit_shown(expressions(case, Term, without=("effect",)))
            self._visit_effect(case.effect)

    def _visit_shown(self, terms: Iterable[Term]) -> None:
        """Visit terms whose values an answer can show."""
        for term in terms:
            if self._visit(term) not in _UNRELATED:
                self.is_shown = True

    def _visit_effect(self, effect: Effect[Term]) -> None:
        if isinstance(effect, Conclude):
            for conclusion in effect.conclusions:
                self._visit_conclusion(conclusion.name, conclusion.key, conclusion.value)
        elif isinstance(effect, Deny) and effect.each is None:
            self._visit_shown(expressions(effect, Term))
        else:
            # The text is not followed through other effects, so it must not enter them.
            for term in expressions(effect, Term):
                _require(self._visit(term) in _UNRELATED)
            if isinstance(effect, Leave):
                self._check_new_fact(effect.fact.kind)

    def _visit_conclusion(self, name: str, key: Term | None, value: Term) -> None:
        content = self._visit(value)
        _require(content is not _Content.TEXT)  # the Python code that reads a conclusion could compare it
        if key is not None:
            # The conclusion is a map. The text may be its key, but no part of a value.
            _require(content in _UNRELATED)
            key_content = self._visit(key)
            if key_content in _UNRELATED:
                content = _Content.OTHER
            else:
                _require(key_content is _Content.TEXT)
                content = _Content.KEYS
        if content not in _UNRELATED:
            self.is_shown = True
        self._store(("conclusions", name), content)

    def _visit(self, term: Term) -> _Content:
        """Return what the value of a term can contain."""
        if term.definition is not None:
            return self._visit(term.definition)
        for loop in term.loops:
            self._store(loop.name, self._visit(loop.source))
        if term.loops:
            for clause in expressions((term.loops, term.where), Term):
                self._visit(clause)
        operands = [self._visit(subterm) for subterm in term.parts]

        content = self._look_up(term, operands) or _pass_through(term, operands)
        if content is not None:
            return content

        # Any other operation looks at its operands.
        if term.operation == "compare" or (term.operation == "call" and term.data == "distinct"):
            for subterm in term.parts:  # if it is a fact, all its fields can be compared
                _require(innermost(subterm.type).name not in self._kinds_with_text)
        _require(_UNRELATED.issuperset(operands) or _ignores_spelling(term, operands))
        return _Content.OTHER

    def _look_up(self, term: Term, operands: list[_Content]) -> _Content | None:
        """Return the content of a term that fetches or stores values; None for any other term."""
        match term.operation, term.data:
            case "variable", slot:
                can_hold_text = innermost(term.type) == TEXT or term.type.entry
                return self._contents[slot] if can_hold_text else _Content.OTHER
            case "quantifier", "first" | "last":
                return self._contents[term.loops[0].name]
            case "conclusions", name:
                return self._contents["conclusions", name]
            case "field", source if source == self._source:
                return _Content.TEXT
            case "field", source:
                return _merge(_Content.OTHER, self._contents[source])  # it comes from the request, or from a rule
            case "apply", name:
                self._store_arguments(name, operands)
                return self._contents["definition", name]
            case "fact", (kind, *fields):
                self._store_fields(kind, zip(fields, operands, strict=True))
                return _Content.OTHER
        return None

    def _store_arguments(self, definition: str, arguments: list[_Content]) -> None:
        """Pass arguments to a definition. All its uses are merged, which can only make the result more cautious."""
        if definition not in self._used_definitions:
            self._used_definitions.add(definition)
            self._has_grown = True
        for slot, content in zip(self._definitions[definition].slots, arguments, strict=True):
            self._store(slot, content)

    def _store_fields(self, kind: str, fields: Iterable[tuple[str, _Content]]) -> None:
        """Follow the text into a fact that a rule creates."""
        self._check_new_fact(kind)
        for name, content in fields:
            if content in _UNRELATED:
                continue
            # A field with a nested path is part of a patch for the Pod, which the rules of other questions read. So it
            # may only put the text back where it came from.
            path = self._kinds[kind].fields[name].path
            if content is _Content.MIXED:
                _require(len(path) <= 1)
                self.is_shown = True
            else:
                path_within_patch = path[1:]
                _require(content is _Content.TEXT and path_within_patch == self._source_path)
            self._store((kind, name), content)
            if kind not in self._kinds_with_text:
                self._kinds_with_text.add(kind)
                self._has_grown = True

    def _check_new_fact(self, kind: str) -> None:
        # A rule could put a fixed text into the very field that is followed, and match the real ones with it.
        _require(kind != self._source_kind)


def _pass_through(term: Term, operands: list[_Content]) -> _Content | None:  # noqa: C901, PLR0911 - a table of cases
    """Return the content of a term that hands its operands on without looking at them; None for any other term."""
    has_text = not _UNRELATED.issuperset(operands)
    match term.operation, term.data:
        case "constant", None | "":
            return _Content.NOTHING
        case "if", _:
            _condition, *branches = operands
            return _merge(*branches)
        case ("otherwise" | "list", _) | ("aggregate", "list"):
            return _merge(*operands)
        case "binary", "+" if term.type.of:  # joins two lists
            return _merge(*operands)
        case "call", "distinct" if operands == [_Content.TEXT]:
            return _Content.TEXT
        case "keys", _ if operands == [_Content.KEYS]:
            return _Content.TEXT
        case "keys", _ if operands == [_Content.NOTHING]:
            return _Content.NOTHING
        case "message", formats if has_text:
            for content, format_ in zip(operands, formats, strict=True):
                _require(content in _UNRELATED or not format_)  # a format can alter the text
            return _Content.MIXED
        case ("binary", "+") | ("call", "join") if has_text:
            return _Content.MIXED
    return None


def _ignores_spelling(term: Term, operands: list[_Content]) -> bool:
    """Whether an operation on the text has the same result for every spelling."""
    match term.operation, term.data:
        case "test", "empty" | "present" | "absent":
            return True
        case "compare", "=" | "!=" | "in":
            return _COMPARABLE.issuperset(operands)
        case "call", "size":  # of a list, but not of a text
            return term.parts[0].type != TEXT
        case "index", _:
            entries, key = operands
            return entries in (_Content.KEYS, _Content.NOTHING) and key in _COMPARABLE
    return False


def _merge(*contents: _Content) -> _Content:
    """Return the content of a value that can be any of several."""
    different = set(contents) - {_Content.NOTHING}
    if len(different) <= 1:
        return different.pop() if different else _Content.NOTHING
    _require(_Content.KEYS not in different)
    return _Content.MIXED


def _require(is_harmless: bool) -> None:
    if not is_harmless:
        raise _SpellingMattersError
