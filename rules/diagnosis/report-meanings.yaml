# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: report-meanings
version: 0.4.0
about: What the reason and the message of an event or a status tell `podlaw why`, such as that a Pod lacks room or was evicted.

rules:
- name: topic
  source: the reasons of noderesources.Fit, lifecycle.predicateAdmitHandler, eviction.Reason and the workload controllers
  let:
    lacksRoom: >-
      startsWith(clusterReport.reason, "OutOf")
      or (clusterReport.reason = "Unschedulable" and matches(clusterReport.words, ".*(Insufficient|Too many pods).*"))
    topic: if lacksRoom then "scheduling" else topics[clusterReport.reason]
  when: topic is present
  conclude: {reportTopic: topic}
  examples:
  - given: {clusterReport: {reason: FailedCreate}}
    concludes: {reportTopic: creation}
  - given: {clusterReport: {reason: Unschedulable, message: '1 node(s) were unschedulable.'}}
    silent: true

- name: sign of a death
  about: >-
    The reason and the exit code decide. Where one reason covers several things, the fixed words of the kubelet or runc tell them
    apart. A termination message is the program's own text, and the kubelet invents the exit code of ContainerStatusUnknown.
  source: eviction.evictPod, kuberuntime.computePodActions, prober.probe, runc's initProcess.start
  let:
    reason: clusterReport.reason
    words: clusterReport.words
    endedBySigkill: reason = "Error" and clusterReport.exitCode is present and clusterReport.exitCode = 137
    # runc names init-p, the pipe to its first process, when that process is gone.
    suggestsNoMemory: 'runtimeRanOut(words) or contains(words, " init-p: ") or contains(words, ": cannot allocate memory")'
  first:
  - when: reason in ["Evicted", "Preempting"] or (reason = "TerminationByKubelet" and lowOn(words) is not empty)
    conclude: {deathSign: eviction}
  - when: reason = "OOMKilled" or endedBySigkill or (isStartFailure(reason) and suggestsNoMemory)
    conclude: {deathSign: kill}
  - when: reason = "Killing" and endsWith(words, " probe, will be restarted")
    conclude: {deathSign: probeKill}
  - when: reason = "Unhealthy" and upTo(words, " probe ") in ["Liveness", "Startup"]
    conclude: {deathSign: failedProbe}
  examples:
  - {about: an eviction, given: {clusterReport: {reason: Evicted}}, concludes: {deathSign: eviction}}
  - about: a shutdown has the same reason
    given: {clusterReport: {reason: TerminationByKubelet, message: Pod was terminated in response to imminent node shutdown.}}
    silent: true

- name: rejected Pod
  about: A custom controller quotes the API server under a reason of its own, so only the message shows that its Pod was rejected.
  source: kubelet.rejectPod, admission.NewForbidden, errors.NewInvalid, webhook/errors.ToStatusErr
  let:
    words: clusterReport.words
    quotesApiServer: 'matches(words, ".*(pods|Pod)( [^ ]+)? is (forbidden|invalid): .*")'
    # The message of a webhook does not name the kind, so the controller must say that it was creating a Pod.
    quotesWebhook: matches(lowercased(words), ".*creat.* pod.*admission webhook [^ ]+ denied the request.*")
    isOtherOperation: matches(words, ".*(cannot (get|list|watch|update|patch|delete[a-z]*) resource|resource .pods/|pod updates may not).*")
  first:
  - when: 'startsWith(clusterReport.reason, "OutOf") or startsWith(words, "Pod was rejected: ")'
    conclude: {rejectedBy: kubelet}
  - when: (quotesApiServer or quotesWebhook) and not isOtherOperation
    conclude: {rejectedBy: apiServer}
  examples:
  - about: a quota
    given: {clusterReport: {reason: StepFailed, message: 'step 2: pods "second" is forbidden: exceeded quota: room'}}
    concludes: {rejectedBy: apiServer}
  - about: the controller may not read a Pod
    given: {clusterReport: {message: 'pods "first" is forbidden: User "operator" cannot get resource "pods" in API group ""'}}
    silent: true

- name: figures of an eviction
  source: eviction.evictionMessage
  let: {signal: "signalOf[lowOn(clusterReport.words)]"}
  when: signal is present
  conclude: {shortSignal: signal, reportedUsage: 'totalAfter(clusterReport.words, " was using ")'}
  examples:
  - about: the containers add up
    given:
      clusterReport:
        message: 'The node was low on resource: memory. Container a was using 1Ki, request is 0. Container b was using 2Ki, request is 0.'
    concludes: {shortSignal: memory.available, reportedUsage: 3072}
  - about: a limit of the Pod
    given: {clusterReport: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". '}}
    silent: true

- name: deleted evidence
  source: job.pastBackoffLimitOnFailure, job.deleteActivePods
  when: clusterReport.reason = "BackoffLimitExceeded" and clusterReport.restartPolicy = "OnFailure"
  conclude:
    failureHint: >-
      "With restartPolicy: OnFailure, the Job deleted its Pod when it gave up, and with it the cause, such as an OOM kill.
      Run it with restartPolicy: Never, which keeps failed Pods."
  examples:
  - about: the Pod is gone
    given: {clusterReport: {reason: BackoffLimitExceeded, about: {spec: {template: {spec: {restartPolicy: OnFailure}}}}}}
    concludes:
      failureHint: >-
        With restartPolicy: OnFailure, the Job deleted its Pod when it gave up, and with it the cause, such as an OOM kill. Run it with
        restartPolicy: Never, which keeps failed Pods.
  - about: the Pods stay
    given: {clusterReport: {reason: BackoffLimitExceeded, about: {spec: {template: {spec: {restartPolicy: Never}}}}}}
    silent: true

- name: suspect
  about: This names no cause. It only keeps podlaw from saying that a report has nothing to do with resources.
  source: the messages of runc, the kubelet and the scheduler
  let:
    words: lowercased(clusterReport.words)
    namesTaints: matches(words, ".*nodes are available.*taint.*")
    namesShortage: matches(words, ".*(no space|persistentvolumeclaim|devices unavailable).*")
    namesResource: matches(words, ".*(quota|memory|cpu|storage|resource).*")
    isAboutImage: matches(words, ".*pull(ing)? image.*")  # the name of an image can contain any of those words
    suspect: >-
      if namesTaints then "taints"
      else if namesShortage or (namesResource and not isAboutImage) then "amounts"
      else absent
  when: suspect is present
  conclude: {suspectedCause: suspect}
  examples:
  - given: {clusterReport: {message: '0/1 nodes are available: 1 node(s) had untolerated taint(s).'}}
    concludes: {suspectedCause: taints}
  - given: {clusterReport: {message: 'Back-off pulling image "sig-storage/csi-resizer"'}}
    silent: true

internal: true
tables:
  topics:
    about: The topic of each reason.
    by: [reason]
    gives: text
    rows:
      FailedCreate: creation
      ReplicaFailure: creation
      ReplicaSetCreateError: creation
      OOMKilled: oom
      Evicted: eviction
      Preempting: eviction
  signalOf:
    about: The signal of the main file system or the node for each resource.
    by: [resource]
    gives: text
    rows: {memory: memory.available, ephemeral-storage: nodefs.available, inodes: nodefs.inodesFree, pids: pid.available}

define:
  lowOn:
    about: What the message of an eviction says that the node was low on. Empty for other messages.
    given: {words: text}
    is: >-
      upTo(after(words, "The node was low on resource: "), ".")
  figureIn:
    about: The amount after a mark in a message, such as " was using ". A comma or full stop may follow it.
    given: {words: text, mark: text}
    let:
      nextWord: upTo(after(words, mark), " ")
    is: quantity(withoutEnd(withoutEnd(nextWord, ","), "."))
  totalAfter:
    about: The amount after a mark in the sentence about the whole Pod, or else the sum over the sentences about containers.
    given: {words: text, mark: text}
    let:
      ofPod: figureIn(upTo(words, "Container "), mark)
      ofContainers: sum of orZero(figureIn(part, mark)) for part in split(words, "Container ")
    is: value(ofPod otherwise ofContainers)
  isStartFailure:
    about: Whether a reason says that the runtime could not start a sandbox or container.
    given: {reason: text}
    is: reason in ["FailedCreatePodSandBox", "StartError", "ContainerCannotRun"]
  runtimeRanOut:
    about: Whether runc says that the kernel killed its first process.
    given: {words: text}
    is: contains(words, "container init was OOM-killed")
