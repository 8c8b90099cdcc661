"""Operators: arithmetic, comparisons and conditions."""

from dataclasses import replace

from podlaw.engine.checker.base import CheckerBase, coerce, settle
from podlaw.engine.checker.errors import article, fail
from podlaw.engine.checker.scope import Scope, known_present
from podlaw.engine.checker.terms import Term
from podlaw.engine.errors import Problem
from podlaw.engine.syntax.expression_tree import ExpressionError, Tree
from podlaw.engine.syntax.types import (
    BOOL,
    EXACT,
    FLOAT64,
    INT64,
    NUMBER,
    QUANTITIES,
    QUANTITY,
    TEXT,
    Type,
    entry_of,
    list_of,
)

ORDERED = frozenset(("<", "<=", ">", ">="))


class Operators(CheckerBase):
    """Checks operators."""

    def _unary(self, tree: Tree, scope: Scope) -> Term:
        part = self.term(tree.parts[0], scope)
        if part.operation == "constant" and part.type == NUMBER:
            return Term("constant", NUMBER, False, tree, data=f"-{part.data}")
        if part.type not in (INT64, FLOAT64, EXACT):
            raise fail(tree, f"`-` does not work on {article(part.type)}", self._arithmetic_hint("-", part.type))
        return Term("negative", part.type, part.optional, tree, (part,))

    def _binary(self, tree: Tree, scope: Scope) -> Term:
        left, right = self.terms(tree.parts, scope)
        if tree.word == "otherwise":
            return self._otherwise(tree, left, right)
        if tree.word in ("*", "/") and QUANTITY in (left.type, right.type):
            return self._scaled(tree, left, right)
        left, right = self.alike(tree, left, right)
        allowed = {
            "+": (INT64, FLOAT64, EXACT, QUANTITY, QUANTITIES, TEXT, NUMBER),
            "-": (INT64, FLOAT64, EXACT, QUANTITY, NUMBER),
            "*": (INT64, FLOAT64, EXACT, NUMBER),
            "/": (FLOAT64, EXACT),
            "div": (INT64,),
            "mod": (INT64,),
        }[tree.word]
        if tree.word in ("div", "mod") and left.type == NUMBER:
            left, right = coerce(left, INT64), coerce(right, INT64)
        if left.type not in allowed and not (tree.word == "+" and left.type.of):
            message = f"`{tree.word}` does not work on {article(left.type)}"
            raise fail(tree, message, self._arithmetic_hint(tree.word, left.type), at_name=True)
        no_zero = tree.word in ("div", "mod") or (tree.word == "/" and left.type == EXACT)
        divides = no_zero and not (right.operation == "constant" and right.data not in ("0", 0))
        return Term("binary", left.type, left.optional or right.optional or divides, tree, (left, right), tree.word)

    def _scaled(self, tree: Tree, left: Term, right: Term) -> Term:
        """Return a quantity times or divided by a number; the quantity is the first part."""
        amount, number = (right, left) if tree.word == "*" and left.type != QUANTITY else (left, right)
        number = coerce(number, EXACT) if number.type == NUMBER else number
        if amount.type != QUANTITY or number.type not in (INT64, EXACT):
            if tree.word == "/" and right.type == QUANTITY:
                dividend = f"amount({left.tree})" if left.type == QUANTITY else left.tree
                hint = f"for the ratio, write `{dividend} / amount({right.tree})`, which is absent where that is 0"
            elif number.type == QUANTITY:
                hint = f"write a number without a unit, such as `0.5`, or `amount({number.tree})`"
            else:
                hint = "write a number such as `0.5`, an int64 or an exact"
            verb = "multiplied" if tree.word == "*" else "divided"
            kind = "a number" if amount.type == NUMBER else article(amount.type)
            raise fail(tree, f"{kind} cannot be {verb} by {article(number.type)}", hint, at_name=True)
        may_be_zero = tree.word == "/" and not (number.operation == "constant" and number.data)
        optional = amount.optional or number.optional or may_be_zero
        return Term("binary", QUANTITY, optional, tree, (amount, number), tree.word)

    @staticmethod
    def _arithmetic_hint(word: str, left: Type) -> str:
        if word == "div" and left == QUANTITY:
            return "write `/`, as in `limit / 2`"
        if word == "/" and left == NUMBER:
            return "write the result, such as `0.5`, or multiply first: `limit * 2 / 3`"
        if word == "/":
            return "say how Kubernetes divides: `float64(a) / float64(b)`, `a div b`, or `exact(a) / exact(b)`"
        return "say what is computed with: `value(...)`, `milliValue(...)`, `float64(...)` or `amount(...)`"

    def _otherwise(self, tree: Tree, left: Term, right: Term) -> Term:
        left, right = self.alike(tree, left, right)
        if not left.optional and not self.again:
            raise fail(tree.parts[0], f"`{left.tree}` is never absent here", "leave `otherwise` out", written=left.tree)
        return Term("otherwise", left.type, right.optional, tree, (left, right))

    def _compare(self, tree: Tree, scope: Scope) -> Term:
        left, right = self.terms(tree.parts, scope)
        if tree.word == "in":
            return self._membership(tree, left, right)
        left, right = self.alike(tree, left, right)
        if left.type == NUMBER:
            left, right = settle(left), settle(right)
        if tree.word in ORDERED and not left.type.numeric:
            raise fail(tree, f"{article(left.type)} has no order", "compare amounts, or use `=` and `!=`", at_name=True)
        if left.type.of or entry_of(left.type):
            hint = "compare element by element: `every name in ... where ...`"
            raise fail(tree, f"{article(left.type)} cannot be compared as a whole", hint, at_name=True)
        return Term("compare", BOOL, False, tree, (self.certain(left), self.certain(right)), tree.word)

    def _membership(self, tree: Tree, left: Term, right: Term) -> Term:
        if entry_of(right.type):
            self.want(left, TEXT)
        elif right.type.of and left.type == right.type:
            hint = f"write `any one in {left.tree} where one in {right.tree}`"
            raise fail(left.tree, f"`{left.tree}` is a list, but `in` looks for one element", hint, written=left.tree)
        elif right.type.of:
            element = right.type.of
            if element == NUMBER and settle(left).type.numeric:
                left = settle(left)
                element, right = left.type, coerce(right, list_of(left.type))
            left = self.want(left, element)
        else:
            hint = "write `=`" if left.type == right.type else ""
            raise fail(right.tree, f"`{right.tree}` is {article(right.type)}, not a list", hint, written=right.tree)
        return Term("compare", BOOL, False, tree, (self.certain(left), self.certain(right)), "in")

    def _test(self, tree: Tree, scope: Scope) -> Term:
        if tree.word == "empty":
            part = self.present(tree.parts[0], scope)
            if not (part.type.of or entry_of(part.type) or part.type == TEXT):
                hint = f"write `{part.tree} = 0`" if part.type.numeric else ""
                raise fail(
                    tree, f"`{part.tree}` is {article(part.type)}, which is never empty", hint, written=part.tree
                )
            return Term("test", BOOL, False, tree, (part,), "empty")
        part = self.term(tree.parts[0], replace(scope, present=frozenset()))
        if not part.optional:
            can_be_empty = part.type.of or entry_of(part.type) or part.type == TEXT
            hint = f"write `{part.tree} is empty`, or leave the test out" if can_be_empty else "leave the test out"
            raise fail(tree, f"`{part.tree}` is never absent", hint, written=part.tree)
        return Term("test", BOOL, False, tree, (part,), tree.word)

    def _and(self, tree: Tree, scope: Scope) -> Term:
        """Return a chain of ``and`` or ``or``; each part is evaluated only if those before it held (or did not)."""
        parts = []
        problems: list[Problem] = []
        before = self.unsure
        for part in tree.parts:
            try:
                term = self.condition(part, scope)
            except ExpressionError as error:
                problems += error.problems
                self.unsure += any(one.form == "test" for one in part.walk())
                continue
            parts.append(term)
            scope = scope.knowing(known_present(term, tree.form == "and"))
        self.unsure = before
        if problems:
            raise ExpressionError(*problems)
        return Term("and" if tree.form == "and" else "or", BOOL, False, tree, tuple(parts))

    _or = _and

    def _not(self, tree: Tree, scope: Scope) -> Term:
        return Term("not", BOOL, False, tree, (self.condition(tree.parts[0], scope),))

    def _if(self, tree: Tree, scope: Scope) -> Term:
        condition = self.condition(tree.parts[0], scope)
        yes = self.term(tree.parts[1], scope.knowing(known_present(condition, True)))
        no = self.term(tree.parts[2], scope.knowing(known_present(condition, False)))
        yes, no = self.alike(tree, yes, no)
        return Term("if", yes.type, yes.optional or no.optional, tree, (condition, yes, no))
