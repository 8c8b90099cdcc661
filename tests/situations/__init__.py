"""Sets of objects that several tests send through several commands."""

from pathlib import Path

SITUATIONS = Path(__file__).parent
_COLLECTIONS = {SITUATIONS / name for name in ("advice", "namespaces", "verdicts")}
"""The folders whose files do not belong together."""


def list_files(path):
    """Return the files of a situation."""
    files = sorted(path.rglob("*")) if path.is_dir() else [path]
    return [file for file in files if file.suffix in (".yaml", ".json") and file.stem != "expected"]


def list_situations():
    """Return the name of each file of objects, and of each folder that has several."""
    files = list_files(SITUATIONS)
    folders = {file.parent for file in files} - _COLLECTIONS
    return sorted(str(path.relative_to(SITUATIONS)) for path in (*files, *folders))
