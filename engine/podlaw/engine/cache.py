"""Caches compiled and checked rules on disk.

The cache never changes an answer. The key of an entry covers its name and the code that makes it.
``caching/keys.py`` makes all names. What the user's folder lacks is looked up in :data:`SHIPPED_FOLDER`.

An entry is read only if it is intact, and in the user's folder only if nobody but the user or root can have written it.
If anything is wrong with the cache, everything is computed without it.
"""

import contextlib
import gc
import hashlib
import marshal
import os
import stat
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import Any, Final

from podlaw.engine.syntax.api_fields import api_folder

MAX_ENTRIES: Final = 1024
"""The maximum number of entries; the least recently used are removed first."""

SHIPPED_FOLDER: Final = Path(__file__).parents[1] / "shipped_cache"
"""The read-only entries of a released wheel or an image. They are trusted like the code beside them."""

_DIGEST_BYTES: Final = 32
_SUFFIX: Final = ".compiled"


class Cache:
    """Entries in a folder: plain data and compiled code, by name. Without a folder nothing is stored."""

    def __init__(self, folder: Path | None = None, key: bytes = b"") -> None:
        """The folder need not exist. ``key`` separates these entries from all others in it."""
        self._folder = folder
        self._key = key

    @classmethod
    def of_user(cls) -> Cache:
        """Return the user's cache. Any change of the engine's code or of ``rules/api/`` invalidates its entries."""
        entries = cls(user_folder()).made_by(Path(__file__).parent)
        tables = api_folder()
        return entries.made_by(tables) if tables else entries

    def made_by(self, package: Path) -> Cache:
        """Return a cache in the same folder whose entries also depend on the code of a package."""
        try:
            return Cache(self._folder, self._key + code_digest(package))
        except OSError:  # if the code cannot be read, a change of it would go unnoticed
            return Cache()

    def kept[Result](self, name: str, make: Callable[[], Any], use: Callable[[Any], Result]) -> Result:
        """Return ``use(data)`` for an entry; ``make`` creates the data if the entry is missing or unusable."""
        data = self.read(name)
        if data is not None:
            with contextlib.suppress(Exception), no_garbage():
                return use(data)

        with no_garbage():
            data = make()
        result = use(data)
        self.write(name, lambda: data)
        return result

    def read(self, name: str) -> Any:
        """Return the data of an entry, None if there is none that can be trusted."""
        file_name = self._file_name(name)
        data = _read(self._folder / file_name, _read_if_trusted) if self._folder else None
        return _read(SHIPPED_FOLDER / file_name, Path.read_bytes) if data is None else data

    def write(self, name: str, make: Callable[[], Any]) -> None:
        """Store data that :mod:`marshal` can write; ``make`` is called only if the folder can be written."""
        if self._folder:
            with contextlib.suppress(OSError):
                _write(self._folder / self._file_name(name), make)

    def _file_name(self, name: str) -> str:
        return hashlib.sha256(self._key + name.encode()).hexdigest() + _SUFFIX


@contextlib.contextmanager
def no_garbage() -> Iterator[None]:
    """Pause garbage collection: most objects of the compiler stay alive, and collecting takes a third of the time."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_enabled:
            gc.enable()


def user_folder() -> Path | None:
    """Return the user's folder for compiled policies, None for a user without a home."""
    cache_home = Path(os.environ.get("XDG_CACHE_HOME", ""))
    if cache_home.is_absolute():
        return cache_home / "podlaw"

    home = Path(os.path.expanduser("~"))  # noqa: PTH111 - pathlib raises an error for a user without a home
    return home / ".cache" / "podlaw" if home.is_absolute() else None


@cache
def code_digest(package: Path) -> bytes:
    """Return the digest of a package's code and schemas."""
    digest = hashlib.sha256()
    paths = (f"{folder}/{name}" for folder, _, names in os.walk(package) for name in names)
    for path in sorted(path for path in paths if path.endswith((".py", ".json"))):
        with open(path, "rb", buffering=0) as file:  # noqa: PTH123 - pathlib would double the time
            digest.update(file.read())
    return digest.digest()


def _read(path: Path, read_bytes: Callable[[Path], bytes]) -> Any:
    """Return the data in a file, None if it is missing, damaged, or not trusted."""
    try:
        content = memoryview(read_bytes(path))
    except OSError:
        return None

    digest, data = content[:_DIGEST_BYTES], content[_DIGEST_BYTES:]
    if digest != _digest(path, data):
        return None
    return marshal.loads(data)  # noqa: S302 - intact and trusted


def _read_if_trusted(path: Path) -> bytes:
    """Return the bytes of a file; raise OSError if it is missing, or others can have written it."""
    flags = os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK  # follow no link, and do not wait for a named pipe
    with open(os.open(path, flags), "rb") as file:  # noqa: PTH123 - a descriptor
        if not _is_trusted(os.fstat(file.fileno())):
            raise PermissionError(path)
        with contextlib.suppress(OSError):  # the folder can be read-only
            os.utime(file.fileno())  # so that `remove_oldest` keeps it
        return file.read()


def _is_trusted(status: os.stat_result) -> bool:
    """Whether this is a regular file that only the user or root can write."""
    has_trusted_owner = status.st_uid in (0, os.geteuid())
    others_can_write = status.st_mode & (stat.S_IWGRP | stat.S_IWOTH)
    return stat.S_ISREG(status.st_mode) and has_trusted_owner and not others_can_write


def _digest(path: Path, data: bytes | memoryview) -> bytes:
    """Return the digest of an entry; it includes the file name, so that a renamed entry is rejected."""
    digest = hashlib.blake2b(path.name.encode(), digest_size=_DIGEST_BYTES)
    digest.update(data)
    return digest.digest()


def _write(path: Path, make: Callable[[], Any]) -> None:
    """Write an entry atomically, and remove the oldest entries beyond :data:`MAX_ENTRIES`.

    :raises OSError: if the folder cannot be written.
    """
    import tempfile

    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    descriptor, temporary = tempfile.mkstemp(dir=path.parent, suffix=_SUFFIX)
    try:
        with open(descriptor, "wb") as file:  # noqa: PTH123 - an open file
            data = marshal.dumps(make())
            file.writelines((_digest(path, data), data))
        Path(temporary).replace(path)
    except BaseException:
        Path(temporary).unlink()
        raise

    remove_oldest(path.parent, _SUFFIX, MAX_ENTRIES)


def remove_oldest(folder: Path, suffix: str, most: int) -> None:
    """Remove the oldest files with a suffix if a folder has more than ``most``."""
    try:
        with os.scandir(folder) as listing:  # this runs after each write, and pathlib takes several times as long
            files = [file for file in listing if file.name.endswith(suffix)]
    except OSError:
        return
    if len(files) <= most:
        return

    entries = []
    for file in files:
        with contextlib.suppress(OSError):  # another process removed it
            entries.append((file.stat().st_mtime, file.path))
    for _, path in sorted(entries)[:-most]:
        Path(path).unlink(missing_ok=True)
