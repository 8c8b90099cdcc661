ruleset: house-guaranteed
version: 1.0.0
about: Every Pod is Guaranteed, or has another of the `qosClasses`.
stage: houseRules
when: not isExempt(pod.metadata.namespace, "")
rules:
- name: class not allowed
  source: https://github.com/kyverno/policies/tree/main/other/require-qos-guaranteed
  let:
    allowed: parameters[teamOf(pod.metadata.namespace)].qosClasses
    whom: if pod.spec.resources is present then "the Pod" else "every container"     # pod-level resources decide alone
  when: allowed is not empty and pod.computedClass not in allowed
  deny: 'the Pod is {pod.computedClass}, but must be {join(allowed, " or ")}'
  explain:
    summary: >-
      message "the Pod is {pod.computedClass}, but must be {join(allowed, ' or ')}"
      + (if "Burstable" in allowed and pod.computedClass = "BestEffort" then message ": give {whom} a cpu or memory request"
      else if "Guaranteed" in allowed then message ": give {whom} cpu and memory limits that equal its requests" else "")
  example tables: {parameters: {otherwise: {qosClasses: [Guaranteed]}}}
  examples:
  - about: Without a cpu limit, a Pod is not Guaranteed.
    given: {container: {limits: {memory: 1Gi}}}
    denies: ["the Pod is Burstable, but must be Guaranteed"]
  - about: Limits alone are enough, because Kubernetes copies them to the requests.
    given: {container: {limits: {cpu: 1, memory: 1Gi}}}
    silent: true
