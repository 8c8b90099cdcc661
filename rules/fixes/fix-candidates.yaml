# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: fix-candidates
version: 0.4.0
about: The amounts that the search tries for a rejection.

rules:
- name: remedy
  about: >-
    What is left in a quota says nothing about what a container needs, so no object is shrunk to fit into one. Nor is the
    size of a claim guessed, or an amount removed because its name is wrong.
  source: resourcequota.CheckRequest, limitranger.minConstraint, maxConstraint
  first:
  - when: matches(rejection.name, "quota-limits/exceeded|quota-requirements/unknown-usage|claims/storage-asked-for")
    conclude: {remedy: none}
  - when: matches(rejection.name, "limit-range(/|-claims/claim-)(minimum|maximum)")
    conclude: {remedy: amount}
  - when: rejection.name = "resource-requirements/resource-name"
    conclude: {remedy: name}
  - conclude: {remedy: any}
  examples:
  - given: {rejection: {name: resource-requirements/resource-name}}
    concludes: {remedy: name}
  - given: {rejection: {name: quota-limits/exceeded}}
    concludes: {remedy: none}
  - given: {rejection: {name: limit-range/maximum}}
    concludes: {remedy: amount}
  - given: {rejection: {name: house-rules/memory-limit}}
    concludes: {remedy: any}

- name: sources
  about: Ratios and the limits of quotas are not amounts of a container.
  source: v1.LimitRangeItem
  conclude: {amountSources: '["min", "max", "default", "defaultRequest"]'}
  examples:
  - given: {rejection: {name: limit-range/maximum}}
    concludes: {amountSources: [min, max, default, defaultRequest]}

- name: request for a ratio
  about: Up to 1.37, Kubernetes divides in float64, so the exact quotient can fail. The next amount passes.
  source: limitranger.limitRequestRatioConstraint
  # Two targets: the quotient, and 1m more.
  for each: {margin: "[0, 1]"}
  let:
    # An amount of 0 is like none: it says nothing about what the container needs.
    rejected: if (rejection.amount otherwise 0) > 0 then rejection.amount else absent
    limit: rejected otherwise rejection.podLimits[rejection.resource]
    ratioInThousandths: float64(milliValue(quantity(rejection.bound)))
    least: int64(ceiling(float64(milliValue(limit)) * 1000 / ratioInThousandths))
    # A rejection without an amount is about the whole Pod.
    podRequest: if rejected is absent then rejection.podRequests[rejection.resource] else absent
  when: rejection.isRatio and least is present and least > 0
  conclude:
    targets: "Target(atLeast: milliQuantity(least + margin), observed: podRequest)"
  keep: each
  examples:
  - given: {rejection: {name: limit-range/limit-to-request-ratio, amount: 900m, bound: "4"}}
    concludes: {targets: [{atLeast: 225m}, {atLeast: 226m}]}
  - given:
      rejection: {name: limit-range/limit-to-request-ratio, resource: cpu, bound: "3",
        conclusions: {limitRangerPodRequests: {cpu: 100m}, limitRangerPodLimits: {cpu: 10}}}
    concludes: {targets: [{atLeast: 3334m, observed: 100m}, {atLeast: 3335m, observed: 100m}]}
  - given: {rejection: {name: limit-range/maximum, amount: 900m, bound: "4"}}
    silent: true
  - given:
      rejection: {name: limit-range/limit-to-request-ratio, resource: cpu, amount: 0, bound: "2",
        conclusions: {limitRangerPodLimits: {cpu: 0}}}
    silent: true

- name: resize
  about: The advice is given only if the resize is admitted, and leaves nothing that an update cannot change.
  source: validation.ValidatePodResize
  when: rejection.name = "pod-updates/resources-in-an-update"
  conclude:
    subresourceToTry: '"resize"'
    subresourceAdvice: >-
      "an update cannot change the resources of a Pod, but the new ones are admitted as a resize. To keep them, send them unchanged
      to the resize subresource: `kubectl patch --subresource resize`"
  examples:
  - given: {rejection: {name: pod-updates/resources-in-an-update}}
    concludes:
      subresourceToTry: resize
      subresourceAdvice: >-
        an update cannot change the resources of a Pod, but the new ones are admitted as a resize. To keep them, send them unchanged
        to the resize subresource: `kubectl patch --subresource resize`
  - given: {rejection: {name: pod-updates/image-in-an-update}}
    silent: true

internal: true
define:
  isRatio:
    about: Whether a limit is too many times its request.
    given: {finding: Rejection}
    is: finding.name = "limit-range/limit-to-request-ratio"
