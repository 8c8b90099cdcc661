"""The process that loads the rules for ``podlaw ui``: that of any server, whose workers also answer the page."""

import sys
from pathlib import Path

from podlaw.cli.page import EVALUATE, FIX
from podlaw.cli.page.calls import answer_evaluate, answer_fix
from podlaw.server.answering import HANDLERS
from podlaw.server.worker import main

if __name__ == "__main__":
    HANDLERS.update({EVALUATE: answer_evaluate, FIX: answer_fix})
    main(Path(sys.argv[1]))
