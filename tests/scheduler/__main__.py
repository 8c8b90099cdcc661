"""Records what a real scheduler and real controllers do with generated situations, and grades podlaw's answers."""

# ruff: noqa: T201 - it is a command

import argparse
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from podlaw.engine.policy import shipped_policy
from tests.scheduler.comparing import PACKING_SHARE, compare, find_faults
from tests.scheduler.generator import generate
from tests.scheduler.recording import Recording, record
from tests.scheduler.storage import load, save
from tests.scheduler.update_comparing import compare_updates, find_update_faults
from tests.scheduler.update_generator import generate_updates
from tests.scheduler.update_recording import UpdateRecording, record_updates


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--count", type=int, default=300, help="how many calls, and how many clusters")
    parser.add_argument("--updates", type=int, help="how many updates; by default three quarters of the count")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--file", type=Path, default=Path("build/scheduler.jsonl.xz"), help="the recording")
    parser.add_argument("--replay", action="store_true", help="grade the file without recording it again")
    options = parser.parse_args()

    if not options.replay:
        situations = generate(options.seed, calls=options.count, clusters=options.count)
        update_count = options.count * 3 // 4 if options.updates is None else options.updates
        updates = generate_updates(options.seed, update_count)
        with TemporaryDirectory() as folder:
            save([*record(situations, Path(folder)), *record_updates(updates, Path(folder))], options.file)

    recordings = load(options.file)
    grades = compare([one for one in recordings if isinstance(one, Recording)], shipped_policy())
    update_grades = compare_updates([one for one in recordings if isinstance(one, UpdateRecording)], shipped_policy())
    for view, by_grade in (grades | update_grades).items():
        print(view)
        for grade, names in sorted(by_grade.items()):
            print(f"{len(names):6}  {grade}, such as {names[0]}")

    faults = find_faults(grades, PACKING_SHARE) + find_update_faults(update_grades)
    print("\n".join(faults) or "no fault")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
