"""Measures how long the author of a house rule waits after an edit, here and in another checkout.

    python -m bench.edit_loop [FOLDER] [--opa PROGRAM] [--rounds N] [--only TEXT ...]

Run `make install` in FOLDER first. The checkouts take turns, each with a cache of its own. A time is the median CPU
time of a command and its children, and the speed-up is the median over the turns. Memory is the peak resident memory
of a command; for a server, it is the memory in use when the step ends. If the checkouts print different text, apart
from digests, the difference is shown. It needs Linux.
"""

import argparse
import difflib
import os
import re
import shutil
import sys
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from statistics import median

from bench.peers.loading import print_row
from bench.processes import Run, cpu_seconds, memory, run
from bench.serving import free_address, running
from bench.workloads import ROOT

HOUSE_RULE = """\
ruleset: disk
version: 1.0.0
stage: houseRules
rules:
- name: large limit
  for each:
    container: pod.allContainers
  let:
    limit: container.%(field)s["ephemeral-storage"]
  when: limit is present and limit > %(mebibytes)dMi%(more)s
  deny: container {container.name} may write {limit}, which is more than 10Gi
  examples:
  - given: {container: {limits: {ephemeral-storage: 11Gi}}}
    denies: ["container app may write 11Gi, which is more than 10Gi"]
  - given: {container: {limits: {ephemeral-storage: 10Gi}}}
    silent: true
"""
MORE_CONDITIONS = ("", ' and container.name != "a"', ' and container.image != "b"', ' and pod.name != "c"')
"""So that an edit changes what the rule reads, and not only a number."""
TESTS = """\
tests: disk
cases:
- name: 11Gi is too much
  given: {container: {limits: {ephemeral-storage: 11Gi}}}
  expect: {allowed: false}
- name: 1Gi is fine
  given: {container: {limits: {ephemeral-storage: 1Gi}}}
  expect: {allowed: true}
"""
POD = """\
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: app
    image: app:1
    resources: {limits: {ephemeral-storage: 14Gi}}
"""
COPIED_FILE = "limit-range/limit-range.yaml"
COPY_MANIFEST = "policy: copy\nversion: 1.0.0\nextends: kubernetes-resources\n"

CHECK = "rules check my"
TEST = "rules test my"
EVALUATE = "evaluate -f pod.yaml --rules my"
PROPOSE_FIX = "evaluate -f request-above-default-limit.yaml -f limit-range.yaml --rules my"
SERVE = "serve"


class Author:
    """Edits rules, and runs the podlaw of one checkout on them. No two edits give the same text."""

    def __init__(self, checkout: Path, folder: Path) -> None:
        """Create the folder ``my`` with the starter rules and one more, and the folder ``copy``."""
        self._folder = folder
        self._cache = folder / "cache"
        self._podlaw = "env", f"XDG_CACHE_HOME={self._cache}", str(checkout.resolve() / ".venv/bin/podlaw")
        self._original = (checkout / "rules" / COPIED_FILE).read_text()
        self._numbers = count()

        (folder / "copy").mkdir(parents=True)
        (folder / "copy/policy.yaml").write_text(COPY_MANIFEST)
        (folder / "pod.yaml").write_text(POD)
        for name in ("request-above-default-limit.yaml", "limit-range.yaml"):
            shutil.copy(ROOT / "examples" / name, folder)
        self.run("rules init my")
        self.edit_rule()

    def run(self, arguments: str, expected_status: int = 0, until: str = "prepared") -> Run:
        """Run podlaw. A server runs until it logs the event ``until``."""
        if arguments != SERVE:
            return run([*self._podlaw, *arguments.split()], self._folder, expected_status)
        command = *self._podlaw, SERVE, f"--rules={self._folder / 'my'}", f"--listen={free_address()}", "--workers=1"
        with running(command, lambda log: f'"{until}"' in log) as server:
            return Run(cpu_seconds(server.pid), memory(server.pid))

    def change_nothing(self) -> None:
        """Leave the rules and the cache as they are."""

    def empty_cache(self) -> None:
        """Start as after the installation."""
        shutil.rmtree(self._cache, ignore_errors=True)

    def edit_rule(self, field: str = "limits") -> None:
        """Change the condition of the house rule. The folder has no tests afterwards."""
        number = next(self._numbers)
        values = {"field": field, "mebibytes": 10240 + number, "more": MORE_CONDITIONS[number % len(MORE_CONDITIONS)]}
        (self._folder / "my/disk.yaml").write_text(HOUSE_RULE % values)
        (self._folder / "my/tests.yaml").unlink(missing_ok=True)

    def mistype(self) -> None:
        """Misspell a field in the house rule."""
        self.edit_rule("limtis")

    def edit_tested_rule(self) -> None:
        """Change the house rule in a folder with two tests."""
        self.edit_rule()
        (self._folder / "my/tests.yaml").write_text(TESTS)

    def edit_copy(self) -> None:
        """Exempt one resource in the first condition of a copied file of built-in rules."""
        condition = f' when: resource != "exempt-{next(self._numbers)}" and '
        (self._folder / "copy/bounds.yaml").write_text(self._original.replace(" when: ", condition, 1))


@dataclass(frozen=True)
class Step:
    """One row of the table: what the author does, and the command that follows."""

    title: str
    prepare: Callable[[Author], None]
    arguments: str
    status: int = 0
    until: str = "prepared"

    def take(self, author: Author) -> Run:
        """Make the edit, and run the command."""
        self.prepare(author)
        return author.run(self.arguments, self.status, self.until)


STEPS = (
    Step("first `rules check`", Author.empty_cache, CHECK),
    Step("`rules check`, nothing changed", Author.change_nothing, CHECK),
    Step("`rules check` after an edit", Author.edit_rule, CHECK),
    Step("`rules check` after a typo", Author.mistype, CHECK, status=1),
    Step("`rules test` after an edit, only examples", Author.edit_rule, TEST),
    Step("`rules test` after an edit, two tests", Author.edit_tested_rule, TEST),
    Step("`evaluate --rules`, nothing changed", Author.change_nothing, EVALUATE, status=1),
    Step("`evaluate --rules` after an edit", Author.edit_rule, EVALUATE, status=1),
    Step("`evaluate --rules` after an edit, with a fix", Author.edit_rule, PROPOSE_FIX, status=1),
    Step("`rules check` after an edit of a copied file", Author.edit_copy, "rules check copy"),
    Step("`evaluate --rules` after an edit of a copied file", Author.edit_copy, "evaluate -f pod.yaml --rules copy"),
    Step("first `serve`, until it answers", Author.empty_cache, SERVE, until="serving"),
    Step("first `serve`, until it is prepared", Author.empty_cache, SERVE),
    Step("`serve` after an edit, until it answers", Author.edit_rule, SERVE, until="serving"),
    Step("`serve` after an edit, until it is prepared", Author.edit_rule, SERVE),
)


def measure(step: Step, authors: Sequence[Author], rounds: int) -> list[list[Run]]:
    """Return the runs of each author. The slow steps, with a server, are measured only once."""
    is_first_serve = step.arguments == SERVE and step.prepare is Author.empty_cache
    for author in authors:
        author.edit_rule()  # the step before may have left a typo
        if not is_first_serve:
            step.take(author)  # fills the cache, and lets Python compile the modules that the command imports

    runs: dict[Author, list[Run]] = {author: [] for author in authors}
    for number in range(1 if step.arguments == SERVE else rounds):
        for author in reversed(authors) if number % 2 else authors:
            runs[author].append(step.take(author))
    return list(runs.values())


def format_cost(runs: Sequence[Run]) -> list[str]:
    """Return the cells for the time and the memory of some runs."""
    return [f"{median(run.seconds for run in runs):.2f} s", f"{max(run.mebibytes for run in runs):.0f} MiB"]


def print_comparison(title: str, here: Sequence[Run], there: Sequence[Run]) -> None:
    """Print the row for two checkouts, and any difference between their last outputs."""
    speed_up = median(theirs.seconds / ours.seconds for ours, theirs in zip(here, there, strict=True))
    print_row(title, *format_cost(here), *format_cost(there), f"{speed_up:.2f}")
    texts = (re.sub("[0-9a-f]{64}", "DIGEST", last.output + last.errors) for last in (there[-1], here[-1]))
    their_lines, our_lines = (text.splitlines(keepends=True) for text in texts)
    sys.stderr.writelines(difflib.unified_diff(their_lines, our_lines, "there", "here", n=0))


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, nargs="?", help="the other checkout")
    parser.add_argument("--opa", default=shutil.which("opa"), metavar="PROGRAM", help="default: opa on the PATH")
    parser.add_argument("--rounds", type=int, default=5, help="default: %(default)s")
    parser.add_argument("--only", nargs="+", default=[""], metavar="TEXT", help="only rows with one of these texts")
    options = parser.parse_args()
    if options.rounds < 1:
        parser.error("--rounds must be positive")
    for name in ("PODLAW_RULES", "PYTHONDONTWRITEBYTECODE"):
        os.environ.pop(name, None)

    checkouts = [ROOT]
    columns = ["step", "CPU time", "memory"]
    if options.folder:
        checkouts.append(options.folder)
        columns += ["CPU time there", "memory there", "speed-up"]
    print_row(*columns)
    print_row(*["---"] * len(columns))

    steps = [step for step in STEPS if any(text in step.title for text in options.only)]
    with tempfile.TemporaryDirectory() as temporary:
        authors = [Author(checkout, Path(temporary, str(number))) for number, checkout in enumerate(checkouts)]
        for step in steps:
            here, *others = measure(step, authors, options.rounds)
            if others:
                print_comparison(step.title, here, others[0])
            else:
                print_row(step.title, *format_cost(here))

    if options.opa:
        command = options.opa, "test", str(ROOT / "bench/peers/disk.rego")
        runs = [run(command, Path.cwd()) for _ in range(options.rounds)]
        print_row("`opa test`, two tests", *format_cost(runs))


if __name__ == "__main__":
    main()
