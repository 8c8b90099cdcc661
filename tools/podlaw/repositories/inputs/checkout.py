"""Reads the remotes and the branch of a Git working tree from its files.

Git is not run, because the settings of a repository can make it start programs.
"""

import os
import re
from pathlib import Path
from typing import Final

from podlaw.repositories.inputs.files import Files, real

_REMOTE: Final = re.compile(r'^\[remote "([^"]*)"\][^\[]*?^\s*url\s*=\s*(\S+)', re.MULTILINE)
_AROUND_ADDRESS: Final = re.compile(r"^(\w+://)?([^/]*@)?|:\d+(?=/)|(\.git)?/*$")
"""All of a URL but its host and path: the scheme, the user, the port and a final ``.git``."""


def working_tree(path: Path) -> Path | None:
    """Return the top folder of the Git repository around a path."""
    return next((folder for folder in (path, *path.parents) if os.path.lexists(folder / ".git")), None)


def top_around(file: str) -> Path:
    """Return the top folder of the repository that a file is in; without Git, the current folder."""
    return working_tree(real(file)) or real(".")


def folder_at(top: Path, path: str) -> Path:
    """Return the real path of a folder that a deployer names."""
    return real(top / path.lstrip("/"))


def is_checkout_of(top: Path, url: str, revision: str) -> bool:
    """Whether the working tree at ``top`` counts as a revision of the repository at ``url``.

    Its current branch counts, and so does the default branch, into which that is expected to be merged.
    """
    tree_folder, shared_folder = _git_folders(top)
    default = _read_text(shared_folder / "refs/remotes/origin/HEAD").removeprefix("ref: refs/remotes/origin/")
    current = _read_text(tree_folder / "HEAD").removeprefix("ref: refs/heads/")
    revisions = ("", "HEAD", current, *([default] if default else ["main", "master"]))
    return address(url) == remotes(top).get("origin") and revision.removeprefix("refs/heads/") in revisions


def is_other_repository(top: Path, url: str) -> bool:
    """Whether a working tree has remotes, and a URL is known to be none of them."""
    addresses = remotes(top).values()
    return bool(url and addresses) and "{{" not in url and address(url) not in addresses


def remotes(top: Path) -> dict[str, str]:
    """Return the address of each remote of a working tree, by its name."""
    return {name: address(url) for name, url in _REMOTE.findall(_read_text(_git_folders(top)[1] / "config"))}


def _git_folders(top: Path) -> tuple[Path, Path]:
    """Return Git's folder for one working tree, and the one that all trees of its repository share."""
    # In a linked worktree, `.git` is a file that names the folder. Otherwise both reads give "".
    tree_folder = top / (_read_text(top / ".git").removeprefix("gitdir: ") or ".git")
    return tree_folder, tree_folder / _read_text(tree_folder / "commondir")


def _read_text(file: Path) -> str:
    return Files.data(file).decode(errors="replace").strip()


def address(url: str) -> str:
    """Return the host and path, such as ``github.com/shop/web``, which the URLs for HTTPS and SSH have in common."""
    return _AROUND_ADDRESS.sub("", url.lower()).replace(":", "/")
