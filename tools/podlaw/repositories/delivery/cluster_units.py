"""Checks a kustomization once for each cluster that it is deployed to, if these clusters could answer differently.

If ``web`` goes to the clusters ``eu`` and ``us``, and only ``eu`` has a LimitRange for its namespace, the units
``web in cluster eu`` and ``web in cluster us`` replace it. With the same LimitRanges in both, it stays one unit.
"""

from collections import defaultdict
from collections.abc import Container, Hashable, Iterable, Iterator
from dataclasses import replace

from podlaw.manifests.units.subjects import LIMITING, QUOTA, Subject, describe_constraint
from podlaw.repositories.deployers.gitops import Content
from podlaw.repositories.dividing.units import UnitPlan, UnitReader, Units


class ClusterContents:
    """What each cluster gets, from pairs of something that is deployed and its cluster."""

    def __init__(self, destinations: Iterable[tuple[Content, str]]) -> None:
        self._constraints: dict[tuple[str, str], dict[Hashable, Subject]] = defaultdict(dict)
        self._users: dict[tuple[str, str], set[Hashable]] = defaultdict(set)
        for content, cluster in destinations:
            for subject in content.subjects:
                if subject.kind in LIMITING:
                    self._constraints[cluster, subject.namespace][describe_constraint(subject)] = subject
                else:
                    self._users[cluster, subject.namespace].add(content.path)

    def group(self, clusters: Iterable[str], namespaces: Iterable[str]) -> list[frozenset[str]]:
        """Return the groups of clusters that give the same answers in some namespaces."""
        ordered = sorted(namespaces)
        groups = defaultdict(set)
        for cluster in sorted(clusters):
            groups[tuple(self._describe(cluster, namespace) for namespace in ordered)].add(cluster)
        return list(map(frozenset, groups.values()))

    def are_alike(self, clusters: frozenset[str]) -> bool:
        """Whether clusters give the same answers in all namespaces."""
        return len(self.group(clusters, {namespace for _, namespace in self._constraints})) == 1

    def _describe(self, cluster: str, namespace: str) -> Hashable:
        """Return what the answers in a namespace depend on: its constraints, and who else uses its quotas."""
        constraints = self._constraints.get((cluster, namespace), {})
        has_quota = any(constraint.kind == QUOTA for constraint in constraints.values())
        return frozenset(constraints), frozenset(self._users[cluster, namespace] if has_quota else ())


def copy_for_clusters(units: Units, contents: ClusterContents, reader: UnitReader, declared: Container[str]) -> Units:
    """Return the units after copying each discovered kustomization for its groups of clusters."""
    plans = {plan.name: plan for plan in units.plans if plan.name not in declared and plan.jobs[0].kustomizations}
    changes = []
    for unit in units.rendered:
        groups = contents.group(unit.clusters, unit.used_namespaces)
        if len(groups) > 1 and unit.name in plans:
            changes.append((plans[unit.name], list(_copy_plan(plans[unit.name], groups))))

    copies = [plan for _, new in changes for plan in new]
    rendered = list(reader.render(copies))
    for plan, unit in zip(copies, rendered, strict=True):
        unit.clusters = plan.jobs[0].delivery.clusters
    return units.with_successors(changes, rendered)


def _copy_plan(plan: UnitPlan, groups: Iterable[frozenset[str]]) -> Iterator[UnitPlan]:
    (job,) = plan.jobs
    for clusters in groups:
        first, *others = sorted(clusters)
        suffix = f"cluster {first} and {len(others)} more" if others else f"cluster {first}"
        settings = replace(plan.settings, name=f"{plan.name} in {suffix}")
        copy = job._replace(settings=settings, delivery=job.delivery._replace(clusters=clusters))
        yield plan._replace(settings=settings, jobs=[copy])
