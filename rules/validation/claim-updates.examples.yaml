examples of:
  what an update of a claim may not change:
  - about: a bound claim can grow
    given:
      claim: {requests: {storage: 2Gi}}
      oldClaim: {requests: {storage: 1Gi}}
      oldPersistentVolumeClaim.status: {phase: Bound}
    silent: true
  - about: a claim can be bound, and get its class, once
    given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {volumeName: a, storageClassName: fast}
      oldClaim: {requests: {storage: 1Gi}}
    silent: true
  - given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {volumeName: b}
      oldPersistentVolumeClaim.spec: {volumeName: a}
      oldClaim: {requests: {storage: 1Gi}}
    denies: [spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims]
  - given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {storageClassName: slow}
      oldPersistentVolumeClaim.spec: {storageClassName: fast}
      oldClaim: {requests: {storage: 1Gi}}
    denies: [spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims]
  - about: volume attributes can change once the claim is bound
    given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {volumeAttributesClassName: gold}
      oldClaim: {requests: {storage: 1Gi}}
      oldPersistentVolumeClaim.status: {phase: Bound}
    silent: true
  - kubernetes: "1.34"
    given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {volumeAttributesClassName: gold}
      oldClaim: {requests: {storage: 1Gi}}
      oldPersistentVolumeClaim.status: {phase: Pending}
    denies: [spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims]
  - about: a bound claim without a storage request cannot get one
    given: {claim: {requests: {storage: 1Gi}}, oldClaim: {}, oldPersistentVolumeClaim.status: {phase: Bound}}
    denies: [spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims]
  - about: 1.33 drops the attributes class
    kubernetes: "1.33"
    given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {volumeAttributesClassName: gold}
      oldClaim: {requests: {storage: 1Gi}}
    silent: true
  - about: an empty attributes class counts as a class
    kubernetes: "1.34"
    given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {volumeAttributesClassName: ""}
      oldClaim: {requests: {storage: 1Gi}}
    denies: [spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims]
  - about: a storage class can move from the annotation to the field, but not change
    given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {storageClassName: slow}
      oldPersistentVolumeClaim.metadata: {annotations: {volume.beta.kubernetes.io/storage-class: fast}}
      oldClaim: {requests: {storage: 1Gi}}
    denies: [spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims]
  - given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {storageClassName: fast}
      oldPersistentVolumeClaim.metadata: {annotations: {volume.beta.kubernetes.io/storage-class: fast}}
      oldClaim: {requests: {storage: 1Gi}}
    silent: true
  - about: the two fields for a data source are equivalent
    given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {dataSource: {kind: PersistentVolumeClaim, name: a}}
      oldPersistentVolumeClaim.spec: {dataSourceRef: {kind: PersistentVolumeClaim, name: a}}
      oldClaim: {requests: {storage: 1Gi}}
    silent: true
  - given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {dataSource: {kind: PersistentVolumeClaim, name: b}}
      oldPersistentVolumeClaim.spec: {dataSourceRef: {kind: PersistentVolumeClaim, name: a}}
      oldClaim: {requests: {storage: 1Gi}}
    denies: [spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims]

  claim below its capacity:
  - about: a request that was never fulfilled can be reduced
    given:
      claim: {requests: {storage: 2Gi}}
      oldClaim: {requests: {storage: 3Gi}}
      oldPersistentVolumeClaim.status: {capacity: {storage: 1Gi}}
    silent: true
  - about: but not to the capacity or below
    given:
      claim: {requests: {storage: 1Gi}}
      oldClaim: {requests: {storage: 2Gi}}
      oldPersistentVolumeClaim.status: {capacity: {storage: 1Gi}}
    denies: [field can not be less than status.capacity]
  - about: removing the request counts as reducing it
    given: {claim: {requests: {}}, oldClaim: {requests: {storage: 1Gi}}}
    denies: [field can not be less than status.capacity]
  - given: {claim: {requests: {storage: -1}}, oldClaim: {}}
    denies: [field can not be less than status.capacity]
  - about: without a capacity, 0 counts
    given: {claim: {requests: {storage: 0}}, oldClaim: {requests: {storage: 1Gi}}}
    denies: [field can not be less than status.capacity]

  mode of the volume:
  - about: the default is Filesystem
    given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {volumeMode: Filesystem}
      oldClaim: {requests: {storage: 1Gi}}
    silent: true

  capacity in an update of the status:
  - given: {claim: {}, oldClaim: {}, persistentVolumeClaim.status: {capacity: {storage: 0}}}
    silent: true

  names of what is allocated in an update of the status:
  - given: {claim: {}, oldClaim: {}, persistentVolumeClaim.status: {allocatedResources: {cpu: 1}}}
    denies: ['supported values: "storage"']
  - about: only the first error of an entry is reported
    given: {claim: {}, oldClaim: {}, persistentVolumeClaim.status: {allocatedResources: {cpu: -1}}}
    denies: ['supported values: "storage"']
  - given: {claim: {}, oldClaim: {}, persistentVolumeClaim.status: {allocatedResources: {kubernetes.io/: -1}}}
    denies:
    - name part must be non-empty
    - >-
      name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g.
      'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')
