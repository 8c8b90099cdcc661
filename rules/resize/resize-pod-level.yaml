# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: resize-pod-level
version: 0.2.1
about: From 1.36, a resize can change pod-level cpu and memory. It cannot remove them.
on: [UPDATE/resize]

rules:
- name: pod-level resources removed
  source: validation.validatePodLevelResourcesResize
  since: "1.36"
  when: oldPod.hasOwnResources and oldPod.resources is present and pod.resources is absent
  deny: {field: spec.resources, type: FieldValueForbidden, detail: pod-level resources cannot be removed}
  examples:
  - given: {container: {}, oldContainer: {}, oldPodLevel: {requests: {cpu: 1}}, podLevel: {requests: {cpu: 1}}}
    silent: true
  - about: from 1.37, the API server restores them first
    kubernetes: "1.36"
    given: {container: {}, oldContainer: {}, oldPodLevel: {requests: {cpu: 1}}}
    denies: [pod-level resources cannot be removed]

- name: pod-level requests removed
  source: validation.validatePodLevelResourcesResize
  since: "1.36"
  when: >-
    pod.resources is present and oldPod.resources is present
    and (any name in keys of oldPod.resources.requests where name not in pod.resources.requests)
  deny:
    field: spec.resources.requests
    type: FieldValueForbidden
    detail: pod-level resource requests cannot be removed
  examples:
  - given: {container: {}, oldContainer: {}, oldPodLevel: {requests: {cpu: 1, memory: 1Gi}}, podLevel: {requests: {cpu: 1}}}
    denies: [pod-level resource requests cannot be removed]
  - given: {container: {}, oldContainer: {}, oldPodLevel: {requests: {cpu: 1}}, podLevel: {requests: {cpu: 2}}}
    silent: true

- name: pod-level limits removed
  source: validation.validatePodLevelResourcesResize
  since: "1.36"
  when: >-
    pod.resources is present and oldPod.resources is present
    and (any name in keys of oldPod.resources.limits where name not in pod.resources.limits)
  deny:
    field: spec.resources.limits
    type: FieldValueForbidden
    detail: pod-level resource limits cannot be removed
  examples:
  - given: {container: {}, oldContainer: {}, oldPodLevel: {limits: {cpu: 1, memory: 1Gi}}, podLevel: {limits: {cpu: 1}}}
    denies: [pod-level resource limits cannot be removed]
  - given: {container: {}, oldContainer: {}, oldPodLevel: {limits: {cpu: 1}}, podLevel: {limits: {cpu: 2}}}
    silent: true
  - about: a request does not replace a limit
    given:
      container: {}
      oldContainer: {}
      oldPodLevel: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}
      podLevel: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1}}
    denies: [pod-level resource limits cannot be removed]

- name: pod-level resources besides cpu and memory
  source: validation.validatePodLevelResourcesResize
  since: "1.36"
  when: pod.resources is present and (pod.hasOwnResources or oldPod.hasOwnResources) and pod.resizesOtherPodLevelResources
  deny: {field: spec, type: FieldValueForbidden, detail: only cpu and memory resources are mutable at pod-level}
  examples:
  - given:
      container: {}
      oldContainer: {}
      oldPodLevel: {limits: {cpu: 1}}
      podLevel: {limits: {cpu: 1, hugepages-2Mi: 2Mi}}
    denies: [only cpu and memory resources are mutable at pod-level]
  - given: {container: {}, oldContainer: {}, oldPodLevel: {limits: {cpu: 1}}, podLevel: {limits: {cpu: 2}}}
    silent: true
  - about: a Pod without pod-level resources can get cpu and memory
    given: {container: {}, oldContainer: {}, podLevel: {limits: {cpu: 1, memory: 1Gi}}}
    silent: true
  - given: {container: {limits: {cpu: 1}}, oldContainer: {limits: {cpu: 1}}, podLevel: {limits: {cpu: 1, hugepages-2Mi: 2Mi}}}
    denies: [only cpu and memory resources are mutable at pod-level]
  - given: {container: {}, oldContainer: {}, podLevel: {limits: {cpu: 1, example.com/gpu: 1}}}
    denies: [only cpu and memory resources are mutable at pod-level]
  - given: {container: {}, oldContainer: {}, podLevel: {requests: {cpu: 1, example.com/gpu: 1}}}
    denies: [only cpu and memory resources are mutable at pod-level]
  - about: removing the whole block is reported once
    kubernetes: "1.36"
    given: {container: {}, oldContainer: {}, oldPodLevel: {limits: {hugepages-2Mi: 2Mi, cpu: 1}}}
    silent: true

internal: true
define:
  resizesOtherPodLevelResources:
    about: Whether a resize changes anything in the pod-level resources except cpu and memory.
    given: {pod: Pod}
    let:
      # Absent if the stored Pod has no pod-level resources.
      changesOthers: differs(pod.resources, oldPod.resources, ["requests.cpu", "requests.memory", "limits.cpu", "limits.memory"])
      names: (keys of (pod.resources.requests otherwise {})) + (keys of (pod.resources.limits otherwise {}))
      hasOthers: any name in names where name not in ["cpu", "memory"]
    is: changesOthers otherwise hasOthers
