"""The words that fit at a place of a rule file: for completion, and to look up the word that is there."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any, Final

from podlaw.authoring.editing.cursor import MARK, EditorCursor, cursor_at, word_span
from podlaw.authoring.editing.expression_words import ExpressionWords
from podlaw.authoring.editing.open_folder import OpenFolder
from podlaw.authoring.editing.table_words import table_words
from podlaw.authoring.editing.vocabulary_words import Role, Vocabulary, Word
from podlaw.engine.loading.parsed_files import SCHEMAS
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax import types
from podlaw.engine.syntax.folder_layout import rule_file_of, stem_of
from podlaw.engine.syntax.internal_words import is_shown
from podlaw.engine.syntax.rule_tree import definitions_in
from podlaw.engine.syntax.schema_errors import schema_named
from podlaw.engine.values.minors import in_order
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.values.records import Record

_Schema = dict[str, Any]
_NAME: Final = "[A-Za-z0-9]+"
_PATTERNS: Final = {Role.KEY: r"(?:(?<=[A-Za-z]) (?=[a-z])|\w|(?<=\w)[-/])+", Role.VALUE: r"\w[\w./-]*"}
"""What a word consists of, by its role, if that is more than a name: `for each`, `UPDATE/resize`."""
_TYPE_WORDS: Final = ("optional", "list of", "map of", *types.BASIC)


class Suggestion(Record, frozen=True):
    """A word, and the columns (from 0) of the text that it would replace."""

    word: Word
    start: int
    end: int


def suggestions(folder: OpenFolder, file: str, lines: list[str], line: int, column: int) -> list[Suggestion]:
    """Return the words that fit at a line and column (from 0) of a file, which is named as in problems."""
    candidates = _find_candidates(folder, file, lines, line, column)
    return [candidate for candidate in candidates if is_shown(candidate.word.internal_to, file)]


def word_at(folder: OpenFolder, file: str, lines: list[str], line: int, column: int) -> list[Suggestion]:
    """Return the word that is at a place; none if nothing is known about it.

    Unlike completion, this also finds the internal words of other folders, which an older rule may still use.
    """
    candidates = _find_candidates(folder, file, lines, line, column)
    return [
        candidate for candidate in candidates if lines[line][candidate.start : candidate.end] == candidate.word.name
    ]


def _find_candidates(folder: OpenFolder, file: str, lines: list[str], line: int, column: int) -> list[Suggestion]:
    """Return all words that fit at a place, including internal ones."""
    if folder.tree is None or not 0 <= line < len(lines):
        return []
    cursor = cursor_at(lines, line, column)
    if cursor is None:
        return []

    words = _apply_shadowing(_Completer(folder.tree, file, cursor).suggest())
    spans = {role: word_span(lines[line], column, _PATTERNS.get(role, _NAME)) for role in Role}
    return [Suggestion(word, *spans[word.role]) for word in words if MARK not in word.name]


def _apply_shadowing(words: Iterable[Word]) -> Iterable[Word]:
    """Keep one word for each name.

    If a folder declares a name that the extended policy has too, the loader *qualifies* the folder's name to keep them
    apart. That word wins, and is offered under the name that its author wrote.
    """
    by_name = {word.name: word for word in words}
    for name in list(by_name):
        written_name = unqualified(name)
        if written_name != name:
            by_name[written_name] = replace(by_name.pop(name), name=written_name)
    return by_name.values()


class _Completer:
    """Uses the JSON Schema of a file, and the declarations of the policy, to find what belongs at the cursor."""

    def __init__(self, tree: PolicyTree, file: str, cursor: EditorCursor) -> None:
        subpolicy = _find_subpolicy(tree, file)
        self._file = file
        self._cursor = cursor
        self._main = tree
        self._tree = tree.parts.get(subpolicy, tree)
        self._vocabulary = Vocabulary(self._tree)
        self._file_kind = _classify_file(tree, file, cursor)

    def suggest(self) -> Iterator[Word]:
        yield from table_words(self._vocabulary, self._cursor)

        schemas = self._find_schemas_at_cursor()
        # Until its colon is typed, the first key of a mapping looks like a scalar.
        may_be_key = self._cursor.is_key or (len(schemas) == 1 and " " not in self._cursor.text)
        for schema in schemas:
            if may_be_key and schema.get("type") == "object":
                yield from self._suggest_schema_keys(schema)
                yield from self._suggest_fact_keys()
                yield from self._suggest_reference_keys()
            elif not self._cursor.is_key:
                yield from self._suggest_schema_values(schema)
                yield from self._suggest_declared_values()

    def _find_schemas_at_cursor(self) -> list[_Schema]:
        schemas = self._list_alternatives(schema_named(self._file_kind))
        for step in self._cursor.steps:
            children = [_get_child_schema(schema, step) for schema in schemas]
            schemas = [schema for child in children for schema in self._list_alternatives(child)]
        return schemas

    def _list_alternatives(self, schema: object) -> list[_Schema]:
        """Return the schemas that one stands for, following ``$ref``, ``oneOf`` and ``anyOf``."""
        if not isinstance(schema, dict):
            return []
        if "$ref" in schema:
            # The schema for files of examples refers to that for rule sets.
            target = schema_named("ruleset" if self._file_kind == "examples" else self._file_kind)
            for key in schema["$ref"].split("/")[1:]:
                target = target[key]
            return self._list_alternatives(target)

        options = schema.get("oneOf") or schema.get("anyOf")
        if not options:
            return [schema]
        return [alternative for option in options for alternative in self._list_alternatives(option)]

    def _suggest_schema_keys(self, schema: _Schema) -> Iterator[Word]:
        written_keys = self._cursor.mappings[-1].keys() if self._cursor.is_key else ()
        for key, child in schema.get("properties", {}).items():
            if key not in written_keys:
                yield Word(key, Role.KEY, about=self._find_description(child))

    def _find_description(self, schema: _Schema) -> str:
        candidates = (schema, *self._list_alternatives(schema))
        return next((str(candidate["description"]) for candidate in candidates if "description" in candidate), "")

    def _suggest_fact_keys(self) -> Iterator[Word]:
        """Yield the keys that ``facts.yaml`` declares."""
        facts = self._tree.fact_schema
        notes_and_memories = facts.notes | facts.memories
        match self._cursor.steps:
            case ("rules" | "cases" | "examples of", _, *_, "given"):
                yield from self._vocabulary.facts(facts.inputs)
                for shorthand, path in facts.shorthands.items():
                    yield Word(shorthand, Role.FACT, about=f"Sets `{'.'.join(path)}`.")
            case (*_, "conclude" | "concludes"):
                yield from self._vocabulary.facts(facts.conclusions)
            case (*_, "note"):
                yield from self._vocabulary.facts(facts.notes)
            case (*_, "remember"):
                yield from self._vocabulary.facts(facts.memories)
            case (*_, "note" | "remember", str(name)) if name in notes_and_memories:
                yield from self._vocabulary.fields(types.innermost(notes_and_memories[name].type))
            case ("kinds",) if self._file_kind == "facts":
                yield from self._vocabulary.kinds()

    def _suggest_reference_keys(self) -> Iterable[Word]:
        """Return the keys that name a rule, a definition or a table."""
        match self._cursor.steps:
            case ("switch off",):
                return self._list_inherited_rules()
            case ("examples of",):
                rules = (rule for rule in self._tree.rules() if stem_of(rule.place.file) == rule_file_of(self._file))
                return (Word(rule.name, Role.KEY, "rule", rule.about, rule.place) for rule in rules)
            case ("replace",):
                return self._list_replaceable_definitions()
            case ("tables",) if self._file_kind == "extension":
                return self._list_added_tables()
        return ()

    def _suggest_schema_values(self, schema: _Schema) -> Iterator[Word]:
        title = schema.get("title")
        cursor = self._cursor
        if title == "a message":
            yield from ExpressionWords(self._vocabulary, cursor, self._file).suggest_in_message(cursor.text)
        elif title in ("an expression", "a source"):
            yield from ExpressionWords(self._vocabulary, cursor, self._file).suggest_in_expression(cursor.text)

        choices = _list_choices(schema)
        if title == "a minor":
            choices += in_order(self._tree.policy.minors)
        for choice in choices:
            yield Word(choice, Role.VALUE)

    def _suggest_declared_values(self) -> Iterator[Word]:
        """Yield the values that the policy declares."""
        facts = self._tree.fact_schema
        keys = tuple(step for step in self._cursor.steps if step is not None)
        match keys:
            case ("stage",) | ("stages", "stage" | "after" | "before") | (*_, "expect", "stage") | (_, "stages"):
                yield from self._list_stages()
            case ("stages", "rulesets"):
                yield from self._list_rule_sets()
            case (*_, "on" | "needed on"):
                yield from (Word(operation, Role.VALUE, "operation") for operation in self._tree.policy.operations)
            case (*_, "examples", "question") | ("examples of" | "cases", *_, "question"):
                yield from self._list_questions()
            case ("rules", *_, "into" | "ties"):
                yield from self._vocabulary.facts(facts.notes, facts.conclusions)
            case ("rules", *_, "conclude", name) if name in facts.conclusions:
                yield from (Word(word, Role.VALUE) for word in facts.conclusions[name].words)
            case ("define" | "replace", _, "given", _):
                yield from self._list_types()
            case ("kinds" | "inputs" | "notes" | "conclusions" | "memories", *_, "type"):
                yield from self._list_types()

    def _list_inherited_rules(self) -> Iterator[Word]:
        for subpolicy in (self._main, *self._main.parts.values()):
            for source in subpolicy.sources():
                rule = source.rule
                if not subpolicy.is_own(rule.place.file):
                    yield Word(rule.finding(source.rule_set.name), Role.KEY, about=rule.about, place=rule.place)
        for switched_off in self._main.switched_off:
            yield Word(switched_off.name, Role.KEY, place=switched_off.place)

    def _list_replaceable_definitions(self) -> Iterator[Word]:
        for definition in definitions_in(self._tree.rule_sets.values()):
            if not definition.internal_to and not self._tree.is_own(definition.place.file):
                yield Word(definition.name, Role.KEY, "definition", definition.about, definition.place)

    def _list_added_tables(self) -> Iterator[Word]:
        for table in self._tree.tables().values():
            if self._tree.is_added(table.place.file):
                yield Word(table.name, Role.KEY, "table", table.about, table.place, internal_to=table.internal_to)

    def _list_stages(self) -> Iterator[Word]:
        for name, subpolicy in {**self._main.parts, "": self._main}.items():
            type_ = f"stage of {name}/" if name else "stage"
            for stage in subpolicy.policy.stages:
                yield Word(stage.name, Role.VALUE, type_, stage.about, stage.place, internal_to=stage.internal_to)

    def _list_rule_sets(self) -> Iterator[Word]:
        for subpolicy in (*self._main.parts.values(), self._main):
            for rule_set in subpolicy.rule_sets.values():
                yield Word(rule_set.name, Role.VALUE, "rule set", rule_set.about, rule_set.place)

    def _list_questions(self) -> Iterator[Word]:
        # A test can ask any subpolicy, but an example only that of its rule.
        subpolicies = [*self._main.parts.values(), self._main] if self._file_kind == "tests" else [self._tree]
        for subpolicy in subpolicies:
            for question in subpolicy.policy.questions:
                yield Word(question.name, Role.VALUE, "question", question.about, question.place)

    def _list_types(self) -> Iterator[Word]:
        yield from (Word(word, Role.KEYWORD) for word in _TYPE_WORDS)
        yield from self._vocabulary.kinds()


def _classify_file(tree: PolicyTree, file: str, cursor: EditorCursor) -> str:
    """Return the name of the JSON Schema for a file, going by its name and then by its top-level keys."""
    file_name = file.rpartition("/")[2].replace(".yml", ".yaml")
    kind = SCHEMAS.get(file_name, "ruleset")
    if kind == "policy" and tree.extends:
        return "extension"
    if kind != "ruleset":
        return kind

    top_keys = cursor.mappings[0].keys() if cursor.mappings else ()
    by_keys = (key for key in ("ruleset", "tests", "kinds") if key in top_keys)
    return next(by_keys, "examples" if rule_file_of(file) else "ruleset")


def _get_child_schema(schema: _Schema, step: str | None) -> object:
    if step is None:
        return schema.get("items")
    return schema.get("properties", {}).get(step, schema.get("additionalProperties"))


def _list_choices(schema: _Schema) -> list[str]:
    """Return the values of an enum or a boolean, as YAML spells them."""
    if "enum" in schema:
        return [str(value).lower() if isinstance(value, bool) else str(value) for value in schema["enum"]]
    if schema.get("type") == "boolean":
        return ["true", "false"]
    return []


def _find_subpolicy(tree: PolicyTree, file: str) -> str:
    """Return the subpolicy that a file belongs to, "" for the main policy."""
    rule_file = rule_file_of(file)  # a file of examples belongs where its rules do
    for name, subtree in {"": tree, **tree.parts}.items():
        places = [rule_set.place for rule_set in subtree.rule_sets.values()]
        places += [rule.place for rule in subtree.rules()]
        if any(place.file == file or stem_of(place.file) == rule_file for place in places):
            return name

    # No rule comes from this file, so only its folder can tell.
    folder = file.split("/")[1]
    return folder if folder in tree.parts else ""
