"""Keeps recordings in a compressed file, one line of JSON for each."""

import json
import lzma
from pathlib import Path

from tests.scheduler.recording import Recording

SAMPLE = Path(__file__).with_name("sample.jsonl.xz")


def save(recordings: list[Recording], file: Path) -> None:
    lines = "".join(json.dumps(recording._asdict()) + "\n" for recording in recordings)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(lzma.compress(lines.encode()))


def load(file: Path) -> list[Recording]:
    return [Recording(**json.loads(line)) for line in lzma.decompress(file.read_bytes()).splitlines()]
