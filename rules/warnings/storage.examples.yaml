examples of:
  lone limit:
  - given:
      changedRuleSets: [local-storage/over-its-own-limits]
      container: {limits: {ephemeral-storage: 1Gi}}
      pod.spec.containers.1: {name: logs}
    silent: true
  - given: {changedRuleSets: [storage-budget], container: {limits: {ephemeral-storage: 1Gi}}, pod.spec.containers.1: {name: logs}}
    silent: true
  - given:
      container: {limits: {ephemeral-storage: 6Gi}}
      "pod.spec.containers.1": {name: bar, image: b, resources: {limits: {ephemeral-storage: 6Gi}}}
    silent: true

  volume above budget:
  - given:
      changedRuleSets: [local-storage/over-its-own-limits]
      container: {limits: {ephemeral-storage: 1Gi}}
      pod.spec.volumes: [{name: data, emptyDir: {sizeLimit: 2Gi}}]
    silent: true
  - about: a limit would replace the default request
    given: {container: {}, limitRange: {default: {ephemeral-storage: 1Gi}}, volume: {emptyDir: {sizeLimit: 5Gi}}}
    warns:
    - >-
      spec.volumes[0] can never reach its sizeLimit of 5Gi: the kubelet evicts the pod above 1Gi, the total of its
      ephemeral-storage limits. Raise these limits, or lower the sizeLimit. A limit without a request becomes the request, so set both
  - about: overhead adds to the budget
    given:
      container: {requests: {ephemeral-storage: 0}, limits: {ephemeral-storage: 1Gi}}
      pod.spec.overhead: {ephemeral-storage: 1Gi}
      volume: {emptyDir: {sizeLimit: 5Gi}}
    warns:
    - >-
      spec.volumes[0] can never reach its sizeLimit of 5Gi: the kubelet evicts the pod above 2Gi, the total of its
      ephemeral-storage limits. Raise these limits, or lower the sizeLimit
  - about: but not to a budget of 0
    given: {container: {limits: {ephemeral-storage: 0}}, pod.spec.overhead: {ephemeral-storage: 1Gi}, volume: {emptyDir: {sizeLimit: 5Gi}}}
    warns:
    - >-
      spec.volumes[0] can never reach its sizeLimit of 5Gi: the kubelet evicts the pod above 0, the total of its
      ephemeral-storage limits. Raise these limits, or lower the sizeLimit
  - about: overhead alone is no budget
    given: {container: {}, pod.spec.overhead: {ephemeral-storage: 1Gi}, volume: {emptyDir: {sizeLimit: 5Gi}}}
    silent: true
  - {given: {container: {limits: {ephemeral-storage: 1Gi}}, volume: {emptyDir: {}}}, silent: true}
  - {given: {container: {requests: {ephemeral-storage: 1Gi}}, volume: {emptyDir: {sizeLimit: 5Gi}}}, silent: true}
  - {given: {container: {limits: {ephemeral-storage: 1Gi}}, volume: {emptyDir: {medium: Memory, sizeLimit: 5Gi}}}, silent: true}

  memory volume above limit:
  - about: a default limit beside a request of its own
    given:
      container: {requests: {memory: 1Mi}}
      limitRange: {default: {memory: 32Mi}}
      pod.spec.containers.0.volumeMounts: [{name: scratch}]
      volume: {emptyDir: {medium: Memory, sizeLimit: 1Gi}}
    warns:
    - >-
      spec.volumes[0] has a sizeLimit of 1Gi in memory, but its files count against the memory limit of container app,
      which is killed at 32Mi. That is the default of a LimitRange. Set a higher limit, or lower the sizeLimit
  - about: other defaults play no part
    given:
      container: {limits: {memory: 32Mi}}
      sidecar: {}
      limitRange: {default: {cpu: 1, memory: 32Mi}}
      pod.spec.containers.0.volumeMounts: [{name: scratch}]
      volume: {emptyDir: {medium: Memory, sizeLimit: 1Gi}}
    warns:
    - >-
      spec.volumes[0] has a sizeLimit of 1Gi in memory, but its files count against the memory limit of container app,
      which is killed at 32Mi. Raise that limit, or lower the sizeLimit
  - about: the smallest limit of its writers
    given:
      container: {limits: {memory: 900Mi}}
      sidecar: {limits: {memory: 100Mi}}
      pod.spec.containers.0.volumeMounts: [{name: scratch}]
      pod.spec.initContainers.0.volumeMounts: [{name: scratch}]
      volume: {emptyDir: {medium: Memory, sizeLimit: 100Mi}}
    warns:
    - >-
      spec.volumes[0] has a sizeLimit of 100Mi in memory, but its files count against the memory limit of init container proxy,
      which is killed at 100Mi. Raise that limit, or lower the sizeLimit; if the container only reads, mount the volume readOnly
  - about: the limit kills, not the request
    given:
      container: {requests: {memory: 16Mi}, limits: {memory: 32Mi}}
      pod.spec.containers.0.volumeMounts: [{name: scratch}]
      volume: {emptyDir: {medium: Memory, sizeLimit: 31Mi}}
    silent: true
  - about: without a limit of its own, a container has that of the Pod
    given:
      container: {requests: {memory: 16Mi}}
      podLevel: {limits: {memory: 32Mi}}
      pod.spec.containers.0.volumeMounts: [{name: scratch}]
      volume: {emptyDir: {medium: Memory, sizeLimit: 1Gi}}
    warns:
    - >-
      spec.volumes[0] has a sizeLimit of 1Gi in memory, but its files count against the memory limit of container app,
      which is killed at 32Mi. Raise that limit, or lower the sizeLimit
  - about: a limit of 0 is none
    given:
      container: {limits: {memory: 0}}
      podLevel: {limits: {memory: 1}}
      pod.spec.containers.0.volumeMounts: [{name: scratch}]
      volume: {emptyDir: {medium: Memory, sizeLimit: 4Ki}}
    warns:
    - >-
      spec.volumes[0] has a sizeLimit of 4Ki in memory, but its files count against the memory limit of container app,
      which is killed at 1. Raise that limit, or lower the sizeLimit
  - given:
      container: {limits: {memory: 32Mi}}
      pod.spec.containers.0.volumeMounts: [{name: scratch}]
      volume: {emptyDir: {medium: Memory, sizeLimit: 31Mi}}
    silent: true
  - given:
      container: {limits: {memory: 32Mi}}
      pod.spec.containers.0.volumeMounts: [{name: scratch, readOnly: true}, {name: other}]
      volume: {emptyDir: {medium: Memory, sizeLimit: 1Gi}}
    silent: true
  - given:
      container: {limits: {memory: 32Mi}}
      pod.spec.containers.0.volumeMounts: [{name: scratch}]
      volume: {emptyDir: {sizeLimit: 1Gi}}
    silent: true
  - given:
      container: {}
      podLevel: {limits: {memory: 0}}
      pod.spec.containers.0.volumeMounts: [{name: scratch}]
      volume: {emptyDir: {medium: Memory, sizeLimit: 1Gi}}
    silent: true

  memory volume evicts when full:
  - given: {changedRuleSets: [local-storage/*], container: {}, pod.spec.volumes: [{name: data, emptyDir: {medium: Memory, sizeLimit: 1M}}]}
    silent: true
  - given: {container: {limits: {memory: 2}}, volume: {emptyDir: {medium: Memory, sizeLimit: 1}}}
    warns:
    - >-
      spec.volumes[0] gets the pod evicted when it is full: the kernel rounds its sizeLimit of 1 up to whole pages,
      so it can hold more than that. Use a multiple of 4Ki, such as 1Mi
  - {given: {container: {}, volume: {emptyDir: {medium: Memory, sizeLimit: 4Ki}}}, silent: true}
  - {given: {container: {}, volume: {emptyDir: {medium: Memory}}}, silent: true}
  - {given: {container: {}, volume: {emptyDir: {sizeLimit: 5M}}}, silent: true}
  - about: the limit of the Pod comes first
    given: {container: {limits: {memory: 5M}}, volume: {emptyDir: {medium: Memory, sizeLimit: 5M}}}
    silent: true
