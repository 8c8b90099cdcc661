"""The *topic* of a finding says what it is about. A rule sets it as ``topic`` under ``explain``.

Code that treats some findings specially goes by their topic, so it does not depend on the names of rules.
"""

from enum import StrEnum
from typing import Final

from podlaw.engine.copy_defaults import defaults
from podlaw.engine.values.finding_names import finding_name
from podlaw.v1 import policy_pb2 as pb

TOPIC: Final = "topic"


class FindingTopic(StrEnum):
    """The topics that code treats specially."""

    RATIO = "ratio"
    """The bound is a ratio, not an amount."""
    FIT = "fit"
    """The Pod does not fit on the node."""
    MISSING_STATISTICS = "missingStatistics"
    QUOTA_REQUIREMENT = "quotaRequirement"
    """A quota cannot count the object."""
    REPLICAS = "replicas"
    """A quota has no room for all replicas."""
    ROOM = "room"
    """A quota is too small for something else that the manifests ask for."""
    STUCK_UPDATE = "stuckUpdate"
    """A quota stops the next rolling update."""
    UPDATE = "update"
    """A quota slows an update down, or may stop a later one."""
    SLIP = "slip"
    """An amount is valid, but probably a typo. ``analysis/fixes`` uses this word too, without importing it."""
    SPELLING = "spelling"
    """An amount has a better spelling, but is not a typo, so a fix can build on it."""
    RESOURCE_NAME = "resourceName"
    """The name of a resource is wrong."""
    LEFTOVERS = "leftovers"
    """Finished Jobs or Pods fill a quota."""
    SCALING = "scaling"
    """A sidecar can hinder an autoscaler, but cannot get the Pod rejected."""
    DOUBT = "doubt"
    """A cluster may reject the object, so it is not checked. ``engine/house_defaults.py`` uses this word too."""
    NODE_NOTE = "nodeNote"
    """A doubt about a result on a node. Commands print it next to the fit, and it changes no exit status."""


FIELD_PROBLEM: Final = "fieldProblem"
"""The key in the explanation of a node note that says what is wrong with its ``field``, without naming that field."""

NO_ROOM: Final = (FindingTopic.REPLICAS, FindingTopic.ROOM, FindingTopic.STUCK_UPDATE)
"""The topics of a quota that stops Pods now, or at the next update."""


def topic_of(result: pb.Finding | pb.Check) -> str:
    """Return the topic of a finding or check; "" if it has none."""
    return result.explanation.more.get(TOPIC, "")


def is_node_note(finding: pb.Finding) -> bool:
    """Whether a warning has the topic :attr:`FindingTopic.NODE_NOTE`."""
    return topic_of(finding) == FindingTopic.NODE_NOTE


def mark_as_node_note(finding: pb.Finding) -> None:
    """Give that topic to a warning that does not come from a rule."""
    finding.explanation.more[TOPIC] = FindingTopic.NODE_NOTE.value


def is_from_house_rule(value: pb.Value) -> bool:
    """Whether a house rule has set a value, which Kubernetes may then have rounded."""
    origin = value.origin
    # Rounding sets a field from its own earlier value, so the house rule is one step back.
    is_rounded = origin.source.endswith(value.path) and origin.earlier.rule.house
    explanation = defaults("explanations").get(finding_name(origin.rule.ruleset, origin.rule.rule), {})
    return origin.rule.house or is_rounded or explanation.get(TOPIC) == "rounding"
