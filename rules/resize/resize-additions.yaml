# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: resize-additions
version: 0.1.1
about: >-
  A resize cannot add, change or remove a block of pod-level resources that has no amounts, such as `resources: {}`. Kubernetes
  reports this only if there is no other error.
on: [UPDATE/resize]
begin: unless something was denied

rules:
- name: pod-level resources without amounts changed
  source: validation.ValidatePodResize
  # `differs` is absent if the stored Pod has no such block. Then the block is new, which is a change too.
  when: >-
    pod.resources is present and not pod.hasOwnResources
    and (differs(pod.resources, oldPod.resources, []) otherwise (oldPod.resources is absent))
  deny: {field: spec, type: FieldValueForbidden, detail: only cpu and memory resources are mutable}
  examples:
  - kubernetes: "1.36"
    given: {container: {requests: {cpu: 2}}, oldContainer: {requests: {cpu: 1}}, podLevel: {}}
    denies: [only cpu and memory resources are mutable]
  - about: up to 1.35, a resize ignores them
    kubernetes: "1.35"
    given: {container: {requests: {cpu: 2}}, oldContainer: {requests: {cpu: 1}}, podLevel: {}}
    silent: true
  - kubernetes: "1.37"
    given: {container: {}, oldContainer: {}, podLevel: {}, oldPodLevel: {claims: [{name: gpu}]}}
    denies: [only cpu and memory resources are mutable]
  - given: {container: {}, oldContainer: {}, podLevel: {}, oldPodLevel: {}}
    silent: true
  - given: {container: {requests: {cpu: 2}}, oldContainer: {requests: {cpu: 1}}}
    silent: true

- name: pod-level resources without amounts removed
  source: validation.ValidatePodResize
  when: pod.resources is absent and oldPod.resources is present and not oldPod.hasOwnResources
  deny: {field: spec, type: FieldValueForbidden, detail: only cpu and memory resources are mutable}
  examples:
  - kubernetes: "1.36"
    given: {container: {}, oldContainer: {}, oldPodLevel: {}}
    denies: [only cpu and memory resources are mutable]
  - about: from 1.37, missing pod-level resources keep their old values
    kubernetes: "1.37"
    given: {container: {}, oldContainer: {}, oldPodLevel: {}}
    silent: true
  - kubernetes: "1.36"
    given: {container: {}, oldContainer: {}}
    silent: true
