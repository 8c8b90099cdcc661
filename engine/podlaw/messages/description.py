"""Converts a policy to the message that describes it."""

from functools import cache

from podlaw.engine import Policy
from podlaw.engine.inspection import compiled_digest, house_inputs
from podlaw.messages.requests.facets import internal_facets, known_facets
from podlaw.v1 import policy_pb2 as pb


@cache
def policy_message(policy: Policy) -> pb.PolicyDescription:
    """Return the description of a policy: its versions, operations, questions, facets and rule sets."""
    return pb.PolicyDescription(
        version=policy.version,
        digest=policy.digest,
        minors=[
            pb.MinorDescription(kubernetes=minor, digest=compiled_digest(policy, minor)) for minor in policy.minors
        ],
        default_kubernetes=policy.default_minor,
        operations=policy.operations,
        questions=[
            pb.QuestionDescription(
                name=question.name, about=question.about, needs=question.needs, internal=question.is_internal
            )
            for question, _ in policy.questions.values()
        ],
        facets=known_facets(policy),
        internal_facets=internal_facets(policy),
        house_inputs=house_inputs(policy),
        simulations=policy.rules.described_simulations(),
        rule_sets=[
            pb.RuleSetDescription(
                name=rule_set.name, version=rule_set.version, about=rule_set.about, rules=rule_set.rules
            )
            for rule_set in policy.describe()
        ],
    )
