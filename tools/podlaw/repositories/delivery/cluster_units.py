"""Checks a kustomization once for each cluster that it is deployed to, if these clusters could answer differently.

If ``web`` goes to the clusters ``eu`` and ``us``, and only ``eu`` has a LimitRange for its namespace, the units
``web in cluster eu`` and ``web in cluster us`` replace it. With the same LimitRanges in both, it stays one unit.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterable
from pathlib import Path

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.units.subjects import LIMITING, QUOTA, Subject, describe_constraint
from podlaw.repositories.delivery.deployed import Deployed, Destination
from podlaw.repositories.dividing.plain_units import PlainFiles
from podlaw.repositories.dividing.planning import UnitPlan
from podlaw.repositories.dividing.units import UnitReader, Units


def assign_clusters(units: Units, plain: PlainFiles) -> tuple[Units, dict[Path, set[str]]]:
    """Set ``unit.clusters``, and divide the units whose clusters differ. Also return those of each plain file."""
    deployed = Deployed(units, plain.reader)
    argo_targets = (target for target in deployed.known_targets if target.path and not target.is_flux)
    plain.reader.deployed_by_argo.update(target.folder for target in argo_targets)
    destinations = list(deployed.destinations())
    clusters_by_file: dict[Path, set[str]] = defaultdict(set)
    for content, cluster, _ in destinations:
        content.unit.clusters |= {cluster}
        if content.path.is_file():
            clusters_by_file[content.path].add(cluster)
    if len({destination.cluster for destination in destinations}) <= 1:
        return units, clusters_by_file

    contents = _ClusterContents(destinations)
    units = _copy_for_clusters(units, contents, plain.reader)
    if clusters_by_file:
        units = plain.read_units(units.deliveries, clusters_by_file, contents.are_alike).with_results(units.results)
    if deployed.flux_clusters.names:
        _assign_clusters_of_releases(Deployed(units, plain.reader))
    return units, clusters_by_file


def _assign_clusters_of_releases(deployed: Deployed) -> None:
    """Give a chart the clusters of the HelmReleases that install it as it was rendered."""
    for chart, releases in deployed.releases.items():
        for rendering in deployed.contents.by_path.get(chart, ()):
            clusters = [release.content.unit.clusters for release in releases if release.is_rendered_as(rendering)]
            if all(clusters):  # otherwise, a release may install the chart in any cluster
                rendering.unit.clusters = rendering.unit.clusters.union(*clusters)


class _ClusterContents:
    """The LimitRanges and quotas in each namespace of each cluster, and the paths that deploy workloads there."""

    def __init__(self, destinations: Iterable[Destination]) -> None:
        self._constraints: dict[tuple[str, str], dict[Hashable, Subject]] = defaultdict(dict)
        self._workload_paths: dict[tuple[str, str], set[Hashable]] = defaultdict(set)
        for content, cluster, _ in destinations:
            for subject in content.subjects:
                if subject.kind in LIMITING:
                    self._constraints[cluster, subject.namespace][describe_constraint(subject)] = subject
                else:
                    self._workload_paths[cluster, subject.namespace].add(content.path)

    def group(self, clusters: Iterable[str], namespaces: Iterable[str]) -> list[frozenset[str]]:
        """Return the groups of clusters that give the same answers in some namespaces."""
        ordered = sorted(namespaces)
        groups = grouped(sorted(clusters), key=lambda cluster: tuple(self._describe(cluster, name) for name in ordered))
        return list(map(frozenset, groups.values()))

    def are_alike(self, clusters: frozenset[str]) -> bool:
        """Whether clusters give the same answers in all namespaces."""
        return len(self.group(clusters, {namespace for _, namespace in self._constraints})) == 1

    def _describe(self, cluster: str, namespace: str) -> Hashable:
        """Return what the answers in a namespace depend on: its constraints, and who else uses its quotas."""
        constraints = self._constraints.get((cluster, namespace), {})
        has_quota = any(constraint.kind == QUOTA for constraint in constraints.values())
        return frozenset(constraints), frozenset(self._workload_paths[cluster, namespace] if has_quota else ())


def _copy_for_clusters(units: Units, contents: _ClusterContents, reader: UnitReader) -> Units:
    """Return the units after copying each discovered kustomization for its groups of clusters."""
    successors = {}
    for plan, unit, *_ in units.results:
        groups = contents.group(unit.clusters, unit.used_namespaces)
        if len(groups) > 1 and plan.name not in reader.planner.declared_names and plan.jobs[0].kustomizations:
            successors[plan.name] = [_copy_plan(plan, clusters) for clusters in groups]

    units = reader.replace_plans(units, successors)
    clusters_by_copy = {plan.name: plan.jobs[0].delivery.clusters for plans in successors.values() for plan in plans}
    for unit in units.rendered:
        unit.clusters = clusters_by_copy.get(unit.name, unit.clusters)
    return units


def _copy_plan(plan: UnitPlan, clusters: frozenset[str]) -> UnitPlan:
    first, *others = sorted(clusters)
    suffix = f"cluster {first} and {len(others)} more" if others else f"cluster {first}"
    return plan.copy_as(f"{plan.name} in {suffix}", plan.jobs[0].delivery._replace(clusters=clusters), path=plan.name)
