"""Measures the CPU time that ``podlaw lsp`` needs for a keystroke, beside ``podlaw rules check`` of the same folder.

python -m bench.editor
"""

import asyncio
import os
import shutil
import sys
import tempfile
from pathlib import Path

from lsprotocol import types
from pygls.lsp.client import LanguageClient

from bench.processes import cpu_seconds, run
from bench.workloads import ROOT

ROUNDS = 3
PODLAW = sys.executable, "-m", "podlaw"
TYPED = 'startsWith(pod.name, "a") and '
"""Typed at the start of a condition, one character after the other; most of its beginnings are errors."""


async def keystroke(file: Path) -> float:
    """Return the mean CPU time of the server from a change of a file to its diagnostics."""
    client, shown = LanguageClient("bench", "1"), asyncio.Queue[int]()
    before, when, after = file.read_text("utf-8").partition("  when: ")

    @client.feature(types.TEXT_DOCUMENT_PUBLISH_DIAGNOSTICS)
    def note(params: types.PublishDiagnosticsParams) -> None:
        if params.uri == file.as_uri():
            shown.put_nowait(len(params.diagnostics))

    await client.start_io(*PODLAW, "lsp")
    await client.initialize_async(types.InitializeParams(types.ClientCapabilities()))
    item = types.TextDocumentItem(file.as_uri(), "yaml", 0, f"{before}{when}? {after}")  # so that no examples run
    client.text_document_did_open(types.DidOpenTextDocumentParams(item))
    await shown.get()
    process = client._server.pid  # noqa: SLF001 - pygls does not tell it
    start, counts = cpu_seconds(process), []
    for length in range(1, len(TYPED) + 1):
        change = types.TextDocumentContentChangeWholeDocument(before + when + TYPED[:length] + after)
        document = types.VersionedTextDocumentIdentifier(length, file.as_uri())
        client.text_document_did_change(types.DidChangeTextDocumentParams(document, [change]))
        counts.append(await shown.get())
    taken = cpu_seconds(process) - start
    await client.shutdown_async(None)
    client.exit(None)
    await client.stop()
    if not counts[0] or counts[-1]:
        sys.exit(f"the first keystroke must be an error, and the last one not: {counts}")
    return taken / len(TYPED)


def check(folder: Path, file: Path | None) -> float:
    """Return the least CPU time of ``podlaw rules check``, with a new condition in a file for each round."""
    times = []
    for _ in range(ROUNDS):
        if file is not None:
            file.write_text(file.read_text("utf-8").replace("  when: ", "  when: true and ", 1), "utf-8")
        times.append(run([*PODLAW, "rules", "check", str(folder)], ROOT).seconds)
    return min(times)


def main() -> None:
    """Print the times in milliseconds, and how many keystrokes cost as much as one check."""
    with tempfile.TemporaryDirectory() as scratch:
        os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
        os.environ["XDG_CACHE_HOME"] = f"{scratch}/cache"
        starter, copy = Path(scratch, "house"), Path(scratch, "rules")
        run([*PODLAW, "rules", "init", str(starter)], ROOT)
        shutil.copytree(ROOT / "rules", copy)
        sys.stdout.write(f"{'':<20}{'keystroke':>10}{'check, changed':>22}{'check, unchanged':>22}\n")
        for name, folder, file in (
            ("starter rules", starter, starter / "max-ratios.yaml"),
            ("copy of all rules", copy, copy / "limit-range" / "limit-range.yaml"),
        ):
            unchanged = check(folder, None)
            typing = asyncio.run(keystroke(file))
            checks = (check(folder, file), unchanged)
            cells = "".join(f"{1000 * taken:>11.0f} ms{taken / typing:>6.1f} x" for taken in checks)
            sys.stdout.write(f"{name:<20}{1000 * typing:>7.0f} ms{cells}\n")
            sys.stdout.flush()


if __name__ == "__main__":
    main()
