examples of:
  no maximum:
  - given:
      hard: {cpu: 9}
      object: {apiVersion: serving.knative.dev/v1, kind: Service}
      podMetadata: {annotations: {autoscaling.knative.dev/max-scale: "1"}}
    silent: true
  - about: its Pods need nothing of the quota
    given: {hard: {cpu: 9}, object: {apiVersion: serving.knative.dev/v1, kind: Service}, template: {quotaUsage: {q/cpu: 0}}}
    silent: true

  queue proxy:
  - given:
      object: {apiVersion: serving.knative.dev/v1, kind: Service, templates: [{object: {kind: Pod}, quotaUsage: {q/pods: 1}}]}
      limitRanges.0.spec: {limits: [{type: Pod, max: {cpu: 1}}]}
    warns: ["Knative adds the container queue-proxy, and whether LimitRange bounds allows it depends on the cluster"]
  - given:
      object: {apiVersion: serving.knative.dev/v1, kind: Service, templates: [{object: {kind: Pod}, quotaUsage: {q/pods: 1}}]}
      limitRanges.0.spec: {limits: [{type: Container, min: {cpu: 100m}}]}
    warns: ["Knative adds the container queue-proxy, and whether LimitRange bounds allows it depends on the cluster"]
  - given:
      object: {apiVersion: serving.knative.dev/v1, kind: Service, templates: [{object: {kind: Pod}, quotaUsage: {q/pods: 1}}]}
      limitRanges.0.spec: {limits: [{type: Container, maxLimitRequestRatio: {cpu: 4}}]}
    warns: ["Knative adds the container queue-proxy, and whether LimitRange bounds allows it depends on the cluster"]
  - about: a maximum for containers only gives the proxy its limit
    given:
      object: {apiVersion: serving.knative.dev/v1, kind: Service, templates: [{object: {kind: Pod}, quotaUsage: {q/pods: 1}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {cpu: 1}}]}
    silent: true

  Ray containers:
  - given:
      object: {kind: RayCluster, byKind: {RayCluster: {spec: {enableInTreeAutoscaling: true}}}}
      limitRanges.0.spec: {limits: [{type: Pod}]}
    warns: ["KubeRay adds the container autoscaler, with 500m cpu and 512Mi, which LimitRange bounds may reject"]
  - about: the autoscaler is exactly within the bounds
    given:
      object: {kind: RayCluster, byKind: {RayCluster: {spec: {enableInTreeAutoscaling: true}}}, templates: [{}]}
      limitRanges.0.spec: {limits: [{type: Container, min: {cpu: 500m, memory: 512Mi}, max: {cpu: 500m, memory: 512Mi}}]}
    silent: true
  - given: {object: {kind: RayCluster, templates: [{}, {}]}, limitRanges.0.spec: {limits: [{type: Container, min: {cpu: 201m}}]}}
    warns: ["KubeRay adds the init container wait-gcs-ready, with 200m cpu and 256Mi, which LimitRange bounds may reject"]
  - about: the init container is exactly within the bounds
    given:
      object: {kind: RayCluster, templates: [{}, {}]}
      limitRanges.0.spec:
        limits: [{type: Pod, min: {cpu: 1}}, {type: Container, min: {cpu: 200m, memory: 256Mi}, max: {cpu: 200m, memory: 256Mi}}]
    silent: true
  - about: one warning is enough
    given:
      object: {kind: RayCluster, byKind: {RayCluster: {spec: {enableInTreeAutoscaling: true}}}, templates: [{}, {}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {cpu: 100m}}]}
    warns: ["KubeRay adds the container autoscaler, with 500m cpu and 512Mi, which LimitRange bounds may reject"]

  neighbour:
  - about: a quota that counts nothing of the known objects has no sum to leave open
    given:
      hard: {cpu: 9}
      resourceQuotas.1: {metadata: {name: other}, spec: {hard: {memory: 1Gi}}}
      template: {}
      second: {kind: HelmRelease, unknownUsage: true}
    warns: ["HelmRelease second uses an unknown part of this quota, so the total is not checked"]
  - about: a running workload needs quota to replace its Pods
    given:
      hard: {cpu: 9}
      object: {metadata: {uid: a}}
      template: {}
      second: {apiVersion: serving.knative.dev/v1, kind: Service, templates: [{copies: 1, quotaUsage: {q/cpu: 1}}]}
    warns: ["Service second uses an unknown part of this quota, so the total is not checked"]
  - given: {hard: {cpu: 9}, object: {kind: Pod}, podSpec: {}, second: {kind: HelmRelease, unknownUsage: true}}
    warns: ["HelmRelease second uses an unknown part of this quota, so the total is not checked"]
  - about: the usage includes a stored object
    given: {hard: {cpu: 9}, template: {}, second: {kind: HelmRelease, metadata: {uid: a}, unknownUsage: true}}
    silent: true
  - about: a Knative Route has no Pods
    given: {hard: {cpu: 9}, template: {}, second: {apiVersion: serving.knative.dev/v1, kind: Route}}
    silent: true
  - given: {hard: {count/replicasets.apps: 20}, template: {}, second: {kind: HelmRelease, unknownUsage: true}}
    silent: true
