"""Lists what the files of a folder declare. They are not checked yet, so any section can be missing or malformed.

    this YAML                                             appears in these fields of ``Declarations``
    policy.yaml   stages: [{stage: audit, after: ...}]    stages, new_stages
    facts.yaml    inputs: {team: {type: Team}}            schema, global_names
    teams.yaml    {ruleset: teams, stage: audit}          rule_sets, new_rule_sets
                  define: {isLarge: ...}                  definition_names, global_names

``shadowing.py`` compares these with the names of the extended policy, to find those that must be renamed.
"""

from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from podlaw.engine.loading.parsed_files import Files, ParsedFile
from podlaw.engine.loading.stages import anchor_of, list_stages
from podlaw.engine.syntax.rule_files import MANIFEST
from podlaw.engine.syntax.rule_tree import Definition, RuleSet
from podlaw.engine.syntax.tables import Table
from podlaw.engine.syntax.yaml_nodes import Mapping, Node, as_mapping, plain_value

FACTS = "facts.yaml"

_SECTIONS = "inputs", "notes", "memories", "conclusions"


class DeclaredSchema(NamedTuple):
    """The declarations in a ``facts.yaml``, each a YAML node such as ``{type: text}``."""

    facts: dict[str, dict[str, Node]]
    """By section and name: ``facts["inputs"]["team"]``."""
    fields: dict[str, dict[str, Node]]
    """By kind and name: ``fields["Team"]["size"]``."""
    kinds_with_about: set[str]


def read_declared_schema(file: Node | None) -> DeclaredSchema:
    """Return the declarations in a ``facts.yaml``. A missing or malformed section counts as empty."""
    sections = _entries(file)
    kind_nodes = _entries(sections.get("kinds"))
    kinds = {name: _entries(node) for name, node in kind_nodes.items()}
    return DeclaredSchema(
        facts={section: _entries(sections.get(section)) for section in _SECTIONS},
        fields={name: _entries(kind.get("fields")) for name, kind in kinds.items()},
        kinds_with_about={name for name, kind in kinds.items() if "about" in kind},
    )


def declared_meaning(node: Node) -> Any:
    """Return an entry of ``facts.yaml`` without its text for readers, and without who may use it."""
    value = plain_value(node)
    if not isinstance(value, dict):
        return value
    return {key: content for key, content in value.items() if key not in ("about", "internal")}


def kind_of(node: Node) -> str:
    """Return the last word of a declared type: ``Pod`` for ``optional list of Pod``."""
    return as_mapping(node).text_at("type").rpartition(" ")[2]


def _entries(node: Node | None) -> dict[str, Node]:
    return {key.value: value for key, value in node.entries} if isinstance(node, Mapping) else {}


class Declarations(NamedTuple):
    """What a folder, or the policy that it extends, declares."""

    rule_sets: list[RuleSet]
    new_rule_sets: set[str]
    """The rule sets with a stage or with `replace`. Any other one changes the extended rule set of its name."""
    stages: set[str]
    new_stages: set[str]
    """The stages with `after` or `before`. Any other one adds to the extended stage of its name."""
    schema: DeclaredSchema
    definition_names: set[str]
    """These include the tables."""
    global_names: set[str]
    """The names of all definitions, tables and facts."""


def read_declarations(files: Files) -> Declarations:
    """Return the declarations of a folder."""
    stages = list_stages(as_mapping(files[MANIFEST].node))

    rule_sets = list_rule_sets(files.values())
    new_rule_sets = {name for stage in stages for name in stage.texts_at("rulesets")}
    for file in files.values():
        if file.rule_set and (file.stage or file.rule_set.replacements):
            new_rule_sets.add(file.rule_set.name)
    definition_names = {declared.name for _, declared in list_definitions(rule_sets)}

    schema = read_declared_schema(files[FACTS].node if FACTS in files else None)
    return Declarations(
        rule_sets=rule_sets,
        new_rule_sets=new_rule_sets,
        stages={stage.text_at("stage") for stage in stages},
        new_stages={stage.text_at("stage") for stage in stages if anchor_of(stage)},
        schema=schema,
        definition_names=definition_names,
        global_names=definition_names.union(*schema.facts.values()),
    )


def list_rule_sets(files: Iterable[ParsedFile]) -> list[RuleSet]:
    """Return the rule sets of those files that have one."""
    return [file.rule_set for file in files if file.rule_set is not None]


def list_definitions(rule_sets: Iterable[RuleSet | None]) -> Iterator[tuple[RuleSet, Definition | Table]]:
    """Yield the tables, and each version of the definitions under ``define``, each with its rule set."""
    for rule_set in filter(None, rule_sets):
        yield from ((rule_set, definition) for definition in rule_set.definitions if not definition.replaces)
        yield from ((rule_set, table) for table in rule_set.tables)
