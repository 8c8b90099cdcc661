"""Evaluates terms with abstract values, and so finds the changes of amounts that raise or lower each.

Such a change is an *influence* on the term. This example follows two of them from the inside of a condition outwards:

    when: any c in pod.containers where (c.limits["memory"] otherwise 0) > 8Gi

    term                  method         a memory limit goes up               a container is added
    pod.containers        _field                                              lengthens the list
    c.limits["memory"]    _index         raises the amount
    ... otherwise 0       _otherwise     raises the amount
    ... > 8Gi             _compare       raises it, if it ends above 8Gi
    any c in ... where    _quantifier    raises it, if it ends above 8Gi      raises it

A condition is raised towards true. Each method gets the values of its operands, and combines them with one of these:

    merge(a, b)          the result is a or b
    rising_with(a, b)    the result is computed, and rises with both
    negate(...)          what raises the operand lowers the result
    both_ways(...)       what moves the operand can raise or lower the result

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
from podlaw.engine.checker.terms import Term, conjuncts
from podlaw.engine.hazards.conditions import as_presence_test, has_upper_bounds, is_plain_amount, of_comparison, of_test
from podlaw.engine.hazards.influences import (
    Influence,
    Influences,
    Link,
    as_masked,
    both_ways,
    for_resource,
    hide_tests,
    negate,
    without_switches,
)
from podlaw.engine.hazards.values import (
    FactPath,
    Value,
    element_of,
    is_lowest_when_absent,
    merge,
    opaque,
    presence_of,
    read_field,
    rising_with,
    with_any_fallback,
)
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.field_paths import list_field_paths
from podlaw.engine.syntax.outline import ANY_RESOURCE
from podlaw.engine.syntax.types import TEXT, innermost
from podlaw.engine.values.quantity import Quantity

_CONVERSIONS: Final = frozenset(("amount", "plain", "stored", "rounded", "exact", "float64"))
"""The functions that leave a number as it is."""
_ROUNDINGS: Final = frozenset(("int64", "floor", "ceiling", "roundUp", "roundDown"))
_RISING: Final = _ROUNDINGS | {"value", "milliValue", "binaryQuantity", "decimalQuantity", "milliQuantity"}
"""Other functions whose result rises with their argument."""

_SHOWN_IN_FINDINGS: Final = frozenset(("and", "or", "compare", "test"))
"""A finding shows the numbers of a comparison only within these; see ``FunctionWriter.format_comparisons``."""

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
        if term.operation in _SHOWN_IN_FINDINGS:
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

    def _is_by_author(self, term: Term) -> bool:
        """Whether a term can be the work of the folder's author. In a copy of the rules, any definition can."""
        return not self._tree.extends or self._tree.is_added(term.tree.place.file)

    def _as_condition(self, term: Term, influences: Iterable[Influence]) -> Value:
        """Return the value of a condition with these influences."""
        if self._is_by_author(term):
            return Value(influences=frozenset(influence._replace(link=Link.TESTED) for influence in influences))
        # A built-in definition only classifies amounts, as for the QoS class. It sets no bounds to stay within.
        return Value(influences=frozenset(influence for influence in influences if influence.link is Link.TESTED))

    def _as_extreme(self, term: Term, value: Value) -> Value:
        """Return a maximum or a minimum. It *masks* changes: 9Gi can become 10Gi unseen beside a limit of 12Gi."""
        if self._is_by_author(term):
            return value._replace(influences=as_masked(value.influences))
        return value  # a built-in one, such as a Pod's total, is an amount in its own right

    # Constants, facts and collections

    def _constant(self, term: Term, _: Variables) -> Value:
        constant = term.data
        if term.type == TEXT:
            return Value(constants=frozenset((constant,)))
        if constant is None or not term.type.numeric:
            return Value()
        number = constant.exact if isinstance(constant, Quantity) else Fraction(constant)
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
        (owner,) = self._operands(term, known)
        values = [value for field_name, value in owner.fields if field_name == name]
        values += [read_field(fact, field) for fact in owner.facts if field.path]
        # A change that selects another owner can move the field either way.
        return merge(*values, Value(influences=both_ways(owner.influences)))

    def _index(self, term: Term, known: Variables) -> Value:
        collection, key = self._operands(term, known)
        influences = [for_resource(collection.influences, resource) for resource in key.resources]
        # A change that selects another entry can move the value either way.
        choice = both_ways(key.influences | collection.length_influences)
        return element_of(collection, term.parts[0])._replace(influences=choice.union(*influences))

    def _keys(self, term: Term, known: Variables) -> Value:
        """`keys of limits` gets longer if a limit of any resource is added."""
        maps = merge(*self._operands(term, known))
        return Value(length_influences=maps.length_influences | for_resource(presence_of(maps), ANY_RESOURCE))

    def _list(self, term: Term, known: Variables) -> Value:
        return merge(*self._operands(term, known))

    # Definitions and functions

    def _apply(self, term: Term, known: Variables) -> Value:
        name = term.data
        arguments = tuple(self._operands(term, known))
        if (name, arguments) not in self._applied:
            definition = self._checker.definitions[name]
            result = self.of_definition(definition, arguments) if definition else opaque(*arguments)
            self._applied[name, arguments] = result
        return self._applied[name, arguments]

    def _call(self, term: Term, known: Variables) -> Value:
        arguments = self._operands(term, known)
        match term.data, arguments:
            case name, [number] if name in _CONVERSIONS:
                return number
            case name, [number] if name in _RISING:
                return rising_with(number)
            case "size", [elements]:
                return Value(influences=elements.length_influences)
            case "larger", _:
                return self._as_extreme(term, merge(*arguments))
            case "smaller", _:
                return self._as_extreme(term, with_any_fallback(merge(*arguments)))
            case "replaced", [amounts, others]:
                return merge(amounts, with_any_fallback(others))
            case "only" | "without", [amounts, names]:
                return amounts.influenced_by(both_ways(names.all_influences()))
        if reads_whole_facts(term):
            arguments += self._read_all_fields(merge(*arguments).facts)
        return opaque(*arguments)

    def _read_all_fields(self, facts: Iterable[FactPath]) -> Iterator[Value]:
        """Yield the value of each field in the objects that the facts belong to."""
        schema = self._checker.fact_schema
        kinds = {fact.kind for fact in facts}
        for declared in list_field_paths(schema):
            kind = innermost(schema.inputs[declared.input].type).name
            if kind in kinds:
                yield read_field(FactPath(kind), replace(declared.field, path=declared.path))

    # Arithmetic and choices

    def _binary(self, term: Term, known: Variables) -> Value:
        operator = term.data
        left, right = self._operands(term, known)
        if term.type.of:  # two lists are joined
            return merge(left, right)
        if operator == "+" and term.type != TEXT:
            return rising_with(left, right)

        inverse = right._replace(influences=negate(right.influences))
        if operator == "-":
            return rising_with(left, inverse)._replace(may_be_negative=True)
        if operator in ("*", "/", "div") and not left.may_be_negative and not right.may_be_negative:
            return rising_with(left, right if operator == "*" else inverse)
        return opaque(left, right)

    def _otherwise(self, term: Term, known: Variables) -> Value:
        """In `limit otherwise 0`, adding a limit raises the value. With a default of 1Gi, it can also lower it."""
        value, default = self._operands(term, known)
        _, default_term = term.parts
        defaults_to_zero = default.number == 0 or default_term.operation == "nothing"  # `{}`
        if defaults_to_zero and is_lowest_when_absent(value):
            return merge(value, default)
        return merge(with_any_fallback(value), default)

    def _if(self, term: Term, known: Variables) -> Value:
        condition, *branches = self._operands(term, known)
        value = merge(*branches)
        choice = both_ways(condition.influences)  # either branch can be the higher one
        return value._replace(influences=value.influences | choice, length_influences=value.length_influences | choice)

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
        """`request is absent` is a *switch*: if it held before a change, nothing has become worse.

        Within `or` it is none, because the condition may have held for another alternative.
        """
        alternatives = merge(*self._operands(term, known))
        return Value(influences=without_switches(alternatives.influences))

    def _and(self, term: Term, known: Variables) -> Value:
        """Whatever raises an operand raises the whole, with one exception.

        In `request > 0 and request < 100m`, the first operand only asks whether the request is set. A request that
        goes up from 10m to 50m must not count as worse.
        """
        operands = conjuncts(term)
        values = [self.of(operand, known) for operand in operands]
        on_any_operand = merge(*values).influences

        influences: Influences = frozenset()
        for operand, value in zip(operands, values, strict=True):
            if has_upper_bounds(value.influences, on_any_operand) and self._is_nonzero_test(operand, known):
                influences |= as_presence_test(value.influences)
            else:
                influences |= value.influences
        return Value(influences=influences)

    def _is_nonzero_test(self, term: Term, known: Variables) -> bool:
        """Whether a term is `amount > 0` or `amount != 0`."""
        if term.operation != "compare" or term.data not in (">", "!="):
            return False
        value, bound = self._operands(term, known)
        return is_plain_amount(value.influences) and bound.number == 0

    # Loops. `on_count` holds the influences on how many elements a loop has.

    def _quantifier(self, term: Term, known: Variables) -> Value:
        """A further element can only make `any` true, and `no` or `every` false."""
        quantifier = term.data
        inner, on_count = self._enter_loops(term, known)
        on_where = self.of_condition(term.where, inner)
        match quantifier:
            case "any":
                return self._as_condition(term, on_count | on_where)
            case "no":
                return self._as_condition(term, negate(on_count | on_where))
            case "every":
                return self._as_condition(term, negate(on_count) | on_where)
        # `first` and `last` pick one element, and so mask the others as a maximum does.
        element = inner[term.loops[0].name]
        choice = self._as_condition(term, both_ways(on_count | on_where))
        return self._as_extreme(term, merge(element, choice))

    def _aggregate(self, term: Term, known: Variables) -> Value:
        """`sum of limit for c in containers` depends on each limit, and on how many there are."""
        function = term.data
        inner, on_count = self._enter_loops(term, known)
        on_count |= hide_tests(self.of_condition(term.where, inner))  # a finding does not show the `where`
        if function == "count":
            return Value(influences=on_count)

        element_term = term.parts[-1]  # `map of` has a key before it
        element = self.of(element_term, inner)
        if element_term.optional:  # an absent element is left out
            on_count |= presence_of(element)
        result = _combine_elements(function, element, on_count)
        return self._as_extreme(term, result) if function in ("max", "min") else result

    def _enter_loops(self, term: Term, known: Variables) -> tuple[Variables, Influences]:
        """Return the variables within the loops of a term, and what gives the loops more elements."""
        inner = dict(known)
        on_count: Influences = frozenset()
        for loop in term.loops:
            source = self.of(loop.source, inner)
            inner[loop.name] = element_of(source, loop.source)
            on_count |= source.length_influences
            if loop.running_of is not None:  # the loop keeps a running total
                on_summands = source.length_influences | self.of_condition(loop.running_where, inner)
                summand = self.of(loop.running_of, inner)
                inner[loop.running] = rising_with(summand.influenced_by(both_ways(on_summands)))
        return inner, on_count


def _combine_elements(function: str, element: Value, on_count: Influences) -> Value:
    """Return the value of an aggregate. A further element raises a sum or a maximum, and lowers a minimum."""
    match function:
        case "list":
            return element._replace(length_influences=element.length_influences | on_count)
        case "sum" if element.may_be_negative:
            return rising_with(element.influenced_by(both_ways(on_count)))
        case "sum":
            return rising_with(element.influenced_by(on_count))
        case "max":
            return element.influenced_by(on_count)
        case "min":
            return element.influenced_by(negate(on_count))
    # `map of` can store an element under any resource.
    on_entries = for_resource(element.influences, ANY_RESOURCE) | on_count
    return rising_with(element._replace(influences=on_entries, length_influences=on_count))
