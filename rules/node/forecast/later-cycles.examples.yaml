examples of:
  Pod that may have to go:
  - about: there is enough
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      first: {}
      statistics: {process_stats: {process_count: 9}}
    silent: true
  - about: at its limit, the Pod is within its request, and a neighbour of lower priority goes first
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "2"}}
      measured: {memory: {availableBytes: 7, workingSetBytes: 30}}
      nodePods:
      - {metadata: {name: a, uid: a}, spec: {containers: [{name: app, resources: {requests: {memory: 40}}}]}}
      - metadata: {name: new}
        podlaw: {presence: new}
        spec: {priority: 1, containers: [{name: app, resources: {requests: {memory: 6}, limits: {memory: 6}}}]}
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 30}}]
      assumedUsage: {memory: "9"}
    concludes:
      laterCycles:
      - index: 0
        isCertain: false
        signal: memory.available
        message: "the kubelet may evict the Pod before the pressure on memory.available ends: it depends on what is freed first"

  neighbour that may go while the Pod grows:
  - about: the Pod crosses the threshold at 5, and ties with its neighbour
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 14, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: new}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}]
      assumedUsage: {memory: "30"}
    concludes: {victims: [{pod: default/a, signal: memory.available, isCertain: false}]}
  - about: it crosses it at 6, and is first by then
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 15, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: new}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}]
      assumedUsage: {memory: "30"}
    silent: true
  - about: under another order, that is not known
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 15, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: new}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}]
      assumedUsage: {memory: "30"}
      changedRuleSets: [ranking]
    concludes: {victims: [{pod: default/a, signal: memory.available, isCertain: false}]}
  - about: it crosses the threshold again at 8, which is 4 above its request
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {containers: [{name: app, resources: {requests: {memory: 4}}}]}}
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 4}}]
      assumedUsage: {memory: "30"}
    concludes:
      victims: [{pod: default/a, signal: memory.available, isCertain: false}, {pod: default/b, signal: memory.available, isCertain: false}]
  - about: with a smaller request, it is before the second neighbour by then
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {containers: [{name: app, resources: {requests: {memory: 3}}}]}}
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 4}}]
      assumedUsage: {memory: "30"}
    concludes: {victims: [{pod: default/a, signal: memory.available, isCertain: false}]}
  - about: either of two neighbours that tie may go
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}, {metadata: {name: web, uid: web}, podlaw: {presence: new}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 5}}]
      assumedUsage: {memory: "30"}
    concludes:
      victims: [{pod: default/a, signal: memory.available, isCertain: false}, {pod: default/b, signal: memory.available, isCertain: false}]
  - about: at 6, the minimum reclaim takes the second neighbour too
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "2"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {containers: [{name: app, resources: {requests: {memory: 2}}}]}}
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 4}}]
      assumedUsage: {memory: "30"}
    concludes:
      victims: [{pod: default/a, signal: memory.available, isCertain: false}, {pod: default/b, signal: memory.available, isCertain: false}]
  - about: at 5, the threshold is reached but not crossed, so no reclaim begins
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "1"}}
      measured: {memory: {availableBytes: 15, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: new}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}]
      assumedUsage: {memory: "30"}
    silent: true
  - about: a minimum reclaim does not make the kubelet start earlier
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "7"}}
      measured: {memory: {availableBytes: 15, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}, {metadata: {name: web, uid: web}, podlaw: {presence: new}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 4}}]
      assumedUsage: {memory: "30"}
    silent: true
  - about: but the kubelet may still be freeing it
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "7"}}
      measured: {memory: {availableBytes: 15, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}, {metadata: {name: web, uid: web}, podlaw: {presence: new}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 4}}]
      assumedUsage: {memory: "30"}
      node.status: {conditions: [{type: MemoryPressure, status: "True"}]}
    concludes:
      victims: [{pod: default/a, signal: memory.available, isCertain: true}, {pod: default/b, signal: memory.available, isCertain: false}]
  - about: a running Pod starts from its present usage, with which it is first
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 6, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: running}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: web}, memory: {workingSetBytes: 6}}]
      assumedUsage: {memory: "30"}
    silent: true
  - about: the same on a Node that reports the pressure
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 6, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: running}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: web}, memory: {workingSetBytes: 6}}]
      assumedUsage: {memory: "30"}
      node.status: {conditions: [{type: MemoryPressure, status: "True"}]}
    silent: true
  - about: with one byte less, it ties
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 7, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: running}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: web}, memory: {workingSetBytes: 5}}]
      assumedUsage: {memory: "6"}
    concludes:
      laterCycles:
      - index: 0
        isCertain: false
        signal: memory.available
        message: "the kubelet may evict the Pod before the pressure on memory.available ends: it depends on what is freed first"
  - about: the neighbour goes at any pace
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {priority: 1}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}]
      assumedUsage: {memory: "30"}
    silent: true

  fate:
  - about: the neighbours that can go on the way free just enough
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods:
      - {metadata: {name: low, uid: low}, spec: {priority: -1}}
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: web, uid: web}, podlaw: {presence: new}}
      summary.pods: [{podRef: {uid: low}, memory: {workingSetBytes: 3}}, {podRef: {uid: a}, memory: {workingSetBytes: 6}}]
      assumedUsage: {memory: "11"}
      onlyPod: true
    concludes:
      laterCycles:
      - index: 2
        isCertain: true
        signal: memory.available
        message: >-
          the kubelet evicts the Pod before the pressure on memory.available ends. If the Pod grows slowly, its neighbours may go
          instead
  - about: they free one byte too little
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods:
      - {metadata: {name: low, uid: low}, spec: {priority: -1}}
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: web, uid: web}, podlaw: {presence: new}}
      summary.pods: [{podRef: {uid: low}, memory: {workingSetBytes: 3}}, {podRef: {uid: a}, memory: {workingSetBytes: 6}}]
      assumedUsage: {memory: "12"}
      onlyPod: true
    concludes:
      laterCycles:
      - index: 2
        isCertain: true
        signal: memory.available
        message: "the kubelet evicts the Pod before the pressure on memory.available ends"
  - about: the Pod can grow into the minimum reclaim
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "3"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {priority: 1}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}]
      assumedUsage: {memory: "7"}
      onlyPod: true
    concludes:
      laterCycles:
      - index: 1
        isCertain: true
        signal: memory.available
        message: >-
          the kubelet evicts the Pod before the pressure on memory.available ends. If the Pod grows slowly, its neighbours may go
          instead
  - about: a Pod that does not grow is not spared
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "3"}}
      measured: {memory: {availableBytes: 5, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: running}, spec: {priority: 1}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: web}, memory: {workingSetBytes: 7}}]
      assumedUsage: {memory: "7"}
      onlyPod: true
    concludes:
      laterCycles:
      - index: 1
        isCertain: true
        signal: memory.available
        message: "the kubelet evicts the Pod before the pressure on memory.available ends"
  - about: other rules may not evict in this order
    question: outlook
    given:
      changedRuleSets: [node-pressure-eviction]
      at: 0s
      settings: {evictionHard: {pid.available: "9"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
    concludes:
      laterCycles:
      - index: 1
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
  - about: it frees just enough
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "8"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
    silent: true
  - about: one of two Pods that tie is enough
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "9"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}, {metadata: {name: c, uid: c}}]
      summary.pods:
      - {podRef: {uid: a}, process_stats: {process_count: 5}}
      - {podRef: {uid: b}, process_stats: {process_count: 4}}
      - {podRef: {uid: c}, process_stats: {process_count: 4}}
    concludes:
      laterCycles:
      - index: 1
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
      - index: 2
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
  - about: a running Pod without statistics may free enough
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "6"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}]
    concludes:
      laterCycles:
      - index: 0
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
  - about: one that is starting frees nothing
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "6"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}, status: {phase: Pending}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}]
    concludes:
      laterCycles:
      - {index: 0, isCertain: true, signal: pid.available, message: "the kubelet evicts the Pod before the pressure on pid.available ends"}
  - about: a priority is not known
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "9"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}, spec: {priorityClassName: high}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
    silent: true
  - about: deleting the 2 bytes outside Pods may save the second Pod, but not the first
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 3, capacityBytes: 14}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, containers: [{logs: {usedBytes: 5}}]}, {podRef: {uid: b}, containers: [{logs: {usedBytes: 4}}]}]
    concludes:
      laterCycles:
      - index: 0
        isCertain: true
        signal: nodefs.available
        message: "the kubelet evicts the Pod before the pressure on nodefs.available ends"
      - index: 1
        isCertain: false
        signal: nodefs.available
        message: "the kubelet may evict the Pod unless deleting unused containers and images frees 2 bytes"
  - about: it may save the first, which the first cycle says
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "5"}}
      measured: {fs: {availableBytes: 3, capacityBytes: 14}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, containers: [{logs: {usedBytes: 5}}]}, {podRef: {uid: b}, containers: [{logs: {usedBytes: 4}}]}]
    silent: true
  - about: the figures of Pods exceed that of the disk, so nothing can be deleted
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "9"}}
      measured: {fs: {availableBytes: 3, capacityBytes: 10}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, containers: [{logs: {usedBytes: 5}}]}, {podRef: {uid: b}, containers: [{logs: {usedBytes: 4}}]}]
    concludes:
      laterCycles:
      - index: 0
        isCertain: true
        signal: nodefs.available
        message: "the kubelet evicts the Pod before the pressure on nodefs.available ends"
      - index: 1
        isCertain: true
        signal: nodefs.available
        message: "the kubelet evicts the Pod before the pressure on nodefs.available ends"
  - about: but no less than nothing
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "7"}}
      measured: {fs: {availableBytes: 3, capacityBytes: 10}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, containers: [{logs: {usedBytes: 4}}]}, {podRef: {uid: b}, containers: [{logs: {usedBytes: 4}}]}]
    silent: true
  - about: it saves neither
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "11"}}
      measured: {fs: {availableBytes: 3, capacityBytes: 14}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, containers: [{logs: {usedBytes: 5}}]}, {podRef: {uid: b}, containers: [{logs: {usedBytes: 4}}]}]
    concludes:
      laterCycles:
      - index: 0
        isCertain: true
        signal: nodefs.available
        message: "the kubelet evicts the Pod before the pressure on nodefs.available ends"
      - index: 1
        isCertain: true
        signal: nodefs.available
        message: "the kubelet evicts the Pod before the pressure on nodefs.available ends"
  - about: memory is handled first, and its victims free process IDs, too
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "9", memory.available: "9"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}, memory: {availableBytes: 3, workingSetBytes: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}, {metadata: {name: c, uid: c}}]
      summary.pods:
      - {podRef: {uid: a}, process_stats: {process_count: 5}, memory: {workingSetBytes: 1}}
      - {podRef: {uid: b}, process_stats: {process_count: 4}, memory: {workingSetBytes: 4}}
      - {podRef: {uid: c}, process_stats: {process_count: 3}, memory: {workingSetBytes: 5}}
    concludes:
      laterCycles:
      - index: 0
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
      - index: 1
        isCertain: true
        signal: memory.available
        message: "the kubelet evicts the Pod before the pressure on memory.available ends"
  - about: a Pod that exceeds its own limit goes first, whatever its place
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "6"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}, spec: {containers: [{name: app, resources: {limits: {ephemeral-storage: 1}}}]}}
      summary.pods:
      - {podRef: {uid: a}, process_stats: {process_count: 5}}
      - {podRef: {uid: b}, process_stats: {process_count: 3}, ephemeral-storage: {usedBytes: 2}}
    concludes:
      laterCycles:
      - index: 0
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
  - about: while the first cycle evicts for local storage, an unknown priority leaves every place open
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "4"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}, spec: {priorityClassName: high}}
      - {metadata: {name: c, uid: c}, spec: {containers: [{name: app, resources: {limits: {ephemeral-storage: 1}}}]}}
      summary.pods:
      - {podRef: {uid: a}, process_stats: {process_count: 5}}
      - {podRef: {uid: b}, process_stats: {process_count: 4}}
      - {podRef: {uid: c}, process_stats: {process_count: 0}, ephemeral-storage: {usedBytes: 2}}
    concludes:
      laterCycles:
      - index: 0
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
      - index: 1
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
  - about: so does a usage that no Pod has a figure for
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "4"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: c, uid: c}, spec: {containers: [{name: app, resources: {limits: {ephemeral-storage: 1}}}]}}
      summary.pods: [{podRef: {uid: a}}, {podRef: {uid: c}, ephemeral-storage: {usedBytes: 2}}]
    concludes:
      laterCycles:
      - index: 0
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
  - about: or that is not assumed
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "4"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      - {metadata: {name: c, uid: c}, spec: {containers: [{name: app, resources: {limits: {ephemeral-storage: 1}}}]}}
      summary.pods:
      - {podRef: {uid: a}, process_stats: {process_count: 5}}
      - {podRef: {uid: c}, process_stats: {process_count: 0}, ephemeral-storage: {usedBytes: 2}}
      assumedUsage: {memory: "1"}
    concludes:
      laterCycles:
      - index: 0
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
      - index: 1
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
  - about: the Node reports a pressure that the summary does not explain
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "9"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
      node.status: {conditions: [{type: DiskPressure, status: "True"}]}
    concludes:
      laterCycles:
      - index: 1
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"
  - about: a Pod in a grace period has its answer from the first cycle
    question: outlook
    given:
      at: 0s
      settings: {evictionSoft: {pid.available: "9"}, evictionSoftGracePeriod: {pid.available: 1m}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
    silent: true
  - about: only the Pod of the request is asked about
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "20"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}, {metadata: {name: c, uid: c}, podlaw: {presence: running}}]
      summary.pods:
      - {podRef: {uid: a}, process_stats: {process_count: 5}}
      - {podRef: {uid: b}, process_stats: {process_count: 4}}
      - {podRef: {uid: c}, process_stats: {process_count: 3}}
      onlyPod: true
    concludes:
      laterCycles:
      - {index: 2, isCertain: true, signal: pid.available, message: "the kubelet evicts the Pod before the pressure on pid.available ends"}

  evicted:
  - about: of two Pods that tie, one has that finding
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "9"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: b, uid: b}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 4}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
    warns: ["the kubelet evicts the Pod before the pressure on pid.available ends"]

  victim:
  - about: if the first neighbour goes early, the Pod grows into the minimum reclaim, and the second stays
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "3"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 4}}]
      assumedUsage: {memory: "7"}
    concludes:
      victims: [{pod: default/a, signal: memory.available, isCertain: true}, {pod: default/b, signal: memory.available, isCertain: false}]
  - about: with one more byte, it crosses the threshold again
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "3"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 4}}]
      assumedUsage: {memory: "8"}
    concludes:
      victims: [{pod: default/a, signal: memory.available, isCertain: true}, {pod: default/b, signal: memory.available, isCertain: true}]
  - about: the minimum reclaim alone takes both neighbours
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "5"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 4}}]
      assumedUsage: {memory: "4"}
    concludes:
      victims: [{pod: default/a, signal: memory.available, isCertain: true}, {pod: default/b, signal: memory.available, isCertain: true}]
  - about: one byte less of it does not
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "4"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 4}}]
      assumedUsage: {memory: "4"}
    concludes:
      victims: [{pod: default/a, signal: memory.available, isCertain: true}, {pod: default/b, signal: memory.available, isCertain: false}]
  - about: the Pod goes first, but at no usage does that free the minimum reclaim
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}, evictionMinimumReclaim: {memory.available: "3"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {priority: -1}}]
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}]
      assumedUsage: {memory: "5"}
    concludes: {victims: [{pod: default/a, signal: memory.available, isCertain: true}]}
  - about: a neighbour between two restarts frees nothing
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "10"}}
      measured: {memory: {availableBytes: 12, workingSetBytes: 50}}
      nodePods:
      - {metadata: {name: crashed, uid: crashed}, status: {containerStatuses: [{state: {terminated: {}}}]}}
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: web, uid: web}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}]
      assumedUsage: {memory: "3"}
    concludes:
      victims:
      - {pod: default/crashed, signal: memory.available, isCertain: false}
      - {pod: default/a, signal: memory.available, isCertain: true}
  - about: a changed order that reads the same usage keeps the forecast
    question: outlook
    given:
      changedRuleSets: [ranking]
      at: 0s
      settings: {evictionHard: {pid.available: "8"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
      assumedUsage: {pids: "1"}
    concludes: {victims: [{pod: default/b, signal: pid.available, isCertain: true}]}
  - about: at its threshold the node frees nothing yet, so the minimum reclaim is due to the Pod, too
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3"}, evictionMinimumReclaim: {pid.available: "5"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
      assumedUsage: {pids: "1"}
    concludes:
      victims: [{pod: default/a, signal: pid.available, isCertain: true}, {pod: default/b, signal: pid.available, isCertain: true}]
  - about: below it, the first neighbour goes anyway
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "4"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
      assumedUsage: {pids: "1"}
    silent: true
  - about: both memory signals fall to 0, and the one that lacks more decides
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "1"}}
      measured:
        memory: {availableBytes: 6, workingSetBytes: 14}
        systemContainers: [{name: pods, memory: {availableBytes: 2, workingSetBytes: 9}}]
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, memory: {workingSetBytes: 5}}, {podRef: {uid: b}, memory: {workingSetBytes: 4}}]
      assumedUsage: {memory: "7"}
    concludes:
      victims: [{pod: default/a, signal: memory.available, isCertain: true}, {pod: default/b, signal: memory.available, isCertain: true}]
  - about: a grace period may end first
    question: outlook
    given:
      at: 0s
      settings: {evictionSoft: {pid.available: "3"}, evictionSoftGracePeriod: {pid.available: 1m}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
      assumedUsage: {pids: "1"}
    concludes: {victims: [{pod: default/a, signal: pid.available, isCertain: false}]}
  - about: what the Pod itself frees does not spare a neighbour that goes anyway
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "4"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}, spec: {priority: 2}}, {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}]
      assumedUsage: {pids: "1"}
    silent: true
  - about: a victim of two shortages is named once, and is certain if one of them is
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3", memory.available: "3"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}, memory: {availableBytes: 3, workingSetBytes: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, process_stats: {process_count: 5}, memory: {workingSetBytes: 5}}
      - {podRef: {uid: b}, process_stats: {process_count: 4}, memory: {workingSetBytes: 4}}
      assumedUsage: {pids: "1", memory: "1"}
    concludes: {victims: [{pod: default/a, signal: memory.available, isCertain: true}]}
  - about: one that another shortage evicts anyway is none
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3", memory.available: "4"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}, memory: {availableBytes: 3, workingSetBytes: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, process_stats: {process_count: 5}, memory: {workingSetBytes: 5}}
      - {podRef: {uid: b}, process_stats: {process_count: 4}, memory: {workingSetBytes: 4}}
      assumedUsage: {pids: "1", memory: "0"}
    silent: true
  - about: nor is one that exceeds its own limit
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}, spec: {containers: [{name: app, resources: {limits: {ephemeral-storage: 1}}}]}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}, ephemeral-storage: {usedBytes: 2}}]
      assumedUsage: {pids: "1"}
    silent: true
  - about: the kernel may kill the Pod before it uses that much
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - metadata: {name: new}
        podlaw: {presence: new}
        spec: {priority: 1, containers: [{name: app, resources: {requests: {memory: 1}, limits: {memory: 1}}}]}
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}]
      assumedUsage: {pids: "1", memory: "2"}
    concludes: {victims: [{pod: default/a, signal: pid.available, isCertain: false}]}
  - about: a neighbour that is starting will soon have another place
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}, status: {phase: Pending}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: b}, process_stats: {process_count: 4}}]
      assumedUsage: {pids: "1"}
    concludes:
      victims: [{pod: default/a, signal: pid.available, isCertain: false}, {pod: default/b, signal: pid.available, isCertain: true}]
  - about: it may use all of its limit
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - metadata: {name: new}
        podlaw: {presence: new}
        spec: {priority: 1, containers: [{name: app, resources: {requests: {memory: 1}, limits: {memory: 2}}}]}
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}]
      assumedUsage: {pids: "1", memory: "2"}
    concludes: {victims: [{pod: default/a, signal: pid.available, isCertain: true}]}
  - about: a Pod that adds nothing is not to blame for a tie
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "4"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 4}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
      assumedUsage: {pids: "0"}
    silent: true
  - about: one less, and the first neighbour frees enough
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "1", memory.available: "1"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}, memory: {availableBytes: 10, workingSetBytes: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, process_stats: {process_count: 5}, memory: {workingSetBytes: 5}}
      - {podRef: {uid: b}, process_stats: {process_count: 4}, memory: {workingSetBytes: 4}}
      assumedUsage: {pids: "7", memory: "9"}
    concludes: {victims: [{pod: default/a, signal: pid.available, isCertain: true}]}
  - about: without an assumed usage, nobody is to blame
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "9"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      first: {}
      statistics: {process_stats: {process_count: 9}}
    silent: true
  - about: the cleanup frees 4 of the 5 bytes that are lacking
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "15"}
      summaryAfterReclaim: {node: {fs: {availableBytes: 24, capacityBytes: 100}}}
    concludes: {victims: [{pod: default/a, signal: nodefs.available, isCertain: true}]}
  - about: it frees all 5
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "15"}
      summaryAfterReclaim: {node: {fs: {availableBytes: 25, capacityBytes: 100}}}
    silent: true
  - about: a later summary with less free space shows that it frees nothing
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "11"}
      summaryAfterReclaim: {node: {fs: {availableBytes: 19, capacityBytes: 100}}}
    concludes: {victims: [{pod: default/a, signal: nodefs.available, isCertain: true}]}
  - about: nor does such a summary add to what has to be freed
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "16"}
      summaryAfterReclaim: {node: {fs: {availableBytes: 19, capacityBytes: 100}}}
    concludes: {victims: [{pod: default/a, signal: nodefs.available, isCertain: true}]}
  - about: the cleanup would end the pressure that the node has anyway
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 9, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "2"}
      summaryAfterReclaim: {node: {fs: {availableBytes: 10, capacityBytes: 100}}}
    concludes: {victims: [{pod: default/a, signal: nodefs.available, isCertain: true}]}
  causes pressure:
  - about: two thresholds of one signal give one warning
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}, evictionSoft: {pid.available: "5"}, evictionSoftGracePeriod: {pid.available: 1s}}
      measured: {rlimit: {maxpid: 20, curproc: 10}}
      first: {podlaw: {presence: new}}
      assumedUsage: {pids: "9"}
    warns: ["with the assumed usage, the node is short of process IDs. Use another node, or make the Pod use less"]
  - about: a grace period may end first
    question: outlook
    given:
      at: 0s
      settings: {evictionSoft: {pid.available: "3"}, evictionSoftGracePeriod: {pid.available: 1m}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}, {podRef: {uid: b}, process_stats: {process_count: 4}}]
      assumedUsage: {pids: "1"}
    warns:
    - >-
      with the assumed usage, the node is short of process IDs; the kubelet may evict default/a. Use another node, or make the Pod use
      less
  - about: each shortage names its own victims
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3", memory.available: "3"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}, memory: {availableBytes: 3, workingSetBytes: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, process_stats: {process_count: 5}, memory: {workingSetBytes: 1}}
      - {podRef: {uid: b}, process_stats: {process_count: 4}, memory: {workingSetBytes: 4}}
      assumedUsage: {pids: "1", memory: "1"}
    warns:
    - with the assumed usage, the node is short of memory; the kubelet evicts default/b. Use another node, or make the Pod use less
    - with the assumed usage, the node is short of process IDs; the kubelet may evict default/a. Use another node, or make the Pod use less
  - about: it goes alone
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods: [{metadata: {name: a, uid: a}, spec: {priority: 1}}, {metadata: {name: new}, podlaw: {presence: new}}]
      summary.pods: [{podRef: {uid: a}, process_stats: {process_count: 5}}]
      assumedUsage: {pids: "1"}
    warns: ["with the assumed usage, the node is short of process IDs. Use another node, or make the Pod use less"]
  - about: the node is short of something that the Pod does not use
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "9"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      first: {podlaw: {presence: new}}
      assumedUsage: {pids: "0", memory: "1"}
    silent: true
  - about: there is enough
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      first: {podlaw: {presence: new}}
      assumedUsage: {pids: "1"}
    silent: true
  - about: one assumed byte causes the shortage, and only the new Pod is asked about
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 10, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "1"}
      onlyPod: true
    warns:
    - >-
      with the assumed usage, the node is short of disk space; the kubelet may evict default/a unless deleting unused containers and
      images frees 1 byte. Use another node, or make the Pod use less
  - about: the cleanup may save the neighbour
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "15"}
    warns:
    - >-
      with the assumed usage, the node is short of disk space; the kubelet may evict default/a unless deleting unused containers and
      images frees 5 bytes. Use another node, or make the Pod use less
  - about: it does
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "15"}
      summaryAfterReclaim: {node: {fs: {availableBytes: 25, capacityBytes: 100}}}
    warns:
    - >-
      with the assumed usage, the node is short of disk space until the kubelet has deleted unused containers and images. Use another
      node, or make the Pod use less
  - about: the node has two disks
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{logs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{logs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "15"}
      diskInfo: {hasDedicatedImageFs: true}
    warns:
    - >-
      with the assumed usage, the node is short of disk space; the kubelet evicts default/a. Use another node, or make the Pod use less.
      This assumes that the Pod writes to its volumes or logs, on the main disk (nodefs). To say what goes to each disk, leave out the
      assumed usage, list its containers and volumes in the summary instead, and subtract their usage from what each disk has available.
      The node's report then names the Pods that go
  assumed thresholds:
  - about: process IDs have no default
    question: outlook
    given: {at: 0s, fillIn: true, first: {}, measured: {rlimit: {maxpid: 20, curproc: 17}}}
    silent: true
  - about: the only threshold that counts is configured
    question: outlook
    given:
      at: 0s
      fillIn: true
      first: {}
      settings: {evictionHard: {memory.available: 1Ki}, mergeDefaultEvictionSettings: true}
      measured: {memory: {availableBytes: 1, workingSetBytes: 1}}
    silent: true
