"""The advice for an overlay that lacks a file never leads to an approval of other objects than it deploys."""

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
def test_an_empty_file_reveals_the_rejection(repository, fields):
    text = words(repository(overlay(fields)))
    assert "create an empty one" in text
    assert "prod/settings.env" in text
    assert ABOVE_MAX in words(repository({"prod/settings.env": ""}))


@pytest.mark.parametrize(
    "fields",
    [
        {"resources": ["../base", "quota.yaml"]},
        {"patches": [{"path": "larger.yaml"}]},
        SECRET | {"replacements": [{"source": {"kind": "Secret"}}]},
    ],
)
def test_a_file_that_matters_is_not_replaced(repository, fields):
    text = words(repository(overlay(fields)))
    assert "correct or exclude it" in text
    assert "create an empty one" not in text
