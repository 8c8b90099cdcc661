"""A parsed file from the cache behaves like a newly parsed one, although parts of it are still packed."""

import pickle
from dataclasses import replace

import pytest

from podlaw.authoring.diff.parsed_content import content_of
from podlaw.authoring.mutating.variations import of_rule
from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.loading import packing
from podlaw.engine.loading.digest_format import published_digest
from podlaw.engine.loading.packing import pack, unpack
from podlaw.engine.loading.parsed_files import parse_file
from podlaw.engine.loading.plain_data import meaning, to_data
from podlaw.engine.syntax.rule_files import RuleFile
from tests.places import RULES
from tests.rule_folders import OVERWRITE, files


@pytest.fixture(scope="module")
def rule():
    return parse_file(RuleFile("equal.yaml", "house/equal.yaml", OVERWRITE.encode())).rule_set.rules[0]


@pytest.mark.parametrize("view", [repr, to_data, meaning, published_digest, words_in, content_of])
def test_a_packed_rule_looks_like_its_original(rule, view):
    assert view(unpack(pack(rule))) == view(rule)


def test_a_packed_rule_has_the_mutants_of_its_original():
    text = files("1.0.0", highest=100)["rules.yaml"]
    rule = parse_file(RuleFile("rules.yaml", "house/rules.yaml", text.encode())).rule_set.rules[0]
    assert list(of_rule(unpack(pack(rule)), {})) == list(of_rule(rule, {}))


def test_a_packed_rule_equals_its_original_in_another_process_too(rule):
    assert unpack(pack(rule)) == rule
    assert pickle.loads(pickle.dumps(unpack(pack(rule)))) == rule  # noqa: S301


def test_the_digest_and_the_words_of_an_expression_need_no_unpacking(rule, monkeypatch):
    source = rule.bindings[0].loop.source
    packed = unpack(pack(source))
    monkeypatch.delattr(packing, "unpack")
    assert words_in(packed) == {"pod", "containers"}
    assert meaning(packed) == meaning(source)


def test_a_changed_copy_has_its_own_digest_and_words(rule):
    packed = unpack(pack(rule.bindings[0].loop.source))
    changed = replace(packed, word="initContainers")
    assert words_in(changed) == {"pod", "initContainers"}
    assert meaning(changed) != meaning(packed)


@pytest.mark.long
@pytest.mark.parametrize("path", ["policy.yaml", "facts.yaml", "node/facts.yaml", "node/eviction/ranking.yaml"])
def test_a_built_in_file_comes_back_whole(path):
    parsed = parse_file(RuleFile(path, f"rules/{path}", (RULES / path).read_bytes()))
    assert unpack(pack(parsed)) == parsed
