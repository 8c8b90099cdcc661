"""Lets a HelmRelease count as checked if its chart was rendered as Flux does it, and under the right constraints.

A HelmRelease does not show its Pods, so at first it is reported as not checked, and uses an unknown part of the quotas.
The HelmRelease and the rendering of its chart are usually in different *units*.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents, SharedNamespace
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.deployed import Deployed, Release
from podlaw.repositories.delivery.release_environments import sort_constraints
from podlaw.repositories.deployers.gitops import Content


class Substitution(NamedTuple):
    """A rendering that counts against quotas in the place of a HelmRelease, in these namespaces."""

    release: Release
    rendering: Content
    namespaces: list[str]


def substitute_renderings(deployed: Deployed) -> list[Substitution]:
    """Stop counting the HelmReleases as unknown users of quotas if renderings show what they use."""
    substitutions = []
    for chart, releases in deployed.releases.items():
        for release in releases:
            unknown_users = release.content.unit.state.unknown_users
            namespaces = [name for name, users in unknown_users.items() if release.subject in users]
            for rendering in filter(release.is_rendered_as, deployed.contents.get(chart, ())):
                substitutions.append(Substitution(release, rendering, namespaces))
                for name in namespaces:
                    unknown_users[name] = [user for user in unknown_users[name] if user is not release.subject]
    return substitutions


def check_releases(
    deployed: Deployed, substitutions: Sequence[Substitution], shared: Sequence[SharedNamespace]
) -> bool:
    """Drop the notices about the releases that are checked, and undo the other substitutions. Say if there are any."""
    for release, rendering, _ in substitutions:
        unit = release.content.unit
        is_wrong = release.chart.unapplied or _misses_quota_users(rendering, unit, shared)
        notices = _list_notices(release)
        if len(notices) == 1 and not is_wrong and not _has_wrong_constraints(rendering, release, deployed):
            unit.unchecked.remove(notices[0])
            unit.skipped[release.subject.kind] += 1

    undone = [substitution for substitution in substitutions if _list_notices(substitution.release)]
    for release, _, namespaces in undone:
        for namespace in namespaces:
            users = release.content.unit.state.unknown_users[namespace]
            if release.subject not in users:  # it may match several renderings
                users.append(release.subject)
    return bool(undone)


def _list_notices(release: Release) -> list[Notice]:
    return [notice for notice in release.content.unit.unchecked if notice.title == release.subject.title]


def _has_wrong_constraints(rendering: Content, release: Release, deployed: Deployed) -> bool:
    """Whether a rendering lacks a constraint that may apply to its HelmRelease, or got any other.

    Even one too many is wrong, because its defaults can hide a rejection.
    """
    for namespace in rendering.unit.used_namespaces:
        expected, foreign = sort_constraints(release.content.label, namespace, deployed.all_contents, rendering.unit)
        for unit in _deployed_with(release, deployed.units.all):
            expected += unit.state.all_constraints_in(namespace)
        applied = rendering.unit.state.all_constraints_in(namespace)
        if not (_includes(applied, expected) and _includes(expected, applied)):
            return True
        if not {item.source for item in foreign}.isdisjoint(item.source for item in applied):
            return True
    return False


def _deployed_with(release: Release, units: Sequence[Documents]) -> list[Documents]:
    """Return the unit of a release, and those that Argo CD or Flux deploys to its cluster.

    If ``apps/dev`` and ``apps/prod`` both deploy this HelmRelease to a cluster of the same name, that name must stand
    for two clusters. It then says nothing about what is deployed together, and is left out.
    """
    clusters = release.content.unit.clusters
    for unit in units:
        has_variant = any(subject.object_key == release.subject.object_key for subject in unit.state.objects)
        if has_variant and unit is not release.content.unit:
            clusters -= unit.clusters
    return [unit for unit in units if unit is release.content.unit or unit.clusters & clusters]


def _includes(constraints: Iterable[Subject], others: Iterable[Subject]) -> bool:
    """Whether the constraints have the content of all others. Places do not tell: overlays share that of their base."""
    contents = [(constraint.kind, constraint.value.get("spec")) for constraint in constraints]
    return all((other.kind, other.value.get("spec")) in contents for other in others)


def _misses_quota_users(rendering: Content, unit: Documents, shared: Iterable[SharedNamespace]) -> bool:
    """Whether a unit has workloads under a quota in the namespace of a rendering, and the two are not added up."""
    namespace = rendering.settings.namespace or "default"
    if unit is rendering.unit or namespace not in unit.used_namespaces or not unit.state.quotas.get(namespace):
        return False
    groups = ({member.name for member in group.units} for group in shared)
    return not any({unit.name, rendering.unit.name} <= names for names in groups)
