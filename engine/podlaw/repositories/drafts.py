"""Changes of a repository that are not saved yet."""

from collections.abc import Hashable, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from podlaw.manifests.subjects import Source
from podlaw.repositories.programs import RenderError

Edited = frozenset[tuple[Path, bytes]]


@dataclass(frozen=True, slots=True)
class Draft:
    """New contents by the real paths of their files, and a folder for copies with them; None once they are saved.

    All drafts of one input share the rest: the ``renderings``, by job and by the changes that it saw, and the paths
    that each ``unrendered`` folder reads.
    """

    folder: Path | None
    files: Mapping[Path, bytes] = field(default_factory=dict)
    renderings: dict[tuple[Hashable, Edited], list[Source] | RenderError] = field(default_factory=dict)
    unrendered: dict[Path, set[Path]] = field(default_factory=dict)

    @property
    def saved(self) -> "Draft":
        """The same once its files are written; what they affect is rendered again."""
        return Draft(None, self.files, {key: result for key, result in self.renderings.items() if not key[1]})

    def source(self, source: Source) -> Source:
        """Return a file with its new content; a rendered object stays as it is."""
        if self.folder is None or not self.files or source.origin or not source.data:
            return source
        return source._replace(data=self.files.get(Path(source.label).resolve(), source.data))
