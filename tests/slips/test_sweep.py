"""No slip crashes podlaw or ends it without a word, and none that the API server cannot decode gets a tick."""

import os
import random
import re
from pathlib import Path

import pytest
import yaml

from podlaw.webhook import reviewer
from tests.rule_folders import write
from tests.slips.entry_points import CALLS
from tests.slips.read_fields import is_read
from tests.slips.slips import SCENES, is_undecodable, slips_of, valid_files

GIVES_TICKS = ("evaluate", "explain", "EvaluateManifests")
"""The entry points that say whether whole manifests are admitted."""


def sample(items, count, topic, seed):
    chance = random.Random(f"{seed} {topic}")  # noqa: S311 - the same sample each time
    return chance.sample(items, min(count, len(items)))


@pytest.fixture
def sweep(podlaw, policy, tmp_path, monkeypatch):
    """Return a function that tries some slips of a scene, each with its main entry point and maybe another."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "200")
    monkeypatch.setattr(reviewer, "log_event", lambda *_, **fields: pytest.fail(fields["fault"]))

    def run(entry_point):
        name, *arguments = entry_point.split()
        return CALLS[name](policy, *arguments) if name in CALLS else podlaw(name, *arguments)

    def find_faults(scene, slips, seed):
        files = valid_files(scene)
        write(tmp_path, files)
        main, *others = SCENES[scene]["entry points"]
        assert run(main).status != 2, "the scene must be valid"

        faults = []
        for slip in slips:
            Path(slip.file).write_text(slip.file_text())
            # A wrong indentation rarely gets past the parser, which all entry points share.
            second = [] if slip.text else sample(others, 1, slip, seed)
            for entry_point in (main, *second):
                try:
                    fault = fault_in(run(entry_point), slip, entry_point)
                except Exception as error:
                    fault = f"crash: {str(error)[-600:]} ({type(error).__name__})"
                if fault:
                    faults.append(f"{slip}, in `{entry_point}`: {fault}")
            Path(slip.file).write_text(files[slip.file])
        return faults

    return find_faults


def fault_in(ran, slip, entry_point):
    shown = ran.out + ran.err
    if ran.status == 2 and not shown.strip():
        return "status 2 without a word"
    if not is_undecodable(slip) or not entry_point.startswith(GIVES_TICKS):
        return ""
    if ran.status == 2 and entry_point.startswith("evaluate -f") and slip.file not in shown:
        return f"the error does not name the file: {shown}"

    is_unchecked = re.search(r"(?m)^\? |not checked", shown)
    shows_outcome = "--diff" not in entry_point
    if ran.status == 0 and shows_outcome and not is_unchecked and is_read(slip):
        return "a tick"
    return ""


@pytest.mark.parametrize("scene", SCENES)
def test_a_sample_of_slips(sweep, scene):
    slips = sample(slips_of(scene), 4, scene, seed=1)
    faults = sweep(scene, slips, seed=1)
    assert not faults, "\n".join(faults)


@pytest.mark.long
@pytest.mark.search
@pytest.mark.parametrize("scene", SCENES)
def test_all_slips(sweep, scene):
    faults = sweep(scene, slips_of(scene), os.environ.get("SEED", "1"))
    assert not faults, "\n".join(faults)


@pytest.mark.parametrize(("api_version", "is_checked"), [("v1", True), ("2024", False)])
def test_advice_after_a_death_says_if_a_malformed_pod_hides_the_room_on_its_node(
    podlaw, tmp_path, monkeypatch, api_version, is_checked
):
    files = valid_files("deaths")
    first, *others = yaml.safe_load_all(files["pods.yaml"])
    write(tmp_path, files | {"pods.yaml": yaml.safe_dump_all([first | {"apiVersion": api_version}, *others])})
    monkeypatch.chdir(tmp_path)

    ran = podlaw("evaluate", "-f", "pods.yaml", "events.yaml", "node.yaml")
    ending = "Change the manifest of the Pod" if is_checked else "This change was not checked"
    assert f"set requests.memory: 512Mi. {ending}" in " ".join(ran.out.split())
