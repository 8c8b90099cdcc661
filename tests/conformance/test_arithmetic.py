"""Ordinary mistakes in arithmetic fail a profile on each single version, because all versions get the same inputs."""

import hashlib
import json
import re
from collections import defaultdict

import pytest

from tests.conformance.planted_bugs import failures, plant
from tests.places import CASES
from tests.recorded import recorded
from tests.repetition import long_except
from tests.versions import MINORS

ROUNDED = "Math.round(digits * units[unit])"
EXACT_RATIO = "BigInt(l.n) * 1000n > BigInt(ratio) * BigInt(q.n)"
DECIMAL = 'Decimal(one.rstrip("kKMGTi"))'
UNIT = '(DECIMAL | BINARY)[one.lstrip("0123456789.")]'
VOLUME_USAGE = 'figure(measured, volume["name"], "usedBytes")'
POD_USAGE = 'figure(entry, STORAGE, "usedBytes")'
CONTAINER_USAGE = 'sum(figure(container, part, "usedBytes") for part in parts)'
QUANTITY = 'Decimal(text.rstrip("mkKMGTi")) * UNITS[text.lstrip("0123456789.")]'
MI = "1048576e3"  # in thousandths

BUGS = {
    "a float is truncated": ("limit-range", ROUNDED, "Math.trunc(digits * units[unit])"),
    "a float is rounded up": ("limit-range", ROUNDED, "Math.ceil(digits * units[unit])"),
    "a default of 0 is missing": ("limit-range", "r => !c[side][r]", "@ && item[side][r].n"),
    "a maximum in 32 bits": ("limit-range", "l?.n > max", "l?.n % 2 ** 32 > max % 2 ** 32"),
    "a minimum with a tolerance": ("limit-range", "q.n < min", "@ * (1 - 1e-9)"),
    "validation in whole Mi": ("limit-range", "c.requests[r].n > c.limits[r].n", f"@ + (r === 'cpu' ? 0 : {MI})"),
    "a total by 32-bit floats": ("limit-range", "b?.n > a.n", "Math.fround(b?.n) > Math.fround(a.n)"),
    "a ratio as a 32-bit float": ("limit-range", "(l.n / q.n).toFixed", "Math.fround(l.n / q.n).toFixed"),
    "a class from truncated floats": ("qos", ROUNDED, "Math.trunc(digits * units[unit])"),
    "a class from floats": ("qos", ROUNDED, "digits * units[unit]"),
    "a class in whole Mi": ("qos", "q === l", f"(l > 1e9 ? Math.floor(q / {MI}) === Math.floor(l / {MI}) : @)"),
    "a class in 32 bits": ("qos", "q === l", "q % 2 ** 32 === l % 2 ** 32"),
    "a limit as a float": ("local-storage", f"{DECIMAL} * {UNIT}", f"int(float({DECIMAL}) * {UNIT})"),
    "a volume in 32 bits": ("local-storage", VOLUME_USAGE, "@ % 2**32"),
    "a Pod in whole Ki": ("local-storage", POD_USAGE, "@ // 1024 * 1024"),
    "a container in 32 bits": ("local-storage", CONTAINER_USAGE, "@ % 2**32"),
    "a request as a float": ("eviction", DECIMAL, "float(@)"),
    "a difference in 32 bits": ("eviction", "request - usage", "(@ + 2**31) % 2**32"),
    "a difference in whole Mi": ("eviction", "request - usage", "(@) // 2**20"),
    "process counts as texts": ("eviction", '-figure(entry, "process_stats", "process_count")', "str(@)"),
    "a sum of truncated floats": ("requests", QUANTITY, "Decimal(int(float(@) * 1000)) / 1000"),
    "a sum in 32 bits": ("requests", "float(amount)", "float(amount % 2**32)"),
}
"""The profile, a piece of its program, and what replaces that; ``@`` stands for the piece."""


@pytest.fixture(scope="module")
def cases():
    return [case for case in recorded([CASES / "profiles.jsonl"], 1) if "/arithmetic/" in case.id]


@pytest.mark.parametrize("bug", long_except(BUGS, ["a volume in 32 bits"]))
def test_a_mistake_fails_on_each_version(cases, tmp_path, bug):
    profile, right, wrong = BUGS[bug]
    found = failures(profile, plant(profile, right, wrong, tmp_path), cases)
    assert sorted(found) == MINORS
    assert all(result.differing for result in found.values()), "the program must answer wrongly, not crash"


@pytest.mark.long
@pytest.mark.parametrize(
    "wrong",
    [
        pytest.param("l.n * 1000 > ratio * q.n", id="53 bits"),
        pytest.param("BigInt(l.n) * 1000n > BigInt.asIntN(64, BigInt(ratio) * BigInt(q.n))", id="63 bits"),
        pytest.param("BigInt(l.n) * 1000n > BigInt.asUintN(64, BigInt(ratio) * BigInt(q.n))", id="64 bits"),
    ],
)
def test_an_inexact_product_fails_where_the_ratio_is_exact(cases, tmp_path, wrong):
    found = failures("limit-range", plant("limit-range", EXACT_RATIO, wrong, tmp_path), cases)
    assert sorted(found) == MINORS[MINORS.index("1.38") :]
    assert all("ratio-product-beyond" in result.case.id for result in found.values())


@pytest.fixture(scope="module")
def by_name():
    """The cases that are recorded for every version, by their id without the version, and then by version."""
    found = defaultdict(dict)
    for file in ("profiles", "realistic-profiles", "large-amounts"):
        for case in map(json.loads, (CASES / f"{file}.jsonl").read_bytes().splitlines()):
            found[case["id"].partition("@")[0]][case["kubernetes"]] = case
    return found


def shared_part(case):
    """Return an input without what has to differ between versions."""
    given = dict(case["input"])
    if "/realistic/" in case["id"]:
        given.pop("summary", None)  # its usages are moved to where the answer of the version changes
    # Before 1.35, an ordinary init container has no restart policy.
    return re.sub(r', "restartPolicy": "(Never|OnFailure)"', "", json.dumps(given))


def may_need_a_substitute(case):
    """Versions validate pod-level resources differently, and Pods with sidecars can tie in the ranking of only one."""
    is_ranked_with_sidecars = {"ranking", "sidecars"} <= set(case["tags"]) and "/realistic/" in case["id"]
    return "pod-level-resources" in case["tags"] or is_ranked_with_sidecars


@pytest.mark.long
def test_all_versions_get_the_same_inputs(by_name):
    assert [name for name, cases in by_name.items() if sorted(cases) != MINORS] == []
    comparable = {name: cases for name, cases in by_name.items() if not may_need_a_substitute(cases["1.35"])}
    assert [name for name, cases in comparable.items() if len(set(map(shared_part, cases.values()))) > 1] == []


ADDED_LATER = (
    "/arithmetic/",
    "large-amount/",
    "/disks/git-repo",
    "/disks/request-beside-pod-level-resources",
    "/ratios/one-byte-above",
    "/several/third-bound-applies",
    "/last-of-many",
    "/pod-level/one-request-above-nothing",
    "/pod-level/init-containers-do-not-add-up",
)


@pytest.mark.long
def test_the_cases_of_0_13_0_keep_their_ids_and_for_1_35_their_inputs(by_name):
    """Users select cases by their ids. The digest is from the files of that release."""
    kept = [cases["1.35"] for name, cases in by_name.items() if not any(part in name for part in ADDED_LATER)]
    text = json.dumps([[case["id"], case["input"], case["expect"]] for case in kept])
    assert hashlib.sha256(text.encode()).hexdigest()[:16] == "ad9871323b602466"
