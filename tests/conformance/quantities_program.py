"""A program for the profile quantities that knows only what docs/profiles.md says."""

import json
import math
import re
import sys
from decimal import Decimal
from fractions import Fraction

DECIMAL = {"E": 18, "P": 15, "T": 12, "G": 9, "M": 6, "k": 3, "": 0, "m": -3, "u": -6, "n": -9}
BINARY = {"Ei": 60, "Pi": 50, "Ti": 40, "Gi": 30, "Mi": 20, "Ki": 10, "": 0}
SYNTAX = re.compile(r"([+-]?(?:\d+\.?\d*|\.\d+))(?:([numkMGTPE]?)|([KMGTPE]i)|[eE]([+-]?\d+))")


def largest(value, units):
    return next(f"{value / size}{suffix}" for suffix, size in units.items() if (value / size).denominator == 1)


def canonical(value, *, is_binary, has_exponent):
    if not value:
        return "0"
    if is_binary and value.denominator == 1 and abs(value) >= 1024:
        return largest(value, {suffix: 2**power for suffix, power in BINARY.items()})
    if has_exponent:
        return largest(value, {f"e{power}" if power else "": Fraction(10) ** power for power in DECIMAL.values()})
    return largest(value, {suffix: Fraction(10) ** power for suffix, power in DECIMAL.items()})


def answer(text):
    if not (match := SYNTAX.fullmatch(text)):
        return {"valid": False}
    number, decimal, binary, exponent = match.groups()
    unit = 2 ** BINARY[binary] if binary else Fraction(10) ** int(exponent or DECIMAL[decimal])
    exact = Fraction(number) * unit
    nanos = math.ceil(abs(exact) * 10**9) * (-1 if exact < 0 else 1)
    printed = canonical(Fraction(nanos, 10**9), is_binary=bool(binary), has_exponent=bool(exponent))
    return {"valid": True, "value": f"{Decimal(f'{nanos}e-9'):f}", "canonical": printed}


if __name__ == "__main__":
    for case in map(json.loads, sys.stdin):
        expect = {"quantity": answer(case["input"]["quantity"])}
        sys.stdout.write(json.dumps({"id": case["id"], "expect": expect}) + "\n")
        sys.stdout.flush()
