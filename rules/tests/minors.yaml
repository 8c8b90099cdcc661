# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/tests.schema.json
tests: what changed between versions of Kubernetes
cases:
- name: the error for a resource name with two slashes, up to 1.34
  kubernetes: "1.34"
  given: {limitRange: {type: PersistentVolumeClaim, min: {storage: 1Gi, a/b/c: 1}}}
  expect:
    denies:
    - >-
      a qualified name must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character
      (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]') with an
      optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')
- name: the error for a resource name with two slashes, since 1.35
  kubernetes: "1.35"
  given: {limitRange: {type: PersistentVolumeClaim, min: {storage: 1Gi, a/b/c: 1}}}
  expect:
    denies:
    - >-
      a valid label key must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric
      character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
      with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')
- name: the error for a resource name of 64 bytes, up to 1.34
  kubernetes: "1.34"
  given:
    limitRange: {type: PersistentVolumeClaim, min: {storage: 1Gi, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa: 1}}
  expect: {denies: [name part must be no more than 63 characters]}
- name: the error for a resource name of 64 bytes, since 1.35
  kubernetes: "1.35"
  given:
    limitRange: {type: PersistentVolumeClaim, min: {storage: 1Gi, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa: 1}}
  expect: {denies: [name part must be no more than 63 bytes]}
- name: a resource name of 63 bytes is valid
  given:
    limitRange:
      type: PersistentVolumeClaim
      min: {storage: 1Gi, example.com/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa: 1}
  expect: {allowed: true}
- name: an empty block of pod-level resources hides the containers, up to 1.36
  kubernetes: "1.36"
  given: {container: {limits: {cpu: 1, memory: 1Gi}}, podLevel: {}}
  expect: {concludes: {qosClass: BestEffort}}
- name: an empty block of pod-level resources hides nothing, since 1.37
  since: "1.37"
  given: {container: {limits: {cpu: 1, memory: 1Gi}}, podLevel: {}}
  expect: {concludes: {qosClass: Guaranteed}}
- name: a QoS class in the status of a new Pod is believed, up to 1.36
  kubernetes: "1.36"
  given: {container: {}, pod.status: {qosClass: Guaranteed}}
  expect: {concludes: {qosClass: Guaranteed}}
- name: a QoS class in the status of a new Pod is ignored, since 1.37
  since: "1.37"
  given: {container: {}, pod.status: {qosClass: Guaranteed}}
  expect: {concludes: {qosClass: BestEffort}}
- name: requests without limits are not guaranteed
  given: {container: {requests: {cpu: 1, memory: 1Gi}}}
  expect: {concludes: {qosClass: Burstable}}
- name: a plain init container may start again when it is resized, up to 1.35
  kubernetes: "1.35"
  given:
    container: {}
    pod.spec.initContainers: [{name: setup, image: a, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
  expect: {allowed: true}
- name: a plain init container may not start again when it is resized, since 1.36
  kubernetes: "1.36"
  given:
    container: {}
    pod.spec.initContainers: [{name: setup, image: a, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
  expect: {denies: ["must not be set to 'RestartContainer' for non-sidecar initContainers"]}
- name: swap on a Windows Pod is only an unknown resource, up to 1.37
  kubernetes: "1.37"
  given: {pod.spec.os: {name: windows}, container: {limits: {swap: 1Gi}}}
  expect:
    denies:
    - must be a standard resource type or fully qualified
    - must be a standard resource for containers
    - must be a standard resource type or fully qualified
    - must be a standard resource for containers
- name: pod-level swap on a Windows Pod has no error of its own, up to 1.37
  kubernetes: "1.37"
  given: {pod.spec.os: {name: windows}, container: {}, podLevel: {limits: {swap: 1Gi}}}
  expect: {denies: [may not be set for a windows pod]}
