# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: kill-causes
version: 0.1.0
about: >-
  Why a container was killed. Its status is the same for its own limit, the limit of its Pod and a node without memory, and names
  no usage. oom-kills has the words for each cause.

rules:
- name: killed
  source: oom.realWatcher, kuberuntime.generateLinuxContainerResources, emptydir.calculateEmptyDirMemorySize
  let:
    isNodeOut: >-
      any event in death.nodeEvents where event.reason = "SystemOOM"
      and (isNear(event.firstSeen, death.at, 30) or isNear(event.lastSeen, death.at, 30))
    # The runtime's other words also have other causes, so they count only with a limit that nothing can start with.
    isOutOfMemory: >-
      death.reason = "OOMKilled" or runtimeRanOut(death.words)
      or (isStartFailure(death.reason) and limitInEffect is present and limitInEffect < 6Mi)
    hasOwnRoom: >-
      (every other in running where enforced(other.limits["memory"]) is present)
      and (sum of orZero(other.limits["memory"]) for other in running) <= orZero(sharedLimit)
  when: killed is present
  first:
  - when: isNodeOut and death.reason != "Restarted"
    conclude: {killCause: node}
  - when: not isOutOfMemory
    conclude: {killCause: 'if death.probeWords is empty then "unknown" else "probe"'}
  - when: time(death.at) is present and time(resizedAt) is present and time(death.at) < time(resizedAt) and limitInEffect is present
    conclude: {killCause: resized}
  - when: sharedLimit is present and (limitInEffect is absent or not hasOwnRoom)
    conclude: {killCause: podLimit}
  - when: limitInEffect is absent
    conclude: {killCause: node}
  - when: (sum of volume.sizeOrZero for volume in memoryVolumes) >= limitInEffect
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
  - about: the first event of a series is near
    given:
      death: {reason: OOMKilled, container: app, time: '2027-01-01T00:01:00Z'}
      resources: {limits: {memory: 1Gi}}
      death.nodeEvents: [{firstTimestamp: '2027-01-01T00:01:30Z', lastTimestamp: '2027-01-01T00:05:00Z', reason: SystemOOM}]
    concludes: {killCause: node}
  - about: the last one is, and a node without memory also makes probes fail
    given:
      death: {container: app, reason: Error, time: '2027-01-01T00:05:30Z', probe: Liveness probe failed}
      app: {}
      death.nodeEvents: [{firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:05:00Z', reason: SystemOOM}]
    concludes: {killCause: node}
  - about: the kernel did not kill a container that the kubelet stopped
    given:
      death: {container: app, reason: Restarted, time: '2027-01-01T00:01:00Z', probe: Liveness probe failed}
      app: {}
      death.nodeEvents: [{firstTimestamp: '2027-01-01T00:01:00Z', reason: SystemOOM}]
    concludes: {killCause: probe}
  - {about: without any limit only the node can run out, given: {death: {reason: OOMKilled, container: app}, app: {}}, concludes: {killCause: node}}
  - about: exit code 137 alone proves nothing, also before a resize
    given:
      death: {container: app, reason: Error, time: '2027-01-01T00:01:00Z'}
      resources: {limits: {memory: 64Mi}}
      metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:01Z'}]}
    concludes: {killCause: unknown}
  - about: the limit of an init container binds the sandbox
    given:
      death: {reason: FailedCreatePodSandBox, message: container init was OOM-killed}
      app: {}
      spec: {initContainers: [{name: setup, resources: {limits: {memory: 1Mi}}}]}
    concludes: {killCause: limit}
  - about: so does that of the Pod
    given: {death: {reason: FailedCreatePodSandBox, message: container init was OOM-killed}, app: {}, spec: {resources: {limits: {memory: 1Mi}}}}
    concludes: {killCause: podLimit}
  - {about: a sandbox without limits, given: {death: {reason: FailedCreatePodSandBox, message: container init was OOM-killed}, app: {}}, silent: true}
  - about: a kill before a resize says nothing about the present limits
    given:
      death: {reason: OOMKilled, container: app, time: '2027-01-01T00:01:00Z'}
      resources: {limits: {memory: 700Mi}}
      second: {}
      spec: {resources: {limits: {memory: 1Gi}}}
      metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:01Z'}]}
    concludes: {killCause: resized}
  - about: a resize of something else
    given: {death: {reason: OOMKilled, container: app, time: '2027-01-01T00:01:00Z'}, app: {}, metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:01Z'}]}}
    concludes: {killCause: node}
  - about: a kill at the time of the resize, and a later write that is none
    given:
      death: {reason: OOMKilled, container: app, time: '2027-01-01T00:01:00Z'}
      resources: {limits: {memory: 700Mi}}
      metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:00Z'}, {subresource: status, time: '2027-01-01T00:09:00Z'}]}
    concludes: {killCause: limit}
  - about: a neighbour without a limit can fill the Pod
    given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: 70Mi}}, second: {resources: {requests: {memory: 1Mi}}}, spec: {resources: {limits: {memory: 80Mi}}}}
    concludes: {killCause: podLimit}
  - about: so can limits that add up to more
    given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: 70Mi}}, second: {resources: {limits: {memory: 11Mi}}}, spec: {resources: {limits: {memory: 80Mi}}}}
    concludes: {killCause: podLimit}
  - about: limits that fit into that of the Pod
    given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: 70Mi}}, second: {resources: {limits: {memory: 10Mi}}}, spec: {resources: {limits: {memory: 80Mi}}}}
    concludes: {killCause: limit}
  - about: a volume in memory can fill the limit
    given:
      death: {reason: OOMKilled, container: app}
      app: {resources: {limits: {memory: 32Mi}}, volumeMounts: [{name: ram, mountPath: /ram}]}
      volumes: [{name: ram, emptyDir: {sizeLimit: 32Mi, medium: Memory}}]
    concludes: {killCause: volume}
  - about: a smaller one cannot, nor one on disk or of another container
    given:
      death: {reason: OOMKilled, container: app}
      app: {resources: {limits: {memory: 32Mi}}, volumeMounts: [{name: ram, mountPath: /ram}, {name: disk, mountPath: /disk}]}
      volumes: [{name: ram, emptyDir: {sizeLimit: 31Mi, medium: Memory}}, {name: disk, emptyDir: {sizeLimit: 1Gi}}, {name: other, emptyDir: {sizeLimit: 1Gi, medium: Memory}}]
    concludes: {killCause: limit}
  - {about: nothing starts with this limit, given: {death: {reason: FailedCreatePodSandBox}, resources: {limits: {memory: '6291455'}}}, concludes: {killCause: limit}}
  - {about: the runtime can start with this one, given: {death: {reason: StartError, container: app}, resources: {limits: {memory: 6Mi}}}, concludes: {killCause: unknown}}
  - {about: or without one, given: {death: {reason: StartError, container: app}, app: {}}, concludes: {killCause: unknown}}
  - {about: this container has started, given: {death: {reason: Error, container: app}, resources: {limits: {memory: 1Mi}}}, concludes: {killCause: unknown}}
  - {about: a limit of 0 is none, given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: '0'}}, spec: {resources: {limits: {memory: '0'}}}}, concludes: {killCause: node}}
  - {about: an eviction, given: {resources: {limits: {memory: 32Mi}}}, silent: true}
  - {about: a preemption, given: {death: {reason: Preempting}, resources: {limits: {memory: 32Mi}}}, silent: true}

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
    about: The memory limit that the kernel enforces on it. During a resize, that is not the one in the spec.
    is: enforced(lastStatus.limits["memory"] otherwise killed.limits["memory"])
  enforced:
    about: A memory limit. Absent for 0, which means none.
    given: {limit: optional quantity}
    is: if orZero(limit) = 0 then absent else limit
  memoryVolumes:
    about: The emptyDirs in memory that it can write to.
    is: list of volume for volume in death.pod.volumes where volume.isInMemory and (any writer in volume.writers where writer.name = death.containerName)
