"""Parses each file of a rules folder on its own, so that unchanged files need not be parsed again."""

import hashlib
import json
from collections.abc import Callable

from podlaw.engine.errors import PolicyError, Problem
from podlaw.engine.syntax import schema_errors
from podlaw.engine.syntax.fact_schema import read_fact_schema
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.rule_files import RuleFile
from podlaw.engine.syntax.rule_parser import read_rule_set
from podlaw.engine.syntax.rule_tree import RuleSet
from podlaw.engine.syntax.yaml_nodes import Mapping, Node, Text, as_mapping, plain_value, read_file
from podlaw.engine.values.records import Record

SCHEMAS = {"policy.yaml": "policy", "facts.yaml": "facts"}


class ParsedFile(Record, frozen=True):
    """One parsed file. Which fields are set depends on its type; a file of tests or examples has only ``problems``."""

    rule_set: RuleSet | None = None
    node: Node | None = None
    """The YAML of a ``policy.yaml`` or ``facts.yaml``."""
    digest: str = ""
    """A digest of the content, without comments and layout."""
    problems: tuple[Problem, ...] = ()
    stage: Text | None = None
    """The stage that a rule set of an extension names for itself."""
    kinds: str = ""
    """The JSON of a file like ``rules/kinds.yaml``, which says where Kubernetes kinds keep their Pod templates."""
    fact_schema: FactSchema | None = None
    """What a ``facts.yaml`` declares, if it has no problems on its own, and nothing has been merged into it."""

    @property
    def affects_answers(self) -> bool:
        """False for a file of tests or examples, which has no digest."""
        return bool(self.digest)


Parse = Callable[[RuleFile], ParsedFile]
Files = dict[str, ParsedFile]
"""The files of a folder, by their paths within it."""


def parse_file(file: RuleFile) -> ParsedFile:
    """Parse one file of any type.

    :raises PolicyError: if it is not YAML, or repeats a key; other errors within it are problems of the result.
    """
    if file.examples_of:  # parsed only when the examples run
        return ParsedFile()

    node, yaml_problems = read_file(file)
    parsed = ParsedFile() if node is None else _parse_node(node, file.path)
    if yaml_problems:
        raise PolicyError([*yaml_problems, *parsed.problems])
    return parsed


def _parse_node(node: Node, path: str) -> ParsedFile:
    """Recognize the type of a file by its name and its top-level keys, and check it against the schema of that type."""
    keys = as_mapping(node).keys()
    if is_test_file(node):
        return ParsedFile(problems=tuple(schema_errors.problems(node, "tests")))
    if "examples of" in keys and "ruleset" not in keys:
        hint = "call it NAME.examples.yaml, and put it beside the rules in NAME.yaml"
        problem = node.place.problem("the name of this file does not say whose examples it has", hint)
        return ParsedFile(problems=(problem,))

    digest = hashlib.sha256(json.dumps(plain_value(node), sort_keys=True).encode()).hexdigest()
    file_name = path.rpartition("/")[2]
    if schema := SCHEMAS.get(file_name):
        if schema == "policy" and "extends" in keys:
            schema = "extension"
        problems = tuple(schema_errors.problems(node, schema))
        fact_schema = _read_sound_facts(node) if schema == "facts" and not problems else None
        return ParsedFile(node=node, digest=digest, problems=problems, fact_schema=fact_schema)

    if ("kinds" in keys or "harmless" in keys) and "ruleset" not in keys:
        problems = tuple(schema_errors.problems(node, "kinds"))
        return ParsedFile(digest=digest, problems=problems, kinds=json.dumps(plain_value(node)))
    return parse_rule_set(node, digest)


def _read_sound_facts(node: Node) -> FactSchema | None:
    """Read facts ahead, so that they are cached with their file. The loader reports any problems after merging."""
    reader = Reader()
    fact_schema = read_fact_schema(reader, node)
    return None if reader.problems else fact_schema


def parse_rule_set(node: Node, digest: str) -> ParsedFile:
    """Return the rule set in the YAML of a file."""
    reader = Reader()
    reader.problems += schema_errors.problems(node, "ruleset")

    top = as_mapping(node)
    rule_set = read_rule_set(reader, top) if schema_errors.nearest_of(top, "ruleset") else None
    stage = top.get("stage")
    if not isinstance(stage, Text):
        stage = None
    return ParsedFile(rule_set, digest=digest, problems=tuple(reader.problems), stage=stage)


def is_test_file(node: Node) -> bool:
    """Whether a file contains tests by policy authors."""
    return isinstance(node, Mapping) and node.get("tests") is not None
