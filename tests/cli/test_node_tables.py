"""Tables about a node stay readable with the long names of real Pods."""

from podlaw.cli.nodes.text import table
from podlaw.cli.output.style import Style


def test_long_names_get_a_line_of_their_own():
    name = "kube-system/kube-controller-manager-control-plane kube-controller-manager"
    lines = table([("container", "oom_score_adj", "cpu.max"), (name, "-997", "no limit")], Style())
    assert [line.strip() for line in lines] == ["container", "oom_score_adj  cpu.max", name, "-997           no limit"]
