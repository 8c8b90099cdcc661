ruleset: oom-score
version: 0.2.0
about: >-
  The OOM score adjustment of containers, from -997 (ended last) to 1000 (ended first). The larger the part of the
  node's memory that a Burstable container requests, the lower its score.

for each:
  container: pod.allContainers

rules:
- name: node without memory
  source: qos.GetContainerOOMScoreAdjust
  for each: {}
  when: >-
    node is present and not pod.isNodeCritical and not pod.class in ["Guaranteed", "BestEffort"]
    and value(node.capacity["memory"] otherwise 0) = 0
  refuse: {field: node.status.capacity.memory, detail: must not be 0}
  examples:
  - about: the kubelet would divide by zero
    question: oomScore
    given: {container: {requests: {memory: 1Gi}}, node: {status: {capacity: {memory: 0}}}}
    refuses: ["node.status.capacity.memory: must not be 0"]
  - about: a BestEffort Pod does not depend on the node's memory
    question: oomScore
    given: {container: {}, node: {status: {capacity: {memory: 0}}}}
    silent: true
  - about: the capacity counts, not the allocatable memory
    question: oomScore
    given: {container: {requests: {memory: 1Gi}}, node: {status: {allocatable: {memory: 1Gi}}}}
    refuses: ["node.status.capacity.memory: must not be 0"]
  - question: oomScore
    given: {container: {requests: {memory: 1}}, node: {status: {capacity: {memory: 1}}}}
    silent: true

- name: score
  source: qos.GetContainerOOMScoreAdjust
  let:
    own: score(value(container.requests["memory"] otherwise 0) + pod.spareShare)
    least: >-
      (min of value(regular.requests["memory"] otherwise 0) for regular in pod.containers) otherwise 0
    sidecarScore: smaller(own, score(least + pod.spareShare))
    found: if container.sidecar and container in pod.initContainers then sidecarScore else own
  first:
  - when: pod.isNodeCritical
    conclude: {"oomScoreAdj[container.name]": -997}
  - when: pod.class = "Guaranteed"
    conclude: {"oomScoreAdj[container.name]": -997}
  - when: pod.class = "BestEffort"
    conclude: {"oomScoreAdj[container.name]": 1000}
  - when: found < 3
    conclude: {"oomScoreAdj[container.name]": 3}
  - when: found = 1000
    conclude: {"oomScoreAdj[container.name]": 999}
  - conclude: {"oomScoreAdj[container.name]": found}
  examples:
  - about: one sixteenth of the node's memory lowers the score by 62
    given: {container: {requests: {memory: 1Gi}}, node: {status: {capacity: {memory: 16Gi}}}}
    concludes: {oomScoreAdj: {app: 938}}
  - about: Guaranteed
    given: {container: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}, node: {status: {capacity: {memory: 16Gi}}}}
    concludes: {oomScoreAdj: {app: -997}}
  - about: BestEffort
    given: {container: {}, node: {status: {capacity: {memory: 16Gi}}}}
    concludes: {oomScoreAdj: {app: 1000}}
  - about: a Burstable container without a memory request stays below BestEffort
    given: {container: {requests: {cpu: 1}}, node: {status: {capacity: {memory: 16Gi}}}}
    concludes: {oomScoreAdj: {app: 999}}
  - about: a Burstable container that requests all memory stays above the kubelet
    given: {container: {requests: {memory: 16Gi}}, node: {status: {capacity: {memory: 16Gi}}}}
    concludes: {oomScoreAdj: {app: 3}}
  - about: the score of a sidecar is not above that of the regular container with the smallest request
    given:
      container: {requests: {memory: 4Gi}}
      secondContainer: {requests: {memory: 2Gi}}
      sidecar: {}
      node: {status: {capacity: {memory: 16Gi}}}
    concludes: {oomScoreAdj: {app: 750, log: 875, proxy: 875}}
  - about: pod-level requests beyond those of the containers are divided among them
    given:
      container: {requests: {memory: 1Gi}}
      secondContainer: {requests: {memory: 1Gi}}
      podLevel: {requests: {memory: 6Gi}}
      node: {status: {capacity: {memory: 16Gi}}}
    concludes: {oomScoreAdj: {app: 813, log: 813}}
  - about: a node-critical Pod, whatever its class
    given:
      pod.spec: {priority: 2000001000, priorityClassName: system-node-critical}
      container: {}
      node: {status: {capacity: {memory: 16Gi}}}
    concludes: {oomScoreAdj: {app: -997}}
  - about: the class in the status takes precedence
    given: {container: {requests: {memory: 16Gi}}, pod.status: {qosClass: BestEffort}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {oomScoreAdj: {app: 1000}}
  - about: never below 3
    given: {container: {requests: {memory: 998}}, node.status: {capacity: {memory: 1000}}}
    concludes: {oomScoreAdj: {app: 3}}
  - about: up to 1.36, pod-level requests below those of the containers raise the score
    kubernetes: "1.36"
    given: {container: {requests: {memory: 2Gi}}, podLevel: {requests: {memory: 1Gi}}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {oomScoreAdj: {app: 938}}
  - kubernetes: "1.37"
    given: {container: {requests: {memory: 2Gi}}, podLevel: {requests: {memory: 1Gi}}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {oomScoreAdj: {app: 875}}
  - about: exact to the byte
    given: {container: {requests: {memory: 500}}, node.status: {capacity: {memory: 1000}}}
    concludes: {oomScoreAdj: {app: 500}}
  - given: {container: {}, podLevel: {requests: {memory: 500}}, node.status: {capacity: {memory: 1000}}}
    concludes: {oomScoreAdj: {app: 500}}
  - kubernetes: "1.37"
    given: {container: {requests: {memory: 500}}, podLevel: {requests: {memory: 400}}, node.status: {capacity: {memory: 1000}}}
    concludes: {oomScoreAdj: {app: 500}}

internal: true
define:
  score:
    about: The score for a memory request. The calculation can overflow int64.
    given: {memory: int64}
    is: 1000 - ((1000 * memory) div value(node.capacity["memory"] otherwise 0) otherwise 0)
  spareShare:
    about: >-
      The pod-level memory request beyond the requests of the containers, divided among them. Before 1.37, it can
      be negative, which raises scores above 1000.
    given: {pod: Pod}
    versions:
    - until: "1.37"
      is: if pod.asksAsAWhole then pod.spare div size(pod.allContainers) otherwise 0 else 0
    - since: "1.37"
      is: if pod.asksAsAWhole then larger(pod.spare, 0) div size(pod.allContainers) otherwise 0 else 0
  asksAsAWhole:
    about: Whether the Pod has a pod-level memory request above 0.
    given: {pod: Pod}
    is: (pod.podLevelRequests["memory"] otherwise 0) != 0
  spare:
    about: The pod-level memory request beyond the requests of the containers.
    given: {pod: Pod}
    is: value(pod.podLevelRequests["memory"] otherwise 0) - value(pod.effectiveRequests["memory"] otherwise 0)
