"""Notices that a server has died, so that its test fails at once, and shows the server's log."""

from contextlib import contextmanager

_LAST_CHARACTERS = 6000
_logs = {}
"""The log of each process that is being watched."""


@contextmanager
def watching(process, log):
    """Watch a process that the test needs until the block ends. An error within the block gets its log if it died."""
    _logs[process] = log
    try:
        yield
    except Exception as error:
        if process.poll() and (description := describe_end(process, log)) not in str(error):
            error.add_note(description)
        raise
    finally:
        del _logs[process]


def describe_end(process, log):
    command = " ".join(map(str, process.args))
    ending = log.read_text(errors="replace")[-_LAST_CHARACTERS:]
    return f"This server has ended with status {process.returncode}: {command}\nIts log ends with:\n{ending}"


def describe_deaths():
    """Describe the watched servers that have failed or were killed; return "" if there are none."""
    return "\n".join(describe_end(process, log) for process, log in list(_logs.items()) if process.poll())
