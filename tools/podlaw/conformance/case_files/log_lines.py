"""Separates the entries of a file in JSON Lines from what else a decision log has: log lines, and cut-off entries.

For example, ``kubectl logs`` can print these four lines:

    {"id":"2026-01-05T10:00:00.000000Z/...", ...}                     an entry
    {"time":"...","level":"info","event":"..."}                       a log line, which is skipped
    {"time":"...","level":"warning","event":"gap","count":3, ...}     a gap of three calls
    {"id":"2026-01-05T10:00:07.0                                      a cut-off entry, so a gap of one call
"""

import re
from collections.abc import Iterable, Iterator
from itertools import chain, pairwise
from typing import Final, NamedTuple

import msgspec

from podlaw.manifests.files.compressed_files import CutOffError
from podlaw.manifests.objects.names import counted
from podlaw.server.decision_gaps import LOSS_EVENT, Gap, parse_gap

MISSING_CALLS: Final = "missing-calls"
"""The name of the test that stands for the calls which a log has lost."""

_EVENT_START: Final = rb'\{"time": ?"[^"]+", ?"level": ?"\w+", ?"event":'  # a long line is cut off, so is no JSON
_LOG_LINE: Final = re.compile(_EVENT_START + rb"|[IWEF]\d{4} \d\d:\d\d:|WARNING: All log messages before absl")
"""How the log lines of a server and of gRPC begin; ``kubectl logs`` prints them between the decisions."""

_DECISION: Final = re.compile(rb'\{"id": ?"\d{4}-\d\d-\d\dT[\d:.]+Z/')
"""How a decision begins, unlike a hand-written case: its id starts with a time."""

_SAMPLE_START: Final = b'{"id":"2000-01-01T00:00:00.000000Z/'
_ANY_START: Final = re.compile(_EVENT_START + b"|" + _DECISION.pattern)

_CUT_OFF: Final = Gap(count=1)


class Line(NamedTuple):
    """A line of a file that is not blank."""

    text: bytes
    number: int
    is_too_long: bool = False
    """Whether the reader has cut it off. That is an error, not a gap."""


def describe_missing(calls: int) -> str:
    """Return the sentence about missing calls for the summary of a report; "" if there are none."""
    if not calls:
        return ""
    return (
        f"{counted(calls, 'call')} {'is' if calls == 1 else 'are'} missing from the decision log, "
        f'so this result is incomplete. For the cause, search the server\'s log for "{LOSS_EVENT}".'
    )


def has_decision(text: bytes) -> bool:
    """Whether a part of a file shows that it is a decision log."""
    return bool(_DECISION.search(text))


def entries_and_gaps(lines: Iterable[Line]) -> Iterator[Line | Gap]:
    """Yield the lines that the caller has to decode, and a gap wherever calls are missing."""
    has_uncounted_cut = False
    for item in _classify(_read_up_to_cut(lines)):
        # A server that outlives its writer reports a gap next, which includes the call that was cut off.
        is_reported_gap = isinstance(item, Gap) and item is not _CUT_OFF
        if has_uncounted_cut and not is_reported_gap:
            yield _CUT_OFF
        has_uncounted_cut = item is _CUT_OFF
        if not has_uncounted_cut:
            yield item
    if has_uncounted_cut:
        yield _CUT_OFF


def _read_up_to_cut(lines: Iterable[Line]) -> Iterator[Line]:
    """Let a compressed log that is cut off end as a plain one does: with the beginning of a decision."""
    is_decision_log = False
    try:
        for line in lines:
            is_decision_log = is_decision_log or bool(_DECISION.match(line.text))
            yield line
    except CutOffError:
        if not is_decision_log:
            raise
        yield Line(_SAMPLE_START, 0)


def _classify(lines: Iterable[Line]) -> Iterator[Line | Gap]:
    """Yield entries, reported gaps and ``_CUT_OFF``. Only the last line that a writer wrote can be cut off."""
    end_of_file = Line(b"", 0)
    is_decision_log = False
    for line, following in pairwise(chain(lines, [end_of_file])):
        if line.is_too_long:
            yield line
            continue

        text = line.text
        if _DECISION.match(text):
            is_decision_log = True
            if continuation := _find_continuation(text):
                yield _CUT_OFF
                text = continuation

        # A tool such as jq may have reordered the keys. The search spares most lines from being decoded twice.
        if b'"event"' in text and (gap := parse_gap(text)):
            yield gap
            continue
        if _LOG_LINE.match(text):
            continue

        may_be_last = is_decision_log and (following is end_of_file or _LOG_LINE.match(following.text))
        yield _CUT_OFF if may_be_last and _is_cut_off(text) else Line(text, line.number)


def _find_continuation(decision: bytes) -> bytes:
    """Return what another process has appended to a cut-off decision, which lacks its line break; b"" if nothing."""
    start = _ANY_START.search(decision, 1) if _json_error(decision) else None
    return decision[start.start() :] if start else b""


def _is_cut_off(text: bytes) -> bool:
    """Whether a line is the beginning of a decision, and has no other defect."""
    text = text.rstrip(b"\r\n")
    with_whole_time = text + _SAMPLE_START[len(text) :]
    if not _DECISION.match(with_whole_time):
        return False
    # A number that ends after its sign or point is reported as invalid instead of truncated.
    return "truncated" in _json_error(text.rstrip(b"+-.eE"))


def _json_error(text: bytes) -> str:
    try:
        msgspec.json.decode(text, type=msgspec.Raw)
    except (msgspec.DecodeError, RecursionError) as error:
        return str(error)
    return ""
