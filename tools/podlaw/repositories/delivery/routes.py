"""Lists the *routes* of each plain file, kustomization and chart: the ways in which Argo CD and Flux deploy it.

A Flux Kustomization with ``path: web`` and ``targetNamespace: shop`` gives each file in ``web`` a route to ``shop``.
If it is for another revision, podlaw cannot tell what arrives there, so that route is not *certain*.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from podlaw.manifests.objects.delivery import Omission
from podlaw.manifests.problems.variables import VARIABLE
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.deployers.gitops import BOOTSTRAP_SOURCE, DeployedFolder
from podlaw.repositories.deployers.helm_releases import Release, find_releases
from podlaw.repositories.inputs.settings import NAME


class Route(NamedTuple):
    """One deployer of a path."""

    deployer: Subject
    target: DeployedFolder
    is_certain: bool

    @property
    def has_unknown_source(self) -> bool:
        """Whether its GitRepository is not in the input, and may be another repository with a folder of this name."""
        return self.target.is_flux and not self.target.url and self.target.source_name != BOOTSTRAP_SOURCE

    @property
    def names_namespace(self) -> bool:
        """Whether it gives objects a namespace that has no variable."""
        return bool(re.fullmatch(NAME, self.target.namespace))

    @property
    def is_selected(self) -> bool:
        """Whether it deploys anything. The selector of an ApplicationSet can filter it out."""
        return self.target.omission is not Omission.EVERYTHING

    def may_meet(self, other: Route) -> bool:
        """Whether both may lead to the same namespace."""
        return self.target.namespace == other.target.namespace or not (self.names_namespace and other.names_namespace)


Routes = Mapping[Path, Sequence[Route]]


def find_routes(deployed: Deployed) -> Routes:
    """Return the routes of the paths that were read. Deployers of other repositories give none."""
    routes = defaultdict(list)
    for route in _follow_deployers(deployed):
        for path in deployed.read_paths_of(route.target):
            routes[path].append(route)
    for chart, releases in find_releases(deployed.units).items():
        routes[chart] += map(_route_of_release, releases)
    return dict(routes)


def _follow_deployers(deployed: Deployed) -> Iterator[Route]:
    targets = list(deployed.possible_targets())
    # A generator that podlaw cannot run may deploy the very folders that a selector filters out.
    has_unknown_paths = any("{{" in target.path for _, target in targets)
    for deployer, target in targets:
        if target.omission is Omission.EVERYTHING:
            counts = deployed.is_from_checkout(target) and not has_unknown_paths
        else:
            counts = deployed.may_be_from_checkout(target)
        if counts:
            yield Route(deployer, target, _is_certain(target, deployed))


def _is_certain(target: DeployedFolder, deployed: Deployed) -> bool:
    """Whether the amounts that podlaw has read arrive in a namespace that it knows, if only as a variable of Flux."""
    namespace = VARIABLE.sub("x", target.namespace) if target.is_flux else target.namespace
    if target.is_guess or not re.fullmatch(NAME, namespace or "default"):
        return False
    lacks_git_repository = bool(target.source_name) and not target.url
    return lacks_git_repository or deployed.is_from_checkout(target)


def _route_of_release(release: Release) -> Route:
    return Route(release.subject, release.chart._replace(is_flux=False), is_certain=release.is_placed)
