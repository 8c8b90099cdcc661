"""What DescribePolicy marks as internal."""

from podlaw.messages.description import policy_message


def test_internal_questions_and_facets_are_marked(policy):
    description = policy_message(policy)
    marks = {question.name: question.internal for question in description.questions}
    helpers = [
        question.name for name in ("fixes", "diagnosis") for question, _ in policy.parts[name].questions.values()
    ]
    for name in (*helpers, "placement", "outlook"):
        assert marks[name]
    for name in ("fit", "ranking", "oomScore"):
        assert not marks[name]
    internal = set(description.internal_facets)
    assert {"isDrastic", "arrival", "outlooks"} <= internal <= set(description.facets)
    assert internal.isdisjoint(
        {"onNode", "wholeVerdict", "values", "qosClass", "ranking", "nodeConditions", "quotaRoom"}
    )
