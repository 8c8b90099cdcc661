"""Fuzzes with atheris: `python -m tests.fuzz SECONDS [TARGET [FILE]]`; with a file, it runs only that input.

An input is saved in `build/fuzz` if it crashes a parser, takes more than 20 seconds, or fails an assertion in
`targets.py`. `make test` runs each target on fixed inputs, without atheris.
"""

import subprocess
import sys
from pathlib import Path

import atheris

with atheris.instrument_imports(include=["podlaw"]):
    from tests.fuzz.targets import SEEDS

TARGETS = {target.__name__: target for target in SEEDS}


def fuzz(seconds, name, *files):
    target, corpus = TARGETS[name], Path("build", "fuzz", name)
    corpus.mkdir(parents=True, exist_ok=True)
    for number, seed in enumerate(SEEDS[target]):
        (corpus / f"seed-{number}").write_bytes(seed)
    target(SEEDS[target][0])  # compiling the rules is no hang
    options = [f"-max_total_time={seconds}", "-timeout=20", f"-artifact_prefix={corpus}-", "-verbosity=0"]
    atheris.Setup([name, *options, "-print_final_stats=1", *(files or [str(corpus)])], target)
    atheris.Fuzz()


if len(sys.argv) > 2:
    fuzz(*sys.argv[1:])
else:
    failed = [name for name in TARGETS if subprocess.call([sys.executable, "-m", "tests.fuzz", sys.argv[1], name])]
    sys.exit(f"failed: {', '.join(failed)}" if failed else 0)
