"""Finds what ``podlaw audit`` reads; what comes from a cluster or standard input becomes a file first."""

import argparse
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from podlaw.audit.decoding import objects_in
from podlaw.audit.files import Part
from podlaw.audit.manifest_rows import input_rows
from podlaw.audit.namespace_sorting import looks_like_owned_pod
from podlaw.audit.objects import namespace_of
from podlaw.audit.question import Question
from podlaw.audit.rows import Tally
from podlaw.cli.audits.collected import Inputs
from podlaw.cli.audits.plain_files import expand_names, find_plain_files
from podlaw.cli.audits.units import export_units, read_repository
from podlaw.cli.nodes.files import NodeFiles
from podlaw.manifests.decoding.decoder import ManifestError
from podlaw.manifests.documents import Reader
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.problems.notices import GAP
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.deployers.gitops import DEPLOYER_GROUPS, is_deployer
from podlaw.repositories.dividing.unread_objects import scan_template
from podlaw.repositories.file_gaps import note_template
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.inputs.settings import Settings
from podlaw.workloads.gaps import mark_gaps
from podlaw.workloads.unit_versions import nodes_of_units

_PLAIN_FILES: Final = ""
"""The name of the cluster that all plain files count as."""


def collect_inputs(options: argparse.Namespace, folder: Path) -> Inputs:
    """Collect the files, repositories and clusters that the options name; ``folder`` takes the new files.

    :raises ClusterError: if a cluster cannot be used, or something in it cannot be read.
    :raises ManifestError: if a file that should have the statistics of a node has none.
    """
    repository = read_repository(options)
    rendered = repository.by_side[0] if repository.by_side else Documents()
    left_out = Reader("")  # it gets the files that cannot be audited, such as templates
    plain_files = find_plain_files(options.filename or (), repository.paths, folder, left_out)
    collected = Inputs(repository, left_out=left_out.documents)

    collected.files.extend((file, _PLAIN_FILES) for file in plain_files)
    for file, name in export_units(rendered, folder):
        collected.files.append((file, name))
        collected.unit_files.add(file)
    for unit, nodes in zip(rendered.units, nodes_of_units(rendered), strict=True):
        collected.unit_nodes[unit.name] = nodes

    for unit in (*rendered.units, collected.left_out):
        for (kind, namespace), reason in unit.state.missing_objects.items():
            collected.missing_objects[unit.name, kind, namespace] = reason

    for number, context in enumerate(dict.fromkeys(options.context)):
        from podlaw.cli.audits.download import download_cluster

        download_cluster(options, context, folder / str(number), collected)
    for file in expand_names(options.nodes or (), folder):
        collected.summaries[_PLAIN_FILES, _read_node_name(Path(file))] = Path(file)
    return collected


def left_out_rows(left_out: Documents, parts: Sequence[Part], question: Question, settings: Settings) -> Tally:
    """Return the rows about the files that were left out. A template fails if ``parts`` have constraints for it."""
    templates = [notice for notice in left_out.unchecked if notice.name == GAP]
    # An audit of plain files does not follow Argo CD or Flux, which may deploy a template to any namespace.
    may_be_moved = bool(templates) and any(map(_has_deployer, parts))
    for notice in templates:
        if not settings.excludes(Path(notice.file)):
            file = real(notice.file)
            found = scan_template(file, Files.data(file))
            unread = [item._replace(namespace=EVERYWHERE) if may_be_moved else item for item in found]
            note_template(left_out, notice, unread, settings)

    left_out.ignored = settings.ignored
    left_out.occupied_namespaces = [EVERYWHERE]  # the Pods have yet to be read
    left_out.constrained_namespaces = {
        namespace for state in question.states.values() for namespace in (*state.limit_ranges, *state.quotas)
    }
    left_out.unchecked = mark_gaps(left_out, question.last_policy.has_rejecting_house_rules)
    return input_rows(left_out, _PLAIN_FILES)


def add_owners(parts: Sequence[Part], question: Question) -> None:
    """Add the metadata of all workloads to the states, since house rules can read the ``owner`` of a running Pod."""
    if not any(question.policy(side).outline.has_house_rules for side in question.sides):
        return
    for part in parts:
        for value, kind, _ in objects_in(part, lambda text: not looks_like_owned_pod(text)):
            if isinstance(value, dict) and "spec" in value:
                metadata = {key: at(value, ("metadata", key)) for key in ("name", "labels", "ownerReferences")}
                workload = Subject(kind, {"metadata": metadata, "spec": {}}, "", namespace_of(value))
                question.states[part.cluster].add_controller(workload)


def _has_deployer(part: Part) -> bool:
    objects = objects_in(part, lambda text: any(group.encode() in text for group in DEPLOYER_GROUPS))
    return any(is_deployer(Subject(kind, value, "", "")) for value, kind, _ in objects)


def _read_node_name(file: Path) -> str:
    """Return the name of the node that statistics are from."""
    files = NodeFiles()
    if name := text_at(files.document(str(file)), "node", "nodeName"):
        return name
    raise ManifestError("; ".join(files.errors) or f"{file}: names no node")
