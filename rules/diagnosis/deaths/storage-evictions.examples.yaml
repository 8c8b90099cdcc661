examples of:
  size of a volume:
  - about: the budget grows with the volume, in the first container that has a limit
    given:
      message: 'Usage of EmptyDir volume "data" exceeds the limit "5M". '
      volumes: [{name: data, emptyDir: {sizeLimit: 5M}}, {name: ram, emptyDir: {medium: Memory}}]
      resources: {requests: {ephemeral-storage: 1Mi}}
      second: {resources: {limits: {ephemeral-storage: 1G}}}
      death.storage: {budget: 1Gi}
    concludes:
      causeOfDeath: volume-size
      explanation: [The Pod wrote more to emptyDir data than its sizeLimit of 5M. The kubelet does not report how much.]
      fixSteps:
      - write less there, use a persistent volume instead, or try twice the size.
      - The volume also counts against the Pod's storage budget of 1Gi, which has to grow by as much.
      probes: []
      proposals:
      - {purpose: trial, holder: volume data, field: sizeLimit, at: '', old: 5M, new: 10M}
      - {purpose: trial, holder: container second, field: limits.ephemeral-storage, at: '', old: 1G, new: 1005M}
  - about: a volume in memory whose size is no whole number of pages
    given:
      message: 'Usage of EmptyDir volume "data" exceeds the limit "5M". '
      volumes: [{name: data, emptyDir: {sizeLimit: 5M, medium: Memory}}]
      template: {volumes: [{name: data, emptyDir: {}}]}
    concludes:
      causeOfDeath: memory-volume-size
      explanation:
      - >-
        Volume data, an emptyDir in memory, was full. The kernel rounds its size up to whole pages, so it held slightly more than its
        sizeLimit of 5M, and the kubelet evicted the Pod.
      fixSteps:
      - give the sizeLimit in whole Mi. A full volume then only fails writes; if the files need more space, raise it further.
      proposals:
      - {purpose: need, holder: volume data, field: sizeLimit, at: 'template.spec.volumes[0].emptyDir.sizeLimit', old: 5M, new: 5Mi}
  - about: one with whole pages, which does not count against the budget
    given:
      message: 'Usage of EmptyDir volume "data" exceeds the limit "64Ki". '
      volumes: [{name: data, emptyDir: {sizeLimit: 64Ki, medium: Memory}}]
      death.storage: {budget: 1Gi}
    concludes:
      causeOfDeath: volume-size
      fixSteps: ['write less there, or try twice the size.']
      proposals: [{purpose: trial, holder: volume data, field: sizeLimit, at: '', old: 64Ki, new: 128Ki}]
  - about: the size is rounded up to the next Mi
    given:
      message: 'Usage of EmptyDir volume "data" exceeds the limit "1048577". '
      volumes: [{name: data, emptyDir: {sizeLimit: 1025Ki, medium: Memory}}]
    concludes:
      proposals: [{purpose: need, holder: volume data, field: sizeLimit, at: '', old: 1025Ki, new: 2Mi}]
  - about: the volume is full, so there is nothing to measure
    given:
      message: 'Usage of EmptyDir volume "data" exceeds the limit "5M". '
      app: {volumeMounts: [{name: data, mountPath: /data}]}
      volumes: [{name: data, emptyDir: {sizeLimit: 5M, medium: Memory}}]
    concludes:
      probes: null
  - about: twice 1.1Gi is no whole number of bytes
    given:
      message: 'Usage of EmptyDir volume "data" exceeds the limit "1181116006400m". '
      volumes: [{name: data, emptyDir: {sizeLimit: 1.1Gi}}]
      resources: {limits: {ephemeral-storage: 2Gi}}
      death.storage: {budget: 2Gi}
    concludes:
      proposals:
      - {purpose: trial, holder: volume data, field: sizeLimit, at: '', old: 1181116006400m, new: 2253Mi}
      - {purpose: trial, holder: container app, field: limits.ephemeral-storage, at: '', old: 2Gi, new: 3175Mi}

  budget of the Pod:
  - about: the logs of two containers can take a quarter of the budget
    given: {message: 'Pod ephemeral local storage usage exceeds the total limit of containers 400Mi. ', app: {}, second: {}}
    concludes:
      fixSteps:
      - >-
        write less, move large files to a persistent volume, or try a larger budget: the kubelet does not report how much the Pod used.
        Logs grow to 50Mi for each container before rotation deletes any, by default (the kubelet's containerLogMaxSize and
        containerLogMaxFiles).
  - about: a request above the budget says what the container needs
    given:
      message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. '
      resources: {requests: {ephemeral-storage: 7Mi}}
    concludes:
      proposals: [{purpose: need, holder: container app, field: limits.ephemeral-storage, at: '', new: 7Mi}]
  - about: a request that only equals the budget says nothing, so the new limit is a trial
    given:
      message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. '
      app: {resources: {limits: {ephemeral-storage: 6Mi}}}
      second: {resources: {requests: {ephemeral-storage: 6Mi}}}
    concludes:
      proposals: [{purpose: trial, holder: container second, field: limits.ephemeral-storage, at: '', new: 106Mi}]
  - about: the container that mounts the volumes gets their sizes on top
    given:
      message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. '
      app: {resources: {limits: {ephemeral-storage: 2Mi}}}
      second:
        resources: {limits: {ephemeral-storage: 4Mi}}
        volumeMounts: [{name: data, mountPath: /data}, {name: free, mountPath: /free}]
      volumes: [{name: data, emptyDir: {sizeLimit: 7Mi}}, {name: free, emptyDir: {}}, {name: unused, emptyDir: {sizeLimit: 1Gi}}]
    concludes:
      proposals: [{purpose: need, holder: container second, field: limits.ephemeral-storage, at: '', old: 4Mi, new: 11Mi}]
      probes: []
  - about: only an emptyDir on the disk counts
    given:
      message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. '
      app:
        resources: {limits: {ephemeral-storage: 6Mi}}
        volumeMounts: [{name: data, mountPath: /data}, {name: ram, mountPath: /ram}, {name: config, mountPath: /config}]
      second: {}
      volumes: [{name: data, emptyDir: {sizeLimit: 5Mi}}, {name: ram, emptyDir: {sizeLimit: 1Gi, medium: Memory}}, {name: config}]
    concludes:
      fixSteps:
      - >-
        write less, move large files to a persistent volume, or try a larger budget: the kubelet does not report how much the Pod used. Logs
        grow to 50Mi for each container before rotation deletes any, by default (the kubelet's containerLogMaxSize and
        containerLogMaxFiles).
      proposals: [{purpose: trial, holder: container app, field: limits.ephemeral-storage, at: '', old: 6Mi, new: 106Mi}]
      probes: [{container: app, command: [du, -sh, /data]}]
  - about: a sidecar shares the budget, and another init container does not
    given:
      message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. '
      spec: {initContainers: [{name: setup}, {name: side, restartPolicy: Always}]}
      app: {}
    concludes:
      explanation:
      - The Pod used more than its storage budget of 6Mi, which comes from the ephemeral-storage limits of its containers.
      - 'It covers all logs and writable layers. Containers without a limit use it, but add nothing to it: app, side.'
      proposals: [{purpose: trial, holder: container app, field: limits.ephemeral-storage, at: '', new: 106Mi}]

  limit of a container:
  - about: logs take less than a quarter of the limit
    given: {message: 'Container app exceeded its local ephemeral storage limit "201Mi". ', app: {}}
    concludes:
      fixSteps: ['log less, write files such as those in /tmp to a persistent volume, or try a higher limit.']
  - about: a resize cannot change ephemeral-storage, so the LimitRange has changed
    given:
      message: 'Container app exceeded its local ephemeral storage limit "5Mi". '
      resources: {limits: {ephemeral-storage: 5Mi}}
      death.defaults: [app/limits/ephemeral-storage]
      metadata:
        generation: 2
        managedFields: [{subresource: resize, time: '2027-01-01T00:00:00Z'}, {subresource: status, time: '2027-01-01T00:09:00Z'}]
      item: {default: {ephemeral-storage: 6Mi}}
    concludes:
      explanation:
      - >-
        The logs and the writable layer of container app grew beyond its ephemeral-storage limit of 5Mi (an earlier default of a
        LimitRange). Volumes do not count for this check, and the kubelet does not report how much it was.
  - about: the kubelet's own settings bound the logs
    given:
      message: 'Container app exceeded its local ephemeral storage limit "5Mi". '
      resources: {limits: {ephemeral-storage: 5Mi}}
      death.kubelet: {containerLogMaxSize: 1Mi, containerLogMaxFiles: 2}
    concludes:
      fixSteps:
      - >-
        log less, write files such as those in /tmp to a persistent volume, or try a higher limit. Logs grow to 2Mi for each
        container before rotation deletes any (the kubelet's containerLogMaxSize and containerLogMaxFiles).
      proposals: [{purpose: trial, holder: container app, field: limits.ephemeral-storage, at: '', old: 5Mi, new: 10Mi}]
