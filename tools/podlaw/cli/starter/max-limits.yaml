ruleset: house-max-limits
version: 1.2.0
about: Every container has limits of at most `maxLimits`.
stage: houseRules
"on": [CREATE, UPDATE/resize]
when: not isExempt(pod.metadata.namespace, container.image)
rules:
- name: exceeded
  source: https://github.com/open-policy-agent/gatekeeper-library/tree/master/library/general/containerlimits
  for each:
    container: pod.allContainers
    resource: keys of parameters[teamOf(pod.metadata.namespace)].maxLimits
  let:
    most: parameters[teamOf(pod.metadata.namespace)].maxLimits[resource]
    limit: enforcedLimit(pod, container, resource)
  explain: {subject: container.name, resource: resource, at: 'entry(container.path + ".resources.limits", resource)'}
  first:
  - when: limit is absent
    deny: 'container {container.name} needs a {resource} limit of at most {most}'
  - when: limit > most
    deny: 'the {resource} limit of container {container.name} is {limit}, more than {most}'
    explain: {observed: limit, bound: most, atMost: most}
  example tables: {parameters: {otherwise: {maxLimits: {memory: 2Gi, example.com/gpu: 1}}}}
  examples:
  - about: Just above the maximum.
    given: {container: {requests: {memory: 1Gi}, limits: {memory: 2049Mi}}}
    denies: ["the memory limit of container app is 2049Mi, more than 2Gi"]
  - about: A resize cannot get around it.
    "on": UPDATE/resize
    given: {container: {requests: {memory: 1Gi}, limits: {memory: 3Gi}}, oldContainer: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}
    denies: ["the memory limit of container app is 3Gi, more than 2Gi"]
  - about: The maximum itself is allowed, and no container needs a device.
    given: {container: {limits: {memory: 2Gi}}}
    silent: true
  - about: Without a limit, a container can use more than any maximum.
    given: {container: {requests: {memory: 1Gi}}}
    denies: [container app needs a memory limit of at most 2Gi]
  - about: A pod-level limit bounds the container, too.
    given: {container: {}, podLevel: {limits: {memory: 2Gi}}}
    silent: true
  - about: So it does if the limit of the container is 0.
    given: {container: {limits: {memory: 0}}, podLevel: {limits: {memory: 2Gi}}}
    silent: true
  - about: A pod-level request bounds nothing.
    given: {container: {}, podLevel: {requests: {memory: 1Gi}}}
    denies: [container app needs a memory limit of at most 2Gi]
