# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: kill-causes
version: 0.2.1
about: >-
  Why a container was killed. Its status is the same for its own limit, the limit of its Pod and a node without memory, and names
  no usage. oom-kills.yaml explains each cause, and gives the next step.

rules:
- name: killed
  source: oom.realWatcher, kuberuntime.generateLinuxContainerResources, emptydir.calculateEmptyDirMemorySize
  let:
    hadSystemOOM: >-
      any event in death.nodeEvents where event.reason = "SystemOOM"
      and (isNear(event.firstSeen, death.at, 30) or isNear(event.lastSeen, death.at, 30))
    # The runtime's other words also have other causes, so they count only with a limit that nothing can start with.
    isOutOfMemory: >-
      death.reason = "OOMKilled" or runtimeRanOut(death.words)
      or (isStartFailure(death.reason) and isTinyLimit)
    limitsFitIntoPod: >-
      (every other in running where enforced(other.limits["memory"]) is present)
      and (sum of orZero(other.limits["memory"]) for other in running) <= orZero(sharedLimit)
    isResizedSince: time(death.at) is present and time(resizedAt) is present and time(death.at) < time(resizedAt)
    sizeOfMemoryVolumes: sum of volume.sizeOrZero for volume in memoryVolumes
  when: killed is present
  first:
  # "Restarted" means that the kubelet stopped the container, so the kernel did not kill it.
  - when: hadSystemOOM and death.reason != "Restarted"
    conclude: {killCause: node}
  - when: not isOutOfMemory
    conclude: {killCause: 'if death.probeWords is empty then "unknown" else "probe"'}
  - when: isResizedSince and limitInEffect is present
    conclude: {killCause: resized}
  - when: sharedLimit is present and not isBeyondNode(sharedLimit) and (limitInEffect is absent or not limitsFitIntoPod)
    conclude: {killCause: podLimit}
  - when: limitInEffect is absent or isBeyondNode(limitInEffect)
    conclude: {killCause: node}
  - when: sizeOfMemoryVolumes >= limitInEffect
    conclude: {killCause: volume}
  - conclude: {killCause: limit}
  examples:
  - about: events of another time or kind say nothing, and OOMKilled outweighs a probe
    given:
      death: {reason: OOMKilled, container: app, time: '2027-01-01T00:01:00Z', probe: Liveness probe failed}
      resources: {limits: {memory: 64Mi}}
      second: {}
      death.nodeEvents:
      - {firstTimestamp: '2027-01-01T00:01:31Z', lastTimestamp: '2027-01-01T00:01:31Z', reason: SystemOOM}
      - {firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:01:00Z', reason: Rebooted}
    concludes: {killCause: limit}
  - about: a sandbox without limits
    given: {death: {reason: FailedCreatePodSandBox, message: container init was OOM-killed}, app: {}}
    silent: true

internal: true
define:
  killed:
    about: >-
      The container that was or may have been killed; absent for an eviction. A sandbox is bound by the limits of all containers, so
      the first of them stands for it.
    is: >-
      first container in death.pod.containers where container.name = death.containerName
      or (death.reason = "FailedCreatePodSandBox" and (container.limits["memory"] is present or sharedLimit is present))
  sharedLimit:
    about: The memory limit of the whole Pod.
    is: enforced(death.pod.limits["memory"])
  lastStatus:
    about: The status of the killed container.
    is: first status in death.pod.appStatuses + death.pod.initStatuses where status.name = death.containerName
  limitInEffect:
    about: The memory limit that the kernel enforces on the killed container. During a resize, that is not the one in the spec.
    is: enforced(lastStatus.limits["memory"] otherwise killed.limits["memory"])
  enforced:
    about: A memory limit. Absent for 0, which means none.
    given: {limit: optional quantity}
    is: if orZero(limit) = 0 then absent else limit
  isTinyLimit:
    about: Whether the limit in effect is too low for any container to start.
    is: limitInEffect is present and limitInEffect < 6Mi
  isBeyondNode:
    about: Whether the node is full before a memory limit is reached.
    given: {limit: quantity}
    is: death.host.capacity["memory"] is present and limit >= death.host.capacity["memory"]
  memoryVolumes:
    about: The emptyDirs in memory that the killed container can write to.
    is: >-
      list of volume for volume in death.pod.volumes
      where volume.isInMemory and (any writer in volume.writers where writer.name = death.containerName)
