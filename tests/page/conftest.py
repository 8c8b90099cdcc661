"""One browser and one server for all tests of the page."""

import subprocess
import sys
from collections.abc import Iterator
from http import HTTPStatus

import pytest

from tests.http_api.asking import call
from tests.page.browsing import TIMEOUT, chromium, page_server
from tests.places import ROOT
from tests.serving import DEADLINE, wait_until


@pytest.fixture(scope="session")
def browser() -> Iterator:
    with chromium() as found:
        yield found


@pytest.fixture(scope="session")
def url(_compile_once) -> Iterator[str]:
    with page_server() as found:
        wait_until(lambda: call(found, "DescribePolicy", {}).status == HTTPStatus.OK)
        yield found


@pytest.fixture
def tab(browser, url) -> Iterator:
    """Yield a tab with the page and its first answer; nothing in it may fail, and no other host is asked."""
    context = browser.new_context(permissions=["clipboard-read", "clipboard-write"])
    context.set_default_timeout(TIMEOUT)
    errors = []
    context.on("weberror", lambda error: errors.append(str(error.error)))
    context.on("console", lambda message: errors.append(message.text) if message.type == "error" else None)
    context.on("request", lambda sent: None if sent.url.startswith((url, "data:")) else errors.append(sent.url))
    found = context.new_page()
    found.goto(url)
    found.locator(".card").first.wait_for()
    yield found
    context.close()
    assert errors == []


@pytest.fixture
def unwatched_tab(browser, url) -> Iterator:
    """Yield a tab in which requests may fail."""
    with browser.new_context(permissions=["clipboard-read", "clipboard-write"]) as context:
        context.set_default_timeout(TIMEOUT)
        found = context.new_page()
        found.goto(url)
        found.locator(".card").first.wait_for()
        yield found


@pytest.fixture
def report(browser, tmp_path):
    """Open the report about a text; nothing in it may fail, and no request is sent."""
    context = browser.new_context(offline=True)
    errors = []
    context.on("weberror", lambda error: errors.append(str(error.error)))
    context.on("console", lambda message: errors.append(message.text) if message.type == "error" else None)

    def opened(text, *options):
        (tmp_path / "all.yaml").write_text(text)
        command = [sys.executable, "-m", "podlaw", "evaluate", "-f", tmp_path / "all.yaml", "-o", "html", *options]
        page = subprocess.run(command, cwd=ROOT, capture_output=True, timeout=DEADLINE, check=False).stdout
        (tmp_path / "report.html").write_bytes(page)
        tab = context.new_page()
        tab.goto((tmp_path / "report.html").as_uri())
        tab.locator(".card").first.wait_for()
        return tab

    yield opened
    context.close()
    assert errors == []
