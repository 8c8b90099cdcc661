examples of:
  signal with a threshold:
  - about: the minimum reclaim counts for a single Pod too
    question: outlook
    given:
      at: 0s
      first: {podlaw: {presence: running}}
      statistics: {process_stats: {process_count: 1}}
      settings: {evictionHard: {pid.available: "5"}, evictionMinimumReclaim: {pid.available: "4"}}
      node.status: {conditions: [{type: PIDPressure, status: "True"}]}
      measured: {rlimit: {maxpid: 9, curproc: 1}}
      onlyPod: true
    concludes:
      laterCycles:
      - index: 0
        isCertain: false
        signal: pid.available
        message: "the kubelet may evict the Pod before the pressure on pid.available ends: it depends on what is freed first"

  signal without a threshold:
  - about: a question about a single Pod needs no report on the node
    question: outlook
    given: {at: 0s, first: {}, measured: {rlimit: {maxpid: 9, curproc: 8}}, onlyPod: true}
    silent: true
  - about: the kubelet rejects its settings
    question: outlook
    given: {at: 0s, first: {}, settings: {evictionHard: {pid.available: "0"}}, measured: {rlimit: {maxpid: 9, curproc: 8}}}
    silent: true

  tally:
  - about: a single Pod needs none
    question: outlook
    given: {at: 0s, settings: {evictionHard: {pid.available: "9"}}, measured: {rlimit: {maxpid: 9, curproc: 1}}, first: {}, onlyPod: true}
    silent: true

  shortage:
  - about: the Node contradicts the default threshold, so the kubelet has another one
    question: outlook
    given:
      at: 0s
      fillIn: true
      node.status: {conditions: [{type: DiskPressure, status: "False"}]}
      measured:
        fs: {availableBytes: 9216, capacityBytes: 102400}
        runtime: {imageFs: {availableBytes: 9216, capacityBytes: 102400}}
        rlimit: {maxpid: 9, curproc: 1}
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: 8Ki}
    concludes:
      shortages:
      - {signal: pid.available, signals: [pid.available], resource: pids, title: process IDs, state: none, available: 8, capacity: 9,
         isAssumed: false, summary: "pid.available is 8 of 9, and has no threshold.", pods: [], advice: []}
      - {signal: nodefs.available, signals: [nodefs.available, imagefs.available, containerfs.available], resource: ephemeral-storage,
         title: disk space, state: none, available: 1024, capacity: 102400, isAssumed: false,
         summary: "nodefs.available is 1Ki of 100Ki, and its threshold is not known.", pods: [], advice: []}
  - about: an assumed usage has no parts
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.inodesFree: "1"}}
      measured: {fs: {inodesFree: 90, inodes: 100}}
      first: {podlaw: {presence: new}}
      assumedUsage: {inodes: "5"}
      signal: nodefs.inodesFree
    concludes:
      shortages:
      - {signal: nodefs.inodesFree, signals: [nodefs.inodesFree, imagefs.inodesFree, containerfs.inodesFree], resource: inodes,
         title: inodes, state: none, available: 85, capacity: 100, threshold: 1, isAssumed: false,
         summary: "nodefs.inodesFree is 85 of 100; the threshold is 1.",
         pods: [{name: web, pod: web, usage: 5, parts: [], isNeeded: false}], outsidePods: {name: outside Pods, usage: 10, parts: []},
         advice: []}
  - about: one eviction is enough
    question: outlook
    given:
      at: 0s
      fillIn: true
      measured:
        memory: {availableBytes: 94371840, workingSetBytes: 15728640}
        systemContainers:
        - {name: kubelet, memory: {workingSetBytes: 4194304}}
        - {name: runtime, memory: {workingSetBytes: 4194305}}
        - {name: pods, memory: {workingSetBytes: 1}}
        - {name: misc}
      first:
        metadata: {name: web, namespace: shop, uid: web}
        spec: {volumes: [{name: cache, emptyDir: {medium: Memory}}, {name: disk, emptyDir: {}}]}
      second: {}
      statistics:
        memory: {workingSetBytes: 10485760}
        containers: [{name: app, memory: {workingSetBytes: 9}}, {name: log}]
        volume: [{name: cache, usedBytes: 5}, {name: disk, usedBytes: 7}]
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
        - name: web
          pod: shop/web
          usage: 10485760
          parts: [{name: container app, usage: 9, parts: []}, {name: volume cache, usage: 5, parts: []}]
          isNeeded: true
        - {name: api, pod: api, usage: 1048576, parts: [], isNeeded: false}
        outsidePods: {name: outside Pods, usage: 4194304, parts: [{name: kubelet, usage: 4194304, parts: []}]}
        advice:
        - >-
          web fills the node. It needs a memory limit below what it uses
          (with a request, or Kubernetes copies the limit to it), or it needs a larger node. A higher request would only have its
          neighbours evicted first.
  - about: a soft threshold on disk, with a protected Pod and one within its request
    question: outlook
    given:
      at: 0s
      settings: {evictionSoft: {nodefs.available: 2Ki}, evictionSoftGracePeriod: {nodefs.available: 90s}}
      measured: {fs: {availableBytes: 1024, capacityBytes: 5124}, runtime: {imageFs: {usedBytes: 20}}}
      first:
        spec:
          priority: 2000000000
          volumes:
          - {name: a, hostPath: {path: /a}}
          - {name: b, hostPath: {path: /b}}
          - {name: c, hostPath: {path: /c}}
          - {name: d, hostPath: {path: /d}}
          containers: [{name: app, volumeMounts: [{name: a}, {name: b}, {name: c}, {name: d}]}]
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
          nodefs.available is 1Ki of 5Ki, below the soft threshold of 2Ki. Pods are evicted unless it ends within the grace period of 1m30s.
          Evicting all Pods would not end it.
        pods:
        - {name: web, pod: web, usage: 2044, parts: [{name: writable layer of app, usage: 2044, parts: []}], isNeeded: false}
        - name: api
          pod: api
          usage: 6
          parts:
          - {name: writable layer of app, usage: 1, parts: []}
          - {name: logs of app, usage: 2, parts: []}
          - {name: volume data, usage: 3, parts: []}
          isNeeded: true
        outsidePods: {name: outside Pods, usage: 2050, parts: [{name: images, usage: 20, parts: []}]}
        advice:
        - >-
          At least half is used outside Pods. Find it with `du -x -d 3 / /var /var/lib` on the node (images, system logs, hostPath volumes).
          If all of it is needed, enlarge the disk.
          No limit covers what Pods write to a hostPath, and 4 such volumes are mounted for writing.
  - about: inodes of a separate image file system; the kubelet deletes images first
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {imagefs.inodesFree: "5"}}
      diskInfo: {hasDedicatedImageFs: true}
      measured: {runtime: {imageFs: {inodesFree: 4, inodes: 6, usedBytes: 0}}}
      first: {spec: {volumes: [{name: data, emptyDir: {}}]}}
      second: {}
      statistics:
        containers: [{name: app, rootfs: {inodesUsed: 3}, logs: {inodesUsed: 1}}]
        volume: [{name: data, usedBytes: 0, inodesUsed: 7}]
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
          imagefs.inodesFree (the separate disk of images) is 4 of 6, below the hard threshold of 5. Pods are evicted unless deleting
          unused containers and images frees 1 inode.
        pods: [{name: web, pod: web, usage: 3, parts: [{name: writable layer of app, usage: 3, parts: []}], isNeeded: true}]
        outsidePods: {name: 'outside Pods, or in unknown Pods', usage: 0, parts: []}
        advice: ['web fills the node. Make it keep fewer files, or keep them in a persistent volume.']
  - about: only the Node reports pressure; of its two resources, the one that is closer to its threshold is meant
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.inodesFree: "5", nodefs.available: "5"}}
      diskInfo: {hasDedicatedImageFs: true}
      node.status: {conditions: [{type: DiskPressure, status: "True"}, {type: PIDPressure, status: "False"}]}
      measured: {fs: {inodesFree: 50, inodes: 100, availableBytes: 10, capacityBytes: 10}}
      first: {spec: {volumes: [{name: data, emptyDir: {}}]}}
      statistics:
        containers: [{name: app, rootfs: {inodesUsed: 3}, logs: {inodesUsed: 20}}]
        volume: [{name: data, usedBytes: 0, inodesUsed: 7}]
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available]
        resource: ephemeral-storage
        title: disk space
        state: none
        available: 10
        capacity: 10
        threshold: 5
        isAssumed: false
        summary: nodefs.available is 10 bytes of 10 bytes; the threshold is 5 bytes.
        pods: []
        advice: []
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
          nodefs.inodesFree is 50 of 100; the threshold is 5. The Node still reports DiskPressure: the pressure has just ended, or the
          kubelet has other thresholds.
        pods:
        - name: web
          pod: web
          usage: 27
          parts: [{name: logs of app, usage: 20, parts: []}, {name: volume data, usage: 7, parts: []}]
          isNeeded: false
        outsidePods: {name: outside Pods, usage: 23, parts: []}
        advice: ["Ask again later: by default, a condition outlasts its pressure by five minutes."]
  - about: a met threshold comes before a deeper one that waits; no Pod has a figure
    question: outlook
    given:
      at: 0s
      settings:
        evictionHard: {pid.available: "2"}
        evictionSoft: {pid.available: "5"}
        evictionSoftGracePeriod: {pid.available: 1s}
        evictionMinimumReclaim: {pid.available: "1"}
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {}
      statistics: {}
    concludes:
      shortages:
      - {signal: pid.available, signals: [pid.available], resource: pids, title: process IDs, state: evicting, available: 1, capacity: 9,
         threshold: 2, isAssumed: false, summary: "pid.available is 1 of 9, below the hard threshold of 2. Pods are evicted to free 2.",
         pods: [], advice: []}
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
          imagefs.available (the same disk as nodefs) is 4 bytes of 100 bytes, below the hard threshold of 15 bytes (assumed). Pods are
          evicted to free 11 bytes.
        pods: [{name: web, pod: web, usage: 1, parts: [{name: logs of app, usage: 1, parts: []}], isNeeded: false}]
        outsidePods: {name: 'outside Pods, or in unknown Pods', usage: 95, parts: []}
        advice: ['The measured Pods use less than half: the rest is outside Pods, or in Pods without statistics.']
  - about: a Pod that has not started hides nothing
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
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: evicting
        available: 512
        capacity: 4096
        threshold: 1024
        isAssumed: false
        summary: >-
          memory.available is 512 bytes of 4Ki, below the hard threshold of 1Ki. Pods are evicted to free 512 bytes. Evicting all Pods
          would not end it.
        pods: [{name: web, pod: web, usage: 84, isNeeded: true, parts: []}]
        outsidePods: {name: outside Pods, usage: 3500, parts: []}
        advice:
        - >-
          At least half is used outside Pods. Find it with `systemd-cgtop -m` on the node. Reserve it with the kubelet's systemReserved.
  - about: the system takes half of the node, and a Pod slightly less
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Ki}}
      measured: {memory: {availableBytes: 512, workingSetBytes: 3584}}
      first: {}
      statistics: {memory: {workingSetBytes: 1024}}
    concludes:
      shortages:
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: evicting
        available: 512
        capacity: 4096
        threshold: 1024
        isAssumed: false
        summary: memory.available is 512 bytes of 4Ki, below the hard threshold of 1Ki. Pods are evicted to free 512 bytes.
        pods: [{name: web, pod: web, usage: 1024, parts: [], isNeeded: true}]
        outsidePods: {name: outside Pods, usage: 2560, parts: []}
        advice:
        - >-
          At least half is used outside Pods. Find it with `systemd-cgtop -m` on the node. Reserve it with the kubelet's systemReserved.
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
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: evicting
        available: 0
        capacity: 3072
        threshold: 3072
        isAssumed: false
        summary: >-
          memory.available is 0 bytes of 3Ki, below the hard threshold of 3Ki. Pods are evicted to free 3Ki. Evicting all Pods would not end
          it.
        pods: [{name: web, pod: web, usage: 2048, parts: [], isNeeded: true}]
        outsidePods: {name: outside Pods, usage: 1024, parts: []}
        advice:
        - >-
          web fills the node. It needs a memory limit below what it uses
          (with a request, or Kubernetes copies the limit to it), or it needs a larger node. A higher request would only have its
          neighbours evicted first.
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
      - signal: pid.available
        signals: [pid.available]
        resource: pids
        title: process IDs
        state: evicting
        available: 1
        capacity: 9
        threshold: 5
        isAssumed: false
        summary: pid.available is 1 of 9, below the hard threshold of 5. Pods are evicted to free 4.
        pods: [{name: web, pod: web, usage: 1, parts: [], isNeeded: true}]
        outsidePods: {name: 'outside Pods, or in unknown Pods', usage: 7, parts: []}
        advice: ['The measured Pods use less than half: the rest is outside Pods, or in Pods without statistics.']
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
      - signal: pid.available
        signals: [pid.available]
        resource: pids
        title: process IDs
        state: evicting
        available: 1
        capacity: 9
        threshold: 5
        isAssumed: false
        summary: pid.available is 1 of 9, below the hard threshold of 5. Pods are evicted to free 4.
        pods: [{name: web, pod: web, usage: 4, parts: [], isNeeded: true}]
        outsidePods: {name: 'outside Pods, or in unknown Pods', usage: 4, parts: []}
        advice: [web fills the node. Find why it has so many processes or threads; the kubelet's podPidsLimit caps them.]
  - about: the signal of the request has details without pressure
    question: outlook
    given:
      at: 0s
      signal: pid.available
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {}
      statistics: {process_stats: {process_count: 2}}
    concludes:
      shortages:
      - {signal: pid.available, signals: [pid.available], resource: pids, title: process IDs, state: none, available: 1, capacity: 9,
         isAssumed: false, summary: "pid.available is 1 of 9, and has no threshold.",
         pods: [{name: web, pod: web, usage: 2, isNeeded: false, parts: []}], outsidePods: {name: outside Pods, usage: 6, parts: []},
         advice: []}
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
        pods:
        - name: web
          pod: web
          usage: 3
          isNeeded: false
          parts: [{name: writable layer of app, usage: 2, parts: []}, {name: logs of log, usage: 1, parts: []}]
        outsidePods: {name: outside Pods, usage: 2, parts: []}
        advice: []
  - about: a volume fills the disk
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "100"}}
      measured: {fs: {availableBytes: 90, capacityBytes: 1100}}
      first: {spec: {priority: 1, volumes: [{name: small, emptyDir: {}}, {name: config, configMap: {}}, {name: data, emptyDir: {}}]}}
      second: {}
      statistics: {volume: [{name: small, usedBytes: 1}, {name: config, usedBytes: 450}, {name: data, usedBytes: 451}]}
      secondStatistics: {containers: [{name: app, rootfs: {usedBytes: 9}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted unless deleting unused containers
          and images frees 10 bytes.
        pods:
        - {name: api, pod: api, usage: 9, parts: [{name: writable layer of app, usage: 9, parts: []}], isNeeded: true}
        - name: web
          pod: web
          usage: 902
          parts:
          - {name: volume small, usage: 1, parts: []}
          - {name: volume config, usage: 450, parts: []}
          - {name: volume data, usage: 451, parts: []}
          isNeeded: true
        outsidePods: {name: outside Pods, usage: 99, parts: []}
        advice:
        - >-
          web fills the node. Its volume data needs a sizeLimit below what it holds, or it needs a larger node. A higher request would only
          have its neighbours evicted first.
  - about: the kubelet ignores the sizeLimit of a critical Pod
    question: outlook
    given:
      at: 0s
      measured: {fs: {availableBytes: 90, capacityBytes: 1100}}
      settings: {evictionHard: {nodefs.available: "100"}}
      first: {spec: {priority: 2000000000, volumes: [{name: data, emptyDir: {sizeLimit: 9}}]}}
      statistics: {volume: [{name: data, usedBytes: 900}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted unless deleting unused containers
          and images frees 10 bytes. Evicting all Pods would not end it.
        pods: [{name: web, pod: web, usage: 900, parts: [{name: volume data, usage: 900, parts: []}], isNeeded: false}]
        outsidePods: {name: outside Pods, usage: 110, parts: []}
        advice:
        - >-
          web fills the node. The kubelet ignores its storage limits, so it needs to write less, or it needs a larger node.
  - about: without isolation, it ignores all storage limits; the cause is clear although a volume is not measured
    question: outlook
    given:
      at: 0s
      measured: {fs: {availableBytes: 90, capacityBytes: 1100}}
      settings: {evictionHard: {nodefs.available: "100"}, localStorageCapacityIsolation: false}
      first: {spec: {volumes: [{name: a, emptyDir: {}}]}}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 900}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted unless deleting unused containers
          and images frees 10 bytes.
        pods: [{name: web, pod: web, usage: 900, parts: [{name: writable layer of app, usage: 900, parts: []}], isNeeded: true}]
        outsidePods: {name: outside Pods, usage: 110, parts: []}
        advice:
        - >-
          web fills the node. The kubelet ignores its storage limits, so it needs to write less, or it needs a larger node. A higher request
          would only have its neighbours evicted first.
  - about: three volumes that are not measured yet are named
    question: outlook
    given:
      at: 0s
      measured: {fs: {availableBytes: 90, capacityBytes: 1100}}
      settings: {evictionHard: {nodefs.available: "100"}}
      first: {spec: {volumes: [{name: a, emptyDir: {}}, {name: b, emptyDir: {}}, {name: c, emptyDir: {}}]}}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 10}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted unless deleting unused containers
          and images frees 10 bytes.
        pods: [{name: web, pod: web, usage: 10, parts: [{name: writable layer of app, usage: 10, parts: []}], isNeeded: true}]
        outsidePods: {name: outside Pods, usage: 1000, parts: []}
        advice:
        - >-
          The summary does not show the usage of volume a of Pod web, volume b of Pod web, volume c of Pod web. The kubelet measures new
          volumes late, so ask again in a minute.
        - >-
          At least half is used outside Pods. Find it with `du -x -d 3 / /var /var/lib` on the node (images, system logs, hostPath volumes).
          If all of it is needed, enlarge the disk.
  - about: four are counted
    question: outlook
    given:
      at: 0s
      measured: {fs: {availableBytes: 90, capacityBytes: 1100}}
      settings: {evictionHard: {nodefs.available: "100"}}
      first: {spec: {volumes: [{name: a, emptyDir: {}}, {name: b, emptyDir: {}}, {name: c, emptyDir: {}}, {name: d, emptyDir: {}}]}}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 10}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted unless deleting unused containers
          and images frees 10 bytes.
        pods: [{name: web, pod: web, usage: 10, parts: [{name: writable layer of app, usage: 10, parts: []}], isNeeded: true}]
        outsidePods: {name: outside Pods, usage: 1000, parts: []}
        advice:
        - >-
          The summary does not show the usage of 4 volumes, such as volume a of Pod web. The kubelet measures new volumes late, so ask again
          in a minute.
        - >-
          At least half is used outside Pods. Find it with `du -x -d 3 / /var /var/lib` on the node (images, system logs, hostPath volumes).
          If all of it is needed, enlarge the disk.
  - about: logs fill it
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "100"}}
      measured: {fs: {availableBytes: 90, capacityBytes: 1100}}
      first: {}
      second: {}
      statistics: {containers: [{name: app, logs: {usedBytes: 900}}]}
      secondStatistics: {containers: [{name: app, rootfs: {usedBytes: 9}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted unless deleting unused containers
          and images frees 10 bytes.
        pods:
        - {name: web, pod: web, usage: 900, parts: [{name: logs of app, usage: 900, parts: []}], isNeeded: true}
        - {name: api, pod: api, usage: 9, parts: [{name: writable layer of app, usage: 9, parts: []}], isNeeded: false}
        outsidePods: {name: outside Pods, usage: 101, parts: []}
        advice:
        - >-
          web fills the node. Its logs need a smaller containerLogMaxSize or containerLogMaxFiles in the kubelet, or it needs a larger node.
          A higher request would only have its neighbours evicted first.
  - about: the writable layer fills it
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "100"}}
      measured: {fs: {availableBytes: 90, capacityBytes: 1100}}
      first: {spec: {priority: 1}}
      second: {}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 900}}]}
      secondStatistics: {containers: [{name: app, rootfs: {usedBytes: 10}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted unless deleting unused containers
          and images frees 10 bytes.
        pods:
        - {name: api, pod: api, usage: 10, parts: [{name: writable layer of app, usage: 10, parts: []}], isNeeded: true}
        - {name: web, pod: web, usage: 900, parts: [{name: writable layer of app, usage: 900, parts: []}], isNeeded: false}
        outsidePods: {name: outside Pods, usage: 100, parts: []}
        advice:
        - >-
          web fills the node. It needs an ephemeral-storage limit below what it uses
          (with a request, or Kubernetes copies the limit to it), or it needs a larger node. A higher request would only
          have its neighbours evicted first.
  - about: a Pod above its own limit needs no lower one
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "100"}}
      measured: {fs: {availableBytes: 90, capacityBytes: 1100}}
      first: {spec: {priority: 1, containers: [{name: app, resources: {limits: {ephemeral-storage: 500}}}]}}
      second: {}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 900}}]}
      secondStatistics: {containers: [{name: app, rootfs: {usedBytes: 10}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted unless deleting unused containers
          and images frees 10 bytes.
        pods:
        - {name: api, pod: api, usage: 10, parts: [{name: writable layer of app, usage: 10, parts: []}], isNeeded: true}
        - {name: web, pod: web, usage: 900, parts: [{name: writable layer of app, usage: 900, parts: []}], isNeeded: false}
        outsidePods: {name: outside Pods, usage: 100, parts: []}
        advice:
        - >-
          web fills the node. It needs to write less, or it needs a larger node. A higher request would only
          have its neighbours evicted first.
  - about: under changed rules, only the facts remain
    question: outlook
    given:
      changedRuleSets: [local-storage, node-pressure-eviction, ranking]
      at: 0s
      settings: {evictionHard: {nodefs.available: "100"}}
      measured: {fs: {availableBytes: 90, capacityBytes: 1100}}
      first: {spec: {priority: 1}}
      second: {}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 900}}]}
      secondStatistics: {containers: [{name: app, rootfs: {usedBytes: 10}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes.
        pods:
        - {name: api, pod: api, usage: 10, parts: [{name: writable layer of app, usage: 10, parts: []}], isNeeded: false}
        - {name: web, pod: web, usage: 900, parts: [{name: writable layer of app, usage: 900, parts: []}], isNeeded: false}
        outsidePods: {name: outside Pods, usage: 100, parts: []}
        advice:
        - >-
          web fills the node. It needs to write less, or it needs a larger node.
  - about: only a hostPath that can be written is named; memory of Pods is not disk space
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "100"}}
      measured: {fs: {availableBytes: 90, capacityBytes: 1100}, systemContainers: [{name: pods, memory: {workingSetBytes: 900}}]}
      first:
        spec:
          volumes:
          - {name: a, hostPath: {path: /a}}
          - {name: b, hostPath: {path: /b}}
          - {name: c, hostPath: {path: /c}}
          - {name: etc, hostPath: {path: /etc}}
          - {name: tmp, emptyDir: {medium: Memory}}
          containers: [{name: app, volumeMounts: [{name: a}, {name: b}, {name: c}, {name: tmp}, {name: etc, readOnly: true}]}]
      statistics: {containers: [{name: app, rootfs: {usedBytes: 1}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted unless deleting unused containers
          and images frees 10 bytes. Evicting all Pods would not end it.
        pods: [{name: web, pod: web, usage: 1, parts: [{name: writable layer of app, usage: 1, parts: []}], isNeeded: true}]
        outsidePods: {name: outside Pods, usage: 1009, parts: []}
        advice:
        - >-
          At least half is used outside Pods. Find it with `du -x -d 3 / /var /var/lib` on the node (images, system logs, hostPath volumes).
          If all of it is needed, enlarge the disk.
          No limit covers what Pods write to a hostPath, such as /a of Pod web, /b of Pod web, /c of Pod web.
  - about: what the disk has lost since an emptyDir was measured; other volumes say nothing about it
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.inodesFree: "100"}}
      measured: {fs: {inodesFree: 90, inodes: 1100}}
      first:
        spec: {volumes: [{name: new, emptyDir: {}}, {name: old, emptyDir: {}}, {name: none, emptyDir: {}}, {name: host, hostPath: {}}]}
      statistics:
        containers: [{name: app, rootfs: {inodesUsed: 9}}]
        volume:
        - {name: new, usedBytes: 0, inodesFree: 90}
        - {name: old, usedBytes: 0, inodesFree: 990, availableBytes: 5}
        - {name: host, usedBytes: 0, inodesFree: 1000}
    concludes:
      shortages:
      - signal: nodefs.inodesFree
        signals: [nodefs.inodesFree, imagefs.inodesFree, containerfs.inodesFree]
        resource: inodes
        title: inodes
        state: reclaiming
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.inodesFree is 90 of 1100, below the hard threshold of 100. Pods are evicted unless deleting unused containers and images
          frees 10 inodes. Evicting all Pods would not end it.
        pods:
        - name: web
          pod: web
          usage: 9
          isNeeded: true
          parts:
          - {name: writable layer of app, usage: 9, parts: []}
          - {name: volume new, usage: 0, parts: []}
          - {name: volume old, usage: 0, parts: []}
          - {name: volume host, usage: 0, parts: []}
        outsidePods: {name: outside Pods, usage: 101, parts: []}
        advice:
        - The summary does not show the usage of volume none of Pod web. The kubelet measures new volumes late, so ask again in a minute.
        - 900 can be in Pods whose statistics are older or missing. Ask again in a minute.
  - about: the same in bytes, of which Pods cannot have more than is used
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "100"}}
      measured: {fs: {availableBytes: 90, capacityBytes: 1000}}
      first: {spec: {volumes: [{name: old, emptyDir: {}}]}}
      statistics: {volume: [{name: old, usedBytes: 10, availableBytes: 999}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 90
        capacity: 1000
        threshold: 100
        isAssumed: false
        summary: >-
          nodefs.available is 90 bytes of 1000 bytes, below the hard threshold of 100 bytes. Pods are evicted unless deleting unused
          containers and images frees 10 bytes.
        pods: [{name: web, pod: web, usage: 10, isNeeded: true, parts: [{name: volume old, usage: 10, parts: []}]}]
        outsidePods: {name: outside Pods, usage: 0, parts: []}
        advice: [900 bytes can be in Pods whose statistics are older or missing. Ask again in a minute.]
  - about: a quarter of the usage is in Pods with old statistics
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "100"}, enforceNodeAllocatable: []}
      measured:
        memory: {availableBytes: 90, workingSetBytes: 1010}
        systemContainers: [{name: kubelet, memory: {workingSetBytes: 5}}, {name: pods, memory: {workingSetBytes: 254}}]
      first: {}
      statistics: {memory: {workingSetBytes: 1}}
    concludes:
      shortages:
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: evicting
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          memory.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted to free 10 bytes. Evicting all Pods
          would not end it.
        pods: [{name: web, pod: web, usage: 1, parts: [], isNeeded: true}]
        outsidePods: {name: outside Pods, usage: 756, parts: [{name: kubelet, usage: 5, parts: []}]}
        advice: [253 bytes are in Pods whose statistics are older or missing. Ask again in a minute.]
  - about: slightly less; a hostPath uses no memory
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "100"}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 90, workingSetBytes: 1010}, systemContainers: [{name: pods, memory: {workingSetBytes: 253}}]}
      first:
        spec:
          volumes: [{name: out, hostPath: {path: /out}}, {name: etc, hostPath: {path: /etc}}, {name: tmp}]
          containers: [{name: app, volumeMounts: [{name: out}, {name: tmp}, {name: etc, readOnly: true}]}]
      statistics: {memory: {workingSetBytes: 1}}
    concludes:
      shortages:
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: evicting
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: >-
          memory.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted to free 10 bytes. Evicting all Pods
          would not end it.
        pods: [{name: web, pod: web, usage: 1, parts: [], isNeeded: true}]
        outsidePods: {name: outside Pods, usage: 757, parts: []}
        advice:
        - >-
          At least half is used outside Pods. Find it with `systemd-cgtop -m` on the node. Reserve it with the kubelet's systemReserved.
  - about: no Pod stands out
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "100"}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 90, workingSetBytes: 1010}}
      first: {spec: {containers: [{name: app, resources: {requests: {memory: "499"}}}]}}
      second: {}
      statistics: {memory: {workingSetBytes: 499}}
      secondStatistics: {memory: {workingSetBytes: 249}}
    concludes:
      shortages:
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: evicting
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: memory.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted to free 10 bytes.
        pods:
        - {name: api, pod: api, usage: 249, parts: [], isNeeded: true}
        - {name: web, pod: web, usage: 499, parts: [], isNeeded: false}
        outsidePods: {name: outside Pods, usage: 262, parts: []}
        advice:
        - >-
          In its manifest, let Pod api request the 1Ki of memory that it uses, and likewise the other Pods above their requests.
          This may leave a replica waiting for a node.
  - about: another order may not count requests
    question: outlook
    given:
      changedRuleSets: [ranking]
      at: 0s
      settings: {evictionHard: {memory.available: "100"}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 90, workingSetBytes: 1010}}
      first: {spec: {containers: [{name: app, resources: {requests: {memory: "499"}}}]}}
      second: {}
      statistics: {memory: {workingSetBytes: 499}}
      secondStatistics: {memory: {workingSetBytes: 249}}
    concludes:
      shortages:
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: evicting
        available: 90
        capacity: 1100
        threshold: 100
        isAssumed: false
        summary: memory.available is 90 bytes of 1.1Ki, below the hard threshold of 100 bytes. Pods are evicted to free 10 bytes.
        pods:
        - {name: api, pod: api, usage: 249, parts: [], isNeeded: true}
        - {name: web, pod: web, usage: 499, parts: [], isNeeded: false}
        outsidePods: {name: outside Pods, usage: 262, parts: []}
        advice:
        - >-
          Move some Pods to another node.
  - about: requests cannot end this shortage; the cgroup of all Pods does not show what is outside it
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "100"}}
      measured:
        memory: {availableBytes: 500, workingSetBytes: 950}
        systemContainers: [{name: pods, memory: {availableBytes: 90, workingSetBytes: 900}}]
      first: {spec: {containers: [{name: app, resources: {requests: {memory: "891"}}}]}}
      statistics: {memory: {workingSetBytes: 900}}
    concludes:
      shortages:
      - signal: allocatableMemory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: evicting
        available: 90
        capacity: 990
        threshold: 100
        isAssumed: false
        pods: [{name: web, pod: web, usage: 900, parts: [], isNeeded: true}]
        summary: >-
          allocatableMemory.available is 90 bytes of 990 bytes, below the hard threshold of 100 bytes. Pods are evicted to free 10
          bytes.
        outsidePods: {name: outside Pods, usage: 50, parts: []}
        advice: ["Move some Pods to another node."]
  - about: the Pods are within their requests, so the system uses more than is reserved
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "100"}}
      measured: {memory: {availableBytes: 90, workingSetBytes: 900}}
      first: {spec: {containers: [{name: app, resources: {requests: {memory: "700"}}}]}}
      statistics: {memory: {workingSetBytes: 600}}
    concludes:
      shortages:
      - {signal: memory.available, signals: [memory.available, allocatableMemory.available], resource: memory, title: memory,
         state: evicting, available: 90, capacity: 990, threshold: 100, isAssumed: false,
         pods: [{name: web, pod: web, usage: 600, parts: [], isNeeded: true}],
         summary: "memory.available is 90 bytes of 990 bytes, below the hard threshold of 100 bytes. Pods are evicted to free 10 bytes.",
         outsidePods: {name: outside Pods, usage: 300, parts: []},
         advice: ["Move some Pods to another node, and reserve what is used outside Pods with the kubelet's systemReserved."]}
  - about: the excess is as large as the shortage
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "100"}}
      measured:
        memory: {availableBytes: 500, workingSetBytes: 950}
        systemContainers: [{name: pods, memory: {availableBytes: 99, workingSetBytes: 900}}]
      first: {spec: {containers: [{name: app, resources: {requests: {memory: "899"}}}]}}
      statistics: {memory: {workingSetBytes: 900}}
    concludes:
      shortages:
      - signal: allocatableMemory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: evicting
        available: 99
        capacity: 999
        threshold: 100
        isAssumed: false
        pods: [{name: web, pod: web, usage: 900, parts: [], isNeeded: true}]
        summary: >-
          allocatableMemory.available is 99 bytes of 999 bytes, below the hard threshold of 100 bytes. Pods are evicted to free 1 byte.
        outsidePods: {name: outside Pods, usage: 50, parts: []}
        advice:
        - >-
          In its manifest, let Pod web request the 1Ki of memory that it uses, and likewise the other Pods above their requests. This
          may leave a replica waiting for a node.
  - about: a Pod within its request is not blamed
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "100"}}
      measured: {memory: {availableBytes: 110, workingSetBytes: 900}}
      node.status: {conditions: [{type: MemoryPressure, status: "True"}]}
      first: {spec: {containers: [{name: app, resources: {requests: {memory: "900"}}}]}}
      statistics: {memory: {workingSetBytes: 900}}
    concludes:
      shortages:
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: reported
        available: 110
        capacity: 1010
        threshold: 100
        isAssumed: false
        pods: [{name: web, pod: web, usage: 900, parts: [], isNeeded: false}]
        summary: >-
          memory.available is 110 bytes of 1010 bytes; the threshold is 100 bytes. The Node still reports MemoryPressure: the pressure
          has just ended, or the kubelet has other thresholds.
        outsidePods: {name: outside Pods, usage: 0, parts: []}
        advice: ["Ask again later: by default, a condition outlasts its pressure by five minutes."]
  - about: of two Pods below half of the node, the larger is named
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "10"}}
      measured: {rlimit: {maxpid: 100, curproc: 91}}
      first: {}
      second: {}
      statistics: {process_stats: {process_count: 40}}
      secondStatistics: {process_stats: {process_count: 41}}
    concludes:
      shortages:
      - signal: pid.available
        signals: [pid.available]
        resource: pids
        title: process IDs
        state: evicting
        available: 9
        capacity: 100
        threshold: 10
        isAssumed: false
        summary: pid.available is 9 of 100, below the hard threshold of 10. Pods are evicted to free 1.
        pods:
        - {name: api, pod: api, usage: 41, parts: [], isNeeded: true}
        - {name: web, pod: web, usage: 40, parts: [], isNeeded: false}
        outsidePods: {name: outside Pods, usage: 10, parts: []}
        advice: ["Of all Pods, api uses most. Find why it has so many processes or threads; the kubelet's podPidsLimit caps them."]
  - about: without a threshold, half of the capacity fills the node
    question: outlook
    given:
      at: 0s
      node.status: {conditions: [{type: PIDPressure, status: "True"}]}
      measured: {rlimit: {maxpid: 100, curproc: 52}}
      first: {}
      statistics: {process_stats: {process_count: 50}}
    concludes:
      shortages:
      - signal: pid.available
        signals: [pid.available]
        resource: pids
        title: process IDs
        state: reported
        available: 48
        capacity: 100
        isAssumed: false
        summary: >-
          pid.available is 48 of 100, and has no threshold. The Node still reports PIDPressure: the pressure has just ended, or the kubelet
          has other thresholds.
        pods: [{name: web, pod: web, usage: 50, parts: [], isNeeded: false}]
        outsidePods: {name: outside Pods, usage: 2, parts: []}
        advice:
        - "Ask again later: by default, a condition outlasts its pressure by five minutes."
        - web fills the node. Find why it has so many processes or threads; the kubelet's podPidsLimit caps them.
  - about: slightly less does not
    question: outlook
    given:
      at: 0s
      node.status: {conditions: [{type: PIDPressure, status: "True"}]}
      measured: {rlimit: {maxpid: 101, curproc: 52}}
      first: {}
      statistics: {process_stats: {process_count: 50}}
    concludes:
      shortages:
      - signal: pid.available
        signals: [pid.available]
        resource: pids
        title: process IDs
        state: reported
        available: 49
        capacity: 101
        isAssumed: false
        summary: >-
          pid.available is 49 of 101, and has no threshold. The Node still reports PIDPressure: the pressure has just ended, or the kubelet
          has other thresholds.
        pods: [{name: web, pod: web, usage: 50, parts: [], isNeeded: false}]
        outsidePods: {name: outside Pods, usage: 2, parts: []}
        advice:
        - "Ask again later: by default, a condition outlasts its pressure by five minutes."
        - "Of all Pods, web uses most. Find why it has so many processes or threads; the kubelet's podPidsLimit caps them."
  - about: the kubelet still frees the minimum reclaim
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "5"}, evictionMinimumReclaim: {pid.available: "10"}}
      node.status: {conditions: [{type: PIDPressure, status: "True"}]}
      measured: {rlimit: {maxpid: 100, curproc: 86}}
      first:
        spec:
          volumes: [{name: out, hostPath: {path: /out}}, {name: etc, hostPath: {path: /etc}}, {name: tmp}]
          containers: [{name: app, volumeMounts: [{name: out}, {name: tmp}, {name: etc, readOnly: true}]}]
      statistics: {process_stats: {process_count: 1}}
    concludes:
      shortages:
      - signal: pid.available
        signals: [pid.available]
        resource: pids
        title: process IDs
        state: reclaiming
        available: 14
        capacity: 100
        threshold: 5
        isAssumed: false
        summary: >-
          pid.available is 14 of 100; the threshold is 5. The Node reports PIDPressure, so Pods are evicted until 15 is free: the threshold
          plus evictionMinimumReclaim.
        pods: [{name: web, pod: web, usage: 1, parts: [], isNeeded: true}]
        outsidePods: {name: outside Pods, usage: 85, parts: []}
        advice:
        - At least half is used outside Pods. Find it with `ps -eo nlwp,comm --sort -nlwp` on the node; threads count as processes.
  - about: it has freed that
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "5"}, evictionMinimumReclaim: {pid.available: "10"}}
      node.status: {conditions: [{type: PIDPressure, status: "True"}]}
      measured: {rlimit: {maxpid: 100, curproc: 85}}
      first: {}
    concludes:
      shortages:
      - signal: pid.available
        signals: [pid.available]
        resource: pids
        title: process IDs
        state: reported
        available: 15
        capacity: 100
        threshold: 5
        isAssumed: false
        summary: >-
          pid.available is 15 of 100; the threshold is 5. The Node still reports PIDPressure: the pressure has just ended, or the kubelet
          has other thresholds.
        pods: []
        advice: []
  - about: another threshold explains the condition
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "5", nodefs.inodesFree: "5"}, evictionMinimumReclaim: {nodefs.available: "10"}}
      node.status: {conditions: [{type: DiskPressure, status: "True"}]}
      measured: {fs: {availableBytes: 14, capacityBytes: 100, inodesFree: 4, inodes: 100}}
      first: {}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: none
        available: 14
        capacity: 100
        threshold: 5
        isAssumed: false
        summary: nodefs.available is 14 bytes of 100 bytes; the threshold is 5 bytes.
        pods: []
        advice: []
      - signal: nodefs.inodesFree
        signals: [nodefs.inodesFree, imagefs.inodesFree, containerfs.inodesFree]
        resource: inodes
        title: inodes
        state: reclaiming
        available: 4
        capacity: 100
        threshold: 5
        isAssumed: false
        summary: >-
          nodefs.inodesFree is 4 of 100, below the hard threshold of 5. Pods are evicted unless deleting unused containers and images frees
          1 inode.
        pods: []
        advice: []
  - about: without a threshold, half of the capacity fills the node
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {}}
      measured: {memory: {availableBytes: 49, workingSetBytes: 951}, systemContainers: [{name: pods, memory: {workingSetBytes: 900}}]}
      first: {}
      statistics: {memory: {workingSetBytes: 500}}
    concludes:
      shortages:
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: unguarded
        available: 49
        capacity: 1000
        isAssumed: false
        pods: [{name: web, pod: web, usage: 500, parts: [], isNeeded: false}]
        summary: >-
          memory.available is 49 bytes of 1000 bytes, and has no threshold. So nothing is evicted, and the kernel will kill processes.
          Active page cache counts as used, so `free` shows more.
        outsidePods: {name: outside Pods, usage: 51, parts: []}
        advice:
        - 400 bytes are in Pods whose statistics are older or missing. Ask again in a minute.
        - >-
          web fills the node. It needs a memory limit below what it uses
          (with a request, or Kubernetes copies the limit to it), or it needs a larger node. A higher request would only have
          its neighbours evicted first.
        - Add memory.available to the kubelet's evictionHard.
  - about: slightly less does not
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {}}
      measured: {memory: {availableBytes: 49, workingSetBytes: 952}, systemContainers: [{name: pods, memory: {workingSetBytes: 900}}]}
      first: {}
      statistics: {memory: {workingSetBytes: 500}}
    concludes:
      shortages:
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: unguarded
        available: 49
        capacity: 1001
        isAssumed: false
        pods: [{name: web, pod: web, usage: 500, parts: [], isNeeded: false}]
        summary: >-
          memory.available is 49 bytes of 1001 bytes, and has no threshold. So nothing is evicted, and the kernel will kill processes.
          Active page cache counts as used, so `free` shows more.
        outsidePods: {name: outside Pods, usage: 52, parts: []}
        advice:
        - 400 bytes are in Pods whose statistics are older or missing. Ask again in a minute.
        - Add memory.available to the kubelet's evictionHard.
  - about: less than a twentieth is left of resources without a threshold
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {}}
      measured:
        memory: {availableBytes: 49, workingSetBytes: 951}
        rlimit: {maxpid: 100, curproc: 96}
        fs: {availableBytes: 4, capacityBytes: 100, inodesFree: 5, inodes: 100}
      first: {}
      statistics: {memory: {workingSetBytes: 900}}
    concludes:
      shortages:
      - signal: memory.available
        signals: [memory.available, allocatableMemory.available]
        resource: memory
        title: memory
        state: unguarded
        available: 49
        capacity: 1000
        isAssumed: false
        summary: >-
          memory.available is 49 bytes of 1000 bytes, and has no threshold. So nothing is evicted, and the kernel will kill processes.
          Active page cache counts as used, so `free` shows more.
        pods: [{name: web, pod: web, usage: 900, parts: [], isNeeded: false}]
        outsidePods: {name: outside Pods, usage: 51, parts: []}
        advice:
        - >-
          web fills the node. It needs a memory limit below what it uses
          (with a request, or Kubernetes copies the limit to it), or it needs a larger node. A higher request would only have its
          neighbours evicted first.
        - Add memory.available to the kubelet's evictionHard.
      - signal: pid.available
        signals: [pid.available]
        resource: pids
        title: process IDs
        state: unguarded
        available: 4
        capacity: 100
        isAssumed: false
        summary: pid.available is 4 of 100, and has no threshold. So nothing is evicted, and new processes will fail.
        pods: []
        advice: [Add pid.available to the kubelet's evictionHard.]
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: unguarded
        available: 4
        capacity: 100
        isAssumed: false
        summary: nodefs.available is 4 bytes of 100 bytes, and has no threshold. So nothing is evicted, and writes will fail.
        pods: []
        advice: [Add nodefs.available to the kubelet's evictionHard.]
      - signal: nodefs.inodesFree
        signals: [nodefs.inodesFree, imagefs.inodesFree, containerfs.inodesFree]
        resource: inodes
        title: inodes
        state: none
        available: 5
        capacity: 100
        isAssumed: false
        summary: nodefs.inodesFree is 5 of 100, and has no threshold.
        pods: []
        advice: []
  - about: the later summary shows that the cleanup is enough
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 5, capacityBytes: 100}}
      summaryAfterReclaim: {node: {fs: {availableBytes: 10, capacityBytes: 100}}}
      nodePods: []
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 5
        capacity: 100
        threshold: 10
        isAssumed: false
        summary: >-
          nodefs.available is 5 bytes of 100 bytes, below the hard threshold of 10 bytes. Deleting unused containers and images frees
          enough.
        pods: []
        outsidePods: {name: outside Pods, usage: 95, parts: []}
        advice:
        - >-
          At least half is used outside Pods. Find it with `du -x -d 3 / /var /var/lib` on the node (images, system logs, hostPath
          volumes). If all of it is needed, enlarge the disk.
  - about: it relieves the hard threshold, but not the soft one
    question: outlook
    given:
      at: 0s
      settings:
        evictionHard: {nodefs.available: "10"}
        evictionSoft: {nodefs.available: "17"}
        evictionSoftGracePeriod: {nodefs.available: 1s}
      measured: {fs: {availableBytes: 5, capacityBytes: 100}}
      summaryAfterReclaim: {node: {fs: {availableBytes: 10, capacityBytes: 100}}}
      first: {}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 0}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: evicting
        available: 5
        capacity: 100
        threshold: 10
        isAssumed: false
        summary: >-
          nodefs.available is 5 bytes of 100 bytes, below the hard threshold of 10 bytes. A Pod is evicted, because deleting unused
          containers and images does not relieve all thresholds.
        pods: [{name: web, pod: web, usage: 0, parts: [{name: writable layer of app, usage: 0, parts: []}], isNeeded: true}]
        outsidePods: {name: outside Pods, usage: 95, parts: []}
        advice:
        - >-
          At least half is used outside Pods. Find it with `du -x -d 3 / /var /var/lib` on the node (images, system logs, hostPath
          volumes). If all of it is needed, enlarge the disk.
  - about: a separate disk of images
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {imagefs.available: "10"}}
      diskInfo: {hasDedicatedImageFs: true}
      measured: {runtime: {imageFs: {availableBytes: 5, capacityBytes: 100}}}
      nodePods: []
    concludes:
      shortages:
      - signal: imagefs.available
        signals: [imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reclaiming
        available: 5
        capacity: 100
        threshold: 10
        isAssumed: false
        summary: >-
          imagefs.available (the separate disk of images) is 5 bytes of 100 bytes, below the hard threshold of 10 bytes. Pods are
          evicted unless deleting unused containers and images frees 5 bytes. Evicting all Pods would not end it.
        pods: []
        outsidePods: {name: outside Pods, usage: 95, parts: []}
        advice:
        - >-
          At least half is used outside Pods. Find it with `du -x -d 3 /var/lib/containerd/` on the node. If the runtime keeps its
          images elsewhere, `df -h` shows where a disk of 100 bytes is mounted. If all of it is needed, enlarge the disk.
  - about: only the Node reports pressure, and twice the threshold is available
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      node.status: {conditions: [{type: DiskPressure, status: "True"}]}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods: []
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reported
        available: 20
        capacity: 100
        threshold: 10
        isAssumed: false
        summary: >-
          nodefs.available is 20 bytes of 100 bytes; the threshold is 10 bytes. The Node still reports DiskPressure: the pressure has
          just ended, or the kubelet has other thresholds.
        pods: []
        outsidePods: {name: outside Pods, usage: 80, parts: []}
        advice:
        - >-
          Ask again later: by default, a condition outlasts its pressure by five minutes.
  - about: with less, the advice is to look, but not to change the node
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      node.status: {conditions: [{type: DiskPressure, status: "True"}]}
      measured: {fs: {availableBytes: 19, capacityBytes: 100}}
      nodePods: []
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reported
        available: 19
        capacity: 100
        threshold: 10
        isAssumed: false
        summary: >-
          nodefs.available is 19 bytes of 100 bytes; the threshold is 10 bytes. The Node still reports DiskPressure: the pressure has
          just ended, or the kubelet has other thresholds.
        pods: []
        outsidePods: {name: outside Pods, usage: 81, parts: []}
        advice:
        - >-
          Ask again later: by default, a condition outlasts its pressure by five minutes.
        - >-
          At least half is used outside Pods. Find it with `du -x -d 3 / /var /var/lib` on the node (images, system logs, hostPath
          volumes).
  - about: nor does a Pod that fills it need a larger one
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      node.status: {conditions: [{type: DiskPressure, status: "True"}]}
      measured: {fs: {availableBytes: 19, capacityBytes: 100}}
      first: {}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 80}}]}
    concludes:
      shortages:
      - signal: nodefs.available
        signals: [nodefs.available, imagefs.available, containerfs.available]
        resource: ephemeral-storage
        title: disk space
        state: reported
        available: 19
        capacity: 100
        threshold: 10
        isAssumed: false
        summary: >-
          nodefs.available is 19 bytes of 100 bytes; the threshold is 10 bytes. The Node still reports DiskPressure: the pressure has
          just ended, or the kubelet has other thresholds.
        pods: [{name: web, pod: web, usage: 80, parts: [{name: writable layer of app, usage: 80, parts: []}], isNeeded: false}]
        outsidePods: {name: outside Pods, usage: 1, parts: []}
        advice:
        - >-
          Ask again later: by default, a condition outlasts its pressure by five minutes.
        - >-
          web fills the node. It needs an ephemeral-storage limit below what it uses
          (with a request, or Kubernetes copies the limit to it). A higher request would only have its neighbours
          evicted first.
  - about: without a threshold, half of the capacity has to be available
    question: outlook
    given:
      at: 0s
      node.status: {conditions: [{type: PIDPressure, status: "True"}]}
      measured: {rlimit: {maxpid: 100, curproc: 50}}
      nodePods: []
    concludes:
      shortages:
      - signal: pid.available
        signals: [pid.available]
        resource: pids
        title: process IDs
        state: reported
        available: 50
        capacity: 100
        isAssumed: false
        summary: >-
          pid.available is 50 of 100, and has no threshold. The Node still reports PIDPressure: the pressure has just ended, or the
          kubelet has other thresholds.
        pods: []
        outsidePods: {name: outside Pods, usage: 50, parts: []}
        advice:
        - >-
          Ask again later: by default, a condition outlasts its pressure by five minutes.
  soft threshold behind a hard one:
  - about: the soft threshold is not crossed
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}, evictionSoft: {pid.available: "1"}, evictionSoftGracePeriod: {pid.available: 1s}}
      measured: {rlimit: {maxpid: 20, curproc: 19}}
      first: {}
      statistics: {process_stats: {process_count: 3}}
    silent: true
  - about: the hard one is not crossed
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}, evictionSoft: {pid.available: "5"}, evictionSoftGracePeriod: {pid.available: 1s}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      first: {}
      statistics: {process_stats: {process_count: 3}}
    silent: true
  - about: the hard one is for another resource
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "2"}, evictionSoft: {pid.available: "5"}, evictionSoftGracePeriod: {pid.available: 1s}}
      measured: {rlimit: {maxpid: 20, curproc: 17}, memory: {availableBytes: 1, workingSetBytes: 1}}
      first: {}
      statistics: {process_stats: {process_count: 3}}
    silent: true

  grace period:
  - about: the hard threshold evicts the Pod without one
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}, evictionSoft: {pid.available: "5"}, evictionSoftGracePeriod: {pid.available: 1s}}
      measured: {rlimit: {maxpid: 20, curproc: 19}}
      first: {}
      statistics: {process_stats: {process_count: 3}}
    silent: true
  - about: the first Pod frees enough for the hard threshold, but not for the soft one
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}, evictionSoft: {pid.available: "5"}, evictionSoftGracePeriod: {pid.available: 1s}}
      measured: {rlimit: {maxpid: 20, curproc: 19}}
      first: {}
      statistics: {process_stats: {process_count: 3}}
      second: {podlaw: {presence: running}}
      secondStatistics: {process_stats: {process_count: 2}}
      onlyPod: true
    concludes:
      outlooks:
      - index: 1
        eviction: {isProtected: false, message: it is evicted unless the pressure on pid.available ends within the grace period of 1s}
        storage: {usageTerms: [], checks: []}
        unknown:
        - part: eviction
          input: summary
          reason: "crosses a soft threshold: evicted unless the pressure on pid.available ends within the grace period of 1s"
