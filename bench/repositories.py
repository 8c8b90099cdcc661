"""`podlaw evaluate -f .` on repositories. It needs helm and kustomize on the PATH.

Without arguments: how time and output grow with generated environments. With folders: for each, the exit status, the
lines, the time, and the units whose findings differ from those of their piped rendering, under one LimitRange.
"""

import io
import json
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from contextlib import chdir, redirect_stderr, redirect_stdout
from pathlib import Path

from podlaw.cli.main import main
from tests.repositories.manifests import deployment, limit_range


def evaluate(*arguments: str) -> tuple[int, str, float]:
    """Return the exit status, the output, and the CPU seconds without those of Helm and Kustomize."""
    begin = time.process_time()
    with redirect_stdout(io.StringIO()) as output, redirect_stderr(io.StringIO()):
        status = main(["evaluate", *arguments])
    return status, output.getvalue(), time.process_time() - begin


def findings(name: str, settings: Path) -> dict[str, list[str]]:
    """Return the Pods and claims with their findings, by unit."""
    data = json.loads(evaluate("-f", name, "--config", str(settings), "-o", "json")[1])
    units = defaultdict(list)
    for entry in data["pods"] + data["persistentVolumeClaims"]:
        is_bare = "owner" not in entry  # test Pods of charts have random names
        summaries = [finding["summary"] for finding in entry.get("verdict", {}).get("findings", ())]
        units[entry.get("unit", "")].append(str((entry["namespace"], is_bare or entry["name"], summaries)))
    return units


def compare(scratch: Path) -> str:
    """Return how the findings in the current folder compare with those of piped renderings."""
    settings, rendering = scratch / "podlaw.yaml", scratch / "rendering.yaml"
    settings.write_text("limitRanges: [limits.yaml]")
    (scratch / "limits.yaml").write_text(limit_range("512Mi"))
    results = {}
    for unit, objects in findings(".", settings).items():
        is_built = any(Path(unit).glob("[Kk]ustomization*"))
        if is_built or Path(unit, "Chart.yaml").exists():
            command = ["kustomize", "build"] if is_built else ["helm", "template"]
            rendering.write_bytes(subprocess.run([*command, unit], capture_output=True, check=False).stdout)  # noqa: S603
            results[unit] = findings(str(rendering), settings)[""] == objects
    return f"{sum(results.values())} units equal, different: {[unit for unit in results if not results[unit]]}"


def growth(scratch: Path) -> None:
    """Print time and lines for more and more environments, a tenth of which have a rejection."""
    for form in ("plain", "kustomize"):
        for count in (1, 40, 400):
            for number in range(count):
                folder = scratch / form / f"environment-{number}"
                folder.mkdir(parents=True, exist_ok=True)
                limits = [limit_range("8Gi" if number % 10 else "1Gi"), limit_range(namespace=f"team-{number}")]
                (folder / "all.yaml").write_text("---\n".join([deployment(f"{2000 + number}Mi"), *limits]))
                if form == "kustomize":
                    (folder / "kustomization.yaml").write_text("resources: [all.yaml]")
            _, output, seconds = evaluate("-f", str(scratch / form))
            sys.stdout.write(f"{count} {form}: {seconds:.2f} s, {len(output.splitlines())} lines\n")


def measure(repository: str, scratch: Path) -> None:
    """Print one line about a repository."""
    with chdir(repository):
        status, output, seconds = evaluate("-f", ".")
        lines = len(output.splitlines())
        sys.stdout.write(f"{repository}: status {status}, {lines} lines, {seconds:.1f} s, {compare(scratch)}\n")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        for argument in sys.argv[1:]:
            measure(argument, Path(temporary))
        if not sys.argv[1:]:
            growth(Path(temporary))
