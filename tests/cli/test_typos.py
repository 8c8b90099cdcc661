"""One mistake gets one message, in the words of what was typed."""

import re
from collections import Counter

import pytest

from tests.cli.typos import FILES, Typo, typos

WITH_LIMITS = "evaluate -f pod.yaml other.yaml limits.yaml"
WITH_NODE = "evaluate -f pod.yaml other.yaml node.yaml summary.yaml"
NODE = "node --node node.yaml --pods pod.yaml --pods other.yaml --summary summary.yaml"
FORBIDDEN = re.compile(
    r"regular expression|regex|not answered|\b[Rr]emove |limitRanges\[|\bpod\.(spec|apiV)"
    r"|\bnode\.(node\b|summary|pods|signal|status|assumed)|\bsummary\.(node|pods)"
)


@pytest.fixture
def run(podlaw, tmp_path, monkeypatch):
    """Run a command among some files; return its status, and its output with one message on each line."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("podlaw.cli.output.style.Style.paragraph", lambda _, text, *__, **___: [text] if text else [])

    def run(command, files=FILES):
        for name, text in files.items():
            (tmp_path / name).write_text(text)
        ran = podlaw(*command.split())
        return ran.status, ran.err + ran.out

    return run


def repeated(text):
    """Return the ends of sentences that appear twice; headings and rows of tables are not sentences."""
    sentences = (line.split() for line in text.splitlines() if "  " not in line.strip())
    ends = Counter(" ".join(words[-8:]) for words in sentences if len(words) > 3)
    return [end for end, count in ends.items() if count > 1]


@pytest.mark.long
@pytest.mark.parametrize(
    ("command", "file"),
    [
        *((WITH_LIMITS, file) for file in ("pod.yaml", "limits.yaml")),
        *((WITH_NODE, file) for file in ("node.yaml", "summary.yaml")),
        *((NODE, file) for file in ("pod.yaml", "node.yaml", "summary.yaml")),
    ],
)
def test_each_typo(run, command, file):
    screens = {str(typo): run(command, typo.files)[1] for typo in typos() if typo.file == file}
    faults = {typo: fault for typo, text in screens.items() if (fault := FORBIDDEN.search(text) or repeated(text))}
    assert len(screens) > 40
    assert not faults, "\n".join(f"{typo}: {fault}" for typo, fault in faults.items())


@pytest.mark.parametrize(
    ("command", "file", "right", "typed", "message"),
    [
        (WITH_LIMITS, "pod.yaml", "memory:", "Memory:", 'did you mean "memory"?'),
        (WITH_LIMITS, "pod.yaml", "memory:", "mem:", 'did you mean "memory"?'),
        (WITH_LIMITS, "pod.yaml", "limits:", "limit:", 'did you mean "limits"?'),
        (WITH_LIMITS, "pod.yaml", "resources:", "resorces:", 'did you mean "resources"?'),
        (WITH_LIMITS, "pod.yaml", "cpu: 200m", "cpu:200m", "spec.containers[0].resources.requests must be"),
        (WITH_LIMITS, "pod.yaml", "      requests:", "    - requests:", "must be"),
        (WITH_LIMITS, "pod.yaml", "name: web", "name: Web", "metadata.name is invalid"),
        (WITH_LIMITS, "limits.yaml", "memory: 768", "Memory: 768", "Memory"),
        (WITH_LIMITS, "limits.yaml", "Container", "container", 'did you mean "Container"?'),
        (WITH_LIMITS, "limits.yaml", "768Mi", "768MB", 'max[memory] is not a quantity: it is "768MB"'),
        (WITH_LIMITS, "limits.yaml", "768Mi", "768mi", 'max[memory] is not a quantity: it is "768mi"'),
        (WITH_LIMITS, "limits.yaml", "v1", "V1", "V1"),
        (WITH_NODE, "node.yaml", "8Gi", "8GB", "node.yaml:1: Node worker: status.capacity.memory must be a quantity"),
        (WITH_NODE, "node.yaml", "status", "Status", "status.capacity"),
        (NODE, "pod.yaml", "512Mi", "512MB", "pod.yaml:1: spec.containers[0].resources.limits[memory] is not"),
        (NODE, "summary.yaml", "worker", "other", 'summary.yaml: node.nodeName is "other"'),
    ],
)
def test_the_message(run, command, file, right, typed, message):  # noqa: PLR0913, PLR0917
    _, text = run(command, FILES | {file: FILES[file].replace(right, typed)})
    assert text.count(message) == 1, text
    assert FORBIDDEN.search(text) is None, text
    assert repeated(text) == [], text


def test_an_unlike_name_gets_no_suggestion(run):
    status, text = run(WITH_LIMITS, Typo("pod.yaml", 12, "        gpu: 1").files)
    assert "did you mean" not in text
    assert "nvidia.com/gpu" in text
    assert status == 1


def test_a_misspelt_limit_range_hides_no_mistake_in_another_namespace(run):
    pod = FILES["pod.yaml"].replace("shop", "lab").replace("cpu", "Cpu")
    _, text = run(WITH_LIMITS, Typo("limits.yaml", 18, "      Cpu: 4").files | {"pod.yaml": pod})
    assert text.count('did you mean "cpu"?') == 2


@pytest.mark.parametrize("command", [NODE, WITH_NODE])
def test_the_same_mistake_in_each_entry_of_a_summary(run, command):
    summary = FILES["summary.yaml"].replace("314572800", "300MB").replace("419430400", "400MB")
    (line,) = (line for line in run(command, FILES | {"summary.yaml": summary})[1].splitlines() if "Bytes" in line)
    assert re.search(r"summary.yaml: pods\[0].memory.workingSetBytes must be .* \(and 1 more\)", line)


def test_a_wrong_signal(run):
    status, text = run(f"{NODE} --signal memory")
    assert text.count("not an eviction signal") == 1
    assert FORBIDDEN.search(text) is None
    assert status == 2
    assert re.search("--signal: .*memory.available.*pid.available", text)


def test_a_missing_separator(run):
    _, text = run("evaluate -f both.yaml", {"both.yaml": FILES["limits.yaml"] + FILES["pod.yaml"]})
    assert text.count("appears twice") == 1
    assert text.count("is a `---` missing") == 1


def test_a_kind_twice_within_an_object_needs_no_separator(run):
    pod = FILES["pod.yaml"].replace("spec:", "  labels: {kind: a, kind: b}\nspec:")
    _, text = run("evaluate -f pod.yaml", {"pod.yaml": pod})
    assert "appears twice" in text
    assert "---" not in text


@pytest.mark.parametrize(("available", "is_higher"), [("1524Mi", True), ("1124Mi", False)])
def test_a_default_that_the_measurements_overrule(run, available, is_higher):
    """The limit of all Pods is the allocatable memory plus the threshold."""
    pods = f"  systemContainers: [{{name: pods, memory: {{workingSetBytes: 5Gi, availableBytes: {available}}}}}]\n"
    files = {
        "node.yaml": FILES["node.yaml"] + "  allocatable: {cpu: 4, memory: 6Gi, pods: 110}\n",
        "summary.yaml": FILES["summary.yaml"].replace("pods:", pods + "pods:"),
    }
    _, text = run(f"{NODE} -v", FILES | files)
    assert ("500Mi" in text) == is_higher, text
    assert "assumed unless the node shows otherwise" in text


@pytest.mark.parametrize(("amount", "errors"), [("300MB", 1), ("300Mi", 0)])
def test_an_audit_names_the_file_of_a_summary(run, amount, errors):
    files = {
        "pod.yaml": FILES["pod.yaml"].replace("spec:", "spec:\n  nodeName: worker"),
        "summary.yaml": FILES["summary.yaml"].replace("314572800", amount),
    }
    _, text = run("audit -f pod.yaml --nodes summary.yaml", files)
    assert "summary.yaml: pods[" in text
    assert FORBIDDEN.search(text) is None, text
    assert text.count("workingSetBytes") == text.count("1 object without an answer") == errors


@pytest.mark.parametrize(("key", "errors"), [("requests.memroy", 1), ("Pods", 1), ("pods", 0)])
def test_a_key_of_a_quota(run, key, errors):
    quota = f"apiVersion: v1\nkind: ResourceQuota\nmetadata:\n  name: team\nspec:\n  hard:\n    {key}: 9\n"
    status, text = run("evaluate -f quota.yaml other.yaml", FILES | {"quota.yaml": quota})
    assert status == text.count(f"spec.hard[{key}]") == text.count("did you mean") == errors, text


@pytest.mark.parametrize(
    ("right", "typed"),
    [("sizeLimit", "SizeLimit"), ("sizeLimit", "sizelimit"), ("medium", "medum"), ("Memory", "memory")],
)
def test_a_mistake_in_an_empty_dir(run, right, typed):
    status, text = run(WITH_LIMITS, FILES | {"pod.yaml": FILES["pod.yaml"].replace(right, typed)})
    assert text.count(f'"{right}"') == 1, text
    assert "✓" not in text
    assert status == (1 if right == "sizeLimit" else 0), text


@pytest.mark.parametrize("medium", ["Memory", "HugePages-2Mi", '""'])
def test_a_correct_empty_dir(run, medium):
    _, text = run(WITH_LIMITS, FILES | {"pod.yaml": FILES["pod.yaml"].replace("Memory", medium)})
    assert "✓" in text


@pytest.mark.parametrize(("resources", "errors"), [("{}", 1), ("{requests: {cpu: 1}, limits: {cpu: 4}}", 0)])
def test_a_ratio_alone_has_a_next_step(run, resources, errors):
    files = {
        "limits.yaml": re.sub(r"(?s)defaultRequest.*(?=maxLimit)", "", FILES["limits.yaml"]),
        "pod.yaml": FILES["other.yaml"].replace("image: db", f"image: db, resources: {resources}"),
    }
    status, text = run("evaluate -f pod.yaml limits.yaml", files)
    assert status == text.count("set a request, and a limit of at most 4 times as much") == errors, text
