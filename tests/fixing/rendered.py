"""Files that Helm and Kustomize render."""

from tests.fixing.manifests import app, contents, minimum
from tests.repositories.manifests import CHART

BASE = {"base/kustomization.yaml": "resources: [app.yaml]", "base/app.yaml": app()}


def changed(repository, files, *arguments):
    """Return the run and the files that it changed; `--diff` before it and a second run after it change none."""
    repository(files, "--diff", *arguments)
    before = contents()
    for name, text in files.items():
        assert before[name] == text.encode()
    ran = repository({}, "--fix", *arguments)
    after = contents()
    again = repository({}, "--fix", *arguments)
    assert contents() == after
    assert again.status == ran.status
    return ran, {name: data.decode() for name, data in after.items() if before.get(name) != data}


VALUES = "# sizes\nresources:\n  requests:\n    memory: 20Mi\n"
WEB = {
    "web/Chart.yaml": CHART,
    "web/values.yaml": VALUES,
    "web/templates/app.yaml": app("{{- toYaml .Values.resources | nindent 10 }}"),
    "web/templates/limits.yaml": minimum(),
}
