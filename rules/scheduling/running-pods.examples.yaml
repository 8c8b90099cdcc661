examples of:
  huge page limit of a running Pod:
  - about: a pod-level limit stays
    given: {other: {limits: {hugepages-2Mi: 4Mi}}, otherPodLevel: {limits: {hugepages-2Mi: 4Mi}}}
    silent: true
  - about: other resources get no such limit
    given: {other: {limits: {memory: 4Mi}}, otherPodLevel: {requests: {cpu: 1}}}
    silent: true
  - about: a field that Kubernetes does not know plays no part
    given:
      other: {limits: {hugepages-2Mi: 64Mi, cpu: 1}}
      otherPodLevel: {limits: {cpu: 1}, podlaw: {requests: {hugepages-2Mi: 2Mi}}}
    fills: {otherPodLevel.limits.hugepages-2Mi: 64Mi}
  - about: the limits count, not the requests
    given: {other: {requests: {hugepages-2Mi: 2Mi}, limits: {hugepages-2Mi: 4Mi}}, otherPodLevel: {requests: {cpu: 1}}}
    fills: {otherPodLevel.limits.hugepages-2Mi: 4Mi}
  - about: up to 1.36, amounts are added before rounding
    kubernetes: "1.36"
    given:
      nodePods.0.spec.containers:
      - {name: a, resources: {limits: {hugepages-2Mi: 400u}}}
      - {name: b, resources: {limits: {hugepages-2Mi: 400u}}}
      otherPodLevel: {requests: {cpu: 1}}
    fills: {otherPodLevel.limits.hugepages-2Mi: 1m}
  - about: from 1.37, each limit is rounded up before they are added
    since: "1.37"
    given:
      nodePods.0.spec.containers:
      - {name: a, resources: {limits: {hugepages-2Mi: 400u}}}
      - {name: b, resources: {limits: {hugepages-2Mi: 400u}}}
      otherPodLevel: {requests: {cpu: 1}}
    fills: {otherPodLevel.limits.hugepages-2Mi: 2m}

  request of a running Pod from its containers:
  - given: {other: {requests: {memory: 1Gi}}, otherPodLevel: {limits: {cpu: 2}}}
    fills: {otherPodLevel.requests.memory: 1Gi}
  - about: a pod-level request stays
    given: {other: {requests: {cpu: 1}}, otherPodLevel: {requests: {cpu: 2}, limits: {cpu: 2}}}
    silent: true
  - about: up to 1.36, pod-level requests alone copy nothing from the containers
    kubernetes: "1.36"
    given: {other: {requests: {cpu: 1, memory: 1Gi}}, otherPodLevel: {requests: {cpu: 2}}}
    silent: true
  - about: from 1.37, a pod-level request for another resource is enough
    since: "1.37"
    given: {other: {requests: {cpu: 1, memory: 1Gi}}, otherPodLevel: {requests: {cpu: 2}}}
    fills: {otherPodLevel.requests.memory: 1Gi}
  - about: up to 1.36, amounts are added before rounding
    kubernetes: "1.36"
    given:
      nodePods.0.spec.containers: [{name: a, resources: {requests: {cpu: 400u}}}, {name: b, resources: {requests: {cpu: 400u}}}]
      otherPodLevel: {limits: {memory: 1Gi}}
    fills: {otherPodLevel.requests.cpu: 1m}
  - about: from 1.37, each request is rounded up before they are added
    since: "1.37"
    given:
      nodePods.0.spec.containers: [{name: a, resources: {requests: {cpu: 400u}}}, {name: b, resources: {requests: {cpu: 400u}}}]
      otherPodLevel: {limits: {memory: 1Gi}}
    fills: {otherPodLevel.requests.cpu: 2m}

  limit of a running Pod from its containers:
  - about: a container without a limit gives none
    given: {other: {}, otherPodLevel: {requests: {cpu: 2}}}
    silent: true
  - about: the total of the containers, if it is above the request
    given: {other: {requests: {cpu: 1}, limits: {cpu: 3}}, otherPodLevel: {requests: {cpu: 2}}}
    fills: {otherPodLevel.limits.cpu: 3}
  - about: not before 1.37
    kubernetes: "1.36"
    given: {other: {limits: {cpu: 1}}, otherPodLevel: {requests: {cpu: 2}}}
    silent: true
  - about: not if one of two containers has no limit
    given: {other: {limits: {cpu: 1}}, nodePods.0.spec.containers.1: {resources: {requests: {cpu: 1}}}, otherPodLevel: {requests: {cpu: 2}}}
    silent: true
  - about: a field that Kubernetes does not know plays no part
    given: {other: {limits: {cpu: 1}}, otherPodLevel: {requests: {cpu: 2}, podlaw: {requests: {cpu: 1}}}}
    fills: {otherPodLevel.limits.cpu: 2}
