"""A folder that copied a rule of a release, with the top of its file, keeps its lock and its answers."""

import tarfile
from pathlib import Path

import pytest

from podlaw.engine import Policy, Request
from podlaw.engine.version_lock import versions_of
from tests import builders
from tests.rule_folders import write

pytestmark = pytest.mark.long

MANIFEST = "policy: copied\nversion: 1.0.0\nextends: kubernetes-resources\n"
LOCKED_BY_THE_RELEASE = "b2b4e01de05e926e461335b6ea1fce4b233ebc5aecf60c2fc891a11ce42c0fa8"
BOUNDS = {"type": "Container", "max": {"memory": "1Gi"}, "maxLimitRequestRatio": {"memory": "2"}}
LIMIT_RANGE = {"metadata": {"name": "bounds"}, "spec": {"limits": [BOUNDS]}}
ABOVE_MAXIMUM = "maximum memory usage per Container is 1Gi, but limit is 2Gi"
ABOVE_RATIO = "memory max limit to request ratio per Container is 2, but provided ratio is 4.000000"
each_earlier_version = pytest.mark.parametrize("minor", ["1.33", "1.34", "1.35", "1.36", "1.37"])


def released_text(path):
    with tarfile.open(Path(__file__).parent / "b11175a/rules.tar.xz") as archive:
        return archive.extractfile(f"rules/{path}").read().decode()


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """The rule `maximum` of 0.7.0, with everything of its file except the other rules."""
    text = released_text("limit-range/limit-range.yaml")
    top = text[: text.index("- name: minimum")]
    rule = text[text.index("- name: maximum") : text.index("- name: limit to request ratio")]
    definitions = text[text.index("internal: true") :]
    files = {"policy.yaml": MANIFEST, "limit-range.yaml": top + rule + definitions}
    return write(tmp_path_factory.mktemp("folder") / "copied", files)


@pytest.fixture(scope="module")
def copied(folder):
    return Policy.load(folder)


def pod(cpu):
    container = builders.container(requests={"cpu": cpu, "memory": "512Mi"}, limits={"memory": "2Gi"})
    return builders.within("", builders.pod(container))


def rejections_of_a_resize(policy, minor):
    """The resize changes only cpu, while memory is outside its bounds."""
    inputs = {"pod": pod("2"), "oldPod": pod("1"), "limitRanges": [LIMIT_RANGE]}
    verdict = policy.evaluate(Request(inputs, minor, "UPDATE", "resize"))
    return [refusal.message for refusal in verdict.refusals]


def test_the_lock_holds(copied, folder):
    assert versions_of(copied, folder)["the policy"]["digest"] == LOCKED_BY_THE_RELEASE


@pytest.mark.parametrize("minor", ["1.33", "1.35", "1.37", "1.38"])
def test_the_copy_rejects_in_the_place_of_the_original(copied, minor):
    verdict = copied.evaluate(Request({"pod": pod("1"), "limitRanges": [LIMIT_RANGE]}, minor))
    assert [refusal.message for refusal in verdict.refusals] == [ABOVE_MAXIMUM, ABOVE_RATIO]


@each_earlier_version
def test_a_resize_is_checked_as_before(copied, minor):
    assert rejections_of_a_resize(copied, minor) == [ABOVE_MAXIMUM, ABOVE_RATIO]


def test_from_1_38_only_the_copy_checks_what_a_resize_leaves_unchanged(copied):
    assert rejections_of_a_resize(copied, "1.38") == [ABOVE_MAXIMUM]


def test_a_copied_definition_keeps_its_internal_words_after_the_original_has_changed(tmp_path):
    path = "node/forecast/assumed-usage.yaml"
    folder = write(tmp_path / "copied", {"policy.yaml": MANIFEST, path: released_text(path)})
    assert Policy.load(folder).rules.check_affected()
