# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: preemptions
version: 0.5.0
about: Why the kubelet ended a Pod to admit a critical one, and what prevents it.

rules:
- name: critical Pod
  source: preemption.getPodsToPreempt
  let:
    hasAllLimits: isLimited("cpu") and isLimited("memory")
    # Pod-level resources decide the class, whatever the containers have.
    hasOwnResources: death.pod.requests is not empty or death.pod.limits is not empty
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
    proposals: >-
      if isGuaranteed or not hasAllLimits then []
      else if hasOwnResources then toGuaranteePod("cpu") + toGuaranteePod("memory")
      else shortOfLimit("cpu") + shortOfLimit("memory")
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
  - about: pod-level resources decide the class
    given:
      death: {reason: Preempting}
      resources: {limits: {cpu: '1'}}
      spec: {resources: {requests: {cpu: '1', memory: 1Gi}, limits: {memory: 2Gi}}}
    concludes:
      proposals:
      - {purpose: need, holder: the Pod, field: limits.cpu, at: 'template.spec.resources.limits[cpu]', new: '1'}
      - {purpose: need, holder: the Pod, field: requests.memory, at: 'template.spec.resources.requests[memory]', old: 1Gi, new: 2Gi}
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
  isLimited:
    about: Whether the Pod has a limit on a resource, or each of its containers has one.
    given: {resource: text}
    is: death.pod.limits[resource] is present or (every container in death.pod.containers where container.limits[resource] is present)
  toGuaranteePod:
    about: The proposals to make the pod-level request and limit equal. Without such a limit, those of the containers give the amount.
    given: {resource: text}
    let:
      request: orZero(death.pod.requests[resource])
      limit: wholeAmount(death.pod.limits[resource] otherwise larger(request, totalWith([], "limits", resource)), resource)
      both: list of proposeForPod("need", side, resource, limit) for side in ["requests", "limits"]
    is: list of proposal for proposal in both where orZero(proposal.old) != limit
  shortOfLimit:
    about: The proposals to raise the requests for a resource to the limits.
    given: {resource: text}
    is: >-
      list of proposal for container in death.pod.containers for proposal in toGuarantee(container, resource)
      where orZero(container.requests[resource]) < orZero(container.limits[resource])
  toGuarantee:
    about: The proposals to request the limit. A limit with a fraction of a byte is rounded up too, so that both stay equal.
    given: {container: DeadContainer, resource: text}
    let:
      limit: orZero(container.limits[resource])
      wholeLimit: wholeAmount(limit, resource)
      sides: if wholeLimit = limit then ["requests"] else ["requests", "limits"]
    is: list of propose("need", container, side, resource, wholeLimit) for side in sides
