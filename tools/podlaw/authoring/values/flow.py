"""Computes, for each expression of a rule, which written texts and amounts can reach it.

    for each: {resource: '["cpu", "memroy"]'}
    when: container.limits[resource] > 2Gi

Here both texts reach an index that expects a resource, and 2Gi meets an amount of these resources. :class:`Flow`
collects such *uses*, and :mod:`hints` judges them. Conditions are not followed: a value that can reach a use in some
case counts for that use.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from podlaw.authoring.values.sets import ValueSets
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.functions import FUNCTIONS
from podlaw.engine.checker.term_walker import TermWalker
from podlaw.engine.checker.terms import Term
from podlaw.engine.errors import Place
from podlaw.engine.syntax.effects import Conclude, Deny, Fill
from podlaw.engine.syntax.expression_tree import expressions
from podlaw.engine.syntax.facts import ValueSet
from podlaw.engine.syntax.tables import Table
from podlaw.engine.syntax.types import EXACT, INT64, QUANTITIES, QUANTITY, TEXT, Type
from podlaw.engine.syntax.yaml_nodes import Mapping as Keys
from podlaw.engine.syntax.yaml_nodes import Node, Sequence, Text
from podlaw.engine.values.own_names import field_as_written
from podlaw.engine.values.quantity import Quantity, QuantityError, parse
from podlaw.engine.values.records import Record

_SAME_TEXTS = frozenset(("sorted", "distinct", "item", "before"))
"""The functions that return texts of their first argument."""
_BY_RESOURCES = frozenset(("only", "without"))
"""The functions whose second argument names resources."""
_SIZES = frozenset(("Volume.sizeLimit", "EmptyDir.sizeLimit"))
"""The fields that hold bytes, but declare no unit, because that would make errors of rules that were accepted."""
_SMALLEST_PREFIX = 1000
"""Dividing by this or more may convert an amount to another unit, such as bytes to kilobytes."""


class WrittenText(Record, frozen=True):
    """A text in a rule file."""

    text: str
    place: Place
    is_fallback: bool = False
    """A fallback, such as "none", need not be in the set that is expected."""
    row_keys: tuple[str, ...] | None = None
    """The keys of its row; None outside of tables."""

    @property
    def is_in_table(self) -> bool:
        """Whether the text is a key or a value of a table, as opposed to a literal in an expression."""
        return self.row_keys is not None


class WrittenAmount(Record, frozen=True):
    """An amount in a rule file."""

    amount: Quantity
    written: str
    place: Place
    when: tuple[str, ...] = ()
    """The texts that select it: the keys of its row, or "cpu" in ``if resource = "cpu" then 2``."""
    unless: tuple[str, ...] = ()
    """The texts that select another branch."""
    type: Type = QUANTITY
    """The type that it has in its expression. A number without a unit can also be an int64 or an exact."""


class Cells(NamedTuple):
    """The values of a table or, with an index, one of its keys in all rows."""

    table: str
    key_index: int | None = None


class FlowValue(Record, frozen=True, eq=False):
    """What is known about a value, or about the elements of a list or map.

    An expression fills only the fields for its kind of value:

    - ``"cpu"`` has one of the ``texts``, and ``["cpu", "memory"]`` has two such values as its ``origins``.
    - ``2Gi`` has one of the ``amounts``, and ``container.limits["cpu"]`` has the value of ``"cpu"`` as ``resource``.
    - ``container.limits`` has ``map_keys``.

    Instances are compared by identity, and all uses of a variable share one. So a set that :mod:`hints` infers at one
    use holds for all of them, and for their origins.
    """

    texts: tuple[WrittenText, ...] = ()
    declared_set: ValueSet | None = None
    """The set that this text is declared to belong to, such as the QoS classes."""
    is_choice: bool = False
    """Whether it can only be one of the texts in a list or an ``if``."""
    origins: tuple[FlowValue, ...] = ()
    """The values that it can come from."""

    amounts: tuple[WrittenAmount, ...] = ()
    unit: str = ""
    resource: FlowValue | None = None
    """The key by which an amount was read. It tells the unit if none is declared."""

    map_keys: FlowValue | None = None
    """The keys of a map."""
    cells: Cells | None = None
    """The part of a table that it comes from."""

    @property
    def is_literal(self) -> bool:
        """Whether it is a text that is written in an expression."""
        return bool(self.texts) and not self.texts[0].is_in_table

    def sources(self) -> Iterator[FlowValue]:
        """Yield this value and those that it can come from, each once."""
        seen: set[FlowValue] = set()
        waiting = [self]
        while waiting:
            value = waiting.pop()
            if value not in seen:
                seen.add(value)
                yield value
                waiting += value.origins

    def all_texts(self) -> list[WrittenText]:
        """Return every written text that can reach this value."""
        return [written for source in self.sources() for written in source.texts]


@dataclass(slots=True)
class Uses:
    """What a rule does with values."""

    compared: list[tuple[FlowValue, FlowValue]] = field(default_factory=list)
    """Texts that are compared with each other."""
    expected: list[tuple[FlowValue, ValueSet]] = field(default_factory=list)
    """Texts that must be in a set."""
    same_unit: list[tuple[FlowValue, FlowValue]] = field(default_factory=list)
    """Amounts that meet, as in a comparison or a sum."""


Known = Mapping[str, FlowValue]
"""The values of the variables in scope, by slot."""


class Flow(TermWalker[FlowValue]):
    """Follows the values of one rule or definition. Visiting a term with ``of`` adds what it does to ``uses``."""

    def __init__(self, checker: Checker, sets: ValueSets) -> None:
        self._checker = checker
        self._schema = checker.fact_schema
        self._sets = sets
        self._definition_results: dict[tuple[object, ...], FlowValue] = {}
        self.uses = Uses()

    def follow_rule(self, rule: CheckedRule) -> Uses:
        """Return the uses in a rule, and in the definitions that it applies."""
        known = self.variables_of(rule)
        for case in rule.cases:
            effect = case.effect
            if isinstance(effect, Deny) and effect.each is not None:
                slot, source = effect.each
                known[slot] = self.element(source, known)
            for term in expressions(case, Term):
                self.of(term, known)

            if isinstance(effect, Fill):
                self.uses.same_unit.append((self.of(effect.target, known), self.of(effect.value, known)))
            elif isinstance(effect, Conclude):
                self._follow_conclusions(effect, known)
        return self.uses

    def _follow_conclusions(self, effect: Conclude[Term], known: Known) -> None:
        for conclusion in effect.conclusions:
            declared = self._schema.conclusions[conclusion.name]
            if value_set := self._sets.of(conclusion.name, declared.words):
                self.uses.expected.append((self.of(conclusion.value, known), value_set))

    def follow_definition(self, name: str) -> Uses:
        """Return the uses in a definition, whatever its arguments are."""
        definition = self._checker.definitions.get(name)
        if definition is None:
            return self.uses

        result = self.of_definition(definition, [FlowValue() for _ in definition.slots])
        if value_set := self._sets.of(name):
            # If the definition has a declared set, even its fallbacks must be in it.
            texts = tuple(replace(written, is_fallback=False) for written in result.all_texts())
            self.uses.expected.append((FlowValue(texts), value_set))
        return self.uses

    def unknown(self) -> FlowValue:
        """Return a new value, because values are told apart by their identity."""
        return FlowValue()

    def folded(self, term: Term, parts: list[FlowValue]) -> FlowValue:
        """Return the value of ``sum of``, ``list of`` and the like: that of their elements."""
        if term.data != "map":
            return parts[0]
        if term.type == QUANTITIES:
            keys, amounts = parts[0], parts[1]
            return replace(amounts, map_keys=keys, resource=None)  # the key of a later lookup tells the resource
        return FlowValue()

    def element(self, source: Term, known: Known) -> FlowValue:
        """Return the variable of a loop."""
        value = self.of(source, known)
        if value.origins and all(origin.is_literal for origin in value.origins):
            return replace(value, is_choice=source.operation == "list")
        return value

    def _visit_operands(self, term: Term, known: Known) -> list[FlowValue]:
        return [self.of(subterm, known) for subterm in term.parts]

    def _read_resource(self, resource_list: FlowValue, key: FlowValue) -> FlowValue:
        """Record that a key must name a resource, and return the amount under it."""
        if resource_list.map_keys is not None and resource_list.map_keys.declared_set is not None:
            self.uses.expected.append((key, resource_list.map_keys.declared_set))
        self.uses.expected.append((key, self._sets.resources))

        amounts = resource_list.amounts
        if key.is_literal:
            resource = key.texts[0].text
            amounts = tuple(amount for amount in amounts if not amount.when or resource in amount.when)
        return FlowValue(amounts=amounts, unit=resource_list.unit, resource=key)

    # TermWalker calls the following methods by the operation of a term.

    def _constant(self, term: Term, _: Known) -> FlowValue:
        if term.tree.form == "number" and term.type in (QUANTITY, INT64, EXACT):
            amounts = _parse_amounts([WrittenText(term.tree.word, term.tree.place)])
            return FlowValue(amounts=tuple(replace(amount, type=term.type) for amount in amounts))
        if term.type == QUANTITY and term.data is not None:
            written = term.tree.word if term.tree.form == "quantity" else term.data.text
            return FlowValue(amounts=(WrittenAmount(term.data, written, term.tree.place),))
        if term.type == TEXT and term.data:
            return FlowValue(texts=(WrittenText(term.data, term.tree.place),))
        return FlowValue()

    def _input(self, term: Term, _: Known) -> FlowValue:
        sections = {"input": self._schema.inputs, "notes": self._schema.notes, "conclusions": self._schema.conclusions}
        declared = sections[term.operation][term.data]
        return _make_declared_value(term.type, self._sets.of(term.data, declared.words), declared.unit)

    _notes = _conclusions = _input

    def _field(self, term: Term, known: Known) -> FlowValue:
        self.of(term.parts[0], known)
        kind, name = term.data
        declared = self._schema.kinds[kind].fields[name]
        word = f"{kind}.{name}"
        is_size = f"{kind}.{field_as_written(name)}" in _SIZES
        unit = self._sets.unit("memory") if is_size else declared.unit
        return _make_declared_value(declared.type, self._sets.of(word, declared.words), unit)

    def _index(self, term: Term, known: Known) -> FlowValue:
        owner, key = self._visit_operands(term, known)
        if term.parts[0].type == QUANTITIES:
            return self._read_resource(owner, key)
        return FlowValue(declared_set=owner.declared_set, unit=owner.unit)

    def _target(self, term: Term, known: Known) -> FlowValue:
        whole_field = self._field(term, known)
        if len(term.parts) == 1:
            return whole_field
        if whole_field.map_keys:
            return self._read_resource(whole_field, self.of(term.parts[1], known))
        return FlowValue()

    def _keys(self, term: Term, known: Known) -> FlowValue:
        all_keys = [value.map_keys for value in self._visit_operands(term, known)]
        written_keys = tuple(keys for keys in all_keys if keys is not None and keys.declared_set is None)
        are_resources = all(subterm.type == QUANTITIES for subterm in term.parts)
        return FlowValue(declared_set=self._sets.resources if are_resources else None, origins=written_keys)

    def _list(self, term: Term, known: Known) -> FlowValue:
        if term.tree.form == "keys":  # the checker turns `keys of TABLE` into a list
            table = self._checker.tables.get(term.tree.parts[0].word)
            if table is not None:
                return _read_table_keys(table, 0)
        return _merge(self._visit_operands(term, known))

    def _otherwise(self, term: Term, known: Known) -> FlowValue:
        preferred, fallback = self._visit_operands(term, known)
        self.uses.same_unit.append((preferred, fallback))
        merged = _merge([preferred, _mark_as_fallback(fallback)])
        fallback_texts = [written.text for written in fallback.all_texts()]
        if preferred.declared_set is None or not fallback_texts:
            return replace(merged, declared_set=preferred.declared_set)

        # After `x otherwise "none"`, it is right to compare with "none" too. The wider set stands for both origins.
        wider_set = replace(preferred.declared_set, members=(*preferred.declared_set.members, *fallback_texts))
        return replace(merged, declared_set=wider_set, origins=())

    def _if(self, term: Term, known: Known) -> FlowValue:
        condition = term.parts[0]
        _, first, second = self._visit_operands(term, known)
        if term.tree.api_field:  # the checker has added it to a path, and its second branch is absent
            return first
        if condition.operation == "compare" and condition.data == "=":
            first, second = _label_branches(condition, if_equal=first, if_unequal=second)
        elif condition.operation == "compare" and condition.data == "!=":
            first, second = _label_branches(condition, if_equal=second, if_unequal=first)

        is_choice = all(branch.is_choice or branch.is_literal for branch in (first, second))
        unit = first.unit if first.unit == second.unit else ""
        merged = _merge([_mark_as_fallback(first), _mark_as_fallback(second)])
        # The branches may be amounts of different resources, so the result has no single one.
        return replace(merged, is_choice=is_choice, unit=unit, resource=None)

    def _binary(self, term: Term, known: Known) -> FlowValue:
        left, right = self._visit_operands(term, known)
        if term.type == TEXT:
            return FlowValue()
        if term.data in ("+", "-"):
            self.uses.same_unit.append((left, right))
            return _merge([left, right])
        may_convert = term.data == "/" and all(divisor.amount.exact >= _SMALLEST_PREFIX for divisor in right.amounts)
        if term.type == QUANTITY and not may_convert:  # a multiple or a fraction keeps its unit
            return FlowValue(unit=left.unit, resource=left.resource)
        return FlowValue()

    def _compare(self, term: Term, known: Known) -> FlowValue:
        left, right = self._visit_operands(term, known)
        left_type, right_type = (subterm.type for subterm in term.parts)
        if left_type != TEXT:
            self.uses.same_unit.append((left, right))
        elif right_type == QUANTITIES:  # as in `"cpu" in container.limits`
            self._read_resource(right, left)
        elif right_type.entry is None:  # nothing is known about the keys of other maps
            self.uses.compared.append((left, right))
        return FlowValue()

    def _call(self, term: Term, known: Known) -> FlowValue:
        function = term.data
        arguments = self._visit_operands(term, known)
        if function in _BY_RESOURCES:
            self.uses.expected.append((arguments[1], self._sets.resources))
            return arguments[0]
        if function == "quantity":
            return FlowValue(amounts=_parse_amounts(arguments[0].all_texts()))

        unit_rule = FUNCTIONS[function].counts
        if unit_rule == "both":  # both arguments and the result have one unit
            self.uses.same_unit.append((arguments[0], arguments[1]))
            return _merge(arguments)
        if unit_rule in ("same", "whole") or function in _SAME_TEXTS:
            return arguments[0]
        return FlowValue()

    def _apply(self, term: Term, known: Known) -> FlowValue:
        name = term.data
        arguments = self._visit_operands(term, known)
        # What is known about a field follows from its declaration, so it does not matter which fact is passed.
        relevant_arguments = [
            value for value, subterm in zip(arguments, term.parts, strict=True) if not subterm.type.kind
        ]
        key = (name, *relevant_arguments)
        if key not in self._definition_results:
            result = self.of_definition(self._checker.definitions[name], arguments)
            if value_set := self._sets.of(name):
                result = _make_declared_value(term.type, value_set, result.unit)
            self._definition_results[key] = result
        return self._definition_results[key]

    def _lookup(self, term: Term, known: Known) -> FlowValue:
        table = self._checker.tables[term.data]
        for index, key in enumerate(term.parts):
            table_keys = _read_table_keys(table, index, self._checker.fixed_keys)
            self.uses.compared.append((self.of(key, known), table_keys))

        value = _read_cells(table, _select_cells(table, term))
        if value.map_keys is not None:
            self.uses.expected.append((value.map_keys, self._sets.resources))
        return replace(value, cells=Cells(table.name))


def _make_declared_value(type_: Type, value_set: ValueSet | None, unit: str) -> FlowValue:
    """Return what a declaration says about a value. The set of a resource list is that of its keys."""
    if type_ == QUANTITIES:
        return FlowValue(unit=unit, map_keys=FlowValue(declared_set=value_set))
    return FlowValue(declared_set=value_set, unit=unit)


def _merge(values: list[FlowValue]) -> FlowValue:
    """Return a value that is one of several."""
    return FlowValue(
        origins=tuple(values),
        amounts=tuple(dict.fromkeys(amount for value in values for amount in value.amounts)),
        unit=next((value.unit for value in values if value.unit), ""),
        resource=next((value.resource for value in values if value.resource), None),
    )


def _mark_as_fallback(value: FlowValue) -> FlowValue:
    """Return a literal text as a fallback, and any other value as it is."""
    if not value.texts or value.cells:
        return value
    return replace(value, texts=tuple(replace(written, is_fallback=True) for written in value.texts))


def _label_branches(comparison: Term, *, if_equal: FlowValue, if_unequal: FlowValue) -> tuple[FlowValue, FlowValue]:
    """Note on the amounts of both branches which text selects them, as in ``if resource = "cpu" then 2 else 1Gi``."""
    texts = tuple(
        operand.data for operand in comparison.parts if operand.operation == "constant" and operand.type == TEXT
    )
    selected = tuple(replace(amount, when=amount.when + texts) for amount in if_equal.amounts)
    excluded = tuple(replace(amount, unless=amount.unless + texts) for amount in if_unequal.amounts)
    return replace(if_equal, amounts=selected), replace(if_unequal, amounts=excluded)


def _read_table_keys(table: Table, index: int, fixed_keys: Iterable[tuple[str, str]] = ()) -> FlowValue:
    """Return one key of every row. A key that a rule names itself, such as "default", may be meant as a fallback."""
    table_name = table.name.partition(".")[0]  # without the column
    named_by_rules = {text for name, text in fixed_keys if name == table_name}
    keys_by_place = {keys[index].place: keys[index].value for keys, _ in table.cells() if keys}
    texts = [
        WrittenText(key, place, is_fallback=key in named_by_rules, row_keys=()) for place, key in keys_by_place.items()
    ]
    return FlowValue(tuple(texts), cells=Cells(table_name, index))


def _select_cells(table: Table, lookup: Term) -> Iterator[tuple[tuple[str, ...], Node]]:
    """Yield the cells that a lookup can reach, with their keys. The cell of ``otherwise`` has none."""
    constant_keys = {index: key.data for index, key in enumerate(lookup.parts) if key.operation == "constant"}
    for key_nodes, cell in table.cells():
        keys = tuple(node.value for node in key_nodes)
        if not keys or all(keys[index] == text for index, text in constant_keys.items()):
            yield keys, cell


def _read_cells(table: Table, cells: Iterable[tuple[tuple[str, ...], Node]]) -> FlowValue:
    """Return the value that some cells of a table can give."""
    texts: list[WrittenText] = []
    resources: list[WrittenText] = []
    for keys, cell in cells:
        is_fallback = not keys and table.gives == TEXT and not table.column_name
        for item_keys, item in _list_items(keys, cell):
            if isinstance(item, Text):
                texts.append(WrittenText(item.value, item.place, is_fallback, item_keys))
        if isinstance(cell, Keys):
            resources += [WrittenText(resource.value, resource.place, row_keys=keys) for resource, _ in cell.entries]

    if table.gives == QUANTITIES:
        return FlowValue(amounts=_parse_amounts(texts), map_keys=FlowValue(tuple(resources)))
    if table.gives == QUANTITY:
        return FlowValue(amounts=_parse_amounts(texts))
    if TEXT in (table.gives, table.gives.of):
        return FlowValue(tuple(texts))
    return FlowValue()


def _list_items(keys: tuple[str, ...], cell: Node) -> list[tuple[tuple[str, ...], Node]]:
    """Return the values in a cell with their keys. In a resource list, the resource is one more key."""
    if isinstance(cell, Keys):
        return [((*keys, resource.value), amount) for resource, amount in cell.entries]
    if isinstance(cell, Sequence):
        return [(keys, item) for item in cell.items]
    return [(keys, cell)]


def _parse_amounts(texts: Iterable[WrittenText]) -> tuple[WrittenAmount, ...]:
    amounts = []
    for written in texts:
        with suppress(QuantityError):
            amounts.append(WrittenAmount(parse(written.text), written.text, written.place, when=written.row_keys or ()))
    return tuple(amounts)
