"""`evaluate` reads no cluster, and points to the command that does."""

import pytest

from podlaw.cli.arguments import parse


@pytest.mark.parametrize(
    ("typed", "advice"),
    [
        ("-f web.yaml --context prod", "why --context prod -f web.yaml"),
        ("--context prod", "why --context prod -f FILE"),
        ("--context=prod web.yaml", "why --context prod -f web.yaml"),
        ("--kubeconfig k -n shop -f a.yaml b --fix", "why --kubeconfig k --namespace shop -f a.yaml b"),
    ],
)
def test_evaluate_points_to_why(podlaw, typed, advice):
    ran = podlaw("evaluate", *typed.split())
    assert ran.err.endswith(f"try: podlaw {advice}\n")
    assert ran.status == 2
    assert parse(advice.split()).filename


def test_another_mistake_does_not(podlaw):
    assert "why" not in podlaw("evaluate", "-f", "web.yaml", "--nonsense").err.splitlines()[-1]


@pytest.mark.parametrize(
    ("typed", "advice"),
    [
        ("explain --context prod", "why --context prod -f FILE"),
        ("quota --context prod web.yaml", "why --context prod -f web.yaml"),
        ("upgrade --to 1.37 --context prod", "audit --context prod --to 1.37"),
        ("upgrade --to 1.37 -f web.yaml --kubeconfig k", "audit --context NAME --kubeconfig k --to 1.37"),
    ],
)
def test_other_commands_for_files_point_to_one_for_clusters(podlaw, typed, advice):
    assert podlaw(*typed.split()).err.endswith(f"try: podlaw {advice}\n")
    assert parse(advice.split()).context


@pytest.mark.parametrize("typed", ["quota --cluster prod", "evaluate -l app=web", "cases record --context prod"])
def test_the_value_of_an_unknown_option_is_not_taken_for_a_file(podlaw, typed):
    assert "try:" not in podlaw(*typed.split()).err
