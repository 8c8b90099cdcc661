"""``podlaw evaluate --fix`` and ``--diff``."""

import argparse
import sys
import tempfile
from dataclasses import replace
from functools import partial
from pathlib import Path

from podlaw.analysis.fixes.preferences import FixRules
from podlaw.answers.answer import Ask
from podlaw.answers.pipeline import answers
from podlaw.cli.evaluation import checked, client_for, require_a_verdict, require_known_version, status_of
from podlaw.cli.output.fix_text import diff_text, plan_lines
from podlaw.cli.output.style import Style
from podlaw.cli.project import settings_for
from podlaw.cli.rules_folder import rules_folder
from podlaw.engine import Policy
from podlaw.fixing.files import WritableFiles
from podlaw.fixing.plans import Plan, Planner
from podlaw.fixing.review import Run
from podlaw.manifests.documents import Documents
from podlaw.manifests.settings_error import SettingsError
from podlaw.messages.request_builder import now
from podlaw.repositories.drafts import Draft
from podlaw.repositories.reading import read
from podlaw.repositories.settings import Settings
from podlaw.v1 import policy_pb2 as pb


def show_diff(options: argparse.Namespace) -> int:
    """Print the safe fixes as a diff; return the exit status for the files as they are."""
    if options.output != "text":
        raise SettingsError("--diff prints a diff: leave out -o")
    plan, files = _plan(options, settings_for(options))
    if checked(plan.before.documents, options) is None:
        return 2
    sys.stdout.write(diff_text(plan, files))
    sys.stdout.flush()
    lines = plan_lines(plan, files, Style.of(sys.stderr), options.verbose, is_saved=False)
    sys.stderr.write("".join(f"{line}\n" for line in lines))
    found = list(plan.before.answers.values())
    require_a_verdict(found, plan.before.documents, options)
    return status_of(found, plan.before.documents, is_strict=options.strict)


def fixed(options: argparse.Namespace) -> Documents | None:
    """Write the safe fixes and say so; return what is in the files then, as :func:`readable` does."""
    settings = settings_for(options)
    plan, files = _plan(options, settings)
    files.save(plan.draft.files)
    stream = sys.stdout if options.output == "text" else sys.stderr
    if lines := list(plan_lines(plan, files, Style.of(stream), options.verbose, is_saved=True)):
        stream.write("".join(f"{line}\n" for line in (*lines, "")))
    return checked(read(options.filename, options.namespace, replace(settings, draft=plan.draft.saved)), options)


def _plan(options: argparse.Namespace, settings: Settings) -> tuple[Plan, WritableFiles]:
    for name in options.filename:
        if name == "-" or (Path(name).exists() and not (Path(name).is_file() or Path(name).is_dir())):
            what = "standard input" if name == "-" else name
            raise SettingsError(f"--fix and --diff work on files: save {what} to a file, and name that with -f")
    if not settings.render:
        raise SettingsError("--fix and --diff render the input to check each change: leave out --no-render")
    files = WritableFiles(options.filename, settings, will_save=not options.diff)
    with client_for(options) as client, tempfile.TemporaryDirectory(prefix="podlaw-") as folder:
        run = partial(_run, options, _remembering(client.ask))
        rules = FixRules(Policy.load(rules_folder(options.rules)))
        whole = partial(run, replace(settings, changed=()))
        selected = partial(run, settings) if settings.changed else whole
        return Planner(files, Path(folder), rules, selected, whole).plan(), files


def _run(options: argparse.Namespace, ask: Ask, settings: Settings, draft: Draft) -> Run:
    documents = read(options.filename, options.namespace, replace(settings, draft=draft))
    wanted = pb.EvaluateRequest(advice=True, advice_verdicts=True, kubernetes=documents.kubernetes)
    return Run(documents, lambda observe: require_known_version(answers(documents, wanted, ask, observe=observe)))


def _remembering(ask: Ask) -> Ask:
    """Return a function that asks each question once: a change leaves most objects as they are."""
    responses: dict[bytes, bytes] = {}
    started = now()

    def remembered(request: pb.EvaluateRequest) -> pb.EvaluateResponse:
        request.time = request.time and started  # or each second would make all questions new
        key = request.SerializeToString(deterministic=True)
        if key not in responses:
            responses[key] = ask(request).SerializeToString()
        return pb.EvaluateResponse.FromString(responses[key])

    return remembered
