# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: shortages
version: 0.5.1
about: >-
  What is left of each resource, who uses it, and what to do if it runs short. Signals that share an eviction order
  count as one, with the threshold that matters most.

internal: true
tables:
  shortageTitle:
    about: What people call a resource that runs short.
    by: [resource]
    gives: text
    rows: {memory: memory, ephemeral-storage: disk space, inodes: inodes, pids: process IDs}
    otherwise: ""
  searchOutside:
    about: How to find what uses a resource outside Pods, and what to do about it.
    by: [resource]
    gives: text
    rows:
      memory: Find it with `systemd-cgtop -m` on the node, and reserve it with the kubelet's systemReserved.
      ephemeral-storage: Find it with `du -x -d 3 /` on the node (images, system logs, hostPath volumes), or enlarge the disk.
      inodes: Find it with `du --inodes -x -d 3 /` on the node (images, hostPath volumes).
      pids: Find it with `ps -eo nlwp,comm --sort -nlwp` on the node; threads count as processes.
    otherwise: ""
  whenExhausted:
    about: What happens if a resource runs out, and the kubelet has no threshold for it.
    by: [resource]
    gives: text
    rows:
      memory: the kernel will kill processes. Active page cache counts as used, so `free` shows more.
      pids: new processes will fail.
    otherwise: writes will fail.

rules:
- name: signal with a threshold
  about: >-
    A summary has no history. If the Node reports a condition that no crossed threshold explains, the threshold was met before, and
    the kubelet goes on until the minimum reclaim is free too.
  source: eviction.thresholdsMet
  for each:
    threshold: inForce where threshold.isObserved or threshold.isReclaiming or not (onlyPod otherwise false)
    seen: observationsIn(summary) where seen.signal = threshold.signal
  note:
    gauges:
      seen: seen
      threshold: threshold
      measure: measureOf(seen.signal)
      minimum: value(needed(threshold, seen))
      toFree: if threshold.isObserved or threshold.isReclaiming then amount(wanted(threshold, seen)) - seen.leaves + overshoot(seen.signal) else absent
      isDue: threshold.isReclaiming or (threshold.isObserved and threshold.isMet)
  examples:
  - {question: outlook, given: {at: 0s, first: {}, settings: {evictionHard: {pid.available: "5"}}, measured: {rlimit: {maxpid: 9, curproc: 8}}, onlyPod: true}, concludes: {}}
  - {question: outlook, given: {at: 0s, first: {}, settings: {evictionHard: {pid.available: "5"}}, measured: {rlimit: {maxpid: 9, curproc: 1}}, onlyPod: true}, silent: true}

- name: signal without a threshold
  source: eviction.makeSignalObservations
  for each: {seen: observationsIn(summary) where not (onlyPod otherwise false)}
  when: refusals is empty and (no threshold in inForce where measureOf(threshold.signal) = measureOf(seen.signal))
  note:
    gauges: {seen: seen, threshold: absent, measure: measureOf(seen.signal), minimum: absent, toFree: absent, isDue: "false"}
  examples:
  - {question: outlook, given: {at: 0s, first: {}, settings: {evictionHard: {memory.available: "5"}}, measured: {rlimit: {maxpid: 9, curproc: 8}}}, concludes: {}}
  - {question: outlook, given: {at: 0s, first: {}, settings: {evictionHard: {pid.available: "5"}}, measured: {rlimit: {maxpid: 9, curproc: 8}}}, silent: true}

- name: forecast
  about: Of signals that measure the same, a threshold that is met counts first, then the least room.
  source: eviction.synchronize
  for each:
    measure: distinct(list of measureOf(name) for name in keys of resourceOf)
  let:
    alike: list of one for one in gauges where one.measure = measure
    urgent: list of one for one in alike where one.isDue or (no other in alike where other.isDue)
    gauge: first one in urgent where (no other in urgent where other.headroom - overshoot(other.seen.signal) < one.headroom - overshoot(one.seen.signal))
    order: first name in pressures where measureOf(name) = measure
    places: list of place for place in ranked where place.signal = (order otherwise "")
  when: gauge is present
  note:
    forecasts: {gauge: gauge, places: places, lastToGo: "if gauge.toFree is present then freeing(evictable(places), gauge.toFree) else absent"}
  examples:
  - {question: outlook, given: {at: 0s, first: {}, measured: {rlimit: {maxpid: 9, curproc: 8}}}, concludes: {}}
  - {question: outlook, given: {at: 0s, first: {}, measured: {}}, silent: true}

- name: soft threshold behind a hard one
  about: The kubelet keeps both, so it goes on after the grace period.
  source: eviction.synchronize
  for each:
    urgent: forecasts where urgent.gauge.isDue
    gauge: gauges where gauge.measure = urgent.gauge.measure and not gauge.isDue
  when: gauge.toFree is present
  note:
    forecasts: {gauge: gauge, places: urgent.places, lastToGo: "freeing(evictable(urgent.places), gauge.toFree)"}
  examples:
  - question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}, evictionSoft: {pid.available: "5"}, evictionSoftGracePeriod: {pid.available: 1s}}
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {}
    concludes: {}

- name: grace period
  source: eviction.thresholdsMetGracePeriod
  for each:
    forecast: forecasts where not forecast.gauge.isDue
    place: forecast.places where place.pod.position in forecast.doomed
  when: no other in forecasts where other.gauge.isDue and place.pod.position in other.doomed
  note:
    reprieves:
      index: place.pod.position
      outcome: >-
        message "evicted unless the pressure on {forecast.gauge.seen.signal} ends within the grace period of "
        + (forecast.gauge.threshold.gracePeriod otherwise "")
  examples:
  - question: outlook
    given: {at: 0s, settings: {evictionSoft: {pid.available: "5"}, evictionSoftGracePeriod: {pid.available: 1s}}, measured: {rlimit: {maxpid: 9, curproc: 8}}, first: {}}
    concludes: {}
  - {question: outlook, given: {at: 0s, settings: {evictionHard: {pid.available: "5"}}, measured: {rlimit: {maxpid: 9, curproc: 8}}, first: {}}, silent: true}

- name: tally
  about: >-
    A Pod that has not started uses nothing yet. The statistics of single Pods can be older than the figure for all of them,
    so what these lack is not outside Pods. Nor need be what a disk has lost since an emptyDir on it was measured.
  source: stats.summaryProviderImpl.Get
  for each: {forecast: forecasts where forecast.isMostUrgent}
  let:
    gauge: forecast.gauge
    seen: gauge.seen
    resource: resourceOf[seen.signal]
    state: gauge.pressureState
    isDetailed: state != "none" or (signal is present and measureOf(signal) = gauge.measure)
    places: list of place for place in forecast.places where hasFigure(place.pod.statistics, resource)
    assigned: roundUp(sum of place.footprint for place in places)
    used: plain((seen.capacity otherwise 0) - (seen.available otherwise 0))
    overuses: list of place.overuse for place in places where isDetailed
    most: max of excess for excess in overuses where excess > 0
    withLost: assigned + leftWhenMeasured(places) - plain(seen.available)
    inPods: larger(assigned, if resource = "memory" then memoryOfPods otherwise assigned else smaller(used, withLost otherwise assigned))
    usable: larger(plain((seen.capacity otherwise 0) - (gauge.minimum otherwise 0)), used)
  when: not (onlyPod otherwise false)
  note:
    tallies:
      forecast: forecast
      state: state
      isDetailed: isDetailed
      places: if isDetailed then places else []
      furthestAbove: >-
        if most is absent or (gauge.toFree is present and (sum of excess for excess in overuses) < roundUp(gauge.toFree)) then absent
        else first place in places where place.overuse = most
      inPods: inPods
      unassigned: inPods - assigned
      outside: larger(used - inPods, 0)
      usable: usable
      isComplete: >-
        (every place in forecast.places where hasFigure(place.pod.statistics, resource) or place.pod.phase = "Pending")
        and (every entry in summary.pods where entry.position in matchedEntries)
  examples:
  - {about: each resource has one, question: outlook, given: {at: 0s, measured: {rlimit: {maxpid: 9, curproc: 1}}, first: {}}, concludes: {}}

- name: shortage
  source: eviction.thresholdsMet, synchronize
  for each: {tally: tallies}
  let:
    forecast: tally.forecast
    gauge: forecast.gauge
    seen: gauge.seen
    resource: resourceOf[seen.signal]
    isEndless: tally.isComplete and gauge.toFree is present and forecast.lastToGo is absent
    # The signal for all Pods together does not measure what is outside them.
    outside: if resource = "memory" then larger((plain(summary.memory.workingSet) otherwise tally.inPods) - tally.inPods, tally.outside) else tally.outside
    isKnown: tally.places is not empty or tally.isComplete
    steps: if tally.state = "none" or not isKnown then [] else shortageSteps(tally, resource)
    thresholdStep: if tally.state = "unguarded" then [message "Add {seen.signal} to the kubelet's evictionHard."] else []
  conclude:
    shortages: >-
      Shortage(signal: seen.signal, signals: list of name for name in keys of resourceOf where measureOf(name) = gauge.measure,
      resource: resource, title: shortageTitle[resource], state: tally.state, available: seen.available, capacity: seen.capacity,
      threshold: gauge.minimum, isAssumed: gauge.isDefault, summary: gauge.inWords + consequence(forecast, tally.state)
      + (if isEndless then " Evicting all Pods would not end it." else ""),
      pods: list of Consumer(name: place.name, pod: place.pod.qualifiedName, usage: roundUp(place.footprint), parts: partsOf(place),
      isNeeded: isNeededToEnd(forecast, place)) for place in tally.places,
      outsidePods: if tally.isDetailed and isKnown then outsideConsumer(tally, outside) else absent,
      advice: steps + thresholdStep)
  keep: each
  examples:
  - about: no pressure; the closer of two thresholds counts
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Ki}}
      measured: {memory: {availableBytes: 4096, workingSetBytes: 1024}, systemContainers: [{name: pods, memory: {availableBytes: 2048, workingSetBytes: 1024}}], rlimit: {maxpid: 9, curproc: 1}}
      first: {}
      statistics: {memory: {workingSetBytes: 1}}
    concludes:
      shortages:
      - {signal: allocatableMemory.available, signals: [memory.available, allocatableMemory.available], resource: memory, title: memory, state: none, available: 2048, capacity: 3072,
         threshold: 1024, isAssumed: false, summary: "allocatableMemory.available is 2Ki of 3Ki; the threshold is 1Ki.", pods: [], advice: []}
      - {signal: pid.available, signals: [pid.available], resource: pids, title: process IDs, state: none, available: 8, capacity: 9,
         isAssumed: false, summary: "pid.available is 8 of 9, and has no threshold.", pods: [], advice: []}
  - {question: outlook, given: {at: 0s, measured: {rlimit: {maxpid: 9, curproc: 1}}, first: {}, onlyPod: true}, silent: true}

define:
  isMostUrgent:
    about: Whether a forecast is for the threshold that the kubelet acts on first, of those that measure the same.
    given: {forecast: Forecast}
    is: no other in before(forecasts, forecast) where other.gauge.measure = forecast.gauge.measure
  isReclaiming:
    about: Whether a threshold is no longer crossed, but the kubelet is still freeing its minimum reclaim.
    given: {threshold: Threshold}
    is: >-
      conditionOf[resourceOf[threshold.signal]] in unexplainedConditions
      and (any seen in observationsIn(summary) where seen.signal = threshold.signal and amount(wanted(threshold, seen)) > seen.leaves)
  unexplainedConditions:
    about: The conditions that the Node reports, although the summary crosses none of their thresholds.
    is: >-
      list of name for name in reportedConditions
      where no threshold in inForce where threshold.isObserved and conditionOf[resourceOf[threshold.signal]] = name
  memoryOfPods:
    about: The working set of all Pods together.
    is: plain((first system in summary.systemContainers where system.name = "pods").memory.workingSet)
  leftWhenMeasured:
    about: The most that a disk had left when an emptyDir on it was measured.
    given: {places: list of Ranked}
    is: >-
      max of leftBeside(place, volume) for place in places for volume in place.pod.countedVolumes
      where volume.emptyDir is present and countsVolumes(place.signal) and leftBeside(place, volume) is present
  leftBeside:
    about: What the disk had left when a volume was measured.
    given: {place: Ranked, volume: Volume}
    is: onDisk(place, volumeStats(place.pod, volume).bytesLeft, volumeStats(place.pod, volume).inodesLeft)
  headroom:
    about: What is available above the threshold.
    given: {gauge: Gauge}
    is: gauge.seen.leaves - exact(gauge.minimum otherwise 0)
  lacksThreshold:
    about: Whether the Node contradicts the default threshold, so that the real one is not known.
    given: {gauge: Gauge}
    is: any name in overruledSignals where measureOf(name) = gauge.measure
  isDefault:
    about: Whether the threshold is a default that podlaw filled in.
    given: {gauge: Gauge}
    is: >-
      any name in keys of defaultHard where fillsInHard and ownHard[name] is absent
      and startsWith(gauge.threshold.name otherwise "", "evictionHard " + name)
  reportedConditions:
    about: The conditions of pressure in the status of the Node.
    is: >-
      list of name for name in conditionNames
      where node is present and (any condition in node.conditions where condition.type = name and condition.status = "True")
  conditionCaused:
    about: The condition that a shortage causes.
    given: {gauge: Gauge}
    is: conditionOf[resourceOf[gauge.seen.signal]]
  share:
    about: The room as a fraction of the capacity.
    given: {gauge: Gauge}
    is: gauge.headroom / exact(gauge.seen.capacity otherwise 0)
  pressureState:
    about: What the kubelet does about a shortage.
    given: {gauge: Gauge}
    is: >-
      if gauge.isDue then (if gauge.evictsAtOnce then "evicting" else "reclaiming")
      else if gauge.toFree is present then "waiting"
      else if gauge.explainsCondition then "reported"
      else if gauge.isUnguarded then "unguarded"
      else "none"
  evictsAtOnce:
    about: Whether a threshold is crossed, and deleting containers and images cannot end that.
    given: {gauge: Gauge}
    is: gauge.threshold is present and gauge.threshold.isObserved and (gauge.threshold.calls is empty or hasReclaimedTooLittle)
  hasReclaimedTooLittle:
    about: Whether the input shows that deleting containers and images was not enough.
    is: summaryAfterReclaim is present and isStillCrossed
  explainsCondition:
    about: Whether the Node reports the condition of a signal, and no other signal of that condition has less room.
    given: {gauge: Gauge}
    is: >-
      gauge.conditionCaused in reportedConditions
      and (no other in gauges where other.conditionCaused = gauge.conditionCaused and hasLessRoom(other, gauge))
  hasLessRoom:
    about: Whether one signal has a smaller share of its capacity left than another.
    given: {gauge: Gauge, other: Gauge}
    is: gauge.share is present and other.share is present and gauge.share < other.share
  isUnguarded:
    about: Whether a resource is nearly used up, and is known to have no threshold.
    given: {gauge: Gauge}
    is: gauge.threshold is absent and gauge.share is present and gauge.share < 0.05 and not gauge.lacksThreshold
  evictable:
    about: An eviction order without the protected Pods.
    given: {places: list of Ranked}
    is: list of place for place in places where not place.pod.isProtected
  freeing:
    about: The Pod whose eviction frees an amount, after those before it. Absent if all together use less.
    given: {places: list of Ranked, goal: exact}
    is: >-
      item(places, count of freed in (list of total for place in places with total as running sum of place.footprint where place.pod.statistics is present)
      where freed < goal)
  doomed:
    about: The positions of the Pods that the kubelet evicts until a shortage ends, and of those that rank the same as the last.
    given: {forecast: Forecast}
    is: >-
      if forecast.gauge.toFree is absent then []
      else if forecast.lastToGo is present
      then (list of place.pod.position for place in before(evictable(forecast.places), forecast.lastToGo))
      + (list of place.pod.position for place in evictable(forecast.places) where decidingKey(forecast.lastToGo, place) = "none")
      else list of place.pod.position for place in evictable(forecast.places)
  isNeededToEnd:
    about: Whether a shortage is known to last until a Pod is evicted.
    given: {forecast: Forecast, place: Ranked}
    is: place.pod.position in forecast.doomed and "node-pressure-eviction" not in changedRuleSets and not isBehindUnknown(forecast, place)
  isBehindUnknown:
    about: Whether a Pod of unknown usage goes before another, and may free enough.
    given: {forecast: Forecast, place: Ranked}
    is: any other in before(forecast.queue, place) where other.pod.statistics is absent and not other.pod.isStarting
  signalAmount:
    about: An amount of what a signal measures, for people.
    given: {gauge: Gauge, number: optional int64}
    is: >-
      if resourceOf[gauge.seen.signal] in ["inodes", "pids"] then text(number otherwise 0) else message "{number otherwise 0 as bytes}"
  sharesMainDisk:
    about: Whether a signal about images or containers measures the main file system.
    given: {gauge: Gauge}
    is: layout = "one" and upTo(gauge.seen.signal, ".") in ["imagefs", "containerfs"]
  inWords:
    about: The observation beside its threshold.
    given: {gauge: Gauge}
    is: >-
      gauge.seen.signal + (if gauge.sharesMainDisk then " (the same disk as nodefs)" else "")
      + message " is {signalAmount(gauge, gauge.seen.available)} of {signalAmount(gauge, gauge.seen.capacity)}"
      + gauge.thresholdInWords + (if gauge.isDefault then " (assumed)." else ".")
  thresholdInWords:
    about: The part of those words about the threshold.
    given: {gauge: Gauge}
    is: >-
      if gauge.threshold is absent then (if gauge.lacksThreshold then ", and its threshold is not known" else ", and has no threshold")
      else if gauge.headroom < 0 then message ", below the {gauge.threshold.kind} threshold of {signalAmount(gauge, gauge.minimum)}"
      else message "; the threshold is {signalAmount(gauge, gauge.minimum)}"
  consequence:
    about: What the kubelet does, as sentences that follow those words.
    given: {forecast: Forecast, state: text}
    is: >-
      if "node-pressure-eviction" in changedRuleSets then ""
      else if state = "reported"
      then message " The Node still reports {forecast.gauge.conditionCaused}: the pressure has just ended, or the kubelet has other thresholds."
      else if state = "unguarded" then " So nothing is evicted, and " + whenExhausted[resourceOf[forecast.gauge.seen.signal]]
      else if forecast.gauge.toFree is present then evictionsInWords(forecast.gauge, state, forecast.gauge.toFree)
      else ""
  evictionsInWords:
    about: The sentence for a kubelet that has to free an amount.
    given: {gauge: Gauge, state: text, goal: exact}
    is: >-
      if gauge.threshold is present and not gauge.threshold.isObserved
      then message " The Node reports {gauge.conditionCaused}, so Pods are evicted until "
      + signalAmount(gauge, roundUp(goal + gauge.seen.leaves)) + " is free: the threshold plus evictionMinimumReclaim."
      else if state = "waiting" then " Pods are evicted unless it ends within the grace period of " + (gauge.threshold.gracePeriod otherwise "") + "."
      else if state = "reclaiming" then message " Pods are evicted unless deleting unused containers and images frees {signalAmount(gauge, roundUp(goal))}."
      else message " Pods are evicted to free {signalAmount(gauge, roundUp(goal))}."
  qualifiedName:
    about: The name of a Pod, with its namespace if it has one.
    given: {pod: Pod}
    is: if pod.namespace is empty then pod.name else message "{pod.namespace}/{pod.name}"
  usagePart:
    about: One part of a usage. Empty if it is not measured.
    given: {name: text, usage: optional int64}
    is: 'if usage is present then [Consumer(name: name, usage: usage, parts: [], pod: absent, isNeeded: absent)] else []'
  partsOf:
    about: The containers and volumes of a Pod that use what runs short. Files in memory also count for their writer.
    given: {place: Ranked}
    is: >-
      if place.pod.hasAssumedUsage then []
      else if resourceOf[place.signal] = "memory"
      then (list of part for entry in containersOf(place.pod.statistics) for part in usagePart("container " + entry.name, plain(entry.memory)))
      + (list of part for volume in place.pod.volumes
      for part in usagePart("volume " + volume.name, plain(volumeStats(place.pod, volume).usedBytes)) where (volume.emptyDir.medium otherwise "") = "Memory")
      else (list of part for entry in containersOf(place.pod.statistics)
      for part in usagePart("writable layer of " + entry.name, onDisk(place, entry.measuredRootfs, entry.measuredRootfsInodes)) where countsRootfs(place.signal))
      + (list of part for entry in containersOf(place.pod.statistics)
      for part in usagePart("logs of " + entry.name, onDisk(place, entry.measuredLogs, entry.measuredLogsInodes)) where countsVolumes(place.signal))
      + (list of part for volume in place.pod.countedVolumes
      for part in usagePart("volume " + volume.name, onDisk(place, volumeStats(place.pod, volume).usedBytes, volumeStats(place.pod, volume).inodesUsed))
      where countsVolumes(place.signal))
  onDisk:
    about: Bytes or inodes, whichever run short.
    given: {place: Ranked, size: optional int64, files: optional int64}
    is: if resourceOf[place.signal] = "inodes" then plain(files) else plain(size)
  outsideConsumer:
    about: The usage that belongs to no known Pod.
    given: {tally: Tally, outside: int64}
    is: >-
      Consumer(name: if tally.isComplete then "outside Pods" else "outside Pods, or in unknown Pods", pod: absent, isNeeded: absent,
      usage: outside, parts: list of part for part in outsideParts(tally.forecast.gauge.seen.signal) where part.usage <= outside)
  outsideParts:
    about: What the summary measures outside Pods. The figure for images can include the writable layers of containers.
    given: {name: text}
    is: >-
      if name = "memory.available"
      then (list of part for system in summary.systemContainers for part in usagePart(system.name, plain(system.memory.workingSet)) where system.name != "pods")
      else if resourceOf[name] = "ephemeral-storage" and measureOf(name) = measureOf("imagefs.available") then usagePart("images", plain(summary.imageFs.used))
      else []
