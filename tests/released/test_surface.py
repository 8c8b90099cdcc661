"""Every name, parameter and flag that a release offered is still there."""

import importlib
import inspect
import json
import re
from pathlib import Path

import pytest

SURFACE = json.loads((Path(__file__).parent / "13b3c2b" / "surface.json").read_text(encoding="utf-8"))


def parameters(thing):
    try:
        return list(inspect.signature(thing).parameters)
    except (TypeError, ValueError):
        return []


def test_names_keep_their_parameters():
    for module_name, members in SURFACE["names"].items():
        module = importlib.import_module(module_name)
        for name, released in members.items():
            assert parameters(getattr(module, name))[: len(released)] == released, f"{module_name}.{name}"


@pytest.mark.parametrize("command", SURFACE["flags"])
def test_commands_keep_their_flags(podlaw, command):
    shown = podlaw(*command.split(), "--help").out
    assert set(SURFACE["flags"][command]) <= set(re.findall(r"--?[\w-]+", shown))
