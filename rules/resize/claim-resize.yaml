# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: claim-resize
version: 0.1.0
about: The PersistentVolumeClaimResize plugin lets a PVC grow only if it has a StorageClass.
on: [UPDATE]

rules:
- name: no storage class
  about: The StorageClass must also set `allowVolumeExpansion`. A request has no StorageClasses, so podlaw assumes that it does.
  source: resize.allowResize
  let:
    old: oldPersistentVolumeClaim
    grows: (persistentVolumeClaim.requests["storage"] otherwise 0) > (old.requests["storage"] otherwise 0)
  # Validation has made sure that the PVC is bound, and keeps the class that it has.
  when: grows and old.phase = "Bound" and old.classInForce is empty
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
