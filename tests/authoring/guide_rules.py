"""The rule sets of the guide to a first rule, and those in examples/more-rules, to which it refers."""

import re

from tests.places import ROOT

_PRINTED = re.findall("```yaml\n(ruleset: .*?)```", (ROOT / "docs/write-rules.md").read_text("utf-8"), re.DOTALL)
_FILES = sorted(file for file in (ROOT / "examples/more-rules").glob("*.yaml") if file.name != "policy.yaml")

LINKED = [file.read_text("utf-8") for file in _FILES]
RULE_SETS = {re.search("(?m)^ruleset: (.*)", text)[1]: text for text in (*_PRINTED, *LINKED)}
