# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: pod-structure
version: 0.5.1
about: API validation of fields around the resources of a Pod, such as names and images.
on: [CREATE, UPDATE, UPDATE/resize]

# Many errors of Kubernetes have only a field and a type. Their detail is empty, so their examples expect `denies: [""]`.
rules:
- name: name of the Pod
  source: validation.ValidateObjectMeta
  first:
  - when: pod.name is empty and pod.generateName is empty
    deny: {field: metadata.name, type: FieldValueRequired, detail: name or generateName is required}
  - when: pod.name is not empty and subdomainErrors(pod.name, "characters") is not empty
    deny: {field: metadata.name, type: FieldValueInvalid, detail: "{error}"}
    each: {error: 'subdomainErrors(pod.name, "characters")'}
  explain: {badValue: 'message ''"{pod.name}"'''}
  examples:
  - given: {pod: {metadata: {name: ""}}, container: {}}
    denies: [name or generateName is required]
  - given: {container: {}}
    silent: true

- name: no container
  source: validation.validateContainers
  when: pod.containers is empty
  deny: {field: spec.containers, type: FieldValueRequired, detail: ""}
  examples:
  - given: {pod: {metadata: {name: web}}}
    denies: [""]
  - given: {container: {}}
    silent: true

- name: name of a container
  source: validation.validateContainerCommon
  for each: {container: pod.everyContainer}
  explain: {subject: container.name, badValue: quoted(container.name)}
  first:
  - when: container.name is empty
    deny: {field: "{container.path}.name", type: FieldValueRequired, detail: ""}
  - when: labelErrors(container.name) is not empty
    deny: {field: "{container.path}.name", type: FieldValueInvalid, detail: "{error}"}
    each: {error: labelErrors(container.name)}
  examples:
  - given: {pod.spec.containers: [{image: a}]}
    denies: [""]
  - given: {container: {}}
    silent: true

- name: name used before
  source: validation.validateContainers, validateInitContainers, validateEphemeralContainers
  for each: {container: pod.everyContainer}
  explain: {subject: container.name, badValue: quoted(container.name)}
  # Two init containers without a name do not count as duplicates.
  when: >-
    any other in before(pod.everyContainer, container) where other.name = container.name
    and (container.name is not empty or container.role = "container" or other.role = "container")
  deny: {field: "{container.path}.name", type: FieldValueDuplicate, detail: ""}
  examples:
  - given: {"pod.spec.containers": [{name: a, image: b}, {name: a, image: b}]}
    denies: [""]
  - given: {container: {}, pod.spec.initContainers: [{image: b}, {image: b}]}
    silent: true

- name: no image
  source: validation.validateContainerCommon
  for each: {container: pod.everyContainer}
  explain: {subject: container.name}
  when: container.image is empty
  deny: {field: "{container.path}.image", type: FieldValueRequired, detail: ""}
  examples:
  - given: {pod.spec.containers: [{name: a}]}
    denies: [""]
  - given: {container: {}}
    silent: true

- name: ephemeral containers on create
  source: validation.ValidatePodCreate
  on: [CREATE]
  when: pod.ephemeralContainers is not empty
  deny: {field: spec.ephemeralContainers, type: FieldValueForbidden, detail: cannot be set on create}
  examples:
  - given: {container: {}, ephemeralContainer: {}}
    denies: [cannot be set on create]
  - given: {container: {}}
    silent: true

- name: resources of an ephemeral container
  source: validation.validateEphemeralContainers
  for each: {container: pod.ephemeralContainers}
  explain: {subject: container.name}
  when: container.requestList is present or container.limitList is present
  deny:
    field: "{container.path}.resources"
    type: FieldValueForbidden
    detail: cannot be set for an Ephemeral Container
  examples:
  - given: {container: {}, ephemeralContainer: {resources: {limits: {cpu: 1}}}}
    denies: [cannot be set for an Ephemeral Container]
  - given: {container: {}, ephemeralContainer: {}}
    silent: true

- name: resize policy of an ephemeral container
  source: validation.validateEphemeralContainers
  for each: {container: pod.ephemeralContainers}
  explain: {subject: container.name}
  when: container.resizePolicies is not empty
  deny:
    field: "{container.path}.resizePolicy"
    type: FieldValueForbidden
    detail: cannot be set for an Ephemeral Container
  examples:
  - given: {container: {}, ephemeralContainer: {resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]}}
    denies: [cannot be set for an Ephemeral Container]
  - given: {container: {}, ephemeralContainer: {}}
    silent: true

- name: storage of an ephemeral volume
  about: The API server validates the PVC of such a volume together with the Pod.
  source: validation.validateEphemeralVolumeSource
  for each: {volume: pod.volumes}
  let: {storage: 'volume.claimRequests["storage"]'}
  explain:
    subject: volume.name
    resource: '"storage"'
    observed: storage
    at: entry(volume.path + ".ephemeral.volumeClaimTemplate.spec.resources.requests", "storage")
    atLeast: "1"
  when: volume.ephemeral is present
  first:
  - when: volume.claimTemplate is absent
    deny: {field: "{volume.path}.ephemeral.volumeClaimTemplate", type: FieldValueRequired, detail: ""}
  - when: storage is absent
    deny:
      field: "{volume.path}.ephemeral.volumeClaimTemplate.spec.resources[storage]"
      type: FieldValueRequired
      detail: ""
  - when: storage <= 0
    deny:
      field: "{volume.path}.ephemeral.volumeClaimTemplate.spec.resources[storage]"
      type: FieldValueInvalid
      detail: must be greater than zero
  examples:
  - given: {container: {}, volume: {ephemeral: {volumeClaimTemplate: {spec: {resources: {}}}}}}
    denies: [""]
  - given: {container: {}, volume: {ephemeral: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 1}}}}}}}
    silent: true

- name: negative size of an emptyDir
  source: validation.validateVolumeSource
  for each: {volume: pod.volumes}
  explain:
    subject: volume.name
    observed: volume.sizeLimit
    at: volume.path + ".emptyDir.sizeLimit"
    atLeast: "0"
  when: volume.sizeLimit is present and volume.sizeLimit < 0
  deny:
    field: "{volume.path}.emptyDir.sizeLimit"
    type: FieldValueForbidden
    detail: SizeLimit field must be a valid resource quantity
  examples:
  - given: {container: {}, volume: {emptyDir: {sizeLimit: -1}}}
    denies: [SizeLimit field must be a valid resource quantity]
  - given: {container: {}, volume: {emptyDir: {sizeLimit: 1Gi}}}
    silent: true

- name: restart policy
  source: validation.validateRestartPolicy
  on: [CREATE]
  when: pod.restartPolicy not in ["", "Always", "OnFailure", "Never"]
  deny: {field: spec.restartPolicy, type: FieldValueNotSupported, detail: 'supported values: "Always", "OnFailure", "Never"'}
  explain: {badValue: quoted(pod.restartPolicy)}
  examples:
  - given: {container: {}, pod.spec.restartPolicy: never}
    denies: ['supported values: "Always", "OnFailure", "Never"']
  - given: {container: {}, pod.spec.restartPolicy: Never}
    silent: true

- name: deadline
  source: validation.ValidatePodSpec
  on: [CREATE]
  when: pod.activeDeadline is present and (pod.activeDeadline < 1 or pod.activeDeadline > 2147483647)
  deny: {field: spec.activeDeadlineSeconds, type: FieldValueInvalid, detail: "must be between 1 and 2147483647, inclusive"}
  explain: {badValue: pod.activeDeadline}
  examples:
  - given: {container: {}, pod.spec.activeDeadlineSeconds: 0}
    denies: ["must be between 1 and 2147483647, inclusive"]
  - given: {container: {}, pod.spec.activeDeadlineSeconds: 1}
    silent: true

- name: empty name of a RuntimeClass
  about: Up to 1.37, the RuntimeClass plugin rejects such a Pod first, because it finds no RuntimeClass. Leave the field out.
  source: validation.ValidateRuntimeClassName
  since: "1.38"
  when: pod.runtimeClassName is present and pod.runtimeClassName is empty
  deny: {field: spec.runtimeClassName, type: FieldValueInvalid, detail: "{subdomainRule}"}
  explain: {summary: '"spec.runtimeClassName is empty; name a RuntimeClass, or leave the field out"', badValue: 'quoted("")'}
  examples:
  - given: {container: {}, pod.spec: {runtimeClassName: ""}}
    denies:
    - >-
      a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and
      end with an alphanumeric character (e.g. 'example.com', regex used for validation is
      '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
  - {given: {container: {}, pod.spec: {runtimeClassName: kata}}, silent: true}
  - {kubernetes: "1.37", given: {container: {}, pod.spec: {runtimeClassName: ""}}, silent: true}

internal: true
define:
  labelErrors:
    about: The errors in a DNS label.
    given: {name: text}
    let:
      lengthErrors: if bytes(name) > 63 then ["must be no more than 63 characters"] else []
      characterErrors: >-
        if matches(name, "[a-z0-9]([-a-z0-9]*[a-z0-9])?") then []
        else if isSubdomain(name) then ["must not contain dots"]
        else [labelRule]
    is: lengthErrors + characterErrors
  labelRule:
    about: The error message for a DNS label with wrong characters.
    is: >-
      "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with
      an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is
      '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
