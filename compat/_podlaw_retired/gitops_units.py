"""Functions of ``repositories.gitops_units`` in 1dffe8e."""

from collections.abc import Container, Iterable, Iterator, Sequence
from pathlib import Path

from podlaw.manifests.contents import SharedNamespace
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.delivery.deployer_follower import DeployerFollower
from podlaw.repositories.delivery.gitops_units import GitOpsUnits
from podlaw.repositories.deployers.gitops import Content
from podlaw.repositories.deployers.helm_releases import Release
from podlaw.repositories.dividing.plain_units import PlainFiles
from podlaw.repositories.dividing.planning import Planner
from podlaw.repositories.dividing.units import UnitReader, Units


def assign_clusters(
    units: Units, planner: Planner, reader: UnitReader, plain: PlainFiles
) -> tuple[Units, dict[Path, set[str]]]:
    """Set ``unit.clusters``, and divide the units whose clusters differ. Also return those of each plain file."""
    return GitOpsUnits(planner, reader).assign_clusters(units, plain)


def record_argo_folders(units: Units, planner: Planner, reader: UnitReader) -> None:
    """Tell the reader which folders Argo CD deploys."""
    GitOpsUnits(planner, reader).record_argo_folders(units)


def check_deployers(
    units: Units,
    planner: Planner,
    reader: UnitReader,
    releases: Iterable[tuple[Release, Content]],
    shared: Sequence[SharedNamespace],
) -> None:
    """Mark what is deployed otherwise than it was read, and count the remaining deployers as checked."""
    GitOpsUnits(planner, reader).check_deployers(units, releases, shared)


def exempt_unplaced(
    units: Units, shared: list[SharedNamespace], planner: Planner, reader: UnitReader
) -> tuple[Units, list[SharedNamespace]]:
    """Take the constraints of ``default`` from the objects that were read there, but are deployed elsewhere."""
    return GitOpsUnits(planner, reader).exempt_unplaced(units, shared)


def note_doubts(
    units: Units, planner: Planner, reader: UnitReader, common_places: Container[str], movable_places: Container[str]
) -> None:
    """Note which other constraints the workloads may get. A deployer may have moved those at ``movable_places``."""
    GitOpsUnits(planner, reader).note_doubts(units, common_places, movable_places)


def find_deployments(units: Units, planner: Planner, reader: UnitReader) -> Deployed | None:
    """Return what Argo CD and Flux deploy of the units; None if the input uses neither."""
    return DeployerFollower(planner, reader).follow_if_any(units)


def list_contents(units: Units, planner: Planner, reader: UnitReader) -> Iterator[Content]:
    """Yield what each rendering and plain file has given to its unit."""
    return DeployerFollower(planner, reader).list_contents(units)
