"""Input that is past a limit is rejected before it is parsed, and a folder's files are found in any case."""

import json
import re
import tracemalloc
from dataclasses import replace

import pytest
import yaml

from podlaw.manifests import documents
from podlaw.manifests.decoding import decoder, least_counts
from podlaw.manifests.decoding.decoder import ManifestError, decode_all
from podlaw.manifests.decoding.least_counts import JSON_STRING
from tests.builders import container, limit_range, manifest, pod

LIMITS = replace(documents.FILE, nodes=100, documents=100)
PADDING = "\n" * (decoder.REQUEST.size + 1)
"""Only a large file is counted in advance."""
PODS = [pod() | {"metadata": {"name": f"pod-{number}"}} for number in range(3)]
LONG_DATA = [*PODS[:1], *(manifest("ConfigMap", name, data={"a": "b" * 200}) for name in "ab")]
LIST = {"apiVersion": "v1", "kind": "List", "items": PODS[:2]}


@pytest.fixture
def nothing_is_parsed(monkeypatch):
    monkeypatch.setattr(decoder, "_decode_text", lambda text, *_, **__: pytest.fail("it is parsed") if text else ())


@pytest.mark.usefixtures("nothing_is_parsed")
@pytest.mark.parametrize(
    ("text", "message"),
    [
        pytest.param("- 1\n" * 100, "100 values", id="list"),
        pytest.param("- [1, 2]\n" * 34, "100 values", id="lists in a list"),
        pytest.param("- {a: 1, b: ['c', d]}\n" * 15, "100 values", id="flow mappings"),
        pytest.param(json.dumps({"a": [["b"]] * 50}), "100 values", id="JSON with texts"),
        pytest.param("-\r\n" * 101, "100 values", id="empty items"),
        pytest.param("".join(f"k{number}: 1\n" for number in range(51)), "100 values", id="mapping"),
        pytest.param("a: [" + "1," * 100 + "1]", "100 values", id="flow"),
        pytest.param(json.dumps({"a": [[1]] * 50}), "100 values", id="JSON"),
        pytest.param("---\n" * 101, "100 documents", id="documents"),
        pytest.param("{}\n" * 101, "100 documents", id="JSON documents"),
        pytest.param("# a\nb\n" + "---\n" * 100, "100 documents", id="first document without a marker"),
    ],
)
def test_a_file_past_a_limit(text, message):
    with pytest.raises(ManifestError, match=f"holds more than {message}"):
        list(decode_all((text + PADDING).encode(), LIMITS))


@pytest.mark.long
@pytest.mark.parametrize(
    "text",
    [
        pytest.param("- 1\n" * 99, id="list"),
        pytest.param(json.dumps({f"k{number}": 1 for number in range(99)}), id="JSON"),
        pytest.param("a: |\n" + "  - b: [1, 2]\n\n  ---\n" * 200, id="block text"),
        pytest.param("a: >- # folded\r\n" + "  - b: [1, 2]\r\n\r\n" * 200, id="folded text"),
        pytest.param("a: 1\n" + "# - b: [1, 2]\n" * 200, id="comments"),
        pytest.param(json.dumps({"a": json.dumps([{"b": 1}] * 200)}), id="double quotes"),
        pytest.param("a: '" + "- b: [1, 2]\n  " * 200 + "'", id="single quotes"),
        pytest.param("a: " + "1," * 200, id="plain text with commas"),
        pytest.param("a:   " + "1," * 200, id="aligned plain text"),
        pytest.param("- --a - b[1],{2}\n" * 99, id="plain items"),
        pytest.param("a: " + "word " * 15 + "\n  b, c - d" * 200, id="plain text on several lines"),
        pytest.param('a: 5" disk\nb: "' + "1, " * 200 + '"', id="quote in plain text"),
        pytest.param("a: |2\n    b\n" + "  - c: [1, 2]\n" * 200, id="block text that begins with blanks"),
        pytest.param('- k:{"name":"a","port":1}: {}\n' * 33, id="keys of managed fields"),
        pytest.param("- [\n    a,\n  ]\n" * 49, id="commas at the end"),
        pytest.param("- {a: 'b', c: [], d: 1}\n" * 14, id="flow mappings"),
        pytest.param('{"a" : [' + "{ }, " * 97 + "[ ]]}", id="JSON with blanks"),
        pytest.param("# a\n" + "---\n" * 99 + "--- 1", id="documents"),
    ],
)
def test_a_file_within_the_limits(text):
    assert len(list(decode_all((text + PADDING).encode(), LIMITS))) == 1


def nested(levels):
    """Return mappings or lists with so many levels, in each way to write them."""
    return [
        pytest.param("[" * levels + "]" * levels, id="brackets"),
        pytest.param("{a: " * levels + "1" + "}" * levels, id="braces"),
        pytest.param('{"a":' * levels + "1" + "}" * levels, id="JSON"),
        pytest.param("- " * levels + "1", id="dashes"),
        pytest.param("".join(f"{' ' * level}a:\n" for level in range(levels)), id="indented keys"),
        pytest.param("".join(f"{' ' * level}-\n" for level in range(levels)), id="indented dashes"),
    ]


@pytest.mark.usefixtures("nothing_is_parsed")
@pytest.mark.parametrize("text", nested(101))
def test_a_file_that_is_nested_too_deeply(text):
    with pytest.raises(ManifestError, match=r"is nested deeper than 100 levels \(line 3,"):
        list(decode_all(f"a: 1\n---\n{text}{PADDING}".encode(), documents.FILE))


@pytest.mark.usefixtures("nothing_is_parsed")
def test_json_that_is_nested_too_deeply_between_texts():
    text = '{"a": "b", "c": ' * 101 + "1" + "}" * 101
    with pytest.raises(ManifestError, match="is nested deeper than 100 levels"):
        list(decode_all((text + PADDING).encode(), documents.FILE))


@pytest.mark.long
@pytest.mark.parametrize(
    "text",
    [
        *nested(100),
        pytest.param("a: '" + "[" * 200 + "'", id="brackets in quotes"),
        pytest.param("a: |\n" + "".join(f"{' ' * level}a:\n" for level in range(1, 200)), id="keys in a text"),
        pytest.param("[" + "[]," * 200 + "]", id="lists side by side"),
        pytest.param("- {a: b}\n" * 200 + "- |\n" + "  echo '\\033[0m'\n" * 200, id="flow mappings and colors"),
        pytest.param("- {a: b}\n" * 200 + "- '" + "[" * 200 + "'", id="flow mappings and brackets in quotes"),
        pytest.param("a:\n  " + "\\e[0m" * 200, id="colors below their key"),
        pytest.param("a:\n  b " + "- " * 200, id="dashes below their key"),
    ],
)
def test_a_file_that_is_not_nested_too_deeply(text):
    assert len(list(decode_all((text + PADDING).encode(), documents.FILE))) == 1


def test_an_audit_counts_a_large_file_once(podlaw, tmp_path, monkeypatch):
    counted = []
    monkeypatch.setattr(least_counts, "_count_entries", lambda _: counted.append(1) or 4_000_000)
    (tmp_path / "large.yaml").write_text(f"kind: ConfigMap{PADDING}data: {{}}")
    ran = podlaw("audit", "-f", tmp_path / "large.yaml")
    assert "holds more than 4000000 values" in ran.out
    assert len(counted) == 1


@pytest.mark.long
def test_as_many_json_documents_as_the_limit():
    text = '{"a": [\n{},\n{}]}\n' * 100
    assert len(list(decode_all((text + PADDING).encode(), replace(LIMITS, nodes=400)))) == 100


each_form = pytest.mark.parametrize(
    "text",
    [
        pytest.param(yaml.safe_dump_all(json.loads(json.dumps(PODS))), id="YAML"),
        pytest.param("\n---\n".join(map(json.dumps, PODS)), id="JSON documents"),
        pytest.param("\n".join(json.dumps(value, indent=2) for value in PODS), id="JSON stream"),
        pytest.param(yaml.safe_dump(json.loads(json.dumps(LIST))), id="YAML list"),
        pytest.param(yaml.safe_dump(json.loads(json.dumps(LIST))).replace("\n- ", "\n\n# a\n- "), id="comments"),
        pytest.param(json.dumps(LIST, indent=2), id="JSON list"),
        pytest.param(yaml.safe_dump_all(json.loads(json.dumps(PODS)), default_style='"'), id="quoted keys"),
        pytest.param("".join(f"--- {json.dumps(value)}\n" for value in PODS), id="on the line of the marker"),
        pytest.param("\n".join(json.dumps(value, sort_keys=True) for value in LONG_DATA), id="JSON with a late kind"),
    ],
)


@each_form
@pytest.mark.usefixtures("nothing_is_parsed")
def test_too_many_objects_in_several_files(podlaw, tmp_path, monkeypatch, text):
    monkeypatch.setattr(documents, "MAX_OBJECTS", 8)
    for name in "abc":
        (tmp_path / f"{name}.yaml").write_text(text)
    ran = podlaw("evaluate", "-f", tmp_path)
    assert ran.status == 2
    assert "c.yaml:1: takes the input above 8 objects" in ran.err


@each_form
def test_as_many_objects_as_the_limit(podlaw, tmp_path, monkeypatch, text):
    monkeypatch.setattr(documents, "MAX_OBJECTS", 3)
    (tmp_path / "a.yaml").write_text(text)
    assert podlaw("evaluate", "-f", tmp_path).status == 0


@pytest.mark.parametrize(("items", "error"), [(3, "items[2]: is not an object"), (4, "above 3 objects")])
def test_too_many_items_that_are_no_objects_get_one_error(podlaw, tmp_path, monkeypatch, items, error):
    monkeypatch.setattr(documents, "MAX_OBJECTS", 3)
    (tmp_path / "a.yaml").write_text(f"kind: List\nitems: {[1] * items}")
    ran = podlaw("evaluate", "-f", tmp_path / "a.yaml")
    assert error in ran.err
    assert ("is not an object" in ran.err) == (items == 3)


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize("name", ["POD.YAML", "pod.Yml", "pod.JSON"])
def test_an_extension_in_capitals(podlaw, tmp_path, command, name):
    (tmp_path / "limits.yaml").write_text(json.dumps(limit_range(max={"cpu": "1"})))
    (tmp_path / name).write_text(json.dumps(pod(container(limits={"cpu": "2"}))))
    assert podlaw(command, "-f", tmp_path).status == 1


@pytest.mark.parametrize("kind", ["click", "Click"])
def test_a_file_of_other_data_does_not_count(podlaw, tmp_path, monkeypatch, kind):
    monkeypatch.setattr(documents, "MAX_OBJECTS", 3)
    (tmp_path / "pod.json").write_text(json.dumps(pod()))
    (tmp_path / "events.json").write_text(f'{{"kind": "{kind}", "n": 1}}\n' * 9)
    assert podlaw("evaluate", "-f", tmp_path).status == 0


@pytest.mark.parametrize("end", ['"', ""])
def test_a_string_with_many_escapes_needs_little_memory(end):
    text = '"' + r"[\"" * 300_000 + end
    tracemalloc.start()
    try:
        assert re.match(JSON_STRING, text).end() == len(text)
        assert tracemalloc.get_traced_memory()[1] < len(text)
    finally:
        tracemalloc.stop()
