"""What must hold for any input of the parsers. Each target takes bytes, and has seeds to start from."""

import contextlib
import json
from functools import cache

from podlaw.engine import Policy, Request, RequestError
from podlaw.engine.errors import NOWHERE
from podlaw.engine.runtime.fact_reader import RecordReader
from podlaw.engine.runtime.facts import FactRecord
from podlaw.engine.runtime.json_patch import Patches
from podlaw.engine.runtime.read_errors import ReadErrors
from podlaw.engine.syntax import expression_parser, yaml_nodes
from podlaw.engine.syntax.expression_tree import ExpressionError
from podlaw.engine.values.quantity import Quantity, QuantityError, QuantityTooLarge, parse_untrimmed
from podlaw.manifests.decoding import decoder, plain_json
from tests.places import ROOT
from tests.quantity import reference


def quantities(data):
    """Quantities and their sums are those of the reference, which follows Kubernetes step by step."""
    pairs = []
    for text in data.decode(errors="replace").split()[:2]:
        try:
            pairs.append((parse_untrimmed(text), text))
        except QuantityTooLarge:
            return
        except QuantityError:
            with contextlib.suppress(reference.RefusedError):
                raise AssertionError(f"the reference reads {reference.read(text)}") from None
    pairs = [(amount, reference.read(text)) for amount, text in pairs if abs(amount.exponent) + len(text) < 200]
    if len(pairs) == 2 and all(amount.sign for amount, _ in pairs):
        pairs.append((pairs[0][0].add(pairs[1][0]), reference.added(pairs[0][1], pairs[1][1])))
    for amount, held in pairs:
        expected = held.exact, reference.text(held), reference.scaled(held, 0), reference.scaled(held, -3)
        assert (amount.exact, amount.text, amount.value, amount.milli) == expected


def expressions(data):
    """A text is an expression, or gets an error."""
    with contextlib.suppress(ExpressionError):
        assert str(expression_parser.parse(yaml_nodes.Text(data.decode(errors="replace"), NOWHERE)))


def yaml_to_json(data):
    """A file gives JSON values or an error, and as a rule file a tree or problems."""
    with contextlib.suppress(decoder.ManifestError):
        for document in decoder.decode_all(data):
            json.loads(decoder.encode(document.value))
    tree, problems = yaml_nodes.read(data, "rules.yaml")
    assert tree is not None or problems


def json_decoders(data):
    """The fast decoder and encoder give the values, literals and errors of the careful ones."""

    def outcome(module):
        try:
            value = module.decode(data)
        except decoder.ManifestError as error:
            return str(error)
        return repr(value), module.encode(value)

    assert outcome(plain_json) == outcome(decoder)


CONTAINER = {
    "name": "app",
    "image": "app",
    "env": [{"name": "A", "valueFrom": {"fieldRef": {}}}],
    "resources": {"limits": {"memory": "1024Mi", "example.com/a": 1}, "requests": {"cpu": "0.1"}},
}
POD = {
    "metadata": {"name": "web", "labels": {"b": "1", "a": "2"}},
    "spec": {
        "containers": [CONTAINER],
        "initContainers": [{"name": "first", "image": "app"}],
        "volumes": [{"name": "token", "projected": {"sources": [{"secret": {}}]}}],
    },
}
DEFAULTS = {"metadata": {"name": "defaults"}, "spec": {"limits": [{"type": "Container", "default": {"cpu": "1"}}]}}
VALUES = [None, "", "a b", "ä", "\ud800", "1", "1000m", "1n", "1.5Gi", 1, 2**64, 0.5, True, [], [{}], [None], ["a"], {}]
VALUES += [{"cpu": "2", "a/b": "1"}, {"cpu": "1n"}, {"cpu": None}, {"ä": "1"}, {"a b": "c"}, {"limits": {"cpu": "3"}}]


@cache
def shipped():
    return Policy.load(ROOT / "rules")


@cache
def reader(is_generated):
    policy = shipped()
    new = RecordReader(policy.outline.fact_schema, "1.35")
    new.warm_up = 0 if is_generated else 2**63
    return new


@cache
def declared_paths(kind):
    """All places that the fact schema declares in an object, and the objects on the way to them."""
    paths = set()
    for field in shipped().outline.fact_schema.kinds[kind].fields.values():
        path, element = (*field.path, 0) if field.type.of else field.path, field.type.of or field.type
        if field.path:
            paths |= {path[:end] for end in range(1, len(path) + 1)}
            paths |= {path + rest for rest in (declared_paths(element.name) if element.kind else ())}
    return sorted(paths, key=str)


def with_value(whole, path, value):
    if not path:
        return value
    if path[0] == 0:
        first, *others = whole if isinstance(whole, list) and whole else [None]
        return [with_value(first, path[1:], value), *others]
    whole = whole if isinstance(whole, dict) else {}
    return {**whole, path[0]: with_value(whole.get(path[0]), path[1:], value)}


def pod_of(data):
    """A Pod in which each three bytes put some value at some place."""
    pod, paths = POD, declared_paths("Pod")
    for high, low, value in zip(data[0:30:3], data[1::3], data[2::3], strict=False):
        pod = with_value(pod, paths[(high * 256 + low) % len(paths)], VALUES[value % len(VALUES)])
    return pod


def content(value):
    """All that rules can see of a value, in order."""
    if isinstance(value, FactRecord):
        fields = [content(getattr(value, attribute, "unset")) for attribute in value.attributes.values()]
        return value.kind, value.root, value.path, value.position, value.source, value.whole, fields
    if isinstance(value, dict):
        return "map", [(name, content(inner)) for name, inner in value.items()]
    if isinstance(value, list):
        return list(map(content, value))
    return value.__reduce__() if isinstance(value, Quantity) else repr(value)


def fact_readers(data):
    """Generated readers give the facts and errors of the careful one."""

    def outcome(own):
        errors = ReadErrors()
        pod = own.read({"pod": pod_of(data)}, errors)["pod"]
        return (
            errors.violations,
            sorted(errors.refused)[:1],
            errors.violations or own.restorer.restore(pod),
            content(pod),
        )

    assert outcome(reader(True)) == outcome(reader(False))


def patches(data):
    """The patch from the log of effects is the one that comparing the objects gives."""
    with contextlib.suppress(RequestError):
        made = shipped().evaluate(Request({"pod": pod_of(data), "limitRanges": [DEFAULTS]})).patches
        assert not isinstance(made, Patches) or made["pod"] == made.by_comparison("pod")


SEEDS = {
    quantities: [b"100m 1.5", b"1Gi 512Mi", b"-1e3 12E", b"9007199254740991 1", b"9223372036854775807 0.1n"],
    expressions: [
        b'any c in pod.containers where c.limits["cpu"] is present and not c.name in ["a", "b\\n"]',
        b'if a.b >= 1.5Gi then "{x} of {y}" else text(-(1 + 2) * 3 div 4 otherwise 0)',
        b"(sum of c.requests for c in pod.containers where c.image is not empty)",
    ],
    yaml_to_json: [
        b"a: &x {b: [1, 0x1f, 1e3, ~, yes, 1_0, 1:30]}\nc:\n  <<: *x\n  1.5: !!str 1\n---\n- |\n  text\n- ${A}\n",
        b'a: !!binary aGk=\n"\\u00e4": !!float 1\n? !!int "2"\n: 2001-01-01\n',
        "\ufeffa: 'b'\r\n".encode("utf-16-le"),
        b'{"a": 1, "a": -0.0}\n{"b": "\\ud800"}',
    ],
    json_decoders: [
        b'{"a": [1, -2, 1.50, 1E-3, true, null, 18446744073709551616], "b": {"c": "d:e\\n\\u00e4\\"{"}}',
        *(b'{"a": 1, "a": 2}', b'{"a": 1, "a": "\\u003A"}', b'{"a": -0}', b'{"a": -0, "b": "\\u002d"}'),
        *(b'{"a": -0, "b": 0.00000001}', b'{"a": "\\ud800"}', b'{"a": NaN}', b"{} {}", b'{"a": %s}' % (b"1" * 513)),
        *(b'{"]\\"]": %s%s}' % (b"[" * depth, b"]" * depth) for depth in (99, 100)),
        *(b'{"a": %s"",%s"", [%s}' % (b"[" * depth, b"[]," * 9, b"]" * (depth + 1)) for depth in (98, 99)),
    ],
    fact_readers: [b"abc"],
    patches: [b"abc"],
}
