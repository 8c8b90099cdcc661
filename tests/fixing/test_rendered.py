"""`evaluate --fix` behind Kustomize and Helm."""

from pathlib import Path

import pytest

from tests.fixing.manifests import app, contents, minimum
from tests.repositories.manifests import CHART, words

pytestmark = pytest.mark.renderers

BASE = {"base/kustomization.yaml": "resources: [app.yaml]", "base/app.yaml": app()}
AMOUNT = "/spec/template/spec/containers/0/resources/requests/memory"
PATCH = app("requests: {memory: 20Mi}")
RENAMING = f"""\
patches:
- target: {{name: web}}
  patch: |
    - {{op: replace, path: /metadata/name, value: shop}}
    - op: replace
      path: {AMOUNT}
      value: 20Mi
"""


def overlay(name, limits, more=""):
    text = f"namespace: {name}\nresources: [../base, limits.yaml]\n{more}"
    return {f"{name}/kustomization.yaml": text, f"{name}/limits.yaml": limits}


def changed(repository, files, *arguments):
    """Return the run and the files that it changed; `--diff` before it and a second run after it change none."""
    repository(files, "--diff", *arguments)
    before = contents()
    assert all(before[name] == text.encode() for name, text in files.items())
    ran = repository({}, "--fix", *arguments)
    after = contents()
    assert (repository({}, "--fix", *arguments).status, contents()) == (ran.status, after)
    return ran, {name: data.decode() for name, data in after.items() if before.get(name) != data}


def test_a_shared_line_gets_the_amount_that_suits_all(repository):
    ran, files = changed(repository, BASE | overlay("dev", minimum("32Mi")) | overlay("prod", minimum("64Mi")))
    assert (ran.status, files) == (0, {"base/app.yaml": app().replace("10Mi", "64Mi")})
    assert "Fixed 2 objects in 1 file" in ran.out


def indented(text):
    return "".join(f"    {line}" for line in text.splitlines(keepends=True))


@pytest.mark.parametrize(
    ("patches", "file"),
    [
        ("patches: [{path: patch.yaml}]", PATCH),
        (
            "patches: [{path: patch.yaml, target: {kind: Deployment}}]",
            f'[{{"op": "replace", "path": "{AMOUNT}", "value": "20Mi"}}]',
        ),
        (f"patches:\n- patch: |-\n{indented(PATCH)}", ""),
        (
            RENAMING,
            "",
        ),
    ],
    ids=["merge", "JSON", "inline", "renaming"],
)
def test_the_patch_changes_and_not_the_base(repository, patches, file):
    given = BASE | overlay("prod", minimum(), patches) | ({"prod/patch.yaml": file} if file else {})
    ran, files = changed(repository, given)
    name = "prod/patch.yaml" if file else "prod/kustomization.yaml"
    assert (ran.status, files) == (0, {name: given[name].replace("20Mi", "64Mi")})


def test_a_missing_limit_goes_beside_its_request(repository):
    patches = f"patches:\n- patch: |-\n{indented(app('requests: {memory: 2Gi}'))}"
    ran, files = changed(repository, BASE | overlay("prod", minimum(more=", default: {memory: 1Gi}"), patches))
    assert (ran.status, list(files)) == (0, ["prod/kustomization.yaml"])


@pytest.mark.parametrize(
    ("other", "reason"),
    [
        (minimum("1Mi", more=", default: {memory: 32Mi}"), "Deployment dev/web (dev) would be rejected"),
        ("kind: [", "cannot be rendered"),
    ],
)
def test_another_unit_must_not_get_worse(repository, other, reason):
    ran, files = changed(repository, BASE | overlay("dev", other) | overlay("prod", minimum()))
    assert (reason in words(ran), files) == (True, {})


def test_a_raise_for_one_unit_must_not_be_a_cut_for_another(repository):
    base = BASE | {"base/app.yaml": app("requests: {memory: 2Gi}")}
    limited = overlay("prod", minimum(more=", default: {memory: 1Gi}"))
    ran, files = changed(repository, base | limited | overlay("dev", minimum()))
    assert ("dev/web (dev) would be limited: limits.memory 2Gi" in words(ran), files) == (True, {})


def test_the_hook_looks_at_units_that_did_not_change(repository):
    given = BASE | overlay("dev", minimum("1Mi", more=", default: {memory: 32Mi}")) | overlay("prod", minimum())
    ran, files = changed(repository, given, "--changed", "prod/limits.yaml")
    assert ("would be rejected" in words(ran), files) == (True, {})


def test_a_unit_that_cannot_be_rendered_keeps_its_files(repository):
    remote = {"dev/kustomization.yaml": "resources: [../base, 'https://example.com/more.yaml']"}
    ran, files = changed(repository, BASE | remote | overlay("prod", minimum()))
    assert ("dev uses the same file, and cannot be rendered" in words(ran), files) == (True, {})


def test_a_base_outside_of_the_input_stays(repository):
    ran, files = changed(repository, BASE | overlay("prod", minimum()), "-f", "prod")
    assert ("base/app.yaml is outside of the input" in words(ran), files) == (True, {})


def test_a_base_behind_a_link(repository):
    repository({"shared/kustomization.yaml": "resources: [app.yaml]", "shared/app.yaml": app()})
    Path("base").symlink_to("shared")
    ran, files = changed(repository, overlay("prod", minimum()))
    assert (ran.status, list(files)) == (0, ["shared/app.yaml"])


VALUES = "# sizes\nresources:\n  requests:\n    memory: 10Mi\n"
WEB = {
    "web/Chart.yaml": CHART,
    "web/values.yaml": VALUES,
    "web/templates/app.yaml": app("{{- toYaml .Values.resources | nindent 10 }}"),
    "web/templates/limits.yaml": minimum(),
}


def test_the_values_that_win_change(repository):
    ran, files = changed(repository, WEB)
    assert (ran.status, files) == (0, {"web/values.yaml": VALUES.replace("10Mi", "64Mi")})
    unit = {"podlaw.yaml": "units: [{paths: [web], values: [prod.yaml]}]", "prod.yaml": VALUES}
    ran, files = changed(repository, WEB | unit)
    assert (ran.status, list(files)) == (0, ["prod.yaml"])


def test_a_missing_limit_is_added_to_the_values(repository):
    ran, files = changed(
        repository, WEB | {"web/templates/limits.yaml": minimum("1Mi", more=", default: {memory: 5Mi}")}
    )
    assert (ran.status, files) == (
        0,
        {"web/values.yaml": VALUES.replace("  req", "  limits:\n    memory: 10Mi\n  req")},
    )


def test_a_random_name_is_no_change(repository):
    test = app("requests: {memory: 1Gi}", "test-{{ randAlphaNum 8 | lower }}")
    ran, files = changed(repository, WEB | {"web/templates/test.yaml": test})
    assert (ran.status, list(files)) == (0, ["web/values.yaml"])


def test_a_template_stays(repository):
    ran, files = changed(repository, WEB | {"web/templates/app.yaml": app()})
    assert ("the amount is in a template" in words(ran), files) == (True, {})
