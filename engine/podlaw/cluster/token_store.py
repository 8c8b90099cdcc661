"""Saves renewed tokens in the kubeconfig that the old ones came from.

As in kubectl, the file is written in place, so it keeps its owner, mode and links, and may be mounted into a container.
Comments, layout and all other fields stay as they are.
"""

import fcntl
import json
import os
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from io import FileIO
from pathlib import Path
from time import sleep
from typing import Any, Final

import yaml
from yaml.constructor import SafeConstructor

from podlaw.cluster.errors import ClusterError
from podlaw.cluster.kubeconfig import UserSource, no_connection, read_user
from podlaw.termination import uninterrupted

_SPARE_BYTES: Final = 16 * 1024
"""The file must be able to grow by this much, because the new tokens can be longer."""

_POLL_SECONDS: Final = 0.05
_WRITE_SECONDS: Final = 2
_RENEWAL_SECONDS: Final = 120


def provider_config(user: Mapping[str, Any]) -> dict[str, str]:
    """Return the settings of a user's ``auth-provider``, without empty ones."""
    config = user.get("auth-provider", {}).get("config") or {}
    if not isinstance(config, dict):
        raise no_connection("the config of auth-provider has the wrong type")
    return {key: str(value) for key, value in config.items() if value}


class TokenStore:
    """The entry of one user in a kubeconfig. All methods raise :class:`ClusterError`."""

    def __init__(self, source: UserSource) -> None:
        self._source = source
        self._file = source.file
        self._lock_file = Path(f"{source.file}.lock")

    @contextmanager
    def locked(self) -> Iterator[None]:
        """Keep other podlaw commands from renewing the same tokens.

        kubectl's lock file cannot be held for that long: if kubectl finds it, it discards the tokens it has renewed.
        """
        if not self._file.resolve().is_file():  # such as a pipe
            raise self._not_renewed("is not a regular file", "Name the original file, or log in again")

        with ExitStack() as stack:
            with suppress(OSError):  # some network file systems have no such locks
                stream = stack.enter_context(self._file.open("rb"))
                if not _acquire(lambda: fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB), _RENEWAL_SECONDS):
                    raise self._not_renewed("is locked by another command", "Try again when that has ended")
            yield

    def read(self) -> dict[str, str]:
        """Return the settings and tokens that are in the file now."""
        return provider_config(read_user(self._source))

    def require_writable(self) -> None:
        """Try every step of saving, but leave the content of the file as it is."""
        try:
            with self._editing() as (stream, is_contested):
                if is_contested:
                    raise self._not_renewed("is locked", f"If no kubectl is running, delete {self._lock_file}")
                content = stream.readall()
                _with_tokens(content, self._source.name, {"id-token": "new ID", "refresh-token": "new refresh"})
                _grow(stream, len(content) + _SPARE_BYTES)
                stream.truncate(len(content))
        except OSError as error:
            # Never advise a copy: renewing its tokens would end the login in the original.
            remedy = "Make that file writable, or log in again"
            raise self._not_renewed(f"cannot be written ({error.strerror})", remedy) from None
        except _LayoutError:
            problem = "has an encoding or layout that podlaw cannot edit"
            raise self._not_renewed(problem, "To renew it, run `kubectl version` with the same context") from None

    def save(self, tokens: Mapping[str, str], spent: str) -> None:
        """Save the successors of the refresh token ``spent``, unless the user has logged in again meanwhile."""
        try:
            with self._editing() as (stream, _):  # by now, a forgotten lock file must not cost the login
                if self.read().get("refresh-token") == spent:
                    _overwrite(stream, _with_tokens(stream.readall(), self._source.name, tokens))
        except (OSError, _LayoutError) as error:
            reason = getattr(error, "strerror", "it has just changed")
            raise no_connection(f"the new tokens cannot be saved in {self._file} ({reason}): log in again") from None

    @contextmanager
    def _editing(self) -> Iterator[tuple[FileIO, bool]]:
        """Open the file under kubectl's lock. Also yield whether another program has not given up that lock."""
        with uninterrupted(), ExitStack() as stack:
            is_contested = False
            with suppress(OSError):  # the folder can be read-only although the file is not
                is_contested = not _acquire(lambda: self._lock_file.touch(0, exist_ok=False), _WRITE_SECONDS)
                if not is_contested:
                    stack.callback(self._lock_file.unlink, missing_ok=True)
            yield stack.enter_context(FileIO(self._file, "r+")), is_contested

    def _not_renewed(self, problem: str, remedy: str) -> ClusterError:
        return no_connection(f"the ID token has expired, and was not renewed because {self._file} {problem}. {remedy}")


def _acquire(try_lock: Callable[[], None], seconds: float) -> bool:
    """Wait for a lock, and return whether it was acquired in time."""
    for _ in range(round(seconds / _POLL_SECONDS)):
        with suppress(BlockingIOError, FileExistsError):
            try_lock()
            return True
        sleep(_POLL_SECONDS)
    return False


def _overwrite(stream: FileIO, content: bytes) -> None:
    """Replace the content of a file, which is a whole kubeconfig after each step, even if the disk is full."""
    _grow(stream, len(content))
    padded = content.ljust(stream.tell(), b"\n")
    stream.seek(0)
    _write(stream, padded)
    stream.truncate(len(content))


def _grow(stream: FileIO, size: int) -> None:
    """Append empty lines until a file has at least this size; take them back if they do not fit."""
    end = stream.seek(0, os.SEEK_END)
    try:
        _write(stream, b"\n" * (size - end))
    except OSError:
        stream.truncate(end)
        raise


def _write(stream: FileIO, data: bytes) -> None:
    while data:
        data = data[stream.write(data) :]
    os.fsync(stream)


class _LayoutError(Exception):
    """A kubeconfig that is written in a way that podlaw cannot edit."""


def _with_tokens(content: bytes, user: str, tokens: Mapping[str, str]) -> bytes:
    """Return a kubeconfig with new values in the ``auth-provider`` of a user who has a ``refresh-token``.

    :raises _LayoutError: if the file is not in UTF-8, or the edit would not give these values.
    """
    try:
        text = content.decode()
        expected = {**_read_config(text, user), **tokens}
        for key, token in tokens.items():
            text = _set_field(text, _find_config(text, user), key, json.dumps(token))
        if _read_config(text, user) == expected:
            return text.encode()
    except yaml.YAMLError, LookupError, TypeError, ValueError:
        pass  # its message would quote the file, and so its secrets
    raise _LayoutError


def _read_config(text: str, user: str) -> Any:
    return _construct(_find_config(text, user))


def _find_config(text: str, user: str) -> Any:
    """Return the YAML node with the settings of a user's ``auth-provider``."""
    items = _fields(yaml.compose(text, yaml.SafeLoader))["users"].value
    node = {str(_construct(_fields(item)["name"])): item for item in items}[user]
    for key in ("user", "auth-provider", "config"):
        node = _fields(node)[key]
    return node


def _construct(node: Any) -> Any:
    constructor: Any = SafeConstructor()
    return constructor.construct_document(node)


def _fields(mapping: Any) -> dict[str, Any]:
    """Return the nodes in a mapping by their keys, including those that ``<<`` merges into it."""
    if not isinstance(mapping, yaml.MappingNode):
        raise _LayoutError
    SafeConstructor().flatten_mapping(mapping)
    return {key.value: value for key, value in mapping.value}


def _set_field(text: str, config: Any, key: str, literal: str) -> str:
    old = _fields(config).get(key)
    if old is None:
        return _add_field(text, config, f'"{key}": {literal}')

    end = old.end_mark.index
    # Unlike the node, its token begins after any anchor, which other entries may refer to.
    for token in yaml.scan(text, yaml.SafeLoader):
        if isinstance(token, yaml.ScalarToken) and token.start_mark and token.end_mark and token.end_mark.index == end:
            end = len(text[:end].rstrip())  # a block scalar includes the line breaks after it
            return f"{text[: token.start_mark.index]}{literal}{text[end:]}"
    return f"{text[:end]} {literal}{text[end:]}"  # nothing follows the colon


def _add_field(text: str, config: Any, field: str) -> str:
    """Insert a field before ``refresh-token``."""
    start = {key.value: key.start_mark for key, _ in config.value}["refresh-token"]
    line_break = "\r\n" if "\r\n" in text else "\n"
    separator = ", " if config.flow_style else line_break + " " * start.column
    return f"{text[: start.index]}{field}{separator}{text[start.index :]}"
