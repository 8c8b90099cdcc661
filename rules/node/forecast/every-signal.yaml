# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: every-signal
version: 0.4.1
about: Without a signal in the request, Pods are ranked for all. Signals that measure the same share one ranking.
rules:
- name: signals to rank for
  source: eviction.buildSignalToRankFunc
  for each: {name: distinctSignals}
  choose: name
  into: pressures
  examples:
  - {question: outlook, given: {first: {}, summary: {}}, concludes: {}}

- name: signals under pressure
  about: Their order says which Pods a soft threshold evicts, whatever the signal of the request.
  source: eviction.thresholdsMet
  for each: {threshold: inForce}
  when: signal is present and threshold.isObserved
  choose: threshold.signal
  into: pressures
  examples:
  - question: outlook
    given: {at: 0s, signal: memory.available, settings: {evictionHard: {pid.available: "5"}}, measured: {rlimit: {maxpid: 9, curproc: 8}}, first: {}}
    concludes: {}
  - question: outlook
    given: {at: 0s, signal: memory.available, settings: {evictionHard: {pid.available: "5"}}, measured: {rlimit: {maxpid: 9, curproc: 1}}, first: {}}
    silent: true
  - question: outlook
    given: {at: 0s, settings: {evictionHard: {pid.available: "5"}}, measured: {rlimit: {maxpid: 9, curproc: 8}}, first: {}}
    silent: true

- name: signals without a figure
  about: >-
    The kubelet would skip their thresholds, but real summaries have all figures. The threshold for all Pods together is ruled
    out if the whole node, or the sum of its Pods, is within the allocatable memory.
  source: podlaw
  for each: {threshold: configured}
  when: >-
    (no seen in observationsIn(summary) where seen.signal = threshold.signal) and threshold.expectsFigure
    and not (threshold.signal = "allocatableMemory.available" and isWithinAllocatable)
  choose: threshold.signal
  into: unobservedSignals
  examples:
  - about: one figure of the disk does not stand for another
    question: outlook
    given: {first: {}, settings: {evictionHard: {imagefs.available: "1"}}, measured: {fs: {availableBytes: 9, capacityBytes: 9}}}
    concludes: {}
  - about: the kubelet ignores a configured threshold for containers
    question: outlook
    given: {first: {}, settings: {evictionHard: {nodefs.available: "1", containerfs.available: "1"}}, measured: {fs: {availableBytes: 9, capacityBytes: 9}}}
    silent: true
  - about: the node uses what is allocatable
    question: outlook
    given: {first: {}, settings: {evictionHard: {memory.available: "1"}}, node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}, measured: {memory: {availableBytes: 40, workingSetBytes: 60}}}
    silent: true
  - about: it uses more
    question: outlook
    given: {first: {}, settings: {evictionHard: {memory.available: "1"}}, node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}, measured: {memory: {availableBytes: 39, workingSetBytes: 61}}}
    concludes: {}
  - about: but its Pods do not
    question: outlook
    given: {first: {}, statistics: {memory: {workingSetBytes: 50}}, second: {podlaw: {presence: new}}, assumedUsage: {memory: "10", pids: "1"},
      settings: {evictionHard: {memory.available: "1"}}, node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}, measured: {memory: {availableBytes: 30, workingSetBytes: 70}}}
    silent: true
  - about: with one more byte, they do
    question: outlook
    given: {first: {}, statistics: {memory: {workingSetBytes: 50}}, second: {podlaw: {presence: new}}, assumedUsage: {memory: "11"},
      settings: {evictionHard: {memory.available: "1"}}, node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}, measured: {memory: {availableBytes: 30, workingSetBytes: 70}}}
    concludes: {}
  - about: one Pod is not measured
    question: outlook
    given: {first: {}, statistics: {memory: {workingSetBytes: 50}}, second: {},
      settings: {evictionHard: {memory.available: "1"}}, node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}, measured: {memory: {availableBytes: 30, workingSetBytes: 70}}}
    concludes: {}
  - about: the summary leaves out all Pods
    question: outlook
    given: {first: {podlaw: {presence: new}}, assumedUsage: {memory: "1"},
      settings: {evictionHard: {memory.available: "1"}}, node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}, measured: {memory: {availableBytes: 30, workingSetBytes: 70}}}
    concludes: {}
  - about: that says nothing about other signals
    question: outlook
    given: {first: {}, settings: {evictionHard: {pid.available: "1"}}, node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}, measured: {memory: {availableBytes: 40, workingSetBytes: 60}}}
    concludes: {}
  - about: without a Node, there is no such bound
    question: outlook
    given: {first: {}, settings: {evictionHard: {memory.available: "1"}}, measured: {memory: {availableBytes: 40, workingSetBytes: 60}}}
    concludes: {}
  - about: on Windows, the memory is not missing, but not modelled
    question: outlook
    given: {first: {}, settings: {evictionHard: {memory.available: "1"}}, node.status: {capacity: {memory: 1Gi}, nodeInfo: {operatingSystem: windows}}, summary: {}}
    silent: true

internal: true
define:
  expectsFigure:
    about: Whether a threshold needs a figure. Memory on Windows is not modelled, and the kubelet ignores a configured threshold for containers.
    given: {threshold: Threshold}
    is: not (isWindows and resourceOf[threshold.signal] = "memory") and not startsWith(threshold.signal, "containerfs")
  isWithinAllocatable:
    about: Whether all Pods together are known to use no more memory than is allocatable.
    is: >-
      memoryBeyondAllocatable is present and (memoryBeyondAllocatable <= 0 or (hasMemoryOfEachPod and not podsExceedAllocatable))
  hasMemoryOfEachPod:
    about: Whether the summary lists Pods, and the memory of each one on the node is known.
    is: summary.pods is not empty and (every pod in activePods where hasFigure(pod.statistics, "memory"))
  podsExceedAllocatable:
    about: Whether the Pods of the summary, with the assumed usage, use more memory than is allocatable.
    is: >-
      node.allocatable["memory"] is present and (sum of plain(memoryOf(entry)) for entry in summary.pods)
      + (sum of added.amount for added in addedUsage where added.signal = "memory.available") > plain(value(node.allocatable["memory"]))
  askedSignals:
    about: The signal of the request, or else all.
    is: if signal is present then [signal] else keys of resourceOf
  distinctSignals:
    about: The first of each group of signals that measure the same.
    is: list of name for name in askedSignals where (item(signalsLike(name), 0) otherwise "") = name
  signalsLike:
    about: The signals that measure the same as a signal.
    given: {name: text}
    is: list of other for other in askedSignals where measureOf(other) = measureOf(name)
  measureOf:
    about: The resource of a signal, and the parts of a Pod that count for it.
    given: {name: text}
    is: join([resourceOf[name]] + measuredParts[layout, upTo(name, ".")], " ")
