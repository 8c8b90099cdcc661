"""The Kubernetes versions of the rules, and the modules that the recorder pins for each."""

import re
from pathlib import Path
from typing import Final

import yaml

_HERE: Final = Path(__file__).parent
_POLICY: Final = yaml.safe_load((_HERE.parent / "rules" / "policy.yaml").read_bytes())

MINORS: Final[tuple[str, ...]] = tuple(sorted(_POLICY["kubernetes"]))


def source_of(minor: str) -> str:
    """Return the ``source`` of the cases that the recorder of a version answers."""
    pins = (_HERE / "versions" / f"{minor}.mod").read_text("utf-8")
    version = re.findall(r"k8s\.io/kubernetes (v\S+)", pins)[0]
    libraries = re.findall(r"=> k8s\.io/api (v\S+)", pins)[0]
    source = f"recorded from k8s.io/kubernetes {version}"
    if libraries == version.replace("v1.", "v0.", 1):
        return source
    return f"{source} with the libraries {libraries}"
