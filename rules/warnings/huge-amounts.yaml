# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: huge-amounts
version: 0.1.0
about: Warns about an amount above 9P. From 1.38, Kubernetes rounds and prints such amounts differently from podlaw.
on: [CREATE, UPDATE, UPDATE/resize]

rules:
- name: above 9P
  about: >-
    The thousandths of such a quantity do not fit into int64. podlaw lets them overflow, as Kubernetes does up to 1.37.
    No node is that large, so check the unit.
  source: resource.Quantity
  since: "1.38"
  let:
    # `amountLists` has each list of amounts in the Pod, such as the limits of one container. The first huge amount is reported.
    list: first one in pod.amountLists where one.hugeResources is not empty
    resource: if list is present then item(list.hugeResources, 0) else absent
  when: list is present and resource is present
  warn: >-
    {list.owner} has more than 9P of {resource}. From Kubernetes 1.38, podlaw's answer about such an amount can be wrong.
    Check its unit
  explain: {subject: list.owner, resource: resource, at: "entry(list.field, resource)"}
  examples:
  - about: one warning is enough
    given: {container: {limits: {cpu: 1, memory: 9223372036854776}}}
    warns:
    - container app has more than 9P of memory. From Kubernetes 1.38, podlaw's answer about such an amount can be wrong. Check its unit
  - {given: {container: {limits: {memory: 9223372036854775}}}, silent: true}
  - {kubernetes: "1.37", given: {container: {limits: {memory: 100E}}}, silent: true}

internal: true
define:
  hugeResources:
    about: The resources of a list with an amount above 9P.
    given: {list: Amounts}
    # `maxMilliValue` is 2^63 / 1000, about 9.2P. `plain` and `exact` make both sides numbers without a unit.
    is: list of name for name in keys of list.quantities where plain(amount(list.quantities[name])) > exact(maxMilliValue)
