"""The entry of a JUnit report that has its place as one text."""

import re
from dataclasses import dataclass
from typing import Final

_PLACE: Final = re.compile(r"(.*?):(\d{1,9})(?::\d{1,9})?", re.DOTALL)


@dataclass(frozen=True, slots=True)
class Tested:
    """Stands for a :class:`podlaw.cli.output.junit.JunitTest`; ``place`` is ``file`` or ``file:line``."""

    name: str
    suite: str
    place: str
    failure: str = ""
    text: str = ""
    error: str = ""
    skipped: str = ""
    output: str = ""

    @property
    def file(self) -> str:
        """The place without its line."""
        match = _PLACE.fullmatch(self.place)
        return match[1] if match else self.place

    @property
    def line(self) -> int:
        """The line of the place, 0 if it has none."""
        match = _PLACE.fullmatch(self.place)
        return int(match[2]) if match else 0
