# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: resize-without-pod-level
version: 0.1.0
about: In 1.35, a Pod with pod-level resources cannot be resized. Kubernetes then does not compare its containers.
on: [UPDATE/resize]
stop after: this rule set

# Kubernetes gives this error no field, and prints that as `[]`.
rules:
- name: Pod with resources of its own
  source: validation.ValidatePodResize
  since: "1.35"
  until: "1.36"
  when: pod.hasOwnResources or oldPod.hasOwnResources
  deny:
    field: "[]"
    type: FieldValueForbidden
    detail: >-
      resize of pods with pod-level resources is forbidden when InPlacePodLevelResourcesVerticalScalingEnabled feature
      gate is disabled
  examples:
  - given: {container: {}, oldContainer: {}, oldPodLevel: {requests: {cpu: 1}}}
    denies:
    - >-
      resize of pods with pod-level resources is forbidden when InPlacePodLevelResourcesVerticalScalingEnabled feature
      gate is disabled
  - given: {container: {}, oldContainer: {}}
    silent: true
  - about: from 1.36, it can be resized
    kubernetes: "1.36"
    given: {container: {}, oldContainer: {}, podLevel: {requests: {cpu: 1}}, oldPodLevel: {requests: {cpu: 1}}}
    silent: true
