"""The node on the page and in its report: eviction order, cgroup values and local storage."""

import json
import re
import subprocess
import sys

import pytest

from tests.page.browsing import TIMEOUT
from tests.page.contents import MARKUP, findings, heading, write
from tests.places import ROOT
from tests.serving import DEADLINE

pytestmark = pytest.mark.browser

ABC = "Eviction order: Pods A, B, C"
POTATO = ROOT / "server/podlaw/page/examples/potato.yaml"


def wait_for_order(tab, *names):
    from playwright.sync_api import expect

    expect(tab.locator(".order div > b")).to_have_text([f"shop/{name}" for name in names], timeout=TIMEOUT)


def test_the_order_follows_the_usage(tab):
    tab.get_by_label("Example").select_option(ABC)
    wait_for_order(tab, "a", "b", "c")
    assert tab.locator("[data-pod='shop/c'] .key li").all_inner_texts() == ["request 1Gi", "usage 900Mi", "limit 1Gi"]
    assert "144Mi above its request" in tab.locator("[data-pod='shop/b'] .reason").inner_text()
    widths = [span.bounding_box()["width"] for span in tab.locator("[data-pod='shop/b'] .gauge span").all()]
    assert [256 * width / widths[0] for width in widths] == pytest.approx([256, 256, 144], abs=1)
    field = tab.get_by_label("Usage of shop/b memory")
    field.fill("1.5Gi")
    wait_for_order(tab, "b", "a", "c")
    assert field.evaluate("field => field === document.activeElement")
    tab.get_by_label("Slider for shop/a memory").press("End")
    wait_for_order(tab, "a", "b", "c")


def test_an_empty_field_counts_as_0(tab):
    tab.get_by_label("Example").select_option(ABC)
    wait_for_order(tab, "a", "b", "c")
    tab.get_by_label("Usage of shop/a memory").fill("")
    wait_for_order(tab, "b", "a", "c")
    assert "usage 0" in tab.locator("[data-pod='shop/a'] .key").inner_text()


def test_a_link_keeps_the_usage(tab):
    tab.get_by_label("Example").select_option(ABC)
    tab.get_by_label("Usage of shop/b memory").fill("2Gi")
    tab.get_by_role("button", name="Copy link").click()
    tab.get_by_role("button", name="Copied").wait_for()
    other = tab.context.new_page()
    other.goto(tab.evaluate("navigator.clipboard.readText()"))
    wait_for_order(other, "b", "a", "c")


def test_a_usage_that_is_no_amount_changes_nothing(tab):
    tab.get_by_label("Example").select_option(ABC)
    for text in ("-1", "1e99", "5gi", "5 GB", MARKUP):
        tab.get_by_label("Usage of shop/c memory").fill(text)
        assert tab.get_by_text("Enter an amount").is_visible(), text
    wait_for_order(tab, "a", "b", "c")


def test_a_workload_has_a_place_in_the_order(tab):
    tab.get_by_role("button", name="Apply the fix").click()
    tab.get_by_role("button", name="Eviction order").click()
    tab.get_by_text("no usage is given").wait_for()
    tab.get_by_label("Usage of shop/checkout").fill("100Mi")
    tab.get_by_text("usage 100Mi").wait_for()


def test_potato_is_evicted_above_the_limit_of_bar(tab):
    tab.get_by_label("Example").select_option("Evicted for storage: potato")
    heading(tab, "but evicts it")
    assert "exceeds the total limit of containers 6Gi" in tab.locator(".evicted").inner_text()
    tab.get_by_role("button", name="Local storage").click()
    tab.get_by_text("✗ 7Gi of 6Gi").wait_for()
    tab.get_by_role("button", name="Eviction order").click()
    tab.get_by_label("Usage of shop/potato volume foo-data").fill("6Gi")
    tab.locator(".evicted").wait_for(state="detached")


def test_a_snippet_without_images_has_its_storage_view(tab):
    write(tab, re.sub(r".*image:.*\n", "", POTATO.read_text()))
    heading(tab, "Kubernetes rejects Pod shop/potato")
    tab.get_by_role("button", name="Local storage").click()
    assert "share 6Gi" in tab.locator(".storage").inner_text()


def test_a_volume_in_memory_and_the_cgroup_have_their_effective_values(tab):
    containers = "[{name: app, image: a, resources: {limits: {memory: 1Gi}}}]"
    volumes = "[{name: cache, emptyDir: {medium: Memory, sizeLimit: 2Gi}}]"
    write(tab, f"{{kind: Pod, metadata: {{name: a}}, spec: {{containers: {containers}, volumes: {volumes}}}}}")
    tab.get_by_role("button", name="Local storage").click()
    assert tab.locator("tr", has_text="volume cache").locator("b").inner_text() == "1Gi"
    tab.get_by_role("button", name="On the node").click()
    for text in ("cpu.max\tno limit", "memory.max\t1Gi", "app has no cpu limit", "kubepods/burstable"):
        assert text in tab.locator(".node").inner_text()
    assert tab.locator(".finding").count() == 0  # nothing is known about room on the node


def test_a_limit_range_alone_warns_about_its_lone_max(tab):
    write(tab, "{kind: LimitRange, metadata: {name: m}, spec: {limits: [{type: Container, max: {memory: 768Mi}}]}}")
    heading(tab, "Kubernetes admits LimitRange default/m")
    assert "reserves 768Mi" in tab.locator(".warning").inner_text()


def test_the_report_on_a_node(tab, tmp_path):
    (tmp_path / "pods.json").write_text((ROOT / "examples/node/pods.json").read_text().replace('"c"', f'"{MARKUP}"'))
    files = ["--node=node.json", "--summary=summary.json", "--pod=new-pod.yaml", "--pods", tmp_path / "pods.json"]
    command = [sys.executable, "-m", "podlaw", "node", *files, "-o", "html"]
    ran = subprocess.run(command, cwd=ROOT / "examples/node", capture_output=True, timeout=DEADLINE, check=False)
    report = tab.context.new_page()
    report.set_viewport_size({"width": 360, "height": 800})
    report.route("**/report", lambda route: route.fulfill(body=ran.stdout, content_type="text/html"))
    report.goto(f"{tab.url.partition('#')[0]}report")
    wait_for_order(report, "a", "potato", "b", MARKUP)
    assert report.locator("h1").inner_text() == "Node node-1: the kubelet evicts 1 of 4 Pods"
    assert "Insufficient cpu" in report.locator("[data-title='Pod shop/new']").inner_text()
    report.get_by_label("Signal").select_option("nodefs.available")
    wait_for_order(report, "a", "b", MARKUP, "potato")
    assert report.evaluate("document.documentElement.scrollWidth") == 360
    assert findings(report) == []


def test_usage_of_memory_gives_no_order_for_disk(tab):
    tab.get_by_label("Example").select_option(ABC)
    wait_for_order(tab, "a", "b", "c")
    assert tab.get_by_text("no usage is given").count() == 0
    tab.get_by_label("Signal").select_option("nodefs.available")
    tab.get_by_text("The place of shop/a, shop/b, shop/c is unknown: no usage is given").wait_for()


def test_the_room_on_a_node_is_rounded(tab):
    tab.get_by_label("Example").select_option(ABC)
    tab.get_by_role("button", name="On the node").click()
    tab.get_by_text("2.8Gi").first.wait_for(state="attached")


def test_the_order_names_its_rules(tab):
    tab.get_by_label("Example").select_option(ABC)
    wait_for_order(tab, "a", "b", "c")
    assert tab.locator("#order .effects").count() == 0
    with tab.expect_response("**/EvaluateManifests"):
        tab.get_by_role("button", name="Rules").click()
    tab.locator("#answer[aria-busy=false]").get_by_text("ranking: rank by memory").click()
    tab.locator("#order pre", has_text="lowest: pod.priority").wait_for()


def test_a_warning_is_not_quoted_as_if_kubernetes_said_it(tab):
    write(tab, POTATO.read_text())
    assert tab.locator("[data-finding='storage/volume-above-budget']").inner_text().count("can never reach") == 1


def storing(name, limit, kind="Pod"):
    resources = {"requests": {"memory": "64Mi", "ephemeral-storage": "1Mi"}, "limits": limit}
    spec = {"containers": [{"name": name, "image": "a:1", "resources": resources}]}
    if kind != "Pod":
        spec = {"template": {"spec": spec | {"restartPolicy": "Never"}}}
    api_version = "v1" if kind == "Pod" else "batch/v1"
    return json.dumps({"apiVersion": api_version, "kind": kind, "metadata": {"name": "p"}, "spec": spec})


def enter_disk_usage(tab, usage):
    tab.get_by_role("button", name="Eviction order").click()
    tab.get_by_label("Signal").select_option("nodefs.available")
    tab.get_by_label(re.compile("Usage of .* container")).fill(usage)
    heading(tab, "Kubernetes admits")


def test_a_slider_reaches_beyond_the_limit(tab):
    write(tab, storing("a", {"memory": "8Gi", "ephemeral-storage": "40Gi"}))
    heading(tab, "Pod default/p")
    tab.get_by_role("button", name="Eviction order").click()
    tab.get_by_label("Slider for default/p memory").press("End")
    heading(tab, "Pod default/p")
    assert "OOMKilled" in tab.locator("#order").inner_text()
    tab.get_by_label("Signal").select_option("nodefs.available")
    tab.get_by_label("Slider for default/p container a").press("End")
    heading(tab, "but evicts it")


def test_a_usage_is_shown_in_every_view_and_ends_with_its_pod(tab):
    write(tab, storing("a", {"ephemeral-storage": "6Gi"}))
    heading(tab, "Pod default/p")
    enter_disk_usage(tab, "7Gi")
    tab.get_by_role("button", name="Step by step").click()
    heading(tab, "but evicts it")
    assert "default/p container a 7Gi" in tab.locator("#notes").inner_text()
    write(tab, storing("a", {"ephemeral-storage": "5Gi"}))
    heading(tab, "Pod default/p")
    assert tab.locator("#summary").inner_text() == "Kubernetes admits Pod default/p"
    assert "7Gi" not in tab.locator("#notes").inner_text()


def test_rounding_does_not_hide_that_a_usage_is_above_its_limit(tab):
    write(tab, storing("a", {"ephemeral-storage": "6Gi"}, kind="Job"))
    heading(tab, "Job default/p")
    enter_disk_usage(tab, "6145Mi")
    assert tab.locator(".key li").all_inner_texts() == ["request 1Mi", "usage 6145Mi", "limit 6Gi"]
    assert tab.locator("#summary").inner_text() == "Kubernetes admits the Pods of Job default/p, but evicts them"
    tab.get_by_role("button", name="Local storage").click()
    assert "✗ 6145Mi of 6Gi" in tab.locator(".storage").inner_text()


def test_a_long_name_stays_in_its_card_on_a_phone(tab):
    tab.set_viewport_size({"width": 390, "height": 800})
    write(tab, storing("n" * 63, {"ephemeral-storage": "6Gi"}))
    heading(tab, "Pod default/p")
    for view in ("Step by step", "Local storage", "On the node"):
        tab.get_by_role("button", name=view).click()
        wider = "all => all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.className)"
        assert tab.locator("html, .card, .card .scroll").evaluate_all(wider) == [], view
