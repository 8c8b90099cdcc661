"""Counts the parts of all files on a Ray cluster, whose nodes must reach the files under the same names.

Run ``podlaw audit --ray auto`` on one of the Ray nodes, each of which needs ``podlaw[fleet]``.
"""

import json
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import chdir, nullcontext
from dataclasses import replace
from pathlib import Path
from typing import Any

import ray
from ray.data import DataContext

from podlaw.audit.answers import Answers
from podlaw.audit.counting import count
from podlaw.audit.files import Part
from podlaw.audit.question import Question
from podlaw.audit.ray_address import RayAddressError
from podlaw.audit.rows import Tally


class _Counter:
    """Counts parts in a process of the cluster."""

    def __init__(self, question: Question, parts: Sequence[Part], folder: Path) -> None:
        """The names of files are relative to ``folder``. The question has loaded the rules on its arrival."""
        self._answers = Answers(question)
        self._parts = parts
        self._folder = folder

    def __call__(self, row: dict[str, Any]) -> dict[str, Any]:
        """Count the part whose index is in a row, and return the row with the result."""
        part = self._parts[row["item"]]
        # A relative name stays relative, because the report shows it.
        with nullcontext() if Path(part.file).is_absolute() else chdir(self._folder):
            tally = count(part, self._answers)
        return {**row, "tally": json.dumps(list(tally.items()))}


def counted_on_ray(question: Question, parts: Sequence[Part], address: str) -> Iterator[tuple[Part, Tally]]:
    """Yield each part with its tally, in any order; parts of a node that is lost are counted again elsewhere."""
    try:
        ray.init(address=address, log_to_driver=False, ignore_reinit_error=True)
    except (ConnectionError, RuntimeError, ValueError) as error:
        raise RayAddressError(" ".join(str(error).split()).rstrip(".")) from None

    question = replace(question, sides=tuple(replace(side, rules=side.rules.absolute()) for side in question.sides))
    DataContext.get_current().enable_progress_bars = False

    # Each worker gets the whole list of parts, so a row of the dataset is only an index into it.
    numbers = ray.data.from_items(list(range(len(parts))), override_num_blocks=len(parts))
    workers = max(int(ray.cluster_resources().get("CPU", 1)), 1)
    compute = ray.data.ActorPoolStrategy(min_size=1, max_size=workers)
    rows = numbers.map(_Counter, fn_constructor_args=(question, parts, Path.cwd()), compute=compute)

    try:
        for row in rows.iter_rows():
            tally = Counter({tuple(fields): amount for fields, amount in json.loads(row["tally"])})
            yield parts[row["item"]], tally
    finally:
        ray.shutdown()
