# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: outlook
version: 0.8.0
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
    hasTotal: pod.statistics.measuredStorage is present or pod.partsExceedBudget
    soft: if check is absent and isMeasured then (first one in reprieves where one.index = pod.position).outcome else absent
  conclude:
    outlooks: >-
      Outlook(index: pod.position, evicted: if pod.evictionDoubts is empty and soft is absent then check is present else absent, check: check,
      signal: if check is present then pod.underPressure.signal else absent, isProtected: pod.isProtected, isAssumed: assumptionMark,
      message: if check is present then localStorageMessage[pod.nameOnNode] otherwise (pod.underPressure.message + ((pod.growthCaveat + ".") otherwise ""))
      else if soft is present then "it is " + soft else if pod.evictionDoubts is empty then pod.whyItStays else absent,
      used: if isMeasured and hasTotal then pod.storageInUse else absent,
      usageTerms: if isMeasured and not pod.hasAssumedUsage then usageTerms(pod) else absent,
      checks: if isMeasured and (kubeletConfig.isolation otherwise true)
      then (list of limit for limit in storageLimits(pod) where (if limit.check = "pod" then hasTotal else not pod.hasAssumedUsage)) else absent,
      unknown: pod.evictionDoubts + (if soft is present then [Unknown(part: "eviction", input: "summary", reason: "crosses a soft threshold: " + soft)] else [])
      + (if isMeasured and check is absent and not pod.isProtected then pressureDoubts else [])
      + (if pod.isActive then priorityDoubts("ranks") else if pod.isFinished then [] else [unmeasured("ranks")]))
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
  whyItStays:
    about: Why the kubelet does not evict a Pod.
    given: {pod: Pod}
    is: >-
      if pod.isFinished then "it has finished"
      else if pod.isProtected then pod.whyProtected
      else (if "local-storage" in changedRuleSets then "" else if kubeletConfig.isolation otherwise true then "it exceeds no limit on local storage"
      + (if pod.unmeasuredVolumes is empty or pod.hasAssumedUsage then "; " else " (the kubelet skips volumes without statistics: " + join(pod.unmeasuredVolumes, ", ") + "); ")
      else "the kubelet does not limit local storage; ")
      + (if pressureDoubts is not empty then "node pressure is not checked"
      else if "node-pressure" in changedRuleSets or "node-pressure-eviction" in changedRuleSets then "these rules do not evict it for node pressure"
      else if observed is not empty then "the node is under pressure, but other Pods go first"
      else if overruledSignals is not empty then "the Node reports no pressure"
      else if kubeletConfig is absent then "no measurement of the node crosses a default threshold, but the kubelet's configuration was not given"
      else "no measurement of the node crosses a threshold")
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
      else if resourceOf[place.signal] = "pids" then verb + " " + plural(roundUp(place.usage), "process ID")
      else if resourceOf[place.signal] = "inodes" then verb + " " + plural(roundUp(place.usage), "inode")
      + (if place.excess = place.usage then "" else ", from which the kubelet subtracts its storage request in bytes")
      else if place.excess = place.usage then message "{verb} {place.usage as bytes} and requests nothing"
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
      else if criterion = "usage" then message "uses {place.usage as bytes}"
      else if place.isAboveRequest then message "is {place.excess as bytes} above its request"
      else if criterion = "aboveRequest" then "is within its request"
      else message "is {-place.excess as bytes} below its request")
