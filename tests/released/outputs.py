"""The keys and types in podlaw's JSON. To record those of a release: `python -m tests.released.outputs PODLAW`."""

import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from tests.cli.recorded_cluster import recorded_cluster
from tests.released.surface import RELEASE
from tests.serving import wait_until
from tests.web.asking import call, get

PROJECT = RELEASE / "project"
FILES = "limit-range.yaml ratio-nine.yaml team.yaml"
NODE = "--pods node/pods.json --kubelet-config node/kubelet-config.yaml -o json"
COMMANDS = {
    "evaluate": f"evaluate -o json --orders -f {FILES} two-ranges.yaml",
    "sarif": f"evaluate -o sarif -f {FILES}",
    "explain": f"explain -o json -f {FILES}",
    "why": "why deployment/web -o json --dry-run --kubeconfig {kubeconfig}",
    "upgrade": "upgrade --from 1.35 --to 1.37 -o json -f market.yaml",
    "audit": f"audit --processes 1 -o jsonl -f {FILES}",
    "audit of a change": "audit --processes 1 --from 1.35 --to 1.37 -o jsonl -f market.yaml",
    "audit of nodes": "audit --processes 1 -o jsonl -f node/pods.json --nodes node/summary.json",
    "node": f"node {NODE} --node node/node.json --summary node/summary.json --pod node/new-pod.yaml",
    "node simulate": f"node simulate {NODE} --steps node/steps.json",
    "record": f"record -f {FILES}",
    "rules list": "rules list -o json",
    "rules diff": "rules diff shipped house -o json -f ratio-nine.yaml",
    "mutate": "mutate small --all --processes 1 -o json",
}
DATA = {
    *("bindings", "entries", "skipped", "request", "input", "pod", "persistentVolumeClaim", "spec", "metadata"),
    *("podRequests", "podLimits", "limitRangerPodRequests", "limitRangerPodLimits"),
}
"""What is below these keys depends on the objects and the rules."""


def text(name):
    return (PROJECT / name).read_text("utf-8")


REQUEST = {
    "pod": {"text": text("ratio-nine.yaml")},
    "limitRanges": [{"text": text("limit-range.yaml")}],
    "advice": True,
    "trace": True,
}
CALLS = {
    "Evaluate": REQUEST,
    "BatchEvaluate": {"requests": [{"pod": REQUEST["pod"]}, {"pod": {"text": "["}}]},
    "EvaluateManifests": {"files": [{"name": name, "text": text(name)} for name in FILES.split()], "advice": True},
    "DescribePolicy": {},
}


def shape(value, path=""):
    """Yield `path type` for a value and all that is in it."""
    kind = "number" if type(value) in (int, float) else type(value).__name__
    if value is not None:
        yield f"{path} {kind}"
    if isinstance(value, list):
        for item in value:
            yield from shape(item, f"{path}[]")
    elif isinstance(value, dict) and path.rpartition(".")[2] not in DATA:
        for key in filter(str.isidentifier, value):
            yield from shape(value[key], f"{path}.{key}")


def shape_of_output(output):
    """The shape of one JSON document, or of JSON Lines."""
    return {line for document in re.split(r"\n(?=\{)", output) for line in shape(json.loads(document))}


def gone(released, current):
    """What a program would miss. A list inside of a result may be empty now: the result may have been corrected."""
    paths = {line.rpartition(" ")[0] for line in current}
    empty = tuple(f"{path}[]" for path in paths if "[]" in path and f"{path}[]" not in paths)
    return [line for line in released if line not in current and not line.startswith(empty)]


def http_shapes(url):
    shapes = {method: set(shape(call(url, method, request).json)) for method, request in CALLS.items()}
    shapes["error"] = set(shape(call(url, "Evaluate", {"pod": {"text": "["}}).json))
    shapes["metrics"] = set(re.findall(r"# TYPE (podlaw.*)", get(url, "/metrics").body.decode()))
    return shapes


def record(program):
    shapes = {}
    with tempfile.TemporaryDirectory() as folder, recorded_cluster(Path(folder)) as (kubeconfig, _):
        for name, command in COMMANDS.items():
            words = [program, *(word.format(kubeconfig=kubeconfig) for word in command.split())]
            output = subprocess.run(words, cwd=PROJECT, stdout=subprocess.PIPE, text=True, check=False).stdout
            shapes[name] = shape_of_output(output)
    serve = [program, "serve", "--workers", "1", "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0"]
    with subprocess.Popen(serve, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as server:
        try:
            server.stdout.readline()
            url = server.stdout.readline().split()[-1]
            wait_until(lambda: get(url, "/readyz").status == 200)
            shapes |= http_shapes(url)
        finally:
            server.terminate()
    return {name: sorted(lines) for name, lines in shapes.items()}


if __name__ == "__main__":
    sys.stdout.write(json.dumps(record(sys.argv[1]), indent=0) + "\n")
