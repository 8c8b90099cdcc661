# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: outlook
version: 0.8.6
about: For each Pod, whether the kubelet evicts it now, and its place in each eviction order with the reason.

# Words from other files:
#   ranked, place      the eviction orders, and one Pod's entry in the order for a signal (../eviction/ranking.yaml)
#   distinctSignals    one signal of each group that shares an order (every-signal.yaml)
#   underPressure      the eviction of a Pod for node pressure, if there is one (evicted.yaml)
#   ...Doubts          reasons why the input cannot decide a part of the answer; empty if it can (eviction-doubts.yaml)
#   reprieves          the Pods that go only after the grace period of a soft threshold (shortages.yaml)
#   assumed usage      what the caller says that one Pod will use, in place of its statistics (assumed-usage.yaml)
rules:
- name: order of a signal
  about: Notes each eviction order for which the priorities and the usage are known.
  source: eviction.buildSignalToRankFunc
  for each: {name: distinctSignals}
  let:
    justStarting: list of pod.position for pod in podsWithoutStatistics where pod.isPassing
  when: withoutPriority is absent and resourceOf[name] not in unmeasuredResources
  note:
    orders:
      signals: signalsLike(name)
      places: list of place for place in ranked where place.signal = name and place.pod.position not in justStarting
  examples:
  - about: the Pod has a figure only for its memory
    question: outlook
    given: {first: {}, statistics: {memory: {workingSetBytes: 0}}}
    concludes:
      ranks:
      - {index: 0, signals: [memory.available, allocatableMemory.available], rank: 1, podCount: 1, criterion: none, resource: memory,
         request: 0, priority: 0, usage: 0, reason: uses 0 bytes and requests nothing}
  - {about: it has no figure at all, question: outlook, given: {first: {}, statistics: {}}, silent: true}

- name: place of a Pod
  about: The reason compares the Pod with the next one in the order, or with the one before if it is the last.
  source: eviction.rankMemoryPressure, rankPIDPressure, rankDiskPressureFunc
  for each:
    order: orders
    place: order.places where place.pod.isAskedAbout and not lacksRank(place.pod, resourceOf[place.signal])
  let:
    resource: resourceOf[place.signal]
    podsAhead: size(before(order.places, place))
    next: item(order.places, podsAhead + 1)
    previous: item(order.places, podsAhead - 1)
    neighbour: next otherwise previous
    criterion: >-
      if next is present then decidingKey(place, next)
      else if previous is present then decidingKey(previous, place)
      else "none"
    # The four parts of the reason.
    ownUsage: usagePhrase(place, if place.pod.hasAssumedUsage then "is assumed to use" else "uses")
    ownCriterion: (" and " + keyInWords(place, criterion)) otherwise ""
    comparison: >-
      if neighbour is present
      then (if next is present then "; before " else "; after ") + message "{neighbour.name}, which {contrast(neighbour, criterion)}"
      else ""
    protection: >-
      if place.pod.isProtected then "; " + (place.pod.changedProtection otherwise "it is critical") + ", so the kubelet skips it"
      else ""
  conclude:
    ranks: >-
      Rank(index: place.pod.position, signals: order.signals, rank: podsAhead + 1, podCount: size(order.places),
      criterion: criterion, isAssumed: assumptionMark,
      reason: ownUsage + ownCriterion + comparison + protection,
      resource: resource, request: place.requested, limit: place.limited, priority: place.pod.priority,
      usage: if hasFigure(place.pod.statistics, resource) then roundUp(place.usage) else absent)
  keep: each
  examples:
  - about: a neighbour that is starting does not count for the Pod of the request
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      second: {status: {phase: Pending}}
      statistics: {process_stats: {process_count: 1}}
      signal: pid.available
    concludes:
      ranks:
      - {index: 0, signals: [pid.available], rank: 1, podCount: 1, criterion: none, resource: pids, request: 0, priority: 0, usage: 1,
         reason: uses 1 process ID}

- name: eviction of a Pod
  about: What the next cycle of the eviction manager does with the Pod. `evicted` is absent if the input cannot decide that.
  source: eviction.synchronize
  for each: {pod: nodePods where pod.isAskedAbout}
  let:
    cause: >-
      if not pod.isActive then absent
      else localStorageCause[pod.nameOnNode] otherwise (if pod.underPressure is present then "nodePressure" else absent)
    isMeasured: pod.isActive and pod.statistics is present
    afterGracePeriod: >-
      if cause is absent and isMeasured then (first afterGrace in reprieves where afterGrace.index = pod.position).outcome
      else absent
    isDecided: pod.evictionDoubts is empty and afterGracePeriod is absent
    # Local storage. An assumed usage is only a total, so it has no terms.
    storageUsed: if isMeasured and pod.hasStorageTotal then pod.storageInUse else absent
    storageTerms: if isMeasured and not pod.hasAssumedUsage then usageTerms(pod) else absent
    storageChecks: if isMeasured then pod.checkableLimits else absent
    # What stays unknown.
    graceDoubts: >-
      if afterGracePeriod is present
      then [Unknown(part: "eviction", input: "summary", reason: "crosses a soft threshold: " + afterGracePeriod)]
      else []
    nodeDoubts: if isMeasured and cause is absent and not pod.isProtected then pressureDoubts else []
    rankDoubts: >-
      if pod.isActive then priorityDoubts("ranks")
      else if pod.isFinished then []
      else [unmeasured("ranks")]
  conclude:
    outlooks: >-
      Outlook(index: pod.position,
      evicted: if isDecided then cause is present else absent,
      check: cause,
      signal: if cause is present then pod.underPressure.signal else absent,
      isProtected: pod.isProtected, isAssumed: assumptionMark,
      message: if cause is present then pod.whyItGoes else whyNotNow(pod, afterGracePeriod),
      used: storageUsed, usageTerms: storageTerms, checks: storageChecks,
      unknown: pod.evictionDoubts + graceDoubts + nodeDoubts + rankDoubts)
  keep: each
  examples:
  - about: a new Pod without statistics, and one that has finished
    question: outlook
    given: {first: {podlaw: {presence: new}}, second: {status: {phase: Failed}}, summary: {}}
    concludes:
      outlooks:
      - index: 0
        eviction: {isProtected: false}
        unknown:
        - {part: eviction, input: summary.pods, reason: has no statistics of this Pod}
        - {part: ranks, input: summary.pods, reason: has no statistics of this Pod}
      - {index: 1, eviction: {evicted: false, isProtected: false, message: it has finished}, unknown: []}

internal: true
define:
  isAskedAbout:
    about: Whether the answer covers a Pod.
    given: {pod: Pod}
    is: not (onlyPod otherwise false) or pod.isOfRequest
  isPassing:
    about: >-
      Whether a neighbour ranks first only because it is still starting, and has no statistics yet. It does not count for the rank
      of the Pod of the request.
    given: {pod: Pod}
    is: pod.isStarting and (any other in nodePods where other.isOfRequest)
  pressureDoubts:
    about: Why the input cannot decide whether the node is under pressure.
    let:
      isUnmeasured: observationsIn(summary) is empty and not needsNoMeasurement
      stillReported: '"reports " + join(unexplainedConditions, " and ") + ", so the kubelet may still be evicting"'
    is: >-
      if refusals is not empty then [Unknown(part: "nodePressure", input: "kubeletConfig", reason: "is invalid: " + join(refusals, "; "))]
      else if isUnmeasured then [Unknown(part: "nodePressure", input: measurementsInput, reason: "has no measurements of the node")]
      else if unexplainedConditions is not empty then [Unknown(part: "nodePressure", input: "node", reason: stillReported)]
      else []
  hasStorageTotal:
    about: Whether enough of the local storage of a Pod is measured to compare it with its limit.
    given: {pod: Pod}
    is: pod.statistics.measuredStorage is present or pod.partsExceedBudget
  checkableLimits:
    about: The limits on local storage for which a Pod has figures. An assumed usage is only a total.
    given: {pod: Pod}
    let:
      areLimitsEnforced: kubeletConfig.isolation otherwise true
      withFigures: >-
        list of limit for limit in storageLimits(pod)
        where (if limit.check = "pod" then pod.hasStorageTotal else not pod.hasAssumedUsage)
    is: if areLimitsEnforced then withFigures else absent

  # Why a Pod goes or stays, in words
  whyItGoes:
    about: The message for a Pod that the first cycle evicts.
    given: {pod: Pod}
    let:
      caveat: (pod.growthCaveat + ".") otherwise ""
    is: localStorageMessage[pod.nameOnNode] otherwise (pod.underPressure.message + caveat)
  whyNotNow:
    about: The message for any other Pod, which may go after a grace period. Absent if the input cannot decide.
    given: {pod: Pod, afterGrace: optional text}
    is: >-
      if afterGrace is present then "it is " + afterGrace
      else if pod.evictionDoubts is empty then pod.whyItStays
      else absent
  whyItStays:
    about: Why the kubelet does not evict a Pod.
    given: {pod: Pod}
    is: >-
      if pod.isFinished then "it has finished"
      else if pod.isProtected then pod.whyProtected
      else pod.whyStorageSparesIt + whyPressureSparesIt
  whyStorageSparesIt:
    about: Why local storage does not get a Pod evicted. Empty if a folder changes those rules, since the reason may then be false.
    given: {pod: Pod}
    let:
      areLimitsEnforced: kubeletConfig.isolation otherwise true
      skipped: join(pod.unmeasuredVolumes, ", ")
    is: >-
      if "local-storage" in changedRuleSets then ""
      else if not areLimitsEnforced then "the kubelet does not limit local storage; "
      else if pod.containersInDoubt is not empty
      then "the storage limit of container " + join(pod.containersInDoubt, ", ") + " is not checked; "
      else if pod.unmeasuredVolumes is empty or pod.hasAssumedUsage then "it exceeds no limit on local storage; "
      else "it exceeds no limit on local storage (the kubelet skips volumes without statistics: " + skipped + "); "
  whyPressureSparesIt:
    about: Why node pressure does not get a Pod evicted.
    let:
      folderEvictsDifferently: '"node-pressure" in changedRuleSets or "node-pressure-eviction" in changedRuleSets'
    is: >-
      if pressureDoubts is not empty then "node pressure is not checked"
      else if folderEvictsDifferently then "these rules do not evict it for node pressure"
      else if evictions is empty and (any gauge in gauges where gauge.endsByCleanup)
      then "the node is under pressure, but deleting unused containers and images frees enough"
      else if observed is not empty then "the node is under pressure, but other Pods go first"
      else if overruledSignals is not empty then "the Node reports no pressure"
      else if kubeletConfig is absent
      then "no measurement of the node crosses a default threshold, but the kubelet's configuration was not given"
      else "no measurement of the node crosses a threshold"

  # Why a Pod has its place in an order, in words
  requested:
    about: The request that the ranking compares, as a whole number.
    given: {place: Ranked}
    is: plain(value(rankingRequest(place.pod, resourceOf[place.signal])))
  limited:
    about: The limit of the whole Pod on the resource that runs short.
    given: {place: Ranked}
    is: limitOfPod(place.pod, resourceOf[place.signal])
  usageInWords:
    about: What a neighbour uses, beside its request.
    given: {place: Ranked}
    is: usagePhrase(place, "uses")
  usagePhrase:
    about: The usage of a Pod beside its request, as in "uses 2Gi, 1Gi above its request of 1Gi".
    given: {place: Ranked, verb: text}
    let:
      resource: resourceOf[place.signal]
      requestsNothing: place.excess = place.usage
      inodeRemark: if requestsNothing then "" else ", from which the kubelet subtracts its storage request in bytes"
      asCount: >-
        if resource = "pids" then verb + " " + plural(roundUp(place.usage), "process ID")
        else verb + " " + plural(roundUp(place.usage), "inode") + inodeRemark
      inBytes: >-
        if requestsNothing then message "{verb} {place.usage as bytes} and requests nothing"
        else if place.isAboveRequest
        then message "{verb} {place.usage as bytes}, {place.excess as bytes} above its request of {place.requested as bytes}"
        else message "{verb} {place.usage as bytes}, within its request of {place.requested as bytes}"
    is: >-
      if place.pod.statistics is absent then "has no statistics"
      else if not hasFigure(place.pod.statistics, resource) then message "has no figure for {resource} (the kubelet counts 0)"
      else if resource in ["pids", "inodes"] then asCount
      else inBytes
  keyInWords:
    about: What a sort key of ranking.yaml says about a Pod, as in "has priority 0". Absent for the keys that its usage explains.
    given: {place: Ranked, criterion: text}
    let:
      isExplainedByUsage: criterion in ["none", "unmeasured", "aboveRequest", "excess", "usage"]
      bareValue: if isExplainedByUsage then absent else message "has the value {valueOf(place, criterion)} for `{criterion}`"
    is: keyWording(ranked, place, criterion) otherwise bareValue
  contrast:
    about: How a neighbour in the order differs, as in "is within its request".
    given: {place: Ranked, criterion: text}
    let:
      resource: resourceOf[place.signal]
      hasNoBytes: criterion = "unmeasured" or resource in ["pids", "inodes"] or not hasFigure(place.pod.statistics, resource)
      byUsage: >-
        if criterion = "none" then "ranks the same, so either may go first"
        else if hasNoBytes then place.usageInWords
        else if criterion = "usage" then message "uses {place.usage as bytes}"
        else if place.isAboveRequest then message "is {place.excess as bytes} above its request"
        else if criterion = "aboveRequest" then "is within its request"
        else if place.excess = 0 then "uses exactly its request"
        else message "is {-place.excess as bytes} below its request"
    is: keyInWords(place, criterion) otherwise byUsage
