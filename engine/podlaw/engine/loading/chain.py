"""Merges a chain of folders into one policy: each extends the result of those before it.

``OWN`` is a prefix for the paths of the folder that is being added, which tells its files from those merged before.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from podlaw.engine.loading.extension import OWN, extended
from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.loading.released_copies import Dropping
from podlaw.engine.loading.replacing import SwitchedOff
from podlaw.engine.loading.shadowing import FACTS, Shadows
from podlaw.engine.loading.subpolicy_extension import take_additions
from podlaw.engine.syntax.internal_words import folder_of
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.rule_files import MANIFEST
from podlaw.engine.syntax.yaml_nodes import Node


@dataclass(slots=True)
class Merged:
    """The files of a policy or subpolicy, with all that folders have added so far."""

    files: dict[str, ParsedFile]
    switched_off: tuple[SwitchedOff, ...] = ()
    earlier_facts: dict[str, Node | None] = field(default_factory=dict)
    """For each extended folder, the merged ``facts.yaml`` as it was before the next folder added to it."""
    shadows: list[Shadows] = field(default_factory=list)
    """For each added folder, the names that were renamed because they clash; see ``shadowing.py``."""
    simulates: bool = True
    """Whether folders may change the rules that say what Kubernetes does."""
    dropping: Dropping = Dropping.NONE

    def add(self, added: Mapping[str, ParsedFile], of_subpolicies: Iterable[ParsedFile] = ()) -> None:
        """Add the files of a folder, whose keys begin with ``OWN``."""
        manifest = Reader().mapping(self.files[MANIFEST].node)
        self.earlier_facts[folder_of(manifest.place.file)] = self.files[FACTS].node

        merged, switched_off = extended(
            {**self.files, **added},
            self.shadows,
            simulates=self.simulates,
            of_subpolicies=of_subpolicies,
            dropping=self.dropping,
        )
        self.switched_off += switched_off

        # To the next folder, these files are part of the extended policy, so no key may begin with `OWN` any more.
        depth = len(self.shadows)
        self.files = {}
        for key, file in merged.items():
            new_key = f"{depth}:{key}" if key.startswith(OWN) else key
            self.files[new_key] = file


def add_folder(main: Merged, subpolicies: Mapping[str, Merged], folder: Mapping[str, ParsedFile]) -> None:
    """Add the files of a folder. Each subpolicy takes what refers to it, and the main policy gets the rest."""
    files = main.files | {OWN + path: file for path, file in folder.items()}
    for name, subpolicy in subpolicies.items():
        if additions := take_additions(files, name, subpolicy.files):
            subpolicy.add(additions)

    remaining = {key: file for key, file in files.items() if key.startswith(OWN)}
    of_subpolicies = [file for subpolicy in subpolicies.values() for file in subpolicy.files.values()]
    main.add(remaining, of_subpolicies)
