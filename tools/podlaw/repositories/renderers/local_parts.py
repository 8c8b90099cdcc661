"""Takes out of a build what podlaw cannot get, so that Kustomize builds the rest.

    a kustomization has                 the build gets          and is then
    a generator whose file is missing   an empty file           complete
    a plugin that generates Secrets     no such generator       complete
    any other generator plugin          no such generator       incomplete
    a remote resource or chart          no such entry           incomplete
    a resource that does not exist      no such entry           incomplete, and an error

Remote components and the plugins of transformers stay, because they may change the other objects.
"""

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.files.file_types import UnreadableFile
from podlaw.manifests.json_path import items_at, text_at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.repositories.inputs.files import Files, documents_in, mentions, real
from podlaw.repositories.inputs.programs import RenderError
from podlaw.repositories.renderers.kustomizations import (
    FAILS,
    HAS_REMOTE_CHARTS,
    HAS_REMOTE_RESOURCES,
    INCLUDING_FIELDS,
    NEEDS_PLUGIN,
    Kustomization,
    Kustomizations,
)

_SECRET_KIND: Final = re.compile("sops|secret", re.IGNORECASE)


class LocalPart(NamedTuple):
    """The kustomizations to build, and the files that differ from those of the checkout."""

    kustomizations: Sequence[Kustomization]
    files: Mapping[Path, bytes]
    left_out: RenderError | None = None
    """Why an entry was left out; of several, the worst."""
    is_complete: bool = True
    """Whether no answer can depend on the entries that were left out."""


def find_local_part(written: Sequence[Kustomization], scanner: Kustomizations, *, allow_remote: bool) -> LocalPart:
    """Return what can be built of a kustomization and all that it includes."""
    kept_fields = []
    errors = []
    errors_of_non_secrets = []
    for kustomization in written:
        fields = dict(kustomization.fields)
        for key, entry, error in _list_unavailable(kustomization, scanner, allow_remote=allow_remote):
            fields[key] = [other for other in fields[key] if other is not entry]
            errors.append(error)
            if key != "generators" or not _generates_secrets(kustomization, entry, scanner):
                errors_of_non_secrets.append(error)
        kept_fields.append(fields)

    empty_files = _find_missing_data(written, scanner)
    relevant_errors = errors_of_non_secrets
    lacks_generated_data = empty_files or errors != errors_of_non_secrets
    if lacks_generated_data and any(map(_may_copy_values, written)):  # then the missing data can change a workload
        empty_files, relevant_errors = [], errors
    if not empty_files and not errors:
        return LocalPart(written, files={})

    edited = [
        scanner.with_fields(kustomization, _with_direct_paths(fields, kustomization.file.parent))
        for kustomization, fields in zip(written, kept_fields, strict=True)
    ]
    files = {item.file: encode(item.fields) for item in edited} | dict.fromkeys(empty_files, b"")
    worst_error = max(relevant_errors or errors, key=lambda error: error.is_error, default=None)
    return LocalPart(edited, files, left_out=worst_error, is_complete=not relevant_errors)


def _list_unavailable(
    kustomization: Kustomization, scanner: Kustomizations, *, allow_remote: bool
) -> Iterator[tuple[str, Any, RenderError]]:
    """Yield the key of each entry that Kustomize must not follow, the entry, and the reason."""
    is_local = not kustomization.is_remote and all(map(os.path.exists, kustomization.resources))
    if is_local and not kustomization.has_plugin and not kustomization.charts:
        return  # this saves a scan of each entry
    chart_homes = {"helmglobals": kustomization.fields.get("helmglobals")}
    for key in ("resources", "bases", "generators", "helmcharts"):
        for entry in items_at(kustomization.fields, key):
            alone = scanner.with_fields(kustomization, chart_homes | {key: [entry]})
            if alone.has_plugin:
                yield key, entry, RenderError(NEEDS_PLUGIN)
            elif alone.is_remote and not allow_remote:
                yield key, entry, RenderError(HAS_REMOTE_RESOURCES)
            elif not all(map(os.path.isdir, alone.charts)) and not allow_remote:
                yield key, entry, RenderError(HAS_REMOTE_CHARTS)
            elif not all(map(os.path.exists, alone.resources)) and not kustomization.is_template:
                detail = f"{os.path.relpath(kustomization.file)} names {entry!s:.100}, which does not exist"
                yield key, entry, RenderError(FAILS, detail, is_error=True)


def _generates_secrets(kustomization: Kustomization, generator: Any, scanner: Kustomizations) -> bool:
    """Whether a plugin has a kind such as ``ksops``, and its encrypted files show no kind that podlaw evaluates."""
    path_or_text = str(generator)
    config = Files.data(kustomization.file.parent / path_or_text) or path_or_text.encode(errors="replace")
    kinds = [text_at(document.value, "kind") for document in documents_in(config)]
    if not kinds or not all(map(_SECRET_KIND.search, kinds)):
        return False
    encrypted_files = scanner.with_fields(kustomization, {"generators": [generator]}).other_files
    return not any(UnreadableFile(Files.data(file), shipped_kinds()).has_known_kind for file in encrypted_files)


def _may_copy_values(kustomization: Kustomization) -> bool:
    """Whether a value of a generated ConfigMap or Secret may end up in another object."""
    files = (kustomization.file, *kustomization.other_files, *kustomization.resources)
    has_transformer = any(mentions(file, ["ReplacementTransformer"]) for file in files)
    return has_transformer or any(map(kustomization.fields.get, ("replacements", "vars")))


def _find_missing_data(kustomizations: Sequence[Kustomization], scanner: Kustomizations) -> list[Path]:
    """Return the files of generators that do not exist, as a rule because they are kept out of Git."""
    data_files = []
    for kustomization in kustomizations:
        generators = {key: kustomization.fields.get(key) for key in ("configmapgenerator", "secretgenerator")}
        data_files += scanner.with_fields(kustomization, generators).other_files
    return [file for file in data_files if not os.path.lexists(file)]


def _with_direct_paths(fields: dict[str, Any], folder: Path) -> dict[str, Any]:
    """Return the fields with paths that have no links or detours, which would lead back to the unedited files."""

    def shorten(entry: Any) -> Any:
        if not isinstance(entry, str) or entry.startswith("/"):  # Kustomize includes no folder by an absolute path
            return entry
        path = real(folder / os.path.normpath(entry))
        return f"./{os.path.relpath(path, folder)}" if os.path.lexists(path) else entry

    return fields | {key: list(map(shorten, entries)) for key in INCLUDING_FIELDS if (entries := items_at(fields, key))}
