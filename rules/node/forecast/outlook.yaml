# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: outlook
version: 0.8.1
about: For each Pod, whether the kubelet evicts it, and its place in each eviction order with the reason.
rules:
- name: order of a signal
  source: eviction.buildSignalToRankFunc
  for each: {name: distinctSignals}
  let: {passing: list of pod.position for pod in podsWithoutStatistics where pod.isPassing}
  when: withoutPriority is absent and resourceOf[name] not in unmeasuredResources
  note:
    orders: {signals: signalsLike(name), places: list of place for place in ranked where place.signal = name and place.pod.position not in passing}
  examples:
  - {question: outlook, given: {first: {}, statistics: {memory: {workingSetBytes: 0}}}, concludes: {}}
  - {question: outlook, given: {first: {}, statistics: {}}, silent: true}

- name: place of a Pod
  source: eviction.rankMemoryPressure, rankPIDPressure, rankDiskPressureFunc
  for each:
    order: orders
    place: order.places where place.pod.isAskedAbout and not lacksRank(place.pod, resourceOf[place.signal])
  let:
    ahead: size(before(order.places, place))
    next: item(order.places, ahead + 1)
    previous: item(order.places, ahead - 1)
    criterion: if next is present then decidingKey(place, next) else if previous is present then decidingKey(previous, place) else "none"
    other: next otherwise previous
    neighbour: >-
      if other is present then (if next is present then "; before " else "; after ") + message "{other.name}, which {contrast(other, criterion)}"
      else ""
  conclude:
    ranks: >-
      Rank(index: place.pod.position, signals: order.signals, rank: ahead + 1, podCount: size(order.places), criterion: criterion,
      isAssumed: assumptionMark,
      reason: usagePhrase(place, if place.pod.hasAssumedUsage then "is assumed to use" else "uses")
      + ((" and " + keyInWords(place, criterion)) otherwise "") + neighbour
      + (if place.pod.isProtected then "; " + (place.pod.changedProtection otherwise "it is critical") + ", so the kubelet skips it" else ""),
      resource: resourceOf[place.signal], request: place.requested, limit: place.limited, priority: place.pod.priority,
      usage: if hasFigure(place.pod.statistics, resourceOf[place.signal]) then roundUp(place.usage) else absent)
  keep: each
  examples:
  - about: a neighbour that is starting does not count for the Pod of the request
    question: outlook
    given: {first: {podlaw: {presence: new}}, second: {status: {phase: Pending}}, statistics: {process_stats: {process_count: 1}}, signal: pid.available}
    concludes:
      ranks: [{index: 0, signals: [pid.available], rank: 1, podCount: 1, criterion: none, resource: pids, request: 0, priority: 0, usage: 1, reason: uses 1 process ID}]

- name: eviction of a Pod
  source: eviction.synchronize
  for each: {pod: nodePods where pod.isAskedAbout}
  let:
    check: >-
      if not pod.isActive then absent
      else localStorageCause[pod.nameOnNode] otherwise (if pod.underPressure is present then "nodePressure" else absent)
    isMeasured: pod.isActive and pod.statistics is present
    soft: if check is absent and isMeasured then (first one in reprieves where one.index = pod.position).outcome else absent
    isDecided: pod.evictionDoubts is empty and soft is absent
    graceDoubts: >-
      if soft is present then [Unknown(part: "eviction", input: "summary", reason: "crosses a soft threshold: " + soft)] else []
    nodeDoubts: if isMeasured and check is absent and not pod.isProtected then pressureDoubts else []
    rankDoubts: if pod.isActive then priorityDoubts("ranks") else if pod.isFinished then [] else [unmeasured("ranks")]
  conclude:
    outlooks: >-
      Outlook(index: pod.position, evicted: if isDecided then check is present else absent, check: check,
      signal: if check is present then pod.underPressure.signal else absent, isProtected: pod.isProtected, isAssumed: assumptionMark,
      message: if check is present then pod.whyItGoes else whyNotNow(pod, soft),
      used: if isMeasured and pod.hasStorageTotal then pod.storageInUse else absent,
      usageTerms: if isMeasured and not pod.hasAssumedUsage then usageTerms(pod) else absent,
      checks: if isMeasured then pod.checkableLimits else absent,
      unknown: pod.evictionDoubts + graceDoubts + nodeDoubts + rankDoubts)
  keep: each
  examples:
  - question: outlook
    given: {first: {podlaw: {presence: new}}, second: {status: {phase: Failed}}, summary: {}}
    concludes:
      outlooks:
      - index: 0
        eviction: {isProtected: false}
        unknown: [{part: eviction, input: summary.pods, reason: has no statistics of this Pod}, {part: ranks, input: summary.pods, reason: has no statistics of this Pod}]
      - {index: 1, eviction: {evicted: false, isProtected: false, message: it has finished}, unknown: []}

internal: true
define:
  isAskedAbout:
    about: Whether the answer covers a Pod.
    given: {pod: Pod}
    is: not (onlyPod otherwise false) or pod.isOfRequest
  isPassing:
    about: Whether a Pod is first only for the moment, so that it does not decide the rank of the Pod of the request.
    given: {pod: Pod}
    is: pod.isStarting and (any other in nodePods where other.isOfRequest)
  pressureDoubts:
    about: Why the input cannot decide whether the node is under pressure.
    is: >-
      if refusals is not empty then [Unknown(part: "nodePressure", input: "kubeletConfig", reason: "is invalid: " + join(refusals, "; "))]
      else if observationsIn(summary) is empty and not needsNoMeasurement
      then [Unknown(part: "nodePressure", input: measurementsInput, reason: "has no measurements of the node")]
      else if unexplainedConditions is not empty
      then [Unknown(part: "nodePressure", input: "node", reason: "reports " + join(unexplainedConditions, " and ") + ", so the kubelet may still be evicting")]
      else []
  hasStorageTotal:
    about: Whether enough of the local storage of a Pod is measured to compare it with its limit.
    given: {pod: Pod}
    is: pod.statistics.measuredStorage is present or pod.partsExceedBudget
  checkableLimits:
    about: The limits on local storage for which a Pod has figures. An assumed usage is only a total.
    given: {pod: Pod}
    is: >-
      if kubeletConfig.isolation otherwise true
      then (list of limit for limit in storageLimits(pod) where (if limit.check = "pod" then pod.hasStorageTotal else not pod.hasAssumedUsage))
      else absent
  whyItGoes:
    about: The message for a Pod that the first cycle evicts.
    given: {pod: Pod}
    is: localStorageMessage[pod.nameOnNode] otherwise (pod.underPressure.message + ((pod.growthCaveat + ".") otherwise ""))
  whyNotNow:
    about: The message for any other Pod, which may go after a grace period. Absent if the input cannot decide.
    given: {pod: Pod, afterGrace: optional text}
    is: if afterGrace is present then "it is " + afterGrace else if pod.evictionDoubts is empty then pod.whyItStays else absent
  whyItStays:
    about: Why the kubelet does not evict a Pod.
    given: {pod: Pod}
    is: >-
      if pod.isFinished then "it has finished"
      else if pod.isProtected then pod.whyProtected
      else pod.whyStorageSparesIt + whyPressureSparesIt
  whyStorageSparesIt:
    about: The part of that reason about local storage.
    given: {pod: Pod}
    is: >-
      if "local-storage" in changedRuleSets then ""
      else if not (kubeletConfig.isolation otherwise true) then "the kubelet does not limit local storage; "
      else if pod.unmeasuredVolumes is empty or pod.hasAssumedUsage then "it exceeds no limit on local storage; "
      else "it exceeds no limit on local storage (the kubelet skips volumes without statistics: " + join(pod.unmeasuredVolumes, ", ") + "); "
  whyPressureSparesIt:
    about: The part of that reason about node pressure.
    is: >-
      if pressureDoubts is not empty then "node pressure is not checked"
      else if "node-pressure" in changedRuleSets or "node-pressure-eviction" in changedRuleSets then "these rules do not evict it for node pressure"
      else if observed is not empty then "the node is under pressure, but other Pods go first"
      else whyNoPressure
  whyNoPressure:
    about: What shows that the node is not under pressure.
    is: >-
      if overruledSignals is not empty then "the Node reports no pressure"
      else if kubeletConfig is absent then "no measurement of the node crosses a default threshold, but the kubelet's configuration was not given"
      else "no measurement of the node crosses a threshold"
  requested:
    about: The request that the ranking compares, as a whole number.
    given: {place: Ranked}
    is: plain(value(rankingRequest(place.pod, resourceOf[place.signal])))
  limited:
    about: The limit of the whole Pod on the resource that runs short.
    given: {place: Ranked}
    is: limitOfPod(place.pod, resourceOf[place.signal])
  usageInWords:
    about: The usage of a Pod beside its request.
    given: {place: Ranked}
    is: usagePhrase(place, "uses")
  usagePhrase:
    about: The same with another verb.
    given: {place: Ranked, verb: text}
    is: >-
      if place.pod.statistics is absent then "has no statistics"
      else if not hasFigure(place.pod.statistics, resourceOf[place.signal])
      then message "has no figure for {resourceOf[place.signal]} (the kubelet counts 0)"
      else if resourceOf[place.signal] in ["pids", "inodes"] then countPhrase(place, verb)
      else bytesPhrase(place, verb)
  countPhrase:
    about: That phrase for process IDs and inodes.
    given: {place: Ranked, verb: text}
    is: >-
      if resourceOf[place.signal] = "pids" then verb + " " + plural(roundUp(place.usage), "process ID")
      else verb + " " + plural(roundUp(place.usage), "inode")
      + (if place.excess = place.usage then "" else ", from which the kubelet subtracts its storage request in bytes")
  bytesPhrase:
    about: That phrase for memory and disk space.
    given: {place: Ranked, verb: text}
    is: >-
      if place.excess = place.usage then message "{verb} {place.usage as bytes} and requests nothing"
      else if place.isAboveRequest
      then message "{verb} {place.usage as bytes}, {place.excess as bytes} above its request of {place.requested as bytes}"
      else message "{verb} {place.usage as bytes}, within its request of {place.requested as bytes}"
  keyInWords:
    about: What a key of `rank` says about a Pod. Absent for the keys that the usage explains.
    given: {place: Ranked, criterion: text}
    is: >-
      keyWording(ranked, place, criterion) otherwise
      (if criterion in ["none", "unmeasured", "aboveRequest", "excess", "usage"] then absent
      else message "has the value {valueOf(place, criterion)} for `{criterion}`")
  contrast:
    about: How a neighbour in the ranking differs.
    given: {place: Ranked, criterion: text}
    is: >-
      keyInWords(place, criterion) otherwise
      (if criterion = "none" then "ranks the same, so either may go first"
      else if criterion = "unmeasured" or resourceOf[place.signal] in ["pids", "inodes"]
      or not hasFigure(place.pod.statistics, resourceOf[place.signal]) then place.usageInWords
      else contrastInBytes(place, criterion))
  contrastInBytes:
    about: The same for a neighbour with a figure for its memory or disk space.
    given: {place: Ranked, criterion: text}
    is: >-
      if criterion = "usage" then message "uses {place.usage as bytes}"
      else if place.isAboveRequest then message "is {place.excess as bytes} above its request"
      else if criterion = "aboveRequest" then "is within its request"
      else message "is {-place.excess as bytes} below its request"
