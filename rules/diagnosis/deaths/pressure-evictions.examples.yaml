examples of:
  what ran low:
  - about: only a sidecar is above its request, and the rank goes by the whole Pod
    given:
      message: 'The node was low on resource: memory. Container second was using 1056Mi, request is 32Mi. '
      resources: {requests: {memory: 1Gi}}
      second: {resources: {requests: {memory: 32Mi}}}
    concludes:
      explanation:
      - Node n1 ran low on memory.
      - >-
        Container second used 1.1Gi, with a request of 32Mi (set in its spec) and no limit. The whole Pod requests 1056Mi, and may have
        stayed within that.
  - about: the request is a default
    given:
      message:
        'The node was low on resource: memory. Threshold quantity: 1048577, available: 1Mi.
        Container app was using 1025Mi, request is 512Mi, has larger consumption of memory. '
      resources: {requests: {memory: 512Mi}, limits: {memory: 2Gi}}
      death.defaults: [app/requests/memory]
      item: {defaultRequest: {memory: 512Mi}}
    concludes:
      explanation:
      - 'Node n1 ran low on memory: 1Mi left; the eviction threshold is 1.1Mi.'
      - Container app used 1.1Gi, with a request of 512Mi (the default of LimitRange bounds) and a limit of 2Gi.
  - about: the request is a copy of the limit
    given:
      message: 'The node was low on resource: memory. '
      resources: {limits: {memory: 1Gi}, requests: {memory: 1Gi}}
      template: {containers: [{name: app, resources: {limits: {memory: 1Gi}}}]}
    concludes:
      explanation:
      - Node n1 ran low on memory.
      - >-
        The kubelet reports no container above its request. Container app ran with a request of 1Gi (copied from its limit) and a limit of
        1Gi.
  - about: a resize was not in effect
    given:
      message:
        'The node was low on resource: memory. Threshold quantity: 1Mi, available: 1048575.
        Container app was using 9728Mi, request is 16Mi, has larger consumption of memory. '
      resources: {requests: {memory: 4Gi}}
    concludes:
      explanation:
      - 'Node n1 ran low on memory: 1023.9Ki left; the eviction threshold is 1Mi.'
      - Container app used 9.5Gi, with a request of 16Mi at that time and no limit.
  - about: the words of a kubelet before 1.27
    given:
      message: 'The node was low on resource: memory. Container app was using 60Mi, which exceeds its request of 0. '
      app: {}
      death.node: ''
      death.isGone: true
    concludes:
      explanation: [Its node ran low on memory., 'Container app used 60Mi, with no request.']
  - about: a pod-level request
    given:
      message:
        'The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. Pod web was using 51201Ki, request is 50Mi. '
      metadata: {name: web}
      spec: {resources: {requests: {memory: 50Mi}}}
    concludes:
      explanation:
      - 'Node n1 ran low on memory: 90Mi left; the eviction threshold is 100Mi.'
      - The Pod used 50.1Mi, with a request of 50Mi and no limit.
  - about: the disk, with a volume
    given:
      message:
        'The node was low on resource: ephemeral-storage. Threshold quantity: 100Mi, available: 90Mi.
        Container app was using 16383, request is 0. '
      app: {volumeMounts: [{name: data, mountPath: /data}]}
      volumes: [{name: data, emptyDir: {sizeLimit: 1Gi}}, {name: ram, emptyDir: {medium: Memory}}]
    concludes:
      causeOfDeath: disk-pressure
      explanation:
      - 'Node n1 ran low on ephemeral-storage: 90Mi left; the eviction threshold is 100Mi.'
      - >-
        Container app used 16Ki for its logs and writable layer, with no request and no limit. The message leaves out emptyDir data
        (sizeLimit 1Gi), which counts too.
  - about: the spec of the Pod is gone
    given: {message: 'The node was low on resource: memory. Container app was using 1025, request is 0. '}
    concludes:
      explanation: [Node n1 ran low on memory., Its containers used 1.1Ki.]
  - about: within its request
    given: {message: 'The node was low on resource: ephemeral-storage. Threshold quantity: 100Mi, available: 90Mi. ', app: {}}
    concludes:
      explanation:
      - 'Node n1 ran low on ephemeral-storage: 90Mi left; the eviction threshold is 100Mi.'
      - The kubelet reports no container above its request. Container app ran with no request and no limit.
  - about: the amounts of a Pod that is gone are not known
    given: {message: 'The node was low on resource: memory. ', app: {}, death.isGone: true}
    concludes:
      explanation: [Node n1 ran low on memory., The kubelet reports no container above its request.]
  - about: process IDs are counted, and volumes play no part
    given:
      message: 'The node was low on resource: pids. Threshold quantity: 1k, available: 900. '
      app: {volumeMounts: [{name: data, mountPath: /data}]}
      volumes: [{name: data, emptyDir: {}}]
    concludes:
      causeOfDeath: pid-pressure
      explanation:
      - 'Node n1 ran low on pids: 900 left; the eviction threshold is 1000.'
      - Pods cannot request these, and the evicted Pod need not be the one that used them.
  - {about: inodes, given: {message: 'The node was low on resource: inodes. '}, concludes: {causeOfDeath: inode-pressure}}

  cap:
  - about: it has a limit already
    given:
      message: 'The node was low on resource: memory. Container app was using 650Mi, request is 64Mi. '
      resources: {requests: {memory: 64Mi}, limits: {memory: 1Gi}}
      allocatable: {memory: 1300Mi}
    concludes:
      fixSteps:
      - >-
        lower its limit, because it alone took half of what the node has for Pods. It is then stopped at that limit, so find its leak, or
        give it a larger node if it needs that much. A higher request would only have its neighbours evicted first.
  - about: the largest need not be the first
    given:
      message:
        'The node was low on resource: memory. Container app was using 1Mi, request is 0. Container second was using 640Mi, request is 0. '
      app: {}
      second: {}
      allocatable: {memory: 1000Mi}
    concludes:
      proposals: [{purpose: cap, holder: container second, field: limits.memory, at: '', new: 576Mi}]
  - about: a missing request is written out
    given:
      message:
        'The node was low on resource: ephemeral-storage. Threshold quantity: 100Mi, available: 90Mi.
        Container app was using 9Gi, request is 0. '
      app: {}
      template: {containers: [{name: app}]}
      allocatable: {ephemeral-storage: 10Gi}
    concludes:
      proposals:
      - purpose: cap
        holder: container app
        field: limits.ephemeral-storage
        at: 'template.spec.containers[0].resources.limits[ephemeral-storage]'
        new: 8272Mi
      - purpose: cap
        holder: container app
        field: requests.ephemeral-storage
        at: 'template.spec.containers[0].resources.requests[ephemeral-storage]'
        new: '0'
  - about: a cap is rounded down to a multiple of 16Mi, and none is left of this one
    given:
      message:
        'The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. Container app was using 29127110, request is 0. '
      app: {}
      allocatable: {memory: 40Mi}
    concludes: {proposals: []}
  - about: no cap can be above its request
    given:
      message:
        'The node was low on resource: memory. Threshold quantity: 100Mi, available: 0. Container app was using 180Mi, request is 64Mi. '
      resources: {requests: {memory: 64Mi}}
      allocatable: {memory: 300Mi}
    concludes:
      proposals: []
  - about: a Pod with pod-level amounts gets the cap as a whole
    given:
      message:
        'The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. Pod web was using 650Mi, request is 64Mi. '
      metadata: {name: web}
      spec: {resources: {requests: {memory: 64Mi}, limits: {memory: 2Gi}}}
      allocatable: {memory: 1100Mi}
    concludes:
      proposals:
      - {purpose: cap, holder: the Pod, field: limits.memory, at: 'template.spec.resources.limits[memory]', old: 2Gi, new: 576Mi}
  - about: but not at its request
    given:
      message: 'The node was low on resource: memory. Threshold quantity: 100Mi, available: 0. Pod web was using 180Mi, request is 64Mi. '
      metadata: {name: web}
      spec: {resources: {requests: {memory: 64Mi}}}
      allocatable: {memory: 300Mi}
    concludes: {proposals: []}
  - about: the system of a node that reserves nothing needs a part of it
    given:
      message: 'The node was low on resource: memory. Threshold quantity: 100. Container app was using 400, request is 0. '
      death.host: {capacity: {memory: '1100'}, allocatable: {memory: 1k}}
    concludes: {role: culprit}
  - about: less than half of the rest
    given:
      message: 'The node was low on resource: memory. Threshold quantity: 100. Container app was using 399, request is 0. '
      death.host: {capacity: {memory: '1100'}, allocatable: {memory: 1k}}
    silent: true
  - about: near its request
    given:
      message: 'The node was low on resource: memory. Container app was using 900, request is 651. '
      app: {}
      allocatable: {memory: 1k}
    silent: true

  request:
  - about: large requests are rounder, and a volume adds its size for its first writer
    given:
      message: 'The node was low on resource: ephemeral-storage. Container app was using 1025Mi, request is 1Gi. '
      app: {}
      second: {volumeMounts: [{name: data, mountPath: /data}], resources: {requests: {ephemeral-storage: 2Mi}}}
      volumes: [{name: data, emptyDir: {sizeLimit: 1Gi}}]
    concludes:
      proposals:
      - {purpose: need, holder: container app, field: requests.ephemeral-storage, at: '', new: 1280Mi}
      - {purpose: need, holder: container second, field: requests.ephemeral-storage, at: '', old: 2Mi, new: 1Gi}
  - about: a pod-level request
    given:
      message: 'The node was low on resource: memory. Pod web was using 100Mi, request is 50Mi. '
      metadata: {name: web}
      spec: {resources: {requests: {memory: 50Mi}, limits: {memory: 110Mi}}}
    concludes:
      proposals:
      - {purpose: need, holder: the Pod, field: requests.memory, at: 'template.spec.resources.requests[memory]', old: 50Mi, new: 110Mi}
  - about: a Pod within its request needs no change
    given:
      message: 'The node was low on resource: memory. Pod web was using 50Mi, request is 50Mi. '
      metadata: {name: web}
      spec: {resources: {requests: {memory: 50Mi}}}
    concludes:
      checkSteps:
      - "let the other Pods of the node request what they use, and reserve what is used outside Pods with the kubelet's systemReserved."
  - about: a usage that is round already
    given: {message: 'The node was low on resource: memory. Container app was using 16Mi, request is 0. ', app: {}}
    concludes:
      proposals: [{purpose: need, holder: container app, field: requests.memory, at: '', new: 16Mi}]
  - about: neither the spec nor the node is known
    given: {message: 'The node was low on resource: memory. Container app was using 1Gi, request is 0. '}
    concludes:
      fixSteps:
      - request what it uses.
      - This may leave a replica waiting for a node.
      - 'If that is half of the node, it needs a limit instead.'
  - about: inodes
    given: {message: 'The node was low on resource: inodes. '}
    concludes:
      checkSteps: ['make the largest user keep fewer files, or keep them in a persistent volume. No limit covers inodes.']
  - about: process IDs
    given: {message: 'The node was low on resource: pids. '}
    concludes:
      checkSteps:
      - find why the largest user has so many processes or threads. The kubelet's podPidsLimit keeps one Pod from using them all.
  - {about: a rejection on arrival, given: {message: 'The node was low on resource: [DiskPressure]. '}, silent: true}
  - about: replicas show what a volume holds
    given:
      message: 'The node was low on resource: ephemeral-storage. '
      app:
        volumeMounts: [{name: free, mountPath: /free}]
        resources: {requests: {ephemeral-storage: '100'}, limits: {ephemeral-storage: 1Mi}}
      volumes: [{name: free, emptyDir: {}}]
      allocatable: {ephemeral-storage: 1k}
      measured: {replicas: [{usage: 1}, {usage: 101}]}
    concludes:
      mayWait: true
      fixSteps: [request what its largest replica uses now., This may leave a replica waiting for a node.]
      proposals: [{purpose: need, holder: container app, field: requests.ephemeral-storage, at: '', old: '100', new: 1Mi}]
  - about: without a usage of memory in the message, each container gets what it uses in a replica
    given:
      message: 'The node was low on resource: memory. '
      resources: {requests: {memory: 32Mi}}
      second: {resources: {requests: {memory: 16Mi}, limits: {memory: 90Mi}}}
      allocatable: {memory: 1Gi}
      measured:
        replicas: [{usage: 99000000}]
        containers:
        - {name: app, memory: {workingSetBytes: 33554432}}
        - {name: second, memory: {workingSetBytes: 1}}
        - {name: second, memory: {workingSetBytes: 90000000}}
    concludes: {proposals: [{purpose: need, holder: container second, field: requests.memory, at: '', old: 16Mi, new: 90Mi}]}
  - about: but not beside one
    given:
      message: 'The node was low on resource: memory. Container app was using 1, request is 0. '
      app: {}
      allocatable: {memory: 1Gi}
      measured: {replicas: [{usage: 99000000}], containers: [{name: app, memory: {workingSetBytes: 99000000}}]}
    concludes: {proposals: [{purpose: need, holder: container app, field: requests.memory, at: '', new: 16Mi}]}
  - about: nor under a pod-level request
    given:
      message: 'The node was low on resource: memory. '
      app: {}
      spec: {resources: {requests: {memory: '1'}}}
      allocatable: {memory: 1k}
      measured: {replicas: [{usage: 2}], containers: [{name: app, memory: {workingSetBytes: 2}}]}
    concludes: {proposals: null}
  - about: the container used less than the node was short, and its volume may be empty
    given:
      message:
        'The node was low on resource: ephemeral-storage. Threshold quantity: 300, available: 100.
        Container app was using 199, request is 0. '
      app: {volumeMounts: [{name: free, mountPath: /free}]}
      volumes: [{name: free, emptyDir: {}}]
    concludes:
      checkSteps:
      - measure the volume, give it that sizeLimit, and request as much ephemeral-storage.
      - This may leave a replica waiting for a node.
      - If its volumes hold little, free or enlarge the disk of the node instead.
  - about: the container alone explains the shortage
    given:
      message:
        'The node was low on resource: ephemeral-storage. Threshold quantity: 300, available: 100.
        Container app was using 200, request is 0. '
      app: {volumeMounts: [{name: free, mountPath: /free}]}
      volumes: [{name: free, emptyDir: {}}]
    concludes:
      checkSteps:
      - measure the volume, give it that sizeLimit, and request as much ephemeral-storage.
      - This may leave a replica waiting for a node.
  - about: a single replica does not show what a volume holds
    given:
      message: 'The node was low on resource: ephemeral-storage. Container app was using 101, request is 100. '
      app:
        volumeMounts: [{name: free, mountPath: /free}]
        resources: {requests: {ephemeral-storage: '100'}, limits: {ephemeral-storage: 1Mi}}
      volumes: [{name: free, emptyDir: {}}]
      allocatable: {ephemeral-storage: 1k}
      measured: {replicas: [{usage: 102}]}
    concludes:
      checkSteps:
      - 'measure the volume, give it that sizeLimit, and request as much ephemeral-storage.'
      - This may leave a replica waiting for a node.
      probes: [{container: app, command: [du, -sh, /free]}]
  - about: nor do replicas within their request
    given:
      message: 'The node was low on resource: ephemeral-storage. '
      app:
        volumeMounts: [{name: free, mountPath: /free}]
        resources: {requests: {ephemeral-storage: '100'}, limits: {ephemeral-storage: 1Mi}}
      volumes: [{name: free, emptyDir: {}}]
      allocatable: {ephemeral-storage: 1k}
      measured: {replicas: [{usage: 1}, {usage: 100}]}
    concludes: {proposals: null}
  - about: nor does one that fills the node
    given:
      message: 'The node was low on resource: ephemeral-storage. '
      app:
        volumeMounts: [{name: free, mountPath: /free}]
        resources: {requests: {ephemeral-storage: '100'}, limits: {ephemeral-storage: 1Mi}}
      volumes: [{name: free, emptyDir: {}}]
      allocatable: {ephemeral-storage: 1k}
      measured: {replicas: [{usage: 1}, {usage: 500}]}
    concludes: {proposals: null}
  - about: nor do replicas that use less than the node was short
    given:
      message:
        'The node was low on resource: ephemeral-storage. Threshold quantity: 300, available: 100.
        Container app was using 1, request is 0. '
      app: {volumeMounts: [{name: free, mountPath: /free}]}
      volumes: [{name: free, emptyDir: {}}]
      allocatable: {ephemeral-storage: 1k}
      measured: {replicas: [{usage: 1}, {usage: 199}]}
    concludes: {probes: [{container: app, command: [du, -sh, /free]}]}
  - about: one uses just as much
    given:
      message: 'The node was low on resource: ephemeral-storage. Threshold quantity: 300, available: 100. '
      app: {volumeMounts: [{name: free, mountPath: /free}]}
      volumes: [{name: free, emptyDir: {}}]
      allocatable: {ephemeral-storage: 1k}
      measured: {replicas: [{usage: 1}, {usage: 200}]}
    concludes: {mayWait: true}
  - about: the Pod used less disk than the node was short
    given:
      message:
        'The node was low on resource: ephemeral-storage. Threshold quantity: 300, available: 100.
        Container app was using 1, request is 0. '
      app: {}
    concludes:
      proposals: null
      checkSteps:
      - free or enlarge the disk of the node. It was 200 bytes short, which is more than this Pod is known to use.
      - A request helps only if Pods fill the disk, rather than images or the system.
  - about: with its volume, it may have used as much
    given:
      message:
        'The node was low on resource: ephemeral-storage. Threshold quantity: 300, available: 100.
        Container app was using 1, request is 0. '
      app: {volumeMounts: [{name: data, mountPath: /data}]}
      volumes: [{name: data, emptyDir: {sizeLimit: 199}}]
    concludes: {mayWait: true}
  - about: the message has no usage of the disk
    given: {message: 'The node was low on resource: ephemeral-storage. Threshold quantity: 300, available: 100. ', app: {}}
    concludes:
      checkSteps:
      - "let the other Pods of the node request what they use, and reserve what is used outside Pods with the kubelet's systemReserved."
  - about: the Pod of a DaemonSet
    given:
      message: 'The node was low on resource: memory. Container app was using 1Mi, request is 0. '
      app: {}
      allocatable: {memory: 1Gi}
      death.isOfDaemonSet: true
    concludes:
      fixSteps:
      - request what it uses.
      - 'On a node without that much free, its Pod does not run unless it has a higher priority than others.'
  - about: an init container fills a volume in memory
    given:
      message: 'The node was low on resource: memory. '
      app: {resources: {requests: {memory: 64Mi}}}
      death.pod.spec.initContainers: [{name: load, volumeMounts: [{name: ram, mountPath: /ram}]}]
      volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: 400Mi}}]
    concludes: {proposals: [{purpose: need, holder: container app, field: requests.memory, at: '', old: 64Mi, new: 464Mi}]}
  - about: the volume comes on top of a listed usage
    given:
      message: 'The node was low on resource: memory. Container app was using 600Mi, request is 512Mi. '
      app: {resources: {requests: {memory: 512Mi}}}
      death.pod.spec.initContainers: [{name: load, volumeMounts: [{name: ram, mountPath: /ram}]}]
      volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: 400Mi}}]
    concludes: {proposals: [{purpose: need, holder: container app, field: requests.memory, at: '', old: 512Mi, new: 1008Mi}]}
  - about: the request may include the volume already
    given:
      message: 'The node was low on resource: memory. '
      app: {resources: {requests: {memory: 400Mi}}}
      death.pod.spec.initContainers: [{name: load, volumeMounts: [{name: ram, mountPath: /ram}]}]
      volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: 400Mi}}]
    concludes: {proposals: null, probes: []}
  - about: that of the init container does
    given:
      message: 'The node was low on resource: memory. '
      app: {resources: {requests: {memory: 64Mi}}}
      death.pod.spec.initContainers: [{name: load, volumeMounts: [{name: ram, mountPath: /ram}], resources: {requests: {memory: 400Mi}}}]
      volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: 400Mi}}]
    concludes: {proposals: null, probes: []}
  - about: a request of a container would not change that of the Pod
    given:
      message: 'The node was low on resource: memory. '
      app: {resources: {requests: {memory: 64Mi}}}
      death.pod.spec.initContainers: [{name: load, volumeMounts: [{name: ram, mountPath: /ram}]}]
      volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: 400Mi}}]
      death.pod.spec.resources: {requests: {memory: 64Mi}}
    concludes: {proposals: null, probes: []}
  - about: the limit leaves no room for such a request
    given:
      message: 'The node was low on resource: memory. '
      app: {resources: {requests: {memory: 64Mi}, limits: {memory: 399Mi}}}
      death.pod.spec.initContainers: [{name: load, volumeMounts: [{name: ram, mountPath: /ram}]}]
      volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: 400Mi}}]
    concludes: {proposals: null, probes: []}
  - about: the volume has no sizeLimit
    given:
      message: 'The node was low on resource: memory. '
      app: {resources: {requests: {memory: 64Mi}}}
      death.pod.spec.initContainers: [{name: load, volumeMounts: [{name: ram, mountPath: /ram}]}]
      volumes: [{name: ram, emptyDir: {medium: Memory}}]
    concludes: {proposals: null, probes: []}
  - about: the files of a sidecar are a part of its usage
    given:
      message: 'The node was low on resource: memory. '
      app: {resources: {requests: {memory: 64Mi}}}
      death.pod.spec.initContainers: [{name: load, volumeMounts: [{name: ram, mountPath: /ram}], restartPolicy: Always}]
      volumes: [{name: ram, emptyDir: {medium: Memory}}]
    concludes: {proposals: null, probes: null}

  rejected on arrival:
  - about: the words of an older kubelet
    given: {message: 'The node was low on resource: [DiskPressure]. '}
    concludes:
      explanation:
      - Node n1 had the condition DiskPressure when the Pod arrived, so the Pod never ran. Its own requests and limits played no part.
      nodeSignal: nodefs.available
  - {about: process IDs, given: {message: 'The node had condition: [PIDPressure]. '}, concludes: {nodeSignal: pid.available}}

  usage now:
  - about: a Pod that has just started
    given: {message: 'The node was low on resource: memory. ', measured: {available: 1024, users: [{name: Pod a/b, usage: 0}]}}
    concludes: {usageNow: Now the node has 1Ki left.}
