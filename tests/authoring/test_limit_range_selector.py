"""A replacement of `appliesTo` selects the Pods of a LimitRange, and every part of an answer follows it."""

import json

import pytest

from tests.authoring.range_selector import MANIFEST, SELECTOR
from tests.places import RULES
from tests.repositories.manifests import words
from tests.rule_folders import write


def limit_range(tier, key="labels", **item):
    metadata = {"name": tier, key: {"only-tier": tier}}
    limits = [{"type": "Container", **item}]
    return {"apiVersion": "v1", "kind": "LimitRange", "metadata": metadata, "spec": {"limits": limits}}


def template(tier, annotations=None, **resources):
    metadata = {"name": "app", "labels": {"tier": tier}, "annotations": annotations or {}}
    return {"metadata": metadata, "spec": {"containers": [{"name": "app", "image": "app:1", "resources": resources}]}}


def pod(tier, **resources):
    return {"apiVersion": "v1", "kind": "Pod", **template(tier, **resources)}


def deployment(tier, **more):
    spec = {"selector": {"matchLabels": {"tier": tier}}, "template": template(tier, **more)}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "app"}, "spec": spec}


BATCH = limit_range("batch", min={"cpu": "2"}, max={"cpu": "8"}, default={"cpu": "4"}, defaultRequest={"cpu": "3"})
WEB = limit_range("web", min={"cpu": "50m"}, max={"cpu": "1"}, default={"cpu": "300m"}, defaultRequest={"cpu": "100m"})
GENERAL = limit_range("general", "annotations", default={"cpu": "700m"}, defaultRequest={"cpu": "200m"})
AUTOSCALER = {
    "apiVersion": "autoscaling.k8s.io/v1",
    "kind": "VerticalPodAutoscaler",
    "metadata": {"name": "sizes"},
    "spec": {"targetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "app"}},
}


@pytest.fixture(scope="module")
def selector(tmp_path_factory):
    return write(tmp_path_factory.mktemp("selector"), {"policy.yaml": MANIFEST, "selector.yaml": SELECTOR})


@pytest.fixture
def run(podlaw, tmp_path):
    def run(command, folder, objects, *words):
        file = tmp_path / "objects.yaml"
        file.write_text("\n---\n".join(map(json.dumps, objects)))
        ran = podlaw(command, "-f", str(file), "--rules", str(folder), *words)
        return ran._replace(out=" ".join(ran.out.split()))

    return run


def test_a_pod_gets_the_defaults_of_its_tier_in_every_order(run, selector):
    objects = [BATCH, limit_range("other", default={"cpu": "5"}), WEB, pod("web")]
    ran = run("explain", selector, objects)
    assert "a limit of 300m" in ran.out

    ran = run("evaluate", selector, objects, "--orders", "--strict")
    assert "give the same answer" in ran.out
    assert ran.status == 0


def test_the_warning_stays_between_two_that_apply(run, selector):
    ran = run("evaluate", selector, [BATCH, WEB, GENERAL, pod("web")])
    assert "LimitRanges web and general have different defaults" in ran.out
    assert "and batch" not in ran.out


@pytest.mark.parametrize(("tier", "status"), [("web", 1), ("batch", 0), ("none", 0)])
def test_only_the_bounds_of_its_tier_count(run, selector, tier, status):
    ran = run("evaluate", selector, [BATCH, WEB, pod(tier, limits={"cpu": "3"})])
    assert ("LimitRange web allows at most 1" in words(ran)) == bool(status), ran.out
    assert ran.status == status


def test_a_fix_keeps_to_the_bounds_of_its_tier(run, selector):
    ran = run("evaluate", selector, [BATCH, WEB, pod("web", limits={"cpu": "3"})])
    assert "raise max.cpu in LimitRange web to 3" in ran.out
    assert "in LimitRange batch" not in ran.out


@pytest.mark.parametrize(
    ("tier", "closing"),
    [("web", "Checked against LimitRange web."), ("none", "For 1 object, no LimitRange of its namespace applies.")],
)
def test_the_end_names_only_those_that_apply(run, selector, tier, closing):
    assert closing in run("evaluate", selector, [BATCH, WEB, pod(tier)]).out


def test_the_end_tells_skipped_limit_ranges_from_missing_ones(run, selector):
    elsewhere = pod("web") | {"metadata": {"name": "app", "namespace": "other"}}
    shown = run("evaluate", selector, [WEB, deployment("web"), pod("none"), elsewhere]).out
    assert "web; for 1 object, no LimitRange of its namespace applies; no LimitRange or quota was found for 1" in shown
    assert "add one" not in run("evaluate", selector, [WEB, pod("none")]).out
    assert "add one" in run("evaluate", selector, [WEB, elsewhere]).out


@pytest.mark.long
def test_the_end_names_one_that_rejects_although_it_applies_only_after_the_defaults(run, tmp_path):
    by_class = SELECTOR.replace('pod.labels["tier"]', '(if pod.computedClass = "Burstable" then "web" else "")')
    folder = write(tmp_path / "house", {"policy.yaml": MANIFEST, "selector.yaml": by_class})
    bounds = limit_range("web", type="Pod", max={"cpu": "500m"})
    shown = run("evaluate", folder, [BATCH, GENERAL, bounds, pod("none")]).out
    assert "LimitRange web allows at most 500m" in shown
    assert "Checked against LimitRange general, web." in shown


def test_a_claim_is_checked_against_every_limit_range(run, selector):
    bounds = limit_range("web", type="PersistentVolumeClaim", max={"storage": "5Gi"})
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "6Gi"}}}
    claim = pod("batch") | {"kind": "PersistentVolumeClaim", "spec": spec}
    assert "LimitRange web allows at most 5Gi" in run("evaluate", selector, [bounds, claim]).out


def test_the_check_lists_what_is_replaced(podlaw, selector):
    assert "; replaced or switched off there:\n  appliesTo " in podlaw("rules", "check", selector).out


def test_explain_lists_those_that_apply(run, selector):
    ran = run("explain", selector, [BATCH, WEB, pod("web")], "-v")
    assert "LimitRanges web " in ran.out
    assert "skippedLimitRanges: batch" in ran.out


def test_a_limit_range_alone_is_not_said_to_give_nothing(run, selector):
    assert "gets nothing" not in run("evaluate", selector, [WEB], "-v").out


@pytest.mark.parametrize(("tier", "is_named"), [("batch", True), ("web", False)])
def test_an_injected_sidecar_is_at_risk_only_in_the_tier(run, selector, tier, is_named):
    ran = run("evaluate", selector, [BATCH, deployment(tier, annotations={"linkerd.io/inject": "enabled"})])
    assert ("LimitRange batch may reject" in ran.out) == is_named, ran.out


def test_an_autoscaler_keeps_within_the_bounds_of_the_tier(run, selector):
    ran = run("evaluate", selector, [BATCH, WEB, deployment("batch"), AUTOSCALER], "--strict")
    assert "VerticalPodAutoscaler" not in ran.out
    assert ran.status == 0


def test_selecting_by_an_annotation(run, tmp_path):
    field = "annotations: {type: map of text, path: metadata.annotations, about: Its annotations.}"
    files = {
        "policy.yaml": MANIFEST,
        "facts.yaml": f"facts: 1\nkinds: {{LimitRange: {{fields: {{{field}}}}}}}\n",
        "selector.yaml": SELECTOR.replace("range.labels", "range.annotations"),
    }
    folder = write(tmp_path / "house", files)
    assert "a limit of 700m" in run("explain", folder, [GENERAL, pod("general")]).out
    assert "a limit of 700m" not in run("explain", folder, [GENERAL, pod("web")]).out


@pytest.fixture(scope="module")
def copied_rules(tmp_path_factory):
    """A folder that has the selector in its own copy of the rules for defaults."""
    rules = (RULES / "limit-range" / "limit-range-injection.yaml").read_text().partition("- name: annotation\n")[0]
    condition = '(range.labels["only-tier"] otherwise "web") = (pod.labels["tier"] otherwise "web")'
    copy = rules.replace("appliesTo(range, pod)", condition)
    return write(tmp_path_factory.mktemp("copied"), {"policy.yaml": MANIFEST, "copy.yaml": copy})


def test_under_copied_rules_no_order_is_blamed_if_one_applies(run, copied_rules):
    ran = run("evaluate", copied_rules, [limit_range("batch", default={"cpu": "4"}), WEB, pod("web")])
    assert "1 workload would be admitted" in ran.out
    assert "random" not in ran.out


def test_under_copied_rules_an_order_that_matters_is_still_reported(run, copied_rules):
    ran = run("evaluate", copied_rules, [WEB, GENERAL, pod("web")])
    assert "in random order, so" in ran.out
