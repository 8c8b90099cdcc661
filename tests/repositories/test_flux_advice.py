"""The advice about what Flux deploys can be followed as it is printed."""

import io
import re
from pathlib import Path

import pytest

from tests.repositories.flux_judge.layouts import MEMORY_PATH, dump, git_repository, json_patch
from tests.repositories.flux_repositories import LIMITS, cluster, deploy, sized, web
from tests.repositories.manifests import words


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("field", "value", "file"),
    [
        ("max/memory", "3Gi", "flux/apps.yaml"),
        ("max", {"memory": "3Gi"}, "flux/apps.yaml"),
        ("min", {"memory": "1Mi"}, "limits/all.yaml"),
    ],
)
def test_a_default_goes_where_the_maximum_is_set(repository, field, value, file):
    patch = json_patch("LimitRange", "bounds", f"/spec/limits/0/{field}", value)
    limits = LIMITS | {"spec": {"limits": [{"type": "Container", "max": {"memory": "1Gi"}, "min": {"memory": "2Mi"}}]}}
    files = cluster("flux", "web", deploy("limits", patches=[patch]))
    report = words(repository(files | {"web/all.yaml": dump(web("4Gi")), "limits/all.yaml": dump(limits)}))
    assert re.findall(r"(?:to 4Gi|follow max) \((\S+):\d+\)", report) == [file, file], report


@pytest.mark.parametrize("settings", [{}, sized("1Gi")])
def test_a_piped_kustomization_is_not_sent_back_to_the_pipe(repository, monkeypatch, settings):
    stream = dump(git_repository(), deploy("web", **settings), web("1Gi"))
    files = cluster("flux", deploy("web", **settings)) | {"web/all.yaml": dump(web()), "saved.yaml": stream}
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(stream.encode())))
    report = words(repository(files, "-f", "-"))
    assert "If you piped `flux build --recursive`" in report, report
    assert "pipe what it deploys" not in report
    assert "If you piped" not in words(repository({}, "-f", "flux"))


@pytest.mark.long
@pytest.mark.renderers
def test_a_fix_says_that_a_patch_sets_the_amount(repository):
    files = cluster("flux", "web") | {"web/all.yaml": dump(web("1Gi"))}
    files["flux/apps.yaml"] += f"""\
  patches:
  - target: {{kind: Deployment}}
    patch: |
      - op: replace
        path: {MEMORY_PATH}/limits/memory
        value: 1gi
"""
    report = words(repository(files, "--fix"))
    assert "the patch that sets the amount (spec.patches[0]) in Kustomization flux-system/web" in report, report
    assert Path("flux/apps.yaml").read_text() == files["flux/apps.yaml"]
