"""Finds the complete pieces in an expression that is still being typed, and so cannot be parsed.

In ``1 + item(list, 0).limits``, the last operand is ``item(list, 0).limits``. In ``pod.containers where x >``, the
first value is ``pod.containers``. Only punctuation and keywords decide that; the real parser then gets the piece.
"""

import re
from typing import Final

from podlaw.engine.syntax.tokens import TOKENS

QUANTIFIERS: Final = ("any", "every", "no", "first", "last")
VALUE_STARTS: Final = (
    *("not", "if", "true", "false", "absent", "message", "keys of", *QUANTIFIERS),
    *(f"{word} of" for word in ("sum", "max", "min", "list", "count", "map")),
)
TESTS: Final = ("present", "absent", "empty")
CONTINUATIONS: Final = (
    *("and", "or", "otherwise", "in", "not in", "then", "else", "for", "where", "div", "mod"),
    *(f"is {word}" for word in TESTS),
)
_OPERATORS: Final = frozenset(" ".join((*VALUE_STARTS, *CONTINUATIONS)).split()) - {*TESTS, "true", "false"}
_VALUE_TERMINATORS: Final = ("where", "for", "with", "then", "else", "and", "or", "=", "!=", "<", "<=", ">", ">=")
_TOKEN: Final = re.compile(rf"""{TOKENS.pattern} | ["'].*""", re.VERBOSE | re.DOTALL)
"""A token, or a text that is not closed."""
QUOTES: Final = ('"', "'")
_COMMA: Final = ","


def tokenize(text: str) -> list[str]:
    """Split an expression, or the source of a loop, into tokens."""
    matches = _TOKEN.finditer(text.removesuffix(", last first"))
    return [match[0] for match in matches if match.lastgroup != "space"]


def ends_with(tokens: list[str], *ending: str) -> bool:
    """Whether these are the last tokens."""
    return tuple(tokens[-len(ending) :]) == ending


def find_open_brackets(tokens: list[str]) -> list[int]:
    """Return the positions of the brackets that are still open after some tokens."""
    brackets: list[int] = []
    for index, token in enumerate(tokens):
        if token in ("(", "["):
            brackets.append(index)
        elif token in (")", "]") and brackets:
            brackets.pop()
    return brackets


def count_outer_commas(tokens: list[str]) -> int:
    """Count the commas outside of brackets."""
    return sum(token == _COMMA and not find_open_brackets(tokens[:index]) for index, token in enumerate(tokens))


def take_first_value(tokens: list[str]) -> list[str]:
    """Return the tokens up to the end of the value with which they begin."""
    for index, token in enumerate(tokens):
        value = tokens[:index]
        is_keyword = token in _VALUE_TERMINATORS and not ends_with(value, ".")  # after a dot, it is a field
        is_separator = token == _COMMA and tokens[0] != "keys"  # `keys of a, b` is one value
        if (is_keyword or is_separator or token in (")", "]")) and not find_open_brackets(value):
            return value
    return tokens


def ends_value(tokens: list[str]) -> bool:
    """Whether the last token is the end of a value, so that an operator must follow."""
    if not tokens:
        return False
    last = tokens[-1]
    if last.startswith((*QUOTES, ")", "]", "}")):
        return True
    is_field = ends_with(tokens, ".", last)
    return last[0].isalnum() and (is_field or last not in _OPERATORS)


def take_last_operand(tokens: list[str]) -> list[str]:
    """Return the last tokens that form one operand, such as `item(list, 0).limits`."""
    start = len(tokens)
    while start > 0:
        if tokens[start - 1] in (")", "]"):
            open_brackets = find_open_brackets(tokens[: start - 1])
            start = open_brackets[-1] if open_brackets else 0
            if not ends_value(tokens[:start]):
                break  # the brackets are a group or a list, not a call or an index
        elif start > 1 and tokens[start - 2] == ".":
            start -= 2
        else:
            return tokens[start - 1 :]
    return tokens[start:]
