# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: cleanup
version: 0.1.0
about: >-
  Before the kubelet evicts a Pod for a disk, it deletes unused containers and images. This rule set says how much that cleanup has to
  free, and how much it has freed if the request has a later summary (`summaryAfterReclaim`).

# Nothing else shows what the cleanup frees. Images share layers and are listed with their packed sizes, and DiskPressure outlasts a
# cleanup that was enough. A `gauge` is a measurement beside its threshold, and `toFree` what it lacks (shortages.yaml).
rules:
- name: cleanup for a threshold
  about: To spare all Pods, the cleanup must relieve every threshold of the disk, even one that is soft or not crossed.
  source: eviction.reclaimNodeLevelResources
  for each:
    threshold: inForce where threshold.calls is not empty and (threshold.isObserved or threshold.isReclaiming)
    seen: observationsIn(summary) where seen.signal = threshold.signal
  let:
    goal: >-
      max of lacking(other, alike) for other in inForce for alike in observationsIn(summary)
      where alike.signal = other.signal and measureOf(alike.signal) = measureOf(seen.signal)
    later: first one in measurements(summaryAfterReclaim otherwise summary) where one.signal = seen.signal
    gain: exact(later.available) - seen.leavesAsItIs
  when: goal is present
  note:
    cleanups:
      signal: seen.signal
      goal: roundUp(goal)
      freed: if summaryAfterReclaim is present and later.capacity is present then larger(0, gain) else absent
      isEnough: not isStillCrossed
  examples:
  - about: 5Gi are lacking, and the later summary has 30Gi more
    question: outlook
    given:
      at: 0s
      signal: nodefs.available
      settings: {evictionHard: {nodefs.available: 10Gi}}
      measured: {fs: {availableBytes: 21474836480, capacityBytes: 107374182400}}
      summaryAfterReclaim: {node: {fs: {availableBytes: 53687091200, capacityBytes: 107374182400}}}
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: 15Gi}
    concludes:
      outlooks:
      - index: 0
        eviction:
          evicted: false
          isProtected: false
          isAssumed: true
          message: >-
            it exceeds no limit on local storage; the node is under pressure, but deleting unused containers and images frees enough
        storage: {used: 15Gi, checks: []}
        unknown: []
  - about: nothing is deleted for process IDs
    question: outlook
    given: {at: 0s, settings: {evictionHard: {pid.available: "5"}}, measured: {rlimit: {maxpid: 9, curproc: 8}}, first: {}}
    silent: true

internal: true
define:
  lacking:
    about: How much has to be freed until a threshold is relieved. That includes its minimum reclaim.
    given: {threshold: Threshold, seen: Observation}
    is: amount(wanted(threshold, seen)) - seen.leaves + overshoot(seen.signal)
  cleanupFor:
    about: The cleanup for a signal. Absent if the signal is not short, or the kubelet deletes nothing for it.
    given: {name: text}
    is: first cleanup in cleanups where cleanup.signal = name
  hasCleanup:
    about: Whether the kubelet deletes unused containers or images for a shortage, before it evicts a Pod.
    given: {gauge: Gauge}
    is: cleanupFor(gauge.seen.signal) is present

  # With a later summary
  isCleanupKnown:
    about: Whether a later summary shows what the first cleanup frees.
    is: every cleanup in cleanups where cleanup.freed is present
  cleared:
    about: What the later summary shows that the cleanup frees. 0 without one.
    given: {gauge: Gauge}
    is: (first cleanup in cleanups where cleanup.signal = gauge.seen.signal and isCleanupKnown).freed otherwise 0
  endsByCleanup:
    about: Whether the later summary shows that the cleanup ends a shortage.
    given: {gauge: Gauge}
    is: isCleanupKnown and (any cleanup in cleanups where cleanup.signal = gauge.seen.signal and cleanup.isEnough)
  isSettled:
    about: >-
      Whether it is known what is deleted before a Pod has to go. A later summary settles only the first eviction, because the kubelet
      then deletes the images of the evicted Pod too.
    given: {earlier: list of Ranked}
    is: isCleanupKnown and earlier is empty

  # Wording
  unlessCleanupFrees:
    about: The end of a sentence about a Pod that goes, with the amount that saves it. Empty without an amount.
    given: {name: text, goal: optional int64}
    let:
      deleted: if isCleanupKnown then "the images of evicted Pods" else "unused containers and images"
    is: >-
      if goal is absent then ""
      else if resourceOf[name] = "inodes" then message " unless deleting {deleted} frees " + plural(goal, "inode")
      else message " unless deleting {deleted} frees {goal as bytes}"
  whyCleanupIsOpen:
    about: What is wrong with the later summary of a request, if an answer depends on a cleanup.
    let:
      unmeasured: distinct(list of cleanup.signal for cleanup in cleanups where cleanup.freed is absent)
    is: >-
      if summaryAfterReclaim is absent then "is missing"
      else if isCleanupKnown then "shows only the first cleanup"
      else "has no measurements of " + join(unmeasured, ", ")
