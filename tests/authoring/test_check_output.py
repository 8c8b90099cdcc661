"""What ``rules check`` prints fits a terminal, and describes the folder's own files."""

from podlaw.cli.output.frames import framed
from podlaw.engine import Problem
from tests.rule_folders import edit


def test_advice_is_wrapped_between_pieces_of_code():
    code = '`(enforcedLimit(pod, container, "memory") is absent or limit > 8Gi)`'
    problem = Problem("a.yaml", 1, 1, "wrong", f"to reject a Pod without it, write {code}; or else leave it out")
    assert framed([problem], []).splitlines()[1:] == [
        "    to reject a Pod without it, write",
        f"    {code}; or",
        "    else leave it out",
    ]


def test_a_copy_is_listed_with_its_own_version(podlaw, tmp_path):
    podlaw("rules", "copy", "limit-range/maximum", tmp_path / "mine")
    file = tmp_path / "mine/limit-range.yaml"
    version = next(line for line in file.read_text().splitlines() if line.startswith("version: "))
    edit(file, version, "version: 0.0.7")
    assert "  limit-range  0.0.7  " in podlaw("rules", "check", tmp_path / "mine").out
