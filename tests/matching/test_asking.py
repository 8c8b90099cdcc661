"""What a matcher asks the engine, which remembers nothing of an earlier run."""

import pytest

from podlaw.engine.matching.lowering import Condition, MatchRule
from podlaw.engine.matching.ruleset import EngineFault, EngineRuleset
from tests.matching.rows import match_all, matcher_of

RULES = [MatchRule(1, (Condition(0, "gte", limit),)) for limit in (-1, 0, 1)]


@pytest.fixture
def asked(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The rows that the engine is asked about, in order."""
    found: list[str] = []
    run = EngineRuleset.run

    def watched(self: EngineRuleset, row: str) -> list[int]:
        found.append(row)
        return run(self, row)

    monkeypatch.setattr(EngineRuleset, "run", watched)
    return found


def test_the_engine_is_asked_only_about_the_shapes_of_its_rules(asked: list[str]) -> None:
    assert match_all(matcher_of(RULES), [(1, 0), (1, -1), (2, 1)]) == [(0, 0), (0, 1), (1, 0)]
    assert asked == ['"k":1,"c0":0', '"k":1,"c0":-1']


def test_truth_values_are_numbers(asked: list[str]) -> None:
    matcher = matcher_of([MatchRule(0, (Condition(0, "eq", 1), Condition(1, "eq", 0)))])
    assert match_all(matcher, [(0, True, False), (0, 1, 0), (0, False, False)]) == [(0, 0), (1, 0)]
    assert asked == ['"k":0,"c0":1,"c1":0', '"k":0,"c0":1,"c1":0', '"k":0,"c0":0,"c1":0']


def test_a_matcher_answers_again_after_a_fault(monkeypatch: pytest.MonkeyPatch) -> None:
    matcher = matcher_of(RULES)

    def fails(_: EngineRuleset, __: str) -> list[int]:
        raise EngineFault("broken")

    with monkeypatch.context() as broken:
        broken.setattr(EngineRuleset, "run", fails)
        with pytest.raises(EngineFault, match="broken"):
            matcher.run((1, 0))
    assert sorted(matcher.run((1, 0))) == [0, 1]
