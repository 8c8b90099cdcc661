"""The page and the report show the outcome and the doubts of the command."""

import pytest

from tests.page.contents import heading, write
from tests.page.manifests import deployment, limit_range

pytestmark = pytest.mark.browser


def quota(cpu):
    metadata = "{name: q, namespace: shop}"
    return (
        f"---\n{{apiVersion: v1, kind: ResourceQuota, metadata: {metadata}, spec: {{hard: {{limits.cpu: {cpu}}}}}}}\n"
    )


UNSETTLED = """\
kind: Pod
metadata: {name: unsettled, namespace: prod}
spec: {containers: [{name: a, image: "a:1", resources: {limits: {cpu: 1}}}]}
"""

# The text, the headline, and the sign and the state of the Deployment.
OUTCOMES = {
    "workload without namespace": (
        deployment() + limit_range("shop", "300m"),
        "Not checked: Kubernetes may reject the Pods of Deployment default/web",
        ["✗", "not checked"],
    ),
    "LimitRange without namespace": (
        deployment("shop") + limit_range("", "300m"),
        "Not checked: Kubernetes may reject the Pods of Deployment shop/web",
        ["✗", "not checked"],
    ),
    "admitted in either namespace": (
        deployment() + limit_range("shop", "400m"),
        "Kubernetes admits the Pods of Deployment default/web",
        ["!", "admitted"],
    ),
    "other namespace": (
        deployment("prod") + limit_range("shop", "300m"),
        "Kubernetes admits the Pods of Deployment prod/web",
        ["✓", "admitted"],
    ),
    "short quota": (
        deployment("shop", replicas=2) + quota("500m"),
        "A quota is too small: some Pods of Deployment shop/web will be missing",
        ["✗", "admitted, but short of quota"],
    ),
    "short quota beside a doubt": (
        deployment("shop", replicas=2) + quota("500m") + "---\n" + UNSETTLED + limit_range("", "400m"),
        "A quota is too small: some Pods of Deployment shop/web will be missing",
        ["✗", "admitted, but short of quota"],
    ),
    "exact quota": (
        deployment("shop", replicas=2) + quota("700m") + "---\n{kind: ConfigMap, metadata: {name: skipped}}\n",
        "Kubernetes admits the Pods of Deployment shop/web",
        ["!", "admitted, with warnings"],  # a rollout needs room for a third Pod
    ),
}


@pytest.mark.parametrize("name", OUTCOMES)
def test_page_and_report_have_the_outcome_of_the_command(tab, report, name):
    text, headline, card = OUTCOMES[name]
    write(tab, text)
    heading(tab, headline)
    for page in (tab, report(text)):
        assert page.locator("#summary").inner_text() == headline
        assert page.locator("[data-title^=Deployment] :is(.sign, .state)").all_text_contents() == card
        assert page.locator(".checked", has_text="✓").count() == 0 or card[1] != "not checked"


def test_a_report_says_if_no_limit_range_was_found(report):
    assert "No LimitRange was found" in report(deployment("shop")).locator("#notes").inner_text()
    assert "No LimitRange" not in report(deployment("shop") + limit_range("shop", 1)).locator("#notes").inner_text()


@pytest.mark.parametrize(("of_workload", "of_limits"), [("", "shop"), ("shop", "")])
def test_one_click_settles_the_namespace(tab, of_workload, of_limits):
    write(tab, deployment(of_workload) + limit_range(of_limits, "300m"))
    heading(tab, "Not checked")
    tab.get_by_role("button", name="Check them in namespace shop").click()
    heading(tab, "Kubernetes rejects the Pods of Deployment shop/web")


def choose_shop(tab):
    write(tab, deployment() + limit_range("shop", "400m"))
    heading(tab, "Deployment default/web")
    tab.get_by_role("button", name="Check them in namespace shop").click()
    heading(tab, "Kubernetes admits the Pods of Deployment shop/web")


def test_the_namespace_is_not_chosen_for_what_is_pasted_next(tab):
    choose_shop(tab)
    write(tab, deployment() + limit_range("shop", "400m") + limit_range("prod", "300m"))
    heading(tab, "Not checked")


def test_the_choice_of_a_namespace_lasts_while_the_text_names_it(tab):
    choose_shop(tab)
    tab.get_by_label("Manifests").fill(deployment() + limit_range("shop", "300m"))
    heading(tab, "Kubernetes rejects the Pods of Deployment shop/web")
    tab.get_by_label("Manifests").fill(deployment() + limit_range("prod", "300m"))
    heading(tab, "Not checked")
    assert "shop" not in tab.locator("#answer").inner_text()


def test_a_bad_quantity_in_a_limit_range_links_to_its_line(tab, report):
    text = deployment("shop") + limit_range("shop", "1GB")
    write(tab, text)
    heading(tab, "Not checked")
    for page in (tab, report(text)):
        assert page.locator(".refusal").first.inner_text().split()[-4:] == ["or", "2Gi", "line", "19"]


def test_a_workload_without_a_template_gets_its_card(tab, report):
    text = "{apiVersion: batch/v1, kind: Job, metadata: {name: empty}}"
    write(tab, text)
    heading(tab, "Not checked")
    for page in (tab, report(text)):
        assert "spec.template is missing" in page.locator(".card").inner_text()
