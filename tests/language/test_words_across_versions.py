"""A public word has the same value on every version of Kubernetes, unless the vocabulary says how it differs."""

import json
import re
from collections import defaultdict
from decimal import Decimal
from fractions import Fraction
from functools import partial
from itertools import islice, pairwise

import pytest

from podlaw.authoring.vocabulary import public_subpolicies, vocabulary
from podlaw.engine import RequestError
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.types import innermost
from recorder.differential.generator import Generator
from tests import builders
from tests.language.word_values import WordReader, list_public, name_definition
from tests.places import ROOT
from tests.recorded import recorded
from tests.versions import MINORS

pytestmark = [pytest.mark.long, pytest.mark.slowest]

GENERATED = 100
CASES = ROOT / "tests/cases"
SURROUNDINGS = {"namespace": builders.namespace(), "owner": builders.deployment(), "user": {"username": "ada"}}
NO_SUMS = {"oomScoreAdj", "quotaRoom", "enforcedPodLimit"}
"""An enforced limit that is absent means no limit, and not a smaller one."""
MAY_SHRINK = r"[^/]+/limits\.(cpu|memory)|(/requests\.)?(swap|pids)"
"""The keys for what a ResourceQuota counts, which is Kubernetes' own concept, and for requests of no valid Pod."""


def list_inputs():
    """Yield generated inputs, and recorded ones on which versions differ, which chance seldom finds."""
    for case in islice(Generator(seed=1), GENERATED):
        yield case["id"], json.loads(json.dumps(case["input"]), parse_float=Decimal)
    yield from list_rare_inputs()
    samples = {"changes": 1, "*-other-versions": 6, "kube*-1.*": 25, "whole-call": 30}
    for pattern, every in samples.items():
        for case in recorded(sorted(CASES.glob(f"{pattern}.jsonl")), every):
            yield case.id, case.input


def list_rare_inputs():
    """Yield inputs for the words that the generator does not reach."""
    defaulted = builders.pod(builders.container(requests={"cpu": "1"}), priorityClassName="high")
    defaulted["metadata"]["annotations"] = {
        "kubernetes.io/limit-ranger": "LimitRanger plugin set: cpu request for container app"
    }
    yield "defaulted Pod", {"pod": defaulted, "priorityClass": {"metadata": {"name": "high"}, "value": 1}}

    source = {"kind": "PersistentVolumeClaim", "name": "old"}
    yield "cloned claim", {"persistentVolumeClaim": builders.claim(dataSource=source)}

    node = builders.node(conditions=[{"type": "DiskPressure", "status": "True"}])
    node["spec"] = {"taints": [{"key": "node.kubernetes.io/disk-pressure", "effect": "NoSchedule"}]}
    yield "closed Node", {"node": node, "summary": {}, "pod": builders.pod() | {"podlaw": {"presence": "new"}}}


def list_readings(reader, given):
    """Yield a function from a version to the words, for each policy that the input suits."""
    if given.keys() & {"stored", "summary", "steps", "kubeletConfig"}:
        pods = given.get("nodePods") or [given.get("pod") or builders.pod()]
        defaults = {"pod": pods[0], "node": builders.node(), "summary": {}, "signal": "nodefs.available", "at": "0s"}
        first_step = (given.get("steps") or [{}])[0]
        on_node = defaults | given | first_step | {"nodePods": pods}
        yield partial(reader.on_node, on_node)
        yield partial(reader.on_node, on_node, question="outlook")
    else:
        yield partial(reader.in_admission, SURROUNDINGS | given)
        if "pod" in given and "oldPod" not in given:
            yield partial(reader.in_namespace, given)


class Findings:
    def __init__(self):
        self.evaluated = set()
        self.changes = {}
        """An example for each word and pair of versions between which it differs."""
        self.shrunk = {}

    def compare(self, case, versions, old, new):
        self.evaluated.update(new.fields, new.derived)
        changed_fields = list(list_differences(old.fields, new.fields))
        for word, before, after in changed_fields:
            self.changes.setdefault((word, *versions), (case, before, after))
        if changed_fields:
            return  # Kubernetes stores a different object, and all that is computed from it follows

        for word, before, after in list_differences(old.reported, new.reported):
            self.changes.setdefault((word, *versions), (case, before, after))
        for word, before, after in list_differences(old.derived, new.derived):
            self.changes.setdefault((word, *versions), (case, before, after))
            if has_shrunk(before, after):
                self.shrunk.setdefault(word, (case, versions, before, after))


def list_differences(old, new):
    for word in old.keys() & new.keys():
        for place in old[word].keys() & new[word].keys():
            if old[word][place] != new[word][place]:
                yield word, old[word][place], new[word][place]


def has_shrunk(before, after):
    if isinstance(before, dict):
        names = (name for name in before if not re.fullmatch(MAY_SHRINK, name))
        return any(has_shrunk(before[name], (after or {}).get(name)) for name in names)
    return isinstance(before, Fraction | int) and not isinstance(before, bool) and (after or 0) < before


@pytest.fixture(scope="module")
def findings(policy):
    reader, found = WordReader(policy.rules.tree), Findings()
    for case, given in list_inputs():
        for read in list_readings(reader, given):
            words = {}
            for minor in MINORS:
                try:
                    words[minor] = read(minor)
                except RequestError:
                    words[minor] = None  # some inputs are malformed on purpose
            for older, newer in pairwise(MINORS):
                if words[older] and words[newer]:
                    found.compare(case, (older, newer), words[older], words[newer])
    return found


def read_entries(page):
    """Return the rows of the vocabulary by word."""
    entries, kind = defaultdict(str), ""
    for line in page.splitlines():
        if line.startswith("#"):
            kind = f"{line[4:]}." if line.startswith("### ") else ""
        elif row := re.match(r"\| `(\w+)", line):
            entries[kind + row[1]] += line.lower()
    return entries


def test_the_vocabulary_names_each_change(findings, policy):
    entries = read_entries(vocabulary(policy))
    unexplained = [
        f"{word} differs between {older} and {newer}: {example}"
        for (word, older, newer), example in sorted(findings.changes.items())
        if newer not in entries[word] and not re.search(f"(up to|in) {older}", entries[word])
    ]
    assert not unexplained, "\n".join(unexplained)
    assert ("podLimits", "1.37", "1.38") in findings.changes


def test_no_sum_shrinks(findings):
    assert {word: example for word, example in findings.shrunk.items() if word not in NO_SUMS} == {}


def test_every_word_gets_a_value(findings, policy):
    main = policy.rules.tree
    words = set()
    for tree in (main, *public_subpolicies(main).values()):
        schema = tree.fact_schema
        definitions = tree.definitions(MINORS[-1])
        words.update(name_definition(definitions[name], schema) for name in list_public(definitions))
        words.update(list_public(schema.conclusions), list_public(schema.notes))
        words.update(
            f"{kind}.{name}" for kind in list_input_kinds(schema) for name in list_public(schema.kinds[kind].fields)
        )
    assert words - findings.evaluated == set()


def list_input_kinds(schema):
    """Return the kinds within the inputs. Any other fact is compared as a part of its note or conclusion."""

    def list_kinds(declarations):
        types = (innermost(declarations[name].type) for name in list_public(declarations))
        return [type_.name for type_ in types if type_.kind]

    inputs = {name: declared for name, declared in schema.inputs.items() if name not in schema.memories}
    return reached(list_kinds(inputs), lambda kind: list_kinds(schema.kinds[kind].fields))
