"""The copied "Result as YAML" is the object that Kubernetes stores."""

import json

import pytest
import yaml

from tests.page.browsing import choose
from tests.page.contents import EXAMPLES, heading, write

pytestmark = pytest.mark.browser

TEXTS = ["sh", "-c", "echo hi", "", "no", "y", "null", "1e3", "0o17", "012", "a: b", "# c", "two\nlines\n", "€ 😀\x85"]


def copy_result(tab, card):
    card.get_by_text("Result as YAML").click()
    card.get_by_role("button", name="Copy").click()
    card.get_by_role("button", name="Copied").wait_for()
    return yaml.safe_load(tab.evaluate("navigator.clipboard.readText()"))


def test_a_pod_is_read_back_with_its_defaults(tab):
    container = {"name": "a", "image": "a:1", "command": TEXTS, "resources": {"limits": {"cpu": "1"}}}
    spec = {"containers": [container], "securityContext": {"supplementalGroups": [1, 2]}}
    spec |= {"volumes": [{"name": "v", "emptyDir": {}}], "activeDeadlineSeconds": 2**31 - 1, "hostNetwork": True}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "namespace": "shop"}, "spec": spec}
    write(tab, json.dumps(pod, ensure_ascii=False).replace("\x85", "\\u0085"))
    heading(tab, "Kubernetes admits Pod shop/p")
    container["resources"]["requests"] = {"cpu": "1"}
    assert copy_result(tab, tab.locator(".card")) == pod


def test_the_claim_of_the_example_is_read_back(tab):
    choose(tab, EXAMPLES[0].with_name("claims.yaml"))
    tab.locator(".fix button").click()
    heading(tab, "Kubernetes admits")
    results = [copy_result(tab, card) for card in tab.locator(".card[data-title^=StatefulSet]").all()]
    claims = [result for result in results if result["kind"] == "PersistentVolumeClaim"]
    assert claims[0]["spec"]["accessModes"] == ["ReadWriteOnce"]


def test_a_rejected_pod_has_no_result(tab):
    heading(tab, "Kubernetes rejects")
    assert tab.get_by_text("Result as YAML").count() == 0
