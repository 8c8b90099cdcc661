"""The records of what podlaw's releases have contained, by which the loader recognizes the folders of their users."""

import json
from functools import cached_property
from pathlib import Path
from typing import cast


class Record[Content]:
    """A JSON file in ``schema/``."""

    def __init__(self, file_name: str) -> None:
        self.path = Path(__file__).parent / "schema" / file_name

    @cached_property
    def content(self) -> Content:
        """What the file holds; it is read on first use."""
        return cast("Content", json.loads(self.path.read_bytes()))
