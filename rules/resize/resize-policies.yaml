# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: resize-policies
version: 0.1.2
about: API validation of the resize policies of containers.
on: [CREATE, UPDATE, UPDATE/resize]

# Many errors of Kubernetes have only a field and a type. Their detail is empty, so their examples expect `denies: [""]`.
rules:
- name: resize policy of a resource twice
  source: validation.validateResizePolicy
  for each: {container: pod.everyContainer, policy: container.resizePolicies}
  explain: {subject: container.name, resource: policy.resource, badValue: quoted(policy.resource)}
  when: any other in before(container.resizePolicies, policy) where other.resource = policy.resource
  deny: {field: "{policy.path}", type: FieldValueDuplicate, detail: ""}
  examples:
  - given:
      pod.spec.containers:
      - name: a
        image: b
        resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}, {resourceName: cpu, restartPolicy: NotRequired}]
    denies: [""]
  - given:
      pod.spec.containers:
      - name: a
        image: b
        resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}, {resourceName: memory, restartPolicy: NotRequired}]
    silent: true

- name: resource of a resize policy
  source: validation.validateResizePolicy
  for each: {container: pod.everyContainer, policy: container.resizePolicies}
  explain: {subject: container.name, resource: policy.resource, badValue: quoted(policy.resource)}
  first:
  - when: policy.resource is empty
    deny: {field: "{container.path}.resizePolicy", type: FieldValueRequired, detail: ""}
  - when: policy.resource not in ["cpu", "memory"]
    deny: {field: "{container.path}.resizePolicy", type: FieldValueNotSupported, detail: 'supported values: "cpu", "memory"'}
  examples:
  - given: {pod.spec.containers: [{name: a, image: b, resizePolicy: [{restartPolicy: NotRequired}]}]}
    denies: [""]
  - given: {pod.spec.containers: [{name: a, image: b, resizePolicy: [{resourceName: nvidia.com/gpu, restartPolicy: NotRequired}]}]}
    denies: ['supported values: "cpu", "memory"']
  - given: {pod.spec.containers: [{name: a, image: b, resizePolicy: [{resourceName: memory, restartPolicy: NotRequired}]}]}
    silent: true

- name: restart policy of a resize
  source: validation.validateResizePolicy
  for each: {container: pod.everyContainer, policy: container.resizePolicies}
  explain: {subject: container.name, resource: policy.resource, badValue: quoted(policy.restartPolicy)}
  first:
  - when: policy.restartPolicy is empty
    deny: {field: "{container.path}.resizePolicy", type: FieldValueRequired, detail: ""}
  - when: policy.restartPolicy not in ["NotRequired", "RestartContainer"]
    deny:
      field: "{container.path}.resizePolicy"
      type: FieldValueNotSupported
      detail: 'supported values: "NotRequired", "RestartContainer"'
  examples:
  - given: {pod.spec.containers: [{name: a, image: b, resizePolicy: [{resourceName: cpu}]}]}
    denies: [""]
  - given: {pod.spec.containers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: Always}]}]}
    denies: ['supported values: "NotRequired", "RestartContainer"']
  - given: {pod.spec.containers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]}
    silent: true

- name: restart for a resize of a Pod that never restarts
  source: validation.validateResizePolicy
  for each: {container: pod.everyContainer, policy: container.resizePolicies}
  explain: {subject: container.name, resource: policy.resource, badValue: quoted(policy.restartPolicy)}
  when: pod.restartPolicy = "Never" and policy.restartPolicy != "NotRequired"
  deny: {field: "{container.path}.resizePolicy", type: FieldValueInvalid, detail: "{neverRestarts}"}
  examples:
  - given:
      pod.spec: {restartPolicy: Never}
      pod.spec.containers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
    kubernetes: "1.35"
    denies: ["must be 'NotRequired' when `restartPolicy` is 'Never'"]
  - given:
      pod.spec: {restartPolicy: Never}
      pod.spec.containers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
    kubernetes: "1.36"
    denies: ["must be 'NotRequired' when pod `restartPolicy` is 'Never'"]
  - given:
      pod.spec: {restartPolicy: Never}
      pod.spec.containers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]}]
    silent: true
  - given: {pod.spec.containers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]}
    silent: true

- name: restart of an init container that is resized
  source: validation.validateInitContainers
  since: "1.36"
  on: [CREATE]
  for each: {container: pod.initContainers, policy: container.resizePolicies}
  explain: {subject: container.name, resource: policy.resource, badValue: quoted(policy.restartPolicy)}
  when: not container.sidecar and policy.restartPolicy = "RestartContainer"
  deny:
    field: "{policy.path}.restartPolicy"
    type: FieldValueInvalid
    detail: must not be set to 'RestartContainer' for non-sidecar initContainers
  examples:
  - given:
      container: {}
      pod.spec.initContainers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
    denies: [must not be set to 'RestartContainer' for non-sidecar initContainers]
  - about: a sidecar can restart
    given:
      container: {}
      pod.spec.initContainers:
      - {name: a, image: b, restartPolicy: Always, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}
    silent: true

- name: restart of an init container that the stored Pod does not have
  source: validation.validateInitContainers
  since: "1.36"
  on: [UPDATE, UPDATE/resize]
  for each: {container: pod.initContainers, policy: container.resizePolicies}
  explain: {subject: container.name, resource: policy.resource, badValue: quoted(policy.restartPolicy)}
  when: not container.sidecar and policy.restartPolicy = "RestartContainer" and not oldPod.restartsInitContainers
  deny:
    field: "{policy.path}.restartPolicy"
    type: FieldValueInvalid
    detail: must not be set to 'RestartContainer' for non-sidecar initContainers
  examples:
  - given:
      container: {}
      oldContainer: {}
      pod.spec.initContainers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
      oldPod.spec.initContainers: [{name: a, image: b}]
    denies: [must not be set to 'RestartContainer' for non-sidecar initContainers]
  - about: a stored policy can stay
    given:
      container: {}
      oldContainer: {}
      pod.spec.initContainers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
      oldPod.spec.initContainers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
    silent: true
  - about: up to 1.35, an update can add one
    kubernetes: "1.35"
    on: UPDATE
    given:
      container: {}
      oldContainer: {}
      pod.spec.initContainers: [{name: a, image: b, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]}]
      oldPod.spec.initContainers: [{name: a, image: b}]
    silent: true

internal: true
define:
  restartsInitContainers:
    about: Whether a plain init container has a resize policy that restarts it.
    given: {pod: Pod}
    is: >-
      any container in pod.initContainers where not container.sidecar
      and (any policy in container.resizePolicies where policy.restartPolicy = "RestartContainer")
  neverRestarts:
    about: The error message for a restart that the Pod's restart policy excludes.
    versions:
    - since: "1.36"
      is: >-
        "must be 'NotRequired' when pod `restartPolicy` is 'Never'"
    - until: "1.36"
      is: >-
        "must be 'NotRequired' when `restartPolicy` is 'Never'"
