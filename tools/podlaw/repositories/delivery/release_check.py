"""Lets a HelmRelease count as checked if its chart was rendered as Flux does it, and under the right constraints.

A HelmRelease does not show its Pods, so at first it is reported as not checked, and uses an unknown part of the quotas.
Before units share their quotas, ``substitute_renderings`` counts the Pods of its rendered chart instead. Only after
that can ``check_releases`` tell whether the chart got the right constraints; if not, it undoes the substitution.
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
    """The renderings of a chart that count against quotas in the place of a HelmRelease, in these namespaces."""

    release: Release
    renderings: list[Content]
    namespaces: list[str]


def substitute_renderings(deployed: Deployed) -> list[Substitution]:
    """Stop counting the HelmReleases as unknown users of quotas if renderings show what they use."""
    substitutions = []
    for chart, releases in deployed.releases.items():
        for release in releases:
            if renderings := list(filter(release.is_rendered_as, deployed.contents.by_path.get(chart, ()))):
                unknown_users = release.content.unit.state.unknown_users
                namespaces = [name for name, users in unknown_users.items() if release.subject in users]
                for name in namespaces:
                    unknown_users[name] = [user for user in unknown_users[name] if user is not release.subject]
                substitutions.append(Substitution(release, renderings, namespaces))
    return substitutions


def check_releases(
    deployed: Deployed, substitutions: Sequence[Substitution], shared: Sequence[SharedNamespace]
) -> bool:
    """Drop the notices about the checked releases, and undo the other substitutions. Return whether any was undone."""
    for release, renderings, _ in substitutions:
        unit = release.content.unit
        notices = _list_notices(release)
        if len(notices) != 1 or release.chart.unapplied:
            continue
        added_up = (rendering for rendering in renderings if not _misses_quota_users(rendering, unit, shared))
        if any(_has_right_constraints(rendering, release, deployed) for rendering in added_up):
            unit.unchecked.remove(notices[0])
            unit.skipped[release.subject.kind] += 1

    undone = [substitution for substitution in substitutions if _list_notices(substitution.release)]
    for release, _, namespaces in undone:
        for namespace in namespaces:
            release.content.unit.state.unknown_users[namespace].append(release.subject)
    return bool(undone)


def _list_notices(release: Release) -> list[Notice]:
    return [notice for notice in release.content.unit.unchecked if notice.title == release.subject.title]


def _has_right_constraints(rendering: Content, release: Release, deployed: Deployed) -> bool:
    """Whether a rendering got each LimitRange and quota that may apply to its HelmRelease, and no other.

    Even one too many is wrong, because its defaults can hide a rejection.
    """
    for namespace in rendering.unit.used_namespaces:
        expected, foreign = sort_constraints(release.content.label, namespace, deployed.contents.all, rendering.unit)
        for unit in _deployed_with(release, deployed.units.all):
            expected += unit.state.all_constraints_in(namespace)
        applied = rendering.unit.state.all_constraints_in(namespace)
        if not (_includes(applied, expected) and _includes(expected, applied)):
            return False
        if {item.source for item in foreign} & {item.source for item in applied}:
            return False
    return True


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
    """Whether each of the others has the spec of a constraint. Files prove nothing, as overlays share their base's."""
    contents = [(constraint.kind, constraint.value.get("spec")) for constraint in constraints]
    return all((other.kind, other.value.get("spec")) in contents for other in others)


def _misses_quota_users(rendering: Content, unit: Documents, shared: Iterable[SharedNamespace]) -> bool:
    """Whether a unit has workloads under a quota in the namespace of a rendering, and the two are not added up."""
    namespace = rendering.settings.namespace or "default"
    if unit is rendering.unit or namespace not in unit.used_namespaces or not unit.state.quotas.get(namespace):
        return False
    groups = ({member.name for member in group.units} for group in shared)
    return not any({unit.name, rendering.unit.name} <= names for names in groups)
