# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: claims
version: 0.5.2
about: API validation of a claim's name, access modes and storage request.
on: [CREATE, UPDATE]

# `each` gives one error for each text in a list. Before 1.35, an update gets most errors twice: see `asOftenAsChecked`.
rules:
- name: name of the claim
  source: validation.ValidateObjectMeta
  first:
  - when: persistentVolumeClaim.name is empty and persistentVolumeClaim.generateName is empty
    deny: {field: metadata.name, type: FieldValueRequired, detail: "{error}"}
    each: {error: 'asOftenAsChecked(["name or generateName is required"])'}
  - when: >-
      persistentVolumeClaim.name is not empty
      and subdomainErrors(persistentVolumeClaim.name, "characters") is not empty
    deny: {field: metadata.name, type: FieldValueInvalid, detail: "{error}"}
    each: {error: 'asOftenAsChecked(subdomainErrors(persistentVolumeClaim.name, "characters"))'}
  explain: {badValue: 'message ''"{persistentVolumeClaim.name}"'''}
  examples:
  - given: {persistentVolumeClaim: {metadata: {}}}
    denies: [name or generateName is required]
  - given: {claim: {}}
    silent: true
  - given: {persistentVolumeClaim: {metadata: {generateName: data-}}}
    silent: true
  - given: {persistentVolumeClaim: {metadata: {name: Data}}}
    denies:
    - >-
      a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an
      alphanumeric character (e.g. 'example.com', regex used for validation is
      '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')

- name: no access mode
  source: validation.ValidatePersistentVolumeClaimSpec
  when: persistentVolumeClaim.accessModes is empty
  deny: {field: spec.accessModes, type: FieldValueRequired, detail: "{error}"}
  each: {error: 'asOftenAsChecked(["at least 1 access mode is required"])'}
  examples:
  - given: {persistentVolumeClaim.spec: {accessModes: []}}
    denies: [at least 1 access mode is required]
  - given: {claim: {requests: {storage: 1Gi}}}
    silent: true

- name: unknown access mode
  source: validation.ValidatePersistentVolumeClaimSpec
  on: [CREATE]
  let:
    supported: '["ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"]'
  when: any mode in persistentVolumeClaim.accessModes where mode not in supported
  deny:
    field: spec.accessModes
    type: FieldValueNotSupported
    detail: 'supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"'
  explain: {badValue: 'quoted((first mode in persistentVolumeClaim.accessModes where mode not in supported) otherwise "")'}
  examples:
  - given: {persistentVolumeClaim.spec: {accessModes: [ReadWriteOnce, RWX]}}
    denies: ['supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"']
  - given: {claim: {requests: {storage: 1Gi}}}
    silent: true

- name: storage asked for
  source: validation.ValidatePersistentVolumeClaimSpec
  let: {storage: 'persistentVolumeClaim.requests["storage"]'}
  explain:
    summary: '"the claim must request some storage"'
    subject: persistentVolumeClaim.name
    resource: '"storage"'
    observed: storage
    at: entry("spec.resources.requests", "storage")
    atLeast: "1"
  first:
  - when: storage is absent
    deny: {field: "spec.resources[storage]", type: FieldValueRequired, detail: "{error}"}
    each: {error: 'asOftenAsChecked([""])'}
  - when: storage <= 0
    deny: {field: "spec.resources[storage]", type: FieldValueInvalid, detail: "{error}"}
    each: {error: 'asOftenAsChecked(["must be greater than zero"])'}
  examples:
  - about: an error about a missing field has no detail
    given: {claim: {}}
    denies: [""]
  - given: {claim: {requests: {storage: 0}}}
    denies: [must be greater than zero]
  - given: {claim: {requests: {storage: 1}}}
    silent: true

internal: true
define:
  asOftenAsChecked:
    about: The errors, as often as Kubernetes reports them. Up to 1.34, it validates a claim twice on an update.
    given: {errors: list of text}
    versions:
    - {since: "1.35", is: errors}
    - {until: "1.35", is: 'if operation = "UPDATE" then errors + errors else errors'}
