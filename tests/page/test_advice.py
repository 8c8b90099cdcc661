"""What the page advises can be done on the page."""

import re

import pytest

from tests.page.contents import heading, text_of, write
from tests.page.manifests import deployment, limit_range

pytestmark = pytest.mark.browser

OF_THE_COMMAND_LINE = re.compile(r"[ `](?:-[nf]|--[a-z]+)\b|podlaw\.yaml|\bpipe\b")

# The text, and a part of the advice about it.
SITUATIONS = {
    "workload without namespace": (deployment() + limit_range("shop", "300m"), "set `namespace` to shop"),
    "LimitRange without namespace": (deployment("shop") + limit_range("", "300m"), "set `namespace` to shop"),
    "admitted in either namespace": (deployment() + limit_range("shop", "400m"), "were not checked against"),
    "variable as namespace": (deployment("${TEAM}") + limit_range("shop", "300m"), "Replace the variable"),
    "variable as limit": (deployment("shop").replace("350m", "'${CPU}'") + limit_range("shop", 1), "replace it"),
    "template": (deployment("shop", replicas="{{ .Values.replicas }}"), "render it"),
}


def test_no_advice_needs_a_command_line(tab):
    shown = {}
    for name, (text, _) in SITUATIONS.items():
        write(tab, text)
        heading(tab, "")
        shown[name] = tab.locator("#answer").inner_text()
    assert {name: text for name, text in shown.items() if OF_THE_COMMAND_LINE.search(text)} == {}
    assert {name: text for name, text in shown.items() if SITUATIONS[name][1] not in text} == {}


def test_the_page_says_how_to_check_a_chart(tab):
    write(tab, "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: web}, spec: {}}")
    heading(tab, "Not checked")
    assert "paste the manifests" in tab.locator("#notes").inner_text()
    write(tab, deployment("shop"))
    heading(tab, "Kubernetes admits")
    assert "paste the manifests" not in tab.locator("#notes").inner_text()


def test_the_advice_about_a_namespace_settles_the_answer(tab):
    write(tab, deployment() + limit_range("shop", "300m"))
    heading(tab, "Not checked")
    (namespace,) = re.findall(r"set `namespace` to (\w+)", tab.locator("#objects").inner_text())
    write(tab, text_of(tab).replace('namespace: ""', f"namespace: {namespace}"))
    heading(tab, "Kubernetes rejects the Pods of Deployment shop/web")
