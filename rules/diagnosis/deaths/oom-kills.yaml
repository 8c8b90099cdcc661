# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: oom-kills
version: 0.1.0
about: >-
  Why the kernel killed a container, and what prevents it. The status is the same for a container at its limit and for a node
  without memory, and it names no usage.

rules:
- name: killed
  source: oom.realWatcher, qos.GetContainerOOMScoreAdjust, kuberuntime.generateLinuxContainerResources, emptydir.calculateEmptyDirMemorySize
  for each: {container: death.pod.containers where container.name = killedName}
  let:
    isCertain: death.reason = "OOMKilled"
    status: first status in death.pod.appStatuses + death.pod.initStatuses where status.name = container.name
    killedAt: if (status.ended otherwise "") is empty then status.endedBefore otherwise "" else status.ended otherwise ""
    exitCode: status.exitCode otherwise status.exitCodeBefore
    specified: container.limits["memory"]
    limit: status.limits["memory"] otherwise specified
    shared: death.pod.limits["memory"]
    isNodeOut: >-
      any event in death.nodeEvents where event.reason = "SystemOOM"
      and (isNear(event.firstSeen, killedAt, 30) or isNear(event.lastSeen, killedAt, 30))
    failedProbe: >-
      first event in death.podEvents where matches(event.words, "(Liveness|Startup) probe .*") and endsWith(event.part, "{" + container.name + "}")
      and time(killedAt) is present and time(event.firstSeen) is present and time(event.firstSeen) <= time(killedAt)
      and (isNear(event.lastSeen, killedAt, 120) or (time(event.lastSeen) otherwise time(event.firstSeen)) > time(killedAt))
    volumes: list of volume for volume in death.pod.volumes where volume.isInMemory and isAmong(container, volume.writers)
    sizes: sum of volume.sizeOrZero for volume in volumes
    isBounded: every volume in volumes where volume.isSized
    itsLimit: >-
      if limit is absent then message "the memory limit of {orZero(shared)} that all containers of the Pod share"
      else if limit = orZero(specified) then "its memory limit of " + stated(container, "limits", "memory")
      else message "its memory limit of {limit} (the resize to {orZero(specified)} is not in effect)"
    opening: >-
      if isCertain then message "Container {container.name} reached {itsLimit}, and the kernel killed "
      + (if exitCode is present and exitCode = 0 then "one of its processes, although the main one ended well." else "it.")
      else message "Container {container.name} may have reached {itsLimit}. The status does not say OOMKilled"
      + (if exitCode is present and exitCode = 137 then ", so a failed liveness probe or another SIGKILL is possible too." else ", but the runtime failed as it does then.")
    context: >-
      (if limit is present and shared is present then [message "All containers also share the Pod's limit of {shared}."] else [])
      + (if volumes is empty then []
      else ["Its files in " + named(volumes) + " count as its memory, and stay there when it restarts."])
      + (if not isCertain then [] else if death.eventsError is empty then ["No recent event says that the node ran out of memory."]
      else ["Whether the node ran out of memory instead was not checked: " + death.eventsError])
    isGuaranteed: death.pod.class = "Guaranteed"
    keepsClass: if isGuaranteed then " Raise the request with it, so that the Pod stays Guaranteed." else ""
    peak: 'Probe(container: container.name, command: ["cat", "/sys/fs/cgroup/memory.peak"])'
    peaks: list of peak for other in running where other.name = container.name
  first:
  - when: isNodeOut or (isCertain and limit is absent and shared is absent)
    keep: first
    conclude:
      causeOfDeath: '"node-out-of-memory"'
      explanation: >-
        [if isNodeOut then message "{theNode} ran out of memory (event SystemOOM) when container {container.name} was killed."
        + (if limit is present then message " Raising its limit of {limit} does not help against that." else "")
        else message "{theNode} ran out of memory: container {container.name} was killed, and it has no memory limit.",
        "The kernel kills BestEffort Pods first, Guaranteed ones last, and in between what uses most beyond its request. "
        + (if container.requests["memory"] is absent then "This container requests no memory."
        else "This container requests " + stated(container, "requests", "memory") + ".")]
      nextSteps: >-
        if isGuaranteed then ["see what else fills the node. If it is outside Pods, reserve it with the kubelet's systemReserved."]
        else ["request the memory that it uses at its peak. Also see what else fills the node: those Pods need limits."] + bounds("memory")
      proposals: >-
        list of raise(other, "requests", "memory", absent) for other in [container] where not isGuaranteed
      probes: peaks
      needsNodeReport: true
  - when: not isCertain and failedProbe is present
    keep: first
    conclude:
      causeOfDeath: '"failed-probe"'
      explanation: >-
        [message "The kubelet stopped container {container.name} because a probe failed, and killed it after the grace period.
        Nothing points to its memory. The event says: {failedProbe.words}"]
      nextSteps: '["find why it does not answer the probe, or give the probe more time. A low cpu limit can make it too slow."]'
  - when: limit is absent and shared is absent
    keep: first
    conclude:
      causeOfDeath: '"killed"'
      explanation: >-
        [message "Container {container.name} has no memory limit, and no recent event says that the node ran out of memory.
        The status does not say OOMKilled: a failed liveness probe, or a stop that outlasts the grace period, ends with exit code 137 too.
        So does a node without memory, whose event expires."]
      nextSteps: >-
        ["look for `Killed process` in the kernel log of its node at that time. If it is there, request the memory that the container
        uses at its peak; if not, check its probes."]
      probes: peaks
  - when: limit is present and time(killedAt) is present and time(resizedAt) is present and time(killedAt) < time(resizedAt)
    keep: first
    conclude:
      causeOfDeath: '"memory-limit"'
      explanation: >-
        [message "Container {container.name} was killed before the Pod was resized. Its memory limit is now {limit}, and it has not been killed since."]
      nextSteps: '["if this limit is enough, put it into the manifest: new Pods do not inherit a resize."]'
      proposals: >-
        list of raise(container, "limits", "memory", limit) for other in container.inTemplate where orZero(other.limits["memory"]) < limit
      probes: peaks
  - when: limit is present and volumes is not empty and isBounded and sizes >= limit
    keep: first
    conclude:
      causeOfDeath: '"memory-volume"'
      explanation: '[opening] + context'
      nextSteps: >-
        ["add the size of the volume to the limit, so that a full volume leaves the program as much as it has now. Only a new Pod has an empty volume."]
      proposals: >-
        [raise(container, "limits", "memory", limit + sizes)]
        + (list of raise(other, "requests", "memory", limit + sizes) for other in [container] where orZero(other.requests["memory"]) = limit)
  - keep: first
    conclude:
      causeOfDeath: if isBounded then "memory-limit" else "memory-volume"
      explanation: '[opening] + context'
      nextSteps: >-
        [(if isBounded then "set a memory limit above its peak. The kill hides the peak, so measure it under a generous limit; if it never levels off, the program leaks."
        else "raise the limit above the peak of the program plus these files, and give the volume a sizeLimit. Only a new Pod has an empty volume.")
        + keepsClass] + bounds("memory")
      proposals: '[if limit is present then raise(container, "limits", "memory", absent) else raiseOfPod("limits", absent)]'
      probes: peaks + diskProbes(volumes)
  examples:
  - given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 64Mi}}
      second: {}
      appStatus: {state: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:01:00Z'}}}
      status: {qosClass: Guaranteed}
      death.nodeEvents:
      - {firstTimestamp: '2027-01-01T00:01:31Z', lastTimestamp: '2027-01-01T00:01:31Z', reason: SystemOOM}
      - {firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:01:00Z', reason: Rebooted}
      death.podEvents:
      - {firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:01:00Z', message: Liveness probe failed, involvedObject: {fieldPath: 'spec.containers{app}'}}
    concludes:
      causeOfDeath: memory-limit
      explanation:
      - Container app reached its memory limit of 64Mi (set in its spec), and the kernel killed it.
      - No recent event says that the node ran out of memory.
      nextSteps:
      - >-
        set a memory limit above its peak. The kill hides the peak, so measure it under a generous limit; if it never levels off, the program
        leaks. Raise the request with it, so that the Pod stays Guaranteed.
      proposals: [{holder: container app, field: limits.memory, at: '', old: 64Mi}]
      probes: [{container: app, command: [cat, /sys/fs/cgroup/memory.peak]}]
  - given:
      death: {reason: OOMKilled, container: app, nodeEventsError: no right}
      resources: {limits: {memory: 64Mi}}
      appStatus: {state: {terminated: {exitCode: 0, finishedAt: '2027-01-01T00:01:00Z'}}, resources: {limits: {memory: 32Mi}}}
      spec: {resources: {limits: {memory: 1Gi}}}
    concludes:
      explanation:
      - >-
        Container app reached its memory limit of 32Mi (the resize to 64Mi is not in effect), and the kernel killed one of its processes,
        although the main one ended well.
      - All containers also share the Pod's limit of 1Gi.
      - 'Whether the node ran out of memory instead was not checked: no right'
      nextSteps:
      - >-
        set a memory limit above its peak. The kill hides the peak, so measure it under a generous limit; if it never levels off, the program
        leaks.
  - given:
      death: {reason: OOMKilled, container: app}
      app: {}
      spec: {resources: {limits: {memory: 1Gi}}}
      template: {resources: {limits: {memory: 1Gi}}}
    concludes:
      causeOfDeath: memory-limit
      explanation:
      - Container app reached the memory limit of 1Gi that all containers of the Pod share, and the kernel killed it.
      - No recent event says that the node ran out of memory.
      proposals: [{holder: the Pod, field: limits.memory, at: 'template.spec.resources.limits[memory]', old: 1Gi, current: 1Gi}]
  - given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 700Mi}}
      death.defaults: [app/limits/memory]
      metadata: {generation: 2}
    concludes:
      explanation:
      - Container app reached its memory limit of 700Mi (set by a resize, or an earlier default of a LimitRange), and the kernel killed it.
      - No recent event says that the node ran out of memory.
  - given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 700Mi}}
      death.defaults: [app/limits/memory]
      metadata: {generation: 1}
    concludes:
      explanation:
      - Container app reached its memory limit of 700Mi (an earlier default of a LimitRange), and the kernel killed it.
      - No recent event says that the node ran out of memory.
  - given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 700Mi}}
      death.defaults: [app/limits/memory]
      metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:00Z'}, {subresource: status, time: '2027-01-01T00:09:00Z'}]}
      appStatus: {state: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:01:00Z'}}}
    concludes:
      explanation:
      - Container app reached its memory limit of 700Mi (set by a resize), and the kernel killed it.
      - No recent event says that the node ran out of memory.
  - given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 700Mi}}
      metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:01Z'}, {subresource: status, time: '2027-01-01T00:09:00Z'}]}
      appStatus: {lastState: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:01:00Z'}}}
      template: {containers: [{name: app}]}
    concludes:
      causeOfDeath: memory-limit
      explanation:
      - Container app was killed before the Pod was resized. Its memory limit is now 700Mi, and it has not been killed since.
      proposals:
      - {holder: container app, field: limits.memory, at: 'template.spec.containers[0].resources.limits[memory]', old: 700Mi, new: 700Mi}
      probes: [{container: app, command: [cat, /sys/fs/cgroup/memory.peak]}]
  - given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 700Mi}}
      metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:01Z'}, {subresource: status, time: '2027-01-01T00:09:00Z'}]}
      appStatus: {state: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:01:00Z'}}}
      template: {containers: [{name: app, resources: {limits: {memory: 700Mi}}}]}
    concludes:
      proposals: []
  - given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 1Gi}, requests: {memory: 1Gi}}
      template: {containers: [{name: app, resources: {limits: {memory: 1Gi}}}]}
      status: {qosClass: Guaranteed}
      appStatus: {state: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:01:00Z'}}}
      death.nodeEvents: [{firstTimestamp: '2027-01-01T00:01:30Z', lastTimestamp: '2027-01-01T00:05:00Z', reason: SystemOOM}]
    concludes:
      causeOfDeath: node-out-of-memory
      explanation:
      - Node n1 ran out of memory (event SystemOOM) when container app was killed. Raising its limit of 1Gi does not help against that.
      - >-
        The kernel kills BestEffort Pods first, Guaranteed ones last, and in between what uses most beyond its request. This container requests
        1Gi (copied from its limit).
      nextSteps:
      - see what else fills the node. If it is outside Pods, reserve it with the kubelet's systemReserved.
      proposals: []
      probes: [{container: app, command: [cat, /sys/fs/cgroup/memory.peak]}]
      needsNodeReport: true
  - given:
      death: {reason: Error, container: app}
      resources: {requests: {memory: 16Mi}}
      template: {containers: [{name: app, resources: {requests: {memory: 16Mi}}}]}
      appStatus: {state: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:05:30Z'}}}
      death.nodeEvents: [{firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:05:00Z', reason: SystemOOM}]
    concludes:
      explanation:
      - Node n1 ran out of memory (event SystemOOM) when container app was killed.
      - >-
        The kernel kills BestEffort Pods first, Guaranteed ones last, and in between what uses most beyond its request. This container requests
        16Mi (set in its spec).
      proposals:
      - {holder: container app, field: requests.memory, at: 'template.spec.containers[0].resources.requests[memory]', old: 16Mi, current: 16Mi}
  - given: {death: {reason: OOMKilled, container: app}, app: {}}
    concludes:
      causeOfDeath: node-out-of-memory
      explanation:
      - 'Node n1 ran out of memory: container app was killed, and it has no memory limit.'
      - >-
        The kernel kills BestEffort Pods first, Guaranteed ones last, and in between what uses most beyond its request. This container requests
        no memory.
  - given:
      death: {reason: Error, container: app}
      app: {}
      appStatus: {state: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:03:01Z'}}}
      death.podEvents:
      - {firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:01:00Z', message: Liveness probe failed, involvedObject: {fieldPath: 'spec.containers{app}'}}
      - {firstTimestamp: '2027-01-01T00:03:02Z', lastTimestamp: '2027-01-01T00:03:02Z', message: Liveness probe failed, involvedObject: {fieldPath: 'spec.containers{app}'}}
      - {firstTimestamp: '2027-01-01T00:03:00Z', lastTimestamp: '2027-01-01T00:03:00Z', message: Readiness probe failed, involvedObject: {fieldPath: 'spec.containers{app}'}}
      - {firstTimestamp: '2027-01-01T00:03:00Z', lastTimestamp: '2027-01-01T00:03:00Z', message: Liveness probe failed}
    concludes:
      causeOfDeath: killed
      explanation:
      - >-
        Container app has no memory limit, and no recent event says that the node ran out of memory. The status does not say OOMKilled: a failed
        liveness probe, or a stop that outlasts the grace period, ends with exit code 137 too. So does a node without memory, whose event
        expires.
      probes: [{container: app, command: [cat, /sys/fs/cgroup/memory.peak]}]
  - given:
      death: {reason: Error, container: app}
      resources: {limits: {memory: 64Mi}}
      appStatus: {state: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:03:00Z'}}}
      death.podEvents:
      - {firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:01:00Z', message: Liveness probe failed, involvedObject: {fieldPath: 'spec.containers{app}'}}
    concludes:
      causeOfDeath: failed-probe
      explanation:
      - >-
        The kubelet stopped container app because a probe failed, and killed it after the grace period. Nothing points to its memory. The event
        says: Liveness probe failed
  - given:
      death: {reason: Error, container: app}
      resources: {limits: {memory: 64Mi}}
      appStatus: {state: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:01:00Z'}}}
      death.podEvents:
      - {firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:09:00Z', message: Liveness probe failed, involvedObject: {fieldPath: 'spec.containers{app}'}}
    concludes:
      causeOfDeath: failed-probe
  - given:
      death: {reason: Error, container: app}
      resources: {limits: {memory: 64Mi}}
      appStatus: {lastState: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:01:00Z'}}}
    concludes:
      causeOfDeath: memory-limit
      explanation:
      - >-
        Container app may have reached its memory limit of 64Mi (set in its spec). The status does not say OOMKilled, so a failed liveness probe
        or another SIGKILL is possible too.
  - given: {death: {reason: FailedCreatePodSandBox}, app: {}, spec: {initContainers: [{name: setup, resources: {limits: {memory: 1Mi}}}]}}
    concludes:
      explanation:
      - >-
        Container setup may have reached its memory limit of 1Mi (set in its spec). The status does not say OOMKilled, but the runtime failed as
        it does then.
      probes: []
  - given:
      death: {reason: OOMKilled, container: app}
      app: {resources: {limits: {memory: 32Mi}, requests: {memory: 32Mi}}, volumeMounts: [{name: ram, mountPath: /ram}, {name: disk, mountPath: /disk}]}
      volumes: [{name: ram, emptyDir: {sizeLimit: 32Mi, medium: Memory}}, {name: disk, emptyDir: {}}, {name: other, emptyDir: {medium: Memory}}]
    concludes:
      causeOfDeath: memory-volume
      explanation:
      - Container app reached its memory limit of 32Mi (set in its spec), and the kernel killed it.
      - Its files in emptyDir ram (sizeLimit 32Mi) count as its memory, and stay there when it restarts.
      - No recent event says that the node ran out of memory.
      proposals:
      - {holder: container app, field: limits.memory, at: '', old: 32Mi, new: 64Mi}
      - {holder: container app, field: requests.memory, at: '', old: 32Mi, new: 64Mi}
  - given:
      death: {reason: OOMKilled, container: app}
      app: {resources: {limits: {memory: 32Mi}}, volumeMounts: [{name: ram, mountPath: /ram}]}
      volumes: [{name: ram, emptyDir: {sizeLimit: 1Gi, medium: Memory}}]
    concludes:
      proposals: [{holder: container app, field: limits.memory, at: '', old: 32Mi, new: 1056Mi}]
  - given:
      death: {reason: OOMKilled, container: app}
      app: {resources: {limits: {memory: 32Mi}}, volumeMounts: [{name: ram, mountPath: /ram}]}
      volumes: [{name: ram, emptyDir: {sizeLimit: 31Mi, medium: Memory}}]
    concludes:
      causeOfDeath: memory-limit
  - given:
      death: {reason: OOMKilled, container: app}
      app: {resources: {limits: {memory: 32Mi}}, volumeMounts: [{name: ram, mountPath: /ram}, {name: free, mountPath: /free}]}
      volumes: [{name: ram, emptyDir: {sizeLimit: 1Gi, medium: Memory}}, {name: free, emptyDir: {medium: Memory}}]
    concludes:
      causeOfDeath: memory-volume
      nextSteps:
      - raise the limit above the peak of the program plus these files, and give the volume a sizeLimit. Only a new Pod has an empty volume.
      proposals: [{holder: container app, field: limits.memory, at: '', old: 32Mi}]
      probes:
      - {container: app, command: [cat, /sys/fs/cgroup/memory.peak]}
      - {container: app, command: [du, -sh, /ram]}
      - {container: app, command: [du, -sh, /free]}
  - given: {resources: {limits: {memory: 32Mi}}, message: 'The node was low on resource: memory. '}
    silent: true
  - about: a node without memory also makes probes fail
    given:
      death: {reason: Error, container: app}
      resources: {limits: {memory: 64Mi}}
      appStatus: {state: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:01:00Z'}}}
      death.nodeEvents: [{firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:01:00Z', reason: SystemOOM}]
      death.podEvents:
      - {firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:01:00Z', message: Liveness probe failed, involvedObject: {fieldPath: 'spec.containers{app}'}}
    concludes:
      causeOfDeath: node-out-of-memory
  - about: a failed probe explains the kill of a container without a limit too
    given:
      death: {reason: Error, container: app}
      app: {}
      appStatus: {state: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:01:00Z'}}}
      death.podEvents:
      - {firstTimestamp: '2027-01-01T00:01:00Z', lastTimestamp: '2027-01-01T00:01:00Z', message: Liveness probe failed, involvedObject: {fieldPath: 'spec.containers{app}'}}
    concludes:
      causeOfDeath: failed-probe
      proposals: null
  - about: a kill before a resize says nothing about the present limit, whatever the volumes
    given:
      death: {reason: OOMKilled, container: app}
      app: {resources: {limits: {memory: 32Mi}}, volumeMounts: [{name: ram, mountPath: /ram}]}
      volumes: [{name: ram, emptyDir: {sizeLimit: 1Gi, medium: Memory}}]
      metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:01Z'}]}
      appStatus: {lastState: {terminated: {exitCode: 137, finishedAt: '2027-01-01T00:01:00Z'}}}
    concludes:
      causeOfDeath: memory-limit
      proposals: []
  - about: a pod-level limit binds the sandbox too
    given: {death: {reason: FailedCreatePodSandBox}, app: {}, spec: {resources: {limits: {memory: 1Mi}}}}
    concludes:
      causeOfDeath: memory-limit

define:
  killedName:
    about: >-
      The container that was or may have been killed; empty for an eviction. A sandbox is bound by the limits of all containers, so
      the first of them stands for it.
    is: >-
      if death.reason in ["Evicted", "Preempting"] then "" else if death.containerName is not empty then death.containerName
      else (first container in death.pod.containers where container.limits["memory"] is present or death.pod.limits["memory"] is present).name otherwise ""
