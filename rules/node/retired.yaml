# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: retired-node
version: 0.3.0
about: Definitions that a release offered, and that no shipped rule needs any more.
retired: true

internal: true
define:
  inTenths:
    about: Tenths as a decimal number.
    given: {tenths: int64}
    is: if tenths mod 10 = 0 then text(tenths div 10) else message "{tenths div 10}.{tenths mod 10}"
  whole:
    about: A number, rounded up to a whole one.
    given: {number: exact}
    is: roundUp(number)
  inBytes:
    about: A number of bytes for people, such as 1.5Gi.
    given: {number: int64}
    is: message "{number as bytes}"
  howMany:
    about: A number with its noun, in the singular or plural.
    given: {number: int64, noun: text}
    is: plural(number, noun)
  inUnit:
    about: A number in a unit, rounded to tenths.
    given: {number: int64, unit: quantity}
    is: inTenths(int64(float64(number) / float64(value(unit)) * float64(10) + 0.5))
  adviceFor:
    about: What protects the Pod that goes first.
    given: {place: Ranked}
    is: >-
      if resourceOf[place.signal] in ["inodes", "pids"]
      then message "Make {place.name} use fewer {shortageTitle[resourceOf[place.signal]]}. No request protects against this; a higher priority does."
      else if place.isAboveRequest
      then message "Make {place.name} use less, or raise its {resourceOf[place.signal]} request above {place.usage as bytes rounded up}:"
      + " Pods within their requests go last."
      else message "{place.name} is within its request, so the node promises more than it has."
      + " Move Pods away, and reserve more with the kubelet's systemReserved."
  ownLimit:
    about: The limit of a container. 0 means none.
    given: {pod: Pod, name: text}
    is: containerLimit(pod, name) otherwise 0
  unobservedResources:
    about: The resources that have a threshold, but no measurement of the node.
    is: >-
      list of name for name in keys of figureOf where (any threshold in configured where resourceOf[threshold.signal] = name)
      and (no observation in observationsIn(summary) where resourceOf[observation.signal] = name)
  score:
    about: The former name of `oomScoreOfRequest`.
    given: {memory: int64}
    is: oomScoreOfRequest(memory)
  gapsIn:
    about: What keeps requests and limits from being Guaranteed.
    given: {holder: text, requests: quantities, limits: quantities}
    is: >-
      list of holder + gap for name in ["cpu", "memory"] for gap in gapOf(name, requests[name] otherwise 0, limits[name] otherwise 0)
  gapOf:
    about: The same for one resource.
    given: {name: text, request: quantity, limit: quantity}
    is: >-
      if limit = 0 then [message " has no {name} limit"]
      else if request != limit then [message " has a {name} request of {request} and a limit of {limit}"] else []
  hasOpenFate:
    about: The earlier name of isLeftToLaterCycles.
    given: {pod: Pod}
    is: pod.isLeftToLaterCycles
  hasCertainFate:
    about: The earlier name of isCertainlyEvictedLater.
    given: {pod: Pod}
    is: pod.isCertainlyEvictedLater
  fateInWords:
    about: The earlier name of laterEvictionInWords.
    given: {fate: Fate}
    is: laterEvictionInWords(fate)
