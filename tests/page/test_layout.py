"""No text is printed over another, in any example, view or width."""

import json
import subprocess
import sys

import pytest

from tests.builders import container, pod
from tests.page.browsing import choose
from tests.page.contents import EXAMPLES, OVERLAPS, overlaps
from tests.places import ROOT

pytestmark = pytest.mark.browser


def test_no_text_overlaps_in_any_example(tab):
    found = {}
    for rules in ("hidden", "shown"):
        for example in EXAMPLES:
            choose(tab, example)
            for view in tab.locator("#views button:not(.toggle)").all_inner_texts():
                tab.get_by_role("button", name=view, exact=True).click()
                tab.locator("#answer[aria-busy=false]").wait_for()
                tab.locator(".card").evaluate_all("cards => cards.forEach((card) => (card.open = true))")
                tab.wait_for_function("[...document.querySelectorAll('.card')].every((card) => card.children[1])")
                found[example.name, view, rules] = overlaps(tab)
        tab.get_by_role("button", name="Rules", exact=True).click()
    assert len(found) > 4 * len(EXAMPLES)
    assert {where: pairs for where, pairs in found.items() if pairs} == {}


def test_an_overlap_is_noticed(tab):
    tab.locator("#hint").evaluate("hint => (hint.style.marginTop = '-1.7rem')")
    assert "Manifests" in tab.evaluate(OVERLAPS)[0]


def test_the_page_of_an_audit_counts_its_rows_and_can_be_read_on_a_phone(browser, tmp_path):
    slips = tmp_path / "slips.json"
    value = pod(container(requests={"cpu": "250"}))
    slips.write_text(json.dumps(value | {"metadata": {"name": "slip", "namespace": "without-limits"}}))
    command = [sys.executable, "-m", "podlaw", "audit", "-f", "examples/workloads", slips, "-o", "html"]
    with browser.new_page() as tab:
        tab.set_content(subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False).stdout)
        assert overlaps(tab) == {}
        warnings = tab.locator(".card", has_text="warnings about manifests")
        counts = warnings.locator("[data-head=Count]").all_inner_texts()
        assert warnings.locator("h2").inner_text().startswith(f"{sum(map(int, counts))} warnings")
        assert tab.locator(".refused [data-head=Reason]").first.bounding_box()["width"] > 300


def test_the_arrow_of_a_card_is_never_alone_on_its_line(tab):
    room_after_state = """summary => {
      const [whole, state] = [summary, summary.querySelector(".state")].map((one) => one.getBoundingClientRect());
      return whole.right - state.right;
    }"""
    for width in range(360, 680, 20):
        tab.set_viewport_size({"width": width, "height": 900})
        assert tab.locator(".card > summary").first.evaluate(room_after_state) > 5, width
