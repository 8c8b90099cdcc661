"""Lists what the files of a folder declare. They are not checked yet, so any section can be missing or malformed.

    this YAML                                             appears in these fields of ``Declarations``
    policy.yaml   stages: [{stage: audit, after: ...}]    stages, new_stages
    facts.yaml    inputs: {team: {type: Team}}            facts["inputs"]["team"], global_names
                  kinds: {Team: {fields: {size: ...}}}    kinds["Team"], fields["Team"]["size"]
    teams.yaml    {ruleset: teams, stage: audit}          rule_sets, new_rule_sets
                  define: {isLarge: ...}                  definition_names, global_names

``shadowing.py`` compares these with the names of the extended policy, to find those that must be renamed.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Set
from typing import Any, NamedTuple

from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.syntax.expression_tree import Tree, expressions
from podlaw.engine.syntax.internal_words import folder_of
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.rule_files import MANIFEST
from podlaw.engine.syntax.rule_tree import Definition, Rule, RuleSet
from podlaw.engine.syntax.tables import Table
from podlaw.engine.syntax.yaml_nodes import Mapping as YamlMapping
from podlaw.engine.syntax.yaml_nodes import Node, plain_value

FACTS = "facts.yaml"

SECTIONS = "inputs", "notes", "memories", "conclusions"

_Nodes = dict[str, Node]
"""The entries of a YAML mapping."""


class Declarations(NamedTuple):
    """What a folder, or the policy that it extends, declares."""

    rule_sets: list[RuleSet]
    new_rule_sets: set[str]
    """The rule sets with a stage or with `replace`. Any other one changes the extended rule set of its name."""
    stages: set[str]
    new_stages: set[str]
    """The stages with `after` or `before`. Any other one adds to the extended stage of its name."""
    facts: dict[str, _Nodes]
    """By their section of ``facts.yaml``."""
    kinds: dict[str, _Nodes]
    fields: dict[str, _Nodes]
    """By their kind."""
    definition_names: set[str]
    """These include the tables."""
    global_names: set[str]
    """The names of all definitions, tables and facts."""


def read_declarations(files: Mapping[str, ParsedFile]) -> Declarations:
    """Return the declarations of a folder."""
    reader = Reader()
    manifest = reader.mapping(files[MANIFEST].node)
    stages = [reader.mapping(stage) for stage in reader.items(manifest.get("stages"))]

    rule_sets = list_rule_sets(files.values())
    new_rule_sets = {name for stage in stages for name in reader.texts(stage.get("rulesets"))}
    for file in files.values():
        if file.rule_set and (file.stage or file.rule_set.replacements):
            new_rule_sets.add(file.rule_set.name)
    definition_names = {declared.name for _, declared in list_definitions(rule_sets)}

    sections = _entries(files[FACTS].node if FACTS in files else None)
    facts = {section: _entries(sections.get(section)) for section in SECTIONS}
    kinds = {name: _entries(kind) for name, kind in _entries(sections.get("kinds")).items()}
    return Declarations(
        rule_sets=rule_sets,
        new_rule_sets=new_rule_sets,
        stages={reader.text(stage.get("stage")) for stage in stages},
        new_stages={reader.text(stage.get("stage")) for stage in stages if stage.get("after") or stage.get("before")},
        facts=facts,
        kinds=kinds,
        fields={name: _entries(kind.get("fields")) for name, kind in kinds.items()},
        definition_names=definition_names,
        global_names=definition_names.union(*facts.values()),
    )


def with_subpolicies(main: Declarations, files: Collection[ParsedFile], root_folder: str) -> Declarations:
    """Return the declarations of a policy, plus the global names and the fields in the ``files`` of its subpolicies.

    Suppose that the shipped subpolicy ``node`` and a folder both define ``isLarge``. The name is included, so the
    folder's gets renamed. But it is left out if a rule that the folder adds to ``node`` uses it: that rule is merged
    already, and would no longer find the folder's ``isLarge``.
    """
    rule_sets = list_rule_sets(files)
    in_use = _find_words_of_additions(rule_sets, root_folder)
    names = {definition.name for rule_set in rule_sets for definition in rule_set.definitions}
    names |= {table.name for rule_set in rule_sets for table in rule_set.tables}

    fields_by_kind = dict(main.fields)
    for file in files:
        sections = _entries(file.node)
        for section in SECTIONS:
            names.update(_entries(sections.get(section)))
        for kind, kind_node in _entries(sections.get("kinds")).items():
            fields = _entries(_entries(kind_node).get("fields"))
            unused = {name: node for name, node in fields.items() if name not in in_use}
            fields_by_kind[kind] = unused | fields_by_kind.get(kind, {})
    return main._replace(fields=fields_by_kind, global_names=main.global_names | (names - in_use))


def _find_words_of_additions(rule_sets: list[RuleSet], root_folder: str) -> set[str]:
    """Return the words in the rules and definitions from outside ``root_folder``, the folder that all others extend."""
    items: list[Rule | Definition] = []
    for rule_set in rule_sets:
        items += (*rule_set.rules, *rule_set.definitions)
    additions = tuple(item for item in items if folder_of(item.place.file) != root_folder)
    return set(used_words(additions))


def list_rule_sets(files: Iterable[ParsedFile]) -> list[RuleSet]:
    """Return the rule sets of those files that have one."""
    return [file.rule_set for file in files if file.rule_set is not None]


def list_definitions(rule_sets: Iterable[RuleSet | None]) -> Iterator[tuple[RuleSet, Definition | Table]]:
    """Yield the tables, and each version of the definitions under ``define``, each with its rule set."""
    for rule_set in filter(None, rule_sets):
        yield from ((rule_set, definition) for definition in rule_set.definitions if not definition.replaces)
        yield from ((rule_set, table) for table in rule_set.tables)


def find_dependents(candidates: Iterable[Definition | Table], names: Set[str]) -> list[Definition | Table]:
    """Return the candidates that use one of the names, directly or through other candidates."""
    words_of_candidates = [(candidate, set(used_words(candidate))) for candidate in candidates]
    while True:
        dependents = [candidate for candidate, words in words_of_candidates if not words.isdisjoint(names)]
        new_names = {dependent.name for dependent in dependents} - names
        if not new_names:
            return dependents
        names = names | new_names


def used_words(node: object) -> Iterable[str]:
    """Yield the words in the expressions within a node, such as `isLarge` and `pod` in `isLarge(pod)`."""
    for tree in expressions(node, Tree, without=("examples",)):
        for subtree in tree.walk():
            if subtree.form != "text":
                yield subtree.word.partition(" ")[0]  # the word of a new fact has its fields after the kind


def declared_meaning(node: Node) -> Any:
    """Return an entry of ``facts.yaml`` without its text for readers, and without who may use it."""
    value = plain_value(node)
    if not isinstance(value, dict):
        return value
    return {key: content for key, content in value.items() if key not in ("about", "internal")}


def kind_of(node: Node) -> str:
    """Return the last word of a declared type: ``Pod`` for ``optional list of Pod``."""
    return Reader().text(_entries(node).get("type")).rpartition(" ")[2]


def _entries(node: Node | None) -> dict[str, Node]:
    return {key.value: value for key, value in node.entries} if isinstance(node, YamlMapping) else {}
