# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: usage-thresholds
version: 0.3.1
about: >-
  How much the Pod of the request can use before the kubelet evicts it first, if the other Pods keep their usage.
  It must then come before its rival: the first other Pod of the order that is not protected. `usageToPass` solves the
  keys of ranking.yaml for the usage; if other rules change the order, podlaw tries each threshold before it reports it.
rules:
- name: the Pod and its rival
  source: eviction.synchronize
  for each:
    pod: nodePods where pod.isOfRequest and not pod.isFinished
    name: distinctSignals where assumedUsage[resourceOf[name]] is absent and dependsOnUsage(name)
  let:
    resource: resourceOf[name]
    rival: first place in ranked where place.signal = name and not place.pod.isOfRequest and not place.pod.isProtected and not place.pod.isStarting
  note:
    contests:
      pod: pod
      signal: name
      resource: resource
      request: plain(amount(rankingRequest(pod, resource)))
      subtracted: plain(amount(rankingRequest(pod, if resource = "inodes" then "ephemeral-storage" else resource)))
      limit: limitOfPod(pod, resource)
      rival: rival
      isKnown: pod.isProtected or rival is absent or (resource not in unmeasuredResources and knowsPriorities(pod))
  examples:
  - {question: outlook, given: {first: {podlaw: {presence: new}}, summary: {}}, concludes: {}}
  - {question: outlook, given: {first: {}, summary: {}}, silent: true}

- name: thresholds of the Pod
  source: eviction.rankMemoryPressure, rankPIDPressure, rankDiskPressureFunc
  for each: {contest: contests}
  let:
    pod: contest.pod
    rival: contest.rival
    resource: contest.resource
    within: if resource in ["memory", "ephemeral-storage"] then roundedDown(contest.request) else absent
    least: if pod.isProtected or not contest.isKnown then absent else if rival is present then usageToPass(contest, rival) else 0
  when: contest.isKnown or within is present
  conclude:
    usageThresholds: >-
      UsageThreshold(index: pod.position, signals: signalsLike(contest.signal), resource: resource, withinRequestUpTo: within,
      canBeFirst: if contest.isKnown then least is present else absent, firstFrom: least,
      reason: requestInWords(within) + contestInWords(contest, least))
  keep: each
  examples:
  - question: outlook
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
  usageToPass:
    about: The smallest usage with which a Pod ranks before its rival. Absent if there is none.
    given: {contest: Contest, rival: Ranked}
    is: >-
      if contest.resource = "pids" then processesToPass(contest, rival)
      else if rival.pod.statistics is absent then absent
      else if rival.isAboveRequest then usageToPassAbove(contest, rival)
      else usageToPassWithin(contest, rival)
  processesToPass:
    about: The same for process IDs, where the priority counts first.
    given: {contest: Contest, rival: Ranked}
    is: >-
      if contest.pod.priority < rival.pod.priority then 0
      else if contest.pod.priority > rival.pod.priority or rival.pod.statistics is absent then absent
      else roundedDown(rival.usage) + 1
  usageToPassAbove:
    about: The same for a rival above its request. The Pod has to exceed its own request too.
    given: {contest: Contest, rival: Ranked}
    is: >-
      if contest.pod.priority > rival.pod.priority then absent
      else if contest.pod.priority < rival.pod.priority then contest.aboveRequest
      else larger(contest.aboveRequest, aboveExcess(contest, rival))
  usageToPassWithin:
    about: The same for a rival within its request. It is always enough for the Pod to exceed its own.
    given: {contest: Contest, rival: Ranked}
    is: >-
      if contest.pod.priority < rival.pod.priority then 0
      else if contest.pod.priority > rival.pod.priority then contest.aboveRequest
      else larger(0, smaller(contest.aboveRequest, aboveExcess(contest, rival)))
  aboveRequest:
    about: The smallest usage that is above the request of a Pod.
    given: {contest: Contest}
    is: roundedDown(contest.request) + 1
  aboveExcess:
    about: The smallest usage with which a Pod has a larger excess than its rival.
    given: {contest: Contest, rival: Ranked}
    is: roundedDown(rival.excess + contest.subtracted) + 1
  roundedDown:
    about: A number, rounded down to a whole one of at most 4Ei.
    given: {number: exact}
    is: if number > plain(amount(4Ei)) then plain(value(4Ei)) else roundDown(number)
  knowsPriorities:
    about: Whether the priorities of a Pod and of all that run on the node are known.
    given: {pod: Pod}
    is: withoutPriority is absent and (pod.priorityClass is empty or pod.givenPriority is present)
  requestInWords:
    about: Up to which usage a Pod is within its request, as the start of a reason.
    given: {within: optional int64}
    is: if within is absent then "" else if within = 0 then "requests nothing; " else message "within its request up to {within as bytes}; "
  contestInWords:
    about: Whether and from which usage a Pod can be the first to go, as the rest of that reason.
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
      else if rival.pod.statistics is absent then "it has no statistics" else "it is above its request and has a lower priority"
  firstInWords:
    about: From which usage a Pod is the first to go, for people.
    given: {contest: Contest, rival: Ranked, least: int64}
    is: >-
      message "the first to go {leastInWords(contest, least)}, before {rival.name}"
      + (if contest.limit is present and least > contest.limit then message "; its own limit is {contest.limit as bytes}" else "")
  leastInWords:
    about: That usage in the unit of its resource.
    given: {contest: Contest, least: int64}
    is: >-
      if least <= 1 then (if least = 0 then "even without usage" else "with any usage")
      else if contest.resource = "pids" then message "from {least} process IDs"
      else if contest.resource = "inodes" then message "from {least} inodes"
      else message "above {least - 1 as bytes}"
  limitOfPod:
    about: The limit of the whole Pod on a resource.
    given: {pod: Pod, name: text}
    is: if name = "memory" then plain(pod.memoryCap) else if name = "ephemeral-storage" then plain(value(pod.storageBudget)) else absent
