"""Writes the archive of the profiles, for test suites that do not use podlaw.

python -m scripts.case_archive FOLDER

The archive has a file such as ``limit-range/1.35.jsonl`` for each profile and Kubernetes version, the specification,
and the digests of these files. The same checkout always gives the same bytes.
"""

import hashlib
import io
import json
import sys
import tarfile
from collections import defaultdict
from pathlib import Path
from typing import Final

from podlaw.conformance.case_files.corpus import shipped_files
from podlaw.installation import installed_version

ROOT: Final = Path(__file__).parents[1]
DOCUMENTS: Final = ("docs/profiles.md", "docs/case-format.md", "tools/podlaw/conformance/case.schema.json", "LICENSE")
README: Final = """# The conformance profiles of podlaw {version}

Each file such as `limit-range/1.35.jsonl` has the cases of one profile for one Kubernetes version, one in a line.
Give the `input` of a case to your code, and compare the result with `expect`, which Kubernetes' own code has answered.

[profiles.md](profiles.md) specifies the answers, and [case-format.md](case-format.md) describes the keys of a case.
`sha256sum -c SHA256SUMS` checks the files.

A report of `podlaw cases replay` on the same cases has the digest `sha256:{digest}`.
"""


def split_profiles() -> dict[str, bytes]:
    """Return the lines of the shipped cases whose id is ``profile/NAME/...``, by the name of their new file."""
    lines = defaultdict(list)
    for file in shipped_files().values():
        for line in file.read_bytes().splitlines(keepends=True):
            if b'"id":"profile/' in line:
                case = json.loads(line)
                _, profile, _ = case["id"].split("/", 2)
                lines[f"{profile}/{case['kubernetes']}.jsonl"].append(line)
    return {name: b"".join(lines[name]) for name in sorted(lines)}


def collect_files() -> dict[str, bytes]:
    """Return the content of the archive, by name."""
    digest = hashlib.sha256((ROOT / "tests" / "cases" / "SHA256SUMS").read_bytes()).hexdigest()
    files = {"README.md": README.format(version=installed_version(), digest=digest).encode()}
    files |= {Path(name).name: (ROOT / name).read_bytes() for name in DOCUMENTS}
    files |= split_profiles()
    sums = "".join(f"{hashlib.sha256(data).hexdigest()}  {name}\n" for name, data in files.items())
    return files | {"SHA256SUMS": sums.encode()}


def write_archive(folder: Path) -> Path:
    """Write the archive into a folder, and return its path."""
    top = f"podlaw-cases-{installed_version()}"
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"{top}.tar.xz"
    # The versions of a profile have nearly the same lines. xz finds such distant repetitions, and gzip does not.
    with tarfile.open(path, "w:xz", preset=3) as archive:
        for name, data in collect_files().items():
            entry = tarfile.TarInfo(f"{top}/{name}")
            entry.size = len(data)
            archive.addfile(entry, io.BytesIO(data))
    return path


if __name__ == "__main__":
    write_archive(Path(sys.argv[1]))
