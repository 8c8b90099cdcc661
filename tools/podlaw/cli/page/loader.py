"""The process that loads the rules for ``podlaw ui``: that of any server, whose workers also answer the page."""

from podlaw.cli.page import EVALUATE, FIX
from podlaw.cli.page.calls import answer_evaluate, answer_fix
from podlaw.server.answering import HANDLERS
from podlaw.server.worker import run_command_line

if __name__ == "__main__":
    HANDLERS.update({EVALUATE: answer_evaluate, FIX: answer_fix})
    run_command_line()
