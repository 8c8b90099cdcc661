"""podlaw agrees with the real Flux, or says "not checked". `flux_judge` describes the method."""

import os
import re
import shutil
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest

from tests.places import ROOT
from tests.repositories.flux_judge.judging import (
    ADMITTED,
    FALSE_REJECTION,
    FALSE_TICK,
    NOT_CHECKED,
    REJECTED,
    find_failures,
    grade,
    judge,
    write,
)
from tests.repositories.flux_judge.layouts import (
    MEMORY_PATH,
    dump,
    flux_kustomization,
    generate,
    git_repository,
    json_patch,
    resources,
)
from tests.repositories.manifests import CHART, deployment, limit_range

SEEDS = (10, 12, 20, 26, 30, 37)
"""podlaw 0.13.0 gave a wrong answer for each of these."""


@pytest.fixture
def flux(monkeypatch):
    if folder := os.environ.get("PODLAW_FLUX"):
        monkeypatch.setenv("PATH", folder, prepend=os.pathsep)
    assert shutil.which("flux"), "run `make test-repositories`"


@pytest.mark.long
@pytest.mark.renderers
@pytest.mark.usefixtures("flux")
@pytest.mark.parametrize(("start", "memory", "status"), [("flux", "1Gi", 0), ("flux", "2Gi", 1), ("helm", "2Gi", 1)])
def test_the_way_out_in_the_guide(tmp_path, monkeypatch, start, memory, status):
    patches = [json_patch("Deployment", "web", MEMORY_PATH, resources(memory))]
    bootstrap = flux_kustomization("flux-system", "clusters/production")
    files = {
        "clusters/production/flux-system/gotk-sync.yaml": dump(git_repository(), bootstrap),
        "clusters/production/apps.yaml": dump(flux_kustomization("apps", "apps", patches=patches)),
        "apps/all.yaml": f"{deployment()}---\n{limit_range()}",
        "charts/shop/Chart.yaml": CHART,
        "charts/shop/templates/all.yaml": deployment("{{ .Values.memory }}"),
        "prod.yaml": f"memory: {memory}",
        "limits.yaml": limit_range(),
    }
    write(files, tmp_path)
    monkeypatch.setenv("PATH", str(Path(sys.executable).parent), prepend=os.pathsep)
    monkeypatch.setenv("KUBECONFIG", os.devnull)
    (command,) = re.findall(rf"\n\n( {{4}}{start} .*\n(?: .*\n)*)", (ROOT / "docs/repositories.md").read_text("utf-8"))
    ran = subprocess.run(["/bin/sh", "-c", command], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert ("1 rejected" if status else "1 admitted") in ran.stdout, ran
    assert ran.returncode == status


@pytest.mark.long
@pytest.mark.renderers
@pytest.mark.usefixtures("flux")
def test_a_few_generated_repositories():
    grades = {seed: judge(generate(seed)) for seed in SEEDS}
    assert not find_failures(Counter(result for each in grades.values() for result in each.values())), grades


@pytest.mark.parametrize(
    ("in_clusters", "answers", "expected"),
    [
        ([ADMITTED, ADMITTED], {"shop": ADMITTED}, ADMITTED),
        ([ADMITTED, REJECTED], {"shop": ADMITTED}, FALSE_TICK),
        ([ADMITTED, REJECTED], {"shop": REJECTED}, REJECTED),
        ([ADMITTED, REJECTED], {"default": ADMITTED}, FALSE_TICK),
        ([ADMITTED], {"shop": REJECTED}, FALSE_REJECTION),
        ([ADMITTED], {"shop": ADMITTED, "default": REJECTED}, FALSE_REJECTION),
        ([REJECTED], {"shop": NOT_CHECKED}, NOT_CHECKED),
        ([ADMITTED], {}, FALSE_TICK),
    ],
)
def test_the_grades(in_clusters, answers, expected):
    truth = [("web", "shop", outcome) for outcome in in_clusters]
    given = [("web", namespace, outcome) for namespace, outcome in answers.items()]
    assert grade(truth, given, has_doubts=False) == {"web in shop": expected}


@pytest.mark.parametrize(
    ("counts", "fails"),
    [
        ({ADMITTED: 4, NOT_CHECKED: 1}, False),
        ({ADMITTED: 3, NOT_CHECKED: 1}, True),
        ({ADMITTED: 99, FALSE_TICK: 1}, True),
        ({ADMITTED: 99, FALSE_REJECTION: 1}, True),
    ],
)
def test_doubt_cannot_win(counts, fails):
    assert bool(find_failures(Counter(counts))) == fails
