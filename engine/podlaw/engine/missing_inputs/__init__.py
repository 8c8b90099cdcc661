"""Keeps podlaw from admitting an object if an input that was not sent could get it rejected.

    when: (namespace.labels["tier"] otherwise "") = "free"

This rule does not match in a request without a Namespace. But the cluster has one, and the rule may reject the Pod
there. So the answer is "not checked", unless every Namespace admits the Pod.
This concerns the inputs that ``facts.yaml`` declares with ``when absent: unknown``.

When rules are compiled, ``reads`` finds what each rule asks about such inputs, ``stand_ins`` makes up values that give
every possible answer, and ``doubts`` derives rules that say whether the input matters to an object at all. For a
request in which a doubt matches, ``trials`` evaluates the stand-ins. ``subsets`` selects the doubts that run.

If a rule does more than compare with fixed texts, as with `startsWith`, or needs more than 64 stand-ins, it gets none:
the input is open for that rule. A case that only warns raises no doubt, because it cannot change the outcome.

- The object is admitted if no doubt matches, or if every stand-in admits it.
- It is not checked if a stand-in gets it rejected or causes an error, or if the doubt of a rule with an open input
  matches.
- If it is rejected as it was sent, it stays rejected, with a remark if some value of the input may admit it.

A class is different, because built-in rules would take a stand-in for the real one. What a class adds to a field has
an input of its own, a *guess*, which only the ``seen as`` of that field reads. A guess that admits the object also
turns its rejection into "not checked".
"""
