# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: growth
version: 0.1.1
about: >-
  A Pod does not reach its assumed usage at once. The kubelet acts as soon as a threshold is crossed, when the Pod may still
  rank behind its neighbours. Nothing says how fast it grows, so these definitions cover every pace.

internal: true
define:
  growingPlace:
    about: The place of the Pod whose assumed usage adds to a shortage, if it has to go at that usage.
    given: {forecast: Forecast}
    is: first place in forecast.queue where place.pod.hasAssumedUsage and forecast.addedAmount > 0 and place.pod.position in forecast.doomed
  neighbours:
    about: The other Pods that can be evicted, in their order.
    given: {forecast: Forecast}
    is: list of place for place in forecast.queue where not place.pod.isOfRequest
  doomedOnTheWay:
    about: The positions of the neighbours that can go before the growing Pod does, and of those that rank the same as the last.
    given: {forecast: Forecast}
    is: neighboursUpTo(forecast, lastBefore(forecast, forecast.growingPlace))
  neighboursUpTo:
    about: The positions of the neighbours up to one of them, and of those that rank the same.
    given: {forecast: Forecast, last: optional Ranked}
    is: >-
      if last is absent then []
      else doomed(Forecast(gauge: forecast.gauge, places: forecast.neighbours, lastToGo: last))
  lastBefore:
    about: The last neighbour that can go before the growing Pod does.
    given: {forecast: Forecast, growing: optional Ranked}
    is: >-
      if growing is absent then absent
      else item(forecast.neighbours, (count of isAhead in aheadInTurn(forecast, growing) where isAhead) - 1)
  aheadInTurn:
    about: For each neighbour, whether it still ranks before the growing Pod when its turn comes.
    given: {forecast: Forecast, growing: Ranked}
    is: >-
      list of usageAtTurn(forecast, growing, total - place.footprint) <= mostUsageBehind(growing, place)
      for place in forecast.neighbours with total as running sum of place.footprint
  usageAtTurn:
    about: The smallest usage of the growing Pod at which the kubelet needs more than an amount that it has freed.
    given: {forecast: Forecast, growing: Ranked, freed: exact}
    is: larger(firstUsageUnderPressure(forecast, growing), growing.footprint - forecast.gauge.shortfall - forecast.gauge.reclaimOnTop + freed + 1)
  firstUsageUnderPressure:
    about: The usage with which the growing Pod crosses the threshold, or its present usage if the kubelet may be evicting already.
    given: {forecast: Forecast, growing: Ranked}
    is: >-
      if forecast.gauge.conditionCaused in reportedConditions then growing.footprint - forecast.addedAmount
      else growing.footprint - smaller(forecast.gauge.shortfall - 1, forecast.addedAmount)
  mostUsageBehind:
    about: Up to which usage the growing Pod can rank behind a neighbour. For an order that a folder has changed, any usage may do.
    given: {growing: Ranked, neighbour: Ranked}
    is: >-
      if "ranking" in changedRuleSets then growing.footprint
      else smaller(growing.footprint, exact(usageToPass(growing.asContest, neighbour) - 1) otherwise growing.footprint)
  asContest:
    about: A place in the form that `usageToPass` takes.
    given: {place: Ranked}
    is: >-
      Contest(pod: place.pod, signal: place.signal, resource: resourceOf[place.signal], request: exact(place.requested),
      subtracted: place.usage - place.excess, limit: absent, rival: absent, isKnown: true)
  shortfall:
    about: How far the node is beyond a threshold, with the assumed usage.
    given: {gauge: Gauge}
    is: overshoot(gauge.seen.signal) - gauge.headroom
  reclaimOnTop:
    about: The minimum reclaim, which the kubelet frees on top of the shortfall.
    given: {gauge: Gauge}
    is: (gauge.toFree otherwise gauge.shortfall) - gauge.shortfall
  toFreeAtAnyPace:
    about: The least that the kubelet has to free. If it frees the minimum reclaim early, the Pod can grow into that room.
    given: {gauge: Gauge}
    is: larger(gauge.shortfall, gauge.reclaimOnTop + smaller(gauge.shortfall, 1))
  maySpareGrowingPod:
    about: Whether enough can be freed on the way for the growing Pod to stay.
    given: {forecast: Forecast}
    is: mayFreeEnough(forecast, forecast.doomedOnTheWay)
  mayFreeEnough:
    about: Whether evicting the neighbours at some positions can end the pressure.
    given: {forecast: Forecast, positions: list of int64}
    is: >-
      positions is not empty
      and forecast.reclaimable + (sum of place.footprint for place in forecast.neighbours where place.pod.position in positions)
      >= forecast.gauge.toFreeAtAnyPace
  growthCaveat:
    about: A sentence for a Pod that goes at its assumed usage, but may stay if it gets there slowly. Otherwise absent.
    given: {pod: Pod}
    is: >-
      if pod.hasAssumedUsage and (any forecast in forecasts where forecast.maySpareGrowingPod)
      then "If the Pod grows slowly, its neighbours may go instead" else absent
