"""An answer can be read and explored, also on a phone and while one types."""

import pytest

from tests.page.contents import OVERLAPS, heading, write

pytestmark = pytest.mark.browser

PHONE = {"width": 390, "height": 800}
POD = "{kind: Pod, metadata: {name: p}, spec: {containers: [{name: audit-log-shipper, image: 'a:1', resources: %s}]}}\n"
LIMIT_RANGE = "---\nkind: LimitRange\nmetadata: {name: l}\nspec:\n  limits:\n  - type: Container\n"
"""Its last line is line 7, if it follows a Pod."""


def test_broken_yaml_gets_no_verdict(tab):
    write(tab, POD % "{}")
    heading(tab, "Kubernetes admits")
    write(tab, "kind: [")
    heading(tab, "This cannot be read yet")
    assert "admit" not in tab.locator("#answer").text_content()


@pytest.mark.parametrize("failure", [lambda route: route.abort(), lambda route: route.fulfill(status=502, body="<p>")])
def test_without_a_server_there_is_no_verdict(unwatched_tab, failure):
    tab = unwatched_tab
    write(tab, POD % "{}")
    heading(tab, "Kubernetes admits")
    tab.route("**/EvaluateManifests", failure)
    tab.get_by_label("Manifests").press("#")
    heading(tab, "The server does not answer")
    assert "admit" not in tab.locator("#answer").text_content()


def test_a_long_name_does_not_cover_its_storage_on_a_phone(tab):
    tab.set_viewport_size(PHONE)
    write(tab, POD % "{limits: {ephemeral-storage: 1Gi}}")
    tab.get_by_role("button", name="Local storage").click()
    tab.locator(".storage").wait_for()
    assert tab.evaluate(OVERLAPS) == []


def test_a_link_to_a_line_brings_the_editor_into_view(tab):
    tab.set_viewport_size(PHONE)
    tab.evaluate("scrollTo(0, document.body.scrollHeight)")
    assert tab.locator("#sheet").bounding_box()["y"] < 0
    tab.locator("button.line").last.click()
    assert tab.locator("#sheet").bounding_box()["y"] > -1


def test_a_closed_card_shows_that_it_opens(tab):
    write(tab, "---\n".join((POD % "{}").replace("name: p", f"name: {name}") for name in "abcd"))
    heading(tab, "all 4 objects")
    summary = tab.locator(".card > summary").first
    arrow = "summary => getComputedStyle(summary, '::after').rotate"
    assert summary.evaluate(arrow) == "-45deg"
    summary.click()
    assert summary.evaluate(arrow) == "45deg"


def test_the_memory_of_the_node_keeps_the_focus(tab):
    tab.get_by_role("button", name="On the node").click()
    tab.get_by_label("Memory of the node").focus()
    for _ in range(2):
        tab.keyboard.press("ArrowDown")
        heading(tab, "Kubernetes")
    assert tab.get_by_label("Memory of the node").input_value() == "64Gi"


def test_the_result_stays_open_while_one_types(tab):
    write(tab, POD % "{}")
    heading(tab, "Kubernetes admits")
    tab.get_by_text("Result as YAML").click()
    tab.get_by_label("Manifests").press_sequentially("# more")
    heading(tab, "Kubernetes admits")
    assert tab.locator(".result pre").is_visible()


@pytest.mark.parametrize(
    ("fields", "lines"),
    [
        ("    max: {cpu: 1}\n", ["line 8", "line 8"]),
        ("    min: {cpu: 1}\n", ["line 8"]),
        ("    max: {cpu: 2}\n    default: {cpu: 1}\n", ["line 9", "line 9"]),
    ],
)
def test_a_default_links_to_the_field_that_was_written(tab, fields, lines):
    write(tab, POD % "{}" + LIMIT_RANGE + fields)
    heading(tab, "Kubernetes admits")
    assert tab.locator("[data-title='Pod default/p'] .added .line").all_inner_texts() == lines


@pytest.mark.parametrize(("quantity", "shown"), [("1GB", "✗ 1GB"), ("lots", "✗ invalid")])
def test_a_bad_quantity_is_not_called_missing(tab, quantity, shown):
    write(tab, POD % f"{{limits: {{memory: {quantity}}}}}")
    heading(tab, "Kubernetes rejects Pod default/p")
    assert tab.locator(".checked b").all_inner_texts() == [shown]


def test_a_usage_above_the_memory_limit_gets_a_container_killed(tab):
    tab.get_by_label("Example").select_option("Eviction order: Pods A, B, C")
    usage, ranked = tab.get_by_label("Usage of shop/c memory"), tab.locator("[data-pod='shop/c']")
    usage.fill("2Gi")
    ranked.get_by_text("OOMKilled").wait_for()
    usage.fill("1Gi")
    ranked.get_by_text("usage 1Gi").wait_for()
    assert "OOMKilled" not in ranked.inner_text()
