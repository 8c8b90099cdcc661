# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: resize-shape
version: 0.1.0
about: >-
  A resize cannot add, remove, rename or reorder containers. If it does, Kubernetes reports no errors about their
  resources.
on: [UPDATE/resize]
stop after: this rule set

rules:
- name: number of containers
  source: validation.validatePodResizeContainerOrdering
  when: size(pod.containers) != size(oldPod.containers)
  deny: {field: spec.containers, type: FieldValueForbidden, detail: containers may not be added or removed on resize}
  examples:
  - given: {"pod.spec.containers": [{name: a, image: b}, {name: c, image: d}], oldContainer: {}}
    denies: [containers may not be added or removed on resize]
  - given: {container: {}, oldContainer: {}}
    silent: true

- name: number of init containers
  source: validation.validatePodResizeContainerOrdering
  when: size(pod.initContainers) != size(oldPod.initContainers)
  deny: {field: spec.initContainers, type: FieldValueForbidden, detail: initContainers may not be added or removed on resize}
  examples:
  - given: {container: {}, sidecar: {}, oldContainer: {}}
    denies: [initContainers may not be added or removed on resize]
  - given: {container: {}, oldContainer: {}}
    silent: true

- name: name of a container
  source: validation.validatePodResizeContainerOrdering
  for each: {container: pod.containers}
  let: {old: "item(oldPod.containers, container.position)"}
  when: size(pod.containers) = size(oldPod.containers) and old is present and old.name != container.name
  deny: {field: "{container.path}.name", type: FieldValueForbidden, detail: containers may not be renamed or reordered on resize}
  examples:
  - given: {"pod.spec.containers": [{name: a, image: b}], oldContainer: {}}
    denies: [containers may not be renamed or reordered on resize]
  - given: {container: {}, oldContainer: {}}
    silent: true

- name: name of an init container
  source: validation.validatePodResizeContainerOrdering
  for each: {container: pod.initContainers}
  let: {old: "item(oldPod.initContainers, container.position)"}
  when: size(pod.initContainers) = size(oldPod.initContainers) and old is present and old.name != container.name
  deny: {field: "{container.path}.name", type: FieldValueForbidden, detail: initContainers may not be renamed or reordered on resize}
  examples:
  - given: {container: {}, oldContainer: {}, "pod.spec.initContainers": [{name: a, image: b}], oldSidecar: {}}
    denies: [initContainers may not be renamed or reordered on resize]
  - given: {container: {}, oldContainer: {}}
    silent: true
