# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: fix-harm
version: 0.4.0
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

- name: new limit
  about: The higher a new limit is, the less it restricts. A limit of 0 means no limit, so one that replaces it is new too.
  source: kuberuntime.calculateLinuxResources
  when: change.addsLimit
  conclude: {isNewLimit: true}
  examples:
  - given: {change: {side: limits, resource: memory, direction: raise, old: 0}}
    concludes: {isNewLimit: true, harm: 4}
  - given: {change: {side: limits, resource: memory, direction: add}}
    concludes: {isNewLimit: true}
  - given: {change: {side: limits, resource: memory, direction: raise, old: 1}}
    silent: true
  - given: {change: {side: requests, resource: memory, direction: raise, old: 0}}
    silent: true
  - about: a limit of 0 devices means no devices
    given: {change: {side: limits, resource: example.com/gpu, direction: raise, old: 0}}
    silent: true

- name: missing request
  about: A missing request follows its limit, so a fix that changes the limit has to keep the request, or say that it changes.
  source: v1.SetDefaults_Pod
  when: change.side = "requests"
  conclude: {copiedFrom: '"limits"'}
  examples:
  - {given: {change: {side: requests}}, concludes: {copiedFrom: limits}}
  - {given: {change: {side: limits}}, silent: true}

internal: true
define:
  isLarge:
    about: Whether an amount grows so much that people must decide.
    given: {old: quantity, new: quantity}
    is: amount(new) > amount(old) * 4
  isCut:
    about: Whether a container may get less after a change.
    given: {edit: Change}
    is: edit.addsLimit or edit.direction not in ["add", "raise"]
  addsLimit:
    about: Whether a change limits what was unlimited.
    given: {edit: Change}
    is: (edit.direction = "add" and edit.capsUsage) or (edit.direction = "raise" and edit.changesLimitOfZero)
  changesLimitOfZero:
    about: Whether a change replaces or removes a limit of 0, which means no limit.
    given: {edit: Change}
    is: edit.capsUsage and edit.old is present and edit.old = 0
  capsUsage:
    about: Whether a change is to a limit without which a container can use all the cpu, memory or disk.
    given: {edit: Change}
    is: edit.side = "limits" and matches(edit.resource, "cpu|memory|ephemeral-storage")
