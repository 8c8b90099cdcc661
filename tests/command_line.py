"""The command as a function."""

import re
from collections.abc import Callable
from typing import NamedTuple

import pytest

from podlaw.cli.__main__ import main
from tests.agreement import check_agreement
from tests.places import ROOT


class Ran(NamedTuple):
    """What a command did."""

    status: int
    out: str
    err: str


Podlaw = Callable[..., Ran]


def amounts_in(text: str) -> list[str]:
    """Return the numbers and quantities of a text in their order, but none that are part of a name."""
    return re.findall(r"(?<![\w.:/-])\d+(?:\.\d+)?(?:m|[KMGT]i)?\b", text)


@pytest.fixture
def podlaw(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Podlaw:
    """Run podlaw in this process, from the root of the checkout."""
    monkeypatch.chdir(ROOT)
    monkeypatch.delenv("PODLAW_RULES", raising=False)
    monkeypatch.setenv("PODLAW_TRACEBACK", "1")

    def run(*arguments: object) -> Ran:
        words = [str(argument) for argument in arguments]
        try:
            status = main(words)
        except SystemExit as ended:
            status = int(ended.code or 0)
        written = capsys.readouterr()
        assert "podlaw: crashed" not in written.err, written.err  # it has the same status as bad input
        check_agreement(words, status, written.out)
        return Ran(status, written.out, written.err)

    return run
