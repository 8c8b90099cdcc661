"""Builds documents from the events of PyYAML's parser, for both rule files and manifests.

The text may come from anybody. So the reader keeps its own stack instead of recursing, and stops at the
:class:`Limits`, which also count what aliases expand to.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import Any, ClassVar, Final, NamedTuple

import msgspec
import yaml

from podlaw.engine.values.records import Record

MERGE: Final = "<<"
TAG: Final = "tag:yaml.org,2002:"
_SPLIT_HINT: Final = "split it into several files"


class Limits(Record, frozen=True):
    """The limits of one text: bytes, values, values that aliases add, documents, and levels of nesting."""

    size: int
    nodes: int
    aliased: int = 200_000
    documents: int = 100_000
    depth: int = 100


class YamlError(yaml.MarkedYAMLError):
    """An error in a YAML text: ``problem`` says what is wrong, ``problem_mark`` where, ``hint`` what to do."""

    def __init__(self, problem: str, mark: Any = None, hint: str = "") -> None:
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
        raise TooLarge(f"is larger than {limits.size} bytes", hint=_SPLIT_HINT)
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


def _deep_copy(value: Any) -> Any:
    """Copy the target of an alias, so that a change in one place does not affect the other."""
    if isinstance(value, dict):
        return {key: _deep_copy(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_deep_copy(item) for item in value]
    return value


class _OpenCollection(msgspec.Struct):
    """A list or mapping whose end has not been read yet."""

    start: Any
    """Its first event."""
    content: list[Any] | dict[str, Any]
    key: Any
    """The event of the key whose value comes next; None if a key comes next. A list has its ``start`` here."""
    values_before: int
    """How many values had been read when it began."""
    name: str | None = None
    """The text of ``key``; None for a merge key."""
    height: int = 1
    """Its levels of nesting so far."""
    merged: set[str] = msgspec.field(default_factory=set)
    """The keys that only merge keys have set. To set one of them again is no repetition."""


class _Anchored(NamedTuple):
    """The target of an alias: the event of a scalar, or a finished list or mapping; with its size and its height."""

    value: Any
    size: int
    height: int = 0


class YamlReader:
    """Builds documents from events.

    Subclasses choose the values that are built, by overriding the public methods other than :meth:`documents`.
    """

    NOT_SCALAR: ClassVar = "a key has to be a scalar"

    def __init__(self, limits: Limits) -> None:
        self._limits = limits  # for all documents together
        self._nodes = 0  # keys and values
        self._values = 0
        self._aliased = 0  # the values that aliases have added
        self._open: list[_OpenCollection] = []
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
        """Yield each document in a stream of events, with the line that it begins in; raise :class:`YamlError`."""
        handlers: dict[type, Callable[[Any], None]] = {
            yaml.ScalarEvent: self._read_scalar,
            yaml.AliasEvent: self._read_alias,
            yaml.MappingStartEvent: self._begin_collection,
            yaml.SequenceStartEvent: self._begin_collection,
            yaml.MappingEndEvent: self._end_collection,
            yaml.SequenceEndEvent: self._end_collection,
        }

        count = 0
        first_line = 0
        for event in found:
            handle = handlers.get(type(event))
            if handle is not None:
                if not first_line:
                    first_line = event.start_mark.line + 1
                handle(event)
            elif isinstance(event, yaml.DocumentStartEvent):
                count += 1
                if count > self._limits.documents:
                    raise TooLarge(f"holds more than {self._limits.documents} documents", event.start_mark)
                first_line = 0
                root: list[Any] = []  # the document becomes its only item, so that every node has a parent
                self._open = [_OpenCollection(event, root, key=event, values_before=0)]
                self._anchored = {}
            elif isinstance(event, yaml.DocumentEndEvent):
                yield root[0], first_line

    def _read_scalar(self, event: Any) -> None:
        self._count(event)
        parent = self._open[-1]
        try:
            if parent.key is None:
                self._read_key(event, parent)
            else:
                self._add_value(self.scalar(event), parent)
        except ValueError as error:
            raise YamlError(str(error), event.start_mark) from None
        if event.anchor is not None:
            # Each alias reads the text again, so a long text counts as several values.
            self._anchored[event.anchor] = _Anchored(event, 1 + len(event.value) // 100)

    def _read_key(self, event: Any, parent: _OpenCollection) -> None:
        name = self.key(event)
        parent.key = event
        self._values -= 1  # it was counted like any scalar, but a key is no value
        if name == MERGE and (event.implicit[0] or event.tag == f"{TAG}merge"):  # in quotes, it is an ordinary key
            parent.name = None
            return

        if name in parent.content and name not in parent.merged:
            self.repeated(event, name[:100])
        parent.merged.discard(name)
        parent.name = name

    def _begin_collection(self, event: Any) -> None:
        values_before = self._values
        self._count(event)
        if isinstance(event, yaml.SequenceStartEvent):
            self._open.append(_OpenCollection(event, [], event, values_before))
        else:
            self._open.append(_OpenCollection(event, {}, None, values_before))

    def _end_collection(self, _: Any) -> None:
        finished = self._open.pop()
        parent = self._open[-1]
        value = self.collection(finished.start, finished.content)
        if finished.start.anchor is not None:
            size = self._values - finished.values_before
            self._anchored[finished.start.anchor] = _Anchored(value, size, finished.height)

        if parent.key is None:
            raise YamlError(self.NOT_SCALAR, finished.start.start_mark)
        parent.height = max(parent.height, finished.height + 1)
        self._add_value(value, parent)

    def _read_alias(self, event: Any) -> None:
        target = self._anchored.get(event.anchor)
        if target is None:
            raise YamlError(f"the alias *{event.anchor} stands for nothing that is complete", event.start_mark)
        self._aliased += target.size
        if self._aliased > self._limits.aliased:
            raise TooLarge(f"holds more than {self._limits.aliased} values from aliases", event.start_mark)

        parent = self._open[-1]
        value = target.value
        if isinstance(value, yaml.ScalarEvent):
            if parent.key is None:  # a key is written where the alias is, a value where the anchor is
                marks = event.start_mark, event.end_mark
                value = yaml.ScalarEvent(None, value.tag, value.implicit, value.value, *marks, value.style)
            self._read_scalar(value)
            return

        if parent.key is None:
            raise YamlError("an alias that is a key has to stand for a text", event.start_mark)
        self._count(event, target.size, target.height)
        parent.height = max(parent.height, target.height + 1)
        self._add_value(_deep_copy(value), parent)

    def _add_value(self, value: Any, parent: _OpenCollection) -> None:
        """Add the next item of a list, or the value of the last key."""
        if isinstance(parent.content, list):
            parent.content.append(value)
            return
        if parent.name is None:
            self._merge(value, parent)
        else:
            parent.content[parent.name] = self.entry(parent.key, value)
        parent.key = None

    def _merge(self, value: Any, parent: _OpenCollection) -> None:
        """Add the entries of a mapping, or of a list of mappings of which the first takes precedence."""
        content = self.content(value)
        mappings = [self.content(item) for item in content] if isinstance(content, list) else [content]
        if not all(isinstance(mapping, dict) for mapping in mappings):
            raise YamlError("a merge key (`<<`) wants a mapping or a list of mappings", parent.key.start_mark)
        for mapping in reversed(mappings):
            parent.merged.update(name for name in mapping if name not in parent.content)
            parent.content |= mapping

    def _count(self, event: Any, nodes: int = 1, height: int = 0) -> None:
        """Count one node, or all that an alias adds, and check the limits."""
        self._nodes += nodes
        self._values += nodes
        if len(self._open) + height > self._limits.depth + 1:
            raise TooDeep(f"is nested deeper than {self._limits.depth} levels", event.start_mark)
        if self._nodes > self._limits.nodes:
            raise TooLarge(f"holds more than {self._limits.nodes} values", event.start_mark, _SPLIT_HINT)
