ruleset: classes
version: 0.2.1
about: >-
  The QoS class as the kubelet sees it - the one in the status, or else the one that the resources give. An unknown
  class in the status is treated as none of the three.
internal: true
tables:
  tierOf:
    about: The parent of the cgroups of Pods of a class.
    by: [class]
    gives: text
    rows: {Guaranteed: kubepods, Burstable: kubepods/burstable, BestEffort: kubepods/besteffort}
    otherwise: ""
rules:
- name: reason and tier
  source: qos.ComputePodQOS, cm.GetPodContainerName
  let:
    gaps: >-
      if pod.isClassedAsAWhole then gapsIn("the Pod", pod.podLevelRequests, pod.podLevelLimits)
      else list of gap for container in pod.allContainers
      for gap in gapsIn("container " + container.name, container.requests, container.limits)
  conclude:
    cgroupTier: tierOf[pod.class]
    qosReason: >-
      if pod.class != pod.computedClass then message "the class in its status is fixed for life; its resources would give {pod.computedClass}"
      else if pod.class = "BestEffort"
      then (if pod.isClassedAsAWhole then "the pod-level resources set no" else "no container sets a") + " cpu or memory request or limit"
      else if gaps is empty
      then (if pod.isClassedAsAWhole then "the pod-level resources set" else "every container sets") + " cpu and memory limits, and requests equal to them"
      else "cpu or memory is set, but " + (item(gaps, 0) otherwise "")
  examples:
  - given: {container: {}}
    concludes: {cgroupTier: kubepods/besteffort, qosReason: no container sets a cpu or memory request or limit}
  - given: {container: {requests: {cpu: 1, memory: 1}, limits: {cpu: 1, memory: 1}}}
    concludes: {cgroupTier: kubepods, qosReason: "every container sets cpu and memory limits, and requests equal to them"}
  - given: {container: {requests: {cpu: 1}, limits: {cpu: 1}}}
    concludes: {cgroupTier: kubepods/burstable, qosReason: "cpu or memory is set, but container app has no memory limit"}
  - given: {container: {}, podLevel: {requests: {cpu: 1}, limits: {cpu: 2}}}
    concludes: {qosReason: "cpu or memory is set, but the Pod has a cpu request of 1 and a limit of 2"}
  - given: {container: {limits: {cpu: 1}}}
    concludes: {qosReason: "cpu or memory is set, but container app has a cpu request of 0 and a limit of 1"}
  - given: {container: {}, pod.status: {qosClass: Guaranteed}}
    concludes: {qosReason: the class in its status is fixed for life; its resources would give BestEffort}
  - {kubernetes: "1.36", given: {container: {}, podLevel: {}}, concludes: {qosReason: the pod-level resources set no cpu or memory request or limit}}
  - {kubernetes: "1.37", given: {container: {}, podLevel: {}}, concludes: {qosReason: no container sets a cpu or memory request or limit}}

define:
  class:
    internal: false
    about: The QoS class of a Pod.
    given: {pod: Pod}
    is: if pod.qosClass is not empty then pod.qosClass else pod.computedClass
  gapsIn:
    about: What keeps requests and limits from being Guaranteed.
    given: {holder: text, requests: quantities, limits: quantities}
    is: >-
      list of holder + gap for name in ["cpu", "memory"] for gap in gapOf(name, requests[name] otherwise 0, limits[name] otherwise 0)
  gapOf:
    about: The same for one resource.
    given: {name: text, request: quantity, limit: quantity}
    is: >-
      if limit = 0 then [message " has no {name} limit"]
      else if request != limit then [message " has a {name} request of {request} and a limit of {limit}"] else []
