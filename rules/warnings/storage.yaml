# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: storage
version: 0.1.1
about: Settings of local storage that evict a Pod later, although Kubernetes admits it.
on: [CREATE]

rules:
- name: lone limit
  about: >-
    The kubelet compares the disk usage of the whole Pod with the sum of the ephemeral-storage limits. A container
    without a limit adds usage to the total, but nothing to the sum.
  source: eviction.podEphemeralStorageLimitEviction
  let:
    budget: pod.totalLimits["ephemeral-storage"]
    unlimited: list of container for container in pod.containers where container.limits["ephemeral-storage"] is absent
    first: item(unlimited, 0)
  when: budget is present and first is present
  warn: >-
    the ephemeral-storage limit of {budget} is the budget of the whole pod, because {join(list of container.name for
    container in unlimited, ", ")} {if size(unlimited) = 1 then "has" else "have"} no limit
  explain:
    subject: first.name
    resource: '"ephemeral-storage"'
    bound: budget
    budget: budget
    at: entry(first.path + ".resources.limits", "ephemeral-storage")
  examples:
  - given:
      container: {requests: {ephemeral-storage: 14Gi}}
      "pod.spec.containers.1": {name: bar, image: b, resources: {limits: {ephemeral-storage: 6Gi}}}
    warns: ["the ephemeral-storage limit of 6Gi is the budget of the whole pod, because app has no limit"]
  - given:
      container: {limits: {ephemeral-storage: 6Gi}}
      "pod.spec.containers.1": {name: bar, image: b, resources: {limits: {ephemeral-storage: 6Gi}}}
    silent: true
  - given: {container: {}}
    silent: true
