# yaml-language-server: $schema=../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: culprits
version: 0.1.0
about: >-
  Who is to blame for a shortage on a node. The kubelet does not ask that: it evicts by requests and priority. The report on a node
  and the diagnosis of an eviction share these definitions. `usable` is the capacity without the eviction threshold.

internal: true
define:
  fillsNode:
    about: Whether a Pod is a culprit. It needs a cap; a higher request would only have its neighbours evicted before it.
    given: {usage: int64, request: int64, usable: int64}
    is: takesHalf(usage, usable) or 4 * (usage - request) >= usable
  takesHalf:
    about: Whether a usage is at least half of what is usable. Outside Pods, that makes the system the culprit.
    given: {usage: int64, usable: int64}
    is: 2 * usage >= usable
  hostPathHint:
    about: The sentence about hostPath volumes, each as "PATH of Pod NAME". Empty if there is none.
    given: {volumes: list of text}
    is: >-
      if volumes is empty then ""
      else " No limit covers what Pods write to a hostPath, "
      + (if size(volumes) > 3 then message "and {size(volumes)} such volumes are mounted for writing." else "such as " + join(volumes, ", ") + ".")
