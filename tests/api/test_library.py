"""``podlaw.api``, and its page."""

import inspect
import json
import re
from decimal import Decimal

import pytest
import yaml

from podlaw.api import (
    ADMISSION_NOT_CHECKED,
    ADMISSION_REJECTED,
    Policy,
    PolicyError,
    RequestError,
    evaluate,
    evaluate_manifests,
    load_rules,
)
from tests.builders import container, limit_range, pod
from tests.places import ROOT

PAGE = (ROOT / "docs" / "library.md").read_text("utf-8")
POD = """\
metadata: {name: web, namespace: shop, creationTimestamp: 2026-01-01T00:00:00Z}
spec: {containers: [{name: app, image: app, resources: {limits: {cpu: 0.5, memory: 1Gi}}}]}
"""
WIDE = "{kind: LimitRange, metadata: {name: a}, spec: {limits: [{type: Container, max: {cpu: 2}}]}}"
NARROW = "{metadata: {name: b, namespace: shop}, spec: {limits: [{type: Container, max: {cpu: 400m}}]}}"
MESSAGE = "maximum cpu usage per Container is 400m, but limit is 500m"


def test_the_examples_print_what_the_page_shows(capsys, monkeypatch):
    monkeypatch.chdir(ROOT)
    examples = re.findall(r"```python\n(.*?)```\s*```text\n(.*?)```", PAGE, re.DOTALL)
    assert len(examples) == PAGE.count("```python") > 0
    for code, output in examples:
        exec(code, {})  # noqa: S102 - it is our own text
        assert capsys.readouterr().out == output


@pytest.mark.parametrize(
    "pod",
    [
        pytest.param(POD, id="text"),
        pytest.param(POD.encode(), id="bytes"),
        pytest.param(yaml.safe_load(POD), id="object"),
        pytest.param("\ufeff" + POD.replace("\n", "\r\n"), id="BOM and CRLF"),
        pytest.param(f"---\n{POD}---\n", id="document markers"),
    ],
)
def test_a_pod_in_any_form(pod):
    verdict = evaluate(pod, kubernetes="1.36")
    assert verdict.allowed is True
    assert verdict.conclusions.qos_class == "Guaranteed"
    assert verdict.kubernetes == "1.36"
    assert json.loads(verdict.pod.manifest)["spec"]["containers"][0]["resources"]["requests"]["cpu"] == "500m"


@pytest.mark.parametrize(
    "limit_ranges",
    [
        pytest.param(NARROW, id="text"),
        pytest.param(yaml.safe_load(NARROW), id="object"),
        pytest.param([WIDE, yaml.safe_load(NARROW)], id="list of both"),
        pytest.param(f"---\n{WIDE}\n---\n{NARROW}", id="several documents"),
        pytest.param(f"kind: List\nitems: [{WIDE}, {NARROW}]", id="kind List"),
    ],
)
def test_limit_ranges_in_any_form(limit_ranges):
    verdict = evaluate(POD, limit_ranges)
    assert verdict.allowed is False
    assert verdict.findings[0].message == MESSAGE


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        (["pod.yaml"], "pass a pathlib.Path"),
        ([""], "pod: is empty"),
        ([None], "pod: must be a Pod"),
        ([f"{POD}---\n{POD}"], "pod: must be one Pod, not 2"),
        (["kind: Deployment"], "its kind is 'Deployment'"),
        ([{"api_version": "v1"}], "sanitize_for_serialization"),
        ([{"spec": {1}}], "pod.spec: must be a JSON value"),
        ([POD, [WIDE, "a: b: c"]], "limit_ranges[1]: line 1"),
        ([POD, "kind: ResourceQuota"], "must be a LimitRange"),
    ],
)
def test_bad_input_is_an_error_with_its_place(arguments, error):
    with pytest.raises(RequestError, match=re.escape(error)):
        evaluate(*arguments)


@pytest.mark.parametrize("number", [float, Decimal])
@pytest.mark.parametrize("amount", ["inf", "nan"])
def test_an_amount_must_be_finite(number, amount):
    def with_limit(text):
        return pod(container(limits={"memory": number(text)}))

    bounds = limit_range(max={"memory": "1Gi"})
    assert evaluate(with_limit("1e9"), bounds).allowed
    with pytest.raises(RequestError, match=r"limits\.memory: must be a finite number"):
        evaluate(with_limit(amount), bounds)


def test_a_folder_without_rules_is_an_error(tmp_path):
    with pytest.raises(PolicyError, match="no rule files"):
        load_rules(str(tmp_path))


def test_manifests_as_texts_share_their_limits():
    pod = "apiVersion: v1\nkind: Pod\n" + POD
    (answer,) = [
        answer
        for answer in evaluate_manifests(
            [pod, "{apiVersion: v1, kind: LimitRange, " + NARROW[1:].replace("other", "shop")]
        ).objects
        if answer.kind == "Pod"
    ]
    assert (answer.outcome, answer.verdict.findings[0].message) == (ADMISSION_REJECTED, MESSAGE)


@pytest.mark.parametrize("manifests", ["kind: [", ROOT / "missing.yaml", "examples/workloads", ""])
def test_manifests_without_an_object_are_not_admitted(manifests):
    assert evaluate_manifests(manifests).outcome == ADMISSION_NOT_CHECKED


@pytest.mark.parametrize(
    "manifests",
    [
        pytest.param([], id="none"),
        pytest.param([POD, ROOT], id="text and path"),
        pytest.param([{"kind": "Pod"}], id="object"),
    ],
)
def test_manifests_are_texts_or_paths(manifests):
    with pytest.raises(RequestError, match="manifests"):
        evaluate_manifests(manifests)


@pytest.mark.parametrize("name", [name for name, member in vars(Policy).items() if inspect.isfunction(member)])
def test_each_method_of_a_policy_has_a_signature(name):
    """``help`` and ``mock.create_autospec`` ask for it, which evaluates the annotations."""
    assert "self" in inspect.signature(getattr(Policy, name)).parameters
