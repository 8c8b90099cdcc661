"""Finds out from the text of house rules which changes of amounts can make a violation worse.

    when: any container in pod.containers where (container.limits["memory"] otherwise 0) > 8Gi

Each term gets its *influences*: the changes that raise or lower its value. A condition rises if it becomes true, or
holds by a wider margin. A memory limit that goes up raises the index; it raises the comparison too, but only if it ends
above 8Gi. Whatever raises the condition of a denial is a hazard.

A worked example follows one change, a memory limit that goes up, from the inside of this condition outwards:

    when: ((max of (container.limits["memory"] otherwise 0) for container in pod.containers) otherwise 0) > 8Gi

1. ``container.limits["memory"]`` is the amount itself, so the influence raises it and ``is_direct``.
2. ``max of`` sets ``is_masked``: if a limit goes from 9Gi to 10Gi beside one of 12Gi, the maximum stays as it is.
3. ``> 8Gi`` gives a direct influence that bound, so a rise from 1Gi to 2Gi is harmless. A masked influence gets no
   ``comparison``, because the figures in the finding would not show that the step to 10Gi is worse.
4. The value is now a condition, so ``is_tested`` replaces ``is_direct``, and no outer term can set another bound.

The hazard is "a memory limit goes up, and ends above 8Gi".

What this module does not understand counts in both directions, so a new operation or function is safe without a change.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from fractions import Fraction
from typing import Final, NamedTuple

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.dependencies import in_order, words_in
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.functions import reads_whole_facts
from podlaw.engine.checker.reachability import OPPOSITES
from podlaw.engine.checker.term_walker import TermWalker
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.functions import conjuncts
from podlaw.engine.compiler import lower_needed
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Conclude, Deny, fact_left, names_left
from podlaw.engine.syntax.expression_tree import expressions
from podlaw.engine.syntax.facts import Field
from podlaw.engine.syntax.field_places import field_places
from podlaw.engine.syntax.outline import ANY_RESOURCE, Hazard, Move
from podlaw.engine.syntax.rule_tree import Case, Rule
from podlaw.engine.syntax.types import QUANTITIES, TEXT, innermost
from podlaw.engine.values.quantity import Quantity

_SAME_RESOURCE: Final = "="
"""In a resource list, each entry depends on the amount of its own resource."""

_PRESENCE: Final = (Move.ADDED, Move.REMOVED)
_MIRRORED: Final = {"<": ">", "<=": ">=", ">": "<", ">=": "<=", "=": "=", "!=": "!="}

_CONVERSIONS: Final = frozenset(("amount", "plain", "stored", "rounded", "exact", "float64"))
"""The functions that leave a number as it is."""
_ROUNDINGS: Final = frozenset(("int64", "floor", "ceiling", "roundUp", "roundDown"))
_RISING: Final = _ROUNDINGS | {"value", "milliValue", "binaryQuantity", "decimalQuantity", "milliQuantity"}
"""Other functions whose result rises with their argument."""


class _Influence(NamedTuple):
    """A change, and whether it raises or lowers the value of a term."""

    change: Hazard
    raises: bool
    is_direct: bool = False
    """Whether the value is the amount itself."""
    is_masked: bool = False
    """Whether the value can stay as it is, like the maximum of several amounts."""
    is_tested: bool = False
    """Whether the change reaches the value through a condition."""


_Influences = frozenset[_Influence]


class _Place(NamedTuple):
    """Where a fact is in an object; see :class:`Hazard`."""

    kind: str
    path: tuple[str, ...] = ()
    row: str = ""


class _Value(NamedTuple):
    """What is known about the value of a term. For a list, all but ``members`` is about its elements."""

    influences: _Influences = frozenset()
    members: _Influences = frozenset()
    """What makes a list longer or shorter."""
    places: frozenset[_Place] = frozenset()
    fields: frozenset[tuple[str, "_Value"]] = frozenset()
    """The fields of a fact that a rule has made."""
    constants: frozenset[str | Fraction | None] = frozenset((None,))
    """The texts or numbers that it can be; None stands for any."""
    may_be_negative: bool = False

    @property
    def number(self) -> Fraction | None:
        """The number, if it is always the same one."""
        first, *others = self.constants
        return first if isinstance(first, Fraction) and not others else None

    def all_influences(self) -> _Influences:
        """Return whatever can change anything about the value."""
        return self.influences.union(self.members, *(value.all_influences() for _, value in self.fields))


_Known = Mapping[str, _Value]


def find_hazards(tree: PolicyTree, minor: str) -> dict[str, tuple[Hazard, ...]]:
    """Return the hazards of each house rule that judges new objects, by the name of its findings."""
    operation = tree.policy.operations[0]
    lowered = lower_needed(tree.with_rules(_select_rules(tree, minor, operation)), minor, None, operation)
    walker = _Walker(tree, lowered.checker)

    hazards: dict[str, tuple[Hazard, ...]] = {}
    for rule in lowered.rules:
        walker.note_results(rule)
        if tree.is_house(rule.rule):
            name = rule.rule.finding(rule.rule_set.name)
            hazards[name] = (*hazards.get(name, ()), *sorted(set(walker.list_hazards(rule)), key=repr))
    return hazards


def _select_rules(tree: PolicyTree, minor: str, operation: str) -> list[Rule]:
    """Return the house rules, and the rules whose notes and conclusions they read."""
    definitions = tree.definitions(minor)
    rules = [source.rule for source in tree.sources(minor, None, operation)]
    selected: list[Rule] = []
    words: set[str] = set()
    while True:
        needed = [rule for rule in rules if tree.is_house(rule) or _leaves_any(rule, words)]
        if len(needed) == len(selected):
            return selected
        selected = needed
        words = words_in(*selected)
        words |= words_in(*(definitions[name].trees for name in in_order(definitions, words)))


def _leaves_any(rule: Rule, names: set[str]) -> bool:
    return any(names_left(case.effect) & names for case in rule.cases)


class _Walker(TermWalker[_Value]):
    """Follows the amounts of an object through rules and the definitions that they use."""

    def __init__(self, tree: PolicyTree, checker: Checker) -> None:
        self._tree = tree
        self._checker = checker
        self._results: dict[str, _Value] = {}
        """The notes and conclusions of the rules so far."""
        self._applied: dict[tuple[str, tuple[_Value, ...]], _Value] = {}

    def list_hazards(self, rule: CheckedRule) -> Iterator[Hazard]:
        """Yield what raises the conditions under which a rule denies."""
        known, of_rows = self._bind(rule, marks_rows=True)
        # A finding shows none of the conditions for its row, but a row that is new is seen as such.
        of_rows = _unshown(one for one in of_rows if one.is_tested and not one.change.is_switch)

        denials = [case for case in rule.cases if isinstance(case.effect, Deny) and case.effect.kind == "deny"]
        for case in denials:
            influences = of_rows | self._of_condition(case.when, known)
            influences |= _unshown(_negated(self._of_exemptions(rule, case, denials, known)))
            if isinstance(case.effect, Deny) and case.effect.each:
                influences |= _unshown(self.of(case.effect.each[1], known).members)
            influences = _for_resource(influences, ANY_RESOURCE)
            yield from (replace(one.change, case=case.number) for one in influences if one.raises)

    def _of_exemptions(
        self, rule: CheckedRule, denial: Case[Term], denials: Sequence[Case[Term]], known: _Known
    ) -> Iterator[_Influence]:
        """Yield the influences on the earlier cases that do not deny, such as those of ``except``.

        Such a case can repeat the condition of a denial, which is not what exempts from it.
        """
        repeated = [part.tree for case in denials if case.when for part in conjuncts(case.when)]
        for case in rule.cases:
            if case.when and case.number < denial.number and case not in denials:
                for part in conjuncts(case.when):
                    if part.tree not in repeated:
                        yield from self.of(part, known).influences

    def note_results(self, rule: CheckedRule) -> None:
        """Keep what is known about the notes and conclusions of a rule, for later rules."""
        if not any(names_left(case.effect) for case in rule.cases):
            return
        known, conditions = self._bind(rule, marks_rows=False)
        for case in rule.cases:
            own_condition = self._of_condition(case.when, known)
            members = _unshown(conditions | own_condition)
            for name in names_left(case.effect):
                result = self._result_of(case, name, members, known)
                self._results[name] = _merged(self._results.get(name, result), result)
            conditions |= _negated(own_condition)
        self._applied.clear()  # definitions can read these results

    def _result_of(self, case: Case[Term], name: str, members: _Influences, known: _Known) -> _Value:
        if fact := fact_left(case.effect):
            fields = frozenset((field.name, self.of(field.value, known)) for field in fact.fields)
            return _Value(members=members, fields=fields)

        if isinstance(case.effect, Conclude):
            own = [conclusion for conclusion in case.effect.conclusions if conclusion.name == name]
            if len(own) == 1 and own[0].key is None:
                return _merged(self.of(own[0].value, known), _Value(_both_ways(members)))
        parts = [self.of(term, known) for term in expressions(case.effect, Term)]
        return _opaque(*parts, _Value(members))

    def _bind(self, rule: CheckedRule, *, marks_rows: bool) -> tuple[_Known, _Influences]:
        """Return the variables of a rule, and what gives it more rows."""
        known: dict[str, _Value] = {}
        of_rows: _Influences = frozenset()
        for binding in rule.shape.bindings:
            source = self.of(binding.source, known)
            known[binding.slot] = _element_of(source, binding.source)
            if marks_rows and self._has_names(binding.source):
                places = frozenset(place._replace(row=binding.name) for place in source.places)
                known[binding.slot] = known[binding.slot]._replace(places=places)
            of_rows |= source.members | self._of_condition(binding.where, known)
        for let in rule.lets:
            known[let.slot] = self.of(let.term, known)
        return known, of_rows

    def _has_names(self, source: Term) -> bool:
        """Whether the elements of a list are facts with a key ``name``."""
        element = innermost(source.type)
        name = self._checker.fact_schema.kinds[element.name].fields.get("name") if element.kind else None
        return name is not None and name.path == ("name",)

    def _of_condition(self, term: Term | None, known: _Known) -> _Influences:
        return self.of(term, known).influences if term else frozenset()

    def _is_house(self, term: Term) -> bool:
        """Whether a term can be the work of the folder's author. In a copy of the rules, any definition can."""
        return not self._tree.extends or self._tree.is_added(term.tree.place.file)

    def _tested(self, term: Term, influences: Iterable[_Influence]) -> _Value:
        """Return the value of a condition about some values.

        A shipped definition only classifies amounts, as for the QoS class. Its conditions are no bounds to stay within.
        """
        counted = (one for one in influences if one.is_tested or self._is_house(term))
        return _Value(frozenset(one._replace(is_tested=True, is_direct=False) for one in counted))

    def unknown(self) -> _Value:
        return _Value()

    def folded(self, term: Term, parts: list[_Value]) -> _Value:  # noqa: ARG002
        return _opaque(*parts)

    def of(self, term: Term, known: _Known) -> _Value:
        if not hasattr(self, f"_{term.operation}"):
            return _opaque(*(self.of(part, known) for part in term.below()))
        value = super().of(term, known)
        if term.operation in ("and", "or", "compare", "test"):
            return value
        return value._replace(influences=_unshown(value.influences))  # as in `comparisons` of codegen/functions.py

    # `of` calls one of these methods, by the operation of the term.

    def _constant(self, term: Term, _: _Known) -> _Value:
        if term.type == TEXT:
            return _Value(constants=frozenset((term.data,)))
        if term.data is None or not term.type.numeric:
            return _Value()
        number = term.data.exact if isinstance(term.data, Quantity) else Fraction(term.data)
        return _Value(constants=frozenset((number,)), may_be_negative=number < 0)

    def _input(self, term: Term, _: _Known) -> _Value:
        element = innermost(term.type)
        return _Value(places=frozenset([_Place(element.name)] if element.kind else []))

    def _notes(self, term: Term, _: _Known) -> _Value:
        return self._results.get(term.data, _Value())

    _conclusions = _notes

    def _fact(self, term: Term, known: _Known) -> _Value:
        _, *names = term.data
        return _Value(fields=frozenset(zip(names, (self.of(part, known) for part in term.parts), strict=True)))

    def _field(self, term: Term, known: _Known) -> _Value:
        kind, name = term.data
        field = self._checker.fact_schema.kinds[kind].fields[name]
        owner = self.of(term.parts[0], known)
        values = [value for field_name, value in owner.fields if field_name == name]
        values += [_read_field(place, field) for place in owner.places if field.path]
        return _merged(*values, _Value(_both_ways(owner.influences)))

    def _index(self, term: Term, known: _Known) -> _Value:
        collection, key = (self.of(part, known) for part in term.parts)
        resources = [text if isinstance(text, str) else ANY_RESOURCE for text in key.constants]
        influences = [_for_resource(collection.influences, resource) for resource in resources]
        choice = _both_ways(key.influences | collection.members)
        return _element_of(collection, term.parts[0])._replace(influences=choice.union(*influences))

    def _keys(self, term: Term, known: _Known) -> _Value:
        maps = _merged(*(self.of(part, known) for part in term.parts))
        return _Value(members=maps.members | _for_resource(_presence_of(maps), ANY_RESOURCE))

    def _list(self, term: Term, known: _Known) -> _Value:
        return _merged(*(self.of(part, known) for part in term.parts))

    def _apply(self, term: Term, known: _Known) -> _Value:
        arguments = tuple(self.of(part, known) for part in term.parts)
        if (term.data, arguments) not in self._applied:
            definition = self._checker.definitions[term.data]
            result = self.of_definition(definition, arguments) if definition else _opaque(*arguments)
            self._applied[term.data, arguments] = result
        return self._applied[term.data, arguments]

    def _call(self, term: Term, known: _Known) -> _Value:
        arguments = [self.of(part, known) for part in term.parts]
        match term.data, arguments:
            case name, [number] if name in _CONVERSIONS:
                return number
            case name, [number] if name in _RISING:
                return _computed(number)
            case "size", [elements]:
                return _Value(elements.members)
            case "larger", _:
                return self._extreme(term, _merged(*arguments))
            case "smaller", _:
                return self._extreme(term, _with_default(_merged(*arguments)))
            case "replaced", [amounts, others]:
                return _merged(amounts, _with_default(others))
            case "only" | "without", [amounts, names]:
                return _merged(amounts, _Value(_both_ways(names.all_influences())))
        if reads_whole_facts(term):
            arguments += self._read_all_fields(_merged(*arguments).places)
        return _opaque(*arguments)

    def _read_all_fields(self, places: Iterable[_Place]) -> Iterator[_Value]:
        schema = self._checker.fact_schema
        kinds = {place.kind for place in places}
        for place in field_places(schema):
            if (kind := innermost(schema.inputs[place.input].type).name) in kinds:
                yield _read_field(_Place(kind), replace(place.field, path=place.path))

    def _extreme(self, term: Term, value: _Value) -> _Value:
        """Return a maximum or a minimum. A shipped one, such as a Pod's total, is an amount in its own right."""
        if not self._is_house(term):
            return value
        return value._replace(influences=frozenset(one._replace(is_masked=True) for one in value.influences))

    def _binary(self, term: Term, known: _Known) -> _Value:
        left, right = (self.of(part, known) for part in term.parts)
        if term.type.of:
            return _merged(left, right)
        if term.data == "+" and term.type != TEXT:
            return _computed(left, right)

        inverse = right._replace(influences=_negated(right.influences))
        if term.data == "-":
            return _computed(left, inverse)._replace(may_be_negative=True)
        if term.data in ("*", "/", "div") and not left.may_be_negative and not right.may_be_negative:
            return _computed(left, right if term.data == "*" else inverse)
        return _opaque(left, right)

    def _otherwise(self, term: Term, known: _Known) -> _Value:
        value, default = (self.of(part, known) for part in term.parts)
        is_nothing = default.number == 0 or term.parts[1].operation == "nothing"
        falls_if_added = any(one.change.move == Move.ADDED and not one.raises for one in value.influences)
        is_lowest = is_nothing and not value.may_be_negative and not falls_if_added  # not so for a missing divisor
        return _merged(value if is_lowest else _with_default(value), default)

    def _if(self, term: Term, known: _Known) -> _Value:
        condition, *branches = (self.of(part, known) for part in term.parts)
        value = _merged(*branches)
        choice = _both_ways(condition.influences)
        return value._replace(influences=value.influences | choice, members=value.members | choice)

    def _compare(self, term: Term, known: _Known) -> _Value:
        left, right = (self.of(part, known) for part in term.parts)
        if term.data == "in" and term.parts[1].type == QUANTITIES:
            resources = [text if isinstance(text, str) else ANY_RESOURCE for text in left.constants]
            presence = (_for_resource(_presence_of(right), resource) for resource in resources)
            return self._tested(term, _both_ways(left.influences).union(*presence))
        if term.data == "in" or not term.parts[0].type.numeric:
            return self._tested(term, _opaque(left, right).influences)

        comparison = str(term.parts[0].tree), term.data, str(term.parts[1].tree)
        influences = _compared(left, term.data, right) | _compared(right, _MIRRORED[term.data], left)
        return self._tested(term, (_shown_by(comparison, one) for one in influences))

    def _test(self, term: Term, known: _Known) -> _Value:
        value = self.of(term.parts[0], known)
        influences = _for_resource(_presence_of(value), ANY_RESOURCE) | value.members
        is_amount = term.parts[0].type.numeric and not any(one.is_tested for one in influences)  # such as a total
        if term.data != "empty" and all((is_amount or one.is_direct) and not one.is_masked for one in influences):
            influences = _as_switches(influences)
        return self._tested(term, influences if term.data == "present" else _negated(influences))

    def _not(self, term: Term, known: _Known) -> _Value:
        return _Value(_negated(self.of(term.parts[0], known).influences))

    def _or(self, term: Term, known: _Known) -> _Value:
        influences = _merged(*(self.of(part, known) for part in term.parts)).influences
        return _Value(frozenset(one._replace(change=replace(one.change, is_switch=False)) for one in influences))

    def _and(self, term: Term, known: _Known) -> _Value:
        """In ``amount > 0 and amount < 1``, the first part only asks whether the amount is set."""
        parts = conjuncts(term)
        influences = [self.of(part, known).influences for part in parts]
        too_low = {_amount_of(one) for one in frozenset().union(*influences) if _is_raised_by(one, Move.DOWN)}
        for position, part in enumerate(parts):
            too_high = {_amount_of(one) for one in influences[position] if _is_raised_by(one, Move.UP)}
            if too_high and too_high <= too_low and self._is_test_for_zero(part, known):
                influences[position] = _as_switches(one for one in influences[position] if one.change.move in _PRESENCE)
        return _Value(frozenset().union(*influences))

    def _is_test_for_zero(self, term: Term, known: _Known) -> bool:
        if term.operation != "compare" or term.data not in (">", "!="):
            return False
        amount, bound = (self.of(part, known) for part in term.parts)
        return bound.number == 0 and all(one.is_direct and not one.is_masked for one in amount.influences)

    def _quantifier(self, term: Term, known: _Known) -> _Value:
        inner, members = self._enter_loops(term, known)
        where = self._of_condition(term.where, inner)
        match term.data:
            case "any":
                return self._tested(term, members | where)
            case "no":
                return self._tested(term, _negated(members | where))
            case "every":
                return self._tested(term, _negated(members) | where)
        choice = self._tested(term, _both_ways(members | where))
        return self._extreme(term, _merged(inner[term.loops[0].name], choice))

    def _aggregate(self, term: Term, known: _Known) -> _Value:
        inner, members = self._enter_loops(term, known)
        members |= _unshown(self._of_condition(term.where, inner))
        if term.data == "count":
            return _Value(members)

        element = self.of(term.parts[-1], inner)
        if term.parts[-1].optional:  # an absent element is left out
            members |= _presence_of(element)
        match term.data:
            case "list":
                return element._replace(members=element.members | members)
            case "sum":
                return _computed(element, _Value(_both_ways(members) if element.may_be_negative else members))
            case "max":
                return self._extreme(term, _merged(element, _Value(members)))
            case "min":
                return self._extreme(term, _merged(element, _Value(_negated(members))))
        influences = _for_resource(element.influences, ANY_RESOURCE) | members
        return _computed(element._replace(influences=influences))._replace(members=members)

    def _enter_loops(self, term: Term, known: _Known) -> tuple[_Known, _Influences]:
        """Return the variables within the loops of a term, and what gives the loops more elements."""
        inner = dict(known)
        members: _Influences = frozenset()
        for loop in term.loops:
            source = self.of(loop.source, inner)
            inner[loop.name] = _element_of(source, loop.source)
            members |= source.members
            if loop.running_of is not None:
                counted = _both_ways(source.members | self._of_condition(loop.running_where, inner))
                inner[loop.running] = _computed(self.of(loop.running_of, inner), _Value(counted))
        return inner, members


def _read_field(owner: _Place, field: Field) -> _Value:
    """Return the value of a field of an object. Like 0, an absent amount is lower than all others."""
    path = owner.path if field.path == (".",) else owner.path + field.path

    def influences(resource: str, *moves: str, is_direct: bool) -> _Influences:
        changes = (Hazard(owner.kind, path, resource, move, row=owner.row) for move in moves)
        return frozenset(_Influence(change, change.move in (Move.UP, Move.ADDED), is_direct) for change in changes)

    if field.type == QUANTITIES or field.type.numeric:
        resource = _SAME_RESOURCE if field.type == QUANTITIES else ""
        return _Value(influences(resource, Move.UP, Move.DOWN, *_PRESENCE, is_direct=True))
    if field.type.kind:
        return _Value(places=frozenset([owner._replace(path=path)]))
    if innermost(field.type).kind:
        members = influences("", *_PRESENCE, is_direct=False)
        return _Value(members=members, places=frozenset([_Place(owner.kind, path)]))
    return _Value()


def _merged(*values: _Value) -> _Value:
    """Return a value that is one of several."""
    if not values:
        return _Value()
    return _Value(
        influences=frozenset().union(*(value.influences for value in values)),
        members=frozenset().union(*(value.members for value in values)),
        places=frozenset().union(*(value.places for value in values)),
        fields=frozenset().union(*(value.fields for value in values)),
        constants=frozenset().union(*(value.constants for value in values)),
        may_be_negative=any(value.may_be_negative for value in values),
    )


def _element_of(collection: _Value, term: Term) -> _Value:
    """Return the value of an element. In a list of lists, the members of both levels are not told apart."""
    element = term.type.of or term.type.entry
    return collection if element and element.of else collection._replace(members=frozenset())


def _computed(*operands: _Value) -> _Value:
    """Return a value that rises with each of its operands."""
    value = _merged(*operands)
    influences = frozenset(one._replace(is_direct=False) for one in value.influences)
    return value._replace(influences=influences, constants=frozenset((None,)))


def _opaque(*operands: _Value) -> _Value:
    """Return a value that depends on its operands in an unknown way. It can contain their facts."""
    value = _computed(*operands)
    influences = _both_ways(_for_resource(value.all_influences(), ANY_RESOURCE))
    return value._replace(influences=influences, members=influences, may_be_negative=bool(influences))


def _with_default(value: _Value) -> _Value:
    """Return a value whose place another one takes if it is absent. That one can be higher or lower."""
    return value._replace(influences=value.influences | _both_ways(_presence_of(value)))


def _presence_of(value: _Value) -> _Influences:
    """Return what makes a value present or absent."""
    direct = frozenset(one for one in value.influences if one.is_direct and one.change.move in _PRESENCE)
    others = (one for one in value.influences if not one.is_direct)
    return direct | _both_ways(one for one in others if one.is_tested or one.change.move in _PRESENCE)


def _compared(value: _Value, operator: str, other: _Value) -> _Influences:
    """Return the influences on ``value OPERATOR other`` that come from its left side."""
    influences = value.influences
    if other.number == 0 and not value.may_be_negative and operator in (">", "!=", "=", "<="):
        # Nothing lies below 0, so an amount that falls matters only once it gets there.
        influences = frozenset(one for one in influences if one.raises or one.is_tested or one.change.move in _PRESENCE)
        return influences if operator in (">", "!=") else _negated(influences)
    if operator in ("=", "!="):
        return _both_ways(influences)

    if operator in ("<", "<="):
        influences = _negated(influences)
    if other.number is None:
        return influences
    return frozenset(_bounded(one, operator, other.number) for one in influences)


def _bounded(one: _Influence, operator: str, number: Fraction) -> _Influence:
    """Limit an influence on a comparison to the amounts that end on the side of the bound that it favours."""
    if not one.is_direct or one.change.move == Move.REMOVED:
        return one
    bound = operator if one.raises else OPPOSITES[operator], str(number)
    return one._replace(change=replace(one.change, bound=bound))


def _negated(influences: Iterable[_Influence]) -> _Influences:
    return frozenset(one._replace(raises=not one.raises) for one in influences)


def _both_ways(influences: Iterable[_Influence]) -> _Influences:
    return frozenset(one._replace(raises=raises) for one in influences for raises in (True, False))


def _for_resource(influences: _Influences, resource: str) -> _Influences:
    """Return the influences on one entry of a resource list."""
    return frozenset(
        one._replace(change=replace(one.change, resource=resource)) if one.change.resource == _SAME_RESOURCE else one
        for one in influences
    )


def _shown_by(comparison: tuple[str, ...], one: _Influence) -> _Influence:
    return one if one.is_masked or one.is_tested else one._replace(change=replace(one.change, comparison=comparison))


def _as_switches(influences: Iterable[_Influence]) -> _Influences:
    return frozenset(one._replace(change=replace(one.change, is_switch=True)) for one in influences)


def _unshown(influences: Iterable[_Influence]) -> _Influences:
    """Return the influences on a condition about which a finding tells nothing."""
    return frozenset(
        one._replace(change=replace(one.change, comparison=(), is_switch=False)) if one.is_tested else one
        for one in influences
    )


def _is_raised_by(one: _Influence, move: str) -> bool:
    return one.raises and one.change.move == move


def _amount_of(one: _Influence) -> tuple[object, ...]:
    return one.change.kind, one.change.path, one.change.resource
