"""The files of the selector for LimitRanges, as docs/extending.md prints it."""

import re
import textwrap

from tests.places import ROOT

PAGE = (ROOT / "docs" / "extending.md").read_text("utf-8")
SELECTOR = textwrap.dedent(re.search(r"^ {4}ruleset: range-selector\n(?: {4}.*\n)+", PAGE, re.MULTILINE)[0])
MANIFEST = "policy: selector\nversion: 1.0.0\nextends: kubernetes-resources\n"
