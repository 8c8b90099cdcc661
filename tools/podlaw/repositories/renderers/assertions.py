"""Recognizes what nobody deploys: the partial objects that tests wait for, and the data that they compare with."""

import re
from collections.abc import Iterator, Sequence
from glob import glob
from pathlib import Path
from typing import Any, Final

from podlaw.manifests.json_path import leaves, text_at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.units.subjects import CLAIM, POD, Source
from podlaw.repositories.inputs.files import documents_in, real

_ASSERTION_NAME: Final = re.compile(r"[0-9]+-(assert|errors?)\b.*")
"""How the test tools KUTTL and Chainsaw name a file with an assertion."""
_TEST_API_GROUPS: Final = (b"chainsaw.kyverno.io/", b"kuttl.dev/")
_STATUS: Final = re.compile(rb"^status:", re.MULTILINE)
_ASSERTING_OPERATIONS: Final = ("assert", "error")
_TEST_DATA: Final = re.compile(
    r"(^|/)(testdata|__snapshots?__|[.]\w+-tests?|(tests?|e2e)/(.*/)?(fixtures?|golden|expected|snapshots?))/"
)


def is_test_data(file: Path, folder: Path) -> bool:
    """Whether the path from a named folder to a file leads through a folder for the data of tests."""
    return bool(_TEST_DATA.search(file.relative_to(folder).as_posix()))


def assertions_among(sources: Sequence[Source]) -> set[str]:
    """Return the labels of the assertions among the files that were found in folders."""
    asserted = _asserted_by_tests(sources) | _asserted_by_name(sources)
    found = (source for source in sources if source.is_discovered)
    return {item.label for item in found if _has_only_status(item) or (asserted and real(item.label) in asserted)}


def _asserted_by_tests(sources: Sequence[Source]) -> set[Path]:
    """Return the files that the steps of tests wait for, and that none applies."""
    asserted: set[Path] = set()
    applied: set[Path] = set()
    tests = (source for source in sources if any(group in source.data for group in _TEST_API_GROUPS))
    for test in tests:
        documents = [document.value for document in documents_in(test.data)]
        for operation, pattern in _named_files(documents):
            files = _match_files(Path(test.label).parent, pattern)
            if operation in _ASSERTING_OPERATIONS:
                asserted |= files
            else:
                applied |= files
    return asserted - applied


def _match_files(folder: Path, pattern: str) -> set[Path]:
    if "\0" in pattern:
        return set()
    return {real(folder / file) for file in glob(pattern, root_dir=folder)}  # noqa: PTH207 - it accepts any pattern


def _asserted_by_name(sources: Sequence[Source]) -> set[Path]:
    """Return the files such as ``01-assert.yaml``, and those such as ``02-errors.yaml`` beside them."""
    operations = {}
    for source in sources:
        path = Path(source.label)
        if match := _ASSERTION_NAME.match(path.name):
            operations[path] = match[1]

    # Without an assert file beside it, `20-error-pages.yaml` is an ordinary manifest.
    test_folders = {path.parent for path, operation in operations.items() if operation == "assert"}
    return {real(path) for path in operations if path.parent in test_folders}


def _named_files(documents: list[Any]) -> Iterator[tuple[str, str]]:
    """Yield an operation and a file for each file that a test may name, as in ``assert: {file: ready.yaml}``."""
    for (*above, last), name in leaves(documents):
        is_list_item = isinstance(last, int)
        if isinstance(name, str) and (is_list_item or last == "file"):
            keys = [step for step in above if isinstance(step, str)]
            yield keys[-1] if keys else "", name


def _has_only_status(source: Source) -> bool:
    """Whether a file has a workload or claim with a status but no spec, which cannot be applied."""
    # Counting the keys spares most files the decoding.
    if not _STATUS.search(source.data) or source.data.count(b"\nstatus:") <= source.data.count(b"\nspec:"):
        return False

    for document in documents_in(source.data):
        value = document.value
        if isinstance(value, dict) and value.get("status") and "spec" not in value:
            kind = shipped_kinds().find(text_at(value, "kind"), value)
            if kind and (kind.is_workload or kind.name in (POD, CLAIM)):
                return True
    return False
