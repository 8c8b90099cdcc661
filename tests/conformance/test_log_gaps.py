"""Each command that reads a decision log says how many calls the log has lost."""

import json

import pytest

from podlaw.conformance.case_files.format import LINE, CasesError, read_corpus
from podlaw.server.decision_gaps import Gap, format_gap
from tests.conformance.log_samples import STOPPED, TIME, decision


def gap(count, total, server="a"):
    return format_gap(Gap(count, total, server)).decode()


def reported(count, total, **more):
    fields = {"time": TIME, "level": "warning", "event": "decisions not logged", "count": count, "total": total}
    return json.dumps(fields | more) + "\n"


def as_jq_prints(line, **options):
    return json.dumps(json.loads(line), separators=(",", ":"), **options) + "\n"


FIRST, SECOND, CUT = decision("1"), decision("2"), decision("3")[:-30]


@pytest.fixture
def log(tmp_path):
    return tmp_path / "log.jsonl"


@pytest.mark.parametrize(
    ("lines", "missing"),
    [
        pytest.param([FIRST, SECOND, STOPPED], 0, id="complete"),
        pytest.param([FIRST, SECOND.rstrip()], 0, id="no final line break"),
        pytest.param([FIRST, SECOND, reported(5, 5, event="log lines lost")], 0, id="other lines are lost"),
        pytest.param([FIRST, decision("2", nodeSelector={"id": f"{TIME}/3"})], 0, id="a field like an id"),
        pytest.param([FIRST, gap(100, 100), SECOND, gap(2, 102)], 102, id="two gaps"),
        pytest.param([FIRST, as_jq_prints(gap(7, 7)), SECOND, as_jq_prints(STOPPED)], 7, id="jq"),
        pytest.param([FIRST, as_jq_prints(gap(7, 7), sort_keys=True), SECOND], 7, id="jq with sorted keys"),
        pytest.param([FIRST, decision("2", nodeSelector=json.loads(gap(7, 7)))], 0, id="a field like a gap"),
        pytest.param([gap(2, 102), FIRST, SECOND], 2, id="rotated"),
        pytest.param([FIRST, gap(3, 3), SECOND, gap(3, 3, "b")], 6, id="two servers"),
        pytest.param([FIRST, reported(1, 1), SECOND, reported(270, 271)], 271, id="kubectl logs of 0.11.0"),
        pytest.param(
            [FIRST, reported(1, 1, serverId="a"), gap(5, 5), SECOND, reported(6, 7, serverId="a")], 7, id="in both logs"
        ),
        pytest.param([FIRST, SECOND, CUT], 1, id="cut off"),
        pytest.param([FIRST, SECOND, CUT, "\n", STOPPED], 1, id="cut off before a log line"),
        pytest.param([FIRST, gap(4, 4), SECOND, CUT], 5, id="cut off after a gap"),
        pytest.param([FIRST, CUT, gap(4, 4), SECOND], 4, id="a new writer continues"),
        pytest.param([FIRST, CUT, SECOND], 1, id="a new server continues"),
    ],
)
def test_each_missing_call_counts_once(log, lines, missing):
    log.write_text("".join(lines))
    corpus = read_corpus([log], [].append)
    assert len(corpus.ids) == 2
    assert corpus.missing_calls == missing


@pytest.mark.long
def test_a_line_can_be_cut_off_at_any_byte(log):
    last = decision("2", values=[-1.5e-20, True, False, None, 'ü"\x1e']).rstrip().encode()
    for length in range(1, len(last)):
        log.write_bytes(FIRST.encode() + last[:length])
        assert read_corpus([log], [].append).missing_calls == 1, last[:length]


@pytest.mark.parametrize(
    "lines",
    [
        pytest.param([FIRST, '{"id":"mine","kubernetes":"1.35"'], id="hand-written"),
        pytest.param([FIRST.replace(f"{TIME}/", "mine-"), '{"id":'], id="after a hand-written case"),
        pytest.param([FIRST, SECOND.replace(',"time"', '"time"')], id="edited"),
        pytest.param([FIRST, CUT, "\n", SECOND], id="in the middle"),
    ],
)
def test_other_broken_lines_are_errors(log, lines):
    log.write_text("".join(lines))
    with pytest.raises(CasesError, match=r"log\.jsonl:2: "):
        read_corpus([log], [].append)


@pytest.mark.long
def test_a_line_that_is_too_long_does_not_pass_for_the_end_of_the_log(log):
    log.write_text(FIRST + decision("3", hostname="x" * LINE.size) + SECOND)
    with pytest.raises(CasesError, match=r"log\.jsonl:2: "):
        read_corpus([log], [].append)


def test_a_log_that_has_lost_everything_says_so(log):
    log.write_text(gap(28, 28))
    with pytest.raises(CasesError, match="28 calls are missing"):
        read_corpus([log], [].append)


@pytest.mark.parametrize(
    ("command", "status"),
    [
        ("cases replay", 2),
        ("audit --strict -f", 0),
        pytest.param("rules diff shipped shipped --strict --decisions", 0, marks=pytest.mark.long),
    ],
)
def test_the_summary_has_the_count(podlaw, log, command, status):
    log.write_text(FIRST + SECOND)
    assert "missing" not in podlaw(*command.split(), log).out

    log.write_text(FIRST + reported(1, 1, serverId="a") + gap(100, 100) + SECOND + CUT)
    ran = podlaw(*command.split(), log)
    assert "101 calls are missing from the decision log" in ran.out
    assert ran.status == status


def test_an_audit_reads_calls_with_the_statistics_of_a_node(podlaw, log):
    case = json.loads(FIRST)
    case["input"] |= {"summary": {"pods": []}, "signal": "memory.available", "assumedUsage": {"memory": "1Gi"}}
    log.write_text(f"{json.dumps(case)}\n{CUT}")
    ran = podlaw("audit", "-f", log)
    assert ran.status == 0, ran.out


@pytest.mark.long
def test_programs_get_the_count(podlaw, log):
    log.write_text(FIRST + gap(100, 100))
    assert '{"fact": "missing call", "count": 100}' in podlaw("audit", "-f", log, "-o", "jsonl").out
    assert '"missingCalls": 100' in podlaw("rules", "diff", "shipped", "shipped", "--decisions", log, "-o", "json").out
