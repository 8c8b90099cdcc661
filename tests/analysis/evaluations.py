"""Counts the work of a search for a fix."""


def record_evaluations(policy, monkeypatch):
    """Return a list that receives each request that the policy evaluates from now on."""
    requests = []
    evaluate = policy.evaluate

    def recording(request, *more):
        requests.append(request)
        return evaluate(request, *more)

    monkeypatch.setitem(vars(policy), "evaluate", recording)  # `setattr` would leave a bound method behind
    return requests
