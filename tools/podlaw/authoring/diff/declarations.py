"""Divides a policy into the *declarations* that ``rules diff`` compares: stages, rules, definitions, tables and fields.

Each has the name under which it is printed, such as ``limit-range/maximum`` or ``fact Container.limits``.

Its lines use the words of rule files, but are not YAML. Each holds one setting or expression, such as
``when: limit > 2Gi (since 1.35)``, so that a small edit changes a single line.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any

from podlaw.authoring.diff.parsed_content import content_of, list_compared_fields
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Deny, Rank, Take
from podlaw.engine.syntax.exceptions import WARN
from podlaw.engine.syntax.expression_tree import Tree, list_fields
from podlaw.engine.syntax.facts import Field
from podlaw.engine.syntax.rule_tree import Case, Definition, Rule, RuleSet, Source, definitions_in
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.grouping import grouped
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


def _merge_versions(declarations: Iterable[Declaration]) -> Iterator[Declaration]:
    """Join the declarations that have the same name. The first one gives the place."""
    for versions in grouped(declarations, key=lambda declaration: declaration.name).values():
        lines = tuple(line for version in versions for line in version.lines)
        content = tuple(part for version in versions for part in version.content)
        yield replace(versions[0], lines=lines, content=content)


def _list_stages(tree: PolicyTree) -> Iterator[Declaration]:
    for stage in tree.policy.stages:
        options = _format_options({"of": stage.of, "questions only": stage.for_questions})
        lines = (f"code: {stage.code}", f"rulesets: {_join_texts(stage.rule_sets)}", *options)
        yield Declaration(stage.place, lines, name=f"stage {stage.name}", content=content_of(stage))


def _list_rules(tree: PolicyTree) -> Iterator[Declaration]:
    for source in tree.sources():
        lines = tuple(_format_rule(source))
        name = source.rule.finding(source.rule_set.name)
        yield Declaration(source.rule.place, lines, name=name, content=_content_of_rule(source), is_rule=True)


def _content_of_rule(source: Source) -> tuple[object, ...]:
    """Return the content of a rule, including what it inherits from its rule set."""
    rule_set = source.rule_set
    cases = tuple(replace(case, explain=rule_set.explain + case.explain) for case in source.rule.written_cases)
    flow = rule_set.stop_after, rule_set.ends_stage, rule_set.only_if_clean
    return content_of(source.stage, flow, _warns_instead(rule_set, source.rule), replace(source.rule, cases=cases))


def _list_definitions(tree: PolicyTree) -> Iterator[Declaration]:
    definitions = definitions_in(tree.rule_sets.values())
    # A replacement comes first, so that it gives the place. Its original counts too, because it can use that.
    for definition in sorted(definitions, key=lambda definition: not definition.replaces):
        lines = tuple(_format_definition(definition))
        yield Declaration(definition.place, lines, name=f"definition {definition.name}", content=content_of(definition))


def _list_tables(tree: PolicyTree) -> Iterator[Declaration]:
    """Yield a declaration for each table or, if it has columns, for each of these."""
    for rule_set in tree.rule_sets.values():
        for table in rule_set.tables:
            for column in table.named_columns() or (table,):
                lines = tuple(_format_table(column))
                content = content_of(column.gives, column.rows, column.otherwise)
                yield Declaration(column.place, lines, name=f"table {column.name}", content=content)


def _list_fields(tree: PolicyTree) -> Iterator[Declaration]:
    for kind in tree.fact_schema.kinds.values():
        for field in kind.fields.values():
            if is_generated(field.name):
                continue  # the rule with the path shows the change
            lines = tuple(_format_field(field))
            yield Declaration(kind.place, lines, name=f"fact {kind.name}.{field.name}", content=content_of(field))


def _format_definition(definition: Definition) -> list[str]:
    """Return the lines of one version of a definition."""
    lines = [f"given {name}: {type_}" for name, type_ in definition.given]
    lines += [f"let {name}: {expression}" for name, expression in definition.lets]
    lines.append(f"is: {definition.body}")
    return [_append_versions(line, definition.since, definition.until) for line in lines]


def _format_table(table: Table) -> Iterator[str]:
    """Yield the lines of a table, or of one of its columns."""
    for keys, value in table.rows.items():
        yield f"{_join_texts(keys)}: {_format_cell(value)}"
    yield f"otherwise: {_format_cell(table.otherwise)}"
    yield f"gives: {table.gives}"


def _format_cell(value: object) -> str:
    if isinstance(value, dict):
        return ", ".join(f"{resource} {amount}" for resource, amount in value.items()) or "none"
    if isinstance(value, tuple):
        return f"[{', '.join(value)}]"
    return str(value)


def _format_field(field: Field) -> Iterator[str]:
    """Yield the lines of a field in ``facts.yaml``."""
    yield f"type: optional {field.type}" if field.optional else f"type: {field.type}"
    yield f"path: {_join_texts(field.path)}"
    yield f"reading: {_join_texts(field.reading)}"
    others = [name for name in list_compared_fields(Field) if name not in ("type", "optional", "path", "reading")]
    yield from _format_options({name.replace("_", " "): getattr(field, name) for name in others})


def _format_rule(source: Source) -> Iterator[str]:
    """Yield the content of a rule, in the words of rule files."""
    rule_set = source.rule_set
    rule = source.rule
    yield f"stage: {source.stage}"
    yield from _format_settings(rule_set, rule)

    for binding in rule.bindings:
        where = f" where {binding.where}" if binding.where else ""
        order = ", last first" if binding.backwards else ""
        yield f"for each {binding.loop.name}: {binding.loop.source}{where}{order}"
    for name, expression in rule.lets:
        yield f"let {name}: {expression}"
    if rule.when is not None:
        yield f"when: {rule.when}"

    for case in rule.written_cases:
        yield from _format_case(case, is_in_warn_mode=rule_set.mode == WARN)
        for name, expression in (*rule_set.explain, *case.explain):
            yield f"explain {name}: {expression}"
    for exception in rule.exceptions:
        yield f"except: when {exception.when}, until {exception.until}, {exception.owner}: {exception.reason}"


def _warns_instead(rule_set: RuleSet, rule: Rule) -> bool:
    """Whether a rule has a denial that ``mode: warn`` turns into a warning."""
    return rule_set.mode == WARN and any(isinstance(case.effect, Deny) for case in rule.cases)


def _format_settings(rule_set: RuleSet, rule: Rule) -> Iterator[str]:
    if _warns_instead(rule_set, rule):
        yield f"mode: {WARN}"
    if rule_set.ends_stage:
        yield "stop after: this rule set"
    elif rule_set.stop_after:
        yield f"stop after: {rule_set.stop_after}"
    if rule_set.only_if_clean:
        yield "begin: unless something was denied"

    options = {"on": rule.on, "since": rule.since, "until": rule.until, "with decision": rule.with_decision}
    yield from _format_options(options)


def _format_case(case: Case[Tree], *, is_in_warn_mode: bool) -> Iterator[str]:
    if case.when is not None:
        yield _append_versions(f"when: {case.when}", case.since, case.until)
    elif case.since or case.until:
        yield _append_versions("otherwise", case.since, case.until)

    effect = case.effect
    if isinstance(effect, Deny):
        if not is_in_warn_mode:  # there, every finding is a warning
            yield f"effect: {effect.kind}"
        yield f"message: {_join_texts(effect)}"
    elif isinstance(effect, Rank):
        yield f"rank: {_join_texts((effect.value, effect.into, effect.ties))}"
        yield from _format_sort_keys(effect)
    elif isinstance(effect, Take):
        yield f"take: {effect.into}, from: {effect.value}, {'but' if effect.but else 'at'}: {effect.paths}"
    else:
        yield f"{effect.kind}: {_join_texts(effect)}"


def _format_sort_keys(ranking: Rank[Tree]) -> list[str]:
    """Return a line with the order of the keys, and one for each key. Moving a key changes only the first line."""
    names = [name for _, _, name, _ in ranking.labelled()]
    order = []
    lines = []
    for direction, key, name, wording in ranking.labelled():
        order.append(name if name and names.count(name) == 1 else f"{direction} {key}")
        line = f"by {direction}: {key}"
        if name:
            line += f", name: {name}"
        if wording:
            line += f", says: {wording}"
        lines.append(line)
    return [f"order: {', '.join(order)}", *(line for _, line in sorted(zip(order, lines, strict=True)))]


def _format_options(options: dict[str, object]) -> Iterator[str]:
    """Yield a line for each option that is set."""
    for key, value in options.items():
        if value is True:
            yield f"{key}: true"
        elif value:
            yield f"{key}: {_join_texts(value)}"


def _append_versions(line: str, since: str, until: str) -> str:
    if since:
        line += f" (since {since})"
    if until:
        line += f" (until {until})"
    return line


def _join_texts(node: Any) -> str:
    """Return the texts and expressions in a part of a rule as its author wrote them, separated by commas."""
    if isinstance(node, Tree | str):
        return str(node)
    if isinstance(node, tuple):
        return ", ".join(text for text in map(_join_texts, node) if text)
    if isinstance(node, Place):
        return ""
    return _join_texts(tuple(getattr(node, name) for name in list_fields(node.__class__, without=("kind",))))
