"""Shows a program a folder with some files changed, without a write to that folder."""

from collections.abc import Mapping
from pathlib import Path

from podlaw.repositories.inputs.programs import RenderError


def mirror(top: Path, files: Mapping[Path, bytes], copy: Path) -> Path:
    """Make and return the folder ``copy``. It has these files of ``top``, and links to all else that is around them."""
    folders = {folder for file in files for folder in file.parents if folder.is_relative_to(top)}
    try:
        for folder in sorted(folders):
            (copy / folder.relative_to(top)).mkdir()
            if not folder.is_dir():
                continue
            for entry in set(folder.iterdir()) - folders:
                (copy / entry.relative_to(top)).symlink_to(entry)
        for file, data in files.items():
            edited = copy / file.relative_to(top)
            edited.unlink(missing_ok=True)  # a write through the link would change the original
            edited.write_bytes(data)
    except (OSError, UnicodeError) as error:
        raise RenderError("a folder or name cannot be read: pipe its output to `-f -`", str(error)) from None
    return copy
