"""An answer is marked as outdated from a change until the answer to that change arrives."""

import pytest

from tests.page.contents import drop, heading, write

pytestmark = pytest.mark.browser

POD = "{kind: Pod, metadata: {name: %s}, spec: {containers: [{name: a, image: 'a:1'}]}}\n"
HOLD_CALLS = """() => {
  const send = window.fetch;
  window.held = [];
  window.fetch = async (path, options) => {
    if (path.endsWith("EvaluateManifests")) await new Promise((resume) => held.push(resume));
    return send(path, options);
  };
}"""
CHANGES = {
    "key": lambda tab: tab.get_by_label("Manifests").press("#"),
    "paste": lambda tab: write(tab, POD % "Invalid_Name"),
    "drop": lambda tab: drop(tab, POD % "dropped"),
    "example": lambda tab: tab.get_by_label("Example").select_option("Totals of a Pod"),
    "version": lambda tab: tab.get_by_role("combobox", name="Kubernetes", exact=True).select_option("1.36"),
}


@pytest.fixture
def slow_tab(tab):
    """Return a tab with an admitted Pod, whose further calls wait for ``answer_call``."""
    write(tab, POD % "first")
    heading(tab, "Kubernetes admits Pod default/first")
    tab.evaluate(HOLD_CALLS)
    return tab


def wait_for_call(tab):
    tab.wait_for_function("() => held.length > 0")


def answer_call(tab):
    wait_for_call(tab)
    tab.evaluate("held.shift()()")


def is_marked(tab):
    return tab.get_by_text("Outdated").is_visible()


@pytest.mark.parametrize("change", CHANGES)
def test_the_mark_lasts_from_a_change_to_its_answer(slow_tab, change):
    assert not is_marked(slow_tab)
    CHANGES[change](slow_tab)
    wait_for_call(slow_tab)
    assert is_marked(slow_tab)
    assert slow_tab.locator("#summary").evaluate("summary => getComputedStyle(summary).opacity") == "0.5"
    answer_call(slow_tab)
    slow_tab.locator("#answer[aria-busy=false]").wait_for()
    assert not is_marked(slow_tab)


def test_the_answer_to_an_earlier_text_does_not_remove_the_mark(slow_tab):
    write(slow_tab, POD % "second")
    write(slow_tab, POD % "Invalid_Name")
    answer_call(slow_tab)
    slow_tab.locator("#summary", has_text="admits Pod default/second").wait_for()
    assert is_marked(slow_tab)
    answer_call(slow_tab)
    heading(slow_tab, "Kubernetes rejects")
    assert not is_marked(slow_tab)


def test_another_view_does_not_outdate_the_answer(slow_tab):
    slow_tab.get_by_role("button", name="Rules", exact=True).click()
    wait_for_call(slow_tab)
    assert not is_marked(slow_tab)
