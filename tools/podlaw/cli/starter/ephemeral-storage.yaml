ruleset: house-ephemeral-storage
version: 1.0.0
about: Every container limits its ephemeral storage to `maxEphemeralStorage`.
stage: houseRules
when: not isExempt(pod.metadata.namespace, container.image)
rules:
- name: limit
  source: https://github.com/open-policy-agent/gatekeeper-library/tree/master/library/general/ephemeralstoragelimit
  for each: {container: pod.allContainers}
  let:
    most: parameters[teamOf(pod.metadata.namespace)].maxEphemeralStorage
    limit: enforcedLimit(pod, container, "ephemeral-storage")
  when: most is present
  explain: {subject: container.name, resource: '"ephemeral-storage"', at: 'entry(container.path + ".resources.limits", "ephemeral-storage")'}
  first:
  - when: limit is absent
    deny: 'container {container.name} needs an ephemeral-storage limit of at most {most}'
  - when: limit > most
    deny: 'the ephemeral-storage limit of container {container.name} is {limit}, more than {most}'
    explain: {observed: limit, bound: most, atMost: most}
  example tables: {parameters: {otherwise: {maxEphemeralStorage: 1Gi}}}
  examples:
  - about: A request is not a limit.
    given: {container: {requests: {ephemeral-storage: 1Gi}}}
    denies: [container app needs an ephemeral-storage limit of at most 1Gi]
  - about: Just above the maximum.
    given: {container: {limits: {ephemeral-storage: 1025Mi}}}
    denies: ["the ephemeral-storage limit of container app is 1025Mi, more than 1Gi"]
  - about: The maximum itself is allowed.
    given: {container: {limits: {ephemeral-storage: 1Gi}}}
    silent: true
