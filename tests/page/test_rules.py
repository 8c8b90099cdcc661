"""``podlaw ui --rules DIR`` while its author edits the rules."""

import json
from http import HTTPStatus
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import Request, urlopen

import pytest

from tests.editor.house import FILES, write_house
from tests.page.browsing import page_server
from tests.page.contents import MARKUP, findings, heading, overlaps, write

pytestmark = pytest.mark.browser

POD = (
    "kind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: app, image: i, resources: {limits: {memory: 6Gi}}}]}\n"
)


@pytest.fixture(scope="module")
def served(tmp_path_factory, _compile_once):
    folder = write_house(tmp_path_factory.mktemp("ui"))
    with page_server("--rules", folder) as url:
        yield folder, url


def test_the_answer_follows_the_saved_rules(browser, served):
    (folder, url), rule = served, FILES["memory.yaml"]
    with browser.new_context(permissions=["clipboard-write"]) as context:
        context.set_default_timeout(120_000)
        tab = context.new_page()
        tab.goto(url)
        tab.get_by_text("Rules that took effect").first.wait_for()
        write(tab, POD)
        heading(tab, "admits Pod default/a")

        (folder / "memory.yaml").write_text(rule.replace("> 8Gi", "> 5Gi").replace("has {limit}", f"has {MARKUP}"))
        heading(tab, "rejects Pod default/a")
        text = tab.locator(".effects details[open] pre", has_text="limit > 5Gi")
        assert text.locator("mark").inner_text().strip() == "15    - when: >-"
        assert MARKUP in text.inner_text()
        assert "examples" not in text.inner_text()
        tab.get_by_text("qos-class: class").click()
        tab.get_by_text("conclude: {qosClass: pod.computedClass}").wait_for()
        assert findings(tab) == []
        assert overlaps(tab) == {}

        (folder / "memory.yaml").write_text(rule.replace("container.limits", "container.limts"))
        tab.locator("#rules", has_text="no field `limts`").wait_for()
        assert "house/memory.yaml:11:22" in tab.locator("#rules").inner_text()
        assert "the answer below is from the rules before" in tab.locator("[data-outdated] #rules").inner_text()

        (folder / "memory.yaml").write_text(rule)
        heading(tab, "admits Pod default/a")
        tab.locator("#rules:empty").wait_for(state="attached")


def test_a_caller_reads_only_rules_and_writes_nothing(served):
    folder, url = served

    def text(file, line):
        with urlopen(f"{url}rules/text?{urlencode({'file': file, 'line': line})}", timeout=60) as response:  # noqa: S310
            return json.load(response)

    (folder / "notes.txt").write_text("rules:\n- name: private\n")
    assert text("house/memory.yaml", 5)[0] == [5, "- name: memory stays small"]
    for file, line in (
        ("house/notes.txt", 2),
        (folder / "memory.yaml", 5),
        ("house/memory.yaml", "x"),
        ("house/policy.yaml", 5),
    ):
        assert text(file, line) == []
    for path, method in (("rules/text", "PUT"), ("rules/state", "POST")):
        with pytest.raises(HTTPError) as rejected:
            urlopen(Request(url + path, b"ruleset: mine", method=method), timeout=60)  # noqa: S310
        with rejected.value as response:
            assert response.code == HTTPStatus.METHOD_NOT_ALLOWED
