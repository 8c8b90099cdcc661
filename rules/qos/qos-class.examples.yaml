examples of:
  class:
  - given: {container: {}}
    concludes: {qosClass: BestEffort}
  - given: {container: {requests: {cpu: 1}}}
    concludes: {qosClass: Burstable}
  - about: 0 counts as not set
    given: {container: {limits: {cpu: 0, memory: 0}}}
    concludes: {qosClass: BestEffort}
  - about: a limit alone is enough for Burstable
    given: {container: {requests: {cpu: 0}, limits: {cpu: 1}}}
    concludes: {qosClass: Burstable}
  - about: so are pod-level requests
    given: {container: {}, podLevel: {requests: {cpu: 1}}}
    concludes: {qosClass: Burstable}
  - about: every container must have limits, even if the totals are equal
    given:
      container: {requests: {cpu: 1, memory: 1Gi}}
      "pod.spec.containers.1": {name: b, image: b, resources: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 2, memory: 2Gi}}}
    concludes: {qosClass: Burstable}
  - {since: "1.37", given: {container: {requests: {cpu: 1}}, podLevel: {}}, concludes: {qosClass: Burstable}}
  - since: "1.37"
    given: {container: {}, podLevel: {requests: {cpu: 1, memory: 1}, limits: {cpu: 2, memory: 1}}}
    concludes: {qosClass: Burstable}
  - about: up to 1.36, the totals are compared, not the containers
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 2}, limits: {cpu: 1, memory: 1}}
      "pod.spec.containers.1": {name: b, image: b, resources: {requests: {cpu: 1}, limits: {cpu: 2, memory: 1}}}
    concludes: {qosClass: Guaranteed}
  - about: but each container needs both limits
    given:
      container: {requests: {cpu: 2}, limits: {cpu: 1, memory: 1}}
      "pod.spec.containers.1": {name: b, image: b, resources: {requests: {cpu: 1}, limits: {cpu: 2}}}
    concludes: {qosClass: Burstable}
  - about: and the totals must be equal
    given: {container: {requests: {cpu: 2}, limits: {cpu: 1, memory: 1}}}
    concludes: {qosClass: Burstable}
  - about: up to 1.36, a negative amount counts as not set
    kubernetes: "1.36"
    given: {container: {requests: {cpu: -1}}}
    concludes: {qosClass: BestEffort}
  - about: so it does not lower the total either
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 2}, limits: {cpu: 1, memory: 1}}
      sidecar: {requests: {cpu: -1}, limits: {cpu: 1, memory: 1}}
    concludes: {qosClass: Guaranteed}
  - since: "1.37"
    given:
      container: {requests: {cpu: 2}, limits: {cpu: 1, memory: 1}}
      sidecar: {requests: {cpu: 1}, limits: {cpu: 2, memory: 1}}
    concludes: {qosClass: Burstable}
  - {since: "1.37", given: {container: {requests: {cpu: -1}}}, concludes: {qosClass: Burstable}}
  - about: a limit of 0 is none, although the request equals it
    given: {container: {limits: {cpu: 0, memory: 1Gi}}}
    concludes: {qosClass: Burstable}
  - {given: {container: {requests: {cpu: 1m}}}, concludes: {qosClass: Burstable}}
  - about: pod-level huge pages alone hide the containers
    until: "1.38"
    given: {container: {requests: {cpu: 1}}, podLevel: {limits: {hugepages-2Mi: 2Mi}}}
    question: storedPod
    concludes: {qosClass: BestEffort}
  - about: from 1.38, only pod-level cpu and memory do
    since: "1.38"
    given: {container: {requests: {cpu: 1}}, podLevel: {limits: {hugepages-2Mi: 2Mi}}}
    question: storedPod
    concludes: {qosClass: Burstable}
