"""Parses the expressions of rules to syntax trees.

Grammar, weakest binding first (the words are those of the rules; ``X*`` repeats)::

    expression   "if" expression "then" expression "else" expression
                 | or
    or           and ("or" and)*
    and          not ("and" not)*
    not          "not" not | comparison
    comparison   fallback [("=" | "!=" | "<" | "<=" | ">" | ">=" | "in" | "not in") fallback
                 | "is" ["not"] ("absent" | "present" | "empty")]
    fallback     sum ("otherwise" sum)*
    sum          product (("+" | "-") product)*
    product      unary (("*" | "/" | "div" | "mod") unary)*
    unary        "-" unary | postfix
    postfix      primary ("." NAME | "[" expression ("," expression)* "]")*
    primary      NUMBER | QUANTITY | TEXT | "message" TEXT | "true" | "false" | "absent" | NAME
                 | NAME "(" expressions ")" | KIND "(" FIELD ":" expression ("," FIELD ":" expression)* ")"
                 | "(" expression ")" | "[" expressions "]" | "{}" | "keys of" postfix ("," postfix)*
                 | ("sum" | "max" | "min" | "list" | "count") "of" expression loops
                 | "map of" NAME ":" expression loops
                 | ("any" | "every" | "no" | "first" | "last") NAME "in" fallback "where" or
    loops        "for" NAME "in" fallback ["with" NAME "as running sum of" fallback ["where" or]] ("for" ...)*
                 ["where" or]
"""

import re
from collections.abc import Callable
from dataclasses import replace
from operator import attrgetter
from typing import Any, TypeVar

from podlaw.engine.errors import Problem
from podlaw.engine.syntax.expression_tree import ExpressionError, Loop, Tree
from podlaw.engine.syntax.tokens import COMPARISONS, Cursor, unquote
from podlaw.engine.syntax.yaml_nodes import Text
from podlaw.engine.values.frozen import constructor

P = TypeVar("P")

_new_tree = constructor(Tree)
_DEPTH = attrgetter("depth")
_STRENGTHS = {"otherwise": 1, "+": 2, "-": 2, "*": 3, "/": 3, "div": 3, "mod": 3}
"""How strongly the operators of a fallback, a sum and a product bind."""

MAX_LENGTH = 10_000
MAX_DEPTH = 40
MAX_LOOPS = 10
MAX_IN_CHAIN = 100
MAX_DIGITS = 100
NAME_PARTS = "name parts of it in `let` or `define`"
TOO_DEEP = (f"more than {MAX_DEPTH} levels in one expression", NAME_PARTS)
NULL = ("null", "nil", "None")
MACROS = {
    "exists": "any {item} in {list} where {condition}",
    "all": "every {item} in {list} where {condition}",
    "filter": "list of {item} for {item} in {list} where {condition}",
    "map": "list of {condition} for {item} in {list}",
}
"""What the macros of CEL are called here."""
_PIECE = re.compile(r"(?P<literal>(?:[^{}]|\{\{|\}\}?)++)|\{(?P<value>[^}]*+)(?P<end>\}?)")
"""A piece of a message: literal text, or a value in braces."""


def parse(source: Text) -> Tree:
    """Parse one expression.

    :raises ExpressionError: with the place of each token that does not fit.
    """
    if len(source.value) > MAX_LENGTH:
        raise ExpressionError(source.place.problem(f"the expression is longer than {MAX_LENGTH} characters"))
    parser = _Parser(source)
    try:
        tree = parser.expression()
        if parser.token.kind != "end":
            raise parser.fail(f"`{parser.token.text}` does not fit here", parser.meant())
    except ExpressionError as error:
        raise ExpressionError(*parser.problems, *error.problems) from None
    if parser.problems:
        raise ExpressionError(*parser.problems, meant=tree)
    return tree


def message_parts(source: Text, text: str, offset: int) -> tuple[Tree, ...]:
    """Return the literal texts and the expressions of a message, which begins at an offset of the source.

    :raises ExpressionError: for a brace that is not closed or is empty, and for an error in an expression.
    """
    pieces = list(_PIECE.finditer(text))
    if pieces and pieces[-1]["end"] == "":
        place = source.at(offset + pieces[-1].start())
        raise ExpressionError(place.problem("a `{` is not closed", "write `{{` for a brace of the message"))
    parts = []
    problems: list[Problem] = []
    for piece in pieces:
        at = offset + piece.start()
        if piece["literal"]:
            literal = piece["literal"].replace("{{", "{").replace("}}", "}")
            parts.append(Tree("text", literal, (), source.at(offset), written=literal))
            continue
        expression, _, form = piece["value"].partition(" as ")
        if not expression.strip():
            raise ExpressionError(
                source.at(at).problem("`{}` holds no value", "write `{{}}` for braces of the message", written="{}")
            )
        try:
            tree = parse(source.part(expression, at + 1))
        except ExpressionError as error:
            problems += error.problems
            continue
        form = form.strip()
        parts.append(Tree("format", form, (tree,), tree.place, written=tree.written) if form else tree)
    if problems:
        raise ExpressionError(*problems)
    return tuple(parts)


class _Parser(Cursor):
    def tree(self, form: str, word: str, parts: tuple[Tree, ...], start: int, **rest: Any) -> Tree:
        place, written = self.source.at(start), self.source.value[start : self.tokens[self.at - 1].end]
        loops, where = rest.get("loops", ()), rest.get("where")
        below = Tree(form, word, parts, place, loops, where).below() if loops or where else parts
        depth = 1 + max(map(_DEPTH, below)) if below else 1
        if depth > MAX_DEPTH:
            raise ExpressionError(place.problem(*TOO_DEEP))
        return _new_tree(
            form, word, parts, place, loops=loops, where=where, written=written, named=rest.get("named"), depth=depth
        )

    def expression(self) -> Tree:
        self.depth += 1
        if self.depth > MAX_DEPTH:
            raise self.fail(*TOO_DEEP)
        start = self.token.start
        if self.take("if"):
            condition = self.expression()
            self.expect("then")
            yes = self.expression()
            self.expect("else")
            no = self.expression()
            result = self.tree("if", "if", (condition, yes, no), start)
        else:
            result = self.condition()
        self.depth -= 1
        return result

    def condition(self) -> Tree:
        return self.chain("or", lambda: self.chain("and", self.negation))

    def chain(self, word: str, part: Callable[[], Tree]) -> Tree:
        start = self.token.start
        parts = [part()]
        while self.take(word):
            parts.append(part())
        if len(parts) > MAX_IN_CHAIN:
            message = f"more than {MAX_IN_CHAIN} parts joined by `{word}`"
            raise ExpressionError(self.place(start).problem(message, NAME_PARTS))
        return parts[0] if len(parts) == 1 else self.tree(word, word, tuple(parts), start)

    def negation(self) -> Tree:
        start, negations = self.token.start, 0
        while self.take("not"):
            negations += 1
        result = self.comparison()
        return self.tree("not", "not", (result,), start) if negations % 2 else result

    def comparison(self) -> Tree:
        start = self.token.start
        left = self.fallback()
        if self.token.kind == "sign" and self.token.text in COMPARISONS:
            operator, named = self.token.text, self.place(self.token.start)
            self.at += 1
            if self.is_next("="):
                raise self.fail("`=` follows another operator", "equality is written `=`, its opposite `!=`")
            right = self.fallback()
            if operator in ("=", "!=") and right.form in ("name", "absent") and right.word in ("absent", *NULL):
                return self.compared_with_nothing(left, operator, right, start)
            return self.tree("compare", operator, (left, right), start, named=named)
        if self.take("not", "in"):
            inner = self.tree("compare", "in", (left, self.fallback()), start)
            return self.tree("not", "not", (inner,), start)
        if self.take("in"):
            return self.tree("compare", "in", (left, self.fallback()), start)
        if self.take("is"):
            negated = self.take("not")
            if self.token.text in NULL:
                self.foreign(self.token.start, f"`{self.token.text}` is not known here", "write `absent`")
                self.tokens[self.at] = replace(self.token, text="absent")
            for word in ("absent", "present", "empty"):
                if self.take(word):
                    test = self.tree("test", word, (left,), start)
                    return self.tree("not", "not", (test,), start) if negated else test
            raise self.fail(f"`absent`, `present` or `empty` was expected, not {self.shown()}")
        return left

    def compared_with_nothing(self, left: Tree, operator: str, right: Tree, start: int) -> Tree:
        """Return the test that a comparison with `null` or `absent` means."""
        word = "absent" if operator == "=" else "present"
        at = self.tokens[self.at - 1].start
        self.foreign(at, f"nothing can be compared with `{right.word}`", f"write `{left} is {word}`")
        return self.tree("test", word, (left,), start)

    def fallback(self, above: int = 0) -> Tree:
        """Read operands, and the operators between them that bind more strongly than ``above``."""
        start = self.token.start
        result = self.unary()
        while (strength := _STRENGTHS.get(word := self.token.text, 0)) > above:
            named = self.place(self.token.start)
            self.at += 1
            result = self.tree("binary", word, (result, self.fallback(strength)), start, named=named)
        return result

    def unary(self) -> Tree:
        start = self.token.start
        if not self.take("-"):
            return self.postfix()
        if self.is_next("-"):
            raise self.fail("`-` follows another `-`", "write one, or none")
        return self.tree("unary", "-", (self.postfix(),), start)

    def postfix(self) -> Tree:
        start = self.token.start
        result = self.primary()
        while True:
            if self.take("."):
                at = self.token.start
                name = self.word_after_dot()
                if self.take("("):
                    result = self.method(result, name, at, start)
                else:
                    result = self.tree("field", name, (result,), start, named=self.place(at))
            elif self.take("["):
                keys = self.separated(self.expression)
                self.expect("]")
                result = self.tree("index", "[]", (result, *keys), start)
            else:
                return result

    def method(self, owner: Tree, name: str, at: int, start: int) -> Tree:
        """Read `owner.name(...)`, which other languages have: here, the owner is the first value of a function."""
        arguments = self.arguments(")")
        if name in MACROS:
            item, condition = (*map(str, arguments), "x", "...")[:2]
            hint = MACROS[name].format(item=item, list=owner, condition=condition)
            raise ExpressionError(self.place(at).problem(f"lists have no `{name}`", f"write `{hint}`"))
        values = ", ".join(map(str, (owner, *arguments)))
        self.foreign(at, f"functions such as `{name}` do not follow a point", f"write `{name}({values})`")
        return self.tree("call", name, (owner, *arguments), start)

    def separated(self, part: Callable[[], P]) -> tuple[P, ...]:
        """Return one or more parts with commas between them."""
        parts = [part()]
        while self.take(","):
            parts.append(part())
        return tuple(parts)

    def word_after_dot(self) -> str:
        if self.token.kind != "name":
            raise self.fail(f"a field was expected after the point, not {self.shown()}")
        self.at += 1
        return self.tokens[self.at - 1].text

    def primary(self) -> Tree:
        token, start = self.token, self.token.start
        if token.kind in ("number", "quantity"):
            if len(token.text) > MAX_DIGITS:
                raise self.fail(f"the number has more than {MAX_DIGITS} digits")
            self.at += 1
            return self.tree(token.kind, token.text, (), start)
        if token.kind == "text":
            self.at += 1
            return self.tree("text", unquote(token.text), (), start)
        if self.take("("):
            inner = self.expression()
            self.expect(")")
            return replace(inner, written=f"({inner})")
        if self.take("["):
            return self.tree("list", "[]", self.arguments("]"), start)
        if self.take("{", "}"):
            return self.tree("nothing", "{}", (), start)
        if self.is_next("{"):
            raise self.fail("`{` cannot begin a value", "a list is written `[...]`")
        if token.kind == "name":
            self.depth += 1
            if self.depth > MAX_DEPTH:
                raise self.fail(*TOO_DEEP)
            found = self.worded(token.text, start)
            self.depth -= 1
            return found
        raise self.fail(f"a value was expected, not {self.shown()}")

    def worded(self, word: str, start: int) -> Tree:
        phrase = self.phrase(word, start)
        if phrase is not None:
            return phrase
        name = self.name()
        if self.take("("):
            if self.token.kind != "end" and self.tokens[self.at + 1].text == ":":
                return self.fact(name, start)
            arguments = self.arguments(")")
            if name == "has" and len(arguments) == 1:
                self.foreign(start, "there is no function `has`", f"write `{arguments[0]} is present`")
                return self.tree("test", "present", arguments, start)
            return self.tree("call", name, arguments, start)
        return self.tree("name", name, (), start)

    def phrase(self, word: str, start: int) -> Tree | None:
        if word in ("true", "false", "absent"):
            self.at += 1
            return self.tree("absent" if word == "absent" else "boolean", word, (), start)
        if self.take("keys", "of"):
            return self.tree("keys", "keys", self.separated(self.postfix), start)
        if word == "message" and self.tokens[self.at + 1].kind == "text":
            return self.message(start)
        if word in ("sum", "max", "min", "list", "count", "map") and self.tokens[self.at + 1].text == "of":
            return self.aggregate(word, start)
        follows = self.tokens[self.at + 1 : self.at + 3]
        if word == "some" and [token.kind for token in follows] == ["name", "name"]:
            raise self.fail("there is no `some`", f"write `any {follows[0].text} in LIST where CONDITION`")
        if (
            word in ("any", "every", "no", "first", "last")
            and [t.kind for t in follows][:1] == ["name"]
            and follows[1].text == "in"
        ):
            return self.quantifier(word, start)
        return None

    def fact(self, kind: str, start: int) -> Tree:
        fields, values = zip(*self.closed(")", self.field), strict=True)
        return self.tree("fact", " ".join((kind, *fields)), values, start)

    def field(self) -> tuple[str, Tree]:
        name = self.name()
        self.expect(":")
        return name, self.expression()

    def message(self, start: int) -> Tree:
        self.at += 2
        token = self.tokens[self.at - 1]
        # The columns are exact unless the text has escapes before a hole.
        parts = message_parts(self.source, unquote(token.text), token.start + 1)
        if len(parts) > 2 * MAX_IN_CHAIN:
            raise ExpressionError(self.place(start).problem(f"more than {MAX_IN_CHAIN} values in one message"))
        return self.tree("message", "message", parts, start)

    def arguments(self, end: str) -> tuple[Tree, ...]:
        return () if self.take(end) else self.closed(end, self.expression)

    def closed(self, end: str, part: Callable[[], P]) -> tuple[P, ...]:
        """Return one or more parts with commas between them, and go past the closing bracket."""
        parts = self.separated(part)
        if not self.take(end):
            raise self.fail(f"`{end}` or `,` was expected before {self.shown()}")
        return parts

    def quantifier(self, word: str, start: int) -> Tree:
        self.at += 1
        name = self.name()
        self.expect("in")
        source = self.fallback()
        where = self.condition() if self.take("where") else None
        return self.tree("quantifier", word, (), start, loops=(Loop(name, source),), where=where)

    def aggregate(self, word: str, start: int) -> Tree:
        self.at += 2
        key = ""
        if word == "map":
            key = self.name()
            self.expect(":")
        if word == "count" and self.token.kind == "name" and self.tokens[self.at + 1].text == "in":
            parts: tuple[Tree, ...] = ()
            loops: tuple[Loop[Tree], ...] = (self.loop(),)
        else:
            parts = (self.expression(),)
            self.expect("for")
            loops = self.loops()
        where = self.condition() if self.take("where") else None
        return self.tree("aggregate", word + (f" {key}" if key else ""), parts, start, loops=loops, where=where)

    def loops(self) -> tuple[Loop[Tree], ...]:
        loops = [self.loop()]
        while self.take("for"):
            if len(loops) == MAX_LOOPS:
                raise self.fail(f"more than {MAX_LOOPS} loops in one expression", NAME_PARTS)
            loops.append(self.loop())
        return tuple(loops)

    def loop(self) -> Loop[Tree]:
        name = self.name()
        self.expect("in")
        source = self.fallback()
        if not self.take("with"):
            return Loop(name, source)
        running = self.name()
        for word in ("as", "running", "sum", "of"):
            self.expect(word)
        value = self.fallback()
        where = self.condition() if self.take("where") else None
        return Loop(name, source, running, value, where)
