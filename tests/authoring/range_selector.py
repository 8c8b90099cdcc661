"""The files of a folder under which a LimitRange applies only to some Pods."""

SELECTOR = """\
ruleset: range-selector
version: 1.0.0
replace:
  appliesTo:
    about: A LimitRange with the label `only-tier` applies only to Pods of that tier.
    given: {range: LimitRange, pod: Pod}
    let:
      wanted: range.labels["only-tier"]
    is: appliesTo(range, pod) and (wanted is absent or wanted = pod.labels["tier"])
"""
MANIFEST = "policy: selector\nversion: 1.0.0\nextends: kubernetes-resources\n"
