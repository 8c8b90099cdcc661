"""Divides a policy into the parts that ``rules diff`` compares, each with its parsed content and its printed lines."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, fields, is_dataclass, replace

from podlaw.authoring.parsed_content import content_of, list_compared_fields
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Deny, Rank, Take
from podlaw.engine.syntax.exceptions import WARN
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.facts import Field
from podlaw.engine.syntax.rule_tree import Case, Rule, RuleSet, Source


@dataclass(frozen=True, slots=True)
class Part:
    """A rule, or a definition, table, fact or stage that rules share: its place, and the lines that show it."""

    place: Place
    lines: tuple[str, ...]
    word: str = ""
    """For a copied definition or table, the name that the loader has given it."""
    outdated_copy: RuleSet | None = None
    """Its file, if the part is an unedited copy from an earlier release."""
    content: tuple[object, ...] = ()
    """What it means. This alone decides whether two parts differ."""


def list_parts(tree: PolicyTree) -> Iterator[tuple[str, Part]]:
    """Yield all parts of a policy with their names."""
    yield from _list_stages(tree)
    yield from _merge_versions(_list_rules(tree))
    yield from _merge_versions(_list_definitions(tree))
    yield from _list_tables(tree)
    yield from _list_fields(tree)


def _merge_versions(parts: Iterable[tuple[str, Part]]) -> Iterable[tuple[str, Part]]:
    """Join the parts that have the same name. The first one gives the place."""
    merged: dict[str, Part] = {}
    for name, part in parts:
        if earlier := merged.get(name):
            merged[name] = Part(earlier.place, earlier.lines + part.lines, content=earlier.content + part.content)
        else:
            merged[name] = part
    return merged.items()


def _list_stages(tree: PolicyTree) -> Iterator[tuple[str, Part]]:
    for stage in tree.policy.stages:
        lines = [f"code: {stage.code}", f"rulesets: {_join_texts(stage.rule_sets)}"]
        lines += _format_options({"of": stage.of, "questions only": stage.for_questions})
        yield f"stage {stage.name}", Part(stage.place, tuple(lines), content=content_of(stage))


def _list_rules(tree: PolicyTree) -> Iterator[tuple[str, Part]]:
    for source in tree.sources():
        part = Part(source.rule.place, tuple(_format_rule(source)), content=_content_of_rule(source))
        yield source.rule.finding(source.rule_set.name), part


def _content_of_rule(source: Source) -> tuple[object, ...]:
    """Return the content of a rule, including what it inherits from its rule set."""
    rule_set = source.rule_set
    cases = tuple(replace(case, explain=rule_set.explain + case.explain) for case in own_cases(source.rule))
    flow = rule_set.stop_after, rule_set.ends_stage, rule_set.only_if_clean
    return content_of(source.stage, flow, _is_in_warn_mode(rule_set, source.rule), replace(source.rule, cases=cases))


def _is_in_warn_mode(rule_set: RuleSet, rule: Rule) -> bool:
    return rule_set.mode == WARN and any(isinstance(case.effect, Deny) for case in rule.cases)


def _list_definitions(tree: PolicyTree) -> Iterator[tuple[str, Part]]:
    definitions = [definition for rule_set in tree.rule_sets.values() for definition in rule_set.definitions]
    # A replacement comes first, so that it gives the place. Its original counts too, because it can use that.
    for definition in sorted(definitions, key=lambda definition: not definition.replaces):
        lines = [f"given {name}: {type_}" for name, type_ in definition.given]
        lines += [f"let {name}: {expression}" for name, expression in definition.lets]
        lines.append(f"is: {definition.body}")
        with_versions = tuple(_append_versions(line, definition.since, definition.until) for line in lines)
        yield f"definition {definition.name}", Part(definition.place, with_versions, content=content_of(definition))


def _list_tables(tree: PolicyTree) -> Iterator[tuple[str, Part]]:
    """Yield a part for each table or, if it has columns, for each of these."""
    for rule_set in tree.rule_sets.values():
        for table in rule_set.tables:
            for column in table.named_columns() or (table,):
                lines = [f"{_join_texts(keys)}: {_format_cell(value)}" for keys, value in column.rows.items()]
                lines.append(f"otherwise: {_format_cell(column.otherwise)}")
                lines.append(f"gives: {column.gives}")
                content = content_of(column.gives, column.rows, column.otherwise)
                yield f"table {column.name}", Part(column.place, tuple(lines), content=content)


def _list_fields(tree: PolicyTree) -> Iterator[tuple[str, Part]]:
    for kind in tree.fact_schema.kinds.values():
        for field in kind.fields.values():
            part = Part(kind.place, tuple(_format_field(field)), content=content_of(field))
            yield f"fact {kind.name}.{field.name}", part


def _format_field(field: Field) -> Iterator[str]:
    yield f"type: optional {field.type}" if field.optional else f"type: {field.type}"
    yield f"path: {_join_texts(field.path)}"
    yield f"reading: {_join_texts(field.reading)}"
    others = [name for name in list_compared_fields(Field) if name not in ("type", "optional", "path", "reading")]
    yield from _format_options({name.replace("_", " "): getattr(field, name) for name in others})


def _format_options(options: dict[str, object]) -> Iterator[str]:
    """Yield a line for each option that is set."""
    for key, value in options.items():
        if value is True:
            yield f"{key}: true"
        elif value:
            yield f"{key}: {_join_texts(value)}"


def _format_cell(value: object) -> str:
    if isinstance(value, dict):
        return ", ".join(f"{resource} {amount}" for resource, amount in value.items()) or "none"
    if isinstance(value, tuple):
        return f"[{', '.join(value)}]"
    return str(value)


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

    for case in own_cases(rule):
        yield from _format_case(case, is_in_warn_mode=rule_set.mode == WARN)
        for name, expression in (*rule_set.explain, *case.explain):
            yield f"explain {name}: {expression}"
    for exception in rule.exceptions:
        yield f"except: when {exception.when}, until {exception.until}, {exception.owner}: {exception.reason}"


def own_cases(rule: Rule) -> tuple[Case[Tree], ...]:
    """Return the cases that the author of a rule wrote, without those that come from its exceptions."""
    exception_places = {exception.place for exception in rule.exceptions}
    return tuple(case for case in rule.cases if case.place not in exception_places)


def _format_settings(rule_set: RuleSet, rule: Rule) -> Iterator[str]:
    if _is_in_warn_mode(rule_set, rule):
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
        for direction, key, name, wording in effect.labelled():
            line = f"by {direction}: {key}"
            if name:
                line += f", name: {name}"
            if wording:
                line += f", says: {wording}"
            yield line
    elif isinstance(effect, Take):
        yield f"take: {effect.into}, from: {effect.value}, {'but' if effect.but else 'at'}: {effect.paths}"
    else:
        yield f"{effect.kind}: {_join_texts(effect)}"


def _append_versions(line: str, since: str, until: str) -> str:
    if since:
        line += f" (since {since})"
    if until:
        line += f" (until {until})"
    return line


def _join_texts(node: object) -> str:
    """Return the texts and expressions in a part of a rule as its author wrote them, separated by commas."""
    if isinstance(node, Tree | str):
        return str(node)
    if isinstance(node, tuple):
        return ", ".join(text for text in map(_join_texts, node) if text)
    if is_dataclass(node) and not isinstance(node, Place):
        values = tuple(getattr(node, field.name) for field in fields(node) if field.name != "kind")
        return _join_texts(values)
    return ""
