# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: preemptions
version: 0.4.0
about: Why the kubelet ended a Pod to admit a critical one, and what prevents it.

rules:
- name: critical Pod
  source: preemption.getPodsToPreempt
  let:
    hasAllLimits: >-
      every container in death.pod.containers where container.limits["cpu"] is present and container.limits["memory"] is present
    isGuaranteed: death.pod.class = "Guaranteed"
    prevention: >-
      "Critical Pods cause this only if they skip the scheduler, as static Pods and Pods with a nodeName do:
      drain the node before you add one."
  when: death.reason = "Preempting"
  conclude:
    causeOfDeath: '"preemption"'
    mayWait: 'true'
    explanation: >-
      [message "{theNode} had too little free for the requests of a critical Pod, so the kubelet ended this one. Usage played no part.",
      message "It takes BestEffort Pods first, then Burstable, then Guaranteed ones, each by how well their requests fill the gap.
      This Pod is {death.pod.class}. A priority below the critical ones does not protect it."]
    fixSteps: >-
      if isGuaranteed then ["keep a part of the node unrequested. " + prevention]
      else if hasAllLimits then ["make it Guaranteed, so that the kubelet takes other Pods first. " + prevention]
      else ["measure its peak cpu and memory, and set both as request and limit: a Guaranteed Pod is taken last. " + prevention]
    proposals: shortOfLimit("cpu", hasAllLimits) + shortOfLimit("memory", hasAllLimits)
  examples:
  - about: with all limits set, higher requests make it Guaranteed
    given:
      death: {reason: Preempting}
      resources: {limits: {cpu: '1', memory: 64Mi}, requests: {cpu: '1', memory: 32Mi}}
      status: {qosClass: Burstable}
    concludes:
      causeOfDeath: preemption
      mayWait: true
      explanation:
      - Node n1 had too little free for the requests of a critical Pod, so the kubelet ended this one. Usage played no part.
      - >-
        It takes BestEffort Pods first, then Burstable, then Guaranteed ones, each by how well their requests fill the gap. This Pod is
        Burstable. A priority below the critical ones does not protect it.
      fixSteps:
      - >-
        make it Guaranteed, so that the kubelet takes other Pods first. Critical Pods cause this only if they skip the scheduler, as static
        Pods and Pods with a nodeName do: drain the node before you add one.
      proposals: [{purpose: need, holder: container app, field: requests.memory, at: '', old: 32Mi, new: 64Mi}]
  - about: one container has no cpu limit, so there is no amount to propose
    given:
      death: {reason: Preempting}
      resources: {limits: {cpu: '1', memory: 1Gi}}
      second: {resources: {limits: {memory: 1Gi}}}
      status: {qosClass: Burstable}
    concludes:
      fixSteps:
      - >-
        measure its peak cpu and memory, and set both as request and limit: a Guaranteed Pod is taken last. Critical Pods cause this only if
        they skip the scheduler, as static Pods and Pods with a nodeName do: drain the node before you add one.
      proposals: []
  - about: no memory limit
    given: {death: {reason: Preempting}, resources: {limits: {cpu: '1'}}}
    concludes:
      proposals: []
  - about: it is Guaranteed already
    given: {death: {reason: Preempting}, status: {qosClass: Guaranteed}}
    concludes:
      fixSteps:
      - >-
        keep a part of the node unrequested. Critical Pods cause this only if they skip the scheduler, as static Pods and Pods with a
        nodeName do: drain the node before you add one.
  - about: an eviction
    given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". '}
    silent: true
  - about: 1.1Gi is no whole number of bytes
    given: {death: {reason: Preempting}, resources: {limits: {cpu: 500m, memory: 1.1Gi}, requests: {cpu: 100m, memory: 1Gi}}}
    concludes:
      proposals:
      - {purpose: need, holder: container app, field: requests.cpu, at: '', old: 100m, new: 500m}
      - {purpose: need, holder: container app, field: requests.memory, at: '', old: 1Gi, new: 1127Mi}
      - {purpose: need, holder: container app, field: limits.memory, at: '', old: 1181116006400m, new: 1127Mi}
  - about: a request is no limit
    given: {death: {reason: Preempting}, resources: {limits: {memory: 64Mi}, requests: {cpu: '1', memory: 32Mi}}}
    concludes:
      proposals: []
  - about: nor is a memory request
    given: {death: {reason: Preempting}, resources: {limits: {cpu: '2'}, requests: {cpu: '1', memory: 32Mi}}}
    concludes:
      proposals: []

internal: true
define:
  shortOfLimit:
    about: The proposals to raise the requests for a resource to the limits. There are none unless the Pod has all its limits.
    given: {resource: text, isLimited: boolean}
    is: >-
      list of proposal for container in death.pod.containers for proposal in toGuarantee(container, resource)
      where isLimited and orZero(container.requests[resource]) < orZero(container.limits[resource])
  toGuarantee:
    about: The proposals to request the limit. A limit with a fraction of a byte is rounded up too, so that both stay equal.
    given: {container: DeadContainer, resource: text}
    let:
      limit: orZero(container.limits[resource])
      wholeLimit: if resource = "memory" then wholeAbove(limit) else limit
      sides: if wholeLimit = limit then ["requests"] else ["requests", "limits"]
    is: list of propose("need", container, side, resource, wholeLimit) for side in sides
