# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: claim-resize
version: 0.2.0
about: The PersistentVolumeClaimResize plugin lets a PVC grow only if it has a StorageClass that allows expansion.
on: [UPDATE]

rules:
- name: no storage class
  source: resize.allowResize
  when: isExpanded(persistentVolumeClaim, oldPersistentVolumeClaim) and oldPersistentVolumeClaim.classInForce is empty
  deny: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize
  explain:
    summary: '"the PVC has no StorageClass, so it cannot grow; keep its size, or copy its data to a new PVC"'
    subject: persistentVolumeClaim.name
    at: entry("spec.resources.requests", "storage")
  examples:
  - given: {claim: {requests: {storage: 2Gi}}, oldClaim: {requests: {storage: 1Gi}}, oldPersistentVolumeClaim.status: {phase: Bound}}
    denies: [only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize]
  - given:
      claim: {requests: {storage: 2Gi}}
      persistentVolumeClaim.spec.storageClassName: fast
      oldClaim: {requests: {storage: 1Gi}}
      oldPersistentVolumeClaim.spec.storageClassName: fast
      oldPersistentVolumeClaim.status: {phase: Bound}
    silent: true

- name: no expansion
  about: If the request lacks the StorageClass of the PVC, podlaw assumes that it allows expansion.
  source: resize.allowResize
  let: {class: defaultStorageClass}
  when: >-
    isExpanded(persistentVolumeClaim, oldPersistentVolumeClaim) and class is present
    and class.name is not empty and class.name = oldPersistentVolumeClaim.classInForce and not class.allowsExpansion
  deny: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize
  explain:
    summary: >-
      message "StorageClass {class.name} lacks allowVolumeExpansion: true, so the PVC cannot grow; "
      + "keep its size, or copy its data to a new PVC"
    subject: persistentVolumeClaim.name
    at: entry("spec.resources.requests", "storage")
  examples:
  - given:
      claim: {requests: {storage: 2Gi}}
      persistentVolumeClaim.spec.storageClassName: fast
      oldClaim: {requests: {storage: 1Gi}}
      oldPersistentVolumeClaim.spec.storageClassName: fast
      oldPersistentVolumeClaim.status: {phase: Bound}
      defaultStorageClass: {metadata: {name: fast}}
    denies: [only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize]
  - given:
      claim: {requests: {storage: 2Gi}}
      persistentVolumeClaim.spec.storageClassName: fast
      oldClaim: {requests: {storage: 1Gi}}
      oldPersistentVolumeClaim.spec.storageClassName: fast
      oldPersistentVolumeClaim.status: {phase: Bound}
      defaultStorageClass: {metadata: {name: fast}, allowVolumeExpansion: true}
    silent: true

internal: true
define:
  isExpanded:
    about: Whether a bound PVC grows. Validation has rejected any other that does, and makes sure that it keeps its class.
    given: {claim: PersistentVolumeClaim, old: PersistentVolumeClaim}
    is: old.phase = "Bound" and (claim.requests["storage"] otherwise 0) > (old.requests["storage"] otherwise 0)
