"""Variables, misspellings, and files that are no manifests."""

import json
from types import SimpleNamespace

import pytest

from podlaw.manifests.documents import Reader
from podlaw.manifests.units.subjects import Source
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.pipeline import answers
from tests import builders
from tests.manifests.samples import LIMITS, POD

SMALL = POD.replace("3Gi", "1Gi")
QUOTA = "apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: budget}\nspec:\n  hard: {limits.cpu: 1}\n"
DEPLOYMENT = """apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec: {replicas: 1, template: {spec: {containers: [{name: app, image: app, resources: {limits: {cpu: 1}}}]},
  metadata: {labels: {a: b}}}, selector: {matchLabels: {a: b}}}
"""
ADMITTED, NOT_CHECKED, REJECTED = (0, 0), (0, 1), (1, 1)
FAILS = (1, 1)
"""The statuses of a workload that a variable keeps a LimitRange or quota from checking."""


def read(text, is_discovered=True):
    reader = Reader("")
    reader.source(Source("m.yaml", text.encode(), is_discovered=is_discovered))
    return reader.documents


@pytest.mark.parametrize(
    ("documents", "statuses"),
    [
        *(
            pytest.param([LIMITS, POD.replace("3Gi", text)], FAILS, id=text)
            for text in ("${M}", "${M:=3Gi}", "$(m)", "$M", "${M}Mi")
        ),
        pytest.param([POD.replace("3Gi", "${M}")], NOT_CHECKED, id="no LimitRange"),
        pytest.param([LIMITS, POD.replace("3Gi", "3G$")], REJECTED, id="no variable"),
        pytest.param(
            [LIMITS, QUOTA, POD.replace("3Gi", "3Gi, cpu: ${CPU}")], REJECTED, id="rejected for another amount"
        ),
        pytest.param([LIMITS, QUOTA, POD.replace("3Gi", "1Gi, cpu: ${CPU}")], FAILS, id="quota on the variable amount"),
        pytest.param([LIMITS.replace("1Gi", "${M}"), POD], FAILS, id="variable max"),
        pytest.param(
            [LIMITS.replace("1Gi", "1Gi, cpu: ${CPU}"), QUOTA, SMALL], FAILS, id="variable bound under a quota"
        ),
        pytest.param([LIMITS.replace("1Gi", "1Gi, cpu: ${CPU}"), POD], REJECTED, id="rejected by the known max"),
        pytest.param([QUOTA.replace(": 1", ": ${CPU}"), DEPLOYMENT], FAILS, id="variable quota"),
        pytest.param(
            [LIMITS, SMALL.replace("checkout", "${APP_NAME}").replace("app", "${APP}")], ADMITTED, id="variable names"
        ),
        pytest.param([LIMITS, POD.replace("checkout", "${APP}")], REJECTED, id="variable name of a large Pod"),
        pytest.param([LIMITS, POD.replace("checkout", "a, namespace: ${TEAM}")], FAILS, id="variable namespace"),
        pytest.param(
            [DEPLOYMENT.replace("replicas: 1", "replicas: ${N}").replace("web", "${APP}")],
            ADMITTED,
            id="variable replicas",
        ),
        pytest.param(
            [QUOTA, DEPLOYMENT.replace("replicas: 1", "replicas: ${N}")],
            FAILS,
            id="variable replicas under a quota",
        ),
    ],
)
def test_variables_are_unknown(podlaw, tmp_path, documents, statuses):
    (tmp_path / "all.yaml").write_text("---\n".join(documents))
    assert tuple(podlaw("evaluate", *flags, "-f", tmp_path).status for flags in ([], ["--strict"])) == statuses


@pytest.mark.parametrize(
    ("text", "right", "wrong", "line", "hint"),
    [
        (DEPLOYMENT, "Deployment", "deployment", 2, "mean Deployment"),
        (DEPLOYMENT, "Deployment", "Deploymnt", 2, "mean Deployment"),
        (DEPLOYMENT, "kind", "Kind", 1, "`kind` is missing"),
        (DEPLOYMENT, "apps/v1", "v1", 1, "use apiVersion: apps/v1"),
        (DEPLOYMENT, "apps/v1", "apps/v2", 1, "does not exist"),
        (LIMITS, "LimitRange", "LimitRanges", 2, "mean LimitRange"),
        (LIMITS, "Lim", "\uff2c\uff49\uff4d", 2, "mean LimitRange"),
        (LIMITS, "max", "maximum", 4, 'mean "max"'),
        (LIMITS, "bounds", "bounds, namepsace: a", 3, 'mean "namespace"'),
        (QUOTA, "hard", "hrad", 5, 'mean "hard"'),
        (POD, "spec:", "spec: 1\nspec:", 5, "the last one counts"),
    ],
)
def test_warnings(text, right, wrong, line, hint):
    assert not read(text).warnings
    (warning,) = read(text.replace(right, wrong)).warnings
    assert warning.line == line
    assert hint in warning.text


@pytest.mark.parametrize(("first", "warnings"), [("null", 0), ('{"a": "b"}', 0), ('{"a": "c"}', 1), ('{"c": "b"}', 1)])
@pytest.mark.parametrize("start", ["", "# YAML\n"])
def test_a_repeated_key_matters_if_it_hides_something(start, first, warnings):
    text = f'{start}{{"apiVersion": "v1", "kind": "ConfigMap", "data": {first}, "data": {{"a": "b"}}}}'
    assert len(read(text).warnings) == warnings


@pytest.mark.parametrize(
    "text", ['{\n// kind: of\n"a": 1}', '["north", "kind"]', "\0GITCRYPT\0kind", "a: {{ .kind }}", "just text"]
)
def test_other_files_are_skipped_unless_they_are_named(text):
    assert read(text).skipped == {"other file": 1}
    assert read(text).errors == []
    assert read(text, is_discovered=False).errors


@pytest.mark.parametrize(
    ("text", "status", "message"),
    [
        (POD.replace("3Gi", "${M}"), 2, "depends on the variable ${M}"),
        (LIMITS.replace("max", "maximum"), 2, "unknown field"),
        (f"{LIMITS}---\n{SMALL}".replace("max", "maximum"), 1, "unknown field"),
        (f"{LIMITS}---\nkind: Job\n{SMALL}", 0, "the key 'kind' appears twice"),
    ],
)
def test_audit(podlaw, tmp_path, text, status, message):
    (tmp_path / "m.yaml").write_text(text)
    ran = podlaw("audit", "-f", tmp_path)
    assert ran.status == status
    assert message in " ".join(ran.out.split())


def test_an_unknown_amount_is_not_a_missing_one():
    rejection = pb.Finding(severity=pb.SEVERITY_REFUSED, reported=True, summary="Set a cpu limit")
    documents = read(POD.replace("3Gi", "1Gi, cpu: ${CPU}"))
    client = SimpleNamespace(
        ask=lambda _: pb.EvaluateResponse(verdict={"findings": [rejection]}), has_rejecting_house_rules=lambda: False
    )
    (answer,) = answers(documents, pb.EvaluateRequest(), client)
    assert (answer.outcome, answer.findings) == ("not checked", [])


@pytest.mark.parametrize(
    ("text", "hint"),
    [(f"```yaml\n{POD}```", "Markdown"), (POD.replace(" ", "\xa0", 1), "no-break"), (f"// a\n{POD}", "// comments")],
)
def test_pasted_text_gets_a_hint(text, hint):
    assert hint in read(text).errors[0]


def test_helm_values_are_no_workload():
    assert read("kind: DaemonSet\nimage: agent\n").skipped == {"other file": 1}


@pytest.mark.parametrize(
    "text",
    [
        pytest.param(POD[:-4], id="cut off"),
        pytest.param("kind: LimitRange\nmeta", id="cut off in a key"),
        pytest.param(POD.replace("  containers", "\tcontainers"), id="tab"),
        pytest.param(
            POD.replace("checkout", '"{{ a }}"').replace("spec:", " spec: ["), id="broken beside quoted braces"
        ),
        pytest.param('{"apiVersion": "v1", "kind": "ConfigMap"', id="unclosed JSON"),
        pytest.param(POD.encode("utf-16-le").decode(), id="UTF-16 without BOM"),
    ],
)
def test_a_broken_manifest_stays_an_error(text):
    assert read(text).errors


@pytest.mark.parametrize(
    "text",
    [
        pytest.param(POD.replace("3Gi", "{{ .Values.m }}"), id="Helm value"),
        pytest.param("{{- if .a }}\n" + POD, id="Helm condition"),
        pytest.param(POD + "{% endif %}", id="Jinja"),
    ],
)
def test_a_template_is_not_checked(text):
    assert read(text).errors == []
    assert len(read(text).unchecked) == 1
    assert "helm template" in read(text, is_discovered=False).errors[0]


@pytest.mark.parametrize(
    ("name", "warning"),
    [
        ("storage/lone-limits", "did you mean storage/lone-limit?"),
        ("a, finding: storage/lone-limit", "appears twice"),
        ("storage/lone-limit", ""),
        ("manifest/api-version", ""),
    ],
)
def test_warnings_about_settings(podlaw, tmp_path, name, warning):
    (settings := tmp_path / "podlaw.yaml").write_text(f"ignore: [{{finding: {name}, reason: known}}]")
    (file := tmp_path / "pod.yaml").write_text(SMALL)
    ran = podlaw("evaluate", "--strict", "--config", settings, "-f", file)
    assert ran.status == bool(warning)
    assert warning in " ".join(ran.out.split())


def test_audit_skips_other_files(podlaw, tmp_path):
    (tmp_path / "pod.yaml").write_text(POD)
    (tmp_path / "regions.json").write_text('["north"]')
    ran = podlaw("audit", "--strict", "-f", tmp_path)
    assert "Skipped: 1 other file" in ran.out.splitlines()
    assert ran.status == 0


@pytest.mark.parametrize("field", ["tolerations", "hostNetwork", "nodeSelector"])
@pytest.mark.parametrize(
    ("text", "status"), [("${X}", 0), ("__X__", 0), ("MY_X", 0), ("<X>", 0), ("<nil>", 1), ("x", 1)]
)
def test_a_variable_of_any_form_can_have_any_type(podlaw, tmp_path, field, text, status):
    (tmp_path / "app.json").write_text(json.dumps(builders.deployment(**{field: text})))
    assert podlaw("evaluate", "-f", tmp_path / "app.json").status == status


@pytest.mark.parametrize("spec", [{"nodeSelector": "NODE_TYPE=gpu"}, {"tolerations": ["GPU_ONLY:NoSchedule"]}])
def test_a_pair_in_capitals_is_no_variable(podlaw, tmp_path, spec):
    (tmp_path / "app.json").write_text(json.dumps(builders.deployment(**spec)))
    assert podlaw("evaluate", "-f", tmp_path / "app.json").status == 1


@pytest.mark.parametrize("field", ["schedule", "concurrencyPolicy"])
@pytest.mark.parametrize(
    ("text", "status"),
    [("${X}", 0), ("__X__", 0), ("<x>", 0), ("<nil>", 1), ("FORBID_ALL", 1), ("CRON_TZ=UTC 0 * * * *", 1)],
)
def test_a_setting_can_be_a_placeholder(podlaw, tmp_path, field, text, status):
    template = {"spec": {"containers": [builders.container()], "restartPolicy": "Never"}}
    spec = {"schedule": "@daily", "jobTemplate": {"spec": {"template": template}}, field: text}
    (tmp_path / "app.json").write_text(json.dumps(builders.manifest("CronJob", "report", "batch/v1", spec=spec)))
    assert podlaw("evaluate", "-f", tmp_path / "app.json").status == status
