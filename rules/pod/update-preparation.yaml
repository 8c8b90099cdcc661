# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: update-preparation
version: 0.1.0
about: >-
  What an update cannot change. An update of a Pod or claim keeps the stored status, and an update of the status keeps the stored
  spec.

# Each rule takes the fields under `at` from the stored object, whatever the request says.
rules:
- name: status that an update leaves
  source: pod.podStrategy.PrepareForUpdate
  on: [UPDATE]
  take: pod
  from: oldPod
  at: '["status"]'
  examples:
  - given: {container: {}, oldContainer: {}, oldPod.status: {qosClass: Burstable}}
    takes: {pod.status.qosClass: Burstable}

- name: pod-level resources that an update does not name
  source: pod.podStrategy.PrepareForUpdate
  since: "1.37"
  on: [UPDATE]
  when: pod.resources is absent and oldPod.resources is present
  take: pod
  from: oldPod
  at: '["spec.resources"]'
  examples:
  - given: {container: {}, oldContainer: {}, oldPodLevel: {requests: {cpu: 1}}}
    takes: {podLevel.requests.cpu: 1}
  - about: up to 1.36, they count as removed
    kubernetes: "1.36"
    on: UPDATE
    given: {container: {}, oldContainer: {}, oldPodLevel: {requests: {cpu: 1}}}
    silent: true

- name: spec that an update of the status leaves
  source: pod.podStatusStrategy.PrepareForUpdate
  on: [UPDATE/status]
  take: pod
  from: oldPod
  at: '["spec"]'
  examples:
  - given: {container: {requests: {cpu: 2}}, oldContainer: {requests: {cpu: 1}}}
    takes: {container.requests.cpu: 1}

- name: class that an update of the status does not name
  source: pod.podStatusStrategy.PrepareForUpdate
  on: [UPDATE/status]
  when: pod.qosClass is empty
  take: pod
  from: oldPod
  at: '["status.qosClass"]'
  examples:
  - given: {container: {}, oldContainer: {}, oldPod.status: {qosClass: Burstable}}
    takes: {pod.status.qosClass: Burstable}

- name: status of a claim that an update leaves
  source: persistentvolumeclaim.persistentvolumeclaimStrategy.PrepareForUpdate
  on: [UPDATE]
  take: persistentVolumeClaim
  from: oldPersistentVolumeClaim
  at: '["status"]'
  examples:
  - given: {claim: {}, oldClaim: {}, oldPersistentVolumeClaim.status: {phase: Bound}}
    takes: {persistentVolumeClaim.status.phase: Bound}

- name: spec of a claim that an update of the status leaves
  source: persistentvolumeclaim.persistentvolumeclaimStatusStrategy.PrepareForUpdate
  on: [UPDATE/status]
  take: persistentVolumeClaim
  from: oldPersistentVolumeClaim
  at: '["spec"]'
  examples:
  - given: {claim: {requests: {storage: 2Gi}}, oldClaim: {requests: {storage: 1Gi}}}
    takes: {claim.requests.storage: 1Gi}
