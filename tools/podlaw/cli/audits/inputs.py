"""Finds what ``podlaw audit`` reads; what comes from a cluster or standard input becomes a file first.

Each file belongs to a cluster. Its name is the context for a live cluster, the unit (such as a chart) for a repository,
and "" for plain files. Throughout, ``folder`` is the temporary folder for new files.
"""

import argparse
import shutil
import sys
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from itertools import chain
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any, Final

from podlaw.answers.unit_versions import nodes_of_units
from podlaw.cli.audits.units import export_units, read_repository, set_aside, unanswered_facts
from podlaw.cli.cluster_version import common_minors, server_version
from podlaw.cli.nodes.files import NodeFiles
from podlaw.cli.output.text import write_errors
from podlaw.fleet.files import COMPRESSED, SUFFIXES, parts
from podlaw.fleet.nodes import SUMMARY, Node
from podlaw.manifests.contents import Documents
from podlaw.manifests.decoder import ManifestError, decode_all, decode_file
from podlaw.manifests.documents import Reader
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.kubelet_files import configuration
from podlaw.manifests.named_files import ANY, mismatch
from podlaw.manifests.names import counted
from podlaw.repositories.sources import MAX_FILES, STANDARD_INPUT, inside, walk
from podlaw.repositories.sources import SUFFIXES as MANIFEST_SUFFIXES

if TYPE_CHECKING:
    from podlaw.cluster.connection import Connection

_SUFFIXES: Final = frozenset((*SUFFIXES, *COMPRESSED))
_KUBELETS_AT_ONCE: Final = 8
_MAX_CHECKED_BYTES: Final = 256 * 1024


@dataclass(frozen=True, slots=True)
class Inputs:
    """Files with objects, each with the name of its cluster, and what else is known about clusters."""

    files: list[tuple[str, str]] = field(default_factory=list)
    versions: dict[str, str] = field(default_factory=dict)
    """The Kubernetes version of each cluster."""
    summaries: dict[Node, Path] = field(default_factory=dict)
    """Files with the statistics of nodes."""
    missing_objects: dict[tuple[str, str, str], str] = field(default_factory=dict)
    """Why objects cannot be read, by cluster, kind and namespace."""
    unanswered: list[tuple[str, ...]] = field(default_factory=list)
    """Facts for the tally about what is in none of the files, such as ``("unchecked", "Node a", reason)``."""
    kubelet_configs: dict[Node, Any] = field(default_factory=dict)
    unit_nodes: dict[str, list[Any]] = field(default_factory=dict)
    """The Nodes of each unit of a repository, including shared ones."""
    units_of_no_environment: list[Documents] = field(default_factory=list)
    """The units with workloads that get the constraints of several environments at once."""
    rendered_units: list[Documents] = field(default_factory=list)
    """The units of a repository, as they were before their export."""
    injecting_namespaces: dict[tuple[str, str], Any] = field(default_factory=dict)
    """The Namespaces of live clusters that may ask for a sidecar, by cluster and name."""


def inputs(options: argparse.Namespace, folder: Path) -> Inputs:
    """Collect the files, repositories and clusters that the options name; ``folder`` is the place for new files.

    :raises ClusterError: if a cluster cannot be used, or something in it cannot be read.
    :raises ManifestError: if a file that should have the statistics of a node has none.
    """
    collected = Inputs()
    aside = Reader("")  # records the files that are left out
    repository_paths, documents = read_repository(options)
    collected.units_of_no_environment.extend(unit for unit in documents.units if unit.possible_environments)
    rendered = documents if repository_paths else Documents()
    for file in _find_plain_files(options.filename or (), repository_paths, folder, aside):
        collected.files.append((file, ""))
    collected.files.extend(export_units(rendered, folder))
    collected.rendered_units.extend(rendered.summed_units)
    for unit, nodes in zip(rendered.units, nodes_of_units(rendered), strict=True):
        collected.unit_nodes[unit.name] = nodes

    collected.unanswered.extend(unanswered_facts(rendered))
    collected.unanswered.extend(unanswered_facts(aside.documents))
    for unit in (*rendered.units, aside.documents):
        for (kind, namespace), reason in unit.state.missing_objects.items():
            collected.missing_objects[unit.name, kind, namespace] = reason

    for number, context in enumerate(dict.fromkeys(options.context)):
        _download_cluster(options, context, folder / str(number), collected)
    for file in _expand_names(options.nodes or (), folder):
        collected.summaries["", _read_node_name(Path(file))] = Path(file)
    return collected


def _find_plain_files(names: Sequence[str], repository_paths: Sequence[str], folder: Path, aside: Reader) -> list[str]:
    """Return the files of ``-f`` that are audited as they are, each once. ``aside`` records those left out."""
    files: dict[Path, str] = {}
    for name in names:
        path = Path(name)
        is_repository = str(path) in repository_paths
        if path.is_dir() and not is_repository:
            for source in walk(path, _SUFFIXES).unread(names):
                aside.source(source)

        for file in _expand_names([name], folder):
            if is_repository and Path(file).suffix in MANIFEST_SUFFIXES:  # it was read with the units
                continue
            if not path.is_dir():
                label = STANDARD_INPUT if name == "-" else name
                _check_has_objects(file, label, is_alone=len(names) == 1)
            # A file that the user named is never set aside.
            if file == name or not set_aside(Path(file), aside):
                files.setdefault(Path(file).resolve(), file)
    return list(files.values())


def _check_has_objects(file: str, label: str, *, is_alone: bool) -> None:
    """Raise :class:`ManifestError` if a small file that the user named has no objects."""
    try:
        documents = _decode_small_file(file)
    except (OSError, ManifestError):  # the audit itself reports it
        return
    if documents is None:
        return

    has_only_comments = not documents and Path(file).stat().st_size > 0
    if has_only_comments and not is_alone:
        return
    is_decision_log = any(at(document, ("expect",)) is not None for document in documents)
    if is_decision_log:
        return
    if problem := mismatch(documents, (), ANY):
        raise ManifestError(f"{label}: {problem}")


def _decode_small_file(file: str) -> list[Any] | None:
    """Return the documents of a file, or None if it is large or has a list of objects."""
    if Path(file).stat().st_size > _MAX_CHECKED_BYTES:
        return None
    pieces = list(parts(file))
    if any(part.is_list or len(text) > _MAX_CHECKED_BYTES for part, text in pieces):
        return None
    return [document.value for _, text in pieces for document in decode_all(text)]


def _expand_names(names: Iterable[str], folder: Path) -> Iterator[str]:
    """Yield the named files, and those in named folders; standard input and pipes are copied to files."""
    for name in names:
        path = Path(name)
        if name == "-":
            yield _copy_to_file(sys.stdin.buffer, folder / "standard-input")
        elif path.is_dir():
            files = inside(path, _SUFFIXES)
            if len(files) > MAX_FILES:
                raise ManifestError(f"{name}: holds more than {MAX_FILES:,} files")
            yield from map(str, files)
        elif path.exists() and not path.is_file():
            with path.open("rb") as stream:
                yield _copy_to_file(stream, folder / name.replace("/", "-"))
        else:
            yield name


def _copy_to_file(stream: IO[bytes], copy: Path) -> str:
    with copy.open("wb") as target:
        shutil.copyfileobj(stream, target)
    return str(copy)


def _read_node_name(file: Path) -> str:
    """Return the name of the node that statistics are from."""
    files = NodeFiles()
    if name := text_at(files.document(str(file)), "node", "nodeName"):
        return name
    raise ManifestError("; ".join(files.errors) or f"{file}: names no node")


def _download_cluster(options: argparse.Namespace, context: str, folder: Path, collected: Inputs) -> None:
    """Write everything in a cluster that matters to files."""
    from podlaw.cli.connecting import connection_for

    cluster = connection_for(options, context)
    if options.kubernetes or options.before:
        collected.versions[context] = cluster.version()
    else:
        collected.versions[context] = server_version(cluster, common_minors(options.rules or [None]))

    folder.mkdir()
    file = folder / "objects.jsonl"
    with file.open("wb") as stream:
        for page in _fetch_objects(cluster, context, options, collected):
            stream.write(page.strip() + b"\n")
    collected.files.append((str(file), context))

    if _wants_live_nodes(options):
        _download_statistics(cluster, context, folder, collected)


def _wants_live_nodes(options: argparse.Namespace) -> bool:
    """Whether ``--nodes`` was passed without files."""
    return options.nodes is not None and not options.nodes


def _fetch_objects(
    cluster: "Connection", context: str, options: argparse.Namespace, collected: Inputs
) -> Iterator[bytes]:
    """Yield the objects of a cluster as pages of JSON."""
    from podlaw.cli.live import BESIDE, Live, kinds_read
    from podlaw.cluster.resources import AUTOSCALERS, CLASS_RESOURCES, LIMIT_RANGES, NAMED, NODES, QUOTAS
    from podlaw.diagnosis.namespace_sidecars import read_injecting_namespaces

    version = options.kubernetes or collected.versions[context]
    kinds = kinds_read(options.rules or [None], options.before or version, options.after or version)
    read_by_rules = [BESIDE[kind][1] for kind in sorted(kinds)]

    required = [LIMIT_RANGES, QUOTAS, *read_by_rules, *NAMED]
    if _wants_live_nodes(options):
        required.append(NODES)
    for resource in required:
        yield from cluster.all(resource, options.namespace if resource.is_namespaced else "")

    # The audit can go on without the rest: `Live` collects errors instead of raising them.
    for kind, resource in CLASS_RESOURCES.items():
        if resource not in read_by_rules:
            live = Live(cluster)
            yield from (source.data for source in live.all(resource))
            for error in live.errors:
                collected.missing_objects[context, kind, ""] = error

    live = Live(cluster)
    yield from (source.data for source in live.all(AUTOSCALERS, options.namespace))
    for error in live.errors:
        collected.unanswered.append(("unchecked", f"Autoscalers in {context}", error))

    if "Namespace" not in kinds:
        for name, namespace in read_injecting_namespaces(cluster, options.namespace).items():
            collected.injecting_namespaces[context, name] = namespace


def _download_statistics(cluster: "Connection", context: str, folder: Path, collected: Inputs) -> None:
    """Ask all kubelets of a cluster for their statistics and settings; some may not answer."""
    from podlaw.cli.live import Live
    from podlaw.cluster.resources import NODES

    def download(number: int, name: str) -> list[str]:
        """Ask one kubelet, and return the errors about its statistics."""
        live = Live(cluster)
        for summary in live.kubelet(name, "proxy/stats/summary"):
            file = folder / f"{number}.json"
            collected.summaries[context, name] = file
            file.write_bytes(summary.data)
            for settings in Live(cluster).kubelet(name, "proxy/configz"):
                collected.kubelet_configs[context, name] = configuration(decode_file(settings.data, SUMMARY))
        return live.errors

    nodes = chain.from_iterable(page["items"] for page in cluster.pages(NODES))
    names = [text_at(node, "metadata", "name") for node in nodes]
    with ThreadPoolExecutor(_KUBELETS_AT_ONCE) as threads:
        results = threads.map(download, range(len(names)), names)
        failed = {name: errors[0] for name, errors in zip(names, results, strict=True) if errors}

    for name in failed:
        collected.unanswered.append(("unchecked", f"Node {name}", "its kubelet gave no statistics"))
    for name in names:
        if name not in failed and (context, name) not in collected.kubelet_configs:
            reason = "its kubelet gave no settings at /configz, so the defaults are assumed"
            collected.unanswered.append(("unchecked", f"Node {name}", reason))
    if failed:
        first_error = next(iter(failed.values()))
        write_errors([f"{counted(len(failed), 'node')} without statistics: {first_error}"])
