"""Runs the programs that implement the profiles, as they are or with a planted bug."""

import shutil
import sys
from contextlib import closing
from pathlib import Path

import pytest

from podlaw.conformance.case_files.format import FACETS
from podlaw.conformance.case_files.profiles import PROFILES
from podlaw.conformance.program import Program
from podlaw.conformance.replaying import loosen
from tests.places import ROOT

ADMISSION = "node", ROOT / "examples" / "profiles.js"
KUBELET = sys.executable, Path(__file__).with_name("node_program.py")
TOTALS = sys.executable, Path(__file__).with_name("requests_program.py")
PROGRAMS = {
    "limit-range": ADMISSION,
    "qos": ADMISSION,
    "local-storage": KUBELET,
    "eviction": KUBELET,
    "requests": TOTALS,
}


def plant(profile, right, wrong, folder):
    """Write the program of a profile with one piece replaced. In ``wrong``, ``@`` stands for that piece."""
    file = PROGRAMS[profile][1]
    assert file.read_text().count(right) == 1
    (folder / file.name).write_text(file.read_text().replace(right, wrong.replace("@", right)))
    return folder / file.name


def failures(profile, file, cases):
    """Return the first result that differs in each version."""
    interpreter, found = PROGRAMS[profile][0], {}
    if not shutil.which(interpreter):
        pytest.skip("needs Node.js")
    with closing(Program([interpreter, str(file)], 60)) as running:
        ask = loosen(running.outcome, FACETS, by_value=PROFILES[profile].by_value)
        for case in filter(PROFILES[profile].facets_of, cases):
            if case.kubernetes not in found and not (result := ask(case, sorted(case.expect))).agrees:
                found[case.kubernetes] = result
    return found
