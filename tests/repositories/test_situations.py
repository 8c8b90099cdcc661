"""The smallest repositories that show what goes wrong in public ones.

The expectations were confirmed with the API server, kubectl, Kustomize or Helm. These are model-labelled:
empty-rendering, helm-values, helm-dry-run, other-files, placeholders, openshift-template, many-namespaces, fix-units
and fix-misspelt-amount.
"""

import json
from pathlib import Path

import pytest

from tests.repositories.manifests import words

FOLDER = Path(__file__).with_name("situations")
RENDERED = ("kustomize-", "helm-templates", "helm-values")
CASES = [
    pytest.param(case, id=case["dir"], marks=[pytest.mark.renderers] if case["dir"].startswith(RENDERED) else [])
    for case in json.loads((FOLDER / "expected.json").read_text())
]


@pytest.mark.parametrize("case", CASES)
def test_situation(podlaw, monkeypatch, case):
    monkeypatch.chdir(FOLDER / case["dir"])
    ran = podlaw(*case["args"])
    assert ran.status == case["exit"], case["why"]
    assert [text for text in (*case["contains"], *case["lacks"]) if text in words(ran)] == case["contains"], case["why"]
