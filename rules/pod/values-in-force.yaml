# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: values-in-force
version: 0.1.1
about: The values that a cluster uses where a manifest says less. House rules get them through `seen as` in facts.yaml.

internal: true
define:
  # storageclass/setdefault.Admit, helper.GetPersistentVolumeClaimClass
  classOfClaim:
    about: The StorageClass of a PVC.
    given: {claim: optional PersistentVolumeClaim, written: optional text}
    is: claim.annotatedClassName otherwise written otherwise (if claim is present and claim.isNewClaim then defaultClassName else absent)
  classOfTemplate:
    about: The StorageClass that the PVC of an ephemeral volume gets.
    given: {template: optional ClaimTemplate, written: optional text}
    is: template.annotatedClassName otherwise written otherwise (if template is present then defaultClassName else absent)
  writtenClassName:
    internal: false
    about: The `storageClassName` in the template of an ephemeral volume, without the annotation and the default.
    given: {template: ClaimTemplate}
    is: template.specClassName
  isNewClaim:
    about: Whether the plugin has yet to give a PVC the default class.
    given: {claim: PersistentVolumeClaim}
    is: operation = "CREATE" and claim.uid is empty
  knownDefaultClass:
    about: The default class in the request, if a PVC can get it.
    given: {claim: PersistentVolumeClaim}
    is: if defaultStorageClass is present and defaultStorageClass.name is not empty and claim.isNewClaim then defaultStorageClass.name else absent
  isDefaultClassKnown:
    about: Whether the request names the default StorageClass, or says that there is none.
    is: defaultStorageClass is present and defaultStorageClass.only is empty and defaultStorageClass.ruledOut is empty
  defaultClassName:
    about: The default StorageClass, or the guess that podlaw tries for it. Absent if there is none.
    let:
      guess: guessedClassName otherwise ""
      only: defaultStorageClass.only otherwise []
      name: >-
        if isDefaultClassKnown then defaultStorageClass.name otherwise ""
        else if guess is empty or guess in (defaultStorageClass.ruledOut otherwise []) then ""
        else if size(only) = 1 then (first candidate in only) otherwise ""
        else guess
    is: if name is empty then absent else name
  claimAwaitsClass:
    about: Whether the PVC of the request gets an unknown default class.
    is: >-
      not isDefaultClassKnown and persistentVolumeClaim.isNewClaim
      and (persistentVolumeClaim.annotatedClassName otherwise persistentVolumeClaim.specClassName) is absent
  templateAwaitsClass:
    about: Whether the PVC of an ephemeral volume gets an unknown default class.
    is: >-
      not isDefaultClassKnown and any volume in pod.volumes
      where volume.claimTemplate is present and (volume.claimTemplate.annotatedClassName otherwise volume.claimTemplate.specClassName) is absent

  # runtimeclass.setScheduling
  selectorInForce:
    about: The node selector of a Pod, with that of its RuntimeClass.
    given: {subject: optional Pod, written: optional map of text}
    let:
      added: >-
        if subject is absent or not subject.getsClassSelector then {}
        else if runtimeClass is absent then guessedSelector
        else if subject.usesRuntimeClass then runtimeClass.addedSelector
        else {}
    is: >-
      if written is absent or added is empty then written
      else map of key: (written[key] otherwise added[key] otherwise "") for key in keys of written, added
  getsClassSelector:
    about: Whether the RuntimeClass plugin has yet to add to the node selector of a Pod.
    given: {pod: Pod}
    is: operation = "CREATE" and not pod.hasUid and (pod.runtimeClassName otherwise "") is not empty
  awaitsSelector:
    about: Whether the Pod of the request gets the node selector of a RuntimeClass that was not sent.
    is: runtimeClass is absent and pod.getsClassSelector

  # SetDefaults_Job, SetDefaults_ReplicationController
  labelsOfOwner:
    about: The labels of a workload.
    given: {workload: optional Owner, written: optional map of text}
    is: if workload is present and inheritsLabels(workload.ownKind, written otherwise {}) then workload.templateLabels else written
  inheritsLabels:
    about: Whether an object gets the labels of its Pod template.
    given: {kind: text, labels: map of text}
    is: kind in ["Job", "ReplicationController"] and labels is empty
