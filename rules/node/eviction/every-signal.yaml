# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: every-signal
version: 0.2.0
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

internal: true
define:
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
