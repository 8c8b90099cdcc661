"""Decides whether a pattern matches a text with variables, such as ``registry.corp/app:${TAG}``, for all their values.

RE2 only matches whole texts, so this module follows the structure of a pattern itself, and asks RE2 about single
characters. It tracks what remains to be matched: after ``ab``, the pattern ``abc|abd|x`` leaves ``c`` or ``d``. A
variable leads to every such *state* that some text without a line break leads to. If all states at the end agree, that
is the result.

A pattern with rare syntax, or with too many states, has no result.
"""

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Final, NamedTuple

from podlaw.engine.values.functions import matches

_MAX_STEPS: Final = 200_000
_LEADING_FLAGS: Final = re.compile(r"(?:\(\?[is]+\))?")
_RARE_SYNTAX: Final = re.compile(r"[^\x00-\x7f]|\\[0-9pPxQC]|\(\?(?!:|P?<)")
"""Other flags, and whatever could tell two characters beyond ASCII apart."""
_ALPHABET: Final = [chr(code) for code in range(128) if chr(code) != "\n"] + ["\xe9", "\u017f", "\u212a"]
"""The last two match ``s`` and ``k`` if case is ignored. The one before stands for all other characters."""
_TOKEN: Final = re.compile(
    r"""(?P<open>\((?:\?:|\?P?<\w+>)?) | (?P<close>\)) | (?P<bar>\|) | (?P<position>[$^]|\\[AzbB])
      | (?P<repeat>[*+?]|\{(?P<least>0|[1-9][0-9]{0,7})(?P<comma>,(?P<most>0|[1-9][0-9]{0,7})?)?\})\??
      | (?P<character>\[\^?+\]?+(?>(?:\[:\^?[a-z]+:\]|\\.|[^\]\\])*)\]|\\.|.)""",
    re.VERBOSE | re.DOTALL,
)
_COUNTS: Final = {"*": (0, None), "+": (1, None), "?": (0, 1)}


class _Character(NamedTuple):
    pattern: str


class _Position(NamedTuple):
    sign: str


class _Group(NamedTuple):
    alternatives: tuple[_Parts, ...]


class _Repeat(NamedTuple):
    part: _Part
    least: int
    most: int | None


_Part = _Character | _Position | _Group | _Repeat
_Parts = tuple[_Part, ...]


class _State(NamedTuple):
    rests: frozenset[_Parts]
    before: str
    """All that ``^`` and word boundaries need of the last character: "" if there is none, else ``a`` or a space."""


class _TooComplexError(Exception):
    """Deciding would take too long."""


@lru_cache(1024)
def match_all_values(written_pattern: str, known_parts: tuple[str, ...]) -> bool | None:
    """Whether a valid pattern matches, given the texts around the variables; None if that depends, or is not known."""
    start = _LEADING_FLAGS.match(written_pattern)
    flags = start[0] if start else ""
    body = written_pattern.removeprefix(flags)
    if _RARE_SYNTAX.search(body):
        return None
    try:
        results = _Matcher(body, flags).list_results(known_parts)
    except _TooComplexError, RecursionError, ValueError:
        return None
    return results.pop() if len(results) == 1 else None


class _Matcher:
    """Follows one pattern through texts."""

    def __init__(self, body: str, flags: str) -> None:
        self._flags = flags
        self._characters: dict[str, _Character] = {}
        self._whole = self._parse_group(_TOKEN.finditer(body))
        self._steps = 0

    def list_results(self, known_parts: tuple[str, ...]) -> set[bool]:
        """Return the results that the values of the variables can lead to."""
        states = {_State(frozenset([(self._whole,)]), "")}
        for number, known in enumerate(known_parts):
            if number:
                states = self._pass_variable(states)
            for character in known:
                states = {self._advance(state, character) for state in states}
        return {() in self._expand(state, "") for state in states}

    def _parse_group(self, tokens: Iterator[re.Match[str]]) -> _Group:
        alternatives: list[list[_Part]] = [[]]
        for token in tokens:
            parts = alternatives[-1]
            if token["close"]:
                break
            if token["bar"]:
                alternatives.append([])
            elif token["open"]:
                parts.append(self._parse_group(tokens))
            elif token["position"]:
                parts.append(_Position(token[0]))
            elif token["repeat"]:
                parts.append(_Repeat(parts.pop(), *_read_counts(token)))
            else:
                parts.append(self._characters.setdefault(token[0], _Character(self._flags + token[0])))
        return _Group(tuple(map(tuple, alternatives)))

    def _pass_variable(self, states: set[_State]) -> set[_State]:
        """Return the states after any text. Of the characters that the pattern treats alike, one is enough."""
        samples = {
            (_classify(sample), *(matches(sample, part.pattern) for part in self._characters.values())): sample
            for sample in _ALPHABET
        }
        reached = set(states)
        pending = list(states)
        while pending:
            state = pending.pop()
            following = {self._advance(state, sample) for sample in samples.values()} - reached
            reached |= following
            pending += following
        return reached

    def _advance(self, state: _State, character: str) -> _State:
        rests = frozenset(
            rest[1:]
            for rest in self._expand(state, character)
            if rest and isinstance(rest[0], _Character) and matches(character, rest[0].pattern)
        )
        return _State(rests, _classify(character))

    def _expand(self, state: _State, following: str) -> set[_Parts]:
        """Return the rests of a state with all that they can become without taking a character."""
        reached = set(state.rests)
        pending = list(reached)
        while pending:
            self._steps += 1
            if self._steps > _MAX_STEPS:
                raise _TooComplexError
            if rest := pending.pop():
                starts = _list_starts(rest[0], state.before, _classify(following))
                new = {(*start, *rest[1:]) for start in starts} - reached
                reached |= new
                pending += new
        return reached


def _read_counts(token: re.Match[str]) -> tuple[int, int | None]:
    if token["least"] is None:
        return _COUNTS[token["repeat"]]
    most = token["most"] if token["comma"] else token["least"]
    return int(token["least"]), None if most is None else int(most)


def _list_starts(part: _Part, before: str, after: str) -> Iterator[_Parts]:
    """Yield what can take the place of a part, between two characters that are classified."""
    match part:
        case _Group(alternatives):
            yield from alternatives
        case _Repeat(repeated, least, most):
            if least == 0:
                yield ()
            if most != 0:
                yield repeated, _Repeat(repeated, max(least - 1, 0), None if most is None else most - 1)
        case _Position(sign):
            is_boundary = (before == "a") != (after == "a")
            holds = {"^": not before, r"\A": not before, "$": not after, r"\z": not after, r"\b": is_boundary}
            if holds.get(sign, not is_boundary):
                yield ()


def _classify(character: str) -> str:
    is_in_word = character.isascii() and (character.isalnum() or character == "_")
    return "a" if is_in_word else character and " "
