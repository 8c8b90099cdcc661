"""Asks another implementation through the protocol of ``podlaw cases answer``: one line in, one line out."""

import os
import select
import subprocess
import time
from collections.abc import Sequence
from contextlib import suppress
from signal import SIGKILL
from typing import Any, Final

from podlaw.conformance.case_files.format import LINE, Case
from podlaw.conformance.case_files.mask_repairs import without_masks
from podlaw.conformance.replaying import CaseResult, TargetError, compare_answers
from podlaw.manifests.decoding.decoder import ManifestError, decode, encode

MAX_FAILURES: Final = 20
"""After so many cases in a row without a valid line, the run ends."""

_CHUNK: Final = 65536


class _ProtocolError(Exception):
    """What a program did instead of answering."""


class Program:
    """A program that answers cases; it is started again after each crash, timeout or invalid line."""

    def __init__(self, command: Sequence[str], seconds: float) -> None:
        """``seconds`` is the time limit for each case, and includes the start of the program."""
        self._command = command
        self._seconds = seconds
        self._process: subprocess.Popen[bytes] | None = None
        self._output = bytearray()
        self._failures = 0

    def outcome(self, case: Case, facets: list[str]) -> CaseResult:
        """Return the result of a case; raise :class:`TargetError` if the program does not work at all."""
        if self._failures >= MAX_FAILURES:
            raise TargetError(f"{self._command[0]} failed on {MAX_FAILURES} cases in a row")

        needs_masks = case.operation != "CREATE" or "warnings" in facets  # both depend on fields that no rule reads
        inputs = case.input if needs_masks else without_masks(case.input)
        request = {"id": case.id, "kubernetes": case.kubernetes, "input": inputs, "facets": facets}
        try:
            answer = _parse_answer(self._exchange(encode(request) + b"\n"), case)
        except _ProtocolError as error:
            self._failures += 1
            self.close(0)
            return compare_answers(case, facets, {}, f"the program {error}")

        self._failures = 0
        reason = str(answer.get("error") or "the answer lacks it")
        return compare_answers(case, facets, answer.get("expect") or {}, reason)

    def close(self, grace: float = 2) -> None:
        """Close the input of the program, wait up to ``grace`` seconds, then kill its process group."""
        process, self._process = self._process, None
        self._output.clear()
        if process is None or process.stdin is None:
            return
        with process:
            try:
                process.stdin.close()
                with suppress(subprocess.TimeoutExpired):
                    process.wait(grace)
            finally:
                with suppress(ProcessLookupError, PermissionError):
                    os.killpg(process.pid, SIGKILL)

    def _start(self) -> subprocess.Popen[bytes]:
        try:
            return subprocess.Popen(  # noqa: S603 - the user's own command, without a shell
                self._command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0, start_new_session=True
            )
        except OSError as error:
            raise TargetError(f"{self._command[0]} does not start: {error.strerror}") from None

    def _exchange(self, request: bytes) -> bytes:
        """Write and read at the same time, so that a full pipe cannot outlast the time limit."""
        if self._process is None:
            self._process = self._start()
        process = self._process
        stdin, stdout = (stream.fileno() for stream in (process.stdin, process.stdout) if stream)
        os.set_blocking(stdin, False)

        deadline = time.monotonic() + self._seconds
        unsent = memoryview(request)
        while unsent or b"\n" not in self._output:
            if (seconds := deadline - time.monotonic()) <= 0:
                raise _ProtocolError(f"took more than {self._seconds:g} s (it must flush each line; see --timeout)")
            readable, writable, _ = select.select([stdout], [stdin] if unsent else [], [], seconds)

            if writable:
                try:
                    written = os.write(stdin, unsent)
                except BrokenPipeError:
                    raise _ProtocolError(_describe_end(process)) from None
                unsent = unsent[written:]

            if readable:
                if not (chunk := os.read(stdout, _CHUNK)):
                    raise _ProtocolError(_describe_end(process))
                self._output += chunk
            if len(self._output) > LINE.size:
                raise _ProtocolError(f"wrote more than {LINE.size >> 20} MiB")

        line, self._output = self._output.split(b"\n", 1)
        return bytes(line)


def _describe_end(process: subprocess.Popen[bytes]) -> str:
    try:
        status = process.wait(2)
    except subprocess.TimeoutExpired:
        return "closed its input or output"
    return f"crashed with signal {-status}" if status < 0 else f"exited with status {status}"


def _parse_answer(line: bytes, case: Case) -> dict[str, Any]:
    with suppress(ManifestError):
        answer = decode(line, LINE)
        if answer.get("id") == case.id and isinstance(answer.get("expect"), dict | None):
            return answer
    raise _ProtocolError(f"wrote a line that does not answer this case: {line[:100].decode(errors='replace')!r}")
