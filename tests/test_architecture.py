"""The excerpts in engine/README.md are what the code makes of the rule on that page."""

import json
import re
from unittest.mock import Mock

import pytest
import yaml

from podlaw.engine import Request
from podlaw.engine.compiler import compile_policy, lower_policy
from podlaw.engine.matching import ruleset
from tests.language.small import load
from tests.places import ROOT

FACTS = """
inputs:
  pod: {type: Pod, about: The Pod.}
kinds:
  Pod:
    fields:
      name: {type: text, path: metadata.name, about: Its name.}
      labels: {type: map of text, path: metadata.labels, about: Its labels.}
      containers: {type: list of Container, path: spec.containers, about: Its containers.}
  Container:
    fields:
      name: {type: text, path: name, about: Its name.}
      limits: {type: quantities, path: resources.limits, about: Its limits.}
"""


def excerpts(heading):
    """The blocks of code between a heading and the next one."""
    page = (ROOT / "engine/README.md").read_text("utf-8")
    section = page.partition(f"# {heading}\n")[2].partition("\n##")[0]
    return re.findall(r"```\w+\n(.+?)\n```", section, re.DOTALL)


def load_rule(folder, **changes):
    (rule,) = yaml.safe_load(excerpts("One rule, all the way")[0])
    return load(folder, FACTS, f"rules: {json.dumps([rule | changes])}")


def request(cpu="3", name="web-1"):
    container = {"name": "app", "image": "web", "resources": {"limits": {"cpu": cpu}}}
    return Request({"pod": {"metadata": {"name": name, "labels": {"id": name}}, "spec": {"containers": [container]}}})


def draw(term, indent=""):
    data = "" if term.data is None else f" {term.data}"
    yield f"{indent}{term.operation}{data}: {'optional ' if term.optional else ''}{term.type}"
    for part in term.parts:
        yield from draw(part, indent + "  ")


def test_the_terms(tmp_path):
    (rule,) = lower_policy(load_rule(tmp_path).rules.tree, "1.35").rules
    assert excerpts("2. Check")[0].splitlines() == [*draw(rule.lets[0].term), *draw(rule.cases[0].when)]


def test_the_generated_code(tmp_path):
    shown = excerpts("4. Generate")[0].splitlines()
    source = compile_policy(load_rule(tmp_path).rules.tree, "1.35", None, "CREATE")
    assert shown == source.splitlines()[: len(shown)]


def test_what_durable_rules_receives_and_answers(tmp_path, monkeypatch):
    engine, matches = ruleset.durable, []

    def start_action(*arguments):
        started = engine.start_action_for_state(*arguments)
        matches.append(started[1])
        return started

    spy = Mock(spec=engine, wraps=engine, start_action_for_state=start_action, error=engine.error)
    monkeypatch.setattr(ruleset, "durable", spy)
    verdict = load_rule(tmp_path).evaluate(request())

    shown = *excerpts("3. Plan"), *excerpts("5. Match")
    real = spy.create_ruleset.call_args.args[1], spy.assert_facts.call_args.args[1], matches[-1]
    assert list(map(json.loads, shown)) == list(map(json.loads, real))
    assert excerpts("6. Take effect") == [finding.message for finding in verdict.refusals]


@pytest.mark.parametrize("name", ["web-1", "web-2"])
def test_the_cache_key(tmp_path, name):
    (shown,) = excerpts("The response cache")
    assert load_rule(tmp_path).relevant(request(name=name)).key == {"pod": json.loads(shown)}


@pytest.mark.parametrize(("name", "in_key"), [("web-1", "web-1"), ("web01", "qzxjq")])
def test_the_cache_key_covers_compared_values(tmp_path, name, in_key):
    policy = load_rule(tmp_path, when='limit is present and size(split(pod.name, "-")) > 3')
    assert policy.relevant(request(name=name)).key["pod"]["metadata"] == {"name": in_key}
