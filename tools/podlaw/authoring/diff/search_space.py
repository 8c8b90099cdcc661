"""Collects the names and constants in changed rules, from which the search for a counter-example builds its requests.

Suppose that ``container.limits["memory"] > 2Gi`` becomes ``container.limits["memory"] > 4Gi``. Then the words include
``limits``, the only map key is ``memory``, and the amounts are 2Gi, 4Gi and a few that are always tried.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.authoring.diff.request_values import parse_amounts
from podlaw.authoring.diff.rule_changes import RuleChange
from podlaw.authoring.testing.example_files import all_examples
from podlaw.engine.checker.dependencies import DefinitionIndex, words_in
from podlaw.engine.loading.plain_data import meaning
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.effects import Rank, names_left
from podlaw.engine.syntax.expression_tree import Tree, list_nodes
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.rule_tree import Definition, Rule, Source, definitions_in
from podlaw.engine.syntax.tables import Table
from podlaw.engine.syntax.yaml_nodes import plain_value
from podlaw.engine.values.own_names import field_as_written
from podlaw.engine.values.quantity import Quantity, try_parse
from podlaw.engine.values.records import Record

_IGNORED_FIELDS: Final = ("examples", "explain", "message")
"""The fields of a rule that do not decide when it applies."""
_WORDING: Final = frozenset(("Deny.message", "Case.explain", "Rule.examples", "RuleSet.version"))
TIME: Final = "time"
"""The input that exceptions read."""
_USUAL_AMOUNTS: Final = ("0", "1", "1Gi")
"""Amounts that are tried for every rule."""


class Bound(NamedTuple):
    """A number in a rule or table."""

    text: str
    row: tuple[str, ...] | None = None
    """In a table, the keys of its row; none for ``otherwise``."""
    key: str = ""
    """If the table has maps, its key there, such as ``memory``."""


class Condition(NamedTuple):
    """A comparison with a literal, such as ``pod.labels["team"] = "shop"``, or a field that is a condition itself."""

    step: str
    """The last step of the path that it reads: ``team``."""
    operator: str
    value: str


class SearchSpace(Record, frozen=True):
    """What is worth trying for one change. It comes from both the old and the new version of the rules."""

    fact_schema: FactSchema
    operations: Sequence[str]
    bases: dict[str, Any]
    """The fields that a new object starts with, such as the name of a container, by the path of the object."""
    seed_rules: list[Source]
    """The rules whose examples the search starts from."""

    words: set[str]
    """The names of the inputs, fields and definitions that the rules use."""
    differing_words: set[str]
    """The names and literals that only one version of the rules has."""

    map_keys: list[str]
    texts: list[str]
    amounts: set[Quantity]
    bounds: list[Bound]
    """The numbers that only one version of the rules has; all numbers if these are the same."""
    moves_any_bound: bool
    moves_several_bounds: bool
    conditions: list[Condition]
    expiry_days: list[str]
    """The days on which the exceptions of the rules end."""

    is_ranking: bool
    """Whether a rule puts things in order, such as Pods for eviction."""
    is_counting: bool
    """Whether a rule counts the elements of a list."""
    is_reworded: bool
    """Whether the two versions differ in nothing but messages and explanations, so that no outcome can differ."""


class _RuleVersion(Record, frozen=True):
    """The changed rules as one policy has them, with the definitions and tables that they use."""

    seed_rules: list[Source]
    words: set[str]
    rule_nodes: list[Tree]
    definition_nodes: list[Tree]
    conditions: list[Condition]
    tables: list[Table]
    is_ranking: bool
    logic: bytes
    """A digest of all that decides when the rules apply, and what they do."""


def build_search_space(old: Policy, new: Policy, change: RuleChange) -> SearchSpace:
    """Collect the names and constants that the changed rules use in either policy."""
    now = _read_rules(new.rules.tree, change)
    before = _read_rules(old.rules.tree, change)
    nodes = [*now.rule_nodes, *now.definition_nodes, *before.rule_nodes, *before.definition_nodes]
    tables = now.tables + before.tables
    seed_rules = now.seed_rules + before.seed_rules

    words = now.words | before.words
    expiry_days = {exception.until for source in seed_rules for exception in source.rule.exceptions}
    if expiry_days:
        words.add(TIME)

    fact_schema = new.rules.tree.fact_schema
    old_bounds, new_bounds = Counter(_list_bounds(before)), Counter(_list_bounds(now))
    bounds = list(old_bounds | new_bounds)
    return SearchSpace(
        fact_schema=fact_schema,
        operations=new.operations,
        bases={name: plain_value(base) for name, base in fact_schema.bases.items()},
        seed_rules=seed_rules,
        words=words,
        differing_words={node.word for node in now.rule_nodes} ^ {node.word for node in before.rule_nodes},
        map_keys=_collect_map_keys(nodes, tables, fact_schema),
        texts=_collect_texts(nodes, tables),
        amounts=parse_amounts([*(bound.text for bound in bounds), *_USUAL_AMOUNTS]),
        bounds=[bound for bound in bounds if old_bounds[bound] != new_bounds[bound]] or bounds,
        moves_any_bound=old_bounds != new_bounds,
        moves_several_bounds=(new_bounds - old_bounds).total() > 1,
        conditions=list(dict.fromkeys((*before.conditions, *now.conditions))),
        expiry_days=sorted(expiry_days),
        is_ranking=now.is_ranking or before.is_ranking,
        is_reworded=now.logic == before.logic,
        is_counting=any(node.word in ("count", "size") and node.form != "text" for node in nodes),
    )


def _read_rules(tree: PolicyTree, change: RuleChange) -> _RuleVersion:
    sources = [source for source in tree.sources() if source.rule.finding(source.rule_set.name) in change.rules]
    rules = tuple(replace(source.rule, cases=source.rule.written_cases) for source in sources)
    last_versions = {definition.name: definition for definition in definitions_in(tree.visible_rule_sets)}
    definitions = DefinitionIndex(last_versions.values())
    words = definitions.follow(words_in(rules))

    tables = [one for name, table in tree.tables().items() if name in words for one in (table, *table.columns)]

    used_definitions = [item for item in definitions_in(tree.visible_rule_sets) if item.name in words]
    settings = [(source.stage, replace(source.rule_set, rules=(), definitions=(), tables=())) for source in sources]
    own_definitions = [item for item in used_definitions if not tree.is_shipped(item.place.file)]
    deciding: tuple[Rule | Definition, ...] = (*own_definitions, *rules)
    lets = {name: value for declared in deciding for name, value in declared.lets}
    return _RuleVersion(
        seed_rules=list(_list_seed_rules(tree, sources)),
        words=words,
        rule_nodes=list_nodes(rules, _IGNORED_FIELDS),
        definition_nodes=list_nodes(tuple(definitions.list_used(words)), _IGNORED_FIELDS),
        conditions=list(_list_conditions(list_nodes(deciding, _IGNORED_FIELDS), lets)),
        tables=tables,
        is_ranking=any(isinstance(case.effect, Rank) for rule in rules for case in rule.cases),
        logic=meaning(rules, used_definitions, tables, settings, without=_WORDING),
    )


def _list_seed_rules(tree: PolicyTree, sources: list[Source]) -> Iterator[Source]:
    """Yield the changed rules, and those that read their notes or conclusions: a change may only show there."""
    effects = [case.effect for source in sources for case in source.rule.written_cases]
    outputs = {name for effect in effects for name in names_left(effect)}
    readers = [source for source in tree.sources() if source not in sources and outputs & words_in(source.rule)]
    for source in sources + readers:
        with_all_examples = replace(source.rule, examples=all_examples(tree, source.rule))
        yield replace(source, rule=with_all_examples)


def _list_conditions(nodes: list[Tree], lets: dict[str, Tree]) -> Iterator[Condition]:
    for node in nodes:
        if node.form in ("and", "or", "not"):
            yield from (Condition(_name_last_step(part, lets), "=", "true") for part in node.parts)
        elif node.form == "compare" and node.word != "!=":  # almost any request meets that one
            value, other = node.parts
            literal = other.parts[0] if other.form == "list" and other.parts else other
            if literal.form in ("text", "number", "quantity", "boolean"):
                yield Condition(_name_last_step(value, lets), node.word, literal.word)


def _name_last_step(value: Tree, lets: dict[str, Tree]) -> str:
    """Return ``cpu`` for `limits["cpu"] otherwise 0` and for `enforcedPodLimit(pod, "cpu")`; "" if it reads nothing."""
    if value.form == "name" and value.word in lets:
        return _name_last_step(lets[value.word], {name: lets[name] for name in lets if name != value.word})
    if value.form == "field":
        return field_as_written(value.word).rpartition(".")[2]
    if value.form in ("index", "call") and value.parts and value.parts[-1].form == "text":
        return value.parts[-1].word
    return _name_last_step(value.parts[0], lets) if value.form in ("binary", "call") and value.parts else ""


def _collect_map_keys(nodes: list[Tree], tables: list[Table], fact_schema: FactSchema) -> list[str]:
    """Return the keys to try in maps: those in brackets, or else all resources; then the resources in tables."""
    resources = fact_schema.unit_of
    subscripts = [node.parts[1] for node in nodes if node.form == "index"]
    keys = [subscript.word for subscript in subscripts if subscript.form == "text"]
    keys = list(dict.fromkeys(keys or resources))
    for _, value in _list_rows(tables):
        if isinstance(value, dict | tuple):
            keys += [name for name in value if name in resources and name not in keys]
    return keys


def _collect_texts(nodes: list[Tree], tables: list[Table]) -> list[str]:
    """Return the texts outside of messages, then the keys of tables."""
    operands = [operand for node in nodes if node.form != "message" for operand in node.below()]
    texts = list(dict.fromkeys(operand.word for operand in operands if operand.form == "text" and operand.word))
    rows = [row for table in tables for row in table.rows]
    return texts + [key for row in rows for key in row if key not in texts]


def _list_bounds(version: _RuleVersion) -> Iterator[Bound]:
    nodes = [*version.rule_nodes, *version.definition_nodes]
    yield from (Bound(node.word) for node in nodes if node.form in ("number", "quantity"))
    for row, value in _list_rows(version.tables):
        entries = value if isinstance(value, dict) else {"": value}
        yield from (Bound(str(entry), row, key) for key, entry in entries.items() if try_parse(entry) is not None)


def _list_rows(tables: list[Table]) -> Iterator[tuple[tuple[str, ...], object]]:
    for table in tables:
        yield from table.rows.items()
        yield (), table.otherwise
