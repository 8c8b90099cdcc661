# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: fix-advice
version: 0.9.0
about: >-
  What people must know before they apply a fix: its risks, what would do instead, and the quota that all replicas need.
  A cut is a change after which a container may get less.

rules:
- name: risk
  source: Kubernetes documentation, Resource Management for Pods and Containers
  for each: {cut: fix.cuts}
  let:
    what: >-
      if cut.new is absent then "is gone"
      else if cut.old is absent or cut.addsLimit then "is new"
      else message "falls from {cut.old} to {cut.new}"
    isInDoubt: decidedBy[cut.side, cut.resource] in changedRuleSets
    consequence: 'if cut.new is absent or isInDoubt then "" else ": " + consequences[cut.side, cut.resource]'
    side: withoutEnd(cut.side, "s")
  # A request that follows its limit is the lesser risk.
  when: >-
    cut.side = "limits"
    or no other in fix.cuts where other.side = "limits" and other.resource = cut.resource
  conclude: {risks: 'message "the {cut.resource} {side} {what}{consequence}"'}
  keep: each
  examples:
  - given:
      fix:
        changes:
        - {side: limits, resource: memory, direction: lower, old: 2Gi, new: 1Gi}
        - {side: requests, resource: memory, direction: lower, old: 2Gi, new: 1Gi}
        - {side: requests, resource: cpu, direction: remove, old: 1}
        - {side: limits, resource: ephemeral-storage, direction: add, new: 1Gi}
    concludes:
      risks:
      - "the memory limit falls from 2Gi to 1Gi: a container that needs more is killed (OOMKilled)"
      - the cpu request is gone
      - "the ephemeral-storage limit is new: a Pod that writes more is evicted"
  - given: {fix: {changes: [{side: requests, resource: memory, direction: raise, old: 1Gi, new: 2Gi}]}}
    silent: true
  - about: a limit of 0 is no limit, so it is harmless to remove it, but not to replace it
    given:
      fix:
        changes:
        - {side: limits, resource: cpu, direction: raise, old: 0, new: 1}
        - {side: limits, resource: memory, direction: remove, old: 0}
    concludes: {risks: ["the cpu limit is new: a container that needs more is throttled"]}
  - about: the consequences of changed rules are left out
    given:
      changedRuleSets: [ranking]
      fix:
        changes:
        - {side: requests, resource: memory, direction: lower, old: 2, new: 1}
        - {side: requests, resource: ephemeral-storage, direction: lower, old: 2, new: 1}
    concludes: {risks: [the memory request falls from 2 to 1, the ephemeral-storage request falls from 2 to 1]}
  - given:
      changedRuleSets: [local-storage]
      fix: {changes: [{side: limits, resource: ephemeral-storage, direction: lower, old: 2, new: 1}]}
    concludes: {risks: [the ephemeral-storage limit falls from 2 to 1]}

- name: risk of a large raise
  about: An amount of 0 is like none, so it says nothing about what the container needs.
  source: podlaw's judgement
  for each: {edit: fix.changes}
  when: edit.old is present and edit.old > 0 and edit.new is present and isLarge(edit.old, edit.new)
  first:
  - when: edit.side = "requests"
    conclude: {largeRaises: 'message "the {edit.resource} request grows from {edit.old} to {edit.new}: that much is reserved, used or not"'}
    keep: each
  - conclude:
      largeRaises: 'message "the {edit.resource} limit grows from {edit.old} to {edit.new}: the Pod can take that much of its node"'
    keep: each
  examples:
  - about: more than fourfold
    given:
      fix:
        changes:
        - {side: requests, resource: cpu, direction: raise, old: 100m, new: 401m}
        - {side: limits, resource: memory, direction: raise, old: 1Gi, new: 8Gi}
    concludes:
      largeRaises:
      - "the cpu request grows from 100m to 401m: that much is reserved, used or not"
      - "the memory limit grows from 1Gi to 8Gi: the Pod can take that much of its node"
  - about: fourfold, and amounts that were missing or 0
    given: {fix: {changes: [{direction: raise, old: 100m, new: 400m}, {direction: add, new: 1}, {direction: raise, old: 0, new: 1}]}}
    silent: true

- name: drastic cut
  about: If the harmless fix needs a larger quota, a cut that fits is offered, but only if it keeps more than half.
  source: podlaw's judgement
  when: any cut in fix.cuts where cut.old is present and (cut.new is absent or cut.new + cut.new <= cut.old)
  conclude: {isDrastic: true}
  examples:
  - given: {fix: {changes: [{side: limits, resource: memory, direction: lower, old: 2Gi, new: 1Gi}]}}
    concludes: {isDrastic: true}
  - given: {fix: {changes: [{side: limits, resource: memory, direction: lower, old: 2Gi, new: 1025Mi}]}}
    silent: true

- name: wider limit range
  about: Instead of a cut, the LimitRange can allow the largest amount that it rejects, or the container can set its own limit.
  source: limitranger.maxConstraint, limitRequestRatioConstraint
  for each: {finding: fix.rejections}
  let:
    largest: >-
      max of quantity(other.observed) otherwise 0 for other in fix.rejections
      where other.name = finding.name and other.resource = finding.resource and other.isAboutTotal = finding.isAboutTotal
    field: if finding.isRatio then "maxLimitRequestRatio" else "max"
    amount: (if finding.isRatio then text(value(largest)) else toType(finding.resource, largest otherwise 0)) otherwise ""
    request: toType(finding.resource, quantity(finding.observed) otherwise 0)
    advice: message "raise {field}.{finding.resource} {finding.scope}in LimitRange {finding.limitRange} to {amount}"
  when: finding.observed is not empty and largest is present and any cut in fix.cuts where cut.resource = finding.resource
  first:
  - when: finding.isRatio or matches(finding.name, "limit-range.*maximum")
    conclude: {alternatives: advice, limitChanges: "limitChange(advice, finding, field, amount)"}
    keep: each
  - when: finding.name = "resource-requirements/request-within-limit"
    conclude: {alternatives: 'message "set limits.{finding.resource} to {request}"'}
    keep: each
  examples:
  - given:
      fix:
        changes: [{side: limits, resource: cpu, direction: lower, old: 3}]
        rejections:
        - {name: resource-requirements/request-within-limit, resource: cpu, observed: "3"}
        - {name: limit-range/maximum, limitRange: a, resource: cpu, observed: 800m, at: "spec.containers[0].resources.limits[cpu]"}
        - {name: limit-range/maximum, limitRange: b, resource: cpu, observed: 500m}
        - {name: limit-range/maximum, limitRange: a, resource: cpu, observed: "7", at: "the sum of limits[cpu]"}
        - {name: limit-range/limit-to-request-ratio, limitRange: a, resource: cpu, observed: "8.5"}
        - {name: limit-range/maximum, limitRange: c, resource: cpu}
        - {name: limit-range/minimum, limitRange: a, resource: cpu, observed: 1m}
        - {name: limit-range/maximum, limitRange: a, resource: memory, observed: 1Gi}
    concludes:
      alternatives:
      - set limits.cpu to 3
      - raise max.cpu in LimitRange a to 800m
      - raise max.cpu in LimitRange b to 800m
      - raise max.cpu for Pods in LimitRange a to 7
      - raise maxLimitRequestRatio.cpu in LimitRange a to 9
  - given:
      fix:
        changes: [{side: limits, resource: cpu, direction: lower, old: 3}]
        rejections: [{name: limit-range/maximum, limitRange: a, item: "1", resource: cpu, observed: "3"}]
    concludes:
      limitChanges: [{advice: raise max.cpu in LimitRange a to 3, limitRange: a, field: "spec.limits[1].max[cpu]", amount: "3"}]
  - about: 1.1Gi is no whole number of bytes
    given:
      fix:
        changes: [{side: limits, resource: memory, direction: lower, old: 1.1Gi}]
        rejections:
        - {name: resource-requirements/request-within-limit, resource: memory, observed: 1181116006400m}
        - {name: limit-range/maximum, limitRange: a, resource: memory, observed: 1181116006400m}
    concludes:
      alternatives: [set limits.memory to 1127Mi, raise max.memory in LimitRange a to 1127Mi]

- name: same default
  about: Without a default, a higher maximum becomes the limit and the request of every container that sets none.
  source: v1.SetDefaults_LimitRangeItem
  for each:
    finding: fix.rejections where finding.name = "limit-range/maximum" and not finding.isAboutTotal
    range: fix.ranges where range.name = finding.limitRange
  when: >-
    not isMistyped and any bounds in range.items
    where bounds.type = "Container" and finding.resource in bounds.maximums and finding.resource not in bounds.defaults
  let:
    maximum: quantity(finding.bound) otherwise 0
    # A maximum of 1.1Gi is rounded, but one of 512m is not worth keeping.
    isMistyped: splitsByte(finding.resource, maximum) and not hasPartOfByte(finding.resource, maximum)
    kept: toType(finding.resource, maximum)
    advice: message "set default.{finding.resource} in LimitRange {range.name} to {kept} so that it does not follow max"
  conclude: {alternatives: advice, limitChanges: 'limitChange(advice, finding, "default", kept)'}
  keep: each
  examples:
  - given:
      fix:
        rejections:
        - {name: limit-range/maximum, limitRange: a, item: "0", resource: cpu, bound: "2"}
        - {name: limit-range/maximum, limitRange: a, resource: cpu, bound: "9", at: "a total in other words"}
        - {name: limit-range/maximum, limitRange: a, resource: memory, bound: 1Gi}
        - {name: limit-range/maximum, limitRange: a, resource: ephemeral-storage, bound: 1Gi}
        - {name: limit-range/maximum, limitRange: b, resource: cpu, bound: "3"}
        - {name: limit-range/minimum, limitRange: a, resource: cpu, bound: "1"}
        inputs:
          limitRanges:
          - metadata: {name: a}
            spec: {limits: [{type: Container, max: {cpu: 2, memory: 1Gi}, default: {memory: 1Gi}}, {type: Pod, max: {memory: 2Gi}}]}
    concludes:
      alternatives: [set default.cpu in LimitRange a to 2 so that it does not follow max]
      limitChanges:
      - advice: set default.cpu in LimitRange a to 2 so that it does not follow max
        limitRange: a
        field: spec.limits[0].default[cpu]
        amount: "2"
  - about: no default is a fraction of a byte
    given:
      fix:
        rejections:
        - {name: limit-range/maximum, limitRange: a, resource: memory, bound: 1181116006400m}
        - {name: limit-range/maximum, limitRange: a, resource: ephemeral-storage, bound: 512m}
        inputs: {limitRanges: [{metadata: {name: a}, spec: {limits: [{type: Container, max: {memory: 1.1Gi, ephemeral-storage: 512m}}]}}]}
    concludes: {alternatives: [set default.memory in LimitRange a to 1127Mi so that it does not follow max]}
  - given: {fix: {rejections: [{name: limit-range/maximum, limitRange: a, resource: cpu}]}}
    silent: true

- name: unavoidable cut
  about: >-
    Wider limits do not help against other rules, such as a house rule. If a folder changes how defaults work, it is not
    known what a wider LimitRange does to other Pods. Nor do they help a rejected limit of 0.
  when: >-
    (any finding in fix.rejections where remainsUnderWiderLimits(finding, fix))
    or (any edit in fix.changes where edit.changesLimitOfZero)
  conclude: {isUnavoidable: true}
  examples:
  - given: {fix: {changes: [{side: limits, resource: cpu, direction: raise, old: 0, new: 1}]}}
    concludes: {isUnavoidable: true}
  - about: a limit is missing, and none can be both above the request and within the maximum
    given:
      fix: {changes: [{side: requests, resource: cpu, direction: lower, old: 3}], rejections: [{name: limit-range/maximum, resource: cpu}]}
    concludes: {isUnavoidable: true}
  - given: {fix: {rejections: [{name: limit-range/maximum}, {name: house-rules/small-containers}]}}
    concludes: {isUnavoidable: true}
  - given: {fix: {rejections: [{name: limit-range/maximum}]}}
    silent: true
  - {given: {changedRuleSets: [limit-range-defaulting], fix: {rejections: [{name: limit-range/maximum}]}}, concludes: {isUnavoidable: true}}
  - {given: {changedRuleSets: [limit-range-injection], fix: {rejections: [{name: limit-range/maximum}]}}, concludes: {isUnavoidable: true}}
  - {given: {changedRuleSets: [limit-range-defaulting], fix: {rejections: [{name: limit-range-claims/claim-maximum}]}}, silent: true}

- name: no need for a limit
  about: Only its owner knows what a container needs. The bounds of a LimitRange stay, because they hold for the whole namespace.
  source: limitranger.maxConstraint, limitRequestRatioConstraint, core.podEvaluator.Constraints
  for each: {cut: fix.cuts where cut.old is absent}
  let:
    bounds: >-
      list of finding.boundInWords for finding in fix.rejections
      where finding.observed is empty and finding.resource = cut.resource and matches(finding.name, "limit-range/(maximum|.*ratio)")
    remark: if bounds is empty then "or remove it from the ResourceQuotas" else "at most " + join(distinct(bounds), ", and at most ")
    addsRequest: any edit in fix.changes where edit.side = "requests" and edit.resource = cut.resource and edit.direction = "add"
    withRequest: if addsRequest then " with a request, or Kubernetes copies the limit to it" else ""
  when: bounds is not empty or (any finding in fix.rejections where finding.name = "quota-requirements/required-amounts")
  conclude: {alternatives: 'message "set limits.{cut.resource} above the peak usage ({remark}){withRequest}"'}
  keep: each
  examples:
  - given:
      fix:
        changes: [{side: limits, resource: cpu, direction: add}, {side: limits, resource: memory, direction: lower, old: 1Gi}]
        rejections:
        - {name: limit-range/maximum, limitRange: a, resource: cpu, bound: "2", at: "the sum of limits[cpu]"}
        - {name: limit-range/limit-to-request-ratio, limitRange: a, resource: cpu, bound: 1500m}
        - {name: limit-range/maximum, limitRange: b, resource: cpu, observed: 300m}
        - {name: limit-range/maximum, limitRange: c, resource: memory}
        - {name: limit-range/minimum, limitRange: d, resource: cpu}
    concludes:
      alternatives:
      - raise max.cpu in LimitRange b to 300m
      - set limits.cpu above the peak usage (at most 2 for the whole Pod, and at most 1.5 times the request)
  - given: {fix: {changes: [{side: limits, resource: cpu, direction: add}], rejections: [{name: quota-requirements/required-amounts}]}}
    concludes: {alternatives: [set limits.cpu above the peak usage (or remove it from the ResourceQuotas)]}
  - about: the container has no request either
    given:
      fix:
        changes: [{side: limits, resource: cpu, direction: add}, {side: requests, resource: cpu, direction: add}]
        rejections: [{name: limit-range/maximum, resource: cpu, bound: "2"}]
    concludes: {alternatives: ["set limits.cpu above the peak usage (at most 2) with a request, or Kubernetes copies the limit to it"]}
  - given: {fix: {changes: [{side: limits, resource: cpu, direction: add}], rejections: [{name: house-rules/cpu-limit}]}}
    silent: true

- name: quota for all replicas
  about: A fix admits one Pod. The quota must also have room for those that are still missing, unless its limit of 0 is a ban.
  source: resourcequota.CheckRequest
  for each: {charge: fix.charges, quota: fix.quotas where quota.name = charge.quota}
  let:
    wanted: fix.replicas otherwise fix.parallelism otherwise fix.cronParallelism otherwise 1
    atOnce: smaller(wanted, fix.completions otherwise wanted)
    missing: larger(atOnce - (fix.existing otherwise 0), 1)
    needed: milliQuantity(missing * milliValue(charge.requested))
    hard: needed + quota.hard[charge.resource] - charge.left
    hasBinaryUnit: endsWith(text(charge.requested), "i")
    shown: if hasBinaryUnit then binaryQuantity(value(hard)) else hard
  when: shown is present and needed > charge.left and (quota.hard[charge.resource] otherwise needed) != 0
  conclude: {quotaNeeds: 'message "raise {charge.resource} of ResourceQuota {quota.name} to {toType(charge.resource, shown)}"'}
  keep: each
  examples:
  - given:
      fix:
        conclusions:
          quotaAmounts: [{quota: a, resource: memory, requested: 3Gi, left: 1Gi}, {quota: a, resource: pods, requested: 1, left: 3}]
        inputs:
          owner: {spec: {replicas: 3}}
          resourceQuotas:
          - {metadata: {name: a}, status: {hard: {memory: 2Gi, pods: 3}}}
          - {metadata: {name: b}, status: {hard: {memory: 1Ti}}}
    concludes: {quotaNeeds: [raise memory of ResourceQuota a to 10Gi]}
  - about: a limit of 0 is a ban
    given:
      fix:
        conclusions: {quotaAmounts: [{quota: a, resource: pods, requested: 1, left: 0}]}
        inputs: {resourceQuotas: [{metadata: {name: a}, status: {hard: {pods: 0}}}]}
    silent: true
  - about: a single Pod
    given:
      fix:
        conclusions: {quotaAmounts: [{quota: a, resource: cpu, requested: 500m, left: 0}]}
        inputs: {owner: {}, resourceQuotas: [{metadata: {name: a}, status: {hard: {cpu: 1}}}]}
    concludes: {quotaNeeds: [raise cpu of ResourceQuota a to 1500m]}
  - about: a running workload needs room for one more Pod
    given:
      fix:
        conclusions: {quotaAmounts: [{quota: a, resource: cpu, requested: 500m, left: 0}]}
        inputs: {owner: {spec: {replicas: 2}, status: {replicas: 2}}, resourceQuotas: [{metadata: {name: a}, status: {hard: {cpu: 1}}}]}
    concludes: {quotaNeeds: [raise cpu of ResourceQuota a to 1500m]}
  - about: a Job runs no more Pods than its completions
    given:
      fix:
        conclusions: {quotaAmounts: [{quota: a, resource: cpu, requested: 500m, left: 0}]}
        inputs: {owner: {spec: {parallelism: 5, completions: 3}}, resourceQuotas: [{metadata: {name: a}, status: {hard: {cpu: 1}}}]}
    concludes: {quotaNeeds: [raise cpu of ResourceQuota a to 2500m]}
  - about: nor more than its parallelism
    given:
      fix:
        conclusions: {quotaAmounts: [{quota: a, resource: memory, requested: 1Gi, left: 0}]}
        inputs: {owner: {spec: {parallelism: 2, completions: 5}}, resourceQuotas: [{metadata: {name: a}, status: {hard: {memory: 1Gi}}}]}
    concludes: {quotaNeeds: [raise memory of ResourceQuota a to 3Gi]}
  - about: a CronJob
    given:
      fix:
        conclusions: {quotaAmounts: [{quota: a, resource: memory, requested: 1Gi, left: 0}]}
        inputs:
          owner: {spec: {jobTemplate: {spec: {parallelism: 2}}}}
          resourceQuotas: [{metadata: {name: a}, status: {hard: {memory: 1Gi}}}]
    concludes: {quotaNeeds: [raise memory of ResourceQuota a to 3Gi]}

- name: immutable field
  about: A StatefulSet is stored although its claims are rejected, so one in a file may well exist. A Job in a file is usually new.
  source: validation.ValidateStatefulSetUpdate, validatePodTemplateUpdate
  first:
  - when: fix.kind = "StatefulSet" and any edit in fix.changes where edit.resource = "storage"
    conclude:
      howToApply: >-
        "the claim templates of a StatefulSet cannot be changed. If it exists, delete it with `kubectl delete --cascade=orphan`,
        which keeps its Pods and claims as they are, and create it again"
  - when: fix.kind in ["Job", "JobSet"] and fix.uid is not empty
    conclude:
      howToApply: message "the template of a {fix.kind} cannot be changed, so it has to be deleted and created again, and starts anew"
  examples:
  - given: {fix: {changes: [{resource: storage, direction: raise}], inputs: {owner: {kind: StatefulSet}}}}
    concludes:
      howToApply: >-
        the claim templates of a StatefulSet cannot be changed. If it exists, delete it with `kubectl delete --cascade=orphan`, which
        keeps its Pods and claims as they are, and create it again
  - about: its Pods can change
    given: {fix: {changes: [{resource: memory, direction: raise}], inputs: {owner: {kind: StatefulSet, metadata: {uid: a}}}}}
    silent: true
  - about: a claim by itself
    given: {fix: {changes: [{resource: storage, direction: raise}]}}
    silent: true
  - given: {fix: {inputs: {owner: {kind: Job, metadata: {uid: a}}}}}
    concludes:
      howToApply: the template of a Job cannot be changed, so it has to be deleted and created again, and starts anew
  - given: {fix: {inputs: {owner: {kind: JobSet, metadata: {uid: a}}}}}
    concludes:
      howToApply: the template of a JobSet cannot be changed, so it has to be deleted and created again, and starts anew
  - about: a new Job
    given: {fix: {inputs: {owner: {kind: Job}}}}
    silent: true

internal: true
tables:
  consequences:
    about: What can happen after a cut.
    by: [side, resource]
    gives: text
    rows:
      limits:
        memory: a container that needs more is killed (OOMKilled)
        cpu: a container that needs more is throttled
        ephemeral-storage: a Pod that writes more is evicted
      requests:
        memory: a Pod that uses more is evicted earlier
        cpu: the Pod gets less on a busy node
        ephemeral-storage: a Pod that uses more is evicted earlier
        storage: the volume fills up earlier
    otherwise: the workload may need more
  decidedBy:
    about: The rule set of Kubernetes that has such a consequence. If a folder changes it, the consequence may no longer be true.
    by: [side, resource]
    gives: text
    rows:
      limits: {ephemeral-storage: local-storage}
      requests: {memory: ranking, ephemeral-storage: ranking}
    otherwise: ""

define:
  limitChange:
    about: An alternative as a change of one field, in the item that a rejection is about.
    given: {advice: text, finding: Rejection, field: text, amount: text}
    is: >-
      LimitChange(advice: advice, limitRange: finding.limitRange, amount: amount,
      field: message "spec.limits[{finding.item}].{field}[{finding.resource}]")
  cuts:
    about: The changes after which a container may get less. Removing a limit of 0 is none, unless a default takes its place.
    given: {result: Fix}
    is: list of edit for edit in result.changes where edit.isCut and not (edit.changesLimitOfZero and edit.direction = "remove")
  isAboutTotal:
    about: Whether a rejection is about a total of the Pod. Unlike a single amount, a total has no path in the object.
    given: {finding: Rejection}
    is: finding.at is not empty and not startsWith(finding.at, "spec.")
  scope:
    about: The words for the item of a LimitRange that limits whole Pods.
    given: {finding: Rejection}
    is: if finding.isAboutTotal then "for Pods " else ""
  remainsUnderWiderLimits:
    about: Whether only a cut is known to solve a rejection.
    given: {finding: Rejection, result: Fix}
    let:
      hasAlternative: >-
        matches(finding.name,
        "limit-range.*(maximum|ratio)|resource-requirements/request-within-limit|quota-requirements/required-amounts")
      areDefaultsChanged: '"limit-range-defaulting" in changedRuleSets or "limit-range-injection" in changedRuleSets'
      lacksLimit: finding.name = "limit-range/maximum" and finding.observed is empty
      cutsRequest: any cut in result.cuts where cut.side = "requests" and cut.resource = finding.resource
    is: not hasAlternative or (startsWith(finding.name, "limit-range/") and areDefaultsChanged) or (lacksLimit and cutsRequest)
  boundInWords:
    about: The maximum or the ratio that a rejection is about.
    given: {finding: Rejection}
    let:
      number: quantity(finding.bound)
      bound: if finding.isRatio and number is present then message "{amount(number)} times the request" else finding.bound
    is: bound + (if finding.isAboutTotal then " for the whole Pod" else "")
