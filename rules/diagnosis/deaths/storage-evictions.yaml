# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: storage-evictions
version: 0.6.0
about: Why one of the three checks of local storage evicted a Pod, and what prevents it. Their messages name no usage.
let:
  # The kubelet puts names and limits in quotes. After a split at the quotes, they are the parts 1 and 3.
  firstQuoted: item(split(death.words, "\""), 1) otherwise ""
  secondQuoted: item(split(death.words, "\""), 3) otherwise ""

rules:
- name: size of a volume
  about: 'The message is: Usage of EmptyDir volume "data" exceeds the limit "5Mi".'
  source: eviction.emptyDirLimitEviction
  let:
    name: firstQuoted
    limit: secondQuoted
    size: orZero(quantity(limit))
    volumes: list of volume for volume in death.pod.volumes where volume.name = name  # one, or none if the spec is not known
    isInMemory: any volume in volumes where volume.isInMemory
    writerNames: >-
      list of container.name for container in death.pod.containers where (any volume in volumes where isAmong(container, volume.writers))
    writersText: join(writerNames, " or ")
    whoWrote: if writersText is empty then "The Pod" else "Container " + writersText
    orPersistentVolume: if isInMemory then "" else "use a persistent volume instead, "

    # A volume on the disk also counts against the budget of the Pod, so the limit of one container has to grow with it.
    isInBudget: death.budget is present and not isInMemory
    limited: first container in death.pod.containers where container.limits["ephemeral-storage"] is present
    budgetStep: >-
      if isInBudget
      then [message "The volume also counts against the Pod's storage budget of {orZero(death.budget)}, which has to grow by as much."]
      else []
    higherBudget: >-
      if isInBudget and limited is present
      then limitWithRequest("trial", limited, "ephemeral-storage", orZero(limited.limits["ephemeral-storage"]) + size)
      else []
  when: startsWith(death.words, "Usage of EmptyDir volume")
  first:
  # The kernel rounds the size of a tmpfs up to whole pages, of up to 64Ki.
  - when: isInMemory and not isMultipleOf(size, 64Ki)
    conclude:
      causeOfDeath: '"memory-volume-size"'
      explanation: >-
        [message "Volume {name}, an emptyDir in memory, was full. The kernel rounds its size up to whole pages, so it held slightly
        more than its sizeLimit of {limit}, and the kubelet evicted the Pod."]
      fixSteps: >-
        ["give the sizeLimit in whole Mi. A full volume then only fails writes; if the files need more space, raise it further."]
      proposals: list of proposeSize("need", volume, binaryQuantity(roundedUp(value(size), 1Mi))) for volume in volumes
  - conclude:
      causeOfDeath: '"volume-size"'
      explanation: >-
        [whoWrote + message " wrote more to emptyDir {name} than its sizeLimit of {limit}. The kubelet does not report how much."]
      fixSteps: '["write less there, " + orPersistentVolume + "or try twice the size."] + budgetStep + requestSteps(higherBudget)'
      proposals: (list of proposeSize("trial", volume, size * 2) for volume in volumes) + higherBudget
      probes: diskProbes(volumes)
  examples:
  - about: a container that mounts it read-only is not blamed, but can measure it
    given:
      message: 'Usage of EmptyDir volume "data" exceeds the limit "5Mi". '
      app: {volumeMounts: [{name: data, mountPath: /data}]}
      second: {volumeMounts: [{name: data, mountPath: /d, readOnly: true}]}
      volumes: [{name: other, emptyDir: {}}, {name: data, emptyDir: {sizeLimit: 5Mi}}]
      template: {volumes: [{name: other, emptyDir: {sizeLimit: 9Mi}}, {name: data, emptyDir: {sizeLimit: 5Mi}}]}
    concludes:
      causeOfDeath: volume-size
      explanation: [Container app wrote more to emptyDir data than its sizeLimit of 5Mi. The kubelet does not report how much.]
      fixSteps: ['write less there, use a persistent volume instead, or try twice the size.']
      proposals:
      - purpose: trial
        holder: volume data
        field: sizeLimit
        at: 'template.spec.volumes[1].emptyDir.sizeLimit'
        old: 5Mi
        current: 5Mi
        new: 10Mi
      probes: [{container: app, command: [du, -sh, /data]}, {container: second, command: [du, -sh, /d]}]
  - about: another check
    given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". '}
    silent: true

- name: budget of the Pod
  about: 'The message is: Pod ephemeral local storage usage exceeds the total limit of containers 6Mi.'
  source: eviction.podEphemeralStorageLimitEviction
  let:
    budget: orZero(figure("limit of containers "))
    limited: list of container for container in death.pod.containers where container.limits["ephemeral-storage"] is present
    unlimited: list of container for container in running where container.limits["ephemeral-storage"] is absent

    # How much to add: what the manifest asks for if that is above the budget, otherwise an amount to try.
    volumeSizes: sum of volume.sizeOrZero for volume in diskVolumes
    requested: sum of orZero(container.requests["ephemeral-storage"]) for container in unlimited
    inManifest: larger(volumeSizes, requested)
    needed: if inManifest > budget then inManifest else absent
    increase: needed otherwise larger(budget, logBound * size(running))
    purpose: if needed is absent then "trial" else "need"
    # A new limit exceeds the old budget. Otherwise the check of that container would evict the Pod at the same usage.
    newLimit: needed otherwise (budget + increase)

    # Where to add it: a container that asks for storage, else one with a volume, else the first.
    withRequest: list of container for container in unlimited where container.requests["ephemeral-storage"] is present
    withVolume: list of container for container in running where any volume in diskVolumes where isAmong(container, volume.writers)
    target: item(withRequest + withVolume + running, 0)
    higherBudget: >-
      if target is absent then []
      else limitWithRequest(purpose, target, "ephemeral-storage", (target.limits["ephemeral-storage"] + increase) otherwise newLimit)
    step: >-
      if needed is present then "raise the budget by what the manifest says its volumes and containers need."
      else "write less, move large files to a persistent volume, or try a larger budget: the kubelet does not report how much
      the Pod used." + remarkOnLogs(budget, size(running))

    limitTexts: list of container.name + " " + stated(container, "limits", "ephemeral-storage") for container in limited
    andLimits: >-
      if limited is empty then "." else ": " + join(limitTexts, ", ") + "."
    andVolumes: if diskVolumes is empty then "." else ", and " + named(diskVolumes) + "."
    unlimitedNames: list of container.name for container in unlimited
    unlimitedNote: >-
      if unlimited is empty then ""
      else " Containers without a limit use it, but add nothing to it: " + join(unlimitedNames, ", ") + "."
  when: startsWith(death.words, "Pod ephemeral local storage usage")
  conclude:
    causeOfDeath: '"storage-budget"'
    explanation: >-
      [message "The Pod used more than its storage budget of {budget}, which comes from the ephemeral-storage limits of its containers"
      + andLimits,
      "It covers all logs and writable layers" + andVolumes + unlimitedNote]
    fixSteps: '[step] + requestSteps(higherBudget)'
    proposals: higherBudget
    probes: diskProbes(if needed is absent then diskVolumes else [])
  examples:
  - about: the volume is larger than the budget
    given:
      message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. '
      app: {resources: {limits: {ephemeral-storage: 6Mi}}, volumeMounts: [{name: data, mountPath: /data}]}
      second: {resources: {requests: {ephemeral-storage: 14Mi}}}
      volumes: [{name: data, emptyDir: {sizeLimit: 20Mi}}]
    concludes:
      causeOfDeath: storage-budget
      explanation:
      - >-
        The Pod used more than its storage budget of 6Mi, which comes from the ephemeral-storage limits of its containers: app 6Mi (set in
        its spec).
      - >-
        It covers all logs and writable layers, and emptyDir data (sizeLimit 20Mi). Containers without a limit use it, but add nothing to
        it: second.
      fixSteps: [raise the budget by what the manifest says its volumes and containers need.]
      proposals: [{purpose: need, holder: container second, field: limits.ephemeral-storage, at: '', new: 20Mi}]
      probes: []
  - about: another check
    given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". '}
    silent: true

- name: limit of a container
  about: 'The message is: Container app exceeded its local ephemeral storage limit "5Mi".'
  source: eviction.containerEphemeralStorageLimitEviction
  let:
    name: item(split(death.words, " "), 1) otherwise ""
    limitText: firstQuoted
    limit: orZero(quantity(limitText))
    found: list of container for container in death.pod.containers where container.name = name  # one, or none if the spec is not known
    limitOrigin: >-
      join(list of " (" + origin(container, "limits", "ephemeral-storage") + ")"
      for container in found where container.limits["ephemeral-storage"] is present, "")
    changes: >-
      list of change for container in found
      for change in limitWithRequest("trial", container, "ephemeral-storage", limit + larger(limit, logBound))
  when: matches(death.words, "Container [^ ]+ exceeded its local ephemeral storage limit.*")
  conclude:
    causeOfDeath: '"container-storage"'
    explanation: >-
      [message "The logs and the writable layer of container {name} grew beyond its ephemeral-storage limit of {limitText}{limitOrigin}.
      Volumes do not count for this check, and the kubelet does not report how much it was."]
    fixSteps: >-
      ["log less, write files such as those in /tmp to a persistent volume, or try a higher limit."
      + remarkOnLogs(limit, 1)] + requestSteps(changes)
    proposals: changes
  examples:
  - about: the new limit leaves room for the logs
    given:
      message: 'Container app exceeded its local ephemeral storage limit "5Mi". '
      resources: {limits: {ephemeral-storage: 5Mi}}
      second: {}
      death.defaults: [app/limits/ephemeral-storage]
      item: {default: {ephemeral-storage: 5Mi}, maxLimitRequestRatio: {ephemeral-storage: '2'}}
    concludes:
      causeOfDeath: container-storage
      explanation:
      - >-
        The logs and the writable layer of container app grew beyond its ephemeral-storage limit of 5Mi (the default of LimitRange
        bounds). Volumes do not count for this check, and the kubelet does not report how much it was.
      fixSteps:
      - >-
        log less, write files such as those in /tmp to a persistent volume, or try a higher limit. Logs grow to 50Mi for each
        container before rotation deletes any, by default (the kubelet's containerLogMaxSize and containerLogMaxFiles).
      proposals: [{purpose: trial, holder: container app, field: limits.ephemeral-storage, at: '', old: 5Mi, new: 55Mi}]
  - about: the template has no request, so it gets that of the Pod
    given:
      message: 'Container app exceeded its local ephemeral storage limit "5Mi". '
      resources: {limits: {ephemeral-storage: 5Mi}, requests: {ephemeral-storage: 1Mi}}
      template: {containers: [{name: app}]}
    concludes:
      proposals:
      - {purpose: trial, holder: container app, field: limits.ephemeral-storage, old: 5Mi, new: 55Mi,
         at: 'template.spec.containers[0].resources.limits[ephemeral-storage]'}
      - {purpose: trial, holder: container app, field: requests.ephemeral-storage, old: 1Mi, new: 1Mi,
         at: 'template.spec.containers[0].resources.requests[ephemeral-storage]'}
  - about: another check
    given: {message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. '}
    silent: true

internal: true
define:
  logBound:
    about: How large the logs of one container can grow before the kubelet deletes the oldest file.
    is: (death.logSize otherwise 10Mi) * (death.logFiles otherwise 5)
  remarkOnLogs:
    about: A sentence on how large logs can grow. Empty if the logs of the containers take less than a quarter of their limit.
    given: {limit: quantity, containerCount: int64}
    let:
      byDefault: if death.logSize is present then "" else ", by default"
    is: >-
      if logBound * containerCount * 4 < limit then ""
      else message " Logs grow to {logBound} for each container before rotation deletes any" + byDefault
      + " (the kubelet's containerLogMaxSize and containerLogMaxFiles)."
