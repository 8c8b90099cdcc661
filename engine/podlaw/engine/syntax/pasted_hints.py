"""Adapts a hint to the YAML around its problem, so that the file stays valid if the author follows the hint.

    let: {limit: container.limits.memory}

The hint is to write `container.limits["memory"]`, but between braces, YAML allows brackets only within quotes. So the
hint shows the quotes. If it is about a part of a longer expression, it says to put the whole expression into quotes.
"""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any, Final, NamedTuple

import yaml

from podlaw.engine.errors import Problem
from podlaw.engine.syntax.encodings import file_text
from podlaw.engine.syntax.rule_files import RuleFile
from podlaw.engine.syntax.yaml_nodes import LIMITS
from podlaw.engine.syntax.yaml_reader import events

_CODE: Final = re.compile(r"`((?:[^`:]|:(?! ))+)`|`[^`]*`")
"""Code in a hint. The group is set for an expression; code with a key is YAML already."""
_PATH: Final = re.compile(r"[\w.]+")
_FLOW_INDICATOR: Final = re.compile(r"[][{},]")
_EXPRESSION_KEYS: Final = frozenset(("when", "is", "with", "fill", "overwrite", "remove", "deny", "warn"))
_KEYS_ABOVE_EXPRESSIONS: Final = frozenset(("let", "for each", "explain"))


class _Expression(NamedTuple):
    """A scalar that holds an expression or a message."""

    event: Any
    is_in_braces: bool


@dataclass(slots=True)
class _Collection:
    """A mapping or list that is being read. ``key`` is None while a mapping awaits its next key, and in a list."""

    is_mapping: bool
    is_flow: bool
    key: str | None = None


def with_pastable_hints(problems: Iterable[Problem], files: Iterable[RuleFile]) -> list[Problem]:
    """Return the problems in some files, with hints that fit the way in which their expressions are quoted."""
    adapted = list(problems)
    names = {problem.file for problem in adapted if problem.hint}
    for file in files:
        if file.name in names and isinstance(file.data, bytes):
            expressions = list(_find_expressions(file_text(file.data, "replace")))
            adapted = [_adapt(problem, expressions) if problem.file == file.name else problem for problem in adapted]
    return adapted


def _find_expressions(text: str) -> Iterator[_Expression]:
    """Yield the expressions of a file, up to its first error."""
    around = [_Collection(is_mapping=False, is_flow=False)]
    with suppress(yaml.YAMLError):
        for event in events(text):
            parent = around[-1]
            if isinstance(event, yaml.CollectionStartEvent):
                around.append(_Collection(isinstance(event, yaml.MappingStartEvent), bool(event.flow_style)))
            elif isinstance(event, yaml.CollectionEndEvent):
                around.pop()
                around[-1].key = None
            elif isinstance(event, yaml.ScalarEvent) and parent.is_mapping and parent.key is None:
                parent.key = event.value
            elif isinstance(event, yaml.ScalarEvent) and parent.is_mapping:
                if parent.key in _EXPRESSION_KEYS or around[-2].key in _KEYS_ABOVE_EXPRESSIONS:
                    yield _Expression(event, parent.is_flow)
                parent.key = None
            if len(around) > LIMITS.depth:
                return


def _adapt(problem: Problem, expressions: list[_Expression]) -> Problem:
    position = problem.line - 1, problem.column - 1
    expression = next((one for one in expressions if _start_of(one) <= position < _end_of(one)), None)
    if expression is None:
        return problem

    is_at_start = position == _start_of(expression)
    suggestions = [match[1] for match in _CODE.finditer(problem.hint) if match[1]]
    if not any(_needs_single_quotes(code, expression, is_at_start=is_at_start) for code in suggestions):
        return problem

    written = expression.event.value
    is_about_whole = problem.written == written or _PATH.fullmatch(written)
    if expression.event.style or not is_about_whole:
        return replace(problem, hint=f"{problem.hint}; for YAML, put the whole value into single quotes")

    def quote(match: re.Match[str]) -> str:
        if match[1] and _needs_single_quotes(match[1], expression, is_at_start=True):
            return "`'{}'`".format(match[1].replace("'", "''"))
        return match[0]

    return replace(problem, hint=_CODE.sub(quote, problem.hint))


def _needs_single_quotes(code: str, expression: _Expression, *, is_at_start: bool) -> bool:
    """Whether YAML would misread an expression in which some code is pasted."""
    if expression.event.style:
        return expression.event.style == '"' and '"' in code
    if is_at_start and code.startswith(('"', "[", "{")):
        return True
    return expression.is_in_braces and _FLOW_INDICATOR.search(code) is not None


def _start_of(expression: _Expression) -> tuple[int, int]:
    return expression.event.start_mark.line, expression.event.start_mark.column


def _end_of(expression: _Expression) -> tuple[int, int]:
    return expression.event.end_mark.line, expression.event.end_mark.column
