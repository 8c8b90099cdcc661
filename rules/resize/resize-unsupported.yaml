# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: resize-unsupported
version: 0.2.0
about: Pods that cannot be resized at all. Kubernetes then reports no other error.
on: [UPDATE/resize]
stop after: this rule set

# Kubernetes gives these errors no field, and prints that as `[]`.
rules:
- name: Pod that cannot be resized
  source: validation.ValidatePodResize
  first:
  - when: pod.hasOwnResources or oldPod.hasOwnResources
    until: "1.35"
    deny: {field: "[]", type: FieldValueForbidden, detail: pods with pod-level resources cannot be resized}
  - when: '"resources" in oldPod.specNames' # stored while the feature gate was on
    until: "1.34"
    deny: {field: "[]", type: FieldValueForbidden, detail: pods with pod-level resources cannot be resized}
  - when: oldPod.mirrorAnnotation is not empty
    deny: {field: "[]", type: FieldValueForbidden, detail: static pods cannot be resized}
  - when: pod.osName = "windows"
    deny: {field: "[]", type: FieldValueForbidden, detail: windows pods cannot be resized}
  examples:
  - given: {container: {}, oldContainer: {}, oldPod.metadata: {annotations: {kubernetes.io/config.mirror: a}}}
    denies: [static pods cannot be resized]
  - given: {container: {}, oldContainer: {}, oldPod.spec.os: {name: windows}}
    denies: [windows pods cannot be resized]
  - given: {container: {}, oldContainer: {}}
    silent: true
  - about: only the first reason is reported
    given:
      container: {}
      oldContainer: {}
      oldPod.metadata: {annotations: {kubernetes.io/config.mirror: a}}
      oldPod.spec.os: {name: windows}
    denies: [static pods cannot be resized]
  - kubernetes: "1.34"
    given:
      container: {}
      oldContainer: {}
      oldPodLevel: {requests: {cpu: 1}}
      oldPod.metadata: {annotations: {kubernetes.io/config.mirror: a}}
    denies: [pods with pod-level resources cannot be resized]
  - kubernetes: "1.35"
    given: {container: {}, oldContainer: {}, oldPodLevel: {requests: {cpu: 1}}}
    silent: true
  - kubernetes: "1.33"
    given:
      container: {}
      oldContainer: {}
      oldPodLevel: {requests: {cpu: 1}}
      oldPod.metadata: {annotations: {kubernetes.io/config.mirror: a}}
    denies: [pods with pod-level resources cannot be resized]
  - kubernetes: "1.34"
    given: {container: {}, oldContainer: {}, oldPodLevel: {}}
    silent: true
