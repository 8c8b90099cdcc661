# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: claim-updates
version: 0.3.3
about: >-
  API validation of updates of a claim. Its spec is fixed, except that a claim can be bound and get a storage class once, and a bound
  one can change its size and its attributes class. An update of the status must have valid amounts.

rules:
- name: what an update of a claim may not change
  source: validation.ValidatePersistentVolumeClaimUpdate
  on: [UPDATE]
  when: >-
    differs(persistentVolumeClaim, oldPersistentVolumeClaim, persistentVolumeClaim.updatableParts)
    or persistentVolumeClaim.modeOfVolume != oldPersistentVolumeClaim.modeOfVolume
    or persistentVolumeClaim.source != oldPersistentVolumeClaim.source
    or persistentVolumeClaim.storageIsNew
    or not persistentVolumeClaim.keepsStorageClass
    or not persistentVolumeClaim.keepsAttributesClass
  deny:
    field: spec
    type: FieldValueForbidden
    detail: >-
      spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims
  examples:
  - given: {claim: {requests: {storage: 2Gi}}, oldClaim: {requests: {storage: 1Gi}}}
    denies: [spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims]

- name: claim below its capacity
  source: validation.ValidatePersistentVolumeClaimUpdate
  on: [UPDATE]
  let:
    storage: 'persistentVolumeClaim.requests["storage"] otherwise 0'
    old: 'oldPersistentVolumeClaim.requests["storage"] otherwise 0'
    capacity: 'oldPersistentVolumeClaim.capacity["storage"] otherwise 0'
  explain:
    subject: persistentVolumeClaim.name
    resource: '"storage"'
    observed: storage
    at: entry("spec.resources.requests", "storage")
  when: storage < old and storage <= capacity
  deny:
    field: spec.resources.requests.storage
    type: FieldValueForbidden
    detail: field can not be less than status.capacity
  examples:
  - given:
      claim: {requests: {storage: 1Gi}}
      oldClaim: {requests: {storage: 2Gi}}
      oldPersistentVolumeClaim.status: {capacity: {storage: 2Gi}}
    denies: [field can not be less than status.capacity]
  - about: 0 is not below 0
    given: {claim: {}, oldClaim: {}}
    silent: true

- name: mode of the volume
  source: validation.ValidatePersistentVolumeClaimUpdate
  on: [UPDATE]
  when: persistentVolumeClaim.modeOfVolume != oldPersistentVolumeClaim.modeOfVolume
  deny: {field: volumeMode, type: FieldValueInvalid, detail: field is immutable}
  explain: {badValue: quoted(persistentVolumeClaim.modeOfVolume)}
  examples:
  - given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {volumeMode: Block}
      oldClaim: {requests: {storage: 1Gi}}
    denies: [field is immutable]
  - given: {claim: {requests: {storage: 1Gi}}, oldClaim: {requests: {storage: 1Gi}}}
    silent: true

- name: no access mode in an update of the status
  source: validation.ValidatePersistentVolumeClaimStatusUpdate
  on: [UPDATE/status]
  when: persistentVolumeClaim.accessModes is empty
  deny: {field: Spec.accessModes, type: FieldValueRequired, detail: ""}  # the capital S is Kubernetes' own
  examples:
  - given: {claim: {}, oldPersistentVolumeClaim.spec: {accessModes: []}}
    denies: [""]
  - given: {claim: {}, oldClaim: {}}
    silent: true

- name: capacity in an update of the status
  source: validation.ValidatePersistentVolumeClaimStatusUpdate
  on: [UPDATE/status]
  for each: {resource: keys of persistentVolumeClaim.capacity}
  when: value(persistentVolumeClaim.capacity[resource]) < 0
  deny: {field: "status.capacity[{resource}]", type: FieldValueInvalid, detail: must be a valid resource quantity}
  explain: {badValue: 'value(persistentVolumeClaim.capacity[resource])'}
  examples:
  - given: {claim: {}, oldClaim: {}, persistentVolumeClaim.status: {capacity: {storage: -1}}}
    denies: [must be a valid resource quantity]
  - given: {claim: {}, oldClaim: {}, persistentVolumeClaim.status: {capacity: {storage: 1}}}
    silent: true

- name: names of what is allocated in an update of the status
  source: validation.validatePersistentVolumeClaimResourceKey
  on: [UPDATE/status]
  for each: {resource: keys of persistentVolumeClaim.allocated}
  first:
  - when: qualifiedNameErrors(resource) is not empty
    deny: {field: status.allocatedResources, type: FieldValueInvalid, detail: "{error}"}
    each: {error: qualifiedNameErrors(resource)}
  - when: isNative(resource) and resource != "storage"
    deny: {field: status.allocatedResources, type: FieldValueNotSupported, detail: 'supported values: "storage"'}
  - when: value(persistentVolumeClaim.allocated[resource]) < 0
    deny: {field: "status.allocatedResources[{resource}]", type: FieldValueInvalid, detail: must be a valid resource quantity}
    explain: {badValue: 'value(persistentVolumeClaim.allocated[resource])'}
  explain: {badValue: quoted(resource)}
  examples:
  - given: {claim: {}, oldClaim: {}, persistentVolumeClaim.status: {allocatedResources: {storage: -1}}}
    denies: [must be a valid resource quantity]
  - given: {claim: {}, oldClaim: {}, persistentVolumeClaim.status: {allocatedResources: {storage: 0}}}
    silent: true

internal: true
define:
  modeOfVolume:
    about: Whether the volume is used as a file system or as a block device.
    given: {claim: PersistentVolumeClaim}
    is: 'if claim.volumeMode is empty then "Filesystem" else claim.volumeMode'
  source:
    about: >-
      The source of the data in the volume. If only one of the two fields is set, the API server copies it to the
      other.
    given: {claim: PersistentVolumeClaim}
    is: >-
      if claim.dataSourceRef is present then sourceText(claim.dataSourceRef)
      else if claim.dataSource is present then sourceText(claim.dataSource)
      else ""
  sourceText:
    about: A data source as one text, for comparison.
    given: {source: DataSource}
    is: 'join([source.apiGroup otherwise "(none)", source.kind, source.namespace, source.name], " ")'
  keepsStorageClass:
    about: >-
      Whether the storage class is unchanged. A claim without a class may get one; if an annotation names a class,
      only that one.
    given: {claim: PersistentVolumeClaim}
    let:
      old: oldPersistentVolumeClaim
      isUnchanged: (claim.specClassName otherwise "(none)") = (old.specClassName otherwise "(none)")
    is: >-
      if old.specClassName is present or claim.specClassName is absent then isUnchanged
      else claim.specClassName = (old.annotatedClassName otherwise claim.specClassName)
  keepsAttributesClass:
    about: Whether the volume attributes class is unchanged, which is required until the claim is bound.
    given: {claim: PersistentVolumeClaim}
    versions:
    - since: "1.34"
      is: >-
        oldPersistentVolumeClaim.phase = "Bound"
        or (claim.attributesClassName otherwise "(none)") = (oldPersistentVolumeClaim.attributesClassName otherwise "(none)")
    - {until: "1.34", is: "true"} # the API server drops the field
  storageIsNew:
    about: Whether a bound claim has requests, but the stored one has none for storage. The request then counts as 0.
    given: {claim: PersistentVolumeClaim}
    is: >-
      oldPersistentVolumeClaim.phase = "Bound" and claim.requestList is present
      and oldPersistentVolumeClaim.requests["storage"] is absent
  updatableParts:
    about: The fields of a claim that an update may change, or that are compared separately.
    given: {claim: PersistentVolumeClaim}
    let:
      always: >-
        ["metadata", "status", "apiVersion", "kind", "spec.volumeMode", "spec.dataSource", "spec.dataSourceRef",
        "spec.storageClassName", "spec.volumeAttributesClassName"]
      untilBound: if oldPersistentVolumeClaim.volumeName is empty then ["spec.volumeName"] else []
      onceBound: >-
        if oldPersistentVolumeClaim.phase = "Bound" and claim.requestList is present then ["spec.resources.requests.storage"] else []
    is: always + untilBound + onceBound
