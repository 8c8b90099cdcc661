# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: requests-for-ratios
version: 0.3.0
about: >-
  How far a request has to grow with a higher limit, so that the Pod still meets the maxLimitRequestRatio of its LimitRanges.

internal: true
define:
  requestForRatios:
    about: The least request that all ratios allow with a new limit. Absent if the old one will do.
    given: {container: DeadContainer, new: quantity, resource: text}
    # With a pod-level limit, the ratio for the Pod does not depend on the limit of a container.
    is: >-
      max of leastRequest(comparedLimit(container, new, entry, resource), entry, resource)
      - sumOf(addedTo(container, entry), "requests", resource)
      for range in death.ranges for entry in range.items
      where (entry.type = "Container" or resource != "memory" or sharedLimit is absent)
      and breaksRatio(comparedLimit(container, new, entry, resource), comparedRequest(container, entry, resource), entry, resource)
  memoryForRatios:
    about: That request for a new memory limit. Absent if the request grows with the limit anyway.
    given: {container: DeadContainer, new: quantity}
    is: if container.requestsItsLimit then absent else requestForRatios(container, new, "memory")
  podRequestForRatios:
    about: The least pod-level memory request that all ratios allow with a new pod-level limit. Absent if the given one will do.
    given: {limit: quantity, request: quantity}
    is: >-
      max of leastRequest(limit, entry, "memory") for range in death.ranges for entry in range.items
      where entry.type = "Pod" and breaksRatio(limit, request, entry, "memory")
  ratioSteps:
    about: The reason for a higher request, if a ratio needs one.
    given: {request: optional quantity}
    is: if request is absent then [] else ["A LimitRange bounds the ratio of limit to request, so the request has to grow too."]
  leastRequest:
    about: The least request in whole Mi that does not break a ratio.
    given: {limit: quantity, entry: RangeItem, resource: text}
    let:
      mebibytes: amount(limit) / amount(1Mi) / plain(amount(entry.ratio[resource])) otherwise 0
      roundedDown: 1Mi * roundDown(mebibytes)
    is: if breaksRatio(limit, roundedDown, entry, resource) then roundedDown + 1Mi else roundedDown
  breaksRatio:
    about: Whether a limit is too many times a request. Kubernetes may divide in float64, where the exact quotient can fail.
    given: {limit: quantity, request: quantity, entry: RangeItem, resource: text}
    is: >-
      entry.ratio[resource] is present
      and float64(value(limit)) / float64(value(request)) * 1000 > float64(milliValue(entry.ratio[resource]))
  comparedLimit:
    about: The limit that an item of a LimitRange sees once a container has a new one.
    given: {container: DeadContainer, new: quantity, entry: RangeItem, resource: text}
    is: new + sumOf(addedTo(container, entry), "limits", resource)
  comparedRequest:
    about: The request that an item of a LimitRange sees, which is that of a container or of its whole Pod.
    given: {container: DeadContainer, entry: RangeItem, resource: text}
    let:
      ofLargestInitContainer: orZero(max of sumOf([other], "requests", resource) for other in death.pod.initContainers)
    is: >-
      if entry.type = "Container" then sumOf([container], "requests", resource)
      else larger(sumOf(running, "requests", resource), ofLargestInitContainer)
  addedTo:
    about: The containers whose amounts an item of a LimitRange adds to those of one container.
    given: {container: DeadContainer, entry: RangeItem}
    is: list of other for other in running where entry.type = "Pod" and isAmong(container, running) and other.name != container.name
  sumOf:
    about: The sum of the requests or limits of containers.
    given: {group: list of DeadContainer, side: text, resource: text}
    is: sum of orZero(declared(container, side, resource)) for container in group
