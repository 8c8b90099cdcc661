"""Runs podlaw with a webhook that has time for every review, so that its answers are the same on a slow machine."""

import sys
from functools import partial
from unittest.mock import patch

from podlaw.cli.__main__ import main
from podlaw.webhook.reviewer import Reviewer

SECONDS = 100

if __name__ == "__main__":
    with (
        patch("podlaw.webhook.process.Reviewer", partial(Reviewer, end_seconds=SECONDS)),
        patch("podlaw.webhook.process._RECEIVE_SECONDS", SECONDS),
        patch("podlaw.webhook.evaluation.SECONDS", SECONDS),
        patch("podlaw.webhook.owners._READ_SECONDS", SECONDS),
        patch("podlaw.webhook.view._READ_SECONDS", SECONDS),
    ):
        sys.exit(main())
