"""The versions of Kubernetes that the shipped rules answer for."""

import yaml

from tests.places import RULES

_DECLARED = yaml.safe_load((RULES / "policy.yaml").read_bytes())["kubernetes"]

MINORS = sorted(_DECLARED, key=lambda minor: int(minor.removeprefix("1.")))
NEWEST = MINORS[-1]
NEXT = f"1.{int(NEWEST.removeprefix('1.')) + 1}"
"""A version that the rules do not know yet."""
HOUSE_MINORS = [minor for minor in MINORS if minor != "1.33"]
"""Those on which the examples and tests of a folder run that extends the shipped rules."""
