"""Keeps recordings in a compressed file, one line of JSON for each."""

import json
import lzma
from collections.abc import Sequence
from pathlib import Path

from tests.scheduler.recording import Recording
from tests.scheduler.update_recording import UpdateRecording

SAMPLE = Path(__file__).with_name("sample.jsonl.xz")
UPDATE_SAMPLE = Path(__file__).with_name("updates.jsonl.xz")


def save(recordings: Sequence[Recording | UpdateRecording], file: Path) -> None:
    lines = "".join(json.dumps(recording._asdict()) + "\n" for recording in recordings)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(lzma.compress(lines.encode()))


def load(file: Path) -> list[Recording | UpdateRecording]:
    lines = map(json.loads, lzma.decompress(file.read_bytes()).splitlines())
    return [UpdateRecording(**line) if "end" in line else Recording(**line) for line in lines]
