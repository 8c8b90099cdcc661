# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: fix-harm
version: 0.2.0
about: >-
  How much harm a change can do to a container, so that the search for a fix can prefer the least harmful one.

rules:
- name: harm
  about: >-
    A higher request or limit cannot kill or starve a container. A lower request hurts when the node is busy, and a lower
    or new limit at any time.
  source: Kubernetes documentation, Resource Management for Pods and Containers
  first:
  - when: not change.isCut
    conclude: {harm: 0}
  - when: change.side = "requests"
    conclude: {harm: 1}
  - conclude: {harm: 4}
  examples:
  - given: {change: {side: limits, resource: memory, direction: raise}}
    concludes: {harm: 0}
  - given: {change: {side: requests, resource: memory, direction: add}}
    concludes: {harm: 0}
  - given: {change: {side: requests, resource: memory, direction: lower}}
    concludes: {harm: 1}
  - given: {change: {side: limits, resource: memory, direction: lower}}
    concludes: {harm: 4}
  - given: {change: {side: limits, resource: cpu, direction: add}}
    concludes: {harm: 4}
  - given: {change: {side: limits, resource: example.com/gpu, direction: add}}
    concludes: {harm: 0}

internal: true
define:
  isLarge:
    about: Whether an amount grows so much that people must decide.
    given: {old: quantity, new: quantity}
    is: amount(new) > amount(old) * 4
  isCut:
    about: Whether a container may get less after a change. Without a limit, it can use all the cpu, memory and disk.
    given: {edit: Change}
    is: >-
      if edit.direction = "add" then edit.side = "limits" and matches(edit.resource, "cpu|memory|ephemeral-storage")
      else edit.direction != "raise"
