examples of:
  limit of an init container above the Pod's:
  - about: the pod-level request is no bound
    given: {container: {}, sidecar: {requests: {cpu: 1}, limits: {cpu: 2}}, podLevel: {requests: {cpu: 1}, limits: {cpu: 2}}}
    silent: true
  - kubernetes: "1.37"
    given: {container: {}, sidecar: {requests: {cpu: 1}, limits: {cpu: 3}}, podLevel: {requests: {cpu: 1}, limits: {cpu: 2}}}
    silent: true

  limit of an init container above the Pod's in an update:
  - about: an equal limit is valid
    given:
      container: {}
      sidecar: {requests: {cpu: 1}, limits: {cpu: 2}}
      podLevel: {requests: {cpu: 1}, limits: {cpu: 2}}
      oldContainer: {}
      oldSidecar: {requests: {cpu: 1}, limits: {cpu: 1}}
      oldPodLevel: {requests: {cpu: 1}, limits: {cpu: 2}}
    silent: true
  - kubernetes: "1.37"
    given:
      container: {}
      sidecar: {requests: {cpu: 1}, limits: {cpu: 3}}
      podLevel: {requests: {cpu: 1}, limits: {cpu: 2}}
      oldContainer: {}
      oldSidecar: {requests: {cpu: 1}, limits: {cpu: 1}}
      oldPodLevel: {requests: {cpu: 1}, limits: {cpu: 2}}
    silent: true
