"""``podlaw evaluate`` on many manifests: what needs attention fits one screen."""

import pytest

MANIFEST = """\
apiVersion: apps/v1
kind: Deployment
metadata: {{name: service-{number}, namespace: shop}}
spec:
  template:
    spec:
      containers:
      - name: app
        image: a
        resources: {{requests: {{cpu: {cpu}, memory: 1Gi}}, limits: {{cpu: 1, memory: 1Gi}}}}
    metadata: {{labels: {{a: b}}}}
  selector: {{matchLabels: {{a: b}}}}
"""


@pytest.mark.long
def test_ten_refused_of_three_hundred(podlaw, tmp_path, monkeypatch):
    refused = range(7, 300, 30)
    (tmp_path / "shop").mkdir()
    for number in range(300):
        text = MANIFEST.format(number=number, cpu=2 if number in refused else 1)
        (tmp_path / "shop" / f"service-{number:03}.yaml").write_text(text)
    monkeypatch.chdir(tmp_path)
    ran = podlaw("evaluate", "-f", "shop")
    assert ran.err == ""
    assert ran.status == 1
    lines = ran.out.splitlines()
    assert len(lines) <= 60
    assert max(map(len, lines)) <= 80
    headings = [" ".join(line.split()) for line in lines if line.startswith(("✗", "✓", "!", "?"))]
    assert headings == [
        *(f"✗ Deployment shop/service-{number} shop/service-{number:03}.yaml:1" for number in refused),
        "✗ 10 rejected, 290 admitted -v shows more",
    ]
    assert headings[0] == " ".join(lines[0].split())


@pytest.mark.parametrize(("count", "flags", "shown"), [(10, [], 10), (12, [], 10), (12, ["-v"], 12)])
def test_a_long_list_of_warnings_is_cut(podlaw, tmp_path, count, flags, shown):
    spec = "{containers: [{name: app, image: a, resources: {limits: {memory: 512m}}}]}"
    pods = (f"kind: Pod\nmetadata: {{name: web-{number}}}\nspec: {spec}\n" for number in range(count))
    (tmp_path / "pods.yaml").write_text("---\n".join(pods))
    out = podlaw("evaluate", *flags, "-f", tmp_path / "pods.yaml").out
    assert len({line.split()[2] for line in out.splitlines() if line.startswith("! Pod")}) == shown
    assert ("  and 2 more objects: -v shows all\n" in out) == (shown < count)
    assert ("-v shows all" in out) == (shown < count)


def screen(podlaw, tmp_path, spec):
    (tmp_path / "pod.yaml").write_text(f"kind: Pod\nmetadata: {{name: web}}\nspec: {spec}\n")
    return " ".join(podlaw("evaluate", "-f", tmp_path / "pod.yaml").out.split())


def test_a_fix_tells_the_amounts_of_the_pod_from_those_of_its_container(podlaw, tmp_path):
    container = "{name: app, image: a, resources: {requests: {cpu: 2}}}"
    out = screen(podlaw, tmp_path, f"{{resources: {{requests: {{cpu: 1}}}}, containers: [{container}]}}")
    assert "Fix: spec.resources.requests.cpu: 2" in out


LIMIT_RANGE = """\
---
kind: LimitRange
metadata: {name: bounds}
spec: {limits: [{type: Container, default: {cpu: 500m}, max: {cpu: 2, memory: 1Gi}}]}
"""


def test_a_missing_limit_is_as_high_as_the_request_needs(podlaw, tmp_path):
    container = "{name: app, image: a, resources: {requests: {cpu: 750m}, limits: {memory: 1Gi}}}"
    assert "Fix: limits.cpu: 750m ! LimitRange" in screen(
        podlaw, tmp_path, f"{{containers: [{container}]}}\n{LIMIT_RANGE}"
    )


def test_every_change_has_its_reason(podlaw, tmp_path):
    """Kubernetes reports the memory only after the cpu is right, but the fix changes both."""
    container = "{name: app, image: a, resources: {requests: {cpu: 750m}, limits: {memory: 2Gi}}}"
    out = screen(podlaw, tmp_path, f"{{containers: [{container}]}}\n{LIMIT_RANGE}")
    assert "Risky alternative: limits.cpu: 750m, limits.memory: 1Gi" in out
    assert "requests 750m cpu, more than its limit of 500m" in out
    assert "memory limit of container app is 2Gi, but LimitRange bounds allows at most 1Gi" in out


def test_one_requirement_is_no_contradiction(podlaw, tmp_path):
    container = "{name: app, image: a, resources: {limits: {example.com/gpu: 1.5, hugepages-2Mi: 3Mi}}}"
    out = screen(podlaw, tmp_path, f"{{containers: [{container}]}}")
    assert "has neither cpu nor memory" in out
    assert "satisfy both" not in out


@pytest.mark.parametrize("replicas", [0, 1])
def test_a_refused_workload_that_needs_no_pods(podlaw, tmp_path, replicas):
    manifest = MANIFEST.format(number=1, cpu=2).replace("spec:\n", f"spec:\n  replicas: {replicas}\n", 1)
    (tmp_path / "m.yaml").write_text(manifest)
    ran = podlaw("evaluate", "-f", tmp_path / "m.yaml")
    assert ran.status == 1
    assert ("  It needs no Pods at the moment: spec.replicas is 0\n" in ran.out) == (replicas == 0), ran.out
