"""Folders as the kubelet writes a ConfigMap volume (``AtomicWriter`` in pkg/volume/util)."""

import shutil
import tempfile
from pathlib import Path


def mount(volume, files):
    """Write or update a volume: a new hidden folder, a swap of the link ``..data``, and a link for each name."""
    volume.mkdir(exist_ok=True)
    data = volume / "..data"
    old = data.resolve() if data.exists() else None
    new = Path(tempfile.mkdtemp(prefix="..2026_01_01_00_00_00.", dir=volume))
    for name, text in files.items():
        (new / name).parent.mkdir(exist_ok=True)
        (new / name).write_text(text)
    (volume / "..data_tmp").symlink_to(new.name)
    (volume / "..data_tmp").replace(data)
    for path in new.iterdir():
        if not (volume / path.name).is_symlink():
            (volume / path.name).symlink_to(f"..data/{path.name}")
    for path in volume.iterdir():
        if not path.exists():
            path.unlink()
    if old:
        shutil.rmtree(old)
    return volume
