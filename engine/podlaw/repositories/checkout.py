"""What a Git working tree is a copy of. Git is not run: the settings of a repository can make it start programs."""

import os
import re
from pathlib import Path
from typing import Final

from podlaw.repositories.files import Files

_URL: Final = re.compile(r'^\[remote "origin"\][^\[]*?^\s*url\s*=\s*(\S+)', re.MULTILINE)
_AROUND_ADDRESS: Final = re.compile(r"^(\w+://)?([^/]*@)?|:\d+(?=/)|(\.git)?/*$")


def working_tree(path: Path) -> Path | None:
    """Return the top folder of the Git repository around a path."""
    return next((folder for folder in (path, *path.parents) if os.path.lexists(folder / ".git")), None)


def is_checkout_of(top: Path, url: str, revision: str) -> bool:
    """Whether a working tree stands for a revision of a repository: its own, or the default branch that it joins."""
    own = top / (_text(top / ".git").removeprefix("gitdir: ") or ".git")
    common = own / _text(own / "commondir")
    default = _text(common / "refs/remotes/origin/HEAD").removeprefix("ref: refs/remotes/origin/")
    current = _text(own / "HEAD").removeprefix("ref: refs/heads/")
    revisions = ("", "HEAD", current, *([default] if default else ["main", "master"]))
    origins = map(_address, _URL.findall(_text(common / "config")))
    return _address(url) in origins and revision.removeprefix("refs/heads/") in revisions


def _text(file: Path) -> str:
    return Files.data(file).decode(errors="replace").strip()


def _address(url: str) -> str:
    """Return the host and path, which the URLs for HTTPS and SSH have in common."""
    return _AROUND_ADDRESS.sub("", url.lower()).replace(":", "/")
