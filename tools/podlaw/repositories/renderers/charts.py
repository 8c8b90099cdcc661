"""Renders charts with Helm."""

import json
import re
import shutil
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Final

from podlaw.engine.values import versions
from podlaw.manifests.json_path import items_at, text_at
from podlaw.repositories.inputs.files import Files, is_within, real
from podlaw.repositories.inputs.programs import RenderError, Runner, installed
from podlaw.repositories.inputs.settings import UnitSettings
from podlaw.repositories.renderers.capabilities import Capabilities

CHART: Final = "Chart.yaml"
_FILE_SCHEME: Final = "file://"
_LOCK_FILES: Final = ("Chart.lock", "requirements.lock")
_COPIED_VALUES: Final = re.compile(r"\bpodlaw-values-([0-9]+)\.yaml")
_FAILS: Final = "`helm template` fails with these values: name others in podlaw.yaml, or exclude it"
_SKIP_SCHEMA: Final = "--skip-schema-validation"
_RELEASE: Final = re.compile(r"v?([0-9]{1,18}\.[0-9]{1,18}\.[0-9]{1,18})")
_BOUND: Final = re.compile(r"(>=|<=|!=|[<>=^~]?)v?((?:[0-9]{1,18}\.?){0,3})(?:[xX*]\.?)*(?:-0)?")


def dependencies(chart: Path, files: Files) -> list[dict[str, Any]]:
    """Return the dependencies that a chart declares."""
    declared = (items_at(files.mapping(chart / name), "dependencies") for name in (CHART, "requirements.yaml"))
    return [entry for entries in declared for entry in entries if isinstance(entry, dict)]


def is_subchart(chart: Path) -> bool:
    """Whether a chart lies in the folder ``charts`` of another."""
    return chart.parent.name == "charts" and (chart.parent.parent / CHART).is_file()


def local_folder(chart: Path, dependency: dict[str, Any], files: Files) -> Path | None:
    """Return the folder elsewhere in the repository that a dependency comes from, if there is one."""
    repository = str(dependency.get("repository"))
    if repository.startswith(_FILE_SCHEME):
        return real(chart / repository.removeprefix(_FILE_SCHEME))
    if dependency not in _missing_dependencies(chart, files):
        return None

    # A missing dependency is taken from the repository if exactly one chart has its name and an allowed version.
    name = str(dependency.get("name"))
    locked = [entry for lock in _LOCK_FILES for entry in items_at(files.mapping(chart / lock), "dependencies")]
    entries = [entry for entry in (dependency, *locked) if text_at(entry, "name") == name]
    ranges = [str(entry.get("version") or "") for entry in entries]
    candidates = [folder for folder in files.charts(name) if _can_stand_in(folder, name, ranges, files)]
    return candidates[0] if len(candidates) == 1 else None


def _can_stand_in(chart: Path, name: str, ranges: Sequence[str], files: Files) -> bool:
    version = str(files.mapping(chart / CHART).get("version"))
    if not all(is_in_range(version, allowed) for allowed in ranges):
        return False
    # A chart that depends on its own name only wraps the real one.
    return all(entry.get("name") != name for entry in dependencies(chart, files))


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
    allowed = set(roots)
    waiting = list(paths)
    for path in waiting:  # the list grows by the targets of links
        if not is_within(path, allowed):
            raise RenderError(
                "reads files outside of the repository, which without Git is the current folder: "
                "run podlaw in a folder above them, or pipe its output to `-f -`"
            )
        targets = {real(entry) for entry in path.rglob("*") if entry.is_symlink()}
        waiting.extend(targets.difference(waiting))


def render_chart(chart: Path, settings: UnitSettings, cluster: Capabilities, files: Files, runner: Runner) -> bytes:
    """Return what ``helm template`` prints; raise :class:`RenderError`."""
    helm = installed("helm")
    if helm is None:
        raise RenderError("install helm, or use --no-render", is_error=True)
    replaces_defaults = settings.inline is not None and settings.inline.replaces_defaults and settings.values
    if replaces_defaults or _missing_dependencies(chart, files):
        chart = _copy_with_dependencies(chart, helm, files, runner)
    if replaces_defaults:
        (chart / "values.yaml").unlink(missing_ok=True)

    command = [helm, "template", f"--namespace={settings.namespace or 'default'}"]
    command += [f"--kube-version={cluster.version}", f"--api-versions={','.join(cluster.apis)}"]
    # Helm splits the name of a values file at commas, and fetches what looks like a URL, so it gets copies.
    values = [(name, files.data(real(name))) for name in settings.values]
    if settings.inline:
        values.append(("the inline values", settings.inline.text.encode(errors="replace")))
        command += settings.inline.options
    for number, (_, data) in enumerate(values):
        copy = runner.folder / f"podlaw-values-{number}.yaml"
        copy.write_bytes(data)
        command.append(f"--values={copy.name}")
    if not runner.allow_remote and may_fetch_schema(chart):
        command.append(_SKIP_SCHEMA)

    try:
        output = runner.run([*command, "--", settings.release or "release-name", str(chart)], _FAILS)
    except RenderError as error:
        raise _explain_failure(error, [name for name, _ in values]) from None
    require_served(output, [chart], cluster)
    return output


def _explain_failure(error: RenderError, values: Sequence[str]) -> RenderError:
    """Return an error of Helm in the user's terms, without the option and the copies that podlaw has added."""
    if _SKIP_SCHEMA in error.detail:
        return RenderError("install helm 3.16 or newer, or use --allow-remote", is_error=True)
    originals = {str(number): name for number, name in enumerate(values)}
    detail = _COPIED_VALUES.sub(lambda match: originals.get(match[1], match[0]), error.detail)
    return RenderError(error.reason, detail, is_error=error.is_error)


def require_served(output: bytes, charts: Sequence[Path], cluster: Capabilities) -> None:
    """Raise :class:`RenderError` if a chart may have chosen a removed API version because Helm always offers it."""
    for version in sorted(cluster.removed):
        if not re.search(rf"\napiVersion: *.?{version}\b".encode(), output):
            continue
        api_check = re.compile(rf'APIVersions\.Has +"{version}"'.encode())
        if any(api_check.search(Files.data(file)) for chart in charts for file in chart.rglob("*")):
            raise RenderError(
                f"it asks for {version}, which `helm template` offers although no cluster does: "
                "pipe `helm template --validate` to `-f -`"
            )


def may_fetch_schema(chart: Path) -> bool:
    """Whether Helm may download something to validate the values of a chart."""
    return any(map(_may_refer_to_schema, chart.rglob("*")))


def _may_refer_to_schema(file: Path) -> bool:
    """Whether a file is, or may contain, a schema of values that refers to another one: Helm would download it."""
    if file.name != "values.schema.json":
        # Archives and linked folders are not searched, so they may hold anything.
        return file.suffix == ".tgz" or (file.is_symlink() and file.is_dir())

    pairs: list[tuple[str, Any]] = []  # the keys and values at any depth
    try:
        json.loads(Files.data(file), object_pairs_hook=pairs.extend)
    except ValueError, RecursionError:
        return True

    built_in = ("#", "http://json-schema.org/", "https://json-schema.org/")
    references = ("$ref", "$dynamicRef", "$recursiveRef", "$schema")
    return any(key in references and not str(value).startswith(built_in) for key, value in pairs)


def _missing_dependencies(chart: Path, files: Files) -> list[dict[str, Any]]:
    """Return the dependencies that are not in the folder ``charts``."""
    unpacked = [files.mapping(file).get("name") for file in chart.glob(f"charts/*/{CHART}")]
    archives = [file.name for file in chart.glob("charts/*.tgz")]

    def is_present(name: Any) -> bool:
        return name in unpacked or any(archive.startswith(f"{name}-") for archive in archives)

    return [entry for entry in dependencies(chart, files) if not is_present(entry.get("name"))]


def _copy_with_dependencies(chart: Path, helm: str, files: Files, runner: Runner) -> Path:
    """Return a complete copy of a chart; the repository stays as it is."""
    # The copies keep their relative paths, so that `file://` dependencies still lead to them.
    root = runner.folder / "copy"
    copies = {folder: root / folder.relative_to("/") for folder in with_local_dependencies(chart, files)}

    for folder, copy in copies.items():
        local_folders = [local_folder(folder, entry, files) for entry in _missing_dependencies(folder, files)]
        if None not in local_folders:  # the repository has all that is missing
            _copy_chart(folder, local_folders, copies)
        elif runner.allow_remote:
            _copy_chart(folder, [], copies)
            _download_dependencies(copy, helm, files, runner)
        else:
            raise RenderError("lacks dependencies: use --allow-remote, or run `helm dependency build`")
    return copies[chart]


def _copy_chart(chart: Path, subcharts: Sequence[Path | None], copies: dict[Path, Path]) -> None:
    """Copy a chart, and put the copies of its subcharts, which are already complete, into its folder ``charts``."""
    try:
        shutil.copytree(chart, copies[chart], dirs_exist_ok=True, ignore=shutil.ignore_patterns(".git"))
        for number, subchart in enumerate(dict.fromkeys(subcharts)):
            if subchart in copies and not chart.is_relative_to(subchart):  # a folder cannot be copied into itself
                shutil.copytree(copies[subchart], copies[chart] / "charts" / f"local-{number}")
    except OSError:
        raise RenderError("its dependencies cannot be copied: run `helm dependency build`") from None


def _download_dependencies(chart: Path, helm: str, files: Files, runner: Runner) -> None:
    """Fetch the locked versions of dependencies, without a change of the user's list of repositories."""
    failure = "its dependencies cannot be fetched: run `helm dependency build`"
    private_config = ["--repository-config=repositories.yaml", "--repository-cache=cache"]

    urls = {str(entry.get("repository")) for entry in dependencies(chart, files)}
    for number, url in enumerate(sorted(urls)):
        if url.startswith(("http://", "https://")):
            runner.run([helm, "repo", "add", "--force-update", *private_config, f"repository-{number}", url], failure)
    runner.run([helm, "dependency", "build", *private_config, str(chart)], failure)


def is_in_range(version: str, allowed: str) -> bool:
    """Whether a version is in a range, as in Helm. A pre-release, or another syntax, only matches the same text."""
    release = _RELEASE.fullmatch(version)
    if version == allowed or release is None:
        return version == allowed
    ranges = re.sub(r"(\S+) - ", r">=\1 <=", allowed).split("||")
    return any(versions.is_in_range(release[1], bounds.strip() or "*", _BOUND) for bounds in ranges)
