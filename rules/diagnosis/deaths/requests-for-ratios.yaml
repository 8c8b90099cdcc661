# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: requests-for-ratios
version: 0.1.0
about: >-
  How far the memory request has to grow with a higher limit after an OOM kill, so that the Pod still meets the maxLimitRequestRatio of
  its LimitRanges.

internal: true
define:
  requestForRatios:
    about: The least request that all ratios allow with a new limit. Absent if the old one will do, or grows with the limit anyway.
    given: {container: DeadContainer, new: quantity}
    # With a pod-level limit, the ratio for the Pod does not depend on the limit of a container.
    is: >-
      max of leastRequest(comparedLimit(container, new, entry), entry) - memoryOf(addedTo(container, entry), "requests")
      for range in death.ranges for entry in range.items
      where not container.requestsItsLimit
      and (entry.type = "Container" or sharedLimit is absent)
      and breaksRatio(comparedLimit(container, new, entry), comparedRequest(container, entry), entry)
  ratioSteps:
    about: The reason for a higher request, if a ratio needs one.
    given: {request: optional quantity}
    is: if request is absent then [] else ["A LimitRange bounds the ratio of limit to request, so the request has to grow too."]
  leastRequest:
    about: The least request in whole Mi that does not break a ratio.
    given: {limit: quantity, entry: RangeItem}
    let:
      mebibytes: amount(limit) / amount(1Mi) / plain(amount(entry.ratio["memory"])) otherwise 0
      roundedDown: 1Mi * roundDown(mebibytes)
    is: if breaksRatio(limit, roundedDown, entry) then roundedDown + 1Mi else roundedDown
  breaksRatio:
    about: Whether a memory limit is too many times a request. Kubernetes may divide in float64, where the exact quotient can fail.
    given: {limit: quantity, request: quantity, entry: RangeItem}
    is: >-
      entry.ratio["memory"] is present
      and float64(value(limit)) / float64(value(request)) * 1000 > float64(milliValue(entry.ratio["memory"]))
  comparedLimit:
    about: The memory limit that an item of a LimitRange sees once a container has a new one.
    given: {container: DeadContainer, new: quantity, entry: RangeItem}
    is: new + memoryOf(addedTo(container, entry), "limits")
  comparedRequest:
    about: The memory request that an item of a LimitRange sees, which is that of a container or of its whole Pod.
    given: {container: DeadContainer, entry: RangeItem}
    let:
      ofLargestInitContainer: orZero(max of memoryOf([other], "requests") for other in death.pod.initContainers)
    is: >-
      if entry.type = "Container" then memoryOf([container], "requests")
      else larger(memoryOf(running, "requests"), ofLargestInitContainer)
  addedTo:
    about: The containers whose amounts an item of a LimitRange adds to those of one container.
    given: {container: DeadContainer, entry: RangeItem}
    is: list of other for other in running where entry.type = "Pod" and isAmong(container, running) and other.name != container.name
  memoryOf:
    about: The sum of the memory requests or limits of containers.
    given: {group: list of DeadContainer, side: text}
    is: sum of orZero(declared(container, side, "memory")) for container in group
