"""What the page of a release stored in the browser still opens whole."""

import json

import pytest

from tests.page.contents import heading, new_tab, recent_texts, stored_by, text_of, write
from tests.places import ROOT

pytestmark = pytest.mark.browser

STORED = json.loads((ROOT / "tests/released/9837553/page-storage.json").read_text("utf-8"))
"""The local and the session storage of 0.16.0, by situation."""

FIRST = STORED["one tab"]["localStorage"]["podlaw.text"]
SECOND = STORED["first of two tabs"]["localStorage"]["podlaw.text"]
REPLACE_STORAGE = """stored => {
  for (const [name, items] of Object.entries(stored)) {
    window[name].clear();
    Object.assign(window[name], items);
  }
}"""


def upgrade(tab, stored):
    tab.evaluate(REPLACE_STORAGE, stored)
    tab.reload()
    tab.locator("#other option").nth(1).wait_for(state="attached")
    heading(tab, "Kubernetes")


@pytest.mark.parametrize("lost", [{}, {"sessionStorage": {}}], ids=["same tab", "new tab"])
def test_a_draft_opens_with_its_settings(tab, lost):
    upgrade(tab, STORED["one tab"] | lost)
    assert text_of(tab) == FIRST
    assert [tab.locator(name).input_value() for name in ("#kubernetes", "#other")] == ["1.36", "1.37"]
    assert tab.locator("button[aria-pressed=true]").all_inner_texts() == ["Eviction order", "Rules"]
    assert tab.get_by_label("Usage of shop/first memory").input_value() == "300Mi"


def test_the_drafts_of_two_tabs_outlast_them(tab, url):
    upgrade(tab, STORED["first of two tabs"])
    assert text_of(tab) == FIRST
    tab.close()
    assert recent_texts(new_tab(tab.context, url)) == [FIRST, SECOND]


def test_the_draft_behind_an_example_is_in_the_menu(tab):
    upgrade(tab, STORED["example over a text"])
    assert text_of(tab) == STORED["example over a text"]["sessionStorage"]["podlaw.text"]
    write(tab, "# new")
    assert recent_texts(tab) == ["# new", SECOND]


def test_the_first_example_is_not_taken_for_a_draft(tab):
    upgrade(tab, STORED["first visit"])
    heading(tab, "Deployment shop/checkout")
    assert recent_texts(tab) == []


def test_clear_deletes_the_drafts(tab, url):
    upgrade(tab, STORED["first of two tabs"])
    tab.get_by_role("button", name="Clear").click()
    assert stored_by(tab) == f'[{{}},{{}},"{url}"]'
