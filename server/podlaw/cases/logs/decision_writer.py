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
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Final

from podlaw.cases.logs.logged import NodeTooLargeError, make_cases
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.cases.logs.secret_fields import secret_fields
from podlaw.engine import Policy
from podlaw.manifests.decoding.plain_json import encode_like_python
from podlaw.server.decision_gaps import Gap, format_gap
from podlaw.server.decision_log import STANDARD_OUTPUT, Done, Entry, Unmasked, append

_MEBIBYTE: Final = 1024 * 1024
_NICE: Final = 10
_NO_GAP: Final = Gap(count=0)


def main(server: Connection, file: Path, max_bytes: int) -> None:
    """Append the calls that arrive to ``file``, which is renamed to ``FILE.1`` when it reaches ``max_bytes``.

    The file ``-`` is standard output, which has no limit. The server sends its rules before the first call.
    """
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.SIG_IGN)

    cache = PolicyCache()
    write = _print if file == STANDARD_OUTPUT else partial(append, file, max_bytes=max_bytes)
    unrecorded = _NO_GAP
    has_low_priority = False
    with suppress(EOFError, OSError):  # the server has closed the socket
        while True:
            message = server.recv()
            if isinstance(message, Gap):
                unrecorded = _record_gap(replace(message, count=unrecorded.count + message.count), write, server)
                continue

            if isinstance(message, bytes):
                _switch_rules(cache, message, server)
            else:
                unrecorded = _record_gap(unrecorded, write, server)
                _send(server, _write_entry(message, cache, write, file))

            # The rules are loaded now. At a low priority, that can take minutes on a busy machine.
            if not has_low_priority:
                os.nice(_NICE)
                has_low_priority = True


def _write_entry(entry: Entry, cache: PolicyCache, write: Callable[[bytes], None], file: Path) -> Done:
    """Write the cases of a call, and return whether that worked."""
    try:
        for case in make_cases(entry, cache):
            write(encode_like_python(case) + b"\n")
    except OSError as error:
        return Done(f"{file}: {error.strerror}")
    except NodeTooLargeError as error:
        return Done(str(error))
    except Exception as error:  # one call must not stop the others; the message could contain a manifest
        return Done(type(error).__name__)
    return Done()


def _record_gap(gap: Gap, write: Callable[[bytes], None], server: Connection) -> Gap:
    """Try to write a gap, and return what is still to be recorded."""
    if gap.count:
        try:
            write(format_gap(gap))
        except OSError:
            return gap
        _send(server, gap)
    return _NO_GAP


def _switch_rules(cache: PolicyCache, pickled_files: bytes, server: Connection) -> None:
    """Use the rules that the server has sent, and tell it which secrets they keep from being masked."""
    policies = [Policy.from_files(files) for files in pickle.loads(pickled_files)]  # noqa: S301 - from the server
    cache.use(policies)

    if fields := dict.fromkeys(field for policy in policies for field in secret_fields(policy)):
        _send(server, Unmasked(list(fields)))


def _send(server: Connection, message: Done | Gap | Unmasked) -> None:
    with suppress(OSError):  # the server has ended, but the calls that it has sent are still written
        server.send(message)


def _print(line: bytes) -> None:
    while line:
        line = line[os.write(1, line) :]


if __name__ == "__main__":
    main(Connection(0), Path(sys.argv[1]), int(sys.argv[2]) * _MEBIBYTE)
