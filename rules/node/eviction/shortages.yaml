# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: shortages
version: 0.2.0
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

rules:
- name: signal with a threshold
  source: eviction.thresholdsMet
  for each:
    threshold: inForce where threshold.isObserved or not (onlyPod otherwise false)
    seen: observationsIn(summary) where seen.signal = threshold.signal
  note:
    gauges:
      seen: seen
      threshold: threshold
      measure: measureOf(seen.signal)
      minimum: value(needed(threshold, seen))
      toFree: if threshold.isObserved then amount(wanted(threshold, seen)) - seen.leaves else absent
      isDue: threshold.isObserved and threshold.isMet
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
  - {question: outlook, given: {at: 0s, first: {}, measured: {rlimit: {maxpid: 9, curproc: 8}}, onlyPod: true}, silent: true}
  - {question: outlook, given: {at: 0s, first: {}, settings: {evictionHard: {pid.available: "0"}}, measured: {rlimit: {maxpid: 9, curproc: 8}}}, silent: true}

- name: forecast
  about: Of signals that measure the same, a threshold that is met counts first, then the least room.
  source: eviction.synchronize
  for each:
    measure: distinct(list of measureOf(name) for name in keys of resourceOf)
  let:
    alike: list of one for one in gauges where one.measure = measure
    urgent: list of one for one in alike where one.isDue or (no other in alike where other.isDue)
    gauge: first one in urgent where (no other in urgent where other.headroom < one.headroom)
    order: first name in pressures where measureOf(name) = measure
    places: list of place for place in ranked where place.signal = (order otherwise "")
  when: gauge is present
  note:
    forecasts: {gauge: gauge, places: places, lastToGo: "if gauge.toFree is present then freeing(evictable(places), gauge.toFree) else absent"}
  examples:
  - {question: outlook, given: {at: 0s, first: {}, measured: {rlimit: {maxpid: 9, curproc: 8}}}, concludes: {}}
  - {question: outlook, given: {at: 0s, first: {}, measured: {}}, silent: true}

- name: grace period
  source: eviction.thresholdsMetGracePeriod
  for each:
    forecast: forecasts where not forecast.gauge.isDue
    place: forecast.places where place.pod.position in forecast.doomed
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

- name: shortage
  about: >-
    A Pod that has not started uses nothing yet. If the node stays short without any Pods, a higher request protects none
    of them.
  source: eviction.thresholdsMet, synchronize
  for each: {forecast: forecasts}
  let:
    gauge: forecast.gauge
    seen: gauge.seen
    resource: resourceOf[seen.signal]
    state: gauge.pressureState
    isDetailed: state != "none" or (signal is present and measureOf(signal) = gauge.measure)
    places: if isDetailed then (list of place for place in forecast.places where hasFigure(place.pod.statistics, resource)) else []
    inPods: roundUp(sum of place.usage for place in places)
    outside: larger((seen.capacity otherwise 0) - (seen.available otherwise 0) - inPods, 0)
    victim: first place in places where not place.pod.isProtected
    isComplete: >-
      (every place in forecast.places where hasFigure(place.pod.statistics, resource) or place.pod.phase = "Pending")
      and (every entry in summary.pods where entry.position in matchedEntries)
    isEndless: isComplete and gauge.toFree is present and forecast.lastToGo is absent
    isOutside: isComplete and outside >= inPods
  when: not (onlyPod otherwise false)
  conclude:
    shortages: >-
      Shortage(signal: seen.signal, signals: list of name for name in keys of resourceOf where measureOf(name) = gauge.measure,
      resource: resource, title: shortageTitle[resource], state: state, available: seen.available, capacity: seen.capacity,
      threshold: gauge.minimum, isAssumed: gauge.isDefault, summary: gauge.inWords + consequence(forecast, state)
      + (if isEndless then " Evicting all Pods would not end it." else ""),
      pods: list of Consumer(name: place.name, pod: place.pod.qualifiedName, usage: roundUp(place.usage), parts: partsOf(place),
      isNeeded: place.pod.position in forecast.doomed) for place in places,
      outsidePods: if isDetailed and (places is not empty or isComplete)
      then Consumer(name: if isComplete then "outside Pods" else "outside Pods, or in unknown Pods", pod: absent, isNeeded: absent, usage: outside,
      parts: list of part for part in outsideParts(seen.signal) where part.usage <= outside) else absent,
      advice: if state = "none" or (places is empty and not isComplete) then []
      else (if isOutside then ["At least half is used outside Pods. " + searchOutside[resource]]
      else if outside > inPods
      then ["The measured Pods use less than half. Pass all Pods and their statistics."] else [])
      + (if victim is present and not (isEndless and isOutside and victim.isAboveRequest) then [adviceFor(victim)] else []))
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
  - about: one eviction is enough
    question: outlook
    given:
      at: 0s
      fillIn: true
      measured:
        memory: {availableBytes: 94371840, workingSetBytes: 15728640}
        systemContainers: [{name: kubelet, memory: {workingSetBytes: 4194304}}, {name: runtime, memory: {workingSetBytes: 4194305}}, {name: pods, memory: {workingSetBytes: 1}}, {name: misc}]
      first: {metadata: {name: web, namespace: shop, uid: web}, spec: {volumes: [{name: cache, emptyDir: {medium: Memory}}, {name: disk, emptyDir: {}}]}}
      second: {}
      statistics: {memory: {workingSetBytes: 10485760}, containers: [{name: app, memory: {workingSetBytes: 9}}, {name: log}], volume: [{name: cache, usedBytes: 5}, {name: disk, usedBytes: 7}]}
      secondStatistics: {memory: {workingSetBytes: 1048576}}
    concludes:
      shortages:
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: evicting
        available: 94371840
        capacity: 110100480
        threshold: 104857600
        isAssumed: true
        summary: memory.available is 90Mi of 105Mi, below the hard threshold of 100Mi (assumed). Pods are evicted to free 10Mi.
        pods:
        - {name: web, pod: shop/web, usage: 10485760, isNeeded: true, parts: [{name: container app, usage: 9, parts: []}, {name: volume cache, usage: 5, parts: []}]}
        - {name: api, pod: api, usage: 1048576, isNeeded: false, parts: []}
        outsidePods: {name: outside Pods, usage: 4194304, parts: [{name: kubelet, usage: 4194304, parts: []}]}
        advice:
        - >-
          Make web use less, or raise its memory request above 10Mi: Pods within their requests go last.
  - about: a soft threshold on disk, with a protected Pod and one within its request
    question: outlook
    given:
      at: 0s
      settings: {evictionSoft: {nodefs.available: 2Ki}, evictionSoftGracePeriod: {nodefs.available: 90s}}
      measured: {fs: {availableBytes: 1024, capacityBytes: 5124}, runtime: {imageFs: {usedBytes: 20}}}
      first: {spec: {priority: 2000000000}}
      second: {spec: {containers: [{name: app, resources: {requests: {ephemeral-storage: 1Mi}}}], volumes: [{name: data, emptyDir: {}}]}}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 2044}}]}
      secondStatistics: {containers: [{name: app, rootfs: {usedBytes: 1}, logs: {usedBytes: 2}}], volume: [{name: data, usedBytes: 3}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: waiting
        available: 1024
        capacity: 5124
        threshold: 2048
        isAssumed: false
        summary: >-
          nodefs.available is 1Ki of 5Ki, below the soft threshold of 2Ki. Pods are evicted unless it ends within the grace
          period of 1m30s. Evicting all Pods would not end it.
        pods:
        - {name: web, pod: web, usage: 2044, isNeeded: false, parts: [{name: writable layer of app, usage: 2044, parts: []}]}
        - name: api
          pod: api
          usage: 6
          isNeeded: true
          parts: [{name: writable layer of app, usage: 1, parts: []}, {name: logs of app, usage: 2, parts: []}, {name: volume data, usage: 3, parts: []}]
        outsidePods: {name: outside Pods, usage: 2050, parts: [{name: images, usage: 20, parts: []}]}
        advice:
        - >-
          At least half is used outside Pods. Find it with `du -x -d 3 /` on the node (images, system logs, hostPath volumes),
          or enlarge the disk.
        - >-
          api is within its request, so the node promises more than it has. Move Pods away, and reserve more with the
          kubelet's systemReserved.
  - about: inodes of a separate image file system; the kubelet deletes images first
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {imagefs.inodesFree: "5"}}
      diskInfo: {hasDedicatedImageFs: true}
      measured: {runtime: {imageFs: {inodesFree: 4, inodes: 6, usedBytes: 0}}}
      first: {spec: {volumes: [{name: data, emptyDir: {}}]}}
      second: {}
      statistics: {containers: [{name: app, rootfs: {inodesUsed: 3}, logs: {inodesUsed: 1}}], volume: [{name: data, usedBytes: 0, inodesUsed: 7}]}
      secondStatistics: {}
    concludes:
      shortages:
      - signal: imagefs.inodesFree
        signals: [imagefs.inodesFree, containerfs.inodesFree]
        resource: inodes
        title: inodes
        state: reclaiming
        available: 4
        capacity: 6
        threshold: 5
        isAssumed: false
        summary: >-
          imagefs.inodesFree is 4 of 6, below the hard threshold of 5. Pods are evicted unless deleting unused containers
          and images frees 1.
        pods: [{name: web, pod: web, usage: 3, isNeeded: true, parts: [{name: writable layer of app, usage: 3, parts: []}]}]
        outsidePods: {name: "outside Pods, or in unknown Pods", usage: 0, parts: []}
        advice: [Make web use fewer inodes. No request protects against this; a higher priority does.]
  - about: only the Node reports pressure; of its two resources, the one that is closer to its threshold is meant
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.inodesFree: "5", nodefs.available: "5"}}
      diskInfo: {hasDedicatedImageFs: true}
      node.status: {conditions: [{type: DiskPressure, status: "True"}, {type: PIDPressure, status: "False"}]}
      measured: {fs: {inodesFree: 50, inodes: 100, availableBytes: 10, capacityBytes: 10}}
      first: {spec: {volumes: [{name: data, emptyDir: {}}]}}
      statistics: {containers: [{name: app, rootfs: {inodesUsed: 3}, logs: {inodesUsed: 20}}], volume: [{name: data, usedBytes: 0, inodesUsed: 7}]}
    concludes:
      shortages:
      - {signal: nodefs.available, signals: [nodefs.available], resource: ephemeral-storage, title: disk space, state: none, available: 10, capacity: 10,
         threshold: 5, isAssumed: false, summary: "nodefs.available is 10 bytes of 10 bytes; the threshold is 5 bytes.", pods: [], advice: []}
      - signal: nodefs.inodesFree
        signals: [nodefs.inodesFree]
        resource: inodes
        title: inodes
        state: reported
        available: 50
        capacity: 100
        threshold: 5
        isAssumed: false
        summary: >-
          nodefs.inodesFree is 50 of 100; the threshold is 5. The Node still reports DiskPressure: the pressure has just ended,
          or the kubelet has other thresholds.
        pods: [{name: web, pod: web, usage: 27, isNeeded: false, parts: [{name: logs of app, usage: 20, parts: []}, {name: volume data, usage: 7, parts: []}]}]
        outsidePods: {name: outside Pods, usage: 23, parts: []}
        advice: [Make web use fewer inodes. No request protects against this; a higher priority does.]
  - about: a met threshold comes before a deeper one that waits; no Pod has a figure
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}, evictionSoft: {pid.available: "5"}, evictionSoftGracePeriod: {pid.available: 1s}, evictionMinimumReclaim: {pid.available: "1"}}
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {}
      statistics: {}
    concludes:
      shortages:
      - {signal: pid.available, signals: [pid.available], resource: pids, title: process IDs, state: evicting, available: 1, capacity: 9, threshold: 2, isAssumed: false,
         summary: "pid.available is 1 of 9, below the hard threshold of 2. Pods are evicted to free 2.", pods: [], advice: []}
  - about: a default threshold of images on the only disk; a Pod is not measured
    question: outlook
    given:
      at: 0s
      fillIn: true
      summaryAfterReclaim: {node: {runtime: {imageFs: {availableBytes: 4, capacityBytes: 100}}}}
      measured: {runtime: {imageFs: {availableBytes: 4, capacityBytes: 100}}}
      first: {}
      second: {}
      statistics: {containers: [{name: app, logs: {usedBytes: 1}}]}
    concludes:
      shortages:
      - signal: imagefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: evicting
        available: 4
        capacity: 100
        threshold: 15
        isAssumed: true
        summary: >-
          imagefs.available (the same disk as nodefs) is 4 bytes of 100 bytes, below the hard threshold of 15 bytes (assumed).
          Pods are evicted to free 11 bytes.
        pods: [{name: web, pod: web, usage: 1, isNeeded: true, parts: [{name: logs of app, usage: 1, parts: []}]}]
        outsidePods: {name: "outside Pods, or in unknown Pods", usage: 95, parts: []}
        advice:
        - "The measured Pods use less than half. Pass all Pods and their statistics."
        - "Make web use less, or raise its ephemeral-storage request above 1 byte: Pods within their requests go last."
  - about: a Pod that has not started hides nothing, and no request helps if all Pods go
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Ki}}
      measured: {memory: {availableBytes: 512, workingSetBytes: 3584}}
      first: {}
      second: {status: {phase: Pending}}
      statistics: {memory: {workingSetBytes: 84}}
    concludes:
      shortages:
      - {signal: memory.available, signals: [memory.available, allocatableMemory.available], resource: memory, title: memory, state: evicting,
         available: 512, capacity: 4096, threshold: 1024, isAssumed: false,
         summary: "memory.available is 512 bytes of 4Ki, below the hard threshold of 1Ki. Pods are evicted to free 512 bytes. Evicting all Pods would not end it.",
         pods: [{name: web, pod: web, usage: 84, isNeeded: true, parts: []}], outsidePods: {name: outside Pods, usage: 3500, parts: []},
         advice: ["At least half is used outside Pods. Find it with `systemd-cgtop -m` on the node, and reserve it with the kubelet's systemReserved."]}
  - about: a request helps if one eviction is enough, whoever uses the most
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Ki}}
      measured: {memory: {availableBytes: 512, workingSetBytes: 3584}}
      first: {}
      statistics: {memory: {workingSetBytes: 1024}}
    concludes:
      shortages:
      - {signal: memory.available, signals: [memory.available, allocatableMemory.available], resource: memory, title: memory, state: evicting,
         available: 512, capacity: 4096, threshold: 1024, isAssumed: false,
         summary: "memory.available is 512 bytes of 4Ki, below the hard threshold of 1Ki. Pods are evicted to free 512 bytes.",
         pods: [{name: web, pod: web, usage: 1024, isNeeded: true, parts: []}], outsidePods: {name: outside Pods, usage: 2560, parts: []},
         advice: ["At least half is used outside Pods. Find it with `systemd-cgtop -m` on the node, and reserve it with the kubelet's systemReserved.",
                  "Make web use less, or raise its memory request above 1Ki: Pods within their requests go last."]}
  - about: Pods that all go use the most
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 3Ki}}
      measured: {memory: {availableBytes: 0, workingSetBytes: 3072}}
      first: {}
      statistics: {memory: {workingSetBytes: 2048}}
    concludes:
      shortages:
      - {signal: memory.available, signals: [memory.available, allocatableMemory.available], resource: memory, title: memory, state: evicting,
         available: 0, capacity: 3072, threshold: 3072, isAssumed: false,
         summary: "memory.available is 0 bytes of 3Ki, below the hard threshold of 3Ki. Pods are evicted to free 3Ki. Evicting all Pods would not end it.",
         pods: [{name: web, pod: web, usage: 2048, isNeeded: true, parts: []}], outsidePods: {name: outside Pods, usage: 1024, parts: []},
         advice: ["Make web use less, or raise its memory request above 2Ki: Pods within their requests go last."]}
  - about: the usage of a Pod that is not listed is not blamed on the node
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "5"}}
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {}
      statistics: {process_stats: {process_count: 1}}
      secondStatistics: {process_stats: {process_count: 7}}
    concludes:
      shortages:
      - {signal: pid.available, signals: [pid.available], resource: pids, title: process IDs, state: evicting, available: 1, capacity: 9, threshold: 5, isAssumed: false,
         summary: "pid.available is 1 of 9, below the hard threshold of 5. Pods are evicted to free 4.", pods: [{name: web, pod: web, usage: 1, isNeeded: true, parts: []}],
         outsidePods: {name: "outside Pods, or in unknown Pods", usage: 7, parts: []},
         advice: ["The measured Pods use less than half. Pass all Pods and their statistics.",
           Make web use fewer process IDs. No request protects against this; a higher priority does.]}
  - about: the measured Pods use half
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "5"}}
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {}
      statistics: {process_stats: {process_count: 4}}
      secondStatistics: {process_stats: {process_count: 4}}
    concludes:
      shortages:
      - {signal: pid.available, signals: [pid.available], resource: pids, title: process IDs, state: evicting, available: 1, capacity: 9, threshold: 5, isAssumed: false,
         summary: "pid.available is 1 of 9, below the hard threshold of 5. Pods are evicted to free 4.", pods: [{name: web, pod: web, usage: 4, isNeeded: true, parts: []}],
         outsidePods: {name: "outside Pods, or in unknown Pods", usage: 4, parts: []},
         advice: [Make web use fewer process IDs. No request protects against this; a higher priority does.]}
  - about: the signal of the request has details without pressure
    question: outlook
    given: {at: 0s, signal: pid.available, measured: {rlimit: {maxpid: 9, curproc: 8}}, first: {}, statistics: {process_stats: {process_count: 2}}}
    concludes:
      shortages:
      - {signal: pid.available, signals: [pid.available], resource: pids, title: process IDs, state: none, available: 1, capacity: 9, isAssumed: false,
         summary: "pid.available is 1 of 9, and has no threshold.", pods: [{name: web, pod: web, usage: 2, isNeeded: false, parts: []}],
         outsidePods: {name: outside Pods, usage: 6, parts: []}, advice: []}
  - about: without a threshold, all that is available is room; resources with the same share of room are both meant
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.inodesFree: "5"}}
      diskInfo: {hasDedicatedImageFs: true}
      node.status: {conditions: [{type: DiskPressure, status: "True"}]}
      measured: {fs: {inodesFree: 55, inodes: 100, availableBytes: 5, capacityBytes: 10}}
      first: {}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available]
        resource: ephemeral-storage
        title: disk space
        state: reported
        available: 5
        capacity: 10
        isAssumed: false
        summary: >-
          nodefs.available is 5 bytes of 10 bytes, and has no threshold. The Node still reports DiskPressure: the pressure has just
          ended, or the kubelet has other thresholds.
        pods: []
        advice: []
      - signal: nodefs.inodesFree
        signals: [nodefs.inodesFree]
        resource: inodes
        title: inodes
        state: reported
        available: 55
        capacity: 100
        threshold: 5
        isAssumed: false
        summary: >-
          nodefs.inodesFree is 55 of 100; the threshold is 5. The Node still reports DiskPressure: the pressure has just ended,
          or the kubelet has other thresholds.
        pods: []
        advice: []
  - about: at the threshold is not below it; a part that is not measured is not listed
    question: outlook
    given:
      at: 0s
      signal: nodefs.inodesFree
      settings: {evictionHard: {nodefs.inodesFree: "5"}}
      measured: {fs: {inodesFree: 5, inodes: 10}}
      first: {}
      statistics: {containers: [{name: app, rootfs: {inodesUsed: 2}}, {name: log, logs: {inodesUsed: 1}}]}
    concludes:
      shortages:
      - signal: nodefs.inodesFree
        signals: [nodefs.inodesFree, imagefs.inodesFree, containerfs.inodesFree]
        resource: inodes
        title: inodes
        state: none
        available: 5
        capacity: 10
        threshold: 5
        isAssumed: false
        summary: nodefs.inodesFree is 5 of 10; the threshold is 5.
        pods: [{name: web, pod: web, usage: 3, isNeeded: false, parts: [{name: writable layer of app, usage: 2, parts: []}, {name: logs of log, usage: 1, parts: []}]}]
        outsidePods: {name: outside Pods, usage: 2, parts: []}
        advice: []

define:
  headroom:
    about: What is available above the threshold.
    given: {gauge: Gauge}
    is: gauge.seen.leaves - exact(gauge.minimum otherwise 0)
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
      if gauge.isDue and gauge.threshold is present
      then (if gauge.threshold.calls is empty or (summaryAfterReclaim is present and isStillCrossed) then "evicting" else "reclaiming")
      else if gauge.toFree is present then "waiting"
      else if gauge.conditionCaused in reportedConditions
      and (no other in gauges where other.conditionCaused = gauge.conditionCaused and other.share is present and gauge.share is present and other.share < gauge.share)
      then "reported" else "none"
  evictable:
    about: An eviction order without the protected Pods.
    given: {places: list of Ranked}
    is: list of place for place in places where not place.pod.isProtected
  freeing:
    about: The Pod whose eviction frees an amount, after those before it. Absent if all together use less.
    given: {places: list of Ranked, goal: exact}
    is: >-
      item(places, count of freed in (list of total for place in places with total as running sum of place.usage where place.pod.statistics is present)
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
      + (if gauge.threshold is absent then ", and has no threshold"
      else (if gauge.headroom < 0 then message ", below the {gauge.threshold.kind} threshold of " else "; the threshold is ") + signalAmount(gauge, gauge.minimum))
      + (if gauge.isDefault then " (assumed)." else ".")
  consequence:
    about: What the kubelet does, as sentences that follow those words.
    given: {forecast: Forecast, state: text}
    is: >-
      if state = "reported"
      then message " The Node still reports {forecast.gauge.conditionCaused}: the pressure has just ended, or the kubelet has other thresholds."
      else if forecast.gauge.toFree is absent then ""
      else (if state = "waiting" then " Pods are evicted unless it ends within the grace period of " + (forecast.gauge.threshold.gracePeriod otherwise "")
      else (if state = "reclaiming" then " Pods are evicted unless deleting unused containers and images frees " else " Pods are evicted to free ")
      + signalAmount(forecast.gauge, roundUp(forecast.gauge.toFree))) + "."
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
      if resourceOf[place.signal] = "memory"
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
  outsideParts:
    about: What the summary measures outside Pods. The figure for images can include the writable layers of containers.
    given: {name: text}
    is: >-
      if name = "memory.available"
      then (list of part for system in summary.systemContainers for part in usagePart(system.name, plain(system.memory.workingSet)) where system.name != "pods")
      else if resourceOf[name] = "ephemeral-storage" and measureOf(name) = measureOf("imagefs.available") then usagePart("images", plain(summary.imageFs.used))
      else []
  adviceFor:
    about: What protects the Pod that goes first.
    given: {place: Ranked}
    is: >-
      if resourceOf[place.signal] in ["inodes", "pids"]
      then message "Make {place.name} use fewer {shortageTitle[resourceOf[place.signal]]}. No request protects against this; a higher priority does."
      else if place.isAboveRequest
      then message "Make {place.name} use less, or raise its {resourceOf[place.signal]} request above {place.usage as bytes rounded up}:"
      + " Pods within their requests go last."
      else message "{place.name} is within its request, so the node promises more than it has."
      + " Move Pods away, and reserve more with the kubelet's systemReserved."
