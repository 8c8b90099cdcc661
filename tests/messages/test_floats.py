"""The JSON of a conclusion spells floats as the module ``json`` does, which is what all releases have sent."""

import json
import random

import pytest

from podlaw.engine import Request
from podlaw.manifests.decoding.plain_json import encode_like_python
from podlaw.messages.responses.verdict import write_verdict
from podlaw.v1 import policy_pb2 as pb
from tests.language import small

FACTS = """
inputs:
  number: {type: float64, about: A number.}
kinds: {}
conclusions:
  result: {type: float64, about: The same number.}
"""
RULES = """
rules:
- {name: repeat, conclude: {result: number}}
"""


@pytest.mark.parametrize("text", ["0.5", "100.0", "0.0001", "1e-05", "-1.5e-07", "1000000000000000.0", "1e+16"])
def test_a_response_keeps_the_spelling(tmp_path, text):
    verdict = small.load(tmp_path, FACTS, RULES).evaluate(Request({"number": float(text)}))
    message = pb.Verdict()
    write_verdict(verdict, pb.EvaluateRequest(), message)
    result = message.conclusions.more["result"]
    assert (result.json, result.text) == (text, text)


def test_floats_of_every_size_in_every_place():
    dice = random.Random(1)  # noqa: S311
    for exponent in range(-323, 308):
        for number in (10.0**exponent, dice.uniform(-10, 10) * 10.0**exponent):
            for value in (number, [number], [number, "é"], {"uid": "4e1", "usage": {"share": number}}):
                assert encode_like_python(value).decode() == json.dumps(
                    value, ensure_ascii=False, separators=(",", ":")
                )
