"""Finds the variables that an expression can use at the cursor, with their types and possible values.

In ``any c in pod.containers where |``, these are ``c``, and those that the rule declares in ``for each`` and ``let``.
"""

import json
from collections.abc import Iterable, Iterator
from typing import Final

from podlaw.authoring.editing.cursor import MARK, EditorCursor
from podlaw.authoring.editing.token_slices import QUANTIFIERS, find_open_brackets, take_first_value, tokenize
from podlaw.authoring.editing.vocabulary_words import Role, Vocabulary, Word, type_text
from podlaw.authoring.values.flow import Flow, FlowValue
from podlaw.authoring.values.sets import ValueSets
from podlaw.engine.checker.scope import Scope, Variable
from podlaw.engine.checker.terms import Term
from podlaw.engine.errors import NOWHERE, Place
from podlaw.engine.syntax import types
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.yaml_nodes import Mapping, Sequence, Text, as_text, as_texts

_PLACEHOLDER_TREE: Final = Tree("absent", "absent", (), NOWHERE)


class CursorScope:
    """The variables at a cursor: those of its rule or definition, and of the loops in its expression."""

    def __init__(self, vocabulary: Vocabulary, sets: ValueSets, cursor: EditorCursor, file: str) -> None:
        self._vocabulary = vocabulary
        self._file = file
        self._flow = Flow(vocabulary.checker, sets)

        # Each variable is recorded three times: to suggest it, for the checker, and with the texts that it can hold.
        self.variables: dict[str, Word] = {}
        self._scope = Scope()
        self._values: dict[str, FlowValue] = {}
        if cursor.steps[0] in ("define", "replace"):
            self._declare_definition_variables(cursor)
        else:
            self._declare_rule_variables(cursor)

    def value_of(self, term: Term) -> FlowValue:
        """Return what is known about the texts that an expression can give."""
        return self._flow.of(term, self._values)

    def _declare_definition_variables(self, cursor: EditorCursor) -> None:
        """Declare the parameters, and the values of ``let`` that come before the cursor."""
        definition = _mapping_at(cursor, depth=2)  # below the file and `define`
        for name, written_type in _list_entries([definition], "given"):
            is_optional = written_type.startswith("optional ")
            type_ = types.named(written_type.removeprefix("optional "), self._vocabulary.schema.kinds)
            term = Term("variable", type_, is_optional, _PLACEHOLDER_TREE) if type_ else None
            self._declare(name.value, term, name.place)

        version = _mapping_at(cursor, depth=3)
        for name, expression in _list_entries([definition, version], "let"):
            if MARK in expression:
                return
            self._declare(name.value, self._vocabulary.term(expression, self._scope), name.place)

    def _declare_rule_variables(self, cursor: EditorCursor) -> None:
        """Declare the variables of ``for each``, ``let`` and ``each`` that come before the cursor."""
        file = _mapping_at(cursor, depth=0)
        rule = case = None
        if cursor.steps[0] == "rules":
            rule, case = _mapping_at(cursor, depth=1), _mapping_at(cursor, depth=2)
        # The loops of a rule replace those at the top of its file.
        loop_owner = rule if rule and rule.get("for each") else file

        for key, mappings in (("for each", [loop_owner]), ("let", [file, rule]), ("each", [rule, case])):
            for name, expression in _list_entries(mappings, key):
                if MARK in expression:
                    return
                if key == "let":
                    term = self._vocabulary.term(expression, self._scope)
                else:
                    term = self._make_loop_variable(tokenize(expression))
                self._declare(name.value, term, name.place)

    def declare_loops(self, tokens: list[str], position: int) -> None:
        """Declare the variables of the loops around a token, the outermost first."""
        brackets_at_cursor = find_open_brackets(tokens[:position])
        loops = []
        for index in range(2, len(tokens)):
            keyword, name, preposition = tokens[index - 2 : index + 1]
            if preposition != "in":
                continue
            # Only `for` can follow the use of its variable, as in `sum of x for x in xs`.
            is_visible = keyword == "for" or (keyword in (*QUANTIFIERS, "of") and index < position)
            brackets = find_open_brackets(tokens[:index])
            encloses_cursor = brackets == brackets_at_cursor[: len(brackets)]
            if is_visible and encloses_cursor:
                loops.append((len(brackets), index, name))

        for _, index, name in sorted(loops):
            source = take_first_value(tokens[index + 1 :])
            if MARK not in "".join(source):  # a loop's source cannot use its variable
                self._declare(name, self._make_loop_variable(source))

    def declare_running_sums(self, tokens: list[str]) -> None:
        """Declare each ``NAME as running sum of VALUE``."""
        for index in range(1, len(tokens)):
            if tokens[index + 1 : index + 5] == ["as", "running", "sum", "of"]:
                summand = take_first_value(tokens[index + 5 :])
                self._declare(tokens[index], self.check(summand))

    def _declare(self, name: str, term: Term | None, place: Place | None = None) -> None:
        """Add a variable. Without a term, its value has errors, and only its name is offered."""
        if place:
            place = Place(self._file, place.line, place.column)
        if term is None:
            self.variables[name] = Word(name, Role.VARIABLE, place=place)
            return

        slot = self._vocabulary.checker.slot()
        variable = Term("variable", term.type, term.optional, term.tree, data=slot)
        self.variables[name] = Word(name, Role.VARIABLE, type_text(term), place=place)
        self._scope = self._scope.with_variable(name, Variable(variable))
        self._values[slot] = self.value_of(term.definition or term)

    def check(self, tokens: list[str]) -> Term | None:
        """Return the typed expression that some tokens form, None if it has errors."""
        return self._vocabulary.term(" ".join(tokens), self._scope)

    def _make_loop_variable(self, tokens: list[str]) -> Term | None:
        """Return an element of the list with which the tokens begin."""
        source = self.check(take_first_value(tokens))
        if source is None or source.type.of is None:
            return None
        return Term("variable", source.type.of, False, source.tree, definition=source)


def _mapping_at(cursor: EditorCursor, *, depth: int) -> Mapping | None:
    """Return a YAML mapping around the cursor, counted from the whole file; None if the cursor is not that deep."""
    return cursor.mappings[depth] if depth < len(cursor.mappings) else None


def _list_entries(mappings: Iterable[Mapping | None], key: str) -> Iterator[tuple[Text, str]]:
    """Yield the names and texts that each of the mappings has under a key."""
    for mapping in filter(None, mappings):
        for name, value in mapping.mapping_at(key).entries:
            is_listed_source = key == "for each" and isinstance(value, Sequence)
            yield name, json.dumps(as_texts(value), ensure_ascii=False) if is_listed_source else as_text(value)
