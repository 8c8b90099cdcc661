examples of:
  guaranteed class lost:
  - given: {changedRuleSets: [qos-class/*], container: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}, sidecar: {}}
    silent: true
  - given: {changedRuleSets: [qos-class/class], container: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}, sidecar: {}}
    silent: true
  - about: the request of the sidecar is lower than its limit
    given:
      container: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}
      sidecar: {requests: {cpu: 100m}, limits: {cpu: 1, memory: 1Gi}}
    warns:
    - the pod is Burstable instead of Guaranteed, because container proxy does not have equal requests and limits of cpu
  - about: no container has equal requests and limits
    given: {container: {requests: {cpu: 100m}, limits: {cpu: 1, memory: 1Gi}}, sidecar: {requests: {cpu: 1, memory: 1Gi}}}
    silent: true
  - about: limits alone ask for no class
    given: {container: {limits: {cpu: 1, memory: 1Gi}}, sidecar: {}}
    silent: true
  - about: a default limit that happens to equal the request asks for no class
    given: {container: {requests: {cpu: 1, memory: 1Gi}}, sidecar: {requests: {cpu: 100m}}, limitRange: {default: {cpu: 1, memory: 1Gi}}}
    silent: true
  - about: a helper with limits alone does not take back the wish
    given:
      pod.spec.containers:
      - {name: app, image: a, resources: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}}
      - {name: capped, image: a, resources: {limits: {cpu: 1, memory: 1Gi}}}
      - {name: logs, image: a}
    warns: ["the pod is Burstable instead of Guaranteed, because container logs does not have equal requests and limits of cpu and memory"]
  - about: nobody asked for the class
    given: {container: {requests: {cpu: 1}}, sidecar: {}}
    silent: true
  - about: only a helper has equal requests and limits
    given: {container: {}, sidecar: {limits: {cpu: 1, memory: 1Gi}}}
    silent: true
  - about: the equal amounts are defaults
    given: {container: {}, sidecar: {requests: {cpu: 100m}}, limitRange: {default: {cpu: 1, memory: 1Gi}}}
    silent: true
  - about: another regular container is allowed to burst
    given:
      pod.spec.containers:
      - {name: app, image: a, resources: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}}
      - {name: worker, image: a, resources: {requests: {cpu: 100m}, limits: {cpu: 1, memory: 1Gi}}}
    silent: true
  - given:
      pod.spec.containers:
      - {name: app, image: a, resources: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}}
      - {name: worker, image: a, resources: {requests: {cpu: 100m}}}
    silent: true
  - about: another regular container was forgotten, and gets defaults
    given:
      pod.spec.containers:
      - {name: app, image: a, resources: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}}
      - {name: logs, image: a}
      limitRange: {default: {cpu: 1}, defaultRequest: {cpu: 100m}}
    warns:
    - the pod is Burstable instead of Guaranteed, because container logs does not have equal requests and limits of cpu and memory
