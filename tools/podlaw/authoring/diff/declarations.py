"""Divides a policy into the *declarations* that ``rules diff`` compares: stages, rules, definitions, tables and fields.

Each has the name under which it is printed, such as ``limit-range/maximum`` or ``fact Container.limits``.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from podlaw.authoring.diff.declaration_text import (
    format_definition,
    format_field,
    format_rule,
    format_stage,
    format_table,
    warns_instead,
)
from podlaw.authoring.diff.parsed_content import content_of
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.rule_tree import RuleSet, Source, definitions_in
from podlaw.engine.values.own_names import is_generated
from podlaw.engine.values.records import Record


class Declaration(Record, frozen=True):
    """A rule, or something that rules share: its place, and the lines that show it."""

    place: Place
    lines: tuple[str, ...]
    name: str = ""
    content: tuple[object, ...] = ()
    """What it means. This alone decides whether two declarations differ."""
    is_rule: bool = False
    is_copy: bool = False
    """Whether it comes from the copy of a rule file, and stands in for an original from which it differs."""
    outdated_file: RuleSet | None = None
    """Its file, if it is an unedited copy from an earlier release."""

    @property
    def identifier(self) -> str:
        """The word by which rules refer to it: ``limits`` for ``fact Container.limits``."""
        qualified_name = self.name.split(" ")[-1]
        return qualified_name.split(".")[-1]


def list_declarations(tree: PolicyTree) -> Iterator[Declaration]:
    """Yield all declarations of a policy."""
    yield from _list_stages(tree)
    yield from _merge_versions(_list_rules(tree))
    yield from _merge_versions(_list_definitions(tree))
    yield from _list_tables(tree)
    yield from _list_fields(tree)


def _merge_versions(versions: Iterable[Declaration]) -> Iterable[Declaration]:
    """Join the declarations that have the same name. The first one gives the place."""
    merged: dict[str, Declaration] = {}
    for version in versions:
        if earlier := merged.get(version.name):
            lines = earlier.lines + version.lines
            merged[version.name] = replace(earlier, lines=lines, content=earlier.content + version.content)
        else:
            merged[version.name] = version
    return merged.values()


def _list_stages(tree: PolicyTree) -> Iterator[Declaration]:
    for stage in tree.policy.stages:
        lines = tuple(format_stage(stage))
        yield Declaration(stage.place, lines, name=f"stage {stage.name}", content=content_of(stage))


def _list_rules(tree: PolicyTree) -> Iterator[Declaration]:
    for source in tree.sources():
        lines = tuple(format_rule(source))
        name = source.rule.finding(source.rule_set.name)
        yield Declaration(source.rule.place, lines, name=name, content=_content_of_rule(source), is_rule=True)


def _content_of_rule(source: Source) -> tuple[object, ...]:
    """Return the content of a rule, including what it inherits from its rule set."""
    rule_set = source.rule_set
    cases = tuple(replace(case, explain=rule_set.explain + case.explain) for case in source.rule.written_cases)
    flow = rule_set.stop_after, rule_set.ends_stage, rule_set.only_if_clean
    return content_of(source.stage, flow, warns_instead(rule_set, source.rule), replace(source.rule, cases=cases))


def _list_definitions(tree: PolicyTree) -> Iterator[Declaration]:
    definitions = definitions_in(tree.rule_sets.values())
    # A replacement comes first, so that it gives the place. Its original counts too, because it can use that.
    for definition in sorted(definitions, key=lambda definition: not definition.replaces):
        lines = tuple(format_definition(definition))
        yield Declaration(definition.place, lines, name=f"definition {definition.name}", content=content_of(definition))


def _list_tables(tree: PolicyTree) -> Iterator[Declaration]:
    """Yield a declaration for each table or, if it has columns, for each of these."""
    for rule_set in tree.rule_sets.values():
        for table in rule_set.tables:
            for column in table.named_columns() or (table,):
                lines = tuple(format_table(column))
                content = content_of(column.gives, column.rows, column.otherwise)
                yield Declaration(column.place, lines, name=f"table {column.name}", content=content)


def _list_fields(tree: PolicyTree) -> Iterator[Declaration]:
    for kind in tree.fact_schema.kinds.values():
        for field in kind.fields.values():
            if is_generated(field.name):
                continue  # the rule with the path shows the change
            lines = tuple(format_field(field))
            yield Declaration(kind.place, lines, name=f"fact {kind.name}.{field.name}", content=content_of(field))
