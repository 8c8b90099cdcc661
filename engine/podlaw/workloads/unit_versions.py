"""Which Kubernetes answers about a set of manifests, and the sentence that says so."""

from collections.abc import Iterable, Sequence
from typing import Any

from podlaw.manifests.units.contents import Documents
from podlaw.messages.requests.cluster_versions import ClusterVersions, choose_versions
from podlaw.messages.requests.upgrade_start import UpgradeStart, start_of_upgrade
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.placing.node_files import given_node, node_files


def versions_of_units(
    documents: Documents, options: pb.EvaluateRequest, state: pb.NodeState | None
) -> list[ClusterVersions]:
    """Return the versions of each unit."""
    return [
        choose_versions(named=options.kubernetes, server=options.control_plane, nodes=nodes or [given_node(state)])
        for nodes in nodes_of_units(documents)
    ]


def starts_of_units(  # noqa: PLR0913
    documents: Documents, minors: Sequence[str], target: str, named: str, configured: str, *, is_audit: bool = False
) -> list[UpgradeStart]:
    """Return where the upgrade of each unit starts; the arguments are those of :func:`start_of_upgrade`."""
    return [
        start_of_upgrade(minors, target, named=named, configured=configured, nodes=nodes, is_audit=is_audit)
        for nodes in nodes_of_units(documents)
    ]


def version_to_render(starts: Sequence[UpgradeStart]) -> str:
    """Return the version that charts are rendered for before an upgrade; "", the default, if the units differ."""
    minors = {start.version.minor for start in starts}
    return minors.pop() if len(minors) == 1 else ""


def nodes_of_units(documents: Documents) -> list[list[Any]]:
    """Return the Nodes of each unit. One without any uses those of named files, as in ``-f node.yaml chart/``."""
    by_unit = []
    shared = []
    for unit in documents.units:
        files = node_files(unit)
        nodes = [node.value for node in files.nodes]
        if unit is documents.units[0] and files.are_named:
            shared = nodes
        by_unit.append(nodes or shared)
    return by_unit


def describe_versions(answers: Iterable[Answer]) -> str:
    """Say which Kubernetes has answered, and why; "" if none has."""
    return version_sentence(list_versions(answers))


def version_sentence(versions: str) -> str:
    """Return the sentence for a result of :func:`format_versions`; "" if that is empty."""
    return versions and f"For Kubernetes {versions}."


def list_versions(answers: Iterable[Answer]) -> str:
    """Return the versions of some answers, as :func:`format_versions` does."""
    return format_versions(
        (answer.verdict.kubernetes, answer.version.origin_text)
        for answer in answers
        if answer.verdict is not None and answer.version is not None
    )


def format_versions(minors_and_origins: Iterable[tuple[str, str]]) -> str:
    """Return a text such as "1.35 (the default)", with each version once."""
    origins = dict(sorted(set(minors_and_origins)))
    return " and ".join(f"{minor} ({origin})" if origin else minor for minor, origin in origins.items() if minor)
