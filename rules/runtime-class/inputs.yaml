# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: inputs
version: 0.1.0
about: A new Pod is not checked if its admission depends on a class that the request lacks.
on: [CREATE]

rules:
- name: not checked
  about: The name of this finding turns an admission into "not checked".
  source: podlaw
  let:
    gap: >-
      if pod.writtenPriority is absent and pod.runtimeClassName is absent and pod.overheadList is absent then absent
      else pod.gapInPriority otherwise (if isNewPod then pod.gapInOverhead else absent)
  when: gap is present
  warn: "{gap}"
  examples:
  - about: a priority without a class
    given: {container: {}, pod.spec: {priority: 1000}}
    warns: ["the API server rejects spec.priority unless the default PriorityClass has this value: remove it, or add that class"]
  - about: a priority whose class was not sent
    given: {container: {}, pod.spec: {priority: 0, priorityClassName: high}}
    warns: ["the API server rejects spec.priority unless PriorityClass high has this value: remove it, or add that class"]
  - about: an exported Pod has the priority of a cluster without a default class
    given: {container: {}, pod.spec: {priority: 0}}
    silent: true
  - about: a class that only has to exist
    given: {container: {}, pod.spec: {priorityClassName: high, runtimeClassName: kata}}
    silent: true
  - about: a stored Pod has passed both plugins
    given: {container: {}, pod.metadata: {uid: u}, pod.spec: {priority: 1000, overhead: {cpu: 1}}}
    silent: true
  - about: an overhead without a class
    given: {container: {}, pod.spec: {overhead: {cpu: 250m}}}
    warns: ["the pod has an overhead but no RuntimeClass, so an API server rejects it: remove the overhead"]
  - about: an overhead whose class was not sent
    given: {container: {}, pod.spec: {overhead: {cpu: 250m}, runtimeClassName: kata}}
    warns: ["the API server rejects spec.overhead unless RuntimeClass kata has the same: remove it, or add that class"]
  - about: with the class, the plugin decides
    given:
      container: {}
      pod.spec: {overhead: {cpu: 250m}, runtimeClassName: kata}
      runtimeClass: {metadata: {name: kata}, overhead: {podFixed: {cpu: 250m}}}
    silent: true
  - about: a quota counts the overhead
    given: {container: {requests: {memory: 1Gi}}, pod.spec: {runtimeClassName: kata}, quota: {hard: {pods: 4, memory: 4Gi}, used: {pods: 0, memory: 0}}}
    warns: ["RuntimeClass kata was not found, and its overhead counts against a ResourceQuota: add that class"]
  - about: no overhead changes the number of Pods
    given: {container: {}, pod.spec: {runtimeClassName: kata}, quota: {hard: {pods: 4, count/pods: 4}, used: {pods: 0, count/pods: 0}}}
    silent: true
  - about: the quota is for other Pods
    given: {container: {}, pod.spec: {runtimeClassName: kata}, quotaSpec: {scopes: [Terminating]}, quota: {hard: {memory: 4Gi}, used: {memory: 0}}}
    silent: true
  - about: a Pod without a class has no overhead
    given: {container: {requests: {memory: 1Gi}}, pod.spec: {priority: 0}, quota: {hard: {memory: 4Gi}, used: {memory: 0}}}
    silent: true

internal: true
define:
  isNewPod:
    about: Whether the plugins have yet to set the fields of the Pod.
    is: not pod.hasUid
  awaitsPriority:
    about: Whether a class that the request lacks has yet to set the priority.
    is: isNewPod and pod.priorityByPlugin is absent
  gapInPriority:
    about: Why the request does not tell whether the Priority plugin admits a new Pod. Absent if it does.
    given: {pod: Pod}
    is: >-
      if pod.writtenPriority is absent or not awaitsPriority then absent
      else if pod.priorityClassName is empty
      then "the API server rejects spec.priority unless the default PriorityClass has this value: remove it, or add that class"
      else message "the API server rejects spec.priority unless PriorityClass {pod.priorityClassName} has this value: remove it, or add that class"
  gapInOverhead:
    about: >-
      The same for the overhead. One without a class is not rejected here, because a request without a RuntimeClass can
      stand for an API server without that plugin, as in recorded cases.
    given: {pod: Pod}
    is: >-
      if runtimeClass is present then absent
      else if pod.runtimeClassName is absent
      then (if pod.overheadList is absent then absent
      else "the pod has an overhead but no RuntimeClass, so an API server rejects it: remove the overhead")
      else if pod.overheadList is present
      then message "the API server rejects spec.overhead unless RuntimeClass {pod.runtimeClassName} has the same: remove it, or add that class"
      else if (any quota in resourceQuotas where isCountedBy(pod, quota) and (any name in quota.podNames where name not in ["pods", "count/pods"]))
      then message "RuntimeClass {pod.runtimeClassName} was not found, and its overhead counts against a ResourceQuota: add that class"
      else absent
