"""Records the fields of Pods and PVCs in ``rules/api/fields.json``: ``python -m recorder.api_fields``.

Building Kubernetes' code is slow, so a version is recorded again only if its modules or the Go program have changed.
Users' rules depend on the table, so an entry is never changed or removed.
"""

import hashlib
import json
import os
import subprocess
from pathlib import Path
from typing import Final

from recorder.minors import MINORS

_HERE: Final = Path(__file__).parent
TABLE: Final = _HERE.parent / "rules" / "api" / "fields.json"
_BUILD_FLAGS: Final = "-gcflags=all=-N -l -dwarf=false", "-ldflags=-s -w"
"""The flags of ``build.sh``, so that both programs share their compiled packages."""

Types = dict[str, dict[str, str]]
"""The fields of each type, as in ``{"Probe": {"periodSeconds": "int64 = 10"}}``."""


def digest_sources(minor: str) -> str:
    """Return a digest of the files that determine the recording of a version."""
    files = _HERE / "apifields" / "main.go", _HERE / "versions" / f"{minor}.mod"
    return hashlib.sha256(b"".join(file.read_bytes() for file in files)).hexdigest()[:16]


def record(minor: str) -> Types:
    """Run the Go program with the code of a Kubernetes version."""
    command = [str(_HERE / "go.sh"), minor, "run", *_BUILD_FLAGS, "./apifields"]
    types: Types = json.loads(subprocess.check_output(command, env={**os.environ, "GOGC": "400"}))  # noqa: S603
    return types


def merge(known: Types, recorded: Types) -> Types:
    """Return the known entries together with the new ones.

    :raises ValueError: if an entry has another type or default. It may lack its default, because of a feature gate.
    """
    merged = dict(known)
    for type_name, fields in recorded.items():
        merged[type_name] = fields | known.get(type_name, {})
        for name, entry in fields.items():
            kept = merged[type_name][name]
            without_default, _, _ = kept.partition(" = ")
            if entry not in (kept, without_default):
                advice = "decide what rules should read, and make an exception in recorder/apifields/main.go"
                raise ValueError(f"{type_name}.{name} has changed from `{kept}` to `{entry}`: {advice}")
    return merged


def main() -> None:
    """Bring the table up to date."""
    table = json.loads(TABLE.read_bytes())
    for minor in reversed(MINORS):
        digest = digest_sources(minor)
        if table["recorded from"].get(minor) != digest:
            table["types"] = merge(table["types"], record(minor))
            table["recorded from"][minor] = digest
            TABLE.write_text(json.dumps(table, indent=1, sort_keys=True) + "\n", "utf-8")


if __name__ == "__main__":
    main()
