# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: kept-requests
version: 0.1.1
about: >-
  Kubernetes copies a limit to a missing request (v1.SetDefaults_Pod), and the defaultRequest of a LimitRange then no longer applies. So
  a proposal for a limit also writes out the request that the container had.

internal: true
define:
  limitWithRequest:
    about: The proposal for a new limit, and one for the request if that would otherwise follow the limit.
    given: {purpose: text, container: DeadContainer, resource: text, new: quantity}
    let:
      request: propose(purpose, container, "requests", resource, requestToKeep(container, resource, new))
    is: '[propose(purpose, container, "limits", resource, new)] + (if lacksRequest(container, resource) then [request] else [])'
  lacksRequest:
    about: Whether the manifest of a container may have no request.
    given: {container: DeadContainer, resource: text}
    let:
      # A Pod without a workload is its own template, and has the defaults that its manifest lacks.
      isOwnTemplate: death.template.phase is not empty
      wasDefaulted: container.name + "/requests/" + resource in death.defaults
      mayBeCopied: orZero(container.requests[resource]) = orZero(container.limits[resource])
    is: (any other in container.inTemplate where other.requests[resource] is absent) or (isOwnTemplate and (wasDefaulted or mayBeCopied))
  requestToKeep:
    about: The request that a container had, or the least one that the LimitRanges allow with a new limit. 0 stands for none.
    given: {container: DeadContainer, resource: text, new: quantity}
    let:
      entries: list of entry for range in death.ranges for entry in range.items where entry.type = "Container"
      byDefault: orZero(max of orZero(entry.defaultRequest[resource]) for entry in entries)
      minimum: orZero(max of orZero(entry.min[resource]) for entry in entries)
      # If only an event is left of the Pod, the container is that of the template, and has no defaults.
      had: container.requests[resource] otherwise container.limits[resource] otherwise byDefault
      least: larger(minimum, orZero(requestForRatios(container, wholeAbove(new), resource)))
    is: capped(larger(had, least), new)
  keptPodRequest:
    about: >-
      The proposal to write out the pod-level memory request, if the template leaves it to Kubernetes. It follows the requests of the
      containers, so one that is written for the first time can lower it.
    given: {purpose: text, container: DeadContainer}
    let:
      wasCopied: sharedLimit is present and orZero(death.pod.requests["memory"]) = sharedLimit
    is: >-
      if wasCopied and death.template.requests["memory"] is absent and lacksRequest(container, "memory")
      then [proposeForPod(purpose, "requests", "memory", orZero(sharedLimit))]
      else []
  requestSteps:
    about: The reason for a request among some proposals.
    given: {changes: list of Proposal}
    is: >-
      if any change in changes where change.isRequest
      then ["Write out the request too, or Kubernetes copies the limit to it."]
      else []
  isRequest:
    about: Whether a proposal is for a request.
    given: {proposal: Proposal}
    is: startsWith(proposal.field, "requests.")
