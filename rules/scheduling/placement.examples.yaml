examples of:
  Pod of another node:
  - about: a Node without a name may be any
    question: placement
    given: {node.metadata: {name: ""}, nodePods: [{spec: {nodeName: b}}]}
    silent: true

  the Pod of the request:
  - about: the Pod takes the UID, annotation and priority of its namesake in the same namespace
    question: placement
    given:
      container: {}
      nodePods:
      - {metadata: {name: web, namespace: shop}}
      - {metadata: {name: web, namespace: default, uid: u, annotations: {kubernetes.io/config.mirror: m}}, spec: {priority: 3}}
    concludes:
      arrival:
        index: 1
        patch:
          podlaw: {presence: running}
          metadata: {uid: u, annotations: {kubernetes.io/config.mirror: m}}
          spec: {priority: 3}
          status: {qosClass: BestEffort}
  - about: the same UID is the same Pod, whatever its name
    question: placement
    given:
      container: {}
      pod.metadata: {uid: u}
      pod.spec: {priorityClassName: high}
      priorityClass: {metadata: {name: high}, value: 7}
      nodePods: [{metadata: {name: api, uid: u}}]
    concludes: {arrival: {index: 0, patch: {podlaw: {presence: running}, spec: {priority: 7}, status: {qosClass: BestEffort}}}}
  - about: the Pod of a DaemonSet is marked
    question: placement
    given: {container: {}, owner: {kind: DaemonSet}}
    concludes: {arrival: {patch: {podlaw: {presence: new, isDaemon: true}, status: {qosClass: BestEffort}}}}
  - about: a Pod without a class gets the default one
    question: placement
    given: {container: {}, priorityClass: {metadata: {name: usual}, value: 7, globalDefault: true}}
    concludes: {arrival: {patch: {podlaw: {presence: new}, spec: {priority: 7}, status: {qosClass: BestEffort}}}}
  - about: a manifest with spec.nodeName
    question: placement
    given: {container: {}, nodePods: [{metadata: {name: web, annotations: {kubernetes.io/config.mirror: m}}}]}
    concludes: {arrival: {index: 0, patch: {podlaw: {presence: new}, metadata: {uid: ""}, status: {qosClass: BestEffort}}}}
  - about: a stored Pod that waits for a node
    question: placement
    given: {container: {}, nodePods: [{metadata: {name: web, uid: u}, status: {phase: Pending}}]}
    concludes: {arrival: {index: 0, patch: {podlaw: {presence: new}, metadata: {uid: u}, status: {qosClass: BestEffort}}}}
  - about: one that starts on this node
    question: placement
    given: {container: {}, nodePods: [{metadata: {name: web, uid: u}, spec: {nodeName: a}, status: {phase: Pending}}]}
    concludes: {arrival: {index: 0, patch: {podlaw: {presence: running}, metadata: {uid: u}, status: {qosClass: BestEffort}}}}
  - about: a manifest with a status
    question: placement
    given: {container: {}, nodePods: [{metadata: {name: web}, status: {phase: Running}}]}
    concludes: {arrival: {index: 0, patch: {podlaw: {presence: running}, metadata: {uid: ""}, status: {qosClass: BestEffort}}}}
  - about: the priority of another class says nothing
    question: placement
    given: {container: {}, pod.spec: {priorityClassName: high}, nodePods: [{metadata: {name: web, uid: u}, spec: {priority: 3}}]}
    concludes: {arrival: {index: 0, patch: {podlaw: {presence: running}, metadata: {uid: u}, status: {qosClass: BestEffort}}}}
  - about: its own priority comes before that of the Pod on the node
    question: placement
    given: {container: {}, pod.spec: {priority: 5}, nodePods: [{metadata: {name: web, uid: u}, spec: {priority: 3}}]}
    concludes:
      arrival: {index: 0, patch: {podlaw: {presence: running}, metadata: {uid: u}, spec: {priority: 5}, status: {qosClass: BestEffort}}}

  a Pod on the node:
  - about: the class of the request tells it, too
    question: placement
    given: {priorityClass: {metadata: {name: high}, value: 7}, nodePods: [{spec: {priorityClassName: high}}]}
    concludes: {placements: [{index: 0, patch: {spec: {priority: 7}}}]}
