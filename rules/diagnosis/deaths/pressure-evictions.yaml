# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: pressure-evictions
version: 0.1.0
about: Why a node under pressure evicted or rejected a Pod, and what prevents it.

rules:
- name: above its request
  about: >-
    The message lists the containers that used more than their request. For the disk, it leaves out the volumes, which count for the
    rank all the same.
  source: eviction.evictionMessage, eviction.rankMemoryPressure, eviction.rankDiskPressureFunc
  let:
    isMemory: lowResource = "memory"
    over: list of container for container in death.pod.containers where usageOf("Container " + container.name) is present
    podUsage: usageOf("Pod " + death.pod.name)
    volumes: list of volume for volume in diskVolumes where not isMemory
    inMemory: list of volume for volume in death.pod.volumes where isMemory and volume.isInMemory
    isMeasured: every volume in volumes where volume.isSized
    users: list of container for container in death.pod.containers where isAmong(container, over) or ownVolumes(container, volumes) is not empty
    raised: >-
      list of raise(container, "requests", lowResource, if isMeasured then neededBy(container, volumes) else absent)
      for container in users where not isMeasured
      or neededBy(container, volumes) > (if isAmong(container, over) then container.decisiveRequest else orZero(container.requests[lowResource]))
    order: '"The kubelet first evicts the Pods that use more than they request: the lowest priority first, then the largest excess."'
    rest: '"That moves the Pod to the end of the order, but frees nothing: also see what else fills the node."'
  when: lowResource in ["memory", "ephemeral-storage"]
  first:
  - when: podUsage is present and podUsage > orZero(death.pod.requests["memory"])
    conclude:
      causeOfDeath: '"memory-pressure"'
      explanation: >-
        [shortage, message "The Pod used {inWords(podUsage, true)}, more than its pod-level request of {orZero(death.pod.requests[lowResource])}. {order}"]
      nextSteps: '["request what it used, plus a quarter if its limit allows. " + rest]'
      proposals: '[raiseOfPod("requests", capped(withRoom(podUsage), death.pod.limits["memory"]))]'
      needsNodeReport: true
  - when: podUsage is absent and raised is not empty
    conclude:
      causeOfDeath: if isMemory then "memory-pressure" else "disk-pressure"
      explanation: >-
        [shortage, join((list of overuse(container) for container in over)
        + (if volumes is empty then [] else ["The kubelet's message leaves out " + named(volumes) + ", which counts too."])
        + (if inMemory is empty then [] else ["That includes the files in " + named(inMemory) + "."]), " "), order]
      nextSteps: >-
        if not isMeasured then ["request what the Pod writes, including its volumes. A limit alone does not protect it. " + rest] + bounds(lowResource)
        else if volumes is empty then ["request what it used, with room to grow. " + rest]
        else ["request what it used and what its volumes may hold. " + rest]
      proposals: raised
      probes: diskProbes(list of volume for volume in volumes where not volume.isSized)
      needsNodeReport: true
  - conclude:
      causeOfDeath: if isMemory then "memory-pressure" else "disk-pressure"
      explanation: >-
        [shortage, "The kubelet reports no usage above the Pod's request. Such a Pod is evicted once all Pods above their request are gone,
        or if the kubelet has no statistics for it."]
      nextSteps: >-
        ["find what fills the node. If it is outside Pods, free it, or reserve it with the kubelet's systemReserved.
        A higher priority only moves the Pod further back."]
      needsNodeReport: true
  examples:
  - given:
      message: 'The node was low on resource: memory. Threshold quantity: 1Gi, available: 1048575Ki. Container app was using 114504Ki, request is 16Mi, has larger consumption of memory. '
      app: {resources: {requests: {memory: 16Mi}}, volumeMounts: [{name: data, mountPath: /data}]}
      second: {}
      volumes: [{name: ram, emptyDir: {medium: Memory}}, {name: data, emptyDir: {}}]
      template: {containers: [{name: app, resources: {requests: {memory: 16Mi}}}]}
    concludes:
      causeOfDeath: memory-pressure
      explanation:
      - 'Node n1 ran low on memory: 1023Mi left, below the eviction threshold of 1Gi.'
      - Container app used 112Mi, more than its request of 16Mi (set in its spec). That includes the files in emptyDir ram (no sizeLimit).
      - 'The kubelet first evicts the Pods that use more than they request: the lowest priority first, then the largest excess.'
      nextSteps:
      - >-
        request what it used, with room to grow. That moves the Pod to the end of the order, but frees nothing: also see what else fills the
        node.
      proposals:
      - {holder: container app, field: requests.memory, at: 'template.spec.containers[0].resources.requests[memory]', old: 16Mi, current: 16Mi, new: 144Mi}
      probes: []
      needsNodeReport: true
  - given:
      message: 'The node was low on resource: memory. Threshold quantity: 1025Ki, available: 1Mi. Container app was using 1025Mi, request is 512Mi, has larger consumption of memory. '
      resources: {requests: {memory: 512Mi}}
      death.defaults: [app/requests/memory]
      item: {defaultRequest: {memory: 512Mi}}
    concludes:
      explanation:
      - 'Node n1 ran low on memory: 1Mi left, below the eviction threshold of 2Mi.'
      - Container app used 1.1Gi, more than its request of 512Mi (the default of LimitRange bounds).
      - 'The kubelet first evicts the Pods that use more than they request: the lowest priority first, then the largest excess.'
      proposals: [{holder: container app, field: requests.memory, at: '', old: 512Mi, new: 1536Mi}]
  - given:
      message: 'The node was low on resource: memory. Container app was using 1Gi, request is 16Mi, has larger consumption of memory. '
      resources: {requests: {memory: 4Gi}}
    concludes:
      explanation:
      - Node n1 ran low on memory.
      - Container app used 1Gi, more than the request of 16Mi that was in effect then.
      - 'The kubelet first evicts the Pods that use more than they request: the lowest priority first, then the largest excess.'
      proposals: [{holder: container app, field: requests.memory, at: '', old: 4Gi, new: 1280Mi}]
  - given:
      message: 'The node was low on resource: memory. Container app was using 60Mi, which exceeds its request of 0. '
      resources: {limits: {memory: 70Mi}}
      death.node: ''
    concludes:
      explanation:
      - Its node ran low on memory.
      - Container app used 60Mi, and has no request.
      - 'The kubelet first evicts the Pods that use more than they request: the lowest priority first, then the largest excess.'
      proposals: [{holder: container app, field: requests.memory, at: '', new: 70Mi}]
  - given:
      message: 'The node was low on resource: memory. Container app was using 71Mi, request is 70Mi, has larger consumption of memory. '
      resources: {limits: {memory: 70Mi}, requests: {memory: 70Mi}}
    concludes:
      causeOfDeath: memory-pressure
      explanation:
      - Node n1 ran low on memory.
      - >-
        The kubelet reports no usage above the Pod's request. Such a Pod is evicted once all Pods above their request are gone, or if the kubelet
        has no statistics for it.
  - given:
      message: 'The node was low on resource: memory. Pod web was using 100Mi, request is 50Mi, has larger consumption of memory. '
      metadata: {name: web}
      spec: {resources: {requests: {memory: 50Mi}, limits: {memory: 120Mi}}}
      template: {resources: {requests: {memory: 50Mi}, limits: {memory: 120Mi}}}
    concludes:
      causeOfDeath: memory-pressure
      explanation:
      - Node n1 ran low on memory.
      - >-
        The Pod used 100Mi, more than its pod-level request of 50Mi. The kubelet first evicts the Pods that use more than they request: the
        lowest priority first, then the largest excess.
      nextSteps:
      - >-
        request what it used, plus a quarter if its limit allows. That moves the Pod to the end of the order, but frees nothing: also see what
        else fills the node.
      proposals:
      - {holder: the Pod, field: requests.memory, at: 'template.spec.resources.requests[memory]', old: 50Mi, current: 50Mi, new: 120Mi}
      needsNodeReport: true
  - given:
      message: 'The node was low on resource: memory. Pod web was using 50Mi, request is 50Mi, has larger consumption of memory. Container app was using 50Mi, request is 0, has larger consumption of memory. '
      metadata: {name: web}
      app: {}
      spec: {resources: {requests: {memory: 50Mi}}}
    concludes:
      causeOfDeath: memory-pressure
      explanation:
      - Node n1 ran low on memory.
      - >-
        The kubelet reports no usage above the Pod's request. Such a Pod is evicted once all Pods above their request are gone, or if the kubelet
        has no statistics for it.
      nextSteps:
      - >-
        find what fills the node. If it is outside Pods, free it, or reserve it with the kubelet's systemReserved. A higher priority only moves
        the Pod further back.
      needsNodeReport: true
  - given:
      message: 'The node was low on resource: ephemeral-storage. Container app was using 52429Ki, request is 10Mi, has larger consumption of ephemeral-storage. '
      resources: {requests: {ephemeral-storage: 10Mi}}
    concludes:
      causeOfDeath: disk-pressure
      explanation:
      - Node n1 ran low on ephemeral-storage.
      - Container app used 52Mi for its logs and writable layer, more than its request of 10Mi (set in its spec).
      - 'The kubelet first evicts the Pods that use more than they request: the lowest priority first, then the largest excess.'
      proposals: [{holder: container app, field: requests.ephemeral-storage, at: '', old: 10Mi, new: 80Mi}]
  - given:
      message: 'The node was low on resource: ephemeral-storage. Container app was using 16383, request is 0, has larger consumption of ephemeral-storage. '
      app: {}
      second: {volumeMounts: [{name: data, mountPath: /data}]}
      volumes: [{name: data, emptyDir: {sizeLimit: 1Gi}}, {name: ram, emptyDir: {medium: Memory}}]
    concludes:
      explanation:
      - Node n1 ran low on ephemeral-storage.
      - >-
        Container app used 16Ki for its logs and writable layer, and has no request. The kubelet's message leaves out emptyDir data (sizeLimit
        1Gi), which counts too.
      - 'The kubelet first evicts the Pods that use more than they request: the lowest priority first, then the largest excess.'
      nextSteps:
      - >-
        request what it used and what its volumes may hold. That moves the Pod to the end of the order, but frees nothing: also see what else
        fills the node.
      proposals:
      - {holder: container app, field: requests.ephemeral-storage, at: '', new: 16Mi}
      - {holder: container second, field: requests.ephemeral-storage, at: '', new: 1Gi}
      probes: []
  - given:
      message: 'The node was low on resource: ephemeral-storage. '
      app: {volumeMounts: [{name: data, mountPath: /data}, {name: free, mountPath: /free}]}
      second: {volumeMounts: [{name: free, mountPath: /free}]}
      volumes: [{name: data, emptyDir: {sizeLimit: 1Gi}}, {name: free, emptyDir: {}}]
    concludes:
      explanation:
      - Node n1 ran low on ephemeral-storage.
      - The kubelet's message leaves out emptyDir data (sizeLimit 1Gi), emptyDir free (no sizeLimit), which counts too.
      - 'The kubelet first evicts the Pods that use more than they request: the lowest priority first, then the largest excess.'
      nextSteps:
      - >-
        request what the Pod writes, including its volumes. A limit alone does not protect it. That moves the Pod to the end of the order, but
        frees nothing: also see what else fills the node.
      proposals: [{holder: container app, field: requests.ephemeral-storage, at: ''}]
      probes: [{container: app, command: [du, -sh, /free]}]
  - given:
      message: 'The node was low on resource: ephemeral-storage. '
      app: {volumeMounts: [{name: data, mountPath: /data}], resources: {requests: {ephemeral-storage: 1Gi}}}
      volumes: [{name: data, emptyDir: {sizeLimit: 1Gi}}]
    concludes:
      causeOfDeath: disk-pressure
      explanation:
      - Node n1 ran low on ephemeral-storage.
      - >-
        The kubelet reports no usage above the Pod's request. Such a Pod is evicted once all Pods above their request are gone, or if the kubelet
        has no statistics for it.
  - given:
      message: 'The node was low on resource: memory. Threshold quantity: 1048577, available: 1023Ki. Container app was using 9728Mi, request is 1Gi, has larger consumption of memory. '
      resources: {requests: {memory: 1Gi}}
    concludes:
      explanation:
      - 'Node n1 ran low on memory: 1023Ki left, below the eviction threshold of 2Mi.'
      - Container app used 9.5Gi, more than its request of 1Gi (set in its spec).
      - 'The kubelet first evicts the Pods that use more than they request: the lowest priority first, then the largest excess.'
      proposals: [{holder: container app, field: requests.memory, at: '', old: 1Gi, new: 12Gi}]
  - given: {message: 'The node was low on resource: pids. '}
    silent: true
  - about: a container that has reached its limit can still request more
    given:
      message: 'The node was low on resource: memory. Container app was using 70Mi, request is 16Mi, has larger consumption of memory. '
      resources: {requests: {memory: 16Mi}, limits: {memory: 70Mi}}
    concludes:
      proposals: [{holder: container app, field: requests.memory, at: '', old: 16Mi, new: 70Mi}]
  - about: usage is rounded up, so that it reads as more than the request
    given:
      message: 'The node was low on resource: memory. Pod web was using 51201Ki, request is 50Mi, has larger consumption of memory. '
      metadata: {name: web}
      spec: {resources: {requests: {memory: 50Mi}}}
    concludes:
      explanation:
      - Node n1 ran low on memory.
      - >-
        The Pod used 51Mi, more than its pod-level request of 50Mi. The kubelet first evicts the Pods that use more than they request: the
        lowest priority first, then the largest excess.

- name: without a request
  source: eviction.rankPIDPressure, eviction.rankDiskPressureFunc
  when: lowResource in keys of remedies
  conclude:
    causeOfDeath: if lowResource = "pids" then "pid-pressure" else "inode-pressure"
    explanation: >-
      [shortage, "Pods cannot request these. The kubelet evicts the Pod with the lowest priority first, and among equals the one that uses most."]
    nextSteps: '[remedies[lowResource] otherwise ""]'
    needsNodeReport: true
  examples:
  - given: {message: 'The node was low on resource: pids. Threshold quantity: 1k, available: 900. '}
    concludes:
      causeOfDeath: pid-pressure
      explanation:
      - 'Node n1 ran low on pids: 900 left, below the eviction threshold of 1000.'
      - Pods cannot request these. The kubelet evicts the Pod with the lowest priority first, and among equals the one that uses most.
      nextSteps:
      - find the Pod that leaks processes or threads. The kubelet's podPidsLimit keeps one Pod from using them all.
      needsNodeReport: true
  - given: {message: 'The node was low on resource: inodes. '}
    concludes:
      causeOfDeath: inode-pressure
      nextSteps:
      - find the Pod or the images with very many small files, and remove the files or move them to a persistent volume.
  - given: {message: 'The node was low on resource: memory. '}
    silent: true

- name: rejected on arrival
  source: eviction.managerImpl.Admit
  let:
    conditions: upTo(after(death.words, "["), "]")
    why: message "{theNode} had the condition {conditions} when the Pod arrived, so the Pod never ran."
  when: contains(death.words, "The node had condition") or startsWith(lowResource, "[")
  first:
  - when: conditions = "MemoryPressure"
    conclude:
      causeOfDeath: '"node-condition"'
      explanation: '[why + " A node that is low on memory rejects BestEffort Pods."]'
      nextSteps: '["give its containers the memory request that they need, and see what fills the node."] + bounds("memory")'
      proposals: list of raise(container, "requests", "memory", absent) for container in death.pod.appContainers
      needsNodeReport: true
  - conclude:
      causeOfDeath: '"node-condition"'
      explanation: '[why + " Its own requests and limits played no part."]'
      nextSteps: >-
        ["see what fills the node. If new Pods keep arriving there, their nodeName or a toleration overrides the node's taint."]
      needsNodeReport: true
  examples:
  - given: {message: 'Pod was rejected: The node had condition: [MemoryPressure]. ', app: {}}
    concludes:
      causeOfDeath: node-condition
      explanation:
      - >-
        Node n1 had the condition MemoryPressure when the Pod arrived, so the Pod never ran. A node that is low on memory rejects BestEffort
        Pods.
      nextSteps:
      - give its containers the memory request that they need, and see what fills the node.
      proposals: [{holder: container app, field: requests.memory, at: ''}]
      needsNodeReport: true
  - given: {message: 'The node was low on resource: [DiskPressure]. '}
    concludes:
      causeOfDeath: node-condition
      explanation:
      - Node n1 had the condition DiskPressure when the Pod arrived, so the Pod never ran. Its own requests and limits played no part.
      needsNodeReport: true
  - given: {message: 'The node was low on resource: memory. '}
    silent: true

tables:
  remedies:
    about: What helps if a node is low on something that Pods cannot request.
    by: [resource]
    gives: text
    rows:
      inodes: find the Pod or the images with very many small files, and remove the files or move them to a persistent volume.
      pids: find the Pod that leaks processes or threads. The kubelet's podPidsLimit keeps one Pod from using them all.

define:
  lowResource:
    about: What the node was low on. Empty for other messages.
    is: >-
      upTo(after(death.words, "The node was low on resource: "), ".")
  figure:
    about: The amount after some words of the message.
    given: {words: text}
    is: quantity(withoutEnd(withoutEnd(upTo(after(death.words, words), " "), ","), "."))
  usageOf:
    about: The usage of `Container NAME` or `Pod NAME` in the message.
    given: {subject: text}
    is: figure(subject + " was using ")
  shortage:
    about: What ran out.
    is: >-
      message "{theNode} ran low on {lowResource}"
      + (if figure("Threshold quantity: ") is absent then "."
      else ": " + left(orZero(figure("available: ")), false) + " left, below the eviction threshold of "
      + left(figure("Threshold quantity: "), true) + ".")
  left:
    about: An amount of what ran out.
    given: {size: quantity, isRoundedUp: boolean}
    is: if lowResource in keys of remedies then text(value(size)) else inWords(size, isRoundedUp)
  overuse:
    about: What a container used, beside the request that decided. During a resize, that is not the one in the spec.
    given: {container: DeadContainer}
    is: >-
      message "Container {container.name} used {inWords(container.usage, true)}"
      + (if lowResource = "memory" then "" else " for its logs and writable layer")
      + (if value(container.decisiveRequest) = 0 then ", and has no request."
      else if container.decisiveRequest = orZero(container.requests[lowResource])
      then ", more than its request of " + stated(container, "requests", lowResource) + "."
      else message ", more than the request of {container.decisiveRequest} that was in effect then.")
  usage:
    about: What the message says that a container used.
    given: {container: DeadContainer}
    is: orZero(usageOf("Container " + container.name))
  decisiveRequest:
    about: The request in the message. Kubelets before 1.27 wrote "exceeds its request of".
    given: {container: DeadContainer}
    is: >-
      orZero(quantity(withoutEnd(withoutEnd(item(split(after(after(death.words, "Container " + container.name + " was using "), " request "), " "), 1)
      otherwise "", ","), ".")))
  ownVolumes:
    about: The volumes for which a container is to request storage, those whose first writer it is.
    given: {container: DeadContainer, volumes: list of PodVolume}
    is: list of volume for volume in volumes where (item(volume.writers, 0).name otherwise "") = container.name
  neededBy:
    about: The request that covers the usage and the volumes of a container. It never exceeds the limit.
    given: {container: DeadContainer, volumes: list of PodVolume}
    is: >-
      capped(withRoom(container.usage) + (sum of volume.sizeOrZero for volume in ownVolumes(container, volumes)),
      container.limits[lowResource])
  withRoom:
    about: A usage plus a quarter, as a round amount.
    given: {used: quantity}
    is: binaryQuantity(roundedUp(value(used) + value(used) div 4, if used > 1Gi then 256Mi else 16Mi))
  capped:
    about: An amount, or the limit if that is lower.
    given: {wanted: quantity, limit: optional quantity}
    is: smaller(wanted, limit otherwise wanted)
