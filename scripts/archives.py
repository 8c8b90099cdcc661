"""Unpacks the archives that this repository makes, with every supported Python."""

import tarfile
from pathlib import Path


def unpack(path: Path, folder: Path) -> None:
    """Unpack a tar archive. Python has filters only since 3.11.4, and 3.12 warns unless one is chosen."""
    with tarfile.open(path) as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall(folder)  # noqa: S202 - our own archives
