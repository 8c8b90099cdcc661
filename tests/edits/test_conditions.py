"""Each check of LimitRanger is written once, so an edit of its condition holds on every version of Kubernetes."""

import pytest

from podlaw.engine import Policy, Request
from tests.builders import claim, container, limit_range, pod
from tests.places import ROOT
from tests.rule_folders import edit, write

pytestmark = pytest.mark.long

CONDITIONS = [
    ("limit-range.yaml", "comparedLimit > comparedMax", "limit > max * 1.5"),
    ("limit-range.yaml", "comparedRequest < comparedMin", "request < min + 50m"),
    ("limit-range.yaml", "comparedRatio > comparedMaxRatio", "limit > request * 2"),
    ("limit-range-claims.yaml", "comparedRequest > comparedMax", "request > max * 1.5"),
    ("limit-range-claims.yaml", "comparedRequest < comparedMin", "request < min * 2"),
]
PVC = {"type": "PersistentVolumeClaim"}


@pytest.fixture(scope="module")
def edited(tmp_path_factory):
    texts = {name: (ROOT / "rules" / "limit-range" / name).read_text() for name, _, _ in CONDITIONS}
    texts["policy.yaml"] = "policy: edited\nversion: 1.0.0\nextends: kubernetes-resources\n"
    folder = write(tmp_path_factory.mktemp("edited"), texts)
    for name, old, new in CONDITIONS:
        assert texts[name].count(old) == 1
        edit(folder / name, old, new)
    return Policy.load(folder)


def cpu(request, limit):
    return {"pod": pod(container(requests={"cpu": request}, limits={"cpu": limit}))}


def storage(request):
    return {"persistentVolumeClaim": claim(request)}


@pytest.mark.parametrize(
    ("rule", "item", "admitted", "rejected"),
    [
        ("maximum", {"max": {"cpu": "1"}}, cpu("1", "1500m"), cpu("1", "1501m")),
        ("minimum", {"min": {"cpu": "100m"}}, cpu("150m", "1"), cpu("149m", "1")),
        ("limit to request ratio", {"maxLimitRequestRatio": {"cpu": "4"}}, cpu("1", "2"), cpu("1", "2001m")),
        ("claim maximum", PVC | {"max": {"storage": "1Gi"}}, storage("1536Mi"), storage("1537Mi")),
        ("claim minimum", PVC | {"min": {"storage": "1Gi"}}, storage("2Gi"), storage("2047Mi")),
    ],
)
def test_an_edited_condition_holds_on_every_version(edited, rule, item, admitted, rejected):
    bounds = {"limitRanges": [limit_range(**item)]}
    for minor in edited.minors:
        assert edited.evaluate(Request(admitted | bounds, minor)).allowed, minor
        rejections = edited.evaluate(Request(rejected | bounds, minor)).refusals
        assert [finding.rule.rule for finding in rejections] == [rule], minor
