# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: ranking-reasons
version: 0.3.1
about: Why one Pod is evicted before the next. The reason is the first sort key of ranking.yaml in which they differ.

rules:
- name: what decided between neighbours
  source: eviction.rankMemoryPressure, rankPIDPressure, rankDiskPressureFunc
  for each: {one: ranked}
  let:
    previous: last earlier in before(ranked, one)
    key: if previous is absent then "" else decidingKey(previous, one)
  when: previous is present
  conclude:
    rankingReasons: >-
      RankingReason(signal: one.signal, first: previous.name, second: one.name, key: key,
      firstValue: valueOf(previous, key), secondValue: valueOf(one, key))
  keep: each
  examples:
  - about: a Pod without statistics comes first
    question: rankingReasons
    given: {first: {}, second: {}, statistics: {memory: {workingSetBytes: 1}}, signal: memory.available}
    concludes:
      rankingReasons: [{signal: memory.available, first: api, second: web, key: unmeasured, firstValue: "true", secondValue: "false"}]

internal: true
define:
  decidingKey:
    about: The name of the first sort key in which two Pods differ, such as `priority`. It is `none` if they rank the same.
    given: {one: Ranked, other: Ranked}
    is: keyBetween(ranked, one, other) otherwise "none"
  valueOf:
    about: The value that a Pod has for a sort key, as text. Empty for `none`.
    given: {one: Ranked, key: text}
    is: keyValue(ranked, one, key) otherwise ""
