"""An amount that advice names is one that Kubernetes takes without a warning: a whole number of bytes."""

import json
import random
import re
from fractions import Fraction

import pytest

from tests.builders import container, deployment, limit_range, pod, quota, within
from tests.diagnosis.stored_pods import OOM, evicted, stored
from tests.places import ROOT

SIZES = ["0.1Gi", "100M", "0.3Gi", "0.25Gi", "333Mi", "1000000001", "1.1Gi", "1.2Gi", "1.5Gi", "2.2Gi", "3Gi", "4.7Gi"]
UNITS = {"": 1, "m": Fraction(1, 1000), "k": 10**3, "M": 10**6, "G": 10**9, "Ki": 2**10, "Mi": 2**20, "Gi": 2**30}
ADVISED = re.compile(
    r"(?:(?:requests|limits)\.[\w-]+:|sizeLimit:|\bto|try a limit of|request the) ([\d.]*\d)([a-zA-Z]*)"
)
"""An amount after the words with which advice introduces one."""

ROUNDED_FOR_READING = {
    "rules/diagnosis/deaths/death-advice.yaml": 1,
    "rules/diagnosis/deaths/oom-kills.yaml": 2,
    "rules/diagnosis/deaths/pressure-evictions.yaml": 5,
    "rules/node/forecast/assumed-limits.yaml": 2,
    "rules/node/forecast/cleanup.yaml": 1,
    "rules/node/forecast/outlook.yaml": 9,
    "rules/node/forecast/shortage-advice.yaml": 1,
    "rules/node/forecast/shortages.yaml": 1,
    "rules/node/forecast/usage-thresholds.yaml": 3,
    "rules/node/retired.yaml": 2,
    "rules/resize/resize-on-node.yaml": 1,
    "rules/scheduling/node-fit.yaml": 1,
    "tools/podlaw/cli/audits/text.py": 1,
    "tools/podlaw/cli/nodes/cause_text.py": 3,
    "tools/podlaw/cli/nodes/pod_text.py": 6,
    "tools/podlaw/cli/nodes/text.py": 1,
    "tools/podlaw/cli/output/short_sizes.py": 1,
}
"""How often each file rounds a size to a tenth, as in 1.1Gi. All of these report what is used, free or set."""


def test_no_further_message_rounds_to_a_tenth():
    counts = {}
    for file in (ROOT / "rules").rglob("*.yaml"):
        counts[file] = len(re.findall(r" as bytes[ a-z]*}", file.read_text()))
    for folder in (
        "engine/podlaw/analysis",
        "engine/podlaw/workloads",
        "engine/podlaw/messages",
        "engine/podlaw/evaluation",
        "server",
        "tools",
    ):
        for file in (ROOT / folder).rglob("*.py"):
            counts[file] = len(re.findall(r"(?<![\w.])(?<!def )(?:in_bytes|size)\(", file.read_text()))
    found = {file.relative_to(ROOT).as_posix(): count for file, count in counts.items() if count}
    assert found
    further = [name for name, count in found.items() if count > ROUNDED_FOR_READING.get(name, 0)]
    assert not further, "advice needs whole Mi; if the new amount is only read, add it to the table"


def ascending(draw, count):
    return sorted(draw.sample(SIZES, count), key=SIZES.index)


def out_of_bounds(draw):
    resource = draw.choice(["memory", "ephemeral-storage"])
    (least, most), (request, limit) = ascending(draw, 2), ascending(draw, 2)
    bounds = {"min": {resource: least}, "max": {resource: most}, "maxLimitRequestRatio": {resource: "3"}}
    chosen = dict(draw.sample(sorted(bounds.items()), draw.randint(1, 2)))
    item = limit_range(default={resource: most}, **chosen) if "max" in chosen else limit_range(**chosen)
    return [item, pod(container(requests={resource: request}, limits={resource: limit}))]


def above_quota(draw):
    hard, request = ascending(draw, 2)
    app = container(requests={"memory": request})
    return [quota({"requests.memory": hard}), deployment(app, replicas=draw.randint(1, 4))]


def misspelt(draw):
    return [pod(container(limits={"memory": draw.choice(["1,1Gi", "0.3GiB", "2.2 Gi", "1.5gb"])}))]


def killed(draw):
    request, limit, most = ascending(draw, 3)
    app = container(requests={"memory": draw.choice([request, limit])}, limits={"memory": limit})
    status = {"phase": "Running", "containerStatuses": [{"name": "app", "restartCount": 1, "lastState": OOM}]}
    return [limit_range(max={"memory": most}), stored(pod(app), status)]


def out_of_storage(draw):
    size = draw.choice(SIZES)
    message = draw.choice(
        [
            f'Usage of EmptyDir volume "data" exceeds the limit "{size}". ',
            f"Pod ephemeral local storage usage exceeds the total limit of containers {size}. ",
            f'Container app exceeded its local ephemeral storage limit "{size}". ',
        ]
    )
    volumes = [{"name": "data", "emptyDir": {"sizeLimit": size}}]
    return [stored(pod(container(limits={"ephemeral-storage": size}), volumes=volumes), evicted(message))]


def advised_amounts(findings):
    """Yield the number and the suffix of each amount in the changes, alternatives and next steps."""
    for finding in findings:
        notes = finding.get("explanation", {}).get("more", {})
        texts = [notes.get(key, "") for key in ("alternative", "quotaNeeded", "inTable", "nextStep")]
        texts += [f"to {change['after']}" for change in finding["changes"]]
        yield from ADVISED.findall(" ".join(texts))


@pytest.mark.parametrize("generate", [out_of_bounds, above_quota, misspelt, killed, out_of_storage])
def test_advice_for_awkward_amounts(podlaw, tmp_path, generate):
    draw = random.Random(1)  # noqa: S311 - no secret
    objects = [within(f"team-{number}", item) for number in range(12) for item in generate(draw)]
    file = tmp_path / "objects.json"
    file.write_text(json.dumps({"kind": "List", "items": objects}))

    answers = json.loads(podlaw("evaluate", "-o", "json", "-f", file).out)["pods"]
    amounts = [amount for answer in answers for amount in advised_amounts(answer["verdict"]["findings"])]

    assert len(amounts) >= 6
    assert [number + unit for number, unit in amounts if (Fraction(number) * UNITS[unit]).denominator != 1] == []


def test_the_request_that_node_advises(podlaw):
    files = "--pods", "examples/tutorial/pods-fixed.yaml", "--summary", "examples/tutorial/low-memory.json"
    assert re.search(r"let Pod b request the \d+Mi of memory", " ".join(podlaw("node", *files).out.split()))
