"""Asks the questions of ``answers.jsonl``. It imports nothing else of the tests, so that it runs with any release.

To record the answers of a release, unpack its commit into FOLDER, and run this file with only that podlaw on the path:

    PYTHONPATH=$(printf 'FOLDER/%s:' . engine proto server cli tools compat)$(echo $PWD/.venv/lib/*/site-packages) \\
        .venv/bin/python -S tests/released/asking.py FOLDER

A question has a ``request`` or a ``command``, which runs among its ``files`` or beside the ``examples`` of a release.
"""

import io
import json
import sys
import tarfile
import tempfile
from contextlib import chdir, redirect_stderr, redirect_stdout
from pathlib import Path

from google.protobuf.json_format import MessageToDict, ParseDict, ParseError

from podlaw.v1 import policy_pb2 as pb

try:
    from podlaw.cli.__main__ import main
    from podlaw.engine import Policy, RequestError
    from podlaw.evaluation.call import evaluate
except ModuleNotFoundError:  # the names of 0.1.0
    from cli.__main__ import main
    from messages.evaluation import evaluate

    from engine import Policy, RequestError

ANSWERS = Path(__file__).resolve().with_name("answers.jsonl")
HAS_VICTIMS = hasattr(pb, "Victim")  # since 0.4.0


def read_questions():
    return [json.loads(line) for line in ANSWERS.read_text("utf-8").splitlines()]


def ask(question, policy):
    """Return the parts of the answer that a caller acts on; nothing if the request is an error."""
    return call(question["request"], policy) if "request" in question else {"status": run(question)}


def call(request, policy):
    try:
        response = MessageToDict(evaluate(ParseDict(request, pb.EvaluateRequest()), policy))
    except ParseError, RequestError:
        return {}
    on_node = response["verdict"].get("onNode", {})
    words = {
        "outcome": response.get("outcome") or ("ADMITTED" if response["verdict"].get("allowed") else "REJECTED"),
        "fits": on_node.get("fit", {}).get("fits"),
        "evicted": on_node.get("eviction", {}).get("evicted"),
    }
    parts = {part: word.removeprefix("ADMISSION_").removeprefix("DECISION_") for part, word in words.items() if word}
    if HAS_VICTIMS and parts.get("evicted") in ("YES", "NO") and request.get("node", {}).get("assumedUsage"):
        parts["victims"] = describe_victims(on_node["eviction"].get("victims", ()))
    return parts | {f"rank by {rank['signal']}": rank["rank"] for rank in on_node.get("ranks", ())}


def describe_victims(victims):
    if any(victim["evicted"] != "DECISION_YES" for victim in victims):
        return "UNKNOWN"
    return ", ".join(victim["pod"] for victim in victims) or "none"


def run(question):
    output = io.TextIOWrapper(io.BytesIO(), "utf-8")
    with tempfile.TemporaryDirectory() as folder, chdir(folder), redirect_stdout(output), redirect_stderr(output):
        if "examples" in question:
            with tarfile.open(ANSWERS.parent / question["examples"] / "examples.tar.xz") as archive:
                files = {entry.name: archive.extractfile(entry).read().decode() for entry in archive if entry.isfile()}
        else:
            files = question["files"]
        for name, text in files.items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(text, "utf-8")
        try:
            return main(question["command"].split())
        except SystemExit as ended:
            return ended.code


def record(folder):
    """Add the answers that the release has not given yet."""
    assert Path(evaluate.__code__.co_filename).resolve().is_relative_to(folder), "another podlaw is on the path"
    policy, questions = Policy.load(folder / "rules"), read_questions()
    for question in questions:
        if policy.version not in question.setdefault("answers", {}):
            question["answers"][policy.version] = ask(question, policy)
    ANSWERS.write_text("".join(json.dumps(question) + "\n" for question in questions), "utf-8")


if __name__ == "__main__":
    record(Path(sys.argv[1]).resolve())
