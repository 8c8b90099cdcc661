examples of:
  exceeded:
  - about: an object that adds nothing is admitted, even if the ResourceQuota is exceeded already
    given: {container: {requests: {cpu: 0}}, quota: {hard: {requests.cpu: 4}, used: {requests.cpu: 5}}}
    silent: true
  - about: every name under which a Pod counts
    given:
      container:
        requests: {cpu: 1, memory: 1Gi, ephemeral-storage: 2Gi, hugepages-2Mi: 4Mi, example.com/gpu: 1}
        limits: {cpu: 2, memory: 2Gi, ephemeral-storage: 3Gi, hugepages-2Mi: 4Mi, example.com/gpu: 1}
      quota:
        hard: {pods: 0, count/pods: 0, cpu: 0, memory: 0, ephemeral-storage: 0, hugepages-2Mi: 0,
          requests.cpu: 0, requests.memory: 0, requests.ephemeral-storage: 0, requests.hugepages-2Mi: 0,
          requests.example.com/gpu: 0, limits.cpu: 0, limits.memory: 0, limits.ephemeral-storage: 0,
          services: 0}
        used: {pods: 0, count/pods: 0, cpu: 0, memory: 0, ephemeral-storage: 0, hugepages-2Mi: 0,
          requests.cpu: 0, requests.memory: 0, requests.ephemeral-storage: 0, requests.hugepages-2Mi: 0,
          requests.example.com/gpu: 0, limits.cpu: 0, limits.memory: 0, limits.ephemeral-storage: 0,
          services: 0}
    denies:
    - "exceeded quota: compute, requested: count/pods=1,cpu=1,ephemeral-storage=2Gi,hugepages-2Mi=4Mi,limits.cpu=2,\
      limits.ephemeral-storage=3Gi,limits.memory=2Gi,memory=1Gi,pods=1,requests.cpu=1,requests.ephemeral-storage=2Gi,\
      requests.example.com/gpu=1,requests.hugepages-2Mi=4Mi,requests.memory=1Gi, used: count/pods=0,cpu=0,ephemeral-storage=0,\
      hugepages-2Mi=0,limits.cpu=0,limits.ephemeral-storage=0,limits.memory=0,memory=0,pods=0,requests.cpu=0,\
      requests.ephemeral-storage=0,requests.example.com/gpu=0,requests.hugepages-2Mi=0,requests.memory=0, limited: count/pods=0,\
      cpu=0,ephemeral-storage=0,hugepages-2Mi=0,limits.cpu=0,limits.ephemeral-storage=0,limits.memory=0,memory=0,pods=0,\
      requests.cpu=0,requests.ephemeral-storage=0,requests.example.com/gpu=0,requests.hugepages-2Mi=0,requests.memory=0"
  - about: every name under which a claim counts
    given:
      claim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {storageClassName: fast}
      quota:
        hard: {persistentvolumeclaims: 0, count/persistentvolumeclaims: 0, requests.storage: 0,
          fast.storageclass.storage.k8s.io/persistentvolumeclaims: 0,
          fast.storageclass.storage.k8s.io/requests.storage: 0,
          slow.storageclass.storage.k8s.io/persistentvolumeclaims: 0,
          slow.storageclass.storage.k8s.io/requests.storage: 0, pods: 0}
        used: {persistentvolumeclaims: 0, count/persistentvolumeclaims: 0, requests.storage: 0,
          fast.storageclass.storage.k8s.io/persistentvolumeclaims: 0,
          fast.storageclass.storage.k8s.io/requests.storage: 0,
          slow.storageclass.storage.k8s.io/persistentvolumeclaims: 0,
          slow.storageclass.storage.k8s.io/requests.storage: 0, pods: 0}
    denies:
    - "exceeded quota: compute, requested: count/persistentvolumeclaims=1,fast.storageclass.storage.k8s.io/persistentvolumeclaims=1,\
      fast.storageclass.storage.k8s.io/requests.storage=1Gi,persistentvolumeclaims=1,requests.storage=1Gi, \
      used: count/persistentvolumeclaims=0,fast.storageclass.storage.k8s.io/persistentvolumeclaims=0,\
      fast.storageclass.storage.k8s.io/requests.storage=0,persistentvolumeclaims=0,requests.storage=0, \
      limited: count/persistentvolumeclaims=0,fast.storageclass.storage.k8s.io/persistentvolumeclaims=0,\
      fast.storageclass.storage.k8s.io/requests.storage=0,persistentvolumeclaims=0,requests.storage=0"
  - about: a claim adds nothing if it grows to an amount that is already allocated
    on: UPDATE
    given:
      claim: {requests: {storage: 2Gi}}
      oldClaim: {requests: {storage: 1Gi}}
      persistentVolumeClaim.spec: {volumeName: pv}
      oldPersistentVolumeClaim.spec: {volumeName: pv}
      oldPersistentVolumeClaim.status: {phase: Bound, capacity: {storage: 1Gi}, allocatedResources: {storage: 2Gi}}
      quota: {hard: {requests.storage: 2Gi}, used: {requests.storage: 2Gi}}
    silent: true
