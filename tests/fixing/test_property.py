"""After `--fix`, every unit that was admitted renders the same Pods. Helm and Kustomize are the judges."""

import json
import random
import subprocess

import pytest
import yaml

from tests.builders import container, deployment, limit_range
from tests.repetition import long_except
from tests.repositories.manifests import CHART

pytestmark = pytest.mark.renderers

ENVIRONMENTS = ("dev", "test", "prod")
LIMITS = "{{ with .Values.bounds }}{{ toYaml . }}{{ end }}"


def resources(chance):
    sizes = {
        "requests": {"cpu": chance.choice(["50m", "100m", "200m"])},
        "limits": {"cpu": chance.choice(["300m", "1"])},
    }
    return chance.choice([sizes, sizes, {"requests": sizes["requests"]}, {"limits": sizes["limits"]}])


def bounds(chance):
    items = [{"min": {"cpu": "150m"}}, {"maxLimitRequestRatio": {"cpu": "4"}}, {"default": {"cpu": "150m"}}]
    return limit_range(**chance.choice([*items, {"min": {"cpu": "10m"}}]))


def overlays(chance):
    """Return the files, and the command that renders each unit."""
    files = {"base/kustomization.yaml": {"resources": ["app.yaml"]}}
    files["base/app.yaml"] = deployment(container(**resources(chance)))
    for name in ENVIRONMENTS:
        patches = [{"patch": yaml.dump(deployment(container(**resources(chance))))}] * (chance.random() < 0.5)
        files[f"{name}/kustomization.yaml"] = {"resources": ["../base", "limits.yaml"], "patches": patches}
        files[f"{name}/limits.yaml"] = bounds(chance)
    return files, [["kustomize", "build", name] for name in ENVIRONMENTS]


def chart(chance):
    """The same for a chart; podlaw.yaml names some of its values files, or none."""
    template = yaml.dump(deployment(container())).replace("resources: {}", "resources: {{ toJson .Values.resources }}")
    files = {"web/Chart.yaml": CHART, "web/templates/app.yaml": template, "web/templates/limits.yaml": LIMITS}
    files["web/values.yaml"] = {"resources": resources(chance), "bounds": bounds(chance)}
    names = [f"{chance.choice(['web/', ''])}values-{name}.yaml" for name in ENVIRONMENTS[:2]]
    for name in names:
        files[name] = {"bounds": bounds(chance)} | ({"resources": resources(chance)} if chance.random() < 0.5 else {})
    if chance.random() < 0.4:
        files["podlaw.yaml"] = {"units": [{"paths": ["web"], "values": names[:1]}]}
    return files, [["helm", "template", "web", "-f", name] for name in names]


def rendered(command):
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


@pytest.mark.parametrize("seed", long_except(range(60), (0, 1)))
@pytest.mark.parametrize("generate", [overlays, chart])
def test_what_was_admitted_stays_as_it_is(repository, tmp_path, generate, seed):
    files, commands = generate(random.Random(seed))  # noqa: S311
    texts = {name: value if isinstance(value, str) else yaml.dump(value) for name, value in files.items()}

    def is_admitted(text):
        (tmp_path / "unit.yaml").write_text(text)
        pods = json.loads(repository({}, "-f", str(tmp_path / "unit.yaml"), "-o", "json").out)["pods"]
        return all(pod["outcome"] == "admitted" for pod in pods)

    repository(texts, "--no-render")
    before = list(map(rendered, commands))
    assert repository({}, "--fix").status in (0, 1)
    for command, old in zip(commands, before, strict=True):
        assert rendered(command) == old or not is_admitted(old), command
