"""The example program of docs/conformance.md, with the options that the page gives it."""

import re
import shlex

from tests.places import ROOT

PROGRAM = ROOT / "examples" / "oom_scores.py"


def options(python):
    page = (ROOT / "docs" / "conformance.md").read_text("utf-8").replace("\\\n", "")
    (claims,) = re.findall(r"--program 'python3 examples/oom_scores.py' (.*)", page)
    return "--program", shlex.join([str(python), str(PROGRAM)]), *claims.split()
