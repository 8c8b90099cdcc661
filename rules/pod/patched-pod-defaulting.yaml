# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: patched-pod-defaulting
version: 0.2.0
about: >-
  After the patch of a mutating webhook, the API server decodes the Pod again: it sets the same defaults as at first,
  and rounds amounts. This follows the values that house rules set.

# `mutations` has one entry if house rules or a webhook changed the Pod, and none otherwise. So the loop over it makes each rule apply
# only after a patch. `copy` and `fill` leave an amount alone that is already set.
rules:
- name: patched limit becomes request
  source: v1.SetDefaults_Pod
  for each:
    mutation: mutations
    container: pod.allContainers
    resource: keys of container.limits where not isLimitOnly(resource)
  copy: container.limits[resource]
  to: container.requests[resource]
  examples:
  - question: afterPatch
    given: {mutations: [house], container: {limits: {cpu: 600m, memory: 2Gi}, requests: {memory: 1Gi}}}
    fills: {container.requests.cpu: 600m}
  - {since: "1.38", question: afterPatch, given: {mutations: [house], container: {limits: {swap: 1Gi}}}, silent: true}

- name: patched pod-level huge page limit
  source: v1.defaultHugePagePodLimits
  until: "1.37"
  for each: {mutation: mutations, resource: keys of pod.effectiveLimits}
  when: >-
    pod.resources is present and pod.hasOwnResources and startsWith(resource, "hugepages-")
    and pod.resources.requests[resource] is absent
  fill: pod.resources.limits[resource]
  with: pod.effectiveLimits[resource]
  examples:
  - question: afterPatch
    given: {mutations: [house], container: {limits: {hugepages-2Mi: 64Mi, memory: 1Gi}}, podLevel: {limits: {cpu: 1}}}
    fills: {podLevel.limits.hugepages-2Mi: 64Mi}
  - question: afterPatch
    given: {mutations: [house], container: {limits: {hugepages-2Mi: 64Mi}}, podLevel: {requests: {hugepages-2Mi: 64Mi}}}
    silent: true
  - question: afterPatch
    given: {mutations: [house], container: {limits: {hugepages-2Mi: 64Mi}}, podLevel: {}}
    silent: true
  - question: afterPatch
    kubernetes: "1.37"
    given: {mutations: [house], container: {limits: {hugepages-2Mi: 64Mi}}, podLevel: {limits: {cpu: 1}}}
    silent: true

- name: patched pod-level request from the containers
  source: v1.defaultPodRequests
  until: "1.37"
  for each: {mutation: mutations, resource: keys of pod.effectiveRequests}
  when: pod.resources is present and pod.resources.limits is not empty and resource in ["cpu", "memory"]
  fill: pod.resources.requests[resource]
  with: pod.effectiveRequests[resource]
  examples:
  - question: afterPatch
    given: {mutations: [house], container: {requests: {cpu: 100m, memory: 1Gi, ephemeral-storage: 1Gi}}, podLevel: {limits: {cpu: 1}}}
    fills: {podLevel.requests.cpu: 100m, podLevel.requests.memory: 1Gi}
  - question: afterPatch
    given: {mutations: [house], container: {requests: {cpu: 100m}}, podLevel: {requests: {memory: 1Gi}}}
    silent: true
  - question: afterPatch
    kubernetes: "1.37"
    given: {mutations: [house], container: {requests: {cpu: 100m}}, podLevel: {limits: {cpu: 1}}}
    silent: true

- name: patched pod-level limit becomes request
  source: v1.defaultPodRequests
  until: "1.37"
  for each: {mutation: mutations, resource: keys of pod.podLevelLimits}
  when: pod.resources is present and pod.resources.limits[resource] is present
  copy: pod.resources.limits[resource]
  to: pod.resources.requests[resource]
  examples:
  - question: afterPatch
    given: {mutations: [house], container: {}, podLevel: {limits: {cpu: 1}}}
    fills: {podLevel.requests.cpu: 1}
  - question: afterPatch
    kubernetes: "1.37"
    given: {mutations: [house], container: {}, podLevel: {limits: {cpu: 1}}}
    silent: true

- name: patched request is rounded
  source: v1.SetDefaults_ResourceList
  for each: {mutation: mutations, container: pod.allContainers, resource: keys of container.requests}
  overwrite: container.requests[resource]
  with: rounded(container.requests[resource])
  examples:
  - question: afterPatch
    given: {mutations: [house], container: {requests: {cpu: 1500u}}}
    fills: {container.requests.cpu: 2m}

- name: patched pod-level request is rounded
  source: v1.SetDefaults_ResourceList
  for each: {mutation: mutations, resource: keys of pod.podLevelRequests}
  when: pod.resources is present and pod.resources.requests[resource] is present
  overwrite: pod.resources.requests[resource]
  with: rounded(pod.resources.requests[resource])
  examples:
  - question: afterPatch
    given: {mutations: [house], container: {}, podLevel: {requests: {cpu: 1500u}}}
    fills: {podLevel.requests.cpu: 2m}

- name: patched limit is rounded
  source: v1.SetDefaults_ResourceList
  for each: {mutation: mutations, container: pod.allContainers, resource: keys of container.limits}
  overwrite: container.limits[resource]
  with: rounded(container.limits[resource])
  examples:
  - question: afterPatch
    given: {mutations: [house], container: {limits: {cpu: 1500u}}}
    fills: {container.limits.cpu: 2m}

- name: patched pod-level limit is rounded
  source: v1.SetDefaults_ResourceList
  for each: {mutation: mutations, resource: keys of pod.podLevelLimits}
  when: pod.resources is present and pod.resources.limits[resource] is present
  overwrite: pod.resources.limits[resource]
  with: rounded(pod.resources.limits[resource])
  examples:
  - question: afterPatch
    given: {mutations: [house], container: {}, podLevel: {limits: {cpu: 1500u}}}
    fills: {podLevel.limits.cpu: 2m}
