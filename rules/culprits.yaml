# yaml-language-server: $schema=../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: culprits
version: 0.2.0
about: >-
  Whether a Pod takes so much of its node that it needs a limit rather than a higher request. The report on a node and the diagnosis
  of an eviction both ask this.

# `usable` is how much of the node may be used before the kubelet evicts.
internal: true
define:
  fillsNode:
    about: >-
      Whether a Pod alone takes half of the node, far above its request. A higher request would only have its neighbours evicted
      before it.
    given: {usage: int64, request: int64, usable: int64}
    is: takesHalf(usage, usable) and takesQuarter(usage - request, usable)
  takesHalf:
    about: Whether a usage is at least half of what is usable.
    given: {usage: int64, usable: int64}
    is: 2 * usage >= usable
  takesQuarter:
    about: Whether a usage is at least a quarter of what is usable.
    given: {usage: int64, usable: int64}
    is: 4 * usage >= usable
