# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: storage-budget
version: 0.1.1
about: >-
  The limit on the local storage of a whole Pod. A container without a limit adds nothing to it, but its files count
  against it. A Pod has no budget only if none of its containers has a limit.
internal: true

define:
  storageBudget:
    internal: false
    about: The sum of the containers' limits on ephemeral storage, with overhead unless that sum is 0.
    given: {pod: Pod}
    let:
      sumOfLimits: pod.effectiveLimits["ephemeral-storage"]
      sumWithOverhead: (pod.effectiveLimits + pod.overhead)["ephemeral-storage"]
    is: if (sumOfLimits otherwise 0) != 0 then sumWithOverhead else sumOfLimits
