# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: changed-ranking
version: 0.1.1
about: A folder can rank Pods by another figure than the one that runs short. The forecasts must not confuse the two.

internal: true
define:
  footprint:
    about: How much a Pod takes of what runs short, which is what its eviction frees.
    given: {place: Ranked}
    is: >-
      if "ranking" not in changedRuleSets then place.usage
      else exact(if place.pod.hasAssumedUsage then assumedAmount(resourceOf[place.signal]) else measuredShare(place.pod, place.signal))
      otherwise place.usage
  ignoresAssumed:
    about: Whether the order for a resource reads another figure than the assumed usage, so that the Pod has no known place in it.
    given: {name: text}
    is: >-
      "ranking" in changedRuleSets
      and (any place in ranked where place.pod.hasAssumedUsage and resourceOf[place.signal] = name and place.restsOnOtherFigure)
  restsOnOtherFigure:
    about: Whether a place depends on another figure than the one that runs short.
    given: {place: Ranked}
    is: place.usage != place.footprint or place.restsOnAddedFigure
  restsOnAddedFigure:
    about: Whether a place in the order for memory depends on a figure that a folder adds to the statistics.
    given: {place: Ranked}
    is: >-
      any other in ranked where other.signal = place.signal and other.name != place.name
      and ("rank by " + resourceOf[place.signal] + ": " + decidingKey(place, other)) in changedRuleSets
