# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: provisos
version: 0.2.1
about: >-
  What the forecast of later-cycles.yaml depends on: why a victim is not certain, how much the cleanup has to free to save a Pod,
  and which of two disks the Pod is assumed to write to.

# For example, a disk has 20Gi available, and 10Gi must stay free. Pod a uses 6Gi of it. The caller asks about a new Pod of higher
# priority that will write 15Gi, so the disk will be 5Gi short. The three rules are independent, and each answers one question:
#
#   open victims        Why is it not certain that a is evicted?   "default/a goes unless deleting unused containers and images frees 5Gi"
#   amount to reclaim   How much has to be deleted to save it?     5Gi, as a number for programs
#   assumed disk        Which disk does the new Pod write to?      no answer here, because the node has only one
#
# Terms, most of them from later-cycles.yaml:
#   assumed usage   what the caller says that the Pod of the request will use: 15Gi
#   victim          another Pod (a neighbour) that is or may be evicted, and would stay without the assumed usage: a
#   open            a Pod may be evicted, but that is not certain
#   cleanup         the deletion of unused containers and images, which the kubelet tries before it evicts a Pod
#   need            an entry of `rescues`, which says how much the cleanup has to free so that a Pod stays
#   candidate       an entry of `fates`, which says that a Pod is or may be evicted for one shortage
#   forecast        the eviction order for one resource; a `place` is a Pod's entry in it (shortages.yaml)
#   doomed          the positions of the Pods that are evicted if the whole assumed usage appears at once
#   on the way      a victim that is not doomed, but may be evicted while the Pod of the request grows (growth.yaml)
#   blurred         the eviction order is not known
#   firm            the kubelet certainly acts on the shortage, and in a known order

rules:
- name: open victims
  source: podlaw
  for each: {forecast: forecasts where victims is not empty}
  let:
    # The victims whose eviction is not certain
    open: list of place for place in forecast.neighbours where isOpenFor(forecast, place) and place.pod.isVictim
    unmeasured: list of place for place in open where place.pod.statistics is absent
    onTheWay: list of place for place in open where place.pod.position not in forecast.doomed and not forecast.isBlurred
    mayEndWithKill: isFreedByKill(forecast.gauge.seen.signal)

    # The cleanup may save them. The first rescue has the largest amount, so it also saves the others.
    need: first one in rescues where one.isOfVictim and one.signal = forecast.gauge.seen.signal and one.isDue = forecast.gauge.isDue
    verb: if forecast.isFirm and not mayEndWithKill and onTheWay is empty then " goes" else " may go"
    ofCleanup: >-
      if need is absent then []
      else [Unknown(part: "victims", input: "summaryAfterReclaim",
      reason: whyCleanupIsOpen + ": " + need.pod.victimName + verb + unlessCleanupFrees(need.signal, need.amount))]

    # All specific reasons, one on each line. `doubtAbout` adds nothing if its list of Pods or its text is empty.
    named: >-
      ofCleanup
      + doubtAbout(open, "summary", if forecast.gauge.isDue then "" else "crosses a soft threshold, whose grace period is not over")
      + doubtAbout(unmeasured, "summary", "lacks the statistics of a Pod")
      + doubtAbout(onTheWay, "assumedUsage", "does not say how fast the Pod grows")
      + doubtAbout(open, "assumedUsage[memory]", if mayEndWithKill then killInWords else "")
  when: open is not empty
  conclude:
    victimDoubts: >-
      UnknownOfVictims(unknown: if named is empty then doubtAbout(open, "summary", "does not decide what is freed first") else named)
  keep: each
  examples:
  - about: the neighbour goes first, and the disk lacks 5Gi
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: 10Gi}}
      measured: {fs: {availableBytes: 21474836480, capacityBytes: 107374182400}}
      nodePods: [{metadata: {name: a, uid: a}}, {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}]
      summary.pods: [{podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6442450944}}]}]
      assumedUsage: {ephemeral-storage: 15Gi}
    concludes:
      victimDoubts:
      - unknown:
        - part: victims
          input: summaryAfterReclaim
          reason: "is missing: default/a goes unless deleting unused containers and images frees 5Gi"

- name: amount to reclaim
  about: The amount saves the Pod, and the victims of a Pod with an assumed usage too.
  source: eviction.reclaimNodeLevelResources
  for each:
    pod: activePods where rescues is not empty and pod.isAskedAbout
    resource: '["ephemeral-storage", "inodes"]'
  let:
    goal: >-
      max of need.amount for need in rescues where resourceOf[need.signal] = resource
      and (need.pod.position = pod.position or (need.isOfVictim and pod.hasAssumedUsage))
  when: goal is present
  conclude: {reclaims: "Reclaim(index: pod.position, resource: resource, amount: goal)"}
  keep: each
  examples:
  - about: the disk lacks 6 bytes. If the first Pod goes and frees 5 of them, one more saves the second
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 4, capacityBytes: 100}}
      first: {}
      second: {}
      statistics: {containers: [{rootfs: {usedBytes: 5}}]}
      secondStatistics: {containers: [{rootfs: {usedBytes: 4}}]}
    concludes: {reclaims: [{index: 0, resource: ephemeral-storage, amount: 6}, {index: 1, resource: ephemeral-storage, amount: 1}]}

- name: assumed disk
  about: An assumed usage counts in full on both disks, so a certain eviction may be for one that the Pod does not write to.
  source: podlaw
  let:
    # The signals for which the Pod of the request, or one of its victims, is certainly evicted
    firstCycle: >-
      list of eviction.signal for eviction in evictions for one in activePods
      where one.isOfRequest and eviction.pod = one.nameOnNode and not one.isLeftToLaterCycles
    later: >-
      list of candidate.signal for candidate in fates for other in activePods
      where candidate.isCertain and candidate.index = other.position and (other.isOfRequest or other.isVictim)
    # assumed-limits.yaml evicts a Pod that exceeds the capacity in the Node, which is that of the main disk.
    capacity: plain(value(node.capacity["ephemeral-storage"]))
    assumed: assumedAmount("ephemeral-storage")
    isTooLarge: capacity is present and assumed is present and assumed > capacity
    sentence: diskAssumptionFor(firstCycle + later + (if isTooLarge then ["nodefs.available"] else []))
  when: assumedPod is present and sentence is not empty
  conclude: {diskAssumption: sentence}
  examples:
  - about: only the main disk is too small
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10", imagefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}, runtime: {imageFs: {availableBytes: 90, capacityBytes: 200}}}
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: "11"}
    concludes:
      diskAssumption: >-
        This assumes that the Pod writes to its volumes or logs, on the main disk (nodefs). To say what goes to each disk, leave out the
        assumed usage, list its containers and volumes in the summary instead, and subtract their usage from what each disk has available.
        The node's report then names the Pods that go

internal: true
define:
  doubtAbout:
    about: Says why some victims are open. Empty without victims, or without a reason.
    given: {places: list of Ranked, input: text, why: text}
    let:
      others: if size(places) > 1 then " and " + plural(size(places) - 1, "other Pod") else ""
      foremost: item(places, 0)
    is: >-
      if foremost is absent or why is empty then []
      else [Unknown(part: "victims", input: input, reason: message "{why}: {foremost.pod.victimName}{others} may go")]
  diskAssumptionFor:
    about: Names the disk that an answer for some signals takes the Pod to write to. Empty if that makes no difference.
    given: {names: list of text}
    let:
      disks: >-
        list of upTo(name, ".") for name in names
        where resourceOf[name] in ["ephemeral-storage", "inodes"]
        and assumedAmount(resourceOf[name]) is present and assumedAmount(resourceOf[name]) > 0
      target: >-
        if "nodefs" not in disks then "to the writable layers of its containers, on the separate disk of images (imagefs)"
        else if (every disk in disks where disk = "nodefs") then "to its volumes or logs, on the main disk (nodefs)"
        else "everything to the main disk (nodefs), or everything to the separate disk of images (imagefs)"
    is: >-
      if layout != "images" or disks is empty then ""
      else "This assumes that the Pod writes " + target + ". To say what goes to each disk, leave out the assumed usage, "
      + "list its containers and volumes in the summary instead, and subtract their usage from what each disk has available. "
      + "The node's report then names the Pods that go"
