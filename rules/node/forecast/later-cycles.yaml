# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: later-cycles
version: 0.4.1
about: >-
  Whether a Pod is evicted by the time the pressure ends, if usage stays as it is. Each cycle evicts one Pod, until enough
  is free. The first cycle is decided in outlook.yaml.
rules:
- name: Pod that may have to go
  about: It certainly goes if everything else that can be freed first is too little.
  source: eviction.synchronize, reclaimNodeLevelResources
  for each:
    forecast: forecasts where forecast.gauge.toFree is present
    place: forecast.queue where (place.pod.isAskedAbout or assumedPod is present) and (forecast.isBlurred or place.pod.position in forecast.doomed)
  let:
    isCaused: staysOtherwise(forecast, place)
    ahead: before(forecast.queue, place)
    makesRoomToGrow: isCaused and not place.pod.isOfRequest and (no other in ahead where other.pod.isOfRequest)
    goal: if makesRoomToGrow then forecast.gauge.toFreeAtAnyPace else forecast.gauge.toFree
  note:
    fates:
      index: place.pod.position
      signal: place.signal
      isDue: forecast.gauge.isDue
      isCertain: >-
        forecast.isFirm and place.pod.statistics is present
        and freeTooLittle(mayGoFirst(forecast, place, ahead), goal - forecast.reclaimable)
      isCaused: isCaused
  examples:
  - about: one Pod has to go
    question: outlook
    given: {at: 0s, settings: {evictionHard: {pid.available: "9"}}, measured: {rlimit: {maxpid: 20, curproc: 17}}, first: {}, statistics: {process_stats: {process_count: 9}}}
    concludes: {}

- name: neighbour that may go while the Pod grows
  about: It stays if the Pod uses everything at once, so it is never certain to go.
  source: eviction.synchronize
  for each:
    forecast: forecasts where assumedPod is present
    place: forecast.neighbours where place.pod.position in forecast.doomedOnTheWay and place.pod.position not in forecast.doomed
  note:
    fates: {index: place.pod.position, signal: place.signal, isDue: forecast.gauge.isDue, isCertain: "false", isCaused: "staysOtherwise(forecast, place)"}
  examples:
  - about: the threshold is crossed at 3, when the neighbour still uses more
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "1"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: new}, podlaw: {presence: new}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}]
      assumedUsage: {pids: "6"}
    concludes: {victims: [{pod: default/a, signal: pid.available, isCertain: false}]}

- name: fate
  source: eviction.synchronize
  for each: {pod: activePods where fates is not empty and pod.isAskedAbout and pod.hasOpenFate}
  let:
    sure: first fate in fates where fate.index = pod.position and fate.isCertain
    own: sure otherwise (first fate in fates where fate.index = pod.position and fate.isDue)
  when: own is present and (sure is present or pod.evictionDoubts is empty)
  conclude:
    laterCycles: >-
      LaterCycle(index: pod.position, isCertain: own.isCertain, signal: own.signal,
      message: fateInWords(own) + (if own.isCertain and pod.growthCaveat is present then ". " + pod.growthCaveat else ""))
  keep: each
  examples:
  - about: the first Pod frees one too few
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "9"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}, {metadata: {name: c, uid: c}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}, {podRef: {uid: c}, process_stats: {process_count: 3}}]
    concludes:
      laterCycles:
      - {index: 1, isCertain: true, signal: pid.available, message: "the kubelet evicts the Pod before the pressure on pid.available ends"}

- name: evicted
  source: eviction.synchronize
  for each: {pod: activePods where laterCycles is not empty, later: laterCycles where later.index = pod.position and pod.underPressure is absent}
  warn: "{underAssumption}{later.message}"
  explain: {subject: pod.name}
  examples:
  - about: the first one has its finding from the first cycle
    question: outlook
    given: {at: 0s, settings: {evictionHard: {pid.available: "9"}}, measured: {rlimit: {maxpid: 20, curproc: 17}}, nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}], summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]}
    warns: ["the kubelet evicts the Pod before the pressure on pid.available ends"]

- name: victim
  about: A neighbour that would stay without the assumed usage.
  source: eviction.synchronize
  for each:
    fate: fates where (no earlier in before(fates, fate) where earlier.index = fate.index)
    pod: activePods where pod.position = fate.index and not pod.isOfRequest
  when: localStorageCause[pod.nameOnNode] is absent and (no other in fates where other.index = fate.index and not other.isCaused)
  conclude:
    victims: >-
      Victim(pod: namespaceOrDefault(pod.namespace) + "/" + pod.name, signal: fate.signal,
      isCertain: any other in fates where other.index = fate.index and other.isCertain)
  keep: each
  examples:
  - about: the first neighbour goes anyway, the second for the new Pod, and the third stays
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "8"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}, {metadata: {name: c, uid: c}}, {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}, {podRef: {uid: c}, process_stats: {process_count: 3}}]
      assumedUsage: {pids: "1"}
      onlyPod: true
    concludes: {victims: [{pod: default/b, signal: pid.available, isCertain: true}]}

- name: causes pressure
  source: eviction.synchronize
  for each:
    pod: activePods where pod.hasAssumedUsage
    forecast: forecasts where forecast.isMostUrgent and forecast.gauge.toFree is present and forecast.addedAmount > 0
  let:
    sure: list of one.pod for one in victims where measureOf(one.signal) = forecast.gauge.measure and one.isCertain
    unsure: list of one.pod for one in victims where measureOf(one.signal) = forecast.gauge.measure and not one.isCertain
  warn: >-
    with the assumed usage, the node is short of {shortageTitle[resourceOf[forecast.gauge.seen.signal]]}{naming("evicts", sure)}{naming("may evict", unsure)}.
    Use another node, or make the Pod use less
  explain: {subject: pod.name}
  examples:
  - about: the Pod has the higher priority, and needs more than is left, so both neighbours go
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}, {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
      assumedUsage: {pids: "7"}
    warns: ["with the assumed usage, the node is short of process IDs; the kubelet evicts default/a, default/b. Use another node, or make the Pod use less"]

- name: assumed thresholds
  source: podlaw
  when: fillsInHard and (needsNoMeasurement or (any name in keys of observations where name in keys of defaultHard and ownHard[name] is absent))
  conclude: {hasAssumedThresholds: "true"}
  examples:
  - {about: no configuration, question: outlook, given: {at: 0s, fillIn: true, first: {}, measured: {memory: {availableBytes: 1, workingSetBytes: 1}}}, concludes: {hasAssumedThresholds: true}}
  - {about: no default guards the signal, question: outlook, given: {at: 0s, fillIn: true, first: {}, summary: {}, signal: pid.available}, concludes: {hasAssumedThresholds: true}}
  - {about: nothing is filled in, question: outlook, given: {at: 0s, first: {}, measured: {memory: {availableBytes: 1, workingSetBytes: 1}}}, silent: true}

internal: true
define:
  queue:
    about: The Pods that can be evicted, in their order.
    given: {forecast: Forecast}
    is: evictable(forecast.places)
  mayGoFirst:
    about: The Pods ahead of one, and those that can overtake it.
    given: {forecast: Forecast, place: Ranked, ahead: list of Ranked}
    is: ahead + (list of other for other in forecast.queue where mayOvertake(forecast, other, place) and (no one in ahead where one.name = other.name))
  freeTooLittle:
    about: Whether some Pods are known to use less than an amount.
    given: {others: list of Ranked, goal: exact}
    is: (every other in others where other.pod.statistics is present or other.pod.isStarting) and goal > (sum of other.footprint for other in others)
  hasOpenFate:
    about: Whether the first cycle does not certainly evict a Pod.
    given: {pod: Pod}
    is: localStorageCause[pod.nameOnNode] is absent and (pod.underPressure is absent or pod.evictionDoubts is not empty)
  isBlurred:
    about: Whether the input lacks a priority or a usage that the order needs, or a folder evicts in another way, so that any Pod may have to go.
    given: {forecast: Forecast}
    is: >-
      lacksOrderFor(resourceOf[forecast.gauge.seen.signal]) or "node-pressure-eviction" in changedRuleSets
  lacksOrderFor:
    about: Whether a priority or a usage is missing that the order for a resource needs.
    given: {name: text}
    is: withoutPriority is present or name in unmeasuredResources or (assumedPod is present and lacksRank(assumedPod, name))
  isFirm:
    about: Whether the kubelet certainly acts on a shortage, and in a known order.
    given: {forecast: Forecast}
    is: forecast.gauge.isDue and not forecast.isBlurred and pressureDoubts is empty and not isKilledFirst
  isKilledFirst:
    about: Whether the kernel stops the Pod of the request before it reaches its assumed usage.
    is: >-
      any pod in activePods where pod.hasAssumedUsage and pod.memoryCap is present and assumedAmount("memory") is present
      and assumedAmount("memory") > plain(pod.memoryCap)
  mayOvertake:
    about: Whether another Pod can go first although it is later in the order - in a tie, for its local storage, or for another resource.
    given: {forecast: Forecast, other: Ranked, place: Ranked}
    is: >-
      other.name != place.name
      and (decidingKey(place, other) = "none" or localStorageCause[other.name] is present or other.pod.position in forecast.doomedByOtherShortages)
  doomedByOtherShortages:
    about: The positions of the Pods that may go first for another shortage. The kubelet handles memory before all others.
    given: {forecast: Forecast}
    is: >-
      if resourceOf[forecast.gauge.seen.signal] = "memory" then []
      else list of index for rival in forecasts for index in rival.doomed where rival.gauge.measure != forecast.gauge.measure
  addedAmount:
    about: How much of a shortage the assumed usage adds.
    given: {forecast: Forecast}
    is: exact(sum of added.amount for added in addedUsage where added.signal = forecast.gauge.seen.signal)
  staysOtherwise:
    about: Whether a Pod would stay without the assumed usage, because the neighbours before it would free enough.
    given: {forecast: Forecast, place: Ranked}
    is: >-
      forecast.addedAmount > 0
      and (sum of other.footprint for other in before(forecast.queue, place) where not other.pod.isOfRequest) >= forecast.toFreeAnyway
  toFreeAnyway:
    about: What the kubelet has to free without the assumed usage.
    given: {forecast: Forecast}
    is: >-
      if forecast.gauge.toFree is present and forecast.gauge.minimum is present and forecast.gauge.seen.leavesAsItIs < exact(forecast.gauge.minimum)
      then forecast.gauge.toFree - forecast.addedAmount else 0
  naming:
    about: What the kubelet does with some Pods, as the end of a sentence. Empty without Pods.
    given: {verb: text, names: list of text}
    is: 'if names is empty then "" else message "; the kubelet {verb} " + join(names, ", ")'
  reclaimable:
    about: The most that deleting containers and images can free - all that is used outside Pods.
    given: {forecast: Forecast}
    is: >-
      if forecast.gauge.threshold is absent or forecast.gauge.threshold.calls is empty or forecast.gauge.seen.capacity is absent then 0
      else larger(0, exact(forecast.gauge.seen.capacity) - forecast.gauge.seen.leaves + overshoot(forecast.gauge.seen.signal)
      - (sum of place.footprint for place in forecast.places))
  fateInWords:
    about: What later cycles do with a Pod.
    given: {fate: Fate}
    is: >-
      if fate.isCertain then message "the kubelet evicts the Pod before the pressure on {fate.signal} ends"
      else message "the kubelet may evict the Pod before the pressure on {fate.signal} ends: it depends on what is freed first"
