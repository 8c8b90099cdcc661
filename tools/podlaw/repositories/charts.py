"""Renders charts with Helm."""

import json
import os
import re
import shutil
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, Final

from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.repositories.capabilities import Capabilities
from podlaw.repositories.chart_versions import is_in_range
from podlaw.repositories.files import Files, real
from podlaw.repositories.programs import RenderError, Runner, installed
from podlaw.repositories.settings import UnitSettings

CHART: Final = "Chart.yaml"
_LOCAL: Final = "file://"
_LOCKS: Final = ("Chart.lock", "requirements.lock")
_COPIED_VALUES: Final = re.compile(r"\bpodlaw-values-([0-9]+)\.yaml")
_FAILS: Final = "`helm template` fails with these values: name others in podlaw.yaml, or exclude it"
_SKIP_SCHEMA: Final = "--skip-schema-validation"


def dependencies(chart: Path, files: Files) -> list[dict[str, Any]]:
    """Return the dependencies that a chart declares."""
    declared = (items_at(files.mapping(chart / name), "dependencies") for name in (CHART, "requirements.yaml"))
    return [entry for entries in declared for entry in entries if isinstance(entry, dict)]


def local_folder(chart: Path, dependency: dict[str, Any], files: Files) -> Path | None:
    """Return the folder that a ``file://`` dependency names, or the only one with the name and version of another."""
    repository, name = str(dependency.get("repository")), str(dependency.get("name"))
    if repository.startswith(_LOCAL):
        return real(chart / repository.removeprefix(_LOCAL))
    if dependency not in _missing(chart, files):
        return None
    locked = [entry for lock in _LOCKS for entry in items_at(files.mapping(chart / lock), "dependencies")]
    wanted = [at(entry, ("version",)) for entry in (dependency, *locked) if text_at(entry, "name") == name]
    folders = [
        folder
        for folder in files.charts(name)
        if all(is_in_range(str(files.mapping(folder / CHART).get("version")), str(text or "")) for text in wanted)
        and all(entry.get("name") != name for entry in dependencies(folder, files))  # it only wraps the real one
    ]
    return folders[0] if len(folders) == 1 else None


def with_local_dependencies(chart: Path, files: Files) -> list[Path]:
    """Return a chart and the charts that it takes from other folders, each after those that it needs."""
    ordered: list[Path] = []
    visited: set[Path] = set()

    def visit(folder: Path | None) -> None:
        if folder is not None and folder not in visited and files.data(folder / CHART):
            visited.add(folder)
            for dependency in dependencies(folder, files):
                visit(local_folder(folder, dependency, files))
            ordered.append(folder)

    visit(chart)
    return ordered or [chart]


def require_inside(paths: Sequence[Path], roots: Sequence[Path]) -> None:
    """Raise :class:`RenderError` if paths, or links below them, leave the roots: a template can print any file."""
    waiting, allowed = list(paths), set(roots)
    for path in waiting:
        if allowed.isdisjoint((path, *path.parents)):
            raise RenderError(
                "reads files outside of the repository, which without Git is the current folder: "
                "run podlaw in a folder above them, or pipe its output to `-f -`"
            )
        targets = {real(entry) for entry in _entries(path) if entry.is_symlink()}
        waiting.extend(targets.difference(waiting))


def _entries(folder: Path) -> Iterator[Path]:
    return (Path(parent, name) for parent, folders, names in os.walk(folder) for name in (*folders, *names))


def template(chart: Path, unit: UnitSettings, cluster: Capabilities, files: Files, runner: Runner) -> bytes:
    """Return what ``helm template`` prints; raise :class:`RenderError`."""
    if (helm := installed("helm")) is None:
        raise RenderError("install helm")
    if _missing(chart, files):
        chart = _completed(chart, helm, files, runner)
    command = [helm, "template", f"--namespace={unit.namespace or 'default'}"]
    if cluster.version:
        command += [f"--kube-version={cluster.version}", f"--api-versions={','.join(cluster.apis)}"]
    for number, name in enumerate(unit.values):  # Helm splits a name at commas, and fetches what looks like a URL
        (runner.folder / f"podlaw-values-{number}.yaml").write_bytes(files.data(real(name)))
        command.append(f"--values=podlaw-values-{number}.yaml")
    if not runner.allow_remote and may_fetch_schema(chart):
        command.append(_SKIP_SCHEMA)
    try:
        output = runner.run([*command, "--", unit.release or "release-name", str(chart)], _FAILS)
    except RenderError as error:
        if _SKIP_SCHEMA in error.detail:
            raise RenderError("install helm 3.16 or newer, or use --allow-remote") from None
        names = {str(number): name for number, name in enumerate(unit.values)}
        detail = _COPIED_VALUES.sub(lambda match: names.get(match[1], match[0]), error.detail)
        raise RenderError(error.reason, detail) from None
    require_served(output, [chart], cluster)
    return output


def require_served(output: bytes, charts: Sequence[Path], cluster: Capabilities) -> None:
    """Raise :class:`RenderError` if a chart may have chosen a removed API version because Helm always offers it."""
    for version in sorted(cluster.removed):
        if re.search(rf"\napiVersion: *.?{version}\b".encode(), output):
            question = re.compile(rf'APIVersions\.Has +"{version}"'.encode())
            if any(question.search(Files.data(file)) for chart in charts for file in _entries(chart)):
                raise RenderError(
                    f"it asks for {version}, which `helm template` offers although no cluster does: "
                    "pipe `helm template --validate` to `-f -`"
                )


def may_fetch_schema(chart: Path) -> bool:
    """Whether Helm may download something to validate the values of a chart."""
    return any(map(_may_refer_to_schema, _entries(chart)))


def _may_refer_to_schema(file: Path) -> bool:
    """Whether a file is, or may contain, a schema of values that refers to another one: Helm would download it."""
    if file.name != "values.schema.json":
        return file.suffix == ".tgz" or (file.is_symlink() and file.is_dir())
    pairs: list[tuple[str, Any]] = []
    try:
        json.loads(Files.data(file), object_pairs_hook=pairs.extend)
    except (ValueError, RecursionError):
        return True
    built_in = ("#", "http://json-schema.org/", "https://json-schema.org/")
    references = ("$ref", "$dynamicRef", "$recursiveRef", "$schema")
    return any(key in references and not str(value).startswith(built_in) for key, value in pairs)


def _missing(chart: Path, files: Files) -> list[dict[str, Any]]:
    """Return the dependencies that are not in the folder ``charts``."""
    present = [files.mapping(file).get("name") for file in chart.glob(f"charts/*/{CHART}")]
    archives = [file.name for file in chart.glob("charts/*.tgz")]
    return [
        entry
        for entry in dependencies(chart, files)
        if entry.get("name") not in present and not any(name.startswith(f"{entry.get('name')}-") for name in archives)
    ]


def _completed(chart: Path, helm: str, files: Files, runner: Runner) -> Path:
    """Return a copy of a chart with its dependencies; the repository stays as it is."""
    copies = {
        folder: runner.folder / "copy" / folder.relative_to("/") for folder in with_local_dependencies(chart, files)
    }
    for folder, copy in copies.items():
        sources = [local_folder(folder, entry, files) for entry in _missing(folder, files)]
        if None in sources and not runner.allow_remote:
            raise RenderError("lacks dependencies: use --allow-remote, or run `helm dependency build`")
        try:
            shutil.copytree(folder, copy, dirs_exist_ok=True, ignore=shutil.ignore_patterns(".git"))
            for number, source in enumerate(() if None in sources else dict.fromkeys(sources)):
                if source in copies and not folder.is_relative_to(source):
                    shutil.copytree(copies[source], copy / "charts" / f"local-{number}")
        except OSError:
            raise RenderError("its dependencies cannot be copied: run `helm dependency build`") from None
        if None in sources:
            _download(copy, helm, files, runner)
    return copies[chart]


def _download(chart: Path, helm: str, files: Files, runner: Runner) -> None:
    """Fetch the locked versions of dependencies, without a change of the user's list of repositories."""
    failure = "its dependencies cannot be fetched: run `helm dependency build`"
    own = ["--repository-config=repositories.yaml", "--repository-cache=cache"]
    for number, url in enumerate(sorted({str(entry.get("repository")) for entry in dependencies(chart, files)})):
        if url.startswith(("http://", "https://")):
            runner.run([helm, "repo", "add", "--force-update", *own, f"repository-{number}", url], failure)
    runner.run([helm, "dependency", "build", *own, str(chart)], failure)
