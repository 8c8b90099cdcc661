"""Merges a chain of folders into one policy: each extends the result of those before it."""

from collections.abc import Collection

from podlaw.engine.loading.declarations import FACTS
from podlaw.engine.loading.extension import Merged, extend
from podlaw.engine.loading.parsed_files import Files
from podlaw.engine.loading.released_copies import Dropping
from podlaw.engine.loading.subpolicy_extension import split_folder
from podlaw.engine.syntax.rule_files import MANIFEST


def merge_chain(folders: list[Files], dropping: Dropping, *, simulates: bool) -> tuple[Merged, dict[str, Merged]]:
    """Return the main policy and the subpolicies. The first folder is the root, which alone can have subpolicies."""
    root, *extensions = folders
    subpolicies = {name: Merged.of_root(_select_subfolder(root, name), dropping) for name in _find_subpolicies(root)}
    subfolders = tuple(f"{name}/" for name in subpolicies)
    main_files = {path: file for path, file in root.items() if not path.startswith(subfolders)}
    main = Merged.of_root(main_files, dropping, simulates=simulates)

    for folder in extensions:
        # Each subpolicy takes what refers to it, and the main policy gets the rest.
        remaining = folder
        for name, subpolicy in subpolicies.items():
            additions, remaining = split_folder(remaining, main.files, name, subpolicy.files)
            if additions:
                subpolicies[name] = extend(subpolicy, additions)
        subpolicy_files = [file for subpolicy in subpolicies.values() for file in subpolicy.files.values()]
        main = extend(main, remaining, subpolicy_files)
    return main, subpolicies


def path_in_chain(path: str, depth: int) -> str:
    """Return the name of a file in the digest of a chain. A prefix tells equal paths of different folders apart."""
    return "/" * depth + path


def _find_subpolicies(paths: Collection[str]) -> list[str]:
    subfolders = {path.partition("/")[0] for path in paths if "/" in path}
    return [name for name in sorted(subfolders) if f"{name}/{MANIFEST}" in paths and f"{name}/{FACTS}" in paths]


def _select_subfolder(files: Files, subfolder: str) -> Files:
    """Return the files of a subfolder, by their paths within it."""
    prefix = f"{subfolder}/"
    return {path.removeprefix(prefix): file for path, file in files.items() if path.startswith(prefix)}
