"""The archive of the profiles stands alone, and the Go example tests with one of its files."""

import hashlib
import json
import re
import shutil
import subprocess

import pytest

from podlaw.conformance.case_files.profiles import PROFILES
from scripts.case_archive import write_archive
from tests.places import ROOT
from tests.rule_folders import edit
from tests.versions import MINORS

PAGE = (ROOT / "docs" / "conformance.md").read_text("utf-8")

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    return write_archive(tmp_path_factory.mktemp("dist"))


def test_it_is_small_and_has_each_profile_and_version_with_its_digest(archive, tmp_path):
    assert archive.stat().st_size < 2**20
    shutil.unpack_archive(archive, tmp_path)
    (top,) = tmp_path.iterdir()
    digests = {name: digest for digest, name in map(str.split, (top / "SHA256SUMS").read_text().splitlines())}
    assert digests == {name: hashlib.sha256((top / name).read_bytes()).hexdigest() for name in digests}
    assert digests.keys() >= {"profiles.md", "case.schema.json", *(f"limit-range/{minor}.jsonl" for minor in MINORS)}

    for name in PROFILES.keys() - {"all"}:
        cases = [json.loads(line) for line in (top / name / "1.35.jsonl").read_bytes().splitlines()]
        assert {(case["id"].split("/")[1], case["kubernetes"]) for case in cases} == {(name, "1.35")}


@pytest.fixture
def checkout(archive, tmp_path):
    if not shutil.which("go"):
        pytest.skip("needs Go")
    shutil.copytree(ROOT / "examples" / "go-test", tmp_path / "examples" / "go-test")
    (tmp_path / "dist").symlink_to(archive.parent)
    return tmp_path


def follow_the_page(folder, *options):
    commands = re.search(r"(?m)^    mkdir .*\n    tar .*\n    go test .*", PAGE)[0]
    line = " ".join((commands, *options))
    return subprocess.run(["/bin/sh", "-c", line], cwd=folder, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("options", ["", *(f"-cases testdata/limit-range/{minor}.jsonl" for minor in ("1.33", "1.38"))])
def test_the_go_example_passes(checkout, options):
    ran = follow_the_page(checkout, options)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    assert ran.stdout.startswith("PASS\n")


@pytest.mark.parametrize(
    ("right", "wrong", "failure"),
    [
        ("container.Requests = firstOf(container.Requests, container.Limits)", "", "app requests are "),
        ("ExcludeOverhead: true", "", "allowed is "),
    ],
)
def test_a_planted_fault_fails_the_go_test(checkout, right, wrong, failure):
    edit(checkout / "examples" / "go-test" / "limit_range.go", right, wrong)
    ran = follow_the_page(checkout)
    assert ran.returncode == 1
    assert failure in ran.stdout, ran.stderr


def test_the_go_test_fails_without_cases(checkout):
    (checkout / "empty.jsonl").touch()
    assert "--- FAIL: TestLimitRange" in follow_the_page(checkout, "-cases ../../empty.jsonl").stdout
