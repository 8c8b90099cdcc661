"""The notes below the headline say what an answer rests on."""

import pytest

from tests.page.contents import drop, heading, write
from tests.page.manifests import deployment, limit_range

pytestmark = pytest.mark.browser

NAMELESS = "{kind: Pod, metadata: {generateName: job-}, spec: {containers: [{name: a, image: 'a:1'}]}}\n"
EMPTY_JOB = "{apiVersion: batch/v1, kind: Job, metadata: {name: empty}}\n"


def notes_about(tab, text):
    write(tab, text)
    heading(tab, "")
    return tab.locator("#notes").inner_text()


def test_a_second_version_of_a_workload_gets_a_note(tab):
    write(tab, deployment("shop"))
    drop(tab, deployment("shop", replicas=2))
    heading(tab, "all 2 objects")
    assert "line 13 Deployment shop/web is also defined in line 1" in tab.locator("#notes").inner_text()
    for different in (deployment("shop") + "---\n" + deployment("prod"), f"{NAMELESS}---\n{NAMELESS}"):
        assert "also defined" not in notes_about(tab, different)


def test_only_checked_objects_get_the_same_answers(tab):
    tab.get_by_label("Compare with").select_option("1.33")
    assert "Kubernetes 1.33 gives the same answers." in notes_about(tab, deployment("shop"))
    assert "same answers for the 1 object that was checked." in notes_about(
        tab, f"{deployment('shop')}---\n{EMPTY_JOB}"
    )
    for unchecked in ("# empty", EMPTY_JOB, deployment() + limit_range("shop", "300m")):
        assert "Kubernetes 1.33" not in notes_about(tab, unchecked)
