"""Recorded cases are answered as Kubernetes did."""

import json

import pytest

from podlaw.analysis.node_aliases import with_aliases
from podlaw.cases.answering.facets import expectation
from podlaw.cases.answering.whole_call import local_call
from podlaw.conformance.comparison import differences
from tests.conftest import EVERY
from tests.places import CASES
from tests.recorded import recorded

FILES = sorted(CASES.glob("*.jsonl"))


def differing(policy, case):
    """Compare every facet that was recorded, whichever the policy claims to answer."""
    facets = sorted(case.expect)

    def ask(request):
        return policy.evaluate(with_aliases(policy, request))

    answered = expectation({"input": case.input, "kubernetes": case.kubernetes}, facets, ask, local_call(policy))
    for facet in facets:
        for found in differences(facet, case.expect[facet], answered[facet], case.expect):
            yield f"{case.id} {found}"


@EVERY
@pytest.mark.parametrize("file", FILES, ids=lambda file: file.stem)
def test_recorded_cases(policy, file, every):
    cases = recorded([file], every)
    assert cases
    assert {case.kubernetes for case in cases} <= set(policy.minors)
    assert [text for case in cases for text in differing(policy, case)][:5] == []


@pytest.mark.long
def test_cases_of_every_minor_and_operation_are_there(policy):
    cases = [json.loads(line) for file in FILES for line in file.read_bytes().splitlines()]
    operations = {"/".join(filter(None, map(case["input"].get, ("operation", "subresource")))) for case in cases}
    assert {case["kubernetes"] for case in cases} == set(policy.minors)
    assert operations - {""} == set(policy.operations)
    assert len(cases) > 4000
    assert sum(len(case["expect"]) for case in cases) >= 25_796, "recorded facets are missing"
