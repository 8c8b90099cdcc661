"""The hints about paths, units and nodes stay quiet on the examples and on the folders of earlier releases."""

import pytest

from podlaw.authoring.hints.node_hints import node_hints
from podlaw.authoring.hints.path_hints import path_hints
from podlaw.authoring.values.hints import value_hints
from podlaw.engine import Policy
from tests.places import ROOT

MANIFESTS = sorted([*ROOT.glob("examples/*/policy.yaml"), *ROOT.glob("tests/released/*/**/policy.yaml")])
INVENTED_FIELDS = {"steps", "memorySteps", "profiles", "containerGroups"}
"""Two folders declare these to try out types. No Pod has them, so their hints are right."""
LINES_WITH_HINTS = {
    "tests/released/ce46cd4/own-rules": [20],  # it reads a field that the cluster adds to
    "tests/released/9dc072c/own-rules": [11],  # it fills a limit without reading the request
}


@pytest.mark.long
@pytest.mark.parametrize("folder", [str(manifest.parent.relative_to(ROOT)) for manifest in MANIFESTS])
def test_a_sound_folder_gets_no_hint(folder):
    policy = Policy.load(ROOT / folder)
    assert {hint.written for hint in path_hints(policy)} <= INVENTED_FIELDS
    hints = [*node_hints(policy), *value_hints(policy.rules.tree)]
    assert sorted(hint.line for hint in hints) == LINES_WITH_HINTS.get(folder, []), hints
