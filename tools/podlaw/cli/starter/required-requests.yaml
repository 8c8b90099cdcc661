ruleset: house-required-requests
version: 1.0.0
about: Every container requests the resources in `requiredRequests`.
stage: houseRules
when: not isExempt(pod.metadata.namespace, container.image)
rules:
- name: missing
  source: https://github.com/open-policy-agent/gatekeeper-library/tree/master/library/general/containerresources
  for each:
    container: pod.allContainers
    resource: parameters[teamOf(pod.metadata.namespace)].requiredRequests
  when: container.resources.requests[resource] is absent and pod.spec.resources.requests[resource] is absent
  deny: 'container {container.name} has no {resource} request'
  explain: {subject: container.name, resource: resource, at: container.path}
  example tables:
    parameters:
      otherwise: {requiredRequests: [cpu], exemptNamespaces: [kube-system], exemptImages: ["mesh/*", "tool:1"]}
  examples:
  - about: Another resource does not help.
    given: {container: {requests: {memory: 1Gi}}}
    denies: [container app has no cpu request]
  - about: A request is enough.
    given: {container: {requests: {cpu: 1}}}
    silent: true
  - about: Kubernetes copies a limit to a missing request.
    given: {container: {limits: {cpu: 1}}}
    silent: true
  - about: A pod-level request is for all containers.
    given: {container: {}, podLevel: {requests: {cpu: 1}}}
    silent: true
  - about: The namespace is exempt.
    given: {container: {}, pod.metadata: {namespace: kube-system}}
    silent: true
  - about: An image is exempt by its beginning, or by its whole name.
    given: {pod.spec: {containers: [{name: a, image: "mesh/proxy:1"}, {name: b, image: "tool:1"}, {name: c, image: "tool:12"}]}}
    denies: [container c has no cpu request]
