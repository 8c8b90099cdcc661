# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: death-advice
version: 0.7.0
about: >-
  A last check of the advice after an eviction or a kill. The death may be long past, the template may have the fix already, or something
  may keep a change of the template from helping.

rules:
- name: cut short
  about: The kubelet keeps the reason of an eviction only if the phase stays Failed.
  source: kubelet.generateAPIPodStatus
  when: death.reason in ["Evicted", "Preempting"] and death.pod.phase = "Succeeded"
  conclude:
    remarks: >-
      ["Its program exited with 0 when it was told to stop.
      So the Pod counts as Succeeded, and a Job as complete, although it was cut short."]
  examples:
  - about: an eviction
    given: {status: {phase: Succeeded}}
    concludes:
      remarks:
      - >-
        Its program exited with 0 when it was told to stop. So the Pod counts as Succeeded, and a Job as complete, although it was cut
        short.
  - {about: the status tells the truth, given: {status: {phase: Failed}}, silent: true}

- name: aftermath
  about: The scheduler sends replacements to the node until it sees the taint, and the condition outlasts the pressure by five minutes.
  source: eviction.managerImpl.Admit, nodelifecycle.doNoScheduleTaintingPass
  let:
    followsEviction: any victim in death.earlier where isNear(victim.at, death.lastAt, 600)  # within ten minutes
  when: (causeOfDeath otherwise "") = "node-condition" and followsEviction
  conclude: {isAftermath: 'true'}
  examples:
  - about: ten minutes after an eviction
    given:
      message: 'The node had condition: [DiskPressure]. '
      death: {lastTime: '2027-01-01T00:10:00Z', earlier: [{time: '2027-01-01T00:00:00Z'}, {}]}
    concludes: {isAftermath: true}
  - about: Pods keep arriving
    given:
      message: 'The node had condition: [DiskPressure]. '
      death: {lastTime: '2027-01-01T00:10:01Z', earlier: [{time: '2027-01-01T00:00:00Z'}]}
    silent: true

- name: long ago
  about: A status keeps its last kill for ever, and a failed Pod stays until there are thousands.
  source: podgc.gcTerminated
  let:
    secondsAgo: time(death.now) - time(death.lastAt)
  when: death.isOver and not death.hasEvent and secondsAgo is present and secondsAgo > 86400
  conclude: {history: '"That is more than a day ago, and has not happened since."'}
  examples:
  - about: a day and a second
    given: {death: {isOver: true, lastTime: '2027-01-01T00:00:00Z', now: '2027-01-02T00:00:01Z'}}
    concludes:
      history: That is more than a day ago, and has not happened since.
  - {about: a day, given: {death: {isOver: true, lastTime: '2027-01-01T00:00:00Z', now: '2027-01-02T00:00:00Z'}}, silent: true}

- name: changed since
  about: >-
    A failed Pod stays after its template is mended. Advice from its amounts could undo that. If the step has no amount, a higher
    memory request counts only if it covers what the replicas use now, with their files in memory.
  source: podgc.gcTerminated
  let:
    proposalsInPlace: >-
      list of message "{proposal.field} of {proposal.holder} is {orZero(proposal.current)}"
      for proposal in proposals where proposal.isInPlace
    raisedRequests: >-
      list of message "requests.memory of container {old.name} is {new.memoryRequest}"
      for old in running for new in old.inTemplate
      where checkSteps is not empty and lowResource = "memory" and isRaisedEnough(old, new.memoryRequest)
    changes: proposalsInPlace + raisedRequests
  when: changes is not empty and not death.isCurrent and autoscaler is empty
  conclude:
    outdated: '"The fix is in place: in the template, " + join(changes, ", and ") + " now."'
  examples:
  - about: any higher limit is a trial
    given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 64Mi}}
      template: {containers: [{name: app, resources: {limits: {memory: 65Mi}}}]}
    concludes:
      outdated: 'The fix is in place: in the template, limits.memory of container app is 65Mi now.'
  - about: the same limit
    given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 64Mi}}
      template: {containers: [{name: app, resources: {limits: {memory: 64Mi}}}]}
    silent: true

- name: raised since the message
  about: If the Pod is gone, only the message has the limit that it ran with. A budget can be raised in any container.
  source: statefulset.processReplica
  let:
    isBudget: contains(death.words, "limit of containers ")
    reported: if isBudget then figure("limit of containers ") else quantity(upTo(after(death.words, " limit \""), "\""))
    now: if isBudget then death.newBudget else item(proposals, 0).current
  when: reported is present and now is present and now > reported and not death.isCurrent
  conclude:
    outdated: >-
      message "The fix is in place: that limit was {reported}, and is {now} in the template now."
  examples:
  - about: a budget
    given: {message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. ', death.templateStorage: {budget: 7Mi}}
    concludes:
      outdated: 'The fix is in place: that limit was 6Mi, and is 7Mi in the template now.'
  - about: the same limit
    given:
      message: 'Container app exceeded its local ephemeral storage limit "5Mi". '
      app: {}
      template: {containers: [{name: app, resources: {limits: {ephemeral-storage: 5Mi}}}]}
    silent: true

- name: stopped by its cap
  about: A higher limit would undo the cap of a Pod that filled its node, and have its neighbours evicted again.
  source: eviction.evictionMessage
  let:
    resource: if killed is present then "memory" else "ephemeral-storage"
    reachedLimits: >-
      if (killCause otherwise "") in ["limit", "podLimit"] then [orZero(limitInEffect), orZero(sharedLimit)]
      else list of orZero(proposal.old) for proposal in proposals where proposal.purpose = "trial" and not proposal.isRequest
    # An earlier Pod that filled its node with an amount that the limit prevents, and that twice the limit would allow again.
    culprit: >-
      first victim in death.earlier
      where lowOn(victim.words) = resource and victim.filledItsNode
      and (any limit in reachedLimits where value(limit) <= victim.usedThen and victim.usedThen < 2 * value(limit))
  when: culprit is present
  conclude:
    otherStep: >-
      message "keep this limit, and make it use less or find its leak:
      Pod {culprit.name} filled its node with {culprit.usedThen as bytes rounded up}.
      If it needs that much, it needs a larger node before a higher limit."
  examples:
  - about: the trial would allow what filled the node
    given:
      death:
        reason: OOMKilled
        container: app
        earlier:
        - pod: a/web-1
          host: {allocatable: {memory: 200Mi}}
          message:
            'The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi.
            Container app was using 100Mi, request is 0. '
      resources: {limits: {memory: 100Mi}}
    concludes:
      otherStep: >-
        keep this limit, and make it use less or find its leak: Pod a/web-1 filled its node with 100Mi. If it needs that much, it needs a
        larger node before a higher limit.

- name: too large
  source: noderesources.fitsRequest
  let:
    # After a kill, `mayWait` means that a request has already replaced the higher limit that had no room.
    hasNoRoom: death.isTooLarge and (killed is absent or mayWait is absent)
    excessive: first proposal in allProposals where proposal.exceedsAllNodes or hasNoRoom
    nodeStep: >-
      if death.isOfDaemonSet then "replace its node with a larger one. That node cannot"
      else "add a larger node. None can"
  when: excessive is present
  conclude:
    otherStep: '"make it use less, or " + nodeStep + message " supply the {excessive.new} that {excessive.holder} would get."'
  examples:
  - about: a limit above the largest node
    given:
      message: 'Container app exceeded its local ephemeral storage limit "1Gi". '
      app: {}
      death.nodes: [{allocatable: {ephemeral-storage: 2047Mi}}]
    concludes:
      otherStep: make it use less, or add a larger node. None can supply the 2Gi that container app would get.
  - about: one node is large enough
    given:
      message: 'Container app exceeded its local ephemeral storage limit "1Gi". '
      app: {}
      death.nodes: [{allocatable: {ephemeral-storage: 1Gi}}, {allocatable: {ephemeral-storage: 2Gi}}]
    silent: true

- name: set by an autoscaler
  source: the annotation of the VerticalPodAutoscaler's admission controller, patch.resourcesUpdatesPatchCalculator
  let:
    scaled: list of proposal for proposal in proposals where proposal.resourceName in ["cpu", "memory"]
    isCap: any proposal in scaled where proposal.purpose = "cap"
    step: if isCap then "Lower its maxAllowed, and give the template a limit" else "Raise its minAllowed"
  when: autoscaler is not empty and scaled is not empty
  conclude:
    obstacle: >-
      message "VerticalPodAutoscaler {autoscaler} sets these amounts, whatever the template says. "
      + step + ": it scales a limit with its request."
  examples:
  - about: a higher amount
    given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 64Mi}}
      metadata: {annotations: {vpaUpdates: 'Pod resources updated by sizing: container 0: memory limit'}}
    concludes:
      obstacle: >-
        VerticalPodAutoscaler sizing sets these amounts, whatever the template says. Raise its minAllowed: it scales a limit with its
        request.
  - about: it does not scale storage
    given:
      message: 'Container app exceeded its local ephemeral storage limit "5Mi". '
      app: {}
      metadata: {annotations: {vpaUpdates: 'Pod resources updated by sizing: x'}}
    silent: true

- name: changed on creation
  source: Kubernetes documentation, Dynamic Admission Control
  when: death.isCurrent and (any proposal in proposals where proposal.isInPlace)
  conclude:
    obstacle: >-
      "The template has that already, but the Pod has other amounts. If a webhook changes them, make the change in its settings."
  examples:
  - about: a patch would lower the template
    given:
      death: {reason: OOMKilled, container: app, isCurrent: true}
      resources: {limits: {memory: 64Mi}}
      template: {containers: [{name: app, resources: {limits: {memory: 1Gi}}}]}
    concludes:
      obstacle: The template has that already, but the Pod has other amounts. If a webhook changes them, make the change in its settings.
  - about: the Pod is from an earlier template
    given:
      death: {reason: OOMKilled, container: app}
      resources: {limits: {memory: 64Mi}}
      template: {containers: [{name: app, resources: {limits: {memory: 1Gi}}}]}
    silent: true

- name: not in the template
  source: Kubernetes documentation, Dynamic Admission Control
  let:
    missing: distinct(list of proposal.holder for proposal in proposals where proposal.at is empty)
  when: missing is not empty
  conclude:
    obstacle: >-
      "The template has no " + join(missing, " and no ") + ". If a webhook adds it, make the change in the settings of that webhook."
  examples:
  - given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". ', app: {}, template: {containers: [{name: other}]}}
    concludes:
      obstacle: The template has no container app. If a webhook adds it, make the change in the settings of that webhook.
  - given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". ', app: {}, template: {containers: [{name: app}]}}
    silent: true

internal: true
define:
  isInPlace:
    about: Whether the template has what a proposal asks for.
    given: {proposal: Proposal}
    is: >-
      if proposal.current is absent then false
      else if proposal.purpose = "cap" then proposal.current <= proposal.new
      else if proposal.purpose = "need" then proposal.current >= proposal.new
      else proposal.current > orZero(proposal.old)
  exceedsAllNodes:
    about: Whether a proposal is above what the largest node has. If no node is known, it is not.
    given: {proposal: Proposal}
    is: proposal.new > (largestNode(proposal.resourceName) otherwise proposal.new)
  isRaisedEnough:
    about: Whether a new memory request is higher than that of a container, and covers what its replicas use now.
    given: {old: DeadContainer, request: quantity}
    let:
      newRequestOfPod: requestedByPod + value(request - old.decisiveRequest)
      coversContainer: old.inReplicas is present and old.inReplicas <= value(request)
      coversFiles: filesInMemory is empty or (every replica in death.replicaUsage where replica.used <= newRequestOfPod)
    is: request > old.memoryRequest and coversContainer and coversFiles
  filledItsNode:
    about: Whether the message of an earlier eviction shows that the Pod alone filled its node.
    given: {victim: Victim}
    let:
      usable: usableOn(victim.host, victim.words)
      requested: totalAfter(victim.words, " request is ")
    is: usable is present and fillsNode(victim.usedThen, requested, usable)
  usedThen:
    about: The usage in the message of an eviction.
    given: {victim: Victim}
    is: totalAfter(victim.words, " was using ")
