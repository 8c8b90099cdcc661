"""Collects what tells whether a file is written by hand, generated, released, or a copy of someone else's chart."""

import os
import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.fixing.files import WritableFiles
from podlaw.manifests.decoder import text_of
from podlaw.manifests.documents import FILE
from podlaw.manifests.file_types import TEMPLATE_SUFFIXES
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.repositories.charts import CHART, dependencies
from podlaw.repositories.checkout import address, remotes, working_tree
from podlaw.repositories.files import Files, real
from podlaw.repositories.kustomizations import Kustomizations

_HEADER: Final = re.compile(r"(?:(?:---|#.*+|[ \t]*+)\r?\n){0,30}")
_BY_HAND: Final = re.compile(r"^[ \t]*#|\{\{", re.MULTILINE)


class Copy(NamedTuple):
    """A chart that was fetched: its repository, and the place for its values in what uses it."""

    upstream: str
    home: str


def file_facts(file: Path, files: WritableFiles) -> dict[str, Any]:
    """Return a file as the rules read it."""
    text, top = text_of(files.original(file), FILE), files.top(file)
    header, copy = _HEADER.match(text), copy_around(file, files)
    tree = working_tree(top) or (real(".") if top.is_relative_to(real(".")) else top)
    folders = [folder for folder in file.parents if folder.is_relative_to(tree)]
    charts = [folder for folder in folders if (folder / CHART).is_file()]
    return {
        "name": files.label(file),
        "inInput": file.relative_to(tree).as_posix(),
        "header": header[0] if header else "",
        "hasComments": bool(charts or _BY_HAND.search(text)),
        "hasTemplate": any(os.path.isfile(f"{file}{suffix}") for suffix in TEMPLATE_SUFFIXES),  # noqa: PTH113
        "attributes": [name for folder in folders for name in _attributes(folder, file)],
        "above": [name for folder in folders for name in _names(folder)],
        "upstream": copy.upstream if copy else "",
        "release": next(filter(None, map(_release, charts)), ""),
        "chartSources": next(filter(None, map(_sources, charts)), []),
        "remotes": list(remotes(tree).values()),
        **(_chart_facts(file, charts[0]) if charts else {"objects": list(_marks(file))}),
    }


def _chart_facts(file: Path, folder: Path) -> dict[str, Any]:
    return {
        "inChart": file.relative_to(folder).as_posix(),
        "chartFiles": _names(folder),
        "chartFields": [str(key) for key, value in Files().mapping(folder / CHART).items() if value],
    }


def _names(folder: Path) -> list[str]:
    return sorted(entry.name for entry in folder.iterdir()) if os.access(folder, os.R_OK) else []


def _sources(folder: Path) -> list[str]:
    """Return the addresses that a chart names as its sources and its home."""
    chart = Files().mapping(folder / CHART)
    return [address(url) for url in (*items_at(chart, "sources"), chart.get("home")) if isinstance(url, str)]


def _marks(file: Path) -> Iterator[dict[str, Any]]:
    """Yield the kind and the labels of each object."""
    for value in (document.value for document in Files().documents(file)):
        labels = at(value, ("metadata", "labels"))
        pairs = labels.items() if isinstance(labels, dict) else ()
        yield {"kind": text_at(value, "kind"), "labels": [f"{key}={text}" for key, text in pairs]}


def _release(folder: Path) -> str:
    """Return the version of the chart in a folder, if it is packaged or kept in a folder of that version; else ""."""
    chart = Files().mapping(folder / CHART)
    name, version = text_at(chart, "name"), str(chart.get("version") or "")
    number = version.removeprefix("v")
    places = folder, folder.parent
    is_packaged = any(os.path.isfile(place / f"{name}-{version}.tgz") for place in places)  # noqa: PTH113
    is_kept = any(place.name.removeprefix(f"{name}-").removeprefix("v") == number for place in places)
    return version if is_packaged or is_kept else ""


def _attributes(folder: Path, file: Path) -> Iterator[str]:
    """Yield the attributes that the .gitattributes of a folder sets for a file."""
    for line in Files.data(folder / ".gitattributes").decode(errors="replace").splitlines():
        pattern, *names = line.split() or [""]
        path = file.relative_to(folder).as_posix() if "/" in pattern else file.name
        if any(fnmatchcase(path, form.lstrip("/")) for form in (pattern, pattern.replace("**/", ""))):
            yield from (name.removesuffix("=true") for name in names)


def copy_around(file: Path, files: WritableFiles) -> Copy | None:
    """Return the outermost chart around a file that a parent chart or a kustomization takes from a repository."""
    read = Files()
    kustomizations = Kustomizations(read)
    for chart in (folder for folder in reversed(file.parents) if read.data(folder / CHART)):
        name, parent = text_at(read.mapping(chart / CHART), "name"), chart.parent.parent
        for entry in dependencies(parent, read) if chart.parent.name == "charts" else ():
            upstream = text_at(entry, "repository")
            if entry.get("name") == name and upstream and not upstream.startswith("file:"):
                key = text_at(entry, "alias") or name
                return Copy(upstream, f"{files.label(parent / 'values.yaml')}, under `{key}`")
        for user in filter(None, map(kustomizations.at, chart.parents)):
            for folder, settings in zip(user.charts, user.chart_settings, strict=True):
                if folder == chart and settings.get("repo"):
                    return Copy(str(settings["repo"]), f"`valuesInline` of {files.label(user.file)}")
    return None
