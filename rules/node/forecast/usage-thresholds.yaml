# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: usage-thresholds
version: 0.3.3
about: >-
  How much the Pod of the request can use before it is the first that the kubelet evicts, if the other Pods keep their usage.
  To be first, it must rank before its rival: the other Pod that would go first.

# For memory and disks, the kubelet first evicts Pods above their request, then those of lower priority, then those with the larger
# `excess`, the usage less the request. For example, a Pod requests 2Ki, and a rival of the same priority is 1Ki above its own request.
# The Pod is above its request from 2049 bytes (`aboveRequest`), and has the larger excess from 3073 (`aboveExcess`), so it is first
# from 3073. Each `+ 1` below turns "more than" into the smallest such usage.
rules:
- name: the Pod and its rival
  about: Notes one `contest` between the two for each eviction order, unless the request already assumes a usage for it.
  source: eviction.synchronize
  for each:
    pod: nodePods where pod.isOfRequest and not pod.isFinished
    name: distinctSignals where assumedUsage[resourceOf[name]] is absent and dependsOnUsage(name)
  let:
    resource: resourceOf[name]
    rival: >-
      first place in ranked
      where place.signal = name and not place.pod.isOfRequest and not place.pod.isProtected and not place.pod.isStarting
    # From the inodes of a Pod, the kubelet subtracts its storage request in bytes.
    subtractedResource: if resource = "inodes" then "ephemeral-storage" else resource
  note:
    contests:
      pod: pod
      signal: name
      resource: resource
      request: plain(amount(rankingRequest(pod, resource)))
      subtracted: plain(amount(rankingRequest(pod, subtractedResource)))
      limit: limitOfPod(pod, resource)
      rival: rival
      isKnown: pod.isProtected or rival is absent or (resource not in unmeasuredResources and knowsPriorities(pod))
  examples:
  - about: a Pod that is alone has no rival
    question: outlook
    given: {first: {podlaw: {presence: new}}, summary: {}, signal: pid.available}
    concludes:
      usageThresholds:
      - {index: 0, signals: [pid.available], resource: pids, canBeFirst: true, firstFrom: 0, reason: no other Pod can be evicted}
  - {about: the Pod of the request is not on the node, question: outlook, given: {first: {}, summary: {}}, silent: true}

- name: thresholds of the Pod
  source: eviction.rankMemoryPressure, rankPIDPressure, rankDiskPressureFunc
  for each: {contest: contests}
  let:
    pod: contest.pod
    rival: contest.rival
    resource: contest.resource
    withinRequestUpTo: if resource in ["memory", "ephemeral-storage"] then roundedDown(contest.request) else absent
    firstFrom: >-
      if pod.isProtected or not contest.isKnown then absent
      else if rival is present then usageToPass(contest, rival)
      else 0
  when: contest.isKnown or withinRequestUpTo is present
  conclude:
    usageThresholds: >-
      UsageThreshold(index: pod.position, signals: signalsLike(contest.signal), resource: resource,
      withinRequestUpTo: withinRequestUpTo,
      canBeFirst: if contest.isKnown then firstFrom is present else absent,
      firstFrom: firstFrom,
      reason: requestInWords(withinRequestUpTo) + contestInWords(contest, firstFrom))
  keep: each
  examples:
  - about: the rival is 1Ki above its request, so the Pod has to be more than that above its 2Ki
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {containers: [{name: app, resources: {requests: {memory: 2Ki}}}]}}
      second: {}
      summary: {pods: [{podRef: {uid: api}, memory: {workingSetBytes: 1024}}]}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 2048, canBeFirst: true, firstFrom: 3073,
         reason: "within its request up to 2Ki; the first to go above 3Ki, before api"}

internal: true
define:
  # This follows the sort keys of ranking.yaml. If a folder changes them, podlaw tries each result before it reports it.
  usageToPass:
    about: The smallest usage with which a Pod ranks before its rival. Absent if there is none.
    given: {contest: Contest, rival: Ranked}
    let:
      hasLowerPriority: contest.pod.priority < rival.pod.priority
      hasHigherPriority: contest.pod.priority > rival.pod.priority
      # For process IDs, the priority counts first.
      forProcesses: >-
        if hasLowerPriority then 0
        else if hasHigherPriority or rival.pod.statistics is absent then absent
        else roundedDown(rival.usage) + 1
      # To pass a rival that is above its request, the Pod has to exceed its own too.
      forRivalAboveRequest: >-
        if hasHigherPriority then absent
        else if hasLowerPriority then contest.aboveRequest
        else larger(contest.aboveRequest, aboveExcess(contest, rival))
      # To pass a rival that is within its request, it is always enough for the Pod to exceed its own.
      forRivalWithinRequest: >-
        if hasLowerPriority then 0
        else if hasHigherPriority then contest.aboveRequest
        else larger(0, smaller(contest.aboveRequest, aboveExcess(contest, rival)))
    is: >-
      if contest.resource = "pids" then forProcesses
      else if rival.pod.statistics is absent then absent
      else if rival.isAboveRequest then forRivalAboveRequest
      else forRivalWithinRequest
  aboveRequest:
    about: The smallest usage that is above the request of a Pod.
    given: {contest: Contest}
    is: roundedDown(contest.request) + 1
  aboveExcess:
    about: The smallest usage with which a Pod has a larger excess than its rival.
    given: {contest: Contest, rival: Ranked}
    is: roundedDown(rival.excess + contest.subtracted) + 1
  roundedDown:
    about: A number, rounded down to a whole one. It stops at 4Ei, so that adding to it cannot overflow.
    given: {number: exact}
    is: if number > plain(amount(4Ei)) then plain(value(4Ei)) else roundDown(number)
  knowsPriorities:
    about: Whether the priorities of a Pod and of all that run on the node are known.
    given: {pod: Pod}
    is: withoutPriority is absent and (pod.priorityClass is empty or pod.givenPriority is present)
  limitOfPod:
    about: The limit of the whole Pod on a resource.
    given: {pod: Pod, name: text}
    is: >-
      if name = "memory" then plain(pod.enforcedMemoryLimit)
      else if name = "ephemeral-storage" then plain(value(pod.storageBudget))
      else absent

  # The reason in words
  requestInWords:
    about: Up to which usage a Pod is within its request, as the start of the reason.
    given: {within: optional int64}
    is: >-
      if within is absent then ""
      else if within = 0 then "requests nothing; "
      else message "within its request up to {within as bytes}; "
  contestInWords:
    about: Whether and from which usage a Pod can be the first to go, as the rest of the reason.
    given: {contest: Contest, least: optional int64}
    is: >-
      if not contest.isKnown then "the order is not known without the usage and the priority of all Pods"
      else if contest.pod.isProtected then contest.pod.whyProtected
      else if contest.rival is absent then "no other Pod can be evicted"
      else if least is absent then message "{contest.rival.name} goes before it at any usage: " + whyAhead(contest, contest.rival)
      else firstInWords(contest, contest.rival, least)
  whyAhead:
    about: Why no usage puts a Pod before its rival.
    given: {contest: Contest, rival: Ranked}
    is: >-
      if contest.resource = "pids" and rival.pod.priority < contest.pod.priority then "it has a lower priority"
      else if rival.pod.statistics is absent then "it has no statistics"
      else "it is above its request and has a lower priority"
  firstInWords:
    about: From which usage a Pod is the first to go, in the unit of its resource.
    given: {contest: Contest, rival: Ranked, least: int64}
    let:
      fromWhen: >-
        if least <= 1 then (if least = 0 then "even without usage" else "with any usage")
        else if contest.resource = "pids" then message "from {least} process IDs"
        else if contest.resource = "inodes" then message "from {least} inodes"
        else message "above {least - 1 as bytes}"
      lowerLimit: if contest.limit is present and least > contest.limit then message "; its own limit is {contest.limit as bytes}" else ""
    is: message "the first to go {fromWhen}, before {rival.name}" + lowerLimit
