examples of:
  killed:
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
  - about: without any limit only the node can run out
    given: {death: {reason: OOMKilled, container: app}, app: {}}
    concludes: {killCause: node}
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
    given:
      death: {reason: FailedCreatePodSandBox, message: container init was OOM-killed}
      app: {}
      spec: {resources: {limits: {memory: 1Mi}}}
    concludes: {killCause: podLimit}
  - about: a kill before a resize says nothing about the present limits
    given:
      death: {reason: OOMKilled, container: app, time: '2027-01-01T00:01:00Z'}
      resources: {limits: {memory: 700Mi}}
      second: {}
      spec: {resources: {limits: {memory: 1Gi}}}
      metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:01Z'}]}
    concludes: {killCause: resized}
  - about: a resize of something else
    given:
      death: {reason: OOMKilled, container: app, time: '2027-01-01T00:01:00Z'}
      app: {}
      metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:01Z'}]}
    concludes: {killCause: node}
  - about: a kill at the time of the resize, and a later write that is none
    given:
      death: {reason: OOMKilled, container: app, time: '2027-01-01T00:01:00Z'}
      resources: {limits: {memory: 700Mi}}
      metadata: {managedFields: [{subresource: resize, time: '2027-01-01T00:01:00Z'}, {subresource: status, time: '2027-01-01T00:09:00Z'}]}
    concludes: {killCause: limit}
  - about: a neighbour without a limit can fill the Pod
    given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 70Mi}}
      second: {resources: {requests: {memory: 1Mi}}}
      spec: {resources: {limits: {memory: 80Mi}}}
    concludes: {killCause: podLimit}
  - about: so can limits that add up to more
    given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 70Mi}}
      second: {resources: {limits: {memory: 11Mi}}}
      spec: {resources: {limits: {memory: 80Mi}}}
    concludes: {killCause: podLimit}
  - about: limits that fit into that of the Pod
    given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 70Mi}}
      second: {resources: {limits: {memory: 10Mi}}}
      spec: {resources: {limits: {memory: 80Mi}}}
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
      volumes:
      - {name: ram, emptyDir: {sizeLimit: 31Mi, medium: Memory}}
      - {name: disk, emptyDir: {sizeLimit: 1Gi}}
      - {name: other, emptyDir: {sizeLimit: 1Gi, medium: Memory}}
    concludes: {killCause: limit}
  - about: nothing starts with this limit
    given: {death: {reason: FailedCreatePodSandBox}, resources: {limits: {memory: '6291455'}}}
    concludes: {killCause: limit}
  - about: the runtime can start with this one
    given: {death: {reason: StartError, container: app}, resources: {limits: {memory: 6Mi}}}
    concludes: {killCause: unknown}
  - {about: or without one, given: {death: {reason: StartError, container: app}, app: {}}, concludes: {killCause: unknown}}
  - about: this container has started
    given: {death: {reason: Error, container: app}, resources: {limits: {memory: 1Mi}}}
    concludes: {killCause: unknown}
  - about: a limit of 0 is none
    given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: '0'}}, spec: {resources: {limits: {memory: '0'}}}}
    concludes: {killCause: node}
  - {about: an eviction, given: {resources: {limits: {memory: 32Mi}}}, silent: true}
  - {about: a preemption, given: {death: {reason: Preempting}, resources: {limits: {memory: 32Mi}}}, silent: true}
  - about: limits that the node cannot supply
    given:
      death: {reason: OOMKilled, container: app, host: {capacity: {memory: 2Gi}}}
      resources: {limits: {memory: 2Gi}}
      second: {}
      spec: {resources: {limits: {memory: 2Gi}}}
    concludes: {killCause: node}
  - about: one that it can
    given: {death: {reason: OOMKilled, container: app, host: {capacity: {memory: 2Gi}}}, resources: {limits: {memory: 2047Mi}}}
    concludes: {killCause: limit}
