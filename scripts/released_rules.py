"""Records the rules in ``tests/released``, so that copies of them do not count as house rules."""

import json
import tarfile
import tempfile
import textwrap
from pathlib import Path

from podlaw.engine.loading.house_rules import RELEASED, fingerprint
from podlaw.engine.loading.loader import load


def main() -> None:
    """Write the fingerprints."""
    fingerprints: set[str] = set()
    for path in Path(__file__).resolve().parent.parent.glob("tests/released/*/rules.tar.xz"):
        with tempfile.TemporaryDirectory() as folder, tarfile.open(path) as archive:
            archive.extractall(folder, filter="data")
            tree = load(Path(folder, "rules"))
        fingerprints.update(fingerprint(rule) for part in (tree, *tree.parts.values()) for rule in part.rules())
    RELEASED.write_text(textwrap.fill(json.dumps(sorted(fingerprints)), 120) + "\n", "ascii")


if __name__ == "__main__":
    main()
