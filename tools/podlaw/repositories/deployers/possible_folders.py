"""Finds the folders that an ApplicationSet may deploy, if podlaw cannot run all its generators.

A matrix of the list ``[{app: web}]`` and of all clusters turns the path ``apps/{{app}}/{{name}}`` into ``apps/web/*``.
The matching folders are never checked as deployed. They only count as possibly leaving the namespace ``default``.
"""

import re
from collections import ChainMap
from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase
from itertools import islice, product
from pathlib import Path, PurePosixPath
from typing import Any, Final

from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.deployers.generators import path_parameters, run_generator
from podlaw.repositories.deployers.gitops import DeployedFolder
from podlaw.repositories.deployers.targets import template_targets

_EXPRESSION: Final = re.compile(r"\{\{[^{}]*\}\}")
_MAX_COMBINATIONS: Final = 1000


class PossibleFolders:
    """Matches an ApplicationSet against the paths that were read from the repository at ``top``."""

    def __init__(self, application_set: Subject, top: Path, paths: Iterable[Path]) -> None:
        self._application_set = application_set
        self._spec = application_set.value.get("spec")
        self._top = top
        relative = [path.relative_to(top) for path in paths if path.is_relative_to(top)]
        candidates = {above for path in relative for above in (path, *path.parents)}
        self._folders = sorted(path for path in candidates if (top / path).is_dir())

    def list_targets(self) -> Iterator[DeployedFolder]:
        """Yield the template once for each folder that its path can stand for."""
        for generator in items_at(self._spec, "generators"):
            for parameters in self._list_parameters(generator):
                for target in template_targets(self._application_set, parameters):
                    pattern = _EXPRESSION.sub("*", target.path)
                    if pattern.strip("*./"):  # otherwise, nothing points to any folder
                        yield from (target._replace(path=path) for path in self._match(pattern))

    def _list_parameters(self, generator: Any) -> list[dict[str, Any]]:
        """Return the known parameters of each Application."""
        # A merge only adds parameters to the Applications of its first generator.
        if parts := items_at(generator, "matrix", "generators") or items_at(generator, "merge", "generators")[:1]:
            combinations = islice(product(*map(self._list_parameters, parts)), _MAX_COMBINATIONS)
            return [dict(ChainMap(*combination)) for combination in combinations]

        included = (entry for entry in items_at(generator, "git", "files") if not at(entry, ("exclude",)))
        known = [path_parameters(path) for entry in included for path in self._find_holders(text_at(entry, "path"))]

        is_go_template = at(self._spec, ("goTemplate",)) is True
        elements = run_generator(generator, lambda _url, _ref, path: self._match(path), is_go_template=is_go_template)
        known += [item.parameters for item in elements if item.is_selected and isinstance(item.parameters, dict)]
        return known if known or elements else [{}]

    def _match(self, pattern: str) -> list[str]:
        names = PurePosixPath(pattern).parts
        equally_deep = (folder for folder in self._folders if len(folder.parts) == len(names))
        return [str(folder) for folder in equally_deep if all(map(fnmatchcase, folder.parts, names, strict=False))]

    def _find_holders(self, pattern: str) -> Iterator[str]:
        """Yield the folders with a file that matches. As in ``git ls-files``, ``*`` also matches slashes."""
        for folder in self._folders:
            if any(fnmatchcase(str(folder / file.name), pattern) for file in (self._top / folder).glob("*")):
                yield str(folder)
