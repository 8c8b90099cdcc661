"""The page keeps the text that a person has given it."""

import pytest

from tests.page.contents import drop, drop_file, heading, new_tab, packed, recent_texts, stored_by, text_of, write

pytestmark = pytest.mark.browser

MINE = "{kind: Pod, metadata: {name: mine}, spec: {containers: [{name: a, image: 'a:1'}]}}\n"
OTHER = "{kind: Pod, metadata: {name: other}, spec: {containers: [{name: a, image: 'a:1'}]}}\n"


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
    assert "name: mine" in stored_by(tab)
    tab.get_by_role("button", name="Clear").click()
    heading(tab, "Nothing to evaluate")
    assert stored_by(tab) == f'[{{}},{{}},"{tab.url.partition("#")[0]}"]'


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


def test_undo_leads_back_after_an_example_a_key_and_a_reload(tab):
    write_mine(tab)
    choose_example(tab)
    tab.get_by_label("Manifests").press("#")
    tab.reload()
    tab.get_by_role("button", name="Undo the example and later edits").click()
    assert text_of(tab) == MINE


def test_undo_leads_to_the_text_of_the_same_tab(tab, url):
    write_mine(tab)
    write(new_tab(tab.context, url), OTHER)
    choose_example(tab)
    tab.reload()
    tab.get_by_role("button", name="Undo the example").click()
    assert text_of(tab) == MINE


def test_the_texts_of_closed_tabs_are_in_the_menu(tab, url):
    write_mine(tab)
    second = new_tab(tab.context, url)
    write(second, OTHER)
    second.close()
    tab.get_by_role("button", name="On the node").click()
    tab.close()
    third = new_tab(tab.context, url)
    labels = third.get_by_label("Recent texts").locator("option").all_text_contents()
    assert [label.split(",")[0] for label in labels] == ["Choose …", "Pod other", "Pod mine"]
    assert recent_texts(third) == [OTHER, MINE]


@pytest.mark.parametrize("key", ["Delete", "x", "Control+x"])
def test_a_text_that_is_selected_and_overwritten_stays_in_the_menu(tab, key):
    write_mine(tab)
    tab.get_by_label("Manifests").press("Control+a")
    tab.get_by_label("Manifests").press(key)
    assert recent_texts(tab)[-1] == MINE


def test_undoing_a_paste_by_key_keeps_both_texts(tab):
    write_mine(tab)
    write(tab, OTHER)
    tab.get_by_label("Manifests").press("Control+z")
    assert text_of(tab) == MINE
    assert recent_texts(tab) == [OTHER, MINE]


def test_undoing_a_paste_over_an_example_by_key_keeps_the_pasted_text(tab):
    example = text_of(tab)
    write_mine(tab)
    tab.get_by_label("Manifests").press("Control+z")
    assert text_of(tab) == example
    tab.reload()
    heading(tab, "Deployment shop/checkout")
    assert MINE in recent_texts(tab)


def test_undoing_a_key_adds_no_text_to_the_menu(tab):
    write_mine(tab)
    tab.get_by_label("Manifests").press("Control+Home")
    tab.get_by_label("Manifests").press("#")
    tab.get_by_label("Manifests").press("Control+z")
    assert recent_texts(tab) == [MINE]


def test_typing_examples_and_links_push_no_text_out_of_the_menu(tab, url):
    write_mine(tab)
    tab.get_by_label("Manifests").press_sequentially("# one entry")
    choose_example(tab)
    tab.goto(f"{url}#{packed({'text': OTHER, 'origin': 'user'})}")
    heading(tab, "Pod default/other")
    assert recent_texts(tab) == [MINE + "# one entry"]


def test_the_menu_has_the_newest_30_texts(tab):
    for number in range(1, 32):
        tab.get_by_label("Manifests").fill(f"# {number}")
    assert recent_texts(tab) == [f"# {number}" for number in range(31, 1, -1)]


def test_the_oldest_text_makes_way_beyond_4_million_characters(unwatched_tab):
    tab = unwatched_tab
    for letter in "abc":
        write(tab, ("#" + letter * 998 + "\n") * 1900)
    tab.get_by_label("Manifests").press("!")
    assert tab.get_by_role("alert").count() == 0
    assert [text[1] for text in recent_texts(tab)] == ["c", "b"]


def test_clear_deletes_all_stored_texts_and_other_tabs_keep_what_they_show(tab, url):
    write_mine(tab)
    second = new_tab(tab.context, url)
    write(second, OTHER)
    drop(second, MINE)
    second.get_by_role("button", name="Undo the drop").click()
    tab.get_by_role("button", name="Clear").click()
    second.get_by_role("alert").filter(has_text="Another tab").wait_for()
    second.get_by_role("button", name="On the node").click()
    assert text_of(second) == OTHER
    assert [stored_by(tab), stored_by(second)] == [f'[{{}},{{}},"{url}"]'] * 2

    second.get_by_label("Manifests").press("Control+End")
    second.get_by_label("Manifests").press("#")
    assert second.get_by_role("alert").count() == 0
    assert "mine" not in stored_by(second)
    assert recent_texts(new_tab(tab.context, url)) == [OTHER + "#"]


def test_clear_also_covers_a_tab_that_has_left_the_page(tab, url):
    write_mine(tab)
    tab.goto("data:text/html,elsewhere")
    new_tab(tab.context, url).get_by_role("button", name="Clear").click()
    tab.goto(url)
    heading(tab, "Deployment shop/checkout")
    assert "mine" not in stored_by(tab)


def test_the_page_works_if_the_browser_forbids_storage(tab):
    tab.add_init_script("""for (const name of ["localStorage", "sessionStorage"])
      Object.defineProperty(window, name, { get() { throw new DOMException("", "SecurityError"); } });""")
    tab.reload()
    heading(tab, "Deployment shop/checkout")
    write_mine(tab)
    assert "cannot store this text" in tab.get_by_role("alert").inner_text()
    tab.get_by_role("button", name="Clear").click()
    heading(tab, "Nothing to evaluate")


def test_a_real_file_can_be_dropped(tab, tmp_path):
    (tmp_path / "other.yaml").write_bytes(b"# \xe2\x82\xac\r\n" + OTHER.encode())
    write_mine(tab)
    drop_file(tab, tmp_path / "other.yaml")
    heading(tab, "Kubernetes admits all 2 objects")
    tab.reload()
    heading(tab, "Kubernetes admits all 2 objects")
    assert text_of(tab) == f"{MINE}---\n# €\n{OTHER}"


def test_undoing_a_fix_keeps_a_version_that_was_chosen_later(tab):
    versions = tab.get_by_role("combobox", name="Kubernetes", exact=True)
    tab.get_by_role("button", name="Apply the fix").click()
    heading(tab, "Kubernetes admits")
    versions.select_option("1.36")
    tab.get_by_role("button", name="Undo the fix").click()
    heading(tab, "Kubernetes rejects")
    assert versions.input_value() == "1.36"
