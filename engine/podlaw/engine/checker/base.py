"""The base class of the expression checker, with shared helpers."""

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction

from podlaw.engine.checker.errors import all_of, article, fail
from podlaw.engine.checker.scope import Scope
from podlaw.engine.checker.terms import Term
from podlaw.engine.errors import Place, Problem
from podlaw.engine.syntax.expression_tree import ExpressionError, Tree
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.internal_words import Declaration, misuse
from podlaw.engine.syntax.rule_tree import Definition
from podlaw.engine.syntax.tables import Table
from podlaw.engine.syntax.types import (
    BOOL,
    EXACT,
    FLOAT64,
    INT64,
    NOTHING,
    NUMBER,
    QUANTITIES,
    QUANTITY,
    TEXT,
    Type,
    entry_of,
    fits,
    list_of,
)
from podlaw.engine.values.quantity import parse as parse_quantity


@dataclass(frozen=True, slots=True)
class CheckedDefinition:
    """A definition with its parameters' slots and its typed body."""

    name: str
    number: int
    slots: tuple[str, ...]
    kinds: tuple[Type, ...]
    body: Term


class CheckerBase(ABC):
    """Checks expressions against one fact schema and the definitions active for one minor version."""

    def __init__(
        self,
        fact_schema: FactSchema,
        definitions: dict[str, Definition],
        tables: Mapping[str, Table],
        replacing_files: Collection[str] = (),
        extended_folders: Sequence[str] = (),
    ) -> None:
        """Take the fact schema, and the definitions and tables by name; definitions are checked when first used.

        ``replacing_files`` contain copies of rules of the extended policy, and may use its internal words as these do.
        ``extended_folders`` are the folders that the policy builds on; each extends the one before it.
        """
        self.extended_folders = extended_folders
        self.replacing_files = replacing_files
        self.fact_schema = fact_schema
        self.tables = {**tables, **{one.name: one for table in tables.values() for one in table.named_columns()}}
        self.fixed_keys: set[tuple[str, str]] = set()
        """The keys that expressions name themselves, each with its table."""
        self.sources = definitions
        self.definitions: dict[str, CheckedDefinition | None] = {}
        self.mistaken: dict[str, tuple[Problem, ...]] = {}
        self.work: dict[str, int] = {}
        self.levels: dict[str, int] = {}
        self.depth = 0
        self.presence: dict[tuple[str, frozenset[str]], bool] = {}
        self.slots = 0
        self.again = 0
        self.numbers = 0
        self.unsure = 0

    def slot(self) -> str:
        """Return a new name for generated code."""
        self.slots += 1
        return f"v{self.slots}"

    def check_offered(self, word: str, declared: Declaration, place: Place) -> None:
        """Reject a word that is internal to another folder."""
        problem = misuse(word, declared.internal_to, place) if declared.internal_to else None
        if problem is not None and place.file not in self.replacing_files:
            raise ExpressionError(problem)

    @abstractmethod
    def term(self, tree: Tree, scope: Scope) -> Term:
        """Return the typed term of a tree.

        :raises ExpressionError: with its errors.
        """

    def terms(self, trees: Iterable[Tree], scope: Scope) -> list[Term]:
        """Return the terms of several trees.

        :raises ExpressionError: with the errors of all of them.
        """
        return all_of(lambda tree: self.term(tree, scope), trees)

    def present(self, tree: Tree, scope: Scope) -> Term:
        """Return the term of an expression; reject one whose value may be absent."""
        return self.certain(self.term(tree, scope))

    def condition(self, tree: Tree, scope: Scope) -> Term:
        """Return the term of a condition; reject any other expression."""
        term = self.term(tree, scope)
        if term.type != BOOL:
            raise fail(
                tree, f"`{tree}` is {article(term.type)}, not a condition", "compare it with something", written=tree
            )
        return self.certain(term)

    def certain(self, term: Term) -> Term:
        """Return the term; reject one whose value may be absent.

        After an error in a condition, it is not known what that condition tests: ``unsure`` is then above 0.
        """
        if term.tree.form == "absent" and not self.unsure:
            hint = "write a value; to test for absence, write `x is absent`"
            raise fail(term.tree, "`absent` cannot stand here", hint)
        if term.optional and not self.unsure:
            default = "[]" if term.type.of else _DEFAULTS.get(term.type, "...")
            hint = f"test `{term.tree} is present` first, or write `{term.tree} otherwise {default}`"
            raise fail(term.tree, f"`{term.tree}` may be absent here", hint, written=term.tree)
        return term

    def want(self, term: Term, wanted: Type) -> Term:
        """Return the term converted to the wanted type; reject one that does not fit."""
        term = _as_map(term, wanted)
        if not fits(term.type, wanted):
            hint = conversion_hint(term, wanted)
            raise fail(
                term.tree,
                f"`{term.tree}` is {article(term.type)}, but {article(wanted)} belongs here",
                hint,
                written=term.tree,
            )
        return coerce(term, wanted) if term.type != wanted else term

    def alike(self, tree: Tree, left: Term, right: Term) -> tuple[Term, Term]:
        """Return two terms converted to a common type; reject them if there is none."""
        if left.type == NUMBER and right.type.numeric:
            left = coerce(left, right.type)
        elif right.type == NUMBER and left.type.numeric:
            right = coerce(right, left.type)
        left, right = _as_map(left, right.type), _as_map(right, left.type)
        if left.type != right.type and fits(left.type, right.type):
            left = replace(left, type=right.type)
        if left.type != right.type and fits(right.type, left.type):
            right = replace(right, type=left.type)
        if left.type != right.type:
            message = f"`{left.tree}` is {article(left.type)}, but `{right.tree}` is {article(right.type)}"
            raise fail(tree, message, _alike_hint(tree.word, left.type, right.type), at_name=True, written=left.tree)
        return left, right


def conversion_hint(term: Term, wanted: Type) -> str:
    """Return what to write to get a value of the wanted type from a term."""
    if (term.type, wanted) == (TEXT, QUANTITY) and term.operation == "constant":
        return f"write an amount without quotes: `{term.data}`"
    if wanted.of is not None and fits(term.type, wanted.of):
        return f"write `[{term.tree}]`"
    if term.type.of is not None and wanted.of is None:
        return f"name its elements with `for each`, or write `item({term.tree}, 0)`"
    if entry_of(term.type) == wanted:
        return f'name one entry, such as `{term.tree}["{"memory" if wanted == QUANTITY else "name"}"]`'
    if term.type.kind and not wanted.kind:
        return f"write one of its fields, such as `{term.tree}.name`"
    general = _FROM_ANY.get(wanted, f"write {article(wanted)}")
    return _CASTS.get((term.type, wanted), general).format(term.tree)


def _as_map(term: Term, wanted: Type) -> Term:
    """Return `{}` as a map of the wanted type."""
    return replace(term, type=wanted) if term.operation == "nothing" and wanted.entry else term


def _alike_hint(word: str, left: Type, right: Type) -> str:
    """Return a hint on how to convert values of two types to a common one."""
    both = frozenset((left, right))
    if both in _CONVERSIONS:
        return _CONVERSIONS[both]
    if right.of == left and word in ("=", "!="):
        return "write `in` or `not in`"
    if TEXT in both and QUANTITY in both:
        return "write an amount without quotes: `8Gi`; `quantity(...)` reads one from a text"
    if TEXT in both and word == "+":
        return "write `text(...)` of what is not a text"
    if TEXT in both and any(type_.kind for type_ in both):
        return "compare a field of it, such as its name"
    if TEXT in both and both & {NUMBER, INT64, BOOL}:
        return 'write a text in quotes, such as `"1"` or `"true"`, and other values without'
    if any(entry_of(type_) in both for type_ in both):
        return 'name one entry, as in `container.limits["memory"]`'
    return "write two values of one type"


_DEFAULTS = {TEXT: '""', BOOL: "false", QUANTITY: "0", INT64: "0", EXACT: "0"}
"""What an absent value can count as, as a hint shows it."""
_FROM_ANY = {
    TEXT: "write `text({0})`",
    BOOL: "compare it with something",
    QUANTITY: "write an amount, such as `1Gi`",
    QUANTITIES: "write amounts by resource, such as `container.limits`",
}
_CASTS = {
    (EXACT, QUANTITY): "compute with the quantity itself, as in `limit / 2` or `limit * 0.9`, or write `1Mi * ({0})`",
    (FLOAT64, QUANTITY): "compute with the quantity itself, as in `limit / 2` or `limit * 0.9`",
    (INT64, QUANTITY): "multiply a quantity by it, as in `1Mi * ({0})`, or write `decimalQuantity({0})`",
    (TEXT, QUANTITY): "write `quantity({0})`, which is absent if the text is none",
    (QUANTITY, INT64): "write `value({0})`, or `milliValue({0})` for thousandths",
    (QUANTITY, EXACT): "write `amount({0})`",
    (QUANTITY, FLOAT64): "write `float64(value({0}))`",
    (INT64, FLOAT64): "write `float64({0})`",
    (INT64, EXACT): "write `exact({0})`",
    (FLOAT64, INT64): "write `int64({0})`",
}
"""By the type that a value has and the one that is wanted, what to write."""
_CONVERSIONS = {
    frozenset((QUANTITY, INT64)): (
        "compare quantities with quantities, or take `value(...)` or `milliValue(...)` of the quantity"
    ),
    frozenset((QUANTITY, EXACT)): "take `amount(...)` of the quantity, or compute without `amount`: `limit * 0.9`",
    frozenset((INT64, FLOAT64)): "write `float64(...)` of the int64",
    frozenset((INT64, EXACT)): "write `exact(...)` of the int64",
}


def settle(term: Term) -> Term:
    """Give untyped numbers their default type: int64 if all of them are whole, else exact."""
    if NUMBER not in (term.type, term.type.of):
        return term
    whole = all("." not in str(t.data) for t in term.all() if t.operation == "constant" and t.type == NUMBER)
    type_ = INT64 if whole else EXACT
    return coerce(term, list_of(type_) if term.type.of else type_)


def coerce(term: Term, wanted: Type) -> Term:
    """Convert a literal, or an expression made of literals, to another numeric type."""
    if term.type in (wanted, NOTHING) or term.type.of == NOTHING or (term.optional and term.operation == "constant"):
        return replace(term, type=wanted)
    if term.operation == "constant" and term.type == NUMBER:
        return Term("constant", wanted, False, term.tree, data=_number(term, wanted))
    if wanted.of is not None:
        return replace(term, type=wanted, parts=tuple(coerce(part, wanted.of) for part in term.parts))
    parts = tuple(coerce(part, wanted) if part.type == NUMBER else part for part in term.parts)
    return replace(term, type=wanted, parts=parts)


def _number(term: Term, wanted: Type) -> object:
    text = str(term.data)
    if wanted == QUANTITY:
        return parse_quantity(text)
    if wanted == FLOAT64:
        return float(text)
    exact = Fraction(Decimal(text))
    if wanted == EXACT:
        return exact
    if exact.denominator != 1 or not -(2**63) <= exact < 2**63:
        raise fail(term.tree, f"`{text}` is not an int64", "write a whole number within 64 bits", written=text)
    return int(exact)
