# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: changed-ranking
version: 0.1.2
about: >-
  Keeps the forecasts true if your own rules change the eviction order. They may rank Pods by another figure, such as the
  resident memory, but an eviction still frees what the Pod uses of the resource that runs short.

internal: true
define:
  footprint:
    about: How much a ranked Pod uses of the resource that runs short, which is what its eviction frees.
    given: {place: Ranked}
    let:
      assumed: assumedAmount(resourceOf[place.signal])
      measured: measuredShare(place.pod, place.signal)
      realUsage: exact(if place.pod.hasAssumedUsage then assumed else measured)
    is: >-
      if "ranking" not in changedRuleSets then place.usage
      else realUsage otherwise place.usage
  ignoresAssumed:
    about: Whether the order for a resource reads another figure than the assumed usage, so that the Pod has no known place in it.
    given: {name: text}
    is: >-
      "ranking" in changedRuleSets
      and (any place in ranked where place.pod.hasAssumedUsage and resourceOf[place.signal] = name and place.restsOnOtherFigure)
  restsOnOtherFigure:
    about: Whether the place of a Pod depends on another figure than its usage of the resource that runs short.
    given: {place: Ranked}
    let:
      dependsOnAddedField: >-
        any other in ranked where other.signal = place.signal and other.name != place.name
        and readsAddedField("rank by " + resourceOf[place.signal], decidingKey(place, other))
    is: place.usage != place.footprint or dependsOnAddedField
  readsAddedField:
    about: >-
      Whether a sort key of a ranking rule reads a field that a folder adds to the statistics, or comes after such a key.
      An assumed usage has no value for that field.
    given: {ruleName: text, sortKey: text}
    # Beside the names of rule sets, podlaw lists each such key in `changedRuleSets`, in the form "rank by memory: excess".
    is: '(ruleName + ": " + sortKey) in changedRuleSets'
