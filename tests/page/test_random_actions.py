"""No sequence of actions in several tabs loses a text, except by *Clear*."""

import os
import random

import pytest

from tests.page.browsing import TIMEOUT
from tests.page.contents import EXAMPLES, drop, new_tab, packed, recent_texts, stored_by, text_of, write

pytestmark = pytest.mark.browser

FIRST_SEED = int(os.environ.get("SEED", "1"))
STEPS = 28
"""Each action adds at most one text, so the limit of 30 texts is not reached."""

MAX_TABS = 3
FIXABLE = """\
{{kind: Pod, metadata: {{name: {0}, namespace: {0}}}, spec: {{containers: [
  {{name: a, image: 'a:1', resources: {{requests: {{cpu: 50m}}}}}}]}}}}
---
{{kind: LimitRange, metadata: {{name: l, namespace: {0}}}, spec: {{limits: [{{type: Container, min: {{cpu: 100m}}}}]}}}}
"""


class Person:
    """Uses the page at random, and remembers the texts that it must keep."""

    def __init__(self, tab, url, seed):
        self.random = random.Random(seed)  # noqa: S311 - a seed must repeat its actions
        self.context, self.url = tab.context, url
        self.tabs = [tab]
        self.log = []
        self.given = []
        """The whole text after each paste, drop and typed line. Typing may add to its end."""
        self.cleared_tabs = set()

    def act(self):
        writing = [self.paste, self.type, self.drop]
        replacing = [self.choose_example, self.open_link, self.apply_fix, self.undo, self.redo, self.choose_recent]
        others = [self.reload, self.open_tab, self.close_tab, self.choose_view]
        action = self.random.choice([*writing, *replacing, *others] * 3 + [self.clear])
        tab = self.random.choice(self.tabs)
        self.log.append(f"{action.__name__} in tab {self.tabs.index(tab)}")
        tab.bring_to_front()
        action(tab)

    def new_name(self):
        return f"secret-{len(self.log)}"

    def remember(self, tab):
        self.given.append(text_of(tab))
        self.cleared_tabs.discard(tab)

    def paste(self, tab):
        write(tab, FIXABLE.format(self.new_name()))
        self.remember(tab)

    def type(self, tab):
        tab.locator("#editor").press("Control+End")
        tab.locator("#editor").press_sequentially(f"#{len(self.log)}\n")
        self.remember(tab)

    def drop(self, tab):
        drop(tab, FIXABLE.format(self.new_name()))
        tab.wait_for_function("name => document.getElementById('editor').value.includes(name)", arg=self.new_name())
        self.remember(tab)

    def choose_example(self, tab):
        example = self.random.choice(EXAMPLES)
        tab.get_by_label("Example").select_option(f"examples/{example.name}")
        wait_for_text(tab, example.read_text())
        tab.locator(f"#examples option:checked[value$='{example.name}']").wait_for(state="attached")

    def open_link(self, tab):
        text = FIXABLE.format(f"link-{len(self.log)}")
        with tab.expect_event("load"):
            tab.evaluate("link => { location.hash = link; }", packed({"text": text}))
        wait_for_text(tab, text)

    def apply_fix(self, tab):
        tab.locator("#answer[aria-busy=false]").wait_for()
        if "requests: {cpu: 50m}}}]" in text_of(tab) and click(tab, "Apply the fix"):
            tab.locator("#status", has_text="Trying").wait_for(state="hidden")

    def undo(self, tab):
        click(tab, "Undo the")

    def redo(self, tab):
        click(tab, "Redo")

    def choose_view(self, tab):
        tab.locator("#views button").evaluate_all("buttons => buttons[1]?.click()")

    def choose_recent(self, tab):
        count = tab.locator("#recent option").count()
        if count > 1:
            tab.get_by_label("Recent texts").select_option(index=self.random.randrange(1, count))

    def reload(self, tab):
        before = text_of(tab)
        tab.reload()
        tab.locator("#answer[aria-busy=false]").wait_for()
        if before and tab not in self.cleared_tabs:
            assert text_of(tab) == before, self.log

    def open_tab(self, _):
        if len(self.tabs) < MAX_TABS:
            self.tabs.append(new_tab(self.context, self.url))

    def close_tab(self, tab):
        self.tabs.remove(tab)
        tab.close()
        if not self.tabs:
            self.open_tab(tab)

    def clear(self, tab):
        others = [other for other in self.tabs if other is not tab]
        shown = [text_of(other) for other in others]
        tab.get_by_role("button", name="Clear").click()
        for each in self.tabs:
            each.wait_for_function("() => localStorage.length + sessionStorage.length === 0")
            assert "secret" not in stored_by(each), self.log
        assert [text_of(other) for other in others] == shown, self.log
        self.given.clear()
        self.cleared_tabs = set(others)


def click(tab, name):
    """Click a button if the page shows it, and return whether it does."""
    buttons = tab.get_by_role("button", name=name).all()
    if buttons:
        buttons[0].click()
    return bool(buttons)


def wait_for_text(tab, text):
    from playwright.sync_api import expect

    expect(tab.locator("#editor")).to_have_value(text, timeout=TIMEOUT)


@pytest.mark.parametrize("seed", range(FIRST_SEED, FIRST_SEED + 4))
def test_a_new_tab_finds_every_text_since_the_last_clear(tab, url, seed):
    person = Person(tab, url, seed)
    person.paste(tab)
    for _ in range(STEPS):
        person.act()
    for each in person.tabs:
        each.close()

    last = new_tab(person.context, url)
    found = [text_of(last), *recent_texts(last)]
    lost = [text for text in person.given if not any(kept.startswith(text) for kept in found)]
    assert lost == [], person.log
