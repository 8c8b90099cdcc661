examples of:
  requests removed:
  - about: up to 1.35, plain init containers are not checked here
    kubernetes: "1.35"
    given:
      container: {}
      oldContainer: {}
      pod.spec.initContainers: [{name: a, image: b}]
      oldPod.spec.initContainers: [{name: a, image: b, resources: {requests: {cpu: 1}}}]
    silent: true
  - kubernetes: "1.36"
    given:
      container: {}
      oldContainer: {}
      pod.spec.initContainers: [{name: a, image: b}]
      oldPod.spec.initContainers: [{name: a, image: b, resources: {requests: {cpu: 1}}}]
    denies: [resource requests cannot be removed]

  regular container:
  - about: up to 1.36, a container with device claims always differs
    kubernetes: "1.36"
    given:
      pod.spec.resourceClaims: [{name: gpu}]
      container: {claims: [{name: gpu}]}
      oldPod.spec.resourceClaims: [{name: gpu}]
      oldContainer: {claims: [{name: gpu}]}
    denies: [only cpu and memory resources are mutable]
  - kubernetes: "1.37"
    given:
      pod.spec.resourceClaims: [{name: gpu}]
      container: {claims: [{name: gpu}]}
      oldPod.spec.resourceClaims: [{name: gpu}]
      oldContainer: {claims: [{name: gpu}]}
    silent: true
  - about: in 1.34, Kubernetes does not notice additions to a missing list
    kubernetes: "1.34"
    given:
      container: {requests: {cpu: 1, example.com/gpu: 1}, limits: {example.com/gpu: 1}}
      oldContainer: {requests: {cpu: 1, example.com/gpu: 1}}
    silent: true
  - kubernetes: "1.35"
    given:
      container: {requests: {cpu: 1, example.com/gpu: 1}, limits: {example.com/gpu: 1}}
      oldContainer: {requests: {cpu: 1, example.com/gpu: 1}}
    denies: [only cpu and memory resources are mutable]
  - about: from 1.38, resize-remainder reports it
    kubernetes: "1.38"
    given: {container: {limits: {example.com/gpu: 2}}, oldContainer: {limits: {example.com/gpu: 1}}}
    silent: true

  init container:
  - about: before 1.34, new device claims are dropped
    kubernetes: "1.33"
    given:
      container: {}
      oldContainer: {}
      pod.spec.initContainers: [{name: a, image: b, resources: {claims: [{name: gpu}]}}]
      oldPod.spec.initContainers: [{name: a, image: b}]
    silent: true
  - about: up to 1.35, an unchanged plain init container with device claims does not differ
    kubernetes: "1.35"
    given:
      container: {}
      oldContainer: {}
      pod.spec.resourceClaims: [{name: gpu}]
      oldPod.spec.resourceClaims: [{name: gpu}]
      pod.spec.initContainers: [{name: a, image: b, resources: {claims: [{name: gpu}]}}]
      oldPod.spec.initContainers: [{name: a, image: b, resources: {claims: [{name: gpu}]}}]
    silent: true
  - kubernetes: "1.37"
    given: {container: {}, oldContainer: {}, sidecar: {limits: {example.com/gpu: 2}}, oldSidecar: {limits: {example.com/gpu: 1}}}
    denies: ["only cpu and memory resources for init or sidecar containers are mutable"]
  - about: from 1.38, resize-remainder reports it
    kubernetes: "1.38"
    given: {container: {}, oldContainer: {}, sidecar: {limits: {example.com/gpu: 2}}, oldSidecar: {limits: {example.com/gpu: 1}}}
    silent: true

  init container that would have to start again:
  - about: up to 1.35, it cannot be resized at all
    kubernetes: "1.35"
    given:
      container: {}
      oldContainer: {}
      pod.spec.initContainers:
      - {name: a, image: b, resources: {requests: {cpu: 2}}, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}
      oldPod.spec.initContainers:
      - {name: a, image: b, resources: {requests: {cpu: 1}}, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}
    silent: true
  - about: a new resize policy alone counts as a resize
    until: "1.38"
    given:
      container: {}
      oldContainer: {}
      pod.spec.initContainers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
      oldPod.spec.initContainers: [{name: a, image: b}]
    denies: ["non-sidecar init containers with a resize policy of RestartContainer cannot be resized"]
  - about: from 1.38, it does not
    since: "1.38"
    given:
      container: {}
      oldContainer: {}
      pod.spec.initContainers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
      oldPod.spec.initContainers: [{name: a, image: b}]
    silent: true
  lower memory limit without a restart:
  - given: {container: {limits: {memory: 1Gi}}, oldContainer: {limits: {memory: 1Gi}}}
    silent: true
  - given:
      container: {limits: {memory: 1Gi}}
      oldContainer: {limits: {cpu: 1}}
      pod.spec.containers.0.resizePolicy:
      - {resourceName: cpu, restartPolicy: RestartContainer}
      - {resourceName: memory, restartPolicy: NotRequired}
    denies: [memory limits cannot be added unless resizePolicy is RestartContainer]
  - given: {container: {}, oldContainer: {}, sidecar: {limits: {memory: 1Gi}}, oldSidecar: {limits: {memory: 2Gi}}}
    denies: [memory limits cannot be decreased unless resizePolicy is RestartContainer]
  - kubernetes: "1.34"
    given: {container: {limits: {memory: 1Gi}}, oldContainer: {limits: {memory: 2Gi}}}
    silent: true

  size of a volume on disk:
  - about: an unchanged size, and volumes that resize-remainder reports
    given:
      container: {}
      oldContainer: {}
      pod.spec.volumes: [{name: a, emptyDir: {sizeLimit: 1Gi}}, {name: b, emptyDir: {}}, {name: c, emptyDir: {sizeLimit: 1Gi}},
        {name: d, secret: {secretName: s}}]
      oldPod.spec.volumes: [{name: a, emptyDir: {sizeLimit: 1024Mi}}, {name: other, emptyDir: {sizeLimit: 1Gi}},
        {name: c, secret: {secretName: s}}, {name: d, emptyDir: {sizeLimit: 1Gi}}]
    silent: true
  - about: sizes are not compared if a volume was removed
    given:
      container: {}
      oldContainer: {}
      pod.spec.volumes: [{name: a, emptyDir: {sizeLimit: 2Gi}}]
      oldPod.spec.volumes: [{name: a, emptyDir: {sizeLimit: 1Gi}}, {name: b, emptyDir: {}}]
    silent: true
  - about: a size cannot be added or removed either
    given:
      container: {}
      oldContainer: {}
      pod.spec.volumes: [{name: a, emptyDir: {sizeLimit: 1Gi}}, {name: b, emptyDir: {}}, {name: c, emptyDir: {}}]
      oldPod.spec.volumes: [{name: a, emptyDir: {}}, {name: b, emptyDir: {sizeLimit: 1Gi}}, {name: c, emptyDir: {}}]
    denies:
    - sizeLimit is only mutable for memory-backed emptyDir volumes
    - sizeLimit is only mutable for memory-backed emptyDir volumes
  - about: 1.37 restores no volume if a container was added, but does not check their sizes
    kubernetes: "1.37"
    given:
      container: {}
      oldContainer: {}
      sidecar: {}
      pod.spec.volumes: [{name: a, emptyDir: {sizeLimit: 2Gi}}]
      oldPod.spec.volumes: [{name: a, emptyDir: {sizeLimit: 1Gi}}]
    silent: true
