"""The arguments and the help of ``podlaw cases answer``."""

from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command

COMMAND: Final = Command(
    "answer",
    "answer cases from standard input, for `replay --program`",
    options.rules,
    ("podlaw cases answer < requests.jsonl", "podlaw cases answer --rules my-rules/ < requests.jsonl"),
)
