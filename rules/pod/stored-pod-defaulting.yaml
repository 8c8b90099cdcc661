# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: stored-pod-defaulting
version: 0.1.0
about: >-
  On an update, the API server sets the same defaults in the stored Pod as in the new one, so that they do not count
  as a difference.
on: [UPDATE, UPDATE/resize, UPDATE/status]

rules:
- name: stored limit becomes request
  source: v1.SetDefaults_Pod
  for each:
    container: oldPod.allContainers
    resource: keys of container.limits
  when: container.requests[resource] is absent
  copy: container.limits[resource]
  to: container.requests[resource]
  examples:
  - given: {container: {}, oldContainer: {limits: {cpu: 600m}}}
    fills: {oldContainer.requests.cpu: 600m}

# Up to 1.36, the next three rules do for the stored Pod what pod-level-defaulting.yaml does for the new one.
- name: stored pod-level huge page limit
  source: v1.defaultHugePagePodLimits
  until: "1.37"
  for each: {resource: keys of oldPod.writtenEffectiveLimits}
  when: >-
    oldPod.resources is present and startsWith(resource, "hugepages-")
    and oldPod.resources.requests[resource] is absent and oldPod.resources.limits[resource] is absent
  fill: oldPod.resources.limits[resource]
  with: rounded(oldPod.writtenEffectiveLimits[resource])
  examples:
  - given: {container: {}, oldContainer: {limits: {hugepages-2Mi: 64Mi, cpu: 1}}, oldPodLevel: {limits: {cpu: 1}}}
    fills: {oldPodLevel.limits.hugepages-2Mi: 64Mi}
  - given: {container: {}, oldContainer: {limits: {hugepages-2Mi: 64Mi, cpu: 1}}, oldPodLevel: {requests: {hugepages-2Mi: 64Mi}}}
    silent: true
  - given: {container: {}, oldContainer: {limits: {hugepages-2Mi: 64Mi, cpu: 1}}, oldPodLevel: {limits: {hugepages-2Mi: 128Mi, cpu: 1}}}
    silent: true
  - about: from 1.37, it stays as stored
    kubernetes: "1.37"
    given: {container: {}, oldContainer: {limits: {hugepages-2Mi: 64Mi, cpu: 1}}, oldPodLevel: {limits: {cpu: 1}}}
    silent: true
  - about: a field that Kubernetes does not know plays no part
    given:
      container: {}
      oldContainer: {limits: {hugepages-2Mi: 64Mi, cpu: 1}}
      oldPodLevel: {limits: {cpu: 1}, podlaw: {requests: {hugepages-2Mi: 2Mi}}}
    fills: {oldPodLevel.limits.hugepages-2Mi: 64Mi}

- name: stored pod-level request from the containers
  source: v1.defaultPodRequests
  until: "1.37"
  for each: {resource: keys of oldPod.writtenEffectiveRequests}
  when: >-
    oldPod.resources is present and oldPod.resources.limits is not empty and resource in ["cpu", "memory"]
    and oldPod.resources.requests[resource] is absent
  fill: oldPod.resources.requests[resource]
  with: rounded(oldPod.writtenEffectiveRequests[resource])
  examples:
  - given: {container: {}, oldContainer: {requests: {cpu: 100m}}, oldPodLevel: {limits: {cpu: 1}}}
    fills: {oldPodLevel.requests.cpu: 100m}

- name: stored pod-level limit becomes request
  source: v1.defaultPodRequests
  until: "1.37"
  for each: {resource: keys of oldPod.podLevelLimits}
  when: oldPod.resources is present and oldPod.resources.limits[resource] is present and oldPod.resources.requests[resource] is absent
  copy: oldPod.resources.limits[resource]
  to: oldPod.resources.requests[resource]
  examples:
  - given: {container: {}, oldContainer: {}, oldPodLevel: {limits: {cpu: 1}}}
    fills: {oldPodLevel.requests.cpu: 1}

- name: deletion of the Pod
  about: The stored Pod says whether it is being deleted, not the update.
  source: limitranger.runLimitFunc
  take: pod
  from: oldPod
  at: '["metadata.deletionTimestamp"]'
  examples:
  - given: {container: {}, oldContainer: {}, oldPod.metadata: {deletionTimestamp: "2026-01-01T00:00:00Z"}}
    takes: {pod.metadata.deletionTimestamp: "2026-01-01T00:00:00Z"}

- name: deletion of the claim
  source: limitranger.runLimitFunc
  take: persistentVolumeClaim
  from: oldPersistentVolumeClaim
  at: '["metadata.deletionTimestamp"]'
  examples:
  - given: {claim: {}, oldClaim: {}, oldPersistentVolumeClaim.metadata: {deletionTimestamp: "2026-01-01T00:00:00Z"}}
    takes: {persistentVolumeClaim.metadata.deletionTimestamp: "2026-01-01T00:00:00Z"}
