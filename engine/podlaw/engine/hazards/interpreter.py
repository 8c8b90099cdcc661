"""Evaluates terms with abstract values, and so finds the changes of amounts that raise or lower each.

Such a change is an *influence* on the term. A condition is raised towards true. This example follows two influences
from the inside of a condition outwards:

    when: any c in pod.containers where (c.limits["memory"] otherwise 0) > 8Gi

    term                  evaluated by      a memory limit goes up               a container is added
    pod.containers        _of_field                                              lengthens the list
    c.limits["memory"]    of_operation      raises the amount
    ... otherwise 0       of_operation      raises the amount
    ... > 8Gi             of_comparison     raises it, if it ends above 8Gi
    any c in ... where    _of_quantifier    raises it, if it ends above 8Gi      raises it

For an operation without a case, each change counts as raising and as lowering, so a new operation is safe.
A variable named ``on_X`` holds the influences on X.
"""

from collections.abc import Iterable, Mapping

from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.terms import Term, conjuncts
from podlaw.engine.hazards.conditions import of_alternatives, of_comparison
from podlaw.engine.hazards.influences import Dependence, Influence, Influences, both_ways, hidden_from_finding, negate
from podlaw.engine.hazards.operations import combine_elements, of_call, of_operation
from podlaw.engine.hazards.presence import has_upper_bounds, is_plain_amount, of_nonzero_test, of_test, presence_of
from podlaw.engine.hazards.values import FactPath, Value, element_of, merge, opaque, read_field, rising_with
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.types import innermost

Variables = Mapping[str, Value]
"""The values of the variables in scope, by slot."""


class Interpreter:
    """Follows the amounts of an object through terms and the definitions that they use."""

    def __init__(self, tree: PolicyTree, checker: Checker) -> None:
        self._tree = tree
        self._checker = checker
        self._outputs: dict[str, Value] = {}
        """The notes and conclusions of the rules so far."""
        self._definition_results: dict[tuple[str, tuple[Value, ...]], Value] = {}

    def add_output(self, name: str, value: Value) -> None:
        """Let later terms read a value that a rule can give to some notes or to a conclusion."""
        self._outputs[name] = merge(self._outputs.get(name, value), value)

    def end_rule(self) -> None:
        """Forget the results of definitions, because they can read the outputs that a rule has added."""
        self._definition_results.clear()

    def of(self, term: Term, variables: Variables) -> Value:  # noqa: C901, PLR0912 - a table of cases
        """Return the value of a term."""
        if term.operation == "and":
            return self._of_conjunction(conjuncts(term), variables)

        operands = [] if term.loops else self._operands(term, variables)  # a loop must bind its variables first
        value: Value | None
        match term.operation, term.data:
            case "or", _:
                return Value(influences=of_alternatives(operands))
            case "compare", _:
                return self._as_condition(term, of_comparison(term, *operands))
            case "test", _:
                return self._as_condition(term, of_test(term, *operands))
            case "variable", slot:
                value = variables.get(slot, Value())
            case "input", _:
                element = innermost(term.type)
                value = Value(facts=frozenset([FactPath(element.name)] if element.kind else []))
            case "notes" | "conclusions", name:
                value = self._outputs.get(name, Value())
            case "fact", (_, *field_names):
                value = Value(fields=frozenset(zip(field_names, operands, strict=True)))
            case "field", (kind, name):
                value = self._of_field(kind, name, owner=operands[0])
            case "apply", name:
                value = self._of_definition(name, tuple(operands))
            case "call", function:
                value = self._of_call(function, term, operands)
            case "quantifier", quantifier:
                value = self._of_quantifier(quantifier, term, variables)
            case "aggregate", function:
                value = self._of_aggregate(function, term, variables)
            case _:
                value = of_operation(term, operands)
        if value is None:
            return opaque(*operands)
        # A finding shows comparisons only within the first four operations; see `FunctionWriter.format_comparisons`.
        return value._replace(influences=hidden_from_finding(value.influences))

    def of_condition(self, term: Term | None, variables: Variables) -> Influences:
        """Return the influences on a `when` or `where`, which may be missing."""
        return self.of(term, variables).influences if term else frozenset()

    def _operands(self, term: Term, variables: Variables) -> list[Value]:
        values = []
        for operand in term.parts:  # a comprehension would take a further frame of the stack for each level
            values.append(self.of(operand, variables))
        return values

    # Built-in definitions count differently from the author's own terms.

    def _is_built_in(self, term: Term) -> bool:
        """Whether a term is certainly built in. In a copy of the rules, the author may have edited any definition."""
        return bool(self._tree.extends) and not self._tree.is_added(term.tree.place.file)

    def _as_condition(self, term: Term, influences: Iterable[Influence]) -> Value:
        """Return the value of a condition with these influences."""
        if self._is_built_in(term):  # it only classifies amounts, as for the QoS class, and sets no bounds
            conditional = (influence for influence in influences if influence.dependence is Dependence.CONDITIONAL)
        else:
            conditional = (influence._replace(dependence=Dependence.CONDITIONAL) for influence in influences)
        return Value(influences=frozenset(conditional))

    def _as_max_or_min(self, term: Term, value: Value) -> Value:
        if self._is_built_in(term):  # such as a Pod's total, which is an amount in its own right
            return value
        influences = frozenset(influence._replace(via_max_or_min=True) for influence in value.influences)
        return value._replace(influences=influences)

    # Fields, definitions and functions

    def _of_field(self, kind: str, name: str, owner: Value) -> Value:
        """The owner can be a fact that a rule has made, or one in an object."""
        field = self._checker.fact_schema.kinds[kind].fields[name]
        values = [value for field_name, value in owner.fields if field_name == name]
        values += [read_field(fact, field) for fact in owner.facts if field.path]
        # A change that selects another owner can move the field either way.
        choice_of_owner = Value(influences=both_ways(owner.influences))
        return merge(*values, choice_of_owner)

    def _of_definition(self, name: str, arguments: tuple[Value, ...]) -> Value:
        definition = self._checker.definitions[name]
        if (name, arguments) not in self._definition_results:
            variables = dict(zip(definition.slots, arguments, strict=True))
            for let in definition.lets:
                variables[let.slot] = self.of(let.term, variables)
            self._definition_results[name, arguments] = self.of(definition.body, variables)
        return self._definition_results[name, arguments]

    def _of_call(self, function: str, term: Term, arguments: list[Value]) -> Value:
        result = of_call(function, term, arguments, self._checker.fact_schema)
        return self._as_max_or_min(term, result) if function in ("larger", "smaller") else result

    # Conjunctions

    def _of_conjunction(self, operands: list[Term], variables: Variables) -> Value:
        """Whatever raises an operand raises the whole, with one exception.

        In `request > 0 and request < 100m`, the first operand only asks whether the request is set. A request that
        goes up from 10m to 50m must not count as worse.
        """
        values = [self.of(operand, variables) for operand in operands]
        on_any_operand = merge(*values).influences

        influences: Influences = frozenset()
        for operand, value in zip(operands, values, strict=True):
            if has_upper_bounds(value.influences, on_any_operand) and self._is_nonzero_test(operand, variables):
                influences |= of_nonzero_test(value.influences)
            else:
                influences |= value.influences
        return Value(influences=influences)

    def _is_nonzero_test(self, term: Term, variables: Variables) -> bool:
        """Whether a term is `amount > 0` or `amount != 0`."""
        if term.operation != "compare" or term.data not in (">", "!="):
            return False
        value, bound = self._operands(term, variables)
        return is_plain_amount(value.influences) and bound.number == 0

    # Loops. `on_count` holds the influences on how many elements a loop has.

    def _of_quantifier(self, quantifier: str, term: Term, variables: Variables) -> Value:
        """A further element can only make `any` true, and `no` or `every` false."""
        inner, on_count = self._enter_loops(term, variables)
        on_where = self.of_condition(term.where, inner)
        match quantifier:
            case "any":
                return self._as_condition(term, on_count | on_where)
            case "no":
                return self._as_condition(term, negate(on_count | on_where))
            case "every":
                return self._as_condition(term, negate(on_count) | on_where)
        # `first` and `last` pick one element, as a maximum does.
        element = inner[term.loops[0].name]
        choice = self._as_condition(term, both_ways(on_count | on_where))
        return self._as_max_or_min(term, merge(element, choice))

    def _of_aggregate(self, function: str, term: Term, variables: Variables) -> Value:
        """`sum of limit for c in containers` depends on each limit, and on how many there are."""
        inner, on_count = self._enter_loops(term, variables)
        on_where = self.of_condition(term.where, inner)
        on_count |= hidden_from_finding(on_where)  # a finding does not show the `where`
        if function == "count":
            return Value(influences=on_count)

        element_term = term.parts[-1]  # `map of` has a key before it
        element = self.of(element_term, inner)
        if element_term.optional:  # an absent element is left out
            on_count |= presence_of(element)
        result = combine_elements(function, element, on_count)
        return self._as_max_or_min(term, result) if function in ("max", "min") else result

    def _enter_loops(self, term: Term, variables: Variables) -> tuple[Variables, Influences]:
        """Return the variables within the loops of a term, and what gives the loops more elements."""
        inner = dict(variables)
        on_count: Influences = frozenset()
        for loop in term.loops:
            source = self.of(loop.source, inner)
            inner[loop.name] = element_of(source, loop.source)
            on_count |= source.length_influences
            if loop.running_of is not None:  # the loop keeps a running total
                on_summands = source.length_influences | self.of_condition(loop.running_where, inner)
                summand = self.of(loop.running_of, inner)
                summands = summand.influenced_by(both_ways(on_summands))  # a further one may be negative
                inner[loop.running] = rising_with(summands)
        return inner, on_count
