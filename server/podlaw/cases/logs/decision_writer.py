"""The process that writes the decision log of ``podlaw serve``.

It gets the calls on standard input, and ends when the server closes that.
"""

import os
import pickle
import signal
import sys
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Final

from podlaw.cases.logs.logged import NodeTooLargeError, make_cases
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.cases.logs.secret_fields import secret_fields
from podlaw.engine import Policy
from podlaw.manifests.decoding.plain_json import encode_like_python
from podlaw.server.decision_gaps import Gap, format_gap
from podlaw.server.decision_log import RECORDED, SECRETS, STANDARD_OUTPUT, WRITTEN, Entry, append

_MEBIBYTE: Final = 1024 * 1024
_NICE: Final = 10
_NO_GAP: Final = Gap(count=0)


def main(file: Path, max_bytes: int) -> None:
    """Append the calls that arrive to ``file``, which is renamed to ``FILE.1`` when it reaches ``max_bytes``.

    The file ``-`` is standard output, which has no limit. The server sends its rules before the first call.
    """
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.SIG_IGN)

    cache = PolicyCache()
    write = _print if file == STANDARD_OUTPUT else partial(append, file, max_bytes=max_bytes)
    unrecorded = _NO_GAP
    has_low_priority = False
    while (message := _receive()) is not None:
        if isinstance(message, Gap):
            unrecorded = _record_gap(replace(message, count=unrecorded.count + message.count), write)
            continue

        if isinstance(message, bytes):
            _switch_rules(cache, message)
        else:
            unrecorded = _record_gap(unrecorded, write)
            _write_entry(message, cache, write, file)

        # The rules are loaded now. At a low priority, that can take minutes on a busy machine.
        if not has_low_priority:
            os.nice(_NICE)
            has_low_priority = True


def _write_entry(entry: Entry, cache: PolicyCache, write: Callable[[bytes], None], file: Path) -> None:
    """Write the cases of a call, and tell the server whether that worked."""
    try:
        for case in make_cases(entry, cache):
            write(encode_like_python(case) + b"\n")
    except OSError as error:
        _report_failure(f"{file}: {error.strerror}")
    except NodeTooLargeError as error:
        _report_failure(str(error))
    except Exception as error:  # one call must not stop the others; the message could contain a manifest
        _report_failure(type(error).__name__)
    else:
        _send_to_server(WRITTEN)


def _record_gap(gap: Gap, write: Callable[[bytes], None]) -> Gap:
    """Try to write a gap, and return what is still to be recorded."""
    if gap.count:
        try:
            write(format_gap(gap))
        except OSError:
            return gap
        _send_to_server(f"{RECORDED}{gap.total}")
    return _NO_GAP


def _switch_rules(cache: PolicyCache, pickled_files: bytes) -> None:
    """Use the rules that the server has sent, and tell it which secrets they keep from being masked."""
    policies = [Policy.from_files(files) for files in pickle.loads(pickled_files)]  # noqa: S301 - from the server
    cache.use(policies)

    fields = dict.fromkeys(field for policy in policies for field in secret_fields(policy))
    if fields:
        _send_to_server(f"{SECRETS}{', '.join(fields)}")


def _receive() -> Entry | Gap | bytes | None:
    """Return the next call or gap, or the pickled files of new rules; None when the server has closed the socket."""
    try:
        message = pickle.load(sys.stdin.buffer)  # noqa: S301 - from the server that started this process
    except EOFError, OSError, pickle.UnpicklingError:
        return None
    return message if isinstance(message, bytes | Gap) else Entry(*message)


def _report_failure(reason: str) -> None:
    """Tell the server that a call could not be written."""
    _send_to_server(repr(reason))


def _send_to_server(line: str) -> None:
    """Write a line to standard input, which is a socket to the server."""
    with suppress(OSError):  # the server has ended
        os.write(0, f"{line}\n".encode())


def _print(line: bytes) -> None:
    while line:
        line = line[os.write(1, line) :]


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]) * _MEBIBYTE)
