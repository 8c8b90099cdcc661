"""The entry point of the ``podlaw`` command. It imports nothing that can fail, so that it can report any crash."""

import atexit
import contextlib
import gc
import os
import sys
from collections.abc import Sequence


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command and return its exit status: 130 after Ctrl-C, and 2 after a crash, since 1 means "rejected"."""
    if arguments is None:
        # podlaw runs as a program of its own. Its modules and rules live until the end, so collect garbage rarely.
        gc.set_threshold(200_000)
        atexit.register(gc.freeze)

    try:
        from podlaw.cli.main import main as run  # it imports most of podlaw

        return run(arguments)
    except KeyboardInterrupt:
        return 130
    except SystemExit:
        raise
    except BaseException as error:  # a cancelled task is no `Exception`
        with contextlib.suppress(Exception):  # the status holds even if nothing can be written
            _report(error)
        return 2


def _report(error: BaseException) -> None:
    """Describe a crash in one line, after its traceback if the user asked for that."""
    if os.environ.get("PODLAW_TRACEBACK"):
        sys.excepthook(type(error), error, error.__traceback__)
    error.__traceback__ = error.__context__ = None  # after a MemoryError, this frees the frames and their data
    cause = " ".join(f"{type(error).__name__}: {error}".split()).removesuffix(":")
    printable = "".join(character if character.isprintable() else "?" for character in cause)
    sys.stderr.write(f"podlaw: crashed with {printable} (PODLAW_TRACEBACK=1 shows where)\n")


if __name__ == "__main__":
    sys.exit(main())
