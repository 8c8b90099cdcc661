"""Reads the YAML events of rule files and manifests, without recursion and within limits."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any, ClassVar, Final, NamedTuple

import yaml

MERGE: Final = "<<"
TAG: Final = "tag:yaml.org,2002:"
_SPLIT: Final = "split it into several files"


@dataclass(frozen=True, slots=True)
class Limits:
    """The limits of one text: bytes, values, values that aliases add, documents, and levels of nesting."""

    size: int
    nodes: int
    aliased: int = 200_000
    documents: int = 100_000
    depth: int = 100


class YamlError(yaml.MarkedYAMLError):
    """An error in a YAML text: ``problem`` says what is wrong, ``problem_mark`` where, ``hint`` what to do."""

    def __init__(self, problem: str, mark: Any = None, hint: str = "") -> None:
        """Take the message, the parser's mark and the hint."""
        super().__init__(problem=problem, problem_mark=mark)
        self.hint = hint


class FileError(YamlError):
    """An error of the whole text. Its message has no subject: "is not UTF-8"."""


class TooLarge(FileError):
    """The text exceeds a limit on bytes, values or documents."""


class TooDeep(FileError):
    """The text exceeds the limit on nesting."""


def decoded(data: bytes, limits: Limits) -> str:
    """Return the text of a file, without byte order mark; raise :class:`FileError`."""
    if len(data) > limits.size:
        raise TooLarge(f"is larger than {limits.size} bytes", hint=_SPLIT)
    try:
        return data.decode("utf-8").removeprefix("\ufeff")
    except UnicodeDecodeError as error:
        before = data[: error.start].decode("utf-8")
        raise FileError("is not UTF-8", mark_at(before, len(before)), "save it as UTF-8") from None


def mark_at(text: str, index: int) -> yaml.Mark:
    """Return the mark of a character."""
    return yaml.Mark("", index, text.count("\n", 0, index), index - text.rfind("\n", 0, index) - 1, None, 0)


def events(text: str) -> Iterator[Any]:
    """Yield the events of the C parser; raise :class:`yaml.YAMLError`."""
    return iter(yaml.CSafeLoader(text).get_event, None)


def _copied(value: Any) -> Any:
    """Return a copy of a value, so that a change in one place does not affect the other."""
    if isinstance(value, dict):
        return {key: _copied(inner) for key, inner in value.items()}
    return [_copied(inner) for inner in value] if isinstance(value, list) else value


@dataclass(slots=True)
class _Open:
    """A list or mapping that is being read.

    ``key`` is the event of the key whose value comes next, None if a key comes next; a list never waits for a key.
    ``name`` is the text of that key, None for a merge key. ``merged``: keys that only merge keys have set.
    """

    start: Any
    content: list[Any] | dict[str, Any]
    key: Any
    values_before: int
    name: str | None = None
    height: int = 1
    merged: set[str] = field(default_factory=set)


class _Anchored(NamedTuple):
    """The target of an alias: the event of a scalar, or a finished list or mapping; with its size and its height."""

    value: Any
    size: int
    height: int = 0


class YamlReader:
    """Builds documents from events. Subclasses decide what nodes become, in the methods without underscore."""

    NOT_SCALAR: ClassVar = "a key has to be a scalar"

    def __init__(self, limits: Limits) -> None:
        """Take the limits, which apply to all documents together."""
        self._limits = limits
        self._nodes = self._values = self._aliased = 0
        self._open: list[_Open] = []
        self._anchored: dict[str, _Anchored] = {}

    def scalar(self, event: Any) -> Any:
        """Return the value of a scalar; raise ValueError if it has none."""
        return event.value

    def key(self, event: Any) -> str:
        """Return the text of a key; raise ValueError if it cannot be a key."""
        return str(event.value)

    def entry(self, _key: Any, value: Any) -> Any:
        """Return the value that a mapping stores for a key; ``_key`` is the event of the key."""
        return value

    def repeated(self, event: Any, name: str) -> None:
        """Report a key that its mapping has already; if nothing is raised, the last one counts."""
        raise YamlError(f"the key {name!r} appears twice in one mapping", event.start_mark, "keep one of them")

    def collection(self, _start: Any, content: Any) -> Any:
        """Return the value of a list, or of a dict of entries; ``_start`` is its first event."""
        return content

    def content(self, value: Any) -> Any:
        """Return the list or dict that a value was made from, for merge keys."""
        return value

    def documents(self, found: Iterable[Any]) -> Iterator[tuple[Any, int]]:
        """Yield each document with the line that it begins in; raise :class:`YamlError`."""
        starts: dict[type, Any] = dict.fromkeys((yaml.MappingStartEvent, yaml.SequenceStartEvent), self._begin)
        ends: dict[type, Any] = dict.fromkeys((yaml.MappingEndEvent, yaml.SequenceEndEvent), self._end)
        steps: dict[type, Any] = {yaml.ScalarEvent: self._scalar, yaml.AliasEvent: self._alias, **starts, **ends}
        count = line = 0
        for event in found:
            step = steps.get(type(event))
            if step is not None:
                line = line or event.start_mark.line + 1
                step(event)
            elif isinstance(event, yaml.DocumentStartEvent):
                count += 1
                if count > self._limits.documents:
                    raise TooLarge(f"holds more than {self._limits.documents} documents", event.start_mark)
                line = 0
                root: list[Any] = []
                self._open = [_Open(event, root, event, 0)]
                self._anchored = {}
            elif isinstance(event, yaml.DocumentEndEvent):
                yield root[0], line

    def _scalar(self, event: Any) -> None:
        self._count(event, 1, 0)
        inner = self._open[-1]
        try:
            if inner.key is None:
                self._key(event, inner)
            else:
                self._add(self.scalar(event), inner)
        except ValueError as error:
            raise YamlError(str(error), event.start_mark) from None
        if event.anchor is not None:
            # Each alias reads the text again, so a long text counts as several values.
            self._anchored[event.anchor] = _Anchored(event, 1 + len(event.value) // 100)

    def _key(self, event: Any, inner: _Open) -> None:
        name, inner.key, inner.name = self.key(event), event, None
        self._values -= 1
        if name == MERGE and (event.implicit[0] or event.tag == f"{TAG}merge"):
            return
        if name in inner.content and name not in inner.merged:
            self.repeated(event, name[:100])
        inner.merged.discard(name)
        inner.name = name

    def _begin(self, event: Any) -> None:
        self._count(event, 1, 0)
        is_list = isinstance(event, yaml.SequenceStartEvent)
        self._open.append(_Open(event, [] if is_list else {}, event if is_list else None, self._values - 1))

    def _end(self, _: Any) -> None:
        done = self._open.pop()
        inner = self._open[-1]
        value = self.collection(done.start, done.content)
        if done.start.anchor is not None:
            self._anchored[done.start.anchor] = _Anchored(value, self._values - done.values_before, done.height)
        if inner.key is None:
            raise YamlError(self.NOT_SCALAR, done.start.start_mark)
        inner.height = max(inner.height, done.height + 1)
        self._add(value, inner)

    def _alias(self, event: Any) -> None:
        found = self._anchored.get(event.anchor)
        if found is None:
            raise YamlError(f"the alias *{event.anchor} stands for nothing that is complete", event.start_mark)
        self._aliased += found.size
        if self._aliased > self._limits.aliased:
            raise TooLarge(f"holds more than {self._limits.aliased} values from aliases", event.start_mark)
        inner, value = self._open[-1], found.value
        if isinstance(value, yaml.ScalarEvent):
            if inner.key is None:  # a key is written where the alias is, a value where the anchor is
                marks = event.start_mark, event.end_mark
                value = yaml.ScalarEvent(None, value.tag, value.implicit, value.value, *marks, value.style)
            self._scalar(value)
            return
        if inner.key is None:
            raise YamlError("an alias that is a key has to stand for a text", event.start_mark)
        self._count(event, found.size, found.height)
        inner.height = max(inner.height, found.height + 1)
        self._add(_copied(value), inner)

    def _add(self, value: Any, inner: _Open) -> None:
        """Take the next item of a list, or the value of the last key."""
        if isinstance(inner.content, list):
            inner.content.append(value)
            return
        if inner.name is None:
            self._merge(value, inner)
        else:
            inner.content[inner.name] = self.entry(inner.key, value)
        inner.key = None

    def _merge(self, value: Any, inner: _Open) -> None:
        """Take the entries of a mapping, or of a list of mappings of which the first takes precedence."""
        content = self.content(value)
        mappings = [self.content(item) for item in content] if isinstance(content, list) else [content]
        if not all(isinstance(mapping, dict) for mapping in mappings):
            raise YamlError("a merge key (`<<`) wants a mapping or a list of mappings", inner.key.start_mark)
        for mapping in reversed(mappings):
            inner.merged.update(name for name in mapping if name not in inner.content)
            inner.content |= mapping

    def _count(self, event: Any, nodes: int, height: int) -> None:
        self._nodes += nodes
        self._values += nodes
        if len(self._open) + height > self._limits.depth + 1:
            raise TooDeep(f"is nested deeper than {self._limits.depth} levels", event.start_mark)
        if self._nodes > self._limits.nodes:
            raise TooLarge(f"holds more than {self._limits.nodes} values", event.start_mark, _SPLIT)
