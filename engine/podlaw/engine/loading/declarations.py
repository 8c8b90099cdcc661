"""Lists what the files of a folder declare. They are not checked yet, so any section can be missing or malformed.

    this YAML                                             appears in these fields of ``Declarations``
    policy.yaml   stages: [{stage: audit, after: ...}]    stages, new_stages
    facts.yaml    inputs: {team: {type: Team}}            schema, global_names
    teams.yaml    {ruleset: teams, stage: audit}          rule_sets, new_rule_sets
                  define: {isLarge: ...}                  definition_names, global_names

``shadowing.py`` compares these with the names of the extended policy, to find those that must be renamed.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from podlaw.engine.loading.declared_schema import DeclaredSchema, read_declared_schema
from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.loading.stages import anchor_of, list_stages
from podlaw.engine.syntax.rule_files import MANIFEST
from podlaw.engine.syntax.rule_tree import Definition, RuleSet
from podlaw.engine.syntax.tables import Table
from podlaw.engine.syntax.yaml_nodes import as_mapping

FACTS = "facts.yaml"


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


def read_declarations(files: Mapping[str, ParsedFile]) -> Declarations:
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
