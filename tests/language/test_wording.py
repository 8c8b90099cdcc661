"""Messages spell sizes and plurals, and rules can round."""

import pytest

from tests.language import small

FACTS = """
about: Numbers.
inputs:
  thing: {type: Thing, about: A thing.}
conclusions:
  said: {type: text, about: A message.}
kinds:
  Thing:
    about: A thing.
    fields:
      count: {type: int64, path: count, about: A count.}
"""


def said(folder, message, count):
    rule = f"about: a\nrules:\n- name: r\n  conclude:\n    said: message '{message}'\n"
    return small.conclusions(small.load(folder, FACTS, rule), thing={"count": count})["said"]


@pytest.mark.parametrize(
    ("count", "nearest", "up", "down"),
    [
        (1, "1 byte", "1 byte", "1 byte"),
        (1023, "1023 bytes", "1023 bytes", "1023 bytes"),
        (1536, "1.5Ki", "1.5Ki", "1.5Ki"),
        (2**30 + 1, "1Gi", "1.1Gi", "1Gi"),
        (2**30 - 1, "1Gi", "1Gi", "1023.9Mi"),
        (-3 * 2**19, "-1.5Mi", "-1.5Mi", "-1.5Mi"),
        (2**62, "4Ei", "4Ei", "4Ei"),
    ],
)
def test_sizes(tmp_path, count, nearest, up, down):
    message = "{thing.count as bytes}|{binaryQuantity(thing.count) as bytes rounded up}"
    message += "|{exact(thing.count) as bytes rounded down}"
    assert said(tmp_path, message, count) == f"{nearest}|{up}|{down}"


@pytest.mark.parametrize(("halves", "up", "down"), [(3, 2, 1), (4, 2, 2), (-3, -1, -2)])
def test_rounding(tmp_path, halves, up, down):
    half = "exact(thing.count) * 0.5"
    assert said(tmp_path, f"{{roundUp({half})}} {{roundDown({half})}}", halves) == f"{up} {down}"
