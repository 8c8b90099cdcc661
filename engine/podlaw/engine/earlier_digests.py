"""Recognizes a rules folder by the digest that an earlier release gave it.

The digest of a folder covers the shipped rules that it extends, so it changes with every release. A decision log from
before 0.11.0 lacks the outcomes, and replaying it depends on whether the house rules are still the same. Later logs do
not need this, so no release is ever added to the data.
"""

import hashlib
import json
from functools import lru_cache
from pathlib import Path
from typing import Final

from podlaw.engine.loading.chain import path_in_chain
from podlaw.engine.loading.parsed_files import parse_file
from podlaw.engine.policy import Policy

_RELEASED: Final = Path(__file__).parent / "syntax" / "schema" / "released_files.json"
"""For each release up to 0.10.0, the digest of each file of its rules."""


@lru_cache(4)
def earlier_digests(policy: Policy) -> frozenset[str]:
    """Return the digests that a folder had up to 0.10.0; none unless it extends the shipped rules."""
    files = policy.rules.files
    if files is None or not files.extends_shipped:
        return frozenset()

    own_files = {}
    for depth, folder in enumerate((*files.extended_folders(), files), start=1):
        for file in folder.files:
            if digest := parse_file(file).digest:
                own_files[path_in_chain(file.path, depth)] = digest

    releases = json.loads(_RELEASED.read_bytes()).values()
    listings = (json.dumps(shipped_files | own_files, sort_keys=True) for shipped_files in releases)
    return frozenset(hashlib.sha256(listing.encode()).hexdigest() for listing in listings)
