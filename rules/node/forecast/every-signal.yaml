# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: every-signal
version: 0.4.2
about: >-
  Which eviction signals a forecast covers: the one that the request names, or else all. Signals that measure the same,
  such as nodefs.available and imagefs.available on a node with one disk, share one eviction order.

rules:
- name: signals to rank for
  about: ranking.yaml ranks the Pods once for each signal in `pressures`.
  source: eviction.buildSignalToRankFunc
  for each: {name: distinctSignals}
  choose: name
  into: pressures
  examples:
  - about: the request names no signal, and the Pod has a figure only for its processes
    question: outlook
    given: {first: {}, statistics: {process_stats: {process_count: 1}}}
    concludes:
      ranks:
      - {index: 0, signals: [pid.available], rank: 1, podCount: 1, criterion: none, resource: pids, request: 0, priority: 0, usage: 1,
         reason: uses 1 process ID}

- name: signals under pressure
  about: Pods are also ranked for each crossed threshold, even if the request names another signal. That order says which of them go.
  source: eviction.thresholdsMet
  for each: {threshold: inForce}
  when: signal is present and threshold.isObserved
  choose: threshold.signal
  into: pressures
  examples:
  - about: the request asks about memory, but both Pods go for process IDs
    question: outlook
    given:
      at: 0s
      signal: memory.available
      settings: {evictionHard: {pid.available: "5"}}
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {}
      second: {}
      statistics: {process_stats: {process_count: 2}}
      secondStatistics: {process_stats: {process_count: 1}}
    concludes:
      laterCycles:
      - {index: 1, isCertain: true, signal: pid.available, message: the kubelet evicts the Pod before the pressure on pid.available ends}
  - about: the threshold is not crossed
    question: outlook
    given:
      at: 0s
      signal: memory.available
      settings: {evictionHard: {pid.available: "5"}}
      measured: {rlimit: {maxpid: 9, curproc: 1}}
      first: {}
    silent: true
  - about: without a signal, the rule above has chosen all
    question: outlook
    given: {at: 0s, settings: {evictionHard: {pid.available: "5"}}, measured: {rlimit: {maxpid: 9, curproc: 8}}, first: {}}
    silent: true

- name: signals without a figure
  about: >-
    A threshold that the summary has no figure for stays open. The kubelet would skip it, but its real summary has all figures.
    allocatableMemory.available needs none if the whole node, or the sum of its Pods, is within the allocatable memory.
  source: podlaw
  for each: {threshold: configured}
  let:
    lacksFigure: no seen in observationsIn(summary) where seen.signal = threshold.signal
    isRuledOut: threshold.signal = "allocatableMemory.available" and isWithinAllocatable
  when: lacksFigure and threshold.expectsFigure and not isRuledOut
  choose: threshold.signal
  into: unobservedSignals
  examples:
  - about: one figure of the disk does not stand for another
    question: outlook
    given:
      first: {}
      statistics: {memory: {workingSetBytes: 1}, ephemeral-storage: {usedBytes: 0}}
      settings: {evictionHard: {imagefs.available: "1"}}
      measured: {fs: {availableBytes: 9, capacityBytes: 9}}
      signal: memory.available
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: otherSignals, input: summary.node, reason: has no measurements of imagefs.available}]}
  - about: the node uses what is allocatable
    question: outlook
    given:
      first: {}
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 40, workingSetBytes: 60}}
    silent: true

internal: true
define:
  expectsFigure:
    about: Whether a threshold needs a figure in the summary.
    given: {threshold: Threshold}
    let:
      isNotModelled: isWindows and resourceOf[threshold.signal] = "memory"
      isIgnoredByKubelet: startsWith(threshold.signal, "containerfs")
    is: not isNotModelled and not isIgnoredByKubelet
  isWithinAllocatable:
    about: Whether all Pods together are known to use no more memory than is allocatable.
    let:
      isEachPodMeasured: summary.pods is not empty and (every pod in activePods where hasFigure(pod.statistics, "memory"))
      podsAreWithin: isEachPodMeasured and not podsExceedAllocatable
    is: memoryBeyondAllocatable is present and (memoryBeyondAllocatable <= 0 or podsAreWithin)
  podsExceedAllocatable:
    about: Whether the Pods of the summary, with the assumed usage, use more memory than is allocatable.
    let:
      allocatable: node.allocatable["memory"]
      measured: sum of plain(memoryOf(entry)) for entry in summary.pods
      assumedOnTop: sum of added.amount for added in addedUsage where added.signal = "memory.available"
    is: allocatable is present and measured + assumedOnTop > plain(value(allocatable))
  askedSignals:
    about: The signal of the request, or else all.
    is: if signal is present then [signal] else keys of resourceOf
  distinctSignals:
    about: The first of each group of signals that measure the same.
    is: list of name for name in askedSignals where (item(signalsLike(name), 0) otherwise "") = name
  signalsLike:
    about: The signals that measure the same as a signal.
    given: {name: text}
    is: list of other for other in askedSignals where measureOf(other) = measureOf(name)
  measureOf:
    about: What a signal measures, as a text that is equal for signals with the same eviction order.
    given: {name: text}
    let:
      fileSystem: upTo(name, ".")
      partsOfPods: measuredParts[layout, fileSystem]     # such as rootfs and volumes; none for memory and process IDs
    is: join([resourceOf[name]] + partsOfPods, " ")
