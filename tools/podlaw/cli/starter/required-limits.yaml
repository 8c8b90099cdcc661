ruleset: house-required-limits
version: 4.0.0
about: Every container has limits for the resources in `requiredLimits`.
stage: houseRules
"on": [CREATE, UPDATE/resize]
when: not isExempt(pod.metadata.namespace, container.image)
rules:
- name: missing
  source: https://github.com/open-policy-agent/gatekeeper-library/tree/master/library/general/containerresources
  for each:
    container: pod.allContainers
    resource: parameters[teamOf(pod.metadata.namespace)].requiredLimits
  # A resize cannot remove a limit, but it can set one for cpu or memory to 0.
  when: >-
    if container.resources.limits[resource] is absent and pod.spec.resources.limits[resource] is absent then operation = "CREATE"
    else enforcedLimit(pod, container, resource) is absent and (operation = "CREATE" or resource in ["cpu", "memory"])
  deny: 'container {container.name} has no {resource} limit'
  explain: {subject: container.name, resource: resource, at: container.path}
  example tables: {parameters: {otherwise: {requiredLimits: [cpu]}}}
  examples:
  - about: A request is not a limit.
    given: {container: {requests: {cpu: 1}}}
    denies: [container app has no cpu limit]
  - about: The default of a LimitRange counts.
    given: {container: {}, limitRange: {default: {cpu: 1}}}
    silent: true
  - about: A pod-level limit is for all containers.
    given: {container: {}, podLevel: {limits: {cpu: 1}}}
    silent: true
  - about: A pod-level request is not a limit either.
    given: {container: {}, podLevel: {requests: {cpu: 1}}}
    denies: [container app has no cpu limit]
  - about: A limit of 0 is no limit.
    given: {container: {limits: {cpu: 0}}, podLevel: {limits: {cpu: 0}}}
    denies: [container app has no cpu limit]
  - about: A resize cannot get around it.
    "on": UPDATE/resize
    given: {container: {requests: {cpu: 0, memory: 1Gi}, limits: {cpu: 0}}, oldContainer: {requests: {cpu: 0, memory: 1Gi}, limits: {cpu: 1}}}
    denies: [container app has no cpu limit]
  - about: A Pod that never had the limit can still be resized.
    "on": UPDATE/resize
    given: {container: {requests: {cpu: 2}}, oldContainer: {requests: {cpu: 1}}}
    silent: true
