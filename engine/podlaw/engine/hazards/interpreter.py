"""Evaluates terms with abstract values, and so finds the changes of amounts that raise or lower each.

In `limit - request`, for example, the method ``_binary`` keeps the influences on `limit`, and negates those on
`request`. The result rises if the limit goes up, or the request goes down.

In `sum of limit for container in pod.containers`, a further container raises the ``length`` of the list, and
``_aggregate`` turns that into an influence that raises the sum. For `min of`, it would lower the result.

An operation or function without a case here is ``opaque``: each change counts in both directions. So a new one is safe
without a change of this file.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from fractions import Fraction
from typing import Final

from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.functions import reads_whole_facts
from podlaw.engine.checker.term_walker import TermWalker
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.functions import conjuncts
from podlaw.engine.hazards.conditions import has_upper_bounds, of_comparison, of_test
from podlaw.engine.hazards.influences import (
    Influence,
    Influences,
    Link,
    as_switches,
    both_ways,
    for_resource,
    hide_tests,
    negate,
)
from podlaw.engine.hazards.values import (
    FactPath,
    Value,
    element_of,
    merge,
    opaque,
    presence_of,
    read_field,
    rising_with,
    with_default,
)
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.field_places import field_places
from podlaw.engine.syntax.outline import ANY_RESOURCE, Move
from podlaw.engine.syntax.types import TEXT, innermost
from podlaw.engine.values.quantity import Quantity

_CONVERSIONS: Final = frozenset(("amount", "plain", "stored", "rounded", "exact", "float64"))
"""The functions that leave a number as it is."""
_ROUNDINGS: Final = frozenset(("int64", "floor", "ceiling", "roundUp", "roundDown"))
_RISING: Final = _ROUNDINGS | {"value", "milliValue", "binaryQuantity", "decimalQuantity", "milliQuantity"}
"""Other functions whose result rises with their argument."""

Variables = Mapping[str, Value]
"""The values of the variables in scope, by slot."""


class Interpreter(TermWalker[Value]):
    """Follows the amounts of an object through terms and the definitions that they use."""

    def __init__(self, tree: PolicyTree, checker: Checker) -> None:
        self._tree = tree
        self._checker = checker
        self._outputs: dict[str, Value] = {}
        """The notes and conclusions of the rules so far."""
        self._applied: dict[tuple[str, tuple[Value, ...]], Value] = {}

    def add_output(self, name: str, value: Value) -> None:
        """Let later terms read a value that a rule can give to some notes or to a conclusion."""
        self._outputs[name] = merge(self._outputs.get(name, value), value)

    def end_rule(self) -> None:
        """Forget the results of definitions, because they can read the outputs that a rule has added."""
        self._applied.clear()

    def of(self, term: Term, known: Variables) -> Value:
        """Return the value of a term, from the method ``_OPERATION`` for its operation."""
        if not hasattr(self, f"_{term.operation}"):
            return opaque(*(self.of(operand, known) for operand in term.below()))
        value = super().of(term, known)
        # A finding shows comparisons only within `and` and `or`; see `FunctionWriter.format_comparisons`.
        if term.operation in ("and", "or", "compare", "test"):
            return value
        return value._replace(influences=hide_tests(value.influences))

    def of_condition(self, term: Term | None, known: Variables) -> Influences:
        """Return the influences on a `when` or `where`, which may be missing."""
        return self.of(term, known).influences if term else frozenset()

    def unknown(self) -> Value:
        """Return a value that nothing influences."""
        return Value()

    def folded(self, term: Term, parts: list[Value]) -> Value:  # noqa: ARG002
        """Return the value of a loop that has no method of its own."""
        return opaque(*parts)

    def _operands(self, term: Term, known: Variables) -> list[Value]:
        values = []
        for operand in term.parts:  # a comprehension would take a further frame of the stack for each level
            values.append(self.of(operand, known))
        return values

    # Built-in definitions count differently from the author's own terms.

    def _is_house(self, term: Term) -> bool:
        """Whether a term can be the work of the folder's author. In a copy of the rules, any definition can."""
        return not self._tree.extends or self._tree.is_added(term.tree.place.file)

    def _as_condition(self, term: Term, influences: Iterable[Influence]) -> Value:
        """Return the value of a condition with these influences."""
        if self._is_house(term):
            return Value(influences=frozenset(influence._replace(link=Link.TESTED) for influence in influences))
        # A built-in definition only classifies amounts, as for the QoS class. It sets no bounds to stay within.
        return Value(influences=frozenset(influence for influence in influences if influence.link is Link.TESTED))

    def _as_extreme(self, term: Term, value: Value) -> Value:
        """Return a maximum or a minimum. A built-in one, such as a Pod's total, is an amount in its own right."""
        if not self._is_house(term):
            return value
        masked = frozenset(influence._replace(is_masked=True) for influence in value.influences)
        return value._replace(influences=masked)

    # Constants, facts and collections

    def _constant(self, term: Term, _: Variables) -> Value:
        if term.type == TEXT:
            return Value(constants=frozenset((term.data,)))
        if term.data is None or not term.type.numeric:
            return Value()
        number = term.data.exact if isinstance(term.data, Quantity) else Fraction(term.data)
        return Value(constants=frozenset((number,)), may_be_negative=number < 0)

    def _input(self, term: Term, _: Variables) -> Value:
        element = innermost(term.type)
        return Value(facts=frozenset([FactPath(element.name)] if element.kind else []))

    def _notes(self, term: Term, _: Variables) -> Value:
        return self._outputs.get(term.data, Value())

    _conclusions = _notes

    def _fact(self, term: Term, known: Variables) -> Value:
        _, *names = term.data
        return Value(fields=frozenset(zip(names, self._operands(term, known), strict=True)))

    def _field(self, term: Term, known: Variables) -> Value:
        kind, name = term.data
        field = self._checker.fact_schema.kinds[kind].fields[name]
        owner = self.of(term.parts[0], known)
        values = [value for field_name, value in owner.fields if field_name == name]
        values += [read_field(fact, field) for fact in owner.facts if field.path]
        # A change that selects another owner can move the field either way.
        return merge(*values, Value(influences=both_ways(owner.influences)))

    def _index(self, term: Term, known: Variables) -> Value:
        collection, key = self._operands(term, known)
        influences = [for_resource(collection.influences, resource) for resource in key.resources]
        # A change that selects another entry can move the value either way.
        choice = both_ways(key.influences | collection.length)
        return element_of(collection, term.parts[0])._replace(influences=choice.union(*influences))

    def _keys(self, term: Term, known: Variables) -> Value:
        maps = merge(*self._operands(term, known))
        return Value(length=maps.length | for_resource(presence_of(maps), ANY_RESOURCE))

    def _list(self, term: Term, known: Variables) -> Value:
        return merge(*self._operands(term, known))

    # Definitions and functions

    def _apply(self, term: Term, known: Variables) -> Value:
        arguments = tuple(self._operands(term, known))
        if (term.data, arguments) not in self._applied:
            definition = self._checker.definitions[term.data]
            result = self.of_definition(definition, arguments) if definition else opaque(*arguments)
            self._applied[term.data, arguments] = result
        return self._applied[term.data, arguments]

    def _call(self, term: Term, known: Variables) -> Value:
        arguments = self._operands(term, known)
        match term.data, arguments:
            case name, [number] if name in _CONVERSIONS:
                return number
            case name, [number] if name in _RISING:
                return rising_with(number)
            case "size", [elements]:
                return Value(influences=elements.length)
            case "larger", _:
                return self._as_extreme(term, merge(*arguments))
            case "smaller", _:
                return self._as_extreme(term, with_default(merge(*arguments)))
            case "replaced", [amounts, others]:
                return merge(amounts, with_default(others))
            case "only" | "without", [amounts, names]:
                return merge(amounts, Value(influences=both_ways(names.all_influences())))
        if reads_whole_facts(term):
            arguments += self._read_all_fields(merge(*arguments).facts)
        return opaque(*arguments)

    def _read_all_fields(self, facts: Iterable[FactPath]) -> Iterator[Value]:
        schema = self._checker.fact_schema
        kinds = {fact.kind for fact in facts}
        for declared in field_places(schema):
            kind = innermost(schema.inputs[declared.input].type).name
            if kind in kinds:
                yield read_field(FactPath(kind), replace(declared.field, path=declared.path))

    # Arithmetic and choices

    def _binary(self, term: Term, known: Variables) -> Value:
        left, right = self._operands(term, known)
        if term.type.of:
            return merge(left, right)
        if term.data == "+" and term.type != TEXT:
            return rising_with(left, right)

        inverse = right._replace(influences=negate(right.influences))
        if term.data == "-":
            return rising_with(left, inverse)._replace(may_be_negative=True)
        if term.data in ("*", "/", "div") and not left.may_be_negative and not right.may_be_negative:
            return rising_with(left, right if term.data == "*" else inverse)
        return opaque(left, right)

    def _otherwise(self, term: Term, known: Variables) -> Value:
        """In `limit otherwise 0`, adding a limit raises the value. With a default of 1Gi, it can also lower it."""
        value, default = self._operands(term, known)
        is_nothing = default.number == 0 or term.parts[1].operation == "nothing"
        falls_if_added = any(
            influence.change.move == Move.ADDED and not influence.raises for influence in value.influences
        )
        is_lowest = is_nothing and not value.may_be_negative and not falls_if_added  # not so for a missing divisor
        return merge(value if is_lowest else with_default(value), default)

    def _if(self, term: Term, known: Variables) -> Value:
        condition, *branches = self._operands(term, known)
        value = merge(*branches)
        choice = both_ways(condition.influences)  # either branch can be the higher one
        return value._replace(influences=value.influences | choice, length=value.length | choice)

    # Conditions

    def _compare(self, term: Term, known: Variables) -> Value:
        left, right = self._operands(term, known)
        return self._as_condition(term, of_comparison(term, left, right))

    def _test(self, term: Term, known: Variables) -> Value:
        (value,) = self._operands(term, known)
        return self._as_condition(term, of_test(term, value))

    def _not(self, term: Term, known: Variables) -> Value:
        return Value(influences=negate(self.of(term.parts[0], known).influences))

    def _or(self, term: Term, known: Variables) -> Value:
        """No alternative is a switch: the condition may have held before the change, because of another one."""
        influences = merge(*self._operands(term, known)).influences
        return Value(influences=frozenset(influence.with_change(is_switch=False) for influence in influences))

    def _and(self, term: Term, known: Variables) -> Value:
        """In `amount > 0 and amount < 1`, the first operand only asks whether the amount is set."""
        operands = conjuncts(term)
        values = [self.of(operand, known) for operand in operands]
        of_all = merge(*values).influences

        influences: Influences = frozenset()
        for operand, value in zip(operands, values, strict=True):
            if has_upper_bounds(value.influences, of_all) and self._is_test_for_zero(operand, known):
                influences |= as_switches(influence for influence in value.influences if influence.adds_or_removes)
            else:
                influences |= value.influences
        return Value(influences=influences)

    def _is_test_for_zero(self, term: Term, known: Variables) -> bool:
        if term.operation != "compare" or term.data not in (">", "!="):
            return False
        value, bound = self._operands(term, known)
        is_amount = all(influence.link is Link.DIRECT and not influence.is_masked for influence in value.influences)
        return is_amount and bound.number == 0

    # Loops

    def _quantifier(self, term: Term, known: Variables) -> Value:
        inner, length = self._enter_loops(term, known)
        where = self.of_condition(term.where, inner)
        match term.data:
            case "any":
                return self._as_condition(term, length | where)
            case "no":
                return self._as_condition(term, negate(length | where))
            case "every":
                return self._as_condition(term, negate(length) | where)
        # `first` or `last`
        choice = self._as_condition(term, both_ways(length | where))
        return self._as_extreme(term, merge(inner[term.loops[0].name], choice))

    def _aggregate(self, term: Term, known: Variables) -> Value:
        inner, length = self._enter_loops(term, known)
        length |= hide_tests(self.of_condition(term.where, inner))
        if term.data == "count":
            return Value(influences=length)

        element = self.of(term.parts[-1], inner)
        if term.parts[-1].optional:  # an absent element is left out
            length |= presence_of(element)
        match term.data:
            case "list":
                return element._replace(length=element.length | length)
            case "sum":
                of_further_elements = both_ways(length) if element.may_be_negative else length
                return rising_with(element, Value(influences=of_further_elements))
            case "max":
                return self._as_extreme(term, merge(element, Value(influences=length)))
            case "min":
                return self._as_extreme(term, merge(element, Value(influences=negate(length))))
        # `map of`
        influences = for_resource(element.influences, ANY_RESOURCE) | length
        return rising_with(element._replace(influences=influences))._replace(length=length)

    def _enter_loops(self, term: Term, known: Variables) -> tuple[Variables, Influences]:
        """Return the variables within the loops of a term, and what gives the loops more elements."""
        inner = dict(known)
        length: Influences = frozenset()
        for loop in term.loops:
            source = self.of(loop.source, inner)
            inner[loop.name] = element_of(source, loop.source)
            length |= source.length
            if loop.running_of is not None:
                counted = both_ways(source.length | self.of_condition(loop.running_where, inner))
                inner[loop.running] = rising_with(self.of(loop.running_of, inner), Value(influences=counted))
        return inner, length
