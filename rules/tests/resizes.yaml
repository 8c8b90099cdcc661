# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/tests.schema.json
tests: which errors of a resize hide the others
cases:
- name: if a container is removed, the resources are not compared
  on: UPDATE/resize
  given:
    container: {limits: {example.com/gpu: 2}}
    oldContainer: {limits: {example.com/gpu: 1}}
    oldPod.spec.containers.1: {name: b, image: b}
  expect: {denies: [containers may not be added or removed on resize]}
- name: a static Pod gets no other error
  on: UPDATE/resize
  given:
    container: {limits: {example.com/gpu: 2}}
    oldContainer: {limits: {example.com/gpu: 1}}
    oldPod.metadata: {name: web, annotations: {kubernetes.io/config.mirror: a}}
  expect: {denies: [static pods cannot be resized]}
- name: in 1.35, a Pod with pod-level resources gets no other error
  kubernetes: "1.35"
  on: UPDATE/resize
  given:
    container: {limits: {example.com/gpu: 2, cpu: 1}}
    podLevel: {limits: {cpu: 2}}
    oldContainer: {limits: {example.com/gpu: 1, cpu: 1}}
    oldPodLevel: {limits: {cpu: 2}}
  expect:
    denies:
    - >-
      resize of pods with pod-level resources is forbidden when InPlacePodLevelResourcesVerticalScalingEnabled feature
      gate is disabled
- name: empty pod-level resources are reported only if nothing else is wrong
  kubernetes: "1.37"
  on: UPDATE/resize
  given: {container: {requests: {cpu: 2}}, oldContainer: {}, podLevel: {}}
  expect: {denies: [Pod QOS Class may not change as a result of resizing]}
- name: from 1.38, a change of another resource is reported only if nothing else is wrong
  since: "1.38"
  on: UPDATE/resize
  given:
    container: {requests: {memory: 1Gi}, limits: {ephemeral-storage: 2Gi}}
    oldContainer: {requests: {cpu: 1, memory: 1Gi}, limits: {ephemeral-storage: 1Gi}}
  expect: {allowed: false, denies: [resource requests cannot be removed]}
