"""Finds the charts of this checkout that Flux installs, which it does with Helm."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from podlaw.manifests.contents import Documents
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.kinds import group_of
from podlaw.manifests.subjects import Subject
from podlaw.repositories.checkout import address, remotes, working_tree
from podlaw.repositories.files import real


def find_charts_of_flux(units: Sequence[Documents]) -> Iterator[Path]:
    """Yield the folder that each HelmRelease names, unless the input shows that it is in another repository."""
    objects = [subject for unit in units for subject in unit.state.objects]
    addresses: dict[tuple[str, str], set[str]] = defaultdict(set)
    for subject in objects:
        if subject.kind == "GitRepository":
            addresses[subject.namespace, subject.name].add(address(text_at(subject.value, "spec", "url")))

    for release in filter(_installs_from_git, objects):
        chart = _chart_of(release)
        source_namespace = text_at(chart, "sourceRef", "namespace") or release.namespace
        sources = addresses[source_namespace, text_at(chart, "sourceRef", "name")]
        top = working_tree(real(release.file)) or real(".")
        own_addresses = set(remotes(top).values())
        is_elsewhere = sources and own_addresses and sources.isdisjoint(own_addresses)
        if not is_elsewhere:
            yield real(top / text_at(chart, "chart").lstrip("/"))


def _installs_from_git(subject: Subject) -> bool:
    """Whether an object is a HelmRelease that sends a chart from Git as it is rendered."""
    if subject.kind != "HelmRelease" or group_of(text_at(subject.value, "apiVersion")) != "helm.toolkit.fluxcd.io":
        return False
    if at(subject.value, ("spec", "postRenderers")):  # a patch may drop empty values
        return False
    return text_at(_chart_of(subject), "sourceRef", "kind") == "GitRepository"


def _chart_of(release: Subject) -> Any:
    return at(release.value, ("spec", "chart", "spec"))
