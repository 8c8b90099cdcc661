# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: local-storage-report
version: 0.9.2
about: >-
  A report on the local storage of each running Pod: what its limit and its usage consist of, how much space is left, and what to
  change. It explains the checks of local-storage.yaml, and evicts nothing itself.

rules:
- name: local storage of a Pod
  source: eviction.localStorageEviction
  for each: {pod: activePods where pod.statistics is present}
  when: kubeletConfig.isolation otherwise true
  conclude:
    localStorageReport: >-
      StorageReport(pod: pod.nameOnNode, isProtected: pod.isProtected, budget: pod.storageBudget, budgetTerms: pod.budgetTerms,
      used: pod.storageInUse, usageTerms: usageTerms(pod), checks: storageLimits(pod))
  keep: each
  examples:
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
        - check: pod
          part: the Pod
          most: 6Gi
          used: 8Gi
          left: -2Gi
          isOver: true
          toChange: "a limit of at least 8Gi, or it must use 2Gi less"
        - {check: container, part: container bar, most: 6Gi, used: 1Gi, left: 5Gi, isOver: false, toChange: ""}

internal: true
define:
  budgetTerms:
    about: The parts of the limit of the Pod. Those of a replaced definition are not known, so it is a single part.
    given: {pod: Pod}
    is: >-
      if pod.budgetChange is absent then pod.limitTerms
      else if pod.storageBudget is absent then []
      else [budgetTerm("the Pod", pod.storageBudget, pod.budgetChange)]
  budgetChange:
    about: How a folder has changed the limit of the Pod. Absent if none has.
    given: {pod: Pod}
    is: >-
      if "storage-budget" in changedRuleSets then "the rule set storage-budget is changed"
      else replacedIn(pod.storageBudget)
  limitTerms:
    about: What the limits of the containers and the overhead add to the limit of the Pod.
    given: {pod: Pod}
    let:
      ofContainers: >-
        list of budgetTerm(message "container {container.name}", container.limits["ephemeral-storage"], "its limit")
        for container in pod.containers
      whenInitCounts: '"starts before the others: counts where that is more than what runs together"'
      ofInitContainers: >-
        list of (if container.sidecar
        then budgetTerm(message "sidecar {container.name}", container.limits["ephemeral-storage"], "its limit")
        else budgetTerm(message "init container {container.name}", container.limits["ephemeral-storage"], whenInitCounts))
        for container in pod.initContainers
      overhead: pod.overhead["ephemeral-storage"]
      addsOverhead: (overhead otherwise 0) != 0 and (pod.effectiveLimits["ephemeral-storage"] otherwise 0) != 0
      ofOverhead: if addsOverhead then [budgetTerm("overhead", overhead, "added to a budget that is not zero")] else []
    is: ofContainers + ofInitContainers + ofOverhead
  budgetTerm:
    about: The limit of one container, or the overhead.
    given: {name: text, declared: optional quantity, because: text}
    is: >-
      StorageTerm(part: name, amount: declared otherwise 0, isCounted: true,
      because: if declared is present then because else "declares none: contributes 0")
  usageTerms:
    about: The measured parts of a Pod's usage, and whether each counts.
    given: {pod: Pod}
    let:
      layers: >-
        list of StorageTerm(part: message "writable layer of {entry.name}", amount: binaryQuantity(entry.rootfsBytes),
        isCounted: true, because: "a writable layer")
        for entry in containersOf(pod.statistics) where entry.measuredRootfs is present
      logs: >-
        list of StorageTerm(part: message "logs of {entry.name}", amount: binaryQuantity(entry.logsBytes),
        isCounted: true, because: "logs")
        for entry in containersOf(pod.statistics) where entry.measuredLogs is present
      volumes: >-
        list of StorageTerm(part: message "volume {entry.name}", amount: binaryQuantity(entry.usedBytes otherwise 0),
        isCounted: isDisk(pod, entry.name), because: whatIs(pod, entry.name))
        for entry in measured(pod.statistics)
    is: layers + logs + volumes
  isDisk:
    about: Whether a volume counts as local storage.
    given: {pod: Pod, name: text}
    is: any volume in pod.countedVolumes where volume.name = name and volume.hostPath is absent
  whatIs:
    about: The type of a volume, as far as local storage is concerned.
    given: {pod: Pod, name: text}
    let:
      isOnDisk: any volume in pod.volumes where volume.name = name and volume.emptyDir is present and volume.emptyDir.medium = ""
      isEmptyDir: any volume in pod.volumes where volume.name = name and volume.emptyDir is present
      isConfigMap: any volume in pod.volumes where volume.name = name and volume.configMap is present
      isGitRepo: any volume in pod.volumes where volume.name = name and volume.gitRepo is present
      isHostPath: any volume in pod.volumes where volume.name = name and volume.hostPath is present
    is: >-
      if isOnDisk then "an emptyDir on disk"
      else if isEmptyDir then "in memory"
      else if isConfigMap then "files of a ConfigMap"
      else if isGitRepo then "a repository"
      else if isHostPath then "the folder of the node is not the Pod's"
      else "not local storage"
  storageLimits:
    about: All limits, in the order of the checks.
    given: {pod: Pod}
    let:
      ofVolumes: >-
        list of storageLimit("emptyDir", message "volume {volume.name}",
        volume.volumeLimit, binaryQuantity(volumeUsage(pod.statistics, volume)))
        for volume in pod.volumes where volume.volumeLimit is present and volumeUsage(pod.statistics, volume) is present
      ofPod: >-
        if pod.storageBudget is present
        then [forLogs(storageLimit("pod", "the Pod", pod.storageBudget, pod.storageInUse), containersOf(pod.statistics))]
        else []
      ofContainers: >-
        list of forLogs(storageLimit("container", message "container {entry.name}",
        containerLimit(pod, entry.name), ownUsage(entry)), [entry])
        for entry in containersOf(pod.statistics) where containerLimit(pod, entry.name) is present
    is: ofVolumes + ofPod + ofContainers
  ownUsage:
    about: The usage that counts against the container's own limit.
    given: {entry: ContainerStats}
    is: binaryQuantity(entry.logsBytes) + binaryQuantity(entry.countedLayer)
  storageLimit:
    about: A limit with the space that is left.
    given: {check: text, name: text, most: quantity, used: quantity}
    let:
      isExceeded: exceeds(amount(used), most)
      advice: message "a limit of at least {roundedUp(used)}, or it must use {roundedUp(used - most)} less"
    is: >-
      StorageLimit(check: check, part: name, most: most, used: used, left: most - used, isOver: isExceeded,
      toChange: if isExceeded then advice else "")
  forLogs:
    about: >-
      The same limit, with other advice if mostly logs exceed it: they need room for all files that their rotation keeps.
    given: {limit: StorageLimit, entries: list of ContainerStats}
    let:
      isMostlyLogs: logsOf(entries) * 2 >= limit.used
      enough: roundedUp(limit.used + growthOf(entries))
      advice: >-
        message "a limit of at least {enough}, because logs grow to {mostLogs} until they rotate,
        or a smaller containerLogMaxSize in the kubelet"
      withAdvice: >-
        StorageLimit(check: limit.check, part: limit.part, most: limit.most, used: limit.used, left: limit.left, isOver: limit.isOver,
        toChange: advice)
    is: if limit.isOver and isMostlyLogs then withAdvice else limit
  logsOf:
    about: The size of the logs of containers.
    given: {entries: list of ContainerStats}
    is: sum of binaryQuantity(entry.logsBytes) for entry in entries
  growthOf:
    about: How much the logs of containers can still grow.
    given: {entries: list of ContainerStats}
    is: sum of mostLogs - smaller(mostLogs, binaryQuantity(entry.logsBytes)) for entry in entries
  mostLogs:
    about: The most that the logs of one container can take, by containerLogMaxSize and containerLogMaxFiles.
    let:
      fileSize: quantity(kubeletConfig.logSize otherwise "") otherwise 10Mi
      fileCount: kubeletConfig.logFiles otherwise 5
    is: fileSize * fileCount
  roundedUp:
    about: Bytes, rounded up to whole Mi, or to whole Ki below 1Mi.
    given: {size: quantity}
    is: if size > 1Mi then inWhole(size, 1Mi) else inWhole(size, 1Ki)
  inWhole:
    about: Bytes, rounded up to a multiple of a unit. An amount too large for that stays as it is.
    given: {size: quantity, unit: quantity}
    let:
      units: roundUp(amount(size) / amount(unit) otherwise 0)
    is: if size > 1Ei then size else binaryQuantity(units * value(unit))
