"""``podlaw cases record --audit-log``: writes the cases, and says what it left out."""

import argparse
import sys
from pathlib import Path
from typing import Any

from podlaw.cases.logs.secret_fields import secrets_warning
from podlaw.cli.output.text import printable, printable_json, write_errors
from podlaw.conformance.case_files.format import CasesError
from podlaw.conformance.clusters.audit_cases import AuditCases
from podlaw.conformance.clusters.audit_events import read_events
from podlaw.conformance.clusters.limit_history import KINDS, LimitHistory
from podlaw.conformance.clusters.mutating_policies import POLICY
from podlaw.engine import Policy
from podlaw.manifests.decoding.decoder import ManifestError, decode_file, encode
from podlaw.manifests.documents import FILE
from podlaw.manifests.files.compressed_files import decompressed
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.names import counted


def record_audit_log(options: argparse.Namespace, policy: Policy) -> int:
    """Write a case for each request in the logs; return 0, or 2 if there is none or a part cannot be read."""
    files = [Path(name) for name in options.audit_log]
    empty = [file for file in files if file.is_file() and not file.stat().st_size]
    write_errors(f"{file}: is empty" for file in empty)

    recorder = _create_recorder(options, policy)
    errors: list[str] = []
    recorded = _write_cases(recorder, options.audit_log, errors)
    write_errors(errors)
    _write_summary(recorded, recorder, policy)
    return 2 if empty or errors or not recorded else 0


def _create_recorder(options: argparse.Namespace, policy: Policy) -> AuditCases:
    """Return a recorder that starts from the objects in the file of ``--limits``, if there is one."""
    history = LimitHistory()
    recorder = AuditCases(policy, history, options.kubernetes)
    if options.limits:
        constraints = _read_constraints(options.limits)
        history.begin_with(constraints)
        recorder.policies.begin_with(constraints)
    return recorder


def _write_cases(recorder: AuditCases, logs: list[str], errors: list[str]) -> int:
    """Write the cases and return their number. What cannot be read is added to ``errors``."""
    events = (event for log in dict.fromkeys(logs) for event in read_events(log, errors))
    count = 0
    for case in recorder.cases(events):
        count += 1
        sys.stdout.write(f"{printable_json(encode(case).decode())}\n")
    return count


def _write_summary(recorded: int, recorder: AuditCases, policy: Policy) -> None:
    if recorded and (warning := secrets_warning(policy)):
        sys.stderr.write(f"{warning}\n")

    skipped = recorder.skipped.total()
    total = counted(recorded + skipped, "request")
    sys.stderr.write(f"{total} for Pods and PVCs: {recorded} recorded, {skipped} not rebuilt\n")
    for reason, count in recorder.skipped.most_common():
        sys.stderr.write(f"{count:>6}  {printable(reason)}\n")


def _read_constraints(file: Path) -> list[Any]:
    try:
        with file.open("rb") as stream, decompressed(stream) as content:
            items = decode_file(content.read(FILE.size + 1), FILE).get("items")
    except OSError as error:
        raise CasesError([f"{file}: {error.strerror or error}"]) from None
    except ManifestError as error:
        raise CasesError([f"{file}: {error}"]) from None
    if not isinstance(items, list) or not all(map(_is_stored_limit, items)):
        raise CasesError([f"{file}: must be the output of `kubectl get {','.join(KINDS)} -A -o json`"])
    return items


def _is_stored_limit(item: Any) -> bool:
    kind = text_at(item, "kind")
    if kind in ("RuntimeClass", POLICY):  # these have no namespace
        return True
    return kind in KINDS.values() and bool(text_at(item, "metadata", "namespace"))
