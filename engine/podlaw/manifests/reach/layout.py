"""Holds what a repository says about where its *units* are deployed. A unit is a chart, an overlay or plain files."""

from collections.abc import Callable, Container, Sequence

import msgspec

from podlaw.engine.values.records import Record
from podlaw.manifests.reach.clusters import are_different
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Source, Subject

Origin = tuple[Source | None, str]
"""The source and place of an object, which all its copies share."""


def origin_of(subject: Subject) -> Origin:
    """Return the key of an object in :class:`Deployments`."""
    return subject.source, subject.place


class Deployments(msgspec.Struct):
    """Where the *deployers*, Argo CD and Flux, put the objects. The default is for an input that uses neither."""

    with_deployer: set[Origin] = set()
    guessed_clusters: dict[Origin, set[str]] = {}
    """The objects that may be in any cluster, each with those clusters of its unit that are only assumed for it."""
    further_namespaces: dict[Origin, set[str]] = {}
    """Where objects may be deployed, besides the namespace that podlaw has evaluated them in."""
    target_namespaces: dict[Origin, set[str]] = {}
    """Where objects without a namespace go, if each of their deployers names one."""
    release_paths: dict[str, list[str]] = {}
    """The paths of the HelmReleases that install a unit, by the name of the unit."""
    are_different: Callable[[str, str], bool] = are_different
    """Whether two names certainly stand for two clusters. :attr:`seem_different` needs less evidence."""
    seem_different: Callable[[str, str], bool] = are_different


class Layout(Record, frozen=True):
    """What a repository and its settings say about units and files. Each ``Container`` holds their names."""

    deployments: Deployments = msgspec.field(default_factory=Deployments)
    plain_file_units: Container[str] = ("",)
    """The units that need no rendering. If the input is only one unit, that has no name."""
    units_with_namespace: Container[str] = ()
    """The units that were rendered for a namespace that the user or a deployer has named."""
    moving_units: Container[str] = ()
    """The units whose kustomization may move objects to another namespace after a deployer has set one."""
    unused_files: Sequence[Documents] = ()
    """The files and folders with LimitRanges or quotas that no unit has."""
    common_files: Container[str] = ()
    """The files that the user has named for all units. One in ``limits/dev`` still stays away from ``web/prod``."""
    picked_files: Container[str] = ()
    """The files that apply to all units in all environments, as after ``-f apps limits/dev``."""
    are_listed_apart: Callable[[Documents, Documents], bool] = lambda _unit, _other: False
    """Whether podlaw.yaml says that the workloads of a unit do not get the constraints of another."""
