"""`rules check` says where each house rule takes effect, in 80 columns."""

import pytest

from podlaw.authoring.hints.enforcement_points import enforcement_lines
from podlaw.engine import Policy
from tests.engine.annotated_policy import MANIFEST
from tests.rule_folders import write

RULES = """\
ruleset: zones
version: 1.0.0
stage: houseRules
when: pod.name = "web"
rules:
- {name: NAME, when: 'namespace.labels["zone"] is absent', deny: no zone}
"""


def lines_for(name, folder):
    write(folder, {"policy.yaml": MANIFEST, "zones.yaml": RULES.replace("NAME", name)})
    return list(enforcement_lines(Policy.load(folder)))[1:]


@pytest.mark.long
def test_a_remark_that_fits_stays_in_its_line(tmp_path):
    assert lines_for("a", tmp_path) == ["  zones/a  files, service, webhook, audit (needs namespace)"]


@pytest.mark.long
def test_a_remark_that_does_not_fit_gets_its_own(tmp_path):
    name = "a" * 23
    assert lines_for(name, tmp_path) == [f"  zones/{name}  files, service, webhook, audit", "    (needs namespace)"]
