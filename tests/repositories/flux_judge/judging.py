"""Asks Flux and podlaw about a repository, and grades podlaw's answers. As a program, it prints the counts."""

# ruff: noqa: T201 - it is a command

import argparse
import hashlib
import io
import json
import os
import subprocess
import tempfile
from collections import Counter, defaultdict
from contextlib import chdir, redirect_stderr, redirect_stdout
from pathlib import Path

from podlaw.cli.__main__ import main
from tests.repositories.flux_judge.layouts import URL, generate

ADMITTED, REJECTED, NOT_CHECKED = "admitted", "rejected", "not checked"
FALSE_TICK, FALSE_REJECTION = "falsely admitted", "falsely rejected"
GIT = {".git/config": f'[remote "origin"]\n\turl = {URL}\n', ".git/HEAD": "ref: refs/heads/main\n"}


def write(files, folder):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def evaluate(folder, path):
    """Return the name, the namespace and the outcome of each workload, and whether the report has other doubts."""
    with chdir(folder), redirect_stdout(io.StringIO()) as output, redirect_stderr(io.StringIO()):
        main(["evaluate", "-f", path, "-o", "json"])
    report = json.loads(output.getvalue() or '{"pods": [], "notChecked": []}')
    return [(pod["owner"], pod["namespace"], pod["outcome"]) for pod in report["pods"]], bool(report["notChecked"])


def flux_build(repository, bootstrap):
    """Return all that Flux deploys, starting from the Kustomization in a file. This contacts no cluster."""
    command = ["flux", "build", "kustomization", "flux-system", "--dry-run", f"--kustomization-file={bootstrap}"]
    command += [f"--path=clusters/{bootstrap.stem}", "--recursive"]
    command += ["--local-sources=GitRepository/flux-system/flux-system=."]
    environment = os.environ | {"KUBECONFIG": os.devnull}
    built = subprocess.run(command, cwd=repository, env=environment, capture_output=True, text=True, check=False)
    assert built.returncode == 0, built.stderr
    return built.stdout


def find_truth(layout):
    """Return the name, the namespace and the outcome of each workload in each cluster."""
    truth = []
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        write(layout.files, folder / "repository")
        for cluster, bootstrap in layout.bootstraps.items():
            write({f"{cluster}.yaml": bootstrap}, folder)
            write({"flat.yaml": flux_build(folder / "repository", folder / f"{cluster}.yaml")}, folder)
            truth += evaluate(folder, "flat.yaml")[0]
    assert NOT_CHECKED not in (outcome for _, _, outcome in truth), truth
    return truth


def grade(truth, answers, has_doubts):
    """Return a grade for each workload in each namespace that Flux deploys it to."""
    expected = defaultdict(set)
    for name, namespace, outcome in truth:
        expected[name, namespace].add(outcome)

    grades = {}
    for (name, namespace), outcomes in expected.items():
        given = {outcome for *key, outcome in answers if key == [name, namespace]}
        # An answer in a namespace that Flux does not use stands for the namespaces without an answer.
        misplaced = {outcome for *key, outcome in answers if key[0] == name and tuple(key) not in expected}
        given = given or misplaced
        is_never_rejected = all(other != name or outcome != REJECTED for other, _, outcome in truth)

        if (REJECTED in given and REJECTED not in outcomes) or (REJECTED in misplaced and is_never_rejected):
            result = FALSE_REJECTION
        elif REJECTED in given:
            result = REJECTED
        elif NOT_CHECKED in given or (not given and has_doubts):
            result = NOT_CHECKED
        else:
            result = FALSE_TICK if REJECTED in outcomes or not given else ADMITTED
        grades[f"{name} in {namespace}"] = result
    return grades


def judge(layout, saved=None):
    """Return the grades of a layout. The folder `saved` keeps the truth, so that Flux builds each layout only once."""
    file = saved and saved / f"{hashlib.sha256(repr(layout).encode()).hexdigest()}.json"
    truth = json.loads(file.read_text()) if file and file.exists() else find_truth(layout)
    if file:
        file.write_text(json.dumps(truth))
    with tempfile.TemporaryDirectory() as folder:
        write(layout.files | GIT, Path(folder))
        return grade(truth, *evaluate(folder, "."))


def find_failures(counts):
    """Return the grades that are given too often."""
    failures = [result for result in (FALSE_TICK, FALSE_REJECTION) if counts[result]]
    return [*failures, NOT_CHECKED] if counts[NOT_CHECKED] > counts.total() / 5 else failures


def print_counts():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="the seed of the first repository")
    parser.add_argument("--count", type=int, default=200)
    parser.add_argument("--saved", type=Path, help="a folder that keeps the truth for later runs")
    options = parser.parse_args()

    counts = Counter()
    for seed in range(options.seed, options.seed + options.count):
        grades = judge(generate(seed), options.saved)
        counts.update(grades.values())
        print(seed, json.dumps(grades), flush=True)
    print(", ".join(f"{count} {result}" for result, count in sorted(counts.items())))
    return bool(find_failures(counts))


if __name__ == "__main__":
    raise SystemExit(print_counts())
