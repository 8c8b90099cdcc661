examples of:
  eligible:
  - about: one label has another value
    given:
      waitingPod: {spec: {nodeSelector: {disk: ssd, size: "6"}}}
      candidateNode: {metadata: {name: a, labels: {size: "5", disk: ssd}}}
    concludes: {isEligibleNode: false}
  - about: a missing label is not an empty one
    given:
      waitingPod: {spec: {nodeSelector: {zone: ""}}}
      candidateNode: {metadata: {name: a, labels: {size: "5", disk: ssd}}}
    concludes: {isEligibleNode: false}
  - about: one term is enough, and NotIn holds for a missing label
    given:
      waitingPod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - {}
        - matchExpressions:
          - {key: disk, operator: In, values: ["ssd"]}
          - {key: disk, operator: NotIn, values: ["hdd"]}
          - {key: zone, operator: NotIn, values: ["a"]}
      candidateNode: {metadata: {name: a, labels: {size: "5", disk: ssd}}}
    concludes: {isEligibleNode: true}
  - about: Exists and DoesNotExist
    given:
      waitingPod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}, {key: zone, operator: DoesNotExist}]}]
      candidateNode: {metadata: {name: a, labels: {size: "5", disk: ssd}}}
    concludes: {isEligibleNode: true}
  - about: Gt and Lt compare numbers
    given:
      waitingPod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: size, operator: Gt, values: ["4"]}, {key: size, operator: Lt, values: ["6"]}]}]
      candidateNode: {metadata: {name: a, labels: {size: "5", disk: ssd}}}
    concludes: {isEligibleNode: true}
  - about: the name of the node
    given:
      waitingPod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [a]}]}]
      candidateNode: {metadata: {name: a, labels: {size: "5", disk: ssd}}}
    concludes: {isEligibleNode: true}
  - about: each of these terms fails
    given:
      waitingPod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - {}
        - {matchFields: [{key: metadata.name, operator: In, values: [b]}]}
        - {matchExpressions: [{key: disk, operator: Exists}, {key: disk, operator: In, values: ["hdd"]}]}
        - {matchExpressions: [{key: disk, operator: NotIn, values: ["ssd"]}]}
        - {matchExpressions: [{key: zone, operator: Exists}]}
        - {matchExpressions: [{key: disk, operator: DoesNotExist}]}
        - {matchExpressions: [{key: size, operator: Gt, values: ["5"]}]}
        - {matchExpressions: [{key: size, operator: Lt, values: ["5"]}]}
        - {matchExpressions: [{key: size, operator: Gt, values: ["6"]}]}
        - {matchExpressions: [{key: size, operator: Lt, values: ["4"]}]}
        - {matchExpressions: [{key: disk, operator: Lt, values: ["4"]}]}
        - {matchExpressions: [{key: zone, operator: Lt, values: ["4"]}]}
        - {matchExpressions: [{key: size, operator: Gt, values: ["4.5"]}]}
      candidateNode: {metadata: {name: a, labels: {size: "5", disk: ssd}}}
    concludes: {isEligibleNode: false}
  - about: a toleration without a key tolerates every taint
    given:
      waitingPod: {spec: {tolerations: [{key: other}, {operator: Exists}]}}
      candidateNode: {spec: {taints: [{key: pool, value: gpu, effect: NoSchedule}, {key: spot, effect: PreferNoSchedule}]}}
    concludes: {isEligibleNode: true}
  - about: PreferNoSchedule needs no toleration
    given:
      waitingPod: {spec: {tolerations: [{key: pool, value: gpu, effect: NoSchedule}]}}
      candidateNode: {spec: {taints: [{key: pool, value: gpu, effect: NoSchedule}, {key: spot, effect: PreferNoSchedule}]}}
    concludes: {isEligibleNode: true}
  - about: the value, the key or the effect differs
    given:
      waitingPod: {spec: {tolerations: [{key: pool, value: arm}, {key: other, value: gpu}, {operator: Exists, effect: NoExecute}]}}
      candidateNode: {spec: {taints: [{key: pool, value: gpu, effect: NoSchedule}, {key: spot, effect: PreferNoSchedule}]}}
    concludes: {isEligibleNode: false}
  - about: a cordon
    given:
      waitingPod: {spec: {}}
      candidateNode: {spec: {unschedulable: true}}
    concludes: {isEligibleNode: false}
  - about: a cordon that the Pod tolerates
    given:
      waitingPod: {spec: {tolerations: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}}
      candidateNode: {spec: {unschedulable: true}}
    concludes: {isEligibleNode: true}

  pressure:
  - about: the selector keeps the Pod away anyway
    given:
      waitingPod: {spec: {nodeSelector: {a: b}}}
      candidateNode: {spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}}
    silent: true
  - about: no taint
    given: {waitingPod: {spec: {}}, candidateNode: {spec: {}}}
    silent: true
