"""Reads the events in a Kubernetes audit log (``audit.k8s.io/v1``, JSON Lines)."""

import sys
from collections.abc import Iterator
from contextlib import nullcontext
from datetime import datetime
from http import HTTPStatus
from pathlib import Path
from typing import Annotated, Any, Final

import msgspec

from podlaw.manifests.files.compressed_files import read_lines

MAX_LINE: Final = 64 * 1024 * 1024
_Time = Annotated[datetime, msgspec.Meta(tz=True)]


class Reference(msgspec.Struct, rename="camel", frozen=True):
    """What a request is about."""

    api_group: str = ""
    resource: str = ""
    subresource: str = ""
    namespace: str = ""
    name: str = ""


class Event(msgspec.Struct, rename="camel", kw_only=True):
    """The fields of an event that cases need."""

    id: str = msgspec.field(name="auditID")
    stage: str
    verb: str
    uri: str = msgspec.field(name="requestURI")
    begin: _Time = msgspec.field(name="requestReceivedTimestamp")
    end: _Time = msgspec.field(name="stageTimestamp")
    target: Reference = msgspec.field(name="objectRef", default=Reference())
    user: dict[str, Any] = {}
    user_agent: str = ""
    annotations: dict[str, str] = {}
    response_status: dict[str, Any] = {}
    request_object: Any = None
    response_object: Any = None

    @property
    def has_succeeded(self) -> bool:
        """Whether the server did what was asked."""
        return self.response_status.get("code") in (HTTPStatus.OK, HTTPStatus.CREATED, HTTPStatus.ACCEPTED)

    @property
    def is_dry_run(self) -> bool:
        """Whether nothing was stored; a deletion can say so in its body."""
        return "dryRun=All" in self.uri or (isinstance(self.request_object, dict) and "dryRun" in self.request_object)

    @property
    def is_by_api_server(self) -> bool:
        """Whether the API server called itself, as it does to charge a quota."""
        return self.user.get("username") == "system:apiserver"


def read_events(name: str, errors: list[str]) -> Iterator[Event]:
    """Yield the completed requests in a file, which can be compressed; "-" is standard input."""
    damaged_lines = 0
    try:
        for number, line in enumerate(_read_lines(name), 1):
            if not line.strip():
                continue
            try:
                event = msgspec.json.decode(line, type=Event)
                if event.stage == "ResponseComplete":
                    yield event
            except (msgspec.DecodeError, RecursionError) as error:
                damaged_lines += 1
                if damaged_lines == 1:
                    errors.append(f"{name}:{number}: not an audit event in one line of JSON: {error}")
    except OSError as error:
        errors.append(f"{name}: {error.strerror or error}")
    if damaged_lines > 1:
        errors.append(f"{name}: {damaged_lines} lines in all are not audit events")


def _read_lines(name: str) -> Iterator[str]:
    with nullcontext(sys.stdin.buffer) if name == "-" else Path(name).open("rb") as stream:
        for line in read_lines(stream, MAX_LINE):
            if len(line) >= MAX_LINE:
                raise OSError(f"a line has more than {MAX_LINE >> 20} MiB")
            yield line.decode(errors="replace")
