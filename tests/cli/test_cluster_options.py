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
