"""A browser, and a server of the page; also for pictures and benchmarks."""

import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tests.places import ROOT
from tests.serving import DEADLINE

TIMEOUT = DEADLINE * 1000
"""How many milliseconds the page can take for anything."""


@contextmanager
def chromium() -> Iterator:
    """Start the installed browser."""
    from playwright.sync_api import sync_playwright

    with sync_playwright() as playwright:
        options = {"executable_path": shutil.which("chromium"), "args": ["--no-sandbox"]}  # root has no sandbox
        browser = playwright.chromium.launch(**options)
        yield browser
        browser.close()


@contextmanager
def page_server(*options: object) -> Iterator[str]:
    """Run ``podlaw ui``, and yield its address."""
    command = [sys.executable, "-m", "podlaw", "ui", "--no-browser", "--listen", "127.0.0.1:0", *map(str, options)]
    with subprocess.Popen(command, cwd=ROOT, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        try:
            yield process.stdout.readline().split()[0]
        finally:  # a test that fails must not wait for it
            process.terminate()
        assert process.wait(DEADLINE) == 0


def choose(tab: Any, example: Path) -> None:
    """Choose an example of the page, and wait for the answer."""
    from playwright.sync_api import expect

    tab.get_by_label("Example").select_option(f"examples/{example.name}")
    expect(tab.locator("#editor")).to_have_value(example.read_text(), timeout=TIMEOUT)
    tab.locator("#answer[aria-busy=false]").wait_for()
