examples of:
  cut short:
  - about: a preemption
    given: {death: {reason: Preempting}, status: {phase: Succeeded}}
    concludes:
      remarks:
      - >-
        Its program exited with 0 when it was told to stop. So the Pod counts as Succeeded, and a Job as complete, although it was cut
        short.
  - {about: the main process ended by itself, given: {death: {reason: OOMKilled, container: app}, status: {phase: Succeeded}}, silent: true}

  aftermath:
  - about: the eviction itself
    given:
      message: 'The node was low on resource: memory. '
      death: {lastTime: '2027-01-01T00:00:00Z', earlier: [{time: '2027-01-01T00:00:00Z'}]}
    silent: true

  long ago:
  - {about: nothing runs in its place, given: {death: {lastTime: '2027-01-01T00:00:00Z', now: '2028-01-01T00:00:00Z'}}, silent: true}
  - about: its event has not expired
    given: {death: {isOver: true, hasEvent: true, lastTime: '2027-01-01T00:00:00Z', now: '2028-01-01T00:00:00Z'}}
    silent: true
  - {about: nothing says when, given: {death: {isOver: true, now: '2028-01-01T00:00:00Z'}}, silent: true}

  changed since:
  - about: a default
    given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: 64Mi}}, template: {containers: [{name: app}]}}
    silent: true
  - about: the Pod is from this template, so a webhook lowered its limit
    given:
      death: {reason: OOMKilled, container: app, isCurrent: true}
      resources: {limits: {memory: 64Mi}}
      template: {containers: [{name: app, resources: {limits: {memory: 1Gi}}}]}
    silent: true
  - about: an autoscaler lowers the next Pod too
    given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 64Mi}}
      metadata: {annotations: {vpaUpdates: 'Pod resources updated by sizing: container 0: memory limit'}}
      template: {containers: [{name: app, resources: {limits: {memory: 1Gi}}}]}
    silent: true
  - about: a higher request that covers the replicas, after a step without an amount
    given:
      message: 'The node was low on resource: memory. '
      resources: {requests: {memory: '1'}}
      template: {containers: [{name: app, resources: {requests: {memory: 1Ki}}}]}
      measured: {containers: [{name: app, memory: {workingSetBytes: 1024}}]}
    concludes: {outdated: 'The fix is in place: in the template, requests.memory of container app is 1Ki now.'}
  - about: they use more
    given:
      message: 'The node was low on resource: memory. '
      resources: {requests: {memory: '1'}}
      template: {containers: [{name: app, resources: {requests: {memory: 1Ki}}}]}
      measured: {containers: [{name: app, memory: {workingSetBytes: 1025}}]}
    silent: true
  - about: the same request
    given:
      message: 'The node was low on resource: memory. '
      resources: {requests: {memory: 1Ki}}
      template: {containers: [{name: app, resources: {requests: {memory: 1Ki}}}]}
      measured: {containers: [{name: app, memory: {workingSetBytes: 1}}]}
    silent: true
  - about: another resource ran low
    given:
      message: 'The node was low on resource: pids. '
      resources: {requests: {memory: '1'}}
      template: {containers: [{name: app, resources: {requests: {memory: 1Ki}}}]}
      measured: {containers: [{name: app, memory: {workingSetBytes: 1}}]}
    silent: true
  - about: it covers the files in memory too
    given:
      message: 'The node was low on resource: memory. '
      app: {resources: {requests: {memory: '1'}}, volumeMounts: [{name: ram, mountPath: /ram}]}
      volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: 1Mi}}]
      template: {containers: [{name: app, resources: {requests: {memory: 1Ki}}}]}
      measured: {replicas: [{usage: 1024}], containers: [{name: app, memory: {workingSetBytes: 1}}]}
    concludes: {outdated: 'The fix is in place: in the template, requests.memory of container app is 1Ki now.'}
  - about: it covers only the container
    given:
      message: 'The node was low on resource: memory. '
      app: {resources: {requests: {memory: '1'}}, volumeMounts: [{name: ram, mountPath: /ram}]}
      volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: 1Mi}}]
      template: {containers: [{name: app, resources: {requests: {memory: 1Ki}}}]}
      measured: {replicas: [{usage: 1025}], containers: [{name: app, memory: {workingSetBytes: 1}}]}
    silent: true
  - about: a need is met
    given:
      death: {reason: Preempting}
      resources: {limits: {cpu: '2', memory: 1Mi}, requests: {memory: 1Mi}}
      template: {containers: [{name: app, resources: {requests: {cpu: '2'}}}]}
    concludes:
      outdated: 'The fix is in place: in the template, requests.cpu of container app is 2 now.'
  - about: a need is not met
    given:
      death: {reason: Preempting}
      resources: {limits: {cpu: '2', memory: 1Mi}, requests: {memory: 1Mi}}
      template: {containers: [{name: app, resources: {requests: {cpu: '1'}}}]}
    silent: true
  - about: the cap is set
    given:
      message:
        'The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. Container app was using 650Mi, request is 0. '
      app: {}
      allocatable: {memory: 1100Mi}
      template: {containers: [{name: app, resources: {limits: {memory: 576Mi}}}]}
    concludes:
      outdated: 'The fix is in place: in the template, limits.memory of container app is 576Mi now.'
  - about: a higher limit is no cap
    given:
      message:
        'The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. Container app was using 650Mi, request is 0. '
      app: {}
      allocatable: {memory: 1100Mi}
      template: {containers: [{name: app, resources: {limits: {memory: 577Mi}}}]}
    silent: true

  raised since the message:
  - about: the limit of a container
    given:
      message: 'Container app exceeded its local ephemeral storage limit "5Mi". '
      app: {}
      template: {containers: [{name: app, resources: {limits: {ephemeral-storage: 6Mi}}}]}
    concludes:
      outdated: 'The fix is in place: in the template, limits.ephemeral-storage of container app is 6Mi now.'
  - about: the Pod is from this template
    given:
      message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. '
      death.templateStorage: {budget: 7Mi}
      death.isCurrent: true
    silent: true

  stopped by its cap:
  - about: the same on disk
    given:
      death.earlier:
      - pod: a/web-1
        host: {allocatable: {ephemeral-storage: 200Mi}}
        message: 'The node was low on resource: ephemeral-storage. Container app was using 104857601, request is 0. '
      message: 'Container app exceeded its local ephemeral storage limit "90Mi". '
      resources: {limits: {ephemeral-storage: 90Mi}}
    concludes:
      otherStep: >-
        keep this limit, and make it use less or find its leak: Pod a/web-1 filled its node with 100.1Mi. If it needs that much, it needs a
        larger node before a higher limit.
  - about: none of these earlier evictions speaks against a higher limit
    given:
      death:
        reason: OOMKilled
        container: app
        earlier:
        # a small Pod
        - host: {allocatable: {memory: 1Gi}}
          message: 'The node was low on resource: memory. Container app was using 100Mi, request is 0. '
        # a Pod near its request
        - host: {allocatable: {memory: 200Mi}}
          message: 'The node was low on resource: memory. Container app was using 100Mi, request is 51Mi. '
        # an unknown node
        - {message: 'The node was low on resource: memory. Container app was using 100Mi, request is 0. '}
        # another resource
        - host: {allocatable: {ephemeral-storage: 200Mi}}
          message: 'The node was low on resource: ephemeral-storage. Container app was using 100Mi, request is 0. '
        # a usage below the limit
        - host: {allocatable: {memory: 190Mi}}
          message: 'The node was low on resource: memory. Container app was using 99Mi, request is 0. '
        # a usage that twice the limit still prevents
        - host: {allocatable: {memory: 300Mi}}
          message: 'The node was low on resource: memory. Container app was using 200Mi, request is 0. '
      resources: {limits: {memory: 100Mi}}
    silent: true
  - about: what the manifest needs is no trial
    given:
      death:
        reason: OOMKilled
        container: app
        earlier:
        - host: {allocatable: {memory: 200Mi}}
          message: 'The node was low on resource: memory. Container app was using 100Mi, request is 0. '
      app: {resources: {limits: {memory: 100Mi}}, volumeMounts: [{name: ram, mountPath: /ram}]}
      volumes: [{name: ram, emptyDir: {sizeLimit: 100Mi, medium: Memory}}]
    silent: true
  - about: the cap of a whole Pod
    given:
      death:
        reason: OOMKilled
        container: app
        earlier:
        - pod: a/web-1
          host: {allocatable: {memory: 200Mi}}
          message: 'The node was low on resource: memory. Pod web was using 100Mi, request is 0. '
      app: {}
      spec: {resources: {limits: {memory: 90Mi}}}
    concludes:
      otherStep: >-
        keep this limit, and make it use less or find its leak: Pod a/web-1 filled its node with 100Mi. If it needs that much, it needs a
        larger node before a higher limit.

  too large:
  - about: another node does not help a DaemonSet
    given:
      message: 'The node was low on resource: memory. Container app was using 1Gi, request is 0. '
      app: {}
      death: {isTooLarge: true, isOfDaemonSet: true}
    concludes:
      otherStep: make it use less, or replace its node with a larger one. That node cannot supply the 1Gi that container app would get.
  - about: a request that fits on no empty node
    given: {message: 'The node was low on resource: memory. Container app was using 1Gi, request is 0. ', app: {}, death.isTooLarge: true}
    concludes:
      otherStep: make it use less, or add a larger node. None can supply the 1Gi that container app would get.
  - about: no node has room for a volume in memory
    given:
      death: {reason: OOMKilled, container: app, isTooLarge: true}
      app: {resources: {limits: {memory: 1Gi}}, volumeMounts: [{name: ram, mountPath: /ram}]}
      volumes: [{name: ram, emptyDir: {sizeLimit: 1Gi, medium: Memory}}]
    concludes:
      otherStep: make it use less, or add a larger node. None can supply the 2Gi that container app would get.
  - about: a request has replaced the higher limit
    given:
      death: {reason: OOMKilled, container: app, isTooLarge: true}
      app: {}
      statistics: {containers: [{name: app, memory: {workingSetBytes: 1}}]}
    silent: true

  set by an autoscaler:
  - about: a cap
    given:
      message:
        'The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. Container app was using 650Mi, request is 0. '
      app: {}
      allocatable: {memory: 1100Mi}
      metadata: {annotations: {vpaUpdates: 'Pod resources updated by sizing: x'}}
    concludes:
      obstacle: >-
        VerticalPodAutoscaler sizing sets these amounts, whatever the template says. Lower its maxAllowed, and give the template a limit:
        it scales a limit with its request.
  - about: cpu
    given:
      death: {reason: Preempting}
      resources: {limits: {cpu: '2', memory: 1Mi}, requests: {memory: 1Mi}}
      metadata: {annotations: {vpaUpdates: 'Pod resources updated by sizing: x'}}
    concludes:
      obstacle: >-
        VerticalPodAutoscaler sizing sets these amounts, whatever the template says. Raise its minAllowed: it scales a limit with its
        request.
  - {about: no autoscaler, given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: 64Mi}}}, silent: true}

  changed on creation:
  - about: the template has to change
    given: {death: {reason: OOMKilled, container: app, isCurrent: true}, resources: {limits: {memory: 64Mi}}}
    silent: true
