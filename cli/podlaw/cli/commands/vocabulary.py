"""``podlaw rules vocabulary``: lists the words that rules can use."""

import argparse
import sys

from podlaw.authoring.vocabulary import vocabulary
from podlaw.cli.rules_folder import rules_folder
from podlaw.engine import Policy


def run(options: argparse.Namespace) -> int:
    """Print the page and return 0."""
    sys.stdout.write(vocabulary(Policy.load(rules_folder(options.rules))))
    return 0
