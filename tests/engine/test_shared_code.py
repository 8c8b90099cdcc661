"""Folders that extend the shipped rules share compiled code, which equals the code that each would compile alone."""

import marshal
import zlib
from unittest.mock import Mock

import pytest

from podlaw.engine import Policy, compiler
from podlaw.engine.cache import Cache
from podlaw.engine.caching.keys import PolicyKeys
from podlaw.engine.caching.modules import Module
from podlaw.engine.precompilation import precompile
from podlaw.engine.rules import Rules
from tests.places import ROOT

pytestmark = pytest.mark.long

MANIFEST = "policy: own\nversion: 1.0.0\nextends: kubernetes-resources\n"
RULE = 'ruleset: own\nversion: 1.0.0\nstage: %s\nrules:\n- {name: own, when: pod.name = "a", warn: it is a}\n'


def folder_with(path, files):
    for name, text in ({"policy.yaml": MANIFEST} | files).items():
        (path / name).write_text(text, "utf-8")
    return path


def policy_with(folder, cache):
    tree = Policy.load(folder).rules.tree
    return Policy(tree.outline, Rules(lambda: tree, cache, PolicyKeys("", tree.digest, tree.digest)))


def code_of(policy):
    """The precompiled code of a policy and its subpolicies."""
    parts = policy, *policy.parts.values()
    packed = (item for part in parts for item in part.rules.modules._compressed.items())  # noqa: SLF001
    return {name: marshal.loads(zlib.decompress(data)) for name, data in packed}  # noqa: S302


def compile_all(folder, cache):
    policy = policy_with(folder, cache)
    policy.minors = (policy.default_minor,)
    list(precompile(policy, shares=True))
    return code_of(policy)


@pytest.fixture(scope="module")
def cache(tmp_path_factory):
    """It has the code of a folder that adds nothing, as the image does."""
    filled = Cache(tmp_path_factory.mktemp("cache"))
    compile_all(folder_with(tmp_path_factory.mktemp("empty"), {}), filled)
    return filled


@pytest.mark.slowest
def test_shared_code_equals_fresh_code(cache, monkeypatch):
    house, compile_policy = ROOT / "examples" / "house", Mock(wraps=compiler.compile_policy)
    fresh = compile_all(house, Cache())
    monkeypatch.setattr(compiler, "compile_policy", compile_policy)
    assert compile_all(house, cache) == fresh
    assert 0 < compile_policy.call_count < len(fresh) / 5


@pytest.mark.parametrize(
    "files",
    [
        {"own.yaml": RULE % "limitRanger"},
        {"policy.yaml": MANIFEST + "switch off: {limit-range/limit-to-request-ratio: not wanted}"},
        {"facts.yaml": "facts: 1\nkinds: {Pod: {fields: {host: {type: text, path: spec.hostname, about: Its host.}}}}"},
    ],
    ids=["added rule", "rule switched off", "added field"],
)
def test_a_folder_that_takes_part_gets_its_own_code(cache, tmp_path, files):
    shared, fresh = (policy_with(folder_with(tmp_path, files), own) for own in (cache, Cache()))
    for policy in (shared, fresh):
        policy.rules.modules.precompile(Module(policy.default_minor, policy.question("check"), "CREATE"), shares=True)
    assert code_of(shared) == code_of(fresh)
