# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: qos-class
version: 0.4.0
about: >-
  Guaranteed: all containers have limits of cpu and memory, and requests equal limits. BestEffort: there are no
  requests and limits. Burstable: everything else. Zero counts as not set. Pod-level resources take precedence over
  those of the containers; from 1.37, only if they are not empty.
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]

rules:
- name: class that the client gives
  about: Up to 1.36, Kubernetes accepts the class in the status of a new Pod, so a client can choose a false one.
  source: qos.GetPodQOS
  until: "1.37"
  on: [CREATE]
  when: pod.qosClass is not empty
  conclude: {qosClass: pod.qosClass}
  examples:
  - given: {container: {}, pod.status: {qosClass: Guaranteed}}
    concludes: {qosClass: Guaranteed}

- name: class of the stored Pod
  source: pod.podStrategy.PrepareForUpdate, pod.podStatusStrategy.PrepareForUpdate
  on: [UPDATE, UPDATE/resize, UPDATE/status]
  when: pod.qosClass is not empty
  conclude: {qosClass: pod.qosClass}
  examples:
  - given: {container: {}, oldContainer: {}, oldPod.status: {qosClass: Guaranteed}}
    concludes: {qosClass: Guaranteed}
  - given: {container: {}, oldContainer: {}}
    silent: true

- name: class
  source: qos.ComputePodQOS
  conclude: {qosClass: pod.computedClass}
  examples:
  - given: {container: {}}
    concludes: {qosClass: BestEffort}
  - given: {container: {requests: {cpu: 1}}}
    concludes: {qosClass: Burstable}
  - given: {container: {limits: {cpu: 1, memory: 1Gi}}}
    concludes: {qosClass: Guaranteed}
  - about: 0 counts as not set
    given: {container: {limits: {cpu: 0, memory: 0}}}
    concludes: {qosClass: BestEffort}
  - given: {container: {limits: {cpu: 1, memory: 1Gi}}, sidecar: {}}
    concludes: {qosClass: Burstable}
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
  - {kubernetes: "1.37", given: {container: {requests: {cpu: 1}}, podLevel: {}}, concludes: {qosClass: Burstable}}
  - kubernetes: "1.37"
    given: {container: {}, podLevel: {requests: {cpu: 1, memory: 1}, limits: {cpu: 2, memory: 1}}}
    concludes: {qosClass: Burstable}
  - about: up to 1.36, the totals are compared, not the containers
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 2}, limits: {cpu: 1, memory: 1}}
      "pod.spec.containers.1": {name: b, image: b, resources: {requests: {cpu: 1}, limits: {cpu: 2, memory: 1}}}
    concludes: {qosClass: Guaranteed}

internal: true
define:
  computedClass:
    internal: false
    about: The class that the resources give.
    given: {pod: Pod}
    versions:
    - until: "1.37"
      is: >-
        if pod.classRequests is empty and pod.classLimits is empty then "BestEffort"
        else if pod.isLimitedThroughout and size(keys of pod.classRequests) = size(keys of pod.classLimits)
        and (every name in keys of pod.classLimits where (pod.classRequests[name] otherwise 0) = pod.classLimits[name])
        then "Guaranteed" else "Burstable"
    - since: "1.37"
      is: >-
        if pod.isClassedAsAWhole
        then classOfLists(pod.podLevelRequests, pod.podLevelLimits)
        else if every container in pod.allContainers where classOfLists(container.requests, container.limits) = "BestEffort"
        then "BestEffort"
        else if every container in pod.allContainers where classOfLists(container.requests, container.limits) = "Guaranteed"
        then "Guaranteed" else "Burstable"
  isClassedAsAWhole:
    about: Whether the pod-level resources decide the class, instead of the containers.
    given: {pod: Pod}
    versions:
    - {until: "1.37", is: pod.podLevelBlock is present}
    - {since: "1.37", is: pod.hasPodLevelAmounts}
  hasPodLevelAmounts:
    about: Whether the pod-level resources contain a valid name. If not, they do not count.
    given: {pod: Pod}
    is: pod.podLevelRequests is not empty or pod.podLevelLimits is not empty
  classOfLists:
    about: The class of one list of requests and one of limits. An absent amount is 0.
    given: {requests: quantities, limits: quantities}
    is: >-
      if (requests["cpu"] otherwise 0) != (limits["cpu"] otherwise 0)
      or (requests["memory"] otherwise 0) != (limits["memory"] otherwise 0) then "Burstable"
      else if (limits["cpu"] otherwise 0) = 0 and (limits["memory"] otherwise 0) = 0 then "BestEffort"
      else if (limits["cpu"] otherwise 0) = 0 or (limits["memory"] otherwise 0) = 0 then "Burstable"
      else "Guaranteed"
  positive:
    about: The amounts of cpu and memory above zero.
    given: {amounts: quantities}
    is: 'map of name: amounts[name] for name in ["cpu", "memory"] where amounts[name] is present and amounts[name] > 0'
  classRequests:
    about: The requests that determine the class.
    given: {pod: Pod}
    is: >-
      if pod.isClassedAsAWhole then positive(pod.podLevelRequests)
      else sum of positive(container.requests) for container in pod.allContainers
  classLimits:
    about: The limits that determine the class.
    given: {pod: Pod}
    is: >-
      if pod.isClassedAsAWhole then positive(pod.podLevelLimits)
      else sum of positive(container.limits) for container in pod.allContainers
  isLimitedThroughout:
    about: Whether all relevant lists have limits of both cpu and memory.
    given: {pod: Pod}
    is: >-
      if pod.podLevelBlock is present then pod.podLevelBlock.limits is empty or size(keys of positive(pod.podLevelBlock.limits)) = 2
      else every container in pod.allContainers where size(keys of positive(container.limits)) = 2
