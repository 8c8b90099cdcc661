examples of:
  a percentage that is not a number:
  - about: the kubelet would accept an infinite minimum reclaim
    given: {kubeletConfig: {evictionMinimumReclaim: {memory.available: inf%}}}
    refuses: ["kubeletConfig.evictionMinimumReclaim[memory.available]: inf% is not a percentage"]

  a setting that the kubelet refuses:
  - given: {settings: {evictionSoftGracePeriod: {disk.available: 1m}}}
    concludes: {configError: unsupported eviction signal disk.available}
  - given: {settings: {evictionMinimumReclaim: {disk.available: 1Gi}}}
    concludes: {configError: unsupported eviction signal disk.available}
  - about: durations have Go's format
    given: {settings: {evictionSoftGracePeriod: {memory.available: 1d}}}
    concludes: {configError: 'time: unknown unit "d" in duration "1d"'}
  - given: {settings: {evictionSoftGracePeriod: {memory.available: "30"}}}
    concludes: {configError: 'time: missing unit in duration "30"'}
  - given: {settings: {evictionSoftGracePeriod: {memory.available: é}}}
    concludes: {configError: 'time: invalid duration "\xc3\xa9"'}
  - given: {settings: {evictionSoftGracePeriod: {memory.available: -1s}}}
    concludes: {configError: "invalid eviction grace period specified: -1s, must be a positive value"}
  - about: all trailing percent signs are removed, but no others
    given: {settings: {evictionHard: {memory.available: 1%2%%}}}
    concludes: {configError: 'strconv.ParseFloat: parsing "1%2": invalid syntax'}
  - given: {settings: {evictionHard: {memory.available: 1e39%}}}
    concludes: {configError: 'strconv.ParseFloat: parsing "1e39": value out of range'}
  - given: {settings: {evictionMinimumReclaim: {memory.available: "%"}}}
    concludes: {configError: 'strconv.ParseFloat: parsing "": invalid syntax'}
  - given: {settings: {evictionHard: {memory.available: -1%}}}
    concludes: {configError: "eviction percentage threshold memory.available must be >= 0%: -1%"}
  - given: {settings: {evictionHard: {memory.available: 101%}}}
    concludes: {configError: "eviction percentage threshold memory.available must be <= 100%: 101%"}
  - about: a percentage that rounds to 1 as a 32-bit float is valid
    given: {settings: {evictionHard: {memory.available: 100.000001%}}}
    silent: true
  - about: 0.0% is a threshold, unlike 0%
    given: {settings: {evictionHard: {memory.available: 0.0%}}}
    silent: true
  - about: the other settings of a disabled threshold are not read
    given: {settings: {evictionHard: {memory.available: 100%}, evictionSoft: {memory.available: 0%}}}
    silent: true
  - given: {settings: {evictionMinimumReclaim: {memory.available: 0%}}}
    concludes: {configError: "eviction percentage minimum reclaim memory.available must be positive: 0%"}
  - about: a minimum reclaim can be above 100%
    given: {settings: {evictionMinimumReclaim: {memory.available: 150%}}}
    silent: true
  - given: {settings: {evictionHard: {memory.available: 1ki}}}
    concludes: {configError: unable to parse quantity's suffix}
  - about: a quantity cannot contain spaces
    given: {settings: {evictionMinimumReclaim: {memory.available: " 1Gi"}}}
    concludes: {configError: "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"}
  - given: {settings: {evictionSoft: {memory.available: "0"}}}
    concludes: {configError: "eviction threshold memory.available must be positive: 0"}
  - given: {settings: {evictionHard: {memory.available: -1Mi}}}
    concludes: {configError: "eviction threshold memory.available must be positive: -1Mi"}
  - about: the smallest positive amount is valid
    given: {settings: {evictionHard: {memory.available: 1n}}}
    silent: true
  - given: {settings: {evictionMinimumReclaim: {memory.available: "-1"}}}
    concludes: {configError: negative eviction minimum reclaim specified for memory.available}
  - about: a minimum reclaim may be 0
    given: {settings: {evictionMinimumReclaim: {memory.available: "0"}}}
    silent: true
  - about: the signal is checked first
    given: {settings: {evictionSoftGracePeriod: {disk.available: 1d}}}
    concludes: {configError: unsupported eviction signal disk.available}
  - given: {settings: {evictionSoftGracePeriod: {memory.available: -1ns}}}
    concludes: {configError: "invalid eviction grace period specified: -1ns, must be a positive value"}

  a soft threshold needs a grace period:
  - about: a grace period without a threshold is ignored
    given: {settings: {evictionSoft: {memory.available: 1Gi}, evictionSoftGracePeriod: {memory.available: 1m, pid.available: 1m}}}
    silent: true

  the settings are refused:
  - about: missing grace periods are reported last
    given: {settings: {evictionSoft: {memory.available: 1Gi}, evictionMinimumReclaim: {memory.available: "-1"}}}
    concludes: {configError: negative eviction minimum reclaim specified for memory.available}

  a threshold:
  - about: a soft threshold with a grace period of 0 counts as hard; a minimum reclaim can be a percentage
    given:
      settings:
        evictionSoft: {pid.available: "1000"}
        evictionSoftGracePeriod: {pid.available: 0s}
        evictionMinimumReclaim: {pid.available: 50%}
    concludes:
      thresholds:
      - name: evictionSoft pid.available
        signal: pid.available
        kind: hard
        graceNanoseconds: 0
        value: {quantity: 1k}
        minReclaim: {percentage: 0.5}
  - about: if one setting is invalid, there are no thresholds
    given: {settings: {evictionHard: {memory.available: 100Mi, pid.available: "0"}}}
    silent: true

  the hard thresholds of memory hold for all Pods together, too:
  - about: percentages stay percentages
    given: {settings: {evictionHard: {memory.available: 50%}, evictionMinimumReclaim: {memory.available: 25%}}}
    concludes:
      thresholds:
      - name: evictionHard memory.available
        signal: memory.available
        kind: hard
        graceNanoseconds: 0
        value: {percentage: 0.5}
        minReclaim: {percentage: 0.25}
      - name: evictionHard memory.available of all Pods
        signal: allocatableMemory.available
        kind: hard
        graceNanoseconds: 0
        value: {percentage: 0.5}
        minReclaim: {percentage: 0.25}
  - about: other signals and soft thresholds are not copied
    given:
      settings:
        evictionHard: {pid.available: "10"}
        evictionSoft: {memory.available: 1Gi}
        evictionSoftGracePeriod: {memory.available: 1m}
    silent: true

  the thresholds:
  - about: without `fillIn`, no defaults are added
    given: {settings: {}}
    concludes: {thresholds: []}

  a threshold that is left out and filled in:
  - about: unless the configuration asks for each missing default
    given: {fillIn: true, settings: {mergeDefaultEvictionSettings: true, evictionHard: {nodefs.available: 20%}}}
    concludes:
      filledIn:
        evictionHard[memory.available]: 100Mi
        evictionHard[nodefs.inodesFree]: 5%
        evictionHard[imagefs.available]: 15%
        evictionHard[imagefs.inodesFree]: 5%
        evictionPressureTransitionPeriod: 5m0s
  - about: an empty map turns the defaults off
    given: {fillIn: true, settings: {evictionHard: {}}}
    silent: true
  - about: without `fillIn`, no defaults are added
    given: {settings: {}}
    silent: true

  other settings that are left out and filled in:
  - about: without `fillIn`, no default is added
    given: {settings: {}}
    silent: true
