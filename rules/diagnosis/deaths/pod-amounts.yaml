# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: pod-amounts
version: 0.1.1
about: The pod-level memory request and limit have to cover those of the containers, so they grow with the proposals for these.

rules:
- name: totals
  source: resource.AggregateContainerRequests
  when: proposals is not empty
  conclude:
    nextRequests: totalWith(together, "requests", "memory")
    nextLimits: limitForContainers(together)
  examples:
  - about: an init container starts beside the sidecars before it
    given:
      death: {reason: OOMKilled, container: setup}
      resources: {requests: {memory: 1Gi}}
      spec:
        initContainers:
        - {name: before, restartPolicy: Always, resources: {requests: {memory: 100Mi}}}
        - {name: setup, resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}}
        - {name: after, restartPolicy: Always, resources: {requests: {memory: 10Mi}}}
    concludes: {nextRequests: 2148Mi, nextLimits: 2Gi}
  - about: a request that the template lacks is added again
    given:
      death: {reason: OOMKilled, container: app}
      resources: {requests: {memory: 512Mi}, limits: {memory: 512Mi}}
      second: {resources: {requests: {memory: 256Mi}}}
      template: {containers: [{name: app, resources: {requests: {memory: 512Mi}, limits: {memory: 512Mi}}}, {name: second}]}
    concludes: {nextRequests: 1280Mi, nextLimits: 1Gi}
  - {about: no proposal, given: {death: {container: app, reason: Error}, app: {}}, silent: true}

- name: raise with the containers
  source: validation.validatePodResourceConsistency
  let:
    limit: proposedIn(together, "the Pod", "limits.memory") otherwise death.template.limits["memory"]
    request: proposedIn(together, "the Pod", "requests.memory") otherwise death.template.requests["memory"]
    requested: larger(orZero(nextRequests), orZero(request))
    newLimit: wholeAbove(larger(requested, orZero(nextLimits)))
    raisesLimit: limit is present and larger(requested, orZero(nextLimits)) > limit

    # A request that equals the limit grows with it, because the class can depend on that.
    requestForLimit: >-
      if not raisesLimit then absent
      else if orZero(request) = orZero(limit) then newLimit
      else podRequestForRatios(newLimit, requested)
    newRequest: larger(requested, orZero(requestForLimit))
    raisesRequest: if request is present then newRequest > request else newRequest > requested or isFilledTooLow(together)
    forPod: >-
      (if raisesLimit then [proposeForPod("need", "limits", "memory", newLimit)] else [])
      + (if raisesRequest then [proposeForPod("need", "requests", "memory", wholeAbove(newRequest))] else [])
    hasPodBounds: any range in death.ranges where any entry in range.items where entry.type = "Pod"
    hasGrownForOthers: any proposal in death.planned where proposal.holder = "the Pod"
  when: nextRequests is present
  conclude:
    allProposals: >-
      if (no proposal in proposals where proposal.resourceName = "memory") then proposals
      else if raisesLimit or raisesRequest or hasPodBounds or hasGrownForOthers then overriding(together, forPod)
      else proposals
  examples:
  - about: the containers would request more than the Pod
    given:
      death: {reason: OOMKilled, container: app}
      resources: {requests: {memory: 512Mi}, limits: {memory: 512Mi}}
      second: {resources: {requests: {memory: 256Mi}, limits: {memory: 256Mi}}}
      spec: {resources: {requests: {memory: 768Mi}, limits: {memory: 1Gi}}}
      template: {resources: {requests: {memory: 768Mi}, limits: {memory: 1Gi}}}
    concludes:
      allProposals:
      - {purpose: trial, holder: container app, field: limits.memory, at: '', old: 512Mi, new: 1Gi}
      - {purpose: trial, holder: container app, field: requests.memory, at: '', old: 512Mi, new: 1Gi}
      - {purpose: need, holder: the Pod, field: limits.memory, at: 'template.spec.resources.limits[memory]', old: 1Gi, current: 1Gi,
         new: 1280Mi}
      - {purpose: need, holder: the Pod, field: requests.memory, at: 'template.spec.resources.requests[memory]', old: 768Mi,
         current: 768Mi, new: 1280Mi}
  - about: only its request is too low
    given:
      death: {reason: OOMKilled, container: app}
      resources: {requests: {memory: 512Mi}, limits: {memory: 512Mi}}
      spec: {resources: {requests: {memory: 512Mi}, limits: {memory: 2Gi}}}
      template: {resources: {requests: {memory: 512Mi}, limits: {memory: 2Gi}}}
    concludes:
      allProposals:
      - {purpose: trial, holder: container app, field: limits.memory, at: '', old: 512Mi, new: 1Gi}
      - {purpose: trial, holder: container app, field: requests.memory, at: '', old: 512Mi, new: 1Gi}
      - {purpose: need, holder: the Pod, field: requests.memory, at: 'template.spec.resources.requests[memory]', old: 512Mi,
         current: 512Mi, new: 1Gi}
  - about: the Pod has just enough
    given:
      death: {reason: OOMKilled, container: app}
      resources: {requests: {memory: 512Mi}, limits: {memory: 512Mi}}
      spec: {resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}}
      template: {resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}}
    concludes:
      allProposals:
      - {purpose: trial, holder: container app, field: limits.memory, at: '', old: 512Mi, new: 1Gi}
      - {purpose: trial, holder: container app, field: requests.memory, at: '', old: 512Mi, new: 1Gi}
  - {about: no proposal, given: {death: {container: app, reason: Error}, app: {}}, silent: true}

internal: true
define:
  together:
    about: >-
      The proposals with those for the other killed containers of the Pod. Under a bound for the whole Pod, each change could be valid
      alone although they are not together.
    is: overriding(death.planned, proposals)
  overriding:
    about: Two lists of proposals as one. If both change the same amount, the later one counts.
    given: {earlier: list of Proposal, later: list of Proposal}
    is: (list of proposal for proposal in earlier where proposedIn(later, proposal.holder, proposal.field) is absent) + later
  proposedIn:
    about: The amount that some proposals give to a field. Absent if they do not change it.
    given: {planned: list of Proposal, holder: text, field: text}
    is: (first proposal in planned where proposal.holder = holder and proposal.field = field).new

  limitForContainers:
    about: >-
      The pod-level limit that the new limits of containers need. If it covered the limits of all containers together, it still does,
      as far as the LimitRanges allow.
    given: {planned: list of Proposal}
    let:
      highest: orZero(max of proposal.new for proposal in planned where proposal.field = "limits.memory")
      coveredAll: >-
        (every container in running where container.limits["memory"] is present)
        and totalWith([], "limits", "memory") <= orZero(death.template.limits["memory"])
      total: totalWith(planned, "limits", "memory")
      allowed: smaller(total, lowestMaximum("memory", "Pod") otherwise total)
    is: if coveredAll then larger(highest, allowed) else highest

  totalWith:
    about: The most that the containers of the next Pod request, or are limited to, at one time.
    given: {planned: list of Proposal, side: text, resource: text}
    let:
      # The dead Pod also has the containers that a webhook adds.
      regular: death.pod.appContainers + (list of other for other in death.template.appContainers where other.isNew)
      starting: death.pod.initContainers + (list of other for other in death.template.initContainers where other.isNew)
      sidecars: list of container for container in starting where container.restartPolicy = "Always"
      whileRunning: sum of nextAmount(planned, container, side, resource) for container in regular + sidecars
      whileStarting: >-
        max of startedSidecars + (if isAmong(container, sidecars) then 0 else nextAmount(planned, container, side, resource))
        for container in starting
        with startedSidecars as running sum of nextAmount(planned, container, side, resource) where isAmong(container, sidecars)
    is: larger(whileRunning, orZero(whileStarting))
  isFilledTooLow:
    about: >-
      Whether a missing pod-level request has to be written out. If the Pod has any limit, Kubernetes fills it from the containers,
      before a LimitRange or a webhook adds to these (v1.defaultPodRequests).
    given: {planned: list of Proposal}
    let:
      written: >-
        list of container for container in death.pod.containers where writtenAmount(planned, container, "requests", "memory") is present
      hasAddedRequest: >-
        any container in death.pod.containers where container.requests["memory"] is present and not isAmong(container, written)
    is: death.template.limits is not empty and written is not empty and hasAddedRequest
  nextAmount:
    about: A request or limit of a container in the next Pod. What the template lacks is added again as in the dead Pod.
    given: {planned: list of Proposal, container: DeadContainer, side: text, resource: text}
    is: orZero(writtenAmount(planned, container, side, resource) otherwise declared(container, side, resource))
  writtenAmount:
    about: A request or limit of a container in the changed template. A limit stands for a missing request.
    given: {planned: list of Proposal, container: DeadContainer, side: text, resource: text}
    let:
      holder: '"container " + container.name'
      inTemplate: item(container.inTemplate, 0)
      limit: proposedIn(planned, holder, "limits." + resource) otherwise inTemplate.limits[resource]
      request: proposedIn(planned, holder, "requests." + resource) otherwise inTemplate.requests[resource]
    is: if side = "limits" then limit else request otherwise limit
  isNew:
    about: Whether the dead Pod lacks a container of the template.
    given: {container: DeadContainer}
    is: not isAmong(container, death.pod.containers)
