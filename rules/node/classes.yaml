ruleset: classes
version: 0.4.2
about: >-
  The QoS class as the kubelet sees it - the one in the status, or else the one that the resources give. An unknown
  class in the status is treated as none of the three.

rules:
- name: reason and tier
  source: qos.ComputePodQOS, cm.GetPodContainerName
  let:
    # The usual reason restates qos-class.yaml, so it could be wrong under a folder that changes that rule.
    isRuleChanged: any name in changedRuleSets where name in ["qos-class/*", "qos-class/class"]
    # During a resize, the requests can be the new ones while the limits are still the old ones.
    hasMixedAmounts: pod.waitingAmounts is not empty
  conclude:
    cgroupTier: tierOf[pod.class]
    qosReason: >-
      if isRuleChanged then "the rule set qos-class is changed"
      else if pod.class != pod.computedClass and hasMixedAmounts then "a resize does not change the class"
      else if pod.class != pod.computedClass
      then message "the class in its status is fixed for life; its resources would give {pod.computedClass}"
      else pod.classReason
  examples:
  - given: {container: {}}
    concludes: {cgroupTier: kubepods/besteffort, qosReason: no container sets a cpu or memory request or limit}
  - given: {container: {requests: {cpu: 1, memory: 1}, limits: {cpu: 1, memory: 1}}}
    concludes: {cgroupTier: kubepods, qosReason: "every container sets cpu and memory limits, and requests equal to them"}
  - given: {container: {requests: {cpu: 1}, limits: {cpu: 1}}}
    concludes: {cgroupTier: kubepods/burstable, qosReason: "container app has no memory limit"}
  - given: {container: {requests: {cpu: 1}, limits: {cpu: 1, memory: 0}}}
    concludes: {cgroupTier: kubepods/burstable, qosReason: "container app has no memory limit"}
  - given: {container: {}, podLevel: {requests: {cpu: 1}, limits: {cpu: 2}}}
    concludes: {qosReason: "the Pod has a cpu request of 1 and a limit of 2"}
  - given: {container: {requests: {cpu: 1, memory: 1}, limits: {cpu: 1, memory: 1}}, pod.spec.initContainers.0.name: setup}
    concludes: {qosReason: init container setup has no cpu limit}
  - given: {container: {limits: {cpu: 1}}}
    concludes: {qosReason: "container app has a cpu request of 0 and a limit of 1"}
  - given: {container: {}, pod.status: {qosClass: Guaranteed}}
    concludes: {qosReason: the class in its status is fixed for life; its resources would give BestEffort}
  - given:
      container: {requests: {cpu: 2, memory: 1}, limits: {cpu: 1, memory: 1}}
      pod.spec.containers.0.podlaw: {limits: {cpu: 2}}
      pod.status: {qosClass: Guaranteed}
    concludes: {qosReason: a resize does not change the class}
  - kubernetes: "1.36"
    given: {container: {}, podLevel: {}}
    concludes: {qosReason: the pod-level resources set no cpu or memory request or limit}
  - {kubernetes: "1.37", given: {container: {}, podLevel: {}}, concludes: {qosReason: no container sets a cpu or memory request or limit}}
  - {given: {changedRuleSets: [qos-class/*], container: {}}, concludes: {qosReason: the rule set qos-class is changed}}
  - {given: {changedRuleSets: [qos-class/class], container: {}}, concludes: {qosReason: the rule set qos-class is changed}}

internal: true
tables:
  tierOf:
    about: The parent of the cgroups of Pods of a class.
    by: [class]
    gives: text
    rows: {Guaranteed: kubepods, Burstable: kubepods/burstable, BestEffort: kubepods/besteffort}
    otherwise: ""

define:
  class:
    internal: false
    about: The QoS class of a Pod. It follows `computedClass`, which changes in 1.37 and 1.38.
    given: {pod: Pod}
    is: if pod.qosClass is not empty then pod.qosClass else pod.computedClass
