examples of:
  node without memory:
  - about: a BestEffort Pod does not depend on the node's memory
    question: oomScore
    given: {container: {}, node: {status: {capacity: {memory: 0}}}}
    silent: true
  - about: the capacity counts, not the allocatable memory
    question: oomScore
    given: {container: {requests: {memory: 1Gi}}, node: {status: {allocatable: {memory: 1Gi}}}}
    refuses: ["node.status.capacity.memory: is missing or 0: add it to get OOM scores and cgroup values"]

  score:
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
  - about: from 1.37, a pod-level request below that of the containers changes nothing
    kubernetes: "1.37"
    given: {container: {requests: {memory: 2Gi}}, podLevel: {requests: {memory: 1Gi}}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {oomScoreAdj: {app: 875}}
  - about: exact to the byte
    given: {container: {requests: {memory: 500}}, node.status: {capacity: {memory: 1000}}}
    concludes: {oomScoreAdj: {app: 500}}
  - about: a single container gets all of the pod-level request
    given: {container: {}, podLevel: {requests: {memory: 500}}, node.status: {capacity: {memory: 1000}}}
    concludes: {oomScoreAdj: {app: 500}}
  - about: from 1.37, the share of a container is never negative
    kubernetes: "1.37"
    given: {container: {requests: {memory: 500}}, podLevel: {requests: {memory: 400}}, node.status: {capacity: {memory: 1000}}}
    concludes: {oomScoreAdj: {app: 500}}
