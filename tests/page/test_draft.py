"""The page keeps the text that a person has given it."""

import pytest

from tests.page.contents import drop, heading, text_of, write

pytestmark = pytest.mark.browser

MINE = "{kind: Pod, metadata: {name: mine}, spec: {containers: [{name: a, image: 'a:1'}]}}\n"
OTHER = "{kind: Pod, metadata: {name: other}, spec: {containers: [{name: a, image: 'a:1'}]}}\n"
STORED = "JSON.stringify([{ ...localStorage }, { ...sessionStorage }, location.href])"


def write_mine(tab):
    write(tab, MINE)
    heading(tab, "Pod default/mine")


def choose_example(tab):
    tab.get_by_label("Example").select_option("Evicted for storage: potato")
    heading(tab, "potato")


def copy_link(tab):
    tab.get_by_role("button", name="Copy link").click()
    tab.get_by_role("button", name="Copied").wait_for()
    return tab.evaluate("navigator.clipboard.readText()")


def test_the_last_key_survives_a_reload(tab):
    write(tab, MINE)
    tab.get_by_label("Manifests").press_sequentially("# last")
    tab.reload()
    heading(tab, "Pod default/mine")
    assert text_of(tab) == MINE + "# last"


def test_the_largest_text_survives_a_reload(unwatched_tab):
    """JSON would double its quotes, and the euro sign makes each character take two bytes."""
    tab = unwatched_tab
    text = MINE + ("# €" + '"' * 1020 + "\n") * 3071
    drop(tab, text)
    tab.get_by_role("button", name="Undo").wait_for()
    tab.reload()
    tab.locator("#answer[aria-busy=false]").wait_for()
    is_same = text_of(tab) == text  # pytest would take minutes to show a difference
    assert is_same
    assert tab.get_by_role("alert").count() == 0


def test_a_new_tab_gets_the_draft_and_each_tab_keeps_its_own(tab, url):
    write_mine(tab)
    second = tab.context.new_page()
    second.goto(url)
    heading(second, "Pod default/mine")
    write(second, OTHER)
    heading(second, "Pod default/other")
    tab.reload()
    heading(tab, "Pod default/mine")


def test_an_example_can_be_undone_even_after_a_reload(tab):
    write_mine(tab)
    choose_example(tab)
    tab.reload()
    heading(tab, "potato")
    tab.get_by_role("button", name="Undo the example").click()
    assert text_of(tab) == MINE


def test_undoing_does_not_lose_what_was_typed_since(tab):
    write_mine(tab)
    choose_example(tab)
    write(tab, OTHER)
    tab.get_by_role("button", name="Undo the example and later edits").click()
    assert text_of(tab) == MINE
    tab.get_by_role("button", name="Redo the example").click()
    assert text_of(tab) == OTHER


@pytest.mark.parametrize("text", [MINE, MINE.strip()])
def test_a_dropped_file_is_added_and_can_be_undone(tab, text):
    write(tab, text)
    drop(tab, OTHER)
    heading(tab, "Kubernetes admits all 2 objects")
    assert text_of(tab) == f"{MINE}---\n{OTHER}"
    tab.get_by_role("button", name="Undo the drop", exact=True).click()
    assert text_of(tab) == text


def test_dropped_files_replace_the_example_that_the_page_opened_with(tab):
    drop(tab, MINE, OTHER)
    heading(tab, "Kubernetes admits all 2 objects")


def test_a_drop_that_is_too_large_leaves_the_text(tab):
    write_mine(tab)
    drop(tab, "- x\n" * 20_000)
    heading(tab, "too large")
    assert text_of(tab) == MINE


def test_edits_of_a_link_survive_a_reload(tab):
    write_mine(tab)
    second = tab.context.new_page()
    second.goto(copy_link(tab))
    heading(second, "Pod default/mine")
    write(second, OTHER)
    second.reload()
    heading(second, "Pod default/other")


@pytest.mark.parametrize("is_damaged", [False, True])
def test_a_link_does_not_cost_the_draft(tab, url, is_damaged):
    link = f"{url}#damaged" if is_damaged else copy_link(tab)
    write_mine(tab)
    tab.goto(link)
    tab.get_by_role("button", name="Undo the link").click()
    heading(tab, "Pod default/mine")


def test_clear_removes_the_text_from_the_browser(tab):
    write_mine(tab)
    assert "name: mine" in tab.evaluate(STORED)
    tab.get_by_role("button", name="Clear").click()
    heading(tab, "Nothing to evaluate")
    assert tab.evaluate(STORED) == f'[{{}},{{}},"{tab.url.partition("#")[0]}"]'


def test_the_page_warns_if_the_browser_stores_nothing(tab):
    tab.evaluate("() => { Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); }; }")
    write_mine(tab)
    assert "cannot store this text" in tab.get_by_role("alert").inner_text()
    with tab.expect_event("dialog") as dialog:
        tab.close(run_before_unload=True)
    assert dialog.value.type == "beforeunload"
    dialog.value.accept()


def test_an_example_without_a_server_says_so(unwatched_tab):
    tab = unwatched_tab
    write_mine(tab)
    tab.route("**/examples/*", lambda route: route.abort())
    tab.get_by_label("Example").select_option("Totals of a Pod")
    tab.get_by_text("The example cannot be loaded").wait_for()
    assert text_of(tab) == MINE


def test_without_a_clipboard_the_link_is_shown(tab):
    write_mine(tab)
    tab.evaluate("Object.defineProperty(navigator, 'clipboard', { value: undefined })")
    tab.get_by_role("button", name="Copy link").click()
    link = tab.get_by_label("Text to copy").input_value()
    tab.get_by_role("button", name="Clear").click()
    tab.goto(link)
    heading(tab, "Pod default/mine")
