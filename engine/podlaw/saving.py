"""Replaces files so that a full disk or an interruption leaves the old ones whole."""

import os
import shutil
from collections.abc import Callable, Mapping
from contextlib import nullcontext, suppress
from pathlib import Path

from podlaw.termination import uninterrupted


@uninterrupted()
def replace_files(
    contents: Mapping[Path, bytes], last_check: Callable[[], None] = lambda: None, *, must_keep_owners: bool = False
) -> None:
    """Write files, keeping their modes and links. None is replaced until all new ones are on the disk.

    Only root can keep another user as the owner. With ``must_keep_owners``, that is an error for everyone else.

    :raises OSError: if one cannot be written. ``last_check`` can raise it too, just before the first is replaced.
    """
    copies: dict[Path, Path] = {}
    try:
        for file, data in contents.items():
            # A rename is only atomic within one file system, so the copy lies beside the file itself.
            target = Path(os.path.realpath(file))
            copies[target] = target.with_name(f".podlaw-{os.urandom(6).hex()}")
            try:
                _write_copy(copies[target], data, target, must_keep_owner=must_keep_owners)
            except OSError as error:
                raise OSError(error.errno, f"{error.strerror}; no file was written", str(file)) from None
        last_check()
        for target, copy in copies.items():
            copy.replace(target)
    finally:
        for copy in copies.values():
            copy.unlink(missing_ok=True)


def _write_copy(copy: Path, data: bytes, original: Path, *, must_keep_owner: bool) -> None:
    """Create a file with the owner and mode of the one that it will replace, if that exists."""
    replaces = original.exists()
    copy.touch(0o600 if replaces else 0o666, exist_ok=False)
    with copy.open("wb") as stream:
        stream.write(data)
        stream.flush()
        os.fsync(stream.fileno())
    if not replaces:
        return

    old, new = original.stat(), copy.stat()
    if (old.st_uid, old.st_gid) != (new.st_uid, new.st_gid):
        with nullcontext() if must_keep_owner else suppress(PermissionError):
            os.chown(copy, -1, old.st_gid)  # any member of the group may do this
            os.chown(copy, old.st_uid, -1)
    shutil.copystat(original, copy)
    os.utime(copy)  # copystat has also copied the old time of modification


def is_device(file: Path) -> bool:
    """Whether a name stands for a stream, such as ``/dev/stdout`` or a pipe, which cannot be renamed."""
    return file.parent in (Path("/dev"), Path("/dev/fd")) or file.is_fifo() or file.is_char_device()
