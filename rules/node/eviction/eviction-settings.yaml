# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: eviction-settings
version: 0.1.1
about: The eviction thresholds that result from the kubelet's configuration, or the error with which it does not start.

rules:
- name: a percentage that is not a number
  about: The kubelet accepts such a percentage, but comparisons with it have no meaning.
  source: eviction.parsePercentage
  for each: {setting: settings where setting.isPercentage}
  let:
    # Go reads "NaN", "Inf" and "Infinity" as numbers, in upper or lower case.
    isNaN: matches(setting.number, "[nN][aA][nN]")
    isInfinite: matches(setting.number, "[+]?[iI][nN][fF]([iI][nN][iI][tT][yY])?")
  when: isNaN or (setting.map = "evictionMinimumReclaim" and isInfinite)
  refuse: {field: "kubeletConfig.{setting.map}[{setting.signal}]", detail: "{setting.text} is not a percentage"}
  examples:
  - given: {kubeletConfig: {evictionHard: {memory.available: nan%}}}
    refuses: ["kubeletConfig.evictionHard[memory.available]: nan% is not a percentage"]
  - about: as a threshold, the kubelet itself rejects it
    given: {kubeletConfig: {evictionHard: {memory.available: inf%}}}
    silent: true

- name: a transition period that is not a duration
  source: v1beta1.SetDefaults_KubeletConfiguration
  when: durationError(transitionText) is not empty
  refuse: {field: kubeletConfig.evictionPressureTransitionPeriod, detail: "{durationError(transitionText)}"}
  examples:
  - given: {kubeletConfig: {evictionPressureTransitionPeriod: "5"}}
    refuses: ['kubeletConfig.evictionPressureTransitionPeriod: time: missing unit in duration "5"']
  - given: {kubeletConfig: {evictionPressureTransitionPeriod: 5m}}
    silent: true

- name: a setting that the kubelet refuses
  about: Each case adds the kubelet's own error message to the list `refusals`.
  source: eviction.parseThresholdStatement, parseGracePeriods, parseMinimumReclaims
  for each: {setting: settings}
  first:
  - when: resourceOf[setting.signal] is empty
    choose: 'message "unsupported eviction signal {setting.signal}"'
    into: refusals
  # Grace periods
  - when: setting.isGrace and durationError(setting.text) is not empty
    choose: durationError(setting.text)
    into: refusals
  - when: setting.isGrace and (duration(setting.text) otherwise 0) < 0
    choose: 'message "invalid eviction grace period specified: {setting.text}, must be a positive value"'
    into: refusals
  # Percentages
  - when: setting.isPercentage and not setting.isOff and float32Error(setting.number) is not empty
    choose: 'message "strconv.ParseFloat: parsing {quoted(setting.number)}: {float32Error(setting.number)}"'
    into: refusals
  - when: setting.isPercentage and setting.isThreshold and (setting.percentage otherwise 0) < 0
    choose: 'message "eviction percentage threshold {setting.signal} must be >= 0%: {setting.text}"'
    into: refusals
  - when: setting.isPercentage and setting.isThreshold and not setting.isOff and (setting.percentage otherwise 0) > 1
    choose: 'message "eviction percentage threshold {setting.signal} must be <= 100%: {setting.text}"'
    into: refusals
  - when: setting.isPercentage and setting.isReclaim and (setting.percentage otherwise 0) <= 0
    choose: 'message "eviction percentage minimum reclaim {setting.signal} must be positive: {setting.text}"'
    into: refusals
  # Quantities
  - when: setting.isAmount and quantityError(setting.text) is not empty
    choose: quantityError(setting.text)
    into: refusals
  - when: setting.isAmount and setting.isThreshold and (quantity(setting.text) otherwise 0) <= 0
    choose: 'message "eviction threshold {setting.signal} must be positive: {quantity(setting.text) otherwise 0}"'
    into: refusals
  - when: setting.isAmount and setting.isReclaim and (quantity(setting.text) otherwise 0) < 0
    choose: 'message "negative eviction minimum reclaim specified for {setting.signal}"'
    into: refusals
  examples:
  - about: an unknown signal, whatever its value
    given: {settings: {evictionHard: {disk.available: 10%}}}
    concludes: {configError: unsupported eviction signal disk.available}
  - about: a grace period of 0 needs no unit
    given: {settings: {evictionSoftGracePeriod: {memory.available: "0"}}}
    silent: true

- name: a soft threshold needs a grace period
  source: eviction.ParseThresholdConfig
  for each: {setting: settings where setting.map = "evictionSoft" and not setting.isOff}
  when: softGraceSettings[setting.signal] is absent
  choose: 'message "grace period must be specified for the soft eviction threshold {setting.signal}"'
  into: refusals
  examples:
  - given: {settings: {evictionSoft: {memory.available: 1Gi}}}
    concludes: {configError: grace period must be specified for the soft eviction threshold memory.available}
  - about: a disabled threshold needs no grace period
    given: {settings: {evictionSoft: {memory.available: 0%}}}
    silent: true

- name: the settings are refused
  about: The kubelet reports the first error only. It reads the maps in a fixed order, but the entries of one map in any order.
  source: eviction.ParseThresholdConfig
  when: refusals is not empty
  conclude: {configError: 'item(refusals, 0) otherwise ""'}
  examples:
  - about: hard thresholds are read first, then soft ones, grace periods and minimum reclaims
    given:
      settings:
        evictionHard: {memory.available: 100Mi}
        evictionSoft: {pid.available: "0"}
        evictionSoftGracePeriod: {memory.available: 1d}
        evictionMinimumReclaim: {memory.available: "-1"}
    concludes: {configError: "eviction threshold pid.available must be positive: 0"}
  - given: {settings: {evictionHard: {memory.available: 100Mi}}}
    silent: true

- name: a threshold
  about: Each entry of evictionHard and evictionSoft becomes a threshold. A soft one with a grace period of 0 acts as a hard one.
  source: eviction.parseThresholdStatement
  for each: {setting: settings where setting.isThreshold and not setting.isOff}
  let:
    softGrace: duration(softGraceSettings[setting.signal] otherwise "0") otherwise 0
    grace: if setting.map = "evictionSoft" then softGrace else 0
    reclaim: reclaimSettings[setting.signal]
    reclaimsPercentage: endsWith(reclaim otherwise "", "%")
  when: refusals is empty
  note:
    configured:
      name: message "{setting.map} {setting.signal}"
      signal: setting.signal
      kind: if grace = 0 then "hard" else "soft"
      gracePeriod: if grace = 0 then absent else durationText(grace)
      grace: grace
      quantity: if setting.isPercentage then absent else quantity(setting.text)
      percentage: if setting.isPercentage then setting.percentage else absent
      reclaimQuantity: if reclaimsPercentage then absent else quantity(reclaim)
      reclaimPercentage: if reclaimsPercentage then part(reclaim otherwise "") else absent
  examples:
  - about: hard and soft thresholds of one signal have the same minimum reclaim
    given:
      settings:
        evictionHard: {nodefs.available: 10%}
        evictionSoft: {nodefs.available: 1.50Gi}
        evictionSoftGracePeriod: {nodefs.available: 90s}
        evictionMinimumReclaim: {nodefs.available: 500Mi}
    concludes:
      thresholds:
      - name: evictionHard nodefs.available
        signal: nodefs.available
        kind: hard
        graceNanoseconds: 0
        value: {percentage: 0.10000000149011612}
        minReclaim: {quantity: 500Mi}
      - name: evictionSoft nodefs.available
        signal: nodefs.available
        kind: soft
        gracePeriod: 1m30s
        graceNanoseconds: 90000000000
        value: {quantity: 1536Mi}
        minReclaim: {quantity: 500Mi}
  - about: a disabled threshold is left out
    given: {settings: {evictionHard: {memory.available: 0%, pid.available: 100%}}}
    silent: true

- name: the hard thresholds of memory hold for all Pods together, too
  source: eviction.addAllocatableThresholds
  for each: {threshold: configured where threshold.signal = "memory.available" and threshold.kind = "hard"}
  when: enforcesPods
  note:
    configured:
      name: message "{threshold.name} of all Pods"
      signal: '"allocatableMemory.available"'
      kind: hard
      grace: 0
      quantity: threshold.quantity
      percentage: threshold.percentage
      reclaimQuantity: threshold.reclaimQuantity
      reclaimPercentage: threshold.reclaimPercentage
  examples:
  - given: {settings: {evictionHard: {memory.available: 100Mi}, evictionMinimumReclaim: {memory.available: 10Mi}}}
    concludes:
      thresholds:
      - name: evictionHard memory.available
        signal: memory.available
        kind: hard
        graceNanoseconds: 0
        value: {quantity: 100Mi}
        minReclaim: {quantity: 10Mi}
      - name: evictionHard memory.available of all Pods
        signal: allocatableMemory.available
        kind: hard
        graceNanoseconds: 0
        value: {quantity: 100Mi}
        minReclaim: {quantity: 10Mi}
  - about: not if the kubelet does not enforce allocatable resources
    given: {settings: {evictionHard: {memory.available: 100Mi}, enforceNodeAllocatable: [none]}}
    silent: true

- name: the thresholds
  source: eviction.ParseThresholdConfig
  when: refusals is empty
  conclude: {thresholds: configured}
  examples:
  - given: {settings: {evictionHard: {pid.available: 10%}}}
    concludes:
      thresholds:
      - {name: evictionHard pid.available, signal: pid.available, kind: hard, graceNanoseconds: 0, value: {percentage: 0.10000000149011612}}
  - given: {settings: {evictionHard: {pid.available: "0"}}}
    silent: true

- name: a threshold that is left out and filled in
  about: A request with `fillIn` asks for the defaults that a kubelet adds when it starts. The answer lists them.
  source: eviction.DefaultEvictionHard
  for each: {signal: keys of defaultHard}
  when: fillsInHard and ownHard[signal] is absent
  conclude: {'filledIn[message "evictionHard[{signal}]"]': 'defaultHard[signal] otherwise ""'}
  examples:
  - about: without any hard threshold, all defaults are added
    given: {fillIn: true}
    concludes:
      filledIn:
        evictionHard[memory.available]: 100Mi
        evictionHard[nodefs.available]: 10%
        evictionHard[nodefs.inodesFree]: 5%
        evictionHard[imagefs.available]: 15%
        evictionHard[imagefs.inodesFree]: 5%
        evictionPressureTransitionPeriod: 5m0s
  - about: with one, none is added
    given: {fillIn: true, settings: {evictionHard: {pid.available: 10%}}}
    silent: true

- name: other settings that are left out and filled in
  source: v1beta1.SetDefaults_KubeletConfiguration
  for each: {}
  when: fillsInTransition
  conclude: {'filledIn["evictionPressureTransitionPeriod"]': durationText(transitionPeriod)}
  examples:
  - about: a period of 0 would report no condition, so the kubelet changes it to 5 minutes
    given: {fillIn: true, settings: {evictionHard: {}, evictionPressureTransitionPeriod: 0s}}
    concludes: {filledIn: {evictionPressureTransitionPeriod: 5m0s}}
  - given: {fillIn: true, settings: {evictionPressureTransitionPeriod: 1m}}
    silent: true

internal: true
tables:
  defaultHard:
    about: The default hard thresholds of the kubelet.
    by: [signal]
    gives: text
    rows:
      memory.available: 100Mi
      nodefs.available: 10%
      nodefs.inodesFree: 5%
      imagefs.available: 15%
      imagefs.inodesFree: 5%

define:
  settings:
    about: All entries of the eviction settings, in the order in which the kubelet reads them.
    let:
      hard: >-
        list of Setting(map: "evictionHard", signal: signal, text: hardSettings[signal]) for signal in keys of hardSettings
      soft: >-
        list of Setting(map: "evictionSoft", signal: signal, text: softSettings[signal]) for signal in keys of softSettings
      gracePeriods: >-
        list of Setting(map: "evictionSoftGracePeriod", signal: signal, text: softGraceSettings[signal])
        for signal in keys of softGraceSettings
      minimumReclaims: >-
        list of Setting(map: "evictionMinimumReclaim", signal: signal, text: reclaimSettings[signal])
        for signal in keys of reclaimSettings
    is: hard + soft + gracePeriods + minimumReclaims
  hardSettings:
    about: The hard thresholds, including the defaults of a starting kubelet.
    let:
      allSignals: sorted(distinct(keys of ownHard + keys of defaultHard))
      withDefaults: >-
        map of signal: (ownHard[signal] otherwise (defaultHard[signal] otherwise "")) for signal in allSignals
    is: if fillsInHard then withDefaults else ownHard
  ownHard:
    about: The configured hard thresholds.
    is: kubeletConfig.hard otherwise {}
  fillsInHard:
    about: >-
      Whether defaults are added - all of them if no hard threshold is set, or each missing one if that is
      configured.
    is: (fillIn otherwise false) and (kubeletConfig.hard is absent or kubeletConfig.mergeDefaults)
  softSettings:
    about: The configured soft thresholds.
    is: kubeletConfig.soft otherwise {}
  softGraceSettings:
    about: The configured grace periods.
    is: kubeletConfig.softGrace otherwise {}
  reclaimSettings:
    about: The configured minimum reclaims.
    is: kubeletConfig.reclaim otherwise {}
  transitionText:
    about: The configured transition period of conditions.
    let:
      written: kubeletConfig.transitionPeriod otherwise ""
    is: if written is empty then "5m" else written
  transitionPeriod:
    about: The transition period of conditions. A starting kubelet changes 0 to 5 minutes.
    is: >-
      if fillsInTransition then duration("5m") otherwise 0
      else duration(transitionText) otherwise 0
  fillsInTransition:
    about: Whether the default transition period applies, because none or 0 is set.
    let:
      isUnset: (kubeletConfig.transitionPeriod otherwise "") = ""
      isZero: (duration(transitionText) otherwise 0) = 0
    is: (fillIn otherwise false) and (isUnset or isZero)
  enforcesPods:
    about: Whether the kubelet limits the total usage of all Pods to the node's allocatable resources.
    is: '"pods" in (kubeletConfig.enforced otherwise ["pods"])'
  isThreshold:
    about: Whether the entry sets a threshold.
    given: {setting: Setting}
    is: setting.map in ["evictionHard", "evictionSoft"]
  isGrace:
    about: Whether the entry sets a grace period.
    given: {setting: Setting}
    is: setting.map = "evictionSoftGracePeriod"
  isReclaim:
    about: Whether the entry sets a minimum reclaim.
    given: {setting: Setting}
    is: setting.map = "evictionMinimumReclaim"
  isPercentage:
    about: Whether the entry is a percentage.
    given: {setting: Setting}
    is: endsWith(setting.text, "%") and not setting.isGrace
  isAmount:
    about: Whether the entry is a quantity.
    given: {setting: Setting}
    is: not setting.isPercentage and not setting.isGrace
  isOff:
    about: 0% and 100% disable a threshold.
    given: {setting: Setting}
    is: setting.isThreshold and setting.text in ["0%", "100%"]
  number:
    about: A percentage without the trailing percent signs.
    given: {setting: Setting}
    is: withoutEnd(setting.text, "%")
  percentage:
    about: A percentage as a fraction, in 32-bit floats.
    given: {setting: Setting}
    is: part(setting.text)
  part:
    about: A text such as 10% as a fraction, in 32-bit floats. Absent if it is not a number.
    given: {text: text}
    is: asFloat32(float32(withoutEnd(text, "%")) / 100)
