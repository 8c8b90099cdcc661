# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: incomplete-node
version: 0.1.0
about: >-
  Warns if the state of a node lacks something that every real node has. The missing part could keep the Pod of the request off the
  node, or get it evicted.
for each: {pod: nodePods where pod.isOfRequest}

rules:
- name: Pods without containers
  about: Another Pod on the node has no containers, so its requests are not known.
  source: validation.validateContainers
  let:
    names: list of other.nameOnNode for other in nodePods where other.containers is empty and other.presence is empty and not other.isFinished
  when: node is present and names is not empty
  warn: 'some Pods on the node lack spec.containers, so podlaw counts no requests for them: {join(names, ", ")}; add their containers'
  explain: {topic: '"nodeNote"'}
  examples:
  - question: newPod
    given: {first: {podlaw: {presence: new}}, second: {}, node: {}}
    warns: ["some Pods on the node lack spec.containers, so podlaw counts no requests for them: api; add their containers"]
  - {question: newPod, given: {first: {podlaw: {presence: new}}, second: {spec: {containers: [{name: app}]}}, node: {}}, silent: true}
  - {question: newPod, given: {first: {podlaw: {presence: new}}, second: {status: {phase: Failed}}, node: {}}, silent: true}

- name: taint without effect
  about: A taint of the Node has no valid effect, so podlaw ignores it.
  source: validation.validateTaintEffect
  let:
    invalid: first taint in node.taints otherwise [] where taint.effect not in ["NoSchedule", "PreferNoSchedule", "NoExecute"]
  when: invalid is present
  warn: the Node's taint {invalid.key} has no valid effect, so podlaw ignores it; set NoSchedule, PreferNoSchedule or NoExecute
  explain: {topic: '"nodeNote"'}
  examples:
  - question: newPod
    given: {first: {podlaw: {presence: new}}, node.spec: {taints: [{key: pool}]}}
    warns: ["the Node's taint pool has no valid effect, so podlaw ignores it; set NoSchedule, PreferNoSchedule or NoExecute"]
  - question: newPod
    given: {first: {podlaw: {presence: new}}, node.spec: {taints: [{key: pool, effect: PreferNoSchedule}]}}
    silent: true

- name: condition without type
  about: A condition of the Node has no type, so it could be about pressure or readiness.
  source: podlaw
  when: any condition in node.conditions otherwise [] where condition.type is empty
  warn: a condition of the Node has no type, so podlaw ignores it; add the type, such as DiskPressure
  explain: {topic: '"nodeNote"'}
  examples:
  - question: newPod
    given: {first: {podlaw: {presence: new}}, node.status: {conditions: [{status: "True"}]}}
    warns: ["a condition of the Node has no type, so podlaw ignores it; add the type, such as DiskPressure"]
  - {question: newPod, given: {first: {podlaw: {presence: new}}, node.status: {conditions: [{type: Ready, status: "True"}]}}, silent: true}

- name: half a measurement
  about: The summary has only one of the two figures that a threshold needs.
  source: eviction.makeSignalObservations
  let:
    # For a Pod with statistics, missing-usage.yaml reports each signal that the Node's conditions do not rule out.
    unreported: list of name for name in unobservedSignals where not pod.isActive or isRuledOutByNode(name)
    halves: distinct(list of name for name in unreported where isPartlyMeasured(name))
  when: halves is not empty
  warn: >-
    the summary has only one of the two figures for {join(halves, ", ")}, so podlaw ignores it; use the kubelet's whole /stats/summary
  explain: {topic: '"nodeNote"'}
  examples:
  - question: outlook
    given: {at: 0s, first: {podlaw: {presence: new}}, settings: {evictionHard: {pid.available: "2"}}, measured: {rlimit: {curproc: 8}}}
    warns: ["the summary has only one of the two figures for pid.available, so podlaw ignores it; use the kubelet's whole /stats/summary"]
  - about: the free space of a disk, without its capacity
    question: outlook
    given:
      at: 0s
      first: {podlaw: {presence: new}}
      settings: {evictionHard: {nodefs.available: "2"}}
      measured: {fs: {availableBytes: 8}}
    warns:
    - the summary has only one of the two figures for nodefs.available, so podlaw ignores it; use the kubelet's whole /stats/summary
  - about: a summary may leave out a whole signal
    question: outlook
    given: {at: 0s, first: {podlaw: {presence: new}}, settings: {evictionHard: {pid.available: "2"}}, measured: {}}
    silent: true

internal: true
define:
  isPartlyMeasured:
    about: Whether the summary has any figure for a signal.
    given: {name: text}
    let:
      hasAmount: any one in measurements(summary) where one.signal = name and (one.available is present or one.capacity is present)
      hasMemoryUsage: name = "memory.available" and summary.memory.workingSet is present
      hasProcessCount: name = "pid.available" and summary.processes.running is present
    is: hasAmount or hasMemoryUsage or hasProcessCount
