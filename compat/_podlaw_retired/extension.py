"""Names of ``engine.syntax.extension`` in 13b3c2b."""

from collections.abc import Mapping

from podlaw.engine.loading.extension import Merged, extend
from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.loading.released_copies import Dropping
from podlaw.engine.loading.replacing import SwitchedOff

OWN = "/"


def extended(files: Mapping[str, ParsedFile]) -> tuple[dict[str, ParsedFile], tuple[SwitchedOff, ...]]:
    """Merge the files whose keys begin with ``OWN`` into the others; also return the rules that no longer apply."""
    base = {key: file for key, file in files.items() if not key.startswith(OWN)}
    folder = {key.removeprefix(OWN): file for key, file in files.items() if key.startswith(OWN)}
    merged = extend(Merged.of_root(base, Dropping.NONE), folder)
    return {key.removeprefix("1:"): file for key, file in merged.files.items()}, merged.switched_off
