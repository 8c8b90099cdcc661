# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: local-storage-report
version: 0.7.0
about: >-
  The numbers behind the checks of local storage - the limit and the usage of each Pod as sums, the space that is
  left, and what to change.

rules:
- name: local storage of a Pod
  source: eviction.localStorageEviction
  for each: {pod: activePods where pod.statistics is present}
  when: kubeletConfig.isolation otherwise true
  conclude:
    localStorageReport: >-
      StorageReport(pod: pod.nameOnNode, isProtected: pod.isProtected, budget: pod.storageBudget, budgetTerms: pod.budgetTerms,
      used: binaryQuantity(storageOf(pod.statistics)), usageTerms: usageTerms(pod), checks: storageLimits(pod))
  keep: each
  examples:
  - question: localStorageReport
    given:
      first: {metadata: {name: web, uid: web}, spec: {containers: [{name: app}]}}
      statistics: {ephemeral-storage: {usedBytes: 1024}}
      kubeletConfig: {localStorageCapacityIsolation: false}
    silent: true
  - about: >-
      container foo has no limit, container bar has one of 6Gi; the limit of the whole Pod is 6Gi, and foo exceeds it; the
      emptyDir has no size limit, and bar is within its own limit
    question: localStorageReport
    given:
      first:
        metadata: {name: potato, uid: web}
        spec:
          containers: [{name: foo}, {name: bar, resources: {limits: {ephemeral-storage: 6Gi}}}]
          volumes: [{name: scratch, emptyDir: {}}]
      statistics:
        ephemeral-storage: {usedBytes: 8589934592}
        containers: [{name: foo}, {name: bar, logs: {usedBytes: 1073741824}}]
        volume: [{name: scratch, usedBytes: 7516192768}]
    concludes:
      localStorageReport:
      - pod: potato
        isProtected: false
        budget: 6Gi
        budgetTerms:
        - {part: container foo, amount: "0", isCounted: true, because: "declares none: contributes 0"}
        - {part: container bar, amount: 6Gi, isCounted: true, because: its limit}
        used: 8Gi
        usageTerms:
        - {part: logs of bar, amount: 1Gi, isCounted: true, because: logs}
        - {part: volume scratch, amount: 7Gi, isCounted: true, because: an emptyDir on disk}
        checks:
        - {check: pod, part: the Pod, most: 6Gi, used: 8Gi, left: -2Gi, isOver: true, toChange: "2Gi less in use, or a limit of at least 8Gi"}
        - {check: container, part: container bar, most: 6Gi, used: 1Gi, left: 5Gi, isOver: false, toChange: ""}
  - about: parts that do not count, with the reason; an init container larger than all that run together
    question: localStorageReport
    given:
      first:
        metadata: {name: web, uid: web, annotations: {kubernetes.io/config.source: file}}
        spec:
          containers: [{name: app, resources: {limits: {ephemeral-storage: 1Gi}}}]
          initContainers: [{name: setup, resources: {limits: {ephemeral-storage: 2Gi}}}]
          overhead: {ephemeral-storage: 1Gi}
          volumes:
          - {name: cache, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
          - {name: logs, hostPath: {path: /var/log}}
          - {name: settings, configMap: {name: settings}}
          - {name: data, persistentVolumeClaim: {claimName: data}}
      statistics:
        ephemeral-storage: {usedBytes: 1024}
        containers: [{name: app, rootfs: {usedBytes: 1024}}]
        volume: [{name: cache, usedBytes: 2097152}, {name: logs, usedBytes: 5}, {name: settings, usedBytes: 1}, {name: data, usedBytes: 2}]
    concludes:
      localStorageReport:
      - pod: web
        isProtected: true
        budget: 3Gi
        budgetTerms:
        - {part: container app, amount: 1Gi, isCounted: true, because: its limit}
        - {part: init container setup, amount: 2Gi, isCounted: true, because: "starts before the others: counts where that is more than what runs together"}
        - {part: overhead, amount: 1Gi, isCounted: true, because: added to a budget that is not zero}
        used: 1Ki
        usageTerms:
        - {part: writable layer of app, amount: 1Ki, isCounted: true, because: a writable layer}
        - {part: volume cache, amount: 2Mi, isCounted: false, because: in memory}
        - {part: volume logs, amount: "5", isCounted: false, because: the folder of the node is not the Pod's}
        - {part: volume settings, amount: "1", isCounted: true, because: files of a ConfigMap}
        - {part: volume data, amount: "2", isCounted: false, because: not local storage}
        checks:
        - {check: emptyDir, part: volume cache, most: 1Mi, used: 2Mi, left: -1Mi, isOver: true, toChange: "1Mi less in use, or a limit of at least 2Mi"}
        - {check: pod, part: the Pod, most: 3Gi, used: 1Ki, left: 3145727Ki, isOver: false, toChange: ""}
        - {check: container, part: container app, most: 1Gi, used: 1Ki, left: 1048575Ki, isOver: false, toChange: ""}
  - about: a sidecar adds to the limit of the Pod; an equal amount does not exceed it; a Git repository counts
    question: localStorageReport
    given:
      first:
        spec:
          containers: [{name: app}]
          initContainers: [{name: proxy, restartPolicy: Always, resources: {requests: {ephemeral-storage: 1}, limits: {ephemeral-storage: 2Ki}}}]
          volumes: [{name: code, gitRepo: {}}, {name: full, emptyDir: {sizeLimit: 1Ki}}, {name: unmeasured, emptyDir: {sizeLimit: 1Ki}}, {name: endless, emptyDir: {sizeLimit: 0}}]
      statistics:
        ephemeral-storage: {usedBytes: 2048}
        volume: [{name: code, usedBytes: 1024}, {name: full, usedBytes: 1024}, {name: endless, usedBytes: 0}]
    concludes:
      localStorageReport:
      - pod: web
        isProtected: false
        budget: 2Ki
        budgetTerms:
        - {part: container app, amount: "0", isCounted: true, because: "declares none: contributes 0"}
        - {part: sidecar proxy, amount: 2Ki, isCounted: true, because: its limit}
        used: 2Ki
        usageTerms:
        - {part: volume code, amount: 1Ki, isCounted: true, because: a repository}
        - {part: volume full, amount: 1Ki, isCounted: true, because: an emptyDir on disk}
        - {part: volume endless, amount: "0", isCounted: true, because: an emptyDir on disk}
        checks:
        - {check: emptyDir, part: volume full, most: 1Ki, used: 1Ki, left: "0", isOver: false, toChange: ""}
        - {check: pod, part: the Pod, most: 2Ki, used: 2Ki, left: "0", isOver: false, toChange: ""}
  - about: overhead alone is not a limit; with a separate image file system, the writable layer does not count for a container
    question: localStorageReport
    given:
      first: {spec: {overhead: {ephemeral-storage: 1}, containers: [{name: app}], volumes: [{name: tiny, emptyDir: {sizeLimit: 1}}]}}
      second: {spec: {overhead: {ephemeral-storage: 1}, containers: [{name: app, resources: {limits: {ephemeral-storage: 0}}}], initContainers: [{name: proxy, restartPolicy: Always, resources: {limits: {ephemeral-storage: 0}}}]}}
      statistics: {volume: [{name: tiny, usedBytes: 1}]}
      secondStatistics: {containers: [{name: app, rootfs: {usedBytes: 4}, logs: {usedBytes: 2}}]}
      diskInfo: {hasDedicatedImageFs: true}
    concludes:
      localStorageReport:
      - pod: web
        isProtected: false
        budgetTerms:
        - {part: container app, amount: "0", isCounted: true, because: "declares none: contributes 0"}
        used: "0"
        usageTerms:
        - {part: volume tiny, amount: "1", isCounted: true, because: an emptyDir on disk}
        checks:
        - {check: emptyDir, part: volume tiny, most: "1", used: "1", left: "0", isOver: false, toChange: ""}
      - pod: api
        isProtected: false
        budget: "0"
        budgetTerms:
        - {part: container app, amount: "0", isCounted: true, because: its limit}
        - {part: sidecar proxy, amount: "0", isCounted: true, because: its limit}
        used: "0"
        usageTerms:
        - {part: writable layer of app, amount: "4", isCounted: true, because: a writable layer}
        - {part: logs of app, amount: "2", isCounted: true, because: logs}
        checks:
        - {check: pod, part: the Pod, most: "0", used: "0", left: "0", isOver: false, toChange: ""}
  - question: localStorageReport
    given:
      first: {spec: {containers: [{name: app, resources: {limits: {ephemeral-storage: 1Ki}}}]}}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 4}, logs: {usedBytes: 2}}]}
      diskInfo: {hasDedicatedImageFs: true}
    concludes:
      localStorageReport:
      - pod: web
        isProtected: false
        budget: 1Ki
        budgetTerms:
        - {part: container app, amount: 1Ki, isCounted: true, because: its limit}
        used: "0"
        usageTerms:
        - {part: writable layer of app, amount: "4", isCounted: true, because: a writable layer}
        - {part: logs of app, amount: "2", isCounted: true, because: logs}
        checks:
        - {check: pod, part: the Pod, most: 1Ki, used: "0", left: 1Ki, isOver: false, toChange: ""}
        - {check: container, part: container app, most: 1Ki, used: "2", left: "1022", isOver: false, toChange: ""}
  - about: what to change is rounded up, to Mi or to Ki; beyond 1Ei it is exact
    question: localStorageReport
    given:
      first: {spec: {containers: [{name: app}], volumes: [{name: a, emptyDir: {sizeLimit: 2Mi}}, {name: b, emptyDir: {sizeLimit: 1}}, {name: c, emptyDir: {sizeLimit: 1Ei}}]}}
      statistics:
        ephemeral-storage: {usedBytes: 0}
        volume: [{name: a, usedBytes: 2097153}, {name: b, usedBytes: 1048578}, {name: c, usedBytes: 1152921504606846977}]
    concludes:
      localStorageReport:
      - pod: web
        isProtected: false
        budgetTerms:
        - {part: container app, amount: "0", isCounted: true, because: "declares none: contributes 0"}
        used: "0"
        usageTerms:
        - {part: volume a, amount: "2097153", isCounted: true, because: an emptyDir on disk}
        - {part: volume b, amount: "1048578", isCounted: true, because: an emptyDir on disk}
        - {part: volume c, amount: "1152921504606846977", isCounted: true, because: an emptyDir on disk}
        checks:
        - {check: emptyDir, part: volume a, most: 2Mi, used: "2097153", left: "-1", isOver: true, toChange: "1Ki less in use, or a limit of at least 3Mi"}
        - {check: emptyDir, part: volume b, most: "1", used: "1048578", left: "-1048577", isOver: true, toChange: "2Mi less in use, or a limit of at least 2Mi"}
        - {check: emptyDir, part: volume c, most: 1Ei, used: "1152921504606846977", left: "-1", isOver: true,
           toChange: "1Ki less in use, or a limit of at least 1152921504606846977"}
  - about: logs that are half of the usage get the bound of their rotation
    question: localStorageReport
    given:
      first: {spec: {containers: [{name: app, resources: {limits: {ephemeral-storage: 1Mi}}}]}}
      statistics: {ephemeral-storage: {usedBytes: 2097153}, containers: [{name: app, logs: {usedBytes: 1048576}, rootfs: {usedBytes: 1048576}}]}
    concludes:
      localStorageReport:
      - pod: web
        isProtected: false
        budget: 1Mi
        budgetTerms: [{part: container app, amount: 1Mi, isCounted: true, because: its limit}]
        used: '2097153'
        usageTerms:
        - {part: writable layer of app, amount: 1Mi, isCounted: true, because: a writable layer}
        - {part: logs of app, amount: 1Mi, isCounted: true, because: logs}
        checks:
        - {check: pod, part: the Pod, most: 1Mi, used: '2097153', left: '-1048577', isOver: true, toChange: '2Mi less in use, or a limit of at least 3Mi'}
        - check: container
          part: container app
          most: 1Mi
          used: 2Mi
          left: -1Mi
          isOver: true
          toChange: a limit of at least 51Mi, because logs grow to 50Mi until they rotate, or a smaller containerLogMaxSize in the kubelet
  - about: the kubelet's own settings count, and logs beyond them do not shrink the limit
    question: localStorageReport
    given:
      settings: {containerLogMaxSize: 1Mi, containerLogMaxFiles: 2}
      first: {spec: {containers: [{name: app, resources: {limits: {ephemeral-storage: 1Mi}}}, {name: log, resources: {limits: {ephemeral-storage: 1Mi}}}]}}
      statistics: {ephemeral-storage: {usedBytes: 4194304}, containers: [{name: app, logs: {usedBytes: 3145728}}, {name: log, logs: {usedBytes: 1048576}}]}
    concludes:
      localStorageReport:
      - pod: web
        isProtected: false
        budget: 2Mi
        budgetTerms:
        - {part: container app, amount: 1Mi, isCounted: true, because: its limit}
        - {part: container log, amount: 1Mi, isCounted: true, because: its limit}
        used: 4Mi
        usageTerms:
        - {part: logs of app, amount: 3Mi, isCounted: true, because: logs}
        - {part: logs of log, amount: 1Mi, isCounted: true, because: logs}
        checks:
        - check: pod
          part: the Pod
          most: 2Mi
          used: 4Mi
          left: -2Mi
          isOver: true
          toChange: a limit of at least 5Mi, because logs grow to 2Mi until they rotate, or a smaller containerLogMaxSize in the kubelet
        - check: container
          part: container app
          most: 1Mi
          used: 3Mi
          left: -2Mi
          isOver: true
          toChange: a limit of at least 3Mi, because logs grow to 2Mi until they rotate, or a smaller containerLogMaxSize in the kubelet
        - {check: container, part: container log, most: 1Mi, used: 1Mi, left: '0', isOver: false, toChange: ''}

internal: true
define:
  budgetTerms:
    about: What the limits of the containers and the overhead add to the limit of the Pod.
    given: {pod: Pod}
    is: >-
      (list of budgetTerm(message "container {container.name}", container.limits["ephemeral-storage"], "its limit")
      for container in pod.containers)
      + (list of (if container.sidecar
      then budgetTerm(message "sidecar {container.name}", container.limits["ephemeral-storage"], "its limit")
      else budgetTerm(message "init container {container.name}", container.limits["ephemeral-storage"],
      "starts before the others: counts where that is more than what runs together"))
      for container in pod.initContainers)
      + (if (pod.overhead["ephemeral-storage"] otherwise 0) != 0 and (pod.effectiveLimits["ephemeral-storage"] otherwise 0) != 0
      then [budgetTerm("overhead", pod.overhead["ephemeral-storage"], "added to a budget that is not zero")] else [])
  budgetTerm:
    about: The limit of one container, or the overhead.
    given: {name: text, declared: optional quantity, because: text}
    is: >-
      StorageTerm(part: name, amount: declared otherwise 0, isCounted: true,
      because: if declared is present then because else "declares none: contributes 0")
  usageTerms:
    about: The measured parts of a Pod's usage, and whether each counts.
    given: {pod: Pod}
    is: >-
      (list of StorageTerm(part: message "writable layer of {entry.name}", amount: binaryQuantity(entry.rootfsBytes),
      isCounted: true, because: "a writable layer")
      for entry in containersOf(pod.statistics) where entry.measuredRootfs is present)
      + (list of StorageTerm(part: message "logs of {entry.name}", amount: binaryQuantity(entry.logsBytes),
      isCounted: true, because: "logs")
      for entry in containersOf(pod.statistics) where entry.measuredLogs is present)
      + (list of StorageTerm(part: message "volume {entry.name}", amount: binaryQuantity(entry.usedBytes otherwise 0),
      isCounted: isDisk(pod, entry.name), because: whatIs(pod, entry.name))
      for entry in measured(pod.statistics))
  isDisk:
    about: Whether a volume counts as local storage.
    given: {pod: Pod, name: text}
    is: 'whatIs(pod, name) in ["an emptyDir on disk", "files of a ConfigMap", "a repository"]'
  whatIs:
    about: The type of a volume, as far as local storage is concerned.
    given: {pod: Pod, name: text}
    is: >-
      if any volume in pod.volumes where volume.name = name and volume.emptyDir is present and volume.emptyDir.medium = ""
      then "an emptyDir on disk"
      else if any volume in pod.volumes where volume.name = name and volume.emptyDir is present then "in memory"
      else if any volume in pod.volumes where volume.name = name and volume.configMap is present then "files of a ConfigMap"
      else if any volume in pod.volumes where volume.name = name and volume.gitRepo is present then "a repository"
      else if any volume in pod.volumes where volume.name = name and volume.hostPath is present
      then "the folder of the node is not the Pod's"
      else "not local storage"
  storageLimits:
    about: All limits, in the order of the checks.
    given: {pod: Pod}
    is: >-
      (list of storageLimit("emptyDir", message "volume {volume.name}", volume.volumeLimit, binaryQuantity(volumeUsage(pod.statistics, volume)))
      for volume in pod.volumes where volume.volumeLimit is present and volumeUsage(pod.statistics, volume) is present)
      + (if pod.storageBudget is present
      then [forLogs(storageLimit("pod", "the Pod", pod.storageBudget, binaryQuantity(storageOf(pod.statistics))), containersOf(pod.statistics))] else [])
      + (list of forLogs(storageLimit("container", message "container {entry.name}", containerLimit(pod, entry.name), ownUsage(entry)), [entry])
      for entry in containersOf(pod.statistics) where containerLimit(pod, entry.name) is present)
  ownUsage:
    about: The usage that counts against the container's own limit.
    given: {entry: ContainerStats}
    is: binaryQuantity(entry.logsBytes) + binaryQuantity(entry.countedLayer)
  storageLimit:
    about: A limit with the space that is left.
    given: {check: text, name: text, most: quantity, used: quantity}
    is: >-
      if exceeds(amount(used), most)
      then StorageLimit(check: check, part: name, most: most, used: used, left: most - used, isOver: true,
      toChange: message "{roundedUp(used - most)} less in use, or a limit of at least {roundedUp(used)}")
      else StorageLimit(check: check, part: name, most: most, used: used, left: most - used, isOver: false, toChange: "")
  forLogs:
    about: A limit that is exceeded mostly by logs needs room for all files that their rotation keeps.
    given: {limit: StorageLimit, entries: list of ContainerStats}
    is: >-
      if limit.isOver and logsOf(entries) * 2 >= limit.used
      then StorageLimit(check: limit.check, part: limit.part, most: limit.most, used: limit.used, left: limit.left, isOver: limit.isOver,
      toChange: message "a limit of at least {roundedUp(limit.used + growthOf(entries))}, because logs grow to {mostLogs} until they rotate, or a
      smaller containerLogMaxSize in the kubelet")
      else limit
  logsOf:
    about: The size of the logs of containers.
    given: {entries: list of ContainerStats}
    is: sum of binaryQuantity(entry.logsBytes) for entry in entries
  growthOf:
    about: How much they can still grow.
    given: {entries: list of ContainerStats}
    is: sum of mostLogs - smaller(mostLogs, binaryQuantity(entry.logsBytes)) for entry in entries
  mostLogs:
    about: The bound of the logs of one container.
    is: (quantity(kubeletConfig.logSize otherwise "") otherwise 10Mi) * (kubeletConfig.logFiles otherwise 5)
  roundedUp:
    about: Bytes, rounded up to whole Mi, or to whole Ki below 1Mi.
    given: {size: quantity}
    is: if size > 1Mi then inWhole(size, 1Mi) else inWhole(size, 1Ki)
  inWhole:
    about: Bytes, rounded up to a multiple of a unit. An amount too large for that stays as it is.
    given: {size: quantity, unit: quantity}
    is: if size > 1Ei then size else binaryQuantity(roundUp(amount(size) / amount(unit) otherwise 0) * value(unit))
