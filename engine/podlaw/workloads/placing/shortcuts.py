"""Says which shortcuts give the same answers as asking the rules about each Pod on each node.

They all assume that amounts decide a fit. Under other rules than the shipped ones, any field of a Pod or Node can.
"""

from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple

from podlaw.engine.policy import Policy, shipped_policy
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.local_client import LocalClient


class Shortcuts(NamedTuple):
    """What the rules allow."""

    may_share_fits: bool = False
    """Whether the fit of one Pod on one node, with its findings, holds for Pods and Nodes that are alike."""
    may_skip_full_nodes: bool = False
    """Whether what a node has free for one new Pod is what it has free for the next."""


def find_shortcuts(ask: Ask, policy_digest: str) -> Shortcuts:
    """Return what the rules allow with which ``ask`` has given an answer. Of a server's, only the digest is known."""
    client = getattr(ask, "__self__", None)
    policy = client.policy if isinstance(client, LocalClient) else shipped_policy()
    if policy.digest != policy_digest:
        return Shortcuts()
    if policy.rules.files is not None and policy.rules.files.is_shipped and not policy.rules.simulations:
        return Shortcuts(may_share_fits=True, may_skip_full_nodes=True)
    return _examine(policy)


def shortcuts_for(answers: Iterable[Answer], ask: Ask) -> Shortcuts:
    """Return what the rules allow that have given some answers."""
    digests = (answer.verdict.policy_digest for answer in answers if answer.verdict is not None)
    return find_shortcuts(ask, next(digests, ""))


@lru_cache(maxsize=2)
def _examine(policy: Policy) -> Shortcuts:
    from podlaw.engine.house_reach import Reach, find_house_reach

    reach = find_house_reach(policy, stage="fit", subpolicy="node", inputs={"node", "nodePods"})
    return Shortcuts(may_share_fits=reach is Reach.NOTHING, may_skip_full_nodes=reach is not Reach.ANYTHING)
