"""Writes the notice about a deployer, such as a HelmRelease, that may change objects in a way that podlaw cannot.

Most deployers already have a notice that says why they are not checked, but that one only informs. Its replacement
also lists the objects concerned, so that it can fail the run.
"""

from collections.abc import Sequence

from podlaw.manifests.json_path import text_at
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.problems.notices import UNAPPLIED_PATCH, Notice
from podlaw.repositories.delivery.deployed import Deployer
from podlaw.repositories.deployers.gitops import is_helm_release
from podlaw.repositories.dividing.gaps import note_gap
from podlaw.repositories.dividing.unread_objects import PossiblyChanged
from podlaw.repositories.inputs.settings import Settings


def add_gap_notice(deployer: Deployer, reason: str, objects: Sequence[PossiblyChanged], settings: Settings) -> None:
    """Say that a deployer may change some objects. ``reason`` is used unless its old notice has a better one."""
    subject, unit = deployer.subject, deployer.content.unit
    if is_helm_release(subject) and not text_at(subject.value, "spec", "targetNamespace"):
        # It installs into its own namespace, which whoever deploys the HelmRelease can change.
        objects = [changed._replace(namespace=EVERYWHERE) for changed in objects]

    old = next((notice for notice in unit.unchecked if notice.title == subject.title and notice.gap is None), None)
    if old is None or is_helm_release(subject):  # the notice of a HelmRelease is the same whatever the reason
        text = f"{reason}: pipe `helm template` to `-f -`"
        known_clusters: set[str] = set()  # it may go to any
    else:
        text = old.text
        known_clusters = {target.cluster for target in deployer.targets}

    new = Notice(subject.title, text, subject.file, subject.line, name=UNAPPLIED_PATCH, identity=subject.identity)
    unit.unchecked = [notice for notice in unit.unchecked if notice is not old] + [new]
    note_gap(unit, new, objects, settings, clusters=known_clusters)
