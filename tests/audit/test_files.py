"""Files are read in parts; whatever their form and size, all records are found once, each with its line."""

import gzip
import json
from compression import zstd

import pytest

from podlaw.audit import files
from podlaw.audit.decoding import decoded, items
from podlaw.audit.files import parts, records

PODS = [
    {"kind": "Pod", "metadata": {"name": f"web-{number}", "note": "a\n---\nb" * (number % 5)}, "spec": {"items": [{}]}}
    for number in range(60)
]

FORMS = (
    "lines",
    "documents",
    "list",
    "list after metadata",
    "several lists",
    "lists of one kind",
    "a line",
    "objects",
)
COMPRESS = {"": bytes, ".gz": gzip.compress, ".zst": zstd.compress}


def written(form):
    """The Pods as text, and the line that each begins in."""
    match form:
        case "lines":
            return "".join(f"{json.dumps(pod)}\n" for pod in PODS), list(range(1, len(PODS) + 1))
        case "documents":
            text = "".join(f"---\n{json.dumps(pod, indent=1)}\n" for pod in PODS)
        case "list":
            text = json.dumps({"apiVersion": "v1", "items": PODS, "kind": "List", "metadata": {}}, indent=4)
        case "list after metadata":
            text = json.dumps({"kind": "PodList", "metadata": {"a": {"items": []}}, "items": PODS}, indent=2)
        case "several lists":
            lists = ({"apiVersion": "v1", "items": pods, "kind": "List"} for pods in (PODS[:20], PODS[20:40]))
            text = "\n".join(json.dumps(one, indent=4) for one in (*lists, *PODS[40:]))
        case "lists of one kind":
            items = [{name: value for name, value in pod.items() if name != "kind"} for pod in PODS]
            lists = ({"kind": "PodList", "metadata": {}, "items": part} for part in (items[:20], items[20:]))
            text = "\n".join(json.dumps(one, indent=2) for one in lists)
        case "a line":
            text = json.dumps({"apiVersion": "v1", "items": PODS, "kind": "List"}) + "\n"
        case "objects":
            text = "\n".join(json.dumps(pod, indent=2) for pod in PODS)
    return text, None


@pytest.mark.parametrize("size", [50, 333, 4096, 1 << 20])
@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("suffix", COMPRESS)
def test_every_record_is_found_once(tmp_path, monkeypatch, form, size, suffix):
    monkeypatch.setattr(files, "_PART", size)
    monkeypatch.setattr(files, "_TAIL", 200)
    text, lines = written(form)
    file = tmp_path / f"pods{suffix}"
    file.write_bytes(COMPRESS[suffix](text.encode()))
    found = [
        (value, record.number)
        for part in dict.fromkeys(part for part, _ in parts(str(file)))
        for record in records(part)
        for held in decoded(record, part)
        for value, kind in items(held)
        if kind == "Pod"
    ]
    assert [{"kind": "Pod", **value} for value, _ in found] == PODS
    if lines:
        assert [line for _, line in found] == lines
    elif form in ("documents", "list", "list after metadata"):
        beginning = text.splitlines()
        for _, line in found:
            assert beginning[line - 1].strip() in ("{", "---")


@pytest.mark.parametrize("indent", [None, 2])
def test_a_list_that_names_the_kind_of_its_items(tmp_path, indent):
    """The API server writes such lists."""
    file = tmp_path / "pods.json"
    file.write_text(json.dumps({"kind": "PodList", "items": [{"metadata": {}}] * 3}, indent=indent))
    found = [decoded(record, part) for part, _ in parts(str(file)) for record in records(part)]
    assert [kind for values in found for value in values for _, kind in items(value)] == ["Pod"] * 3


def test_a_record_that_is_too_large(tmp_path, monkeypatch):
    monkeypatch.setattr(files, "_PART", 100)
    monkeypatch.setattr(files, "MAX_RECORD", 1000)
    file = tmp_path / "pods.json"
    file.write_text('{"kind":"List","items":[' + "1," * 2000 + "1]}")
    with pytest.raises(OSError, match="in one piece: split the list"):
        list(parts(str(file)))


@pytest.mark.parametrize("form", FORMS)
def test_the_text_of_a_part_holds_its_records(tmp_path, monkeypatch, form):
    """Whoever looks for something in the text of a part finds it in its records."""
    monkeypatch.setattr(files, "_PART", 333)
    monkeypatch.setattr(files, "_TAIL", 200)
    file = tmp_path / "pods.json"
    file.write_text(written(form)[0])
    found = list(parts(str(file)))
    assert all(record.text in text for part, text in found for record in records(part))


@pytest.mark.parametrize("suffix", COMPRESS)
def test_a_compressed_file_with_another_name(tmp_path, suffix):
    file = tmp_path / "standard-input"
    file.write_bytes(COMPRESS[suffix](written("lines")[0].encode()))
    ((part, _),) = parts(str(file))
    assert len(list(records(part))) == len(PODS)


@pytest.mark.parametrize("suffix", [".gz", ".zst"])
@pytest.mark.parametrize(
    "damage",
    [
        pytest.param(lambda data: data[:-20], id="cut off"),
        pytest.param(lambda data: data[:4] + b"no archive" + data, id="no archive"),
    ],
)
def test_a_damaged_file(tmp_path, suffix, damage):
    """What is missing does not pass as the end."""
    file = tmp_path / f"pods{suffix}"
    file.write_bytes(damage(COMPRESS[suffix](written("lines")[0].encode())))
    with pytest.raises(OSError, match="cannot be decompressed"):
        list(parts(str(file)))
