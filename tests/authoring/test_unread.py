"""A failing example whose object has a field in the wrong place says so."""

import pytest

from podlaw.authoring.testing.example_runner import unread_field_hint
from podlaw.engine.syntax.yaml_nodes import Mapping, read


@pytest.mark.parametrize(
    ("given", "path"),
    [
        ("{namespace: {labels: {env: prod}}}", "namespace.labels"),
        ("{container: {image: app}}", "pod.spec.containers.0.resources.image"),
        ("{pod.spec: {container: []}}", "pod.spec.container"),
        ("{namespace: {metadata: {labels: {env: prod}}}}", ""),
        ("{container: {limits: {cpu: 1}}, pod.spec.containers.0: {image: app}}", ""),
        ("{limitRange: {max: {cpu: 1}}, time: '2027-01-01T00:00:00Z', user: {groups: [dev]}}", ""),
    ],
)
def test_what_no_rule_reads(policy, given, path):
    node, _ = read(given.encode(), "rules.yaml")
    assert isinstance(node, Mapping)
    hint = unread_field_hint(policy.outline.fact_schema, node)
    if path:
        assert hint.startswith(f"no rule reads `{path}`: ")
    else:
        assert not hint
