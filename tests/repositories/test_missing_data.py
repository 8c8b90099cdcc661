"""An overlay that lacks a file is built all the same, but only if no answer can depend on that file."""

import json

import pytest

from tests.repositories.gitops import kustomizations
from tests.repositories.manifests import ABOVE_MAX, deployment, limit_range, words

pytestmark = pytest.mark.renderers

SECRET = {"secretGenerator": [{"name": "settings", "envs": ["settings.env"]}]}


def overlay(fields):
    fields = {"resources": ["../base"], "patches": [{"patch": deployment("2Gi")}]} | fields
    return kustomizations({"base": [deployment("1Gi"), limit_range()]}) | {
        "prod/kustomization.yaml": json.dumps(fields)
    }


@pytest.mark.parametrize("fields", [SECRET, {"configMapGenerator": [{"name": "a", "files": ["key=settings.env"]}]}])
def test_a_missing_file_of_a_generator_hides_no_rejection(repository, fields):
    ran = repository(overlay(fields))
    assert (ran.status, ran.err) == (1, "")
    assert ABOVE_MAX in words(ran)


@pytest.mark.parametrize(
    "fields",
    [
        {"resources": ["../base", "quota.yaml"]},
        {"patches": [{"path": "larger.yaml"}]},
        SECRET | {"replacements": [{"source": {"kind": "Secret"}}]},
    ],
)
def test_a_file_that_matters_is_not_replaced(repository, fields):
    ran = repository(overlay(fields))
    assert "correct or exclude it" in words(ran)
    assert ran.status == 2
