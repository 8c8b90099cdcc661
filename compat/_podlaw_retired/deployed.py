"""The function of ``podlaw.repositories.deployed`` that is now a method of ``Deployed``."""

from pathlib import Path

from podlaw.manifests.subjects import Subject
from podlaw.repositories.delivery.deployed import Deployed


def top_folder(deployer: Subject) -> Path:
    """Return the top folder of the repository that a deployer is in."""
    return Deployed(units=(), contents=()).top_folder(deployer)
