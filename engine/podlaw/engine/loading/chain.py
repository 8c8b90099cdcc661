"""Merges a chain of folders into one policy: each extends the result of those before it."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from podlaw.engine.loading.extension import OWN, extended
from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.loading.replacing import SwitchedOff
from podlaw.engine.loading.shadowing import FACTS, Shadows
from podlaw.engine.loading.subpolicy_extension import take_additions
from podlaw.engine.syntax.internal_words import folder_of
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.rule_files import MANIFEST
from podlaw.engine.syntax.yaml_nodes import Node


@dataclass(slots=True)
class Merged:
    """The files of a policy or subpolicy, with all that folders have added so far.

    ``earlier_facts`` has, for each extended folder, the facts that its rules know. ``shadows`` are the qualified names
    of each added folder.
    """

    files: dict[str, ParsedFile]
    switched_off: tuple[SwitchedOff, ...] = ()
    earlier_facts: dict[str, Node | None] = field(default_factory=dict)
    shadows: list[Shadows] = field(default_factory=list)
    simulates: bool = True

    def add(self, own: Mapping[str, ParsedFile], of_subpolicies: Iterable[ParsedFile] = ()) -> None:
        """Add the files of a folder, whose keys begin with ``OWN``."""
        manifest = Reader().mapping(self.files[MANIFEST].node)
        self.earlier_facts[folder_of(manifest.place.file)] = self.files[FACTS].node
        merged, off = extended(
            {**self.files, **own}, self.shadows, simulates=self.simulates, of_subpolicies=of_subpolicies
        )
        self.switched_off += off
        # To the next folder, these files are part of the extended policy.
        self.files = {f"{len(self.shadows)}:{key}" if key.startswith(OWN) else key: one for key, one in merged.items()}


def add_folder(main: Merged, parts: Mapping[str, Merged], folder: Mapping[str, ParsedFile]) -> None:
    """Add the files of a folder, by their paths, to the policy and to the subpolicies that they refer to."""
    files = main.files | {OWN + path: file for path, file in folder.items()}
    for name, part in parts.items():
        if additions := take_additions(files, name, part.files):
            part.add(additions)
    of_parts = [file for part in parts.values() for file in part.files.values()]
    main.add({key: file for key, file in files.items() if key.startswith(OWN)}, of_parts)
