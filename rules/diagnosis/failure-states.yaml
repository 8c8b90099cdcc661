# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: failure-states
version: 0.3.0
about: >-
  Which conditions and states of workloads, Pods, claims and nodes are failures. Each failure gets a topic, which `podlaw why` uses unless
  the reason of the failure names a more exact one.

rules:
- name: failure
  source: the conditions and phases in k8s.io/api, packages apps/v1, batch/v1 and core/v1
  let:
    isFailedResize: reportedState.type = "PodResizeInProgress" and reportedState.reason = "Error"
    isStuckContainer: reportedState.type = "waiting" and reportedState.status not in ["", "ContainerCreating", "PodInitializing"]
    topic: >-
      if isFailedResize then "progress"
      else if isStuckContainer then "other"
      else failures[reportedState.type, reportedState.status]
  when: topic is present
  conclude: {failureTopic: topic}
  examples:
  - given: {reportedState: {type: ReplicaFailure, status: "True"}}
    concludes: {failureTopic: progress}
  - given: {reportedState: {type: Progressing, status: "False"}}
    concludes: {failureTopic: progress}
  - given: {reportedState: {type: Failed, status: "True"}}
    concludes: {failureTopic: progress}
  - given: {reportedState: {type: FailureTarget, status: "True"}}
    concludes: {failureTopic: progress}
  - given: {reportedState: {type: PodScheduled, status: "False"}}
    concludes: {failureTopic: other}
  - given: {reportedState: {type: PodResizePending, status: "True"}}
    concludes: {failureTopic: resize}
  - given: {reportedState: {type: ControllerResizeError, status: "True"}}
    concludes: {failureTopic: progress}
  - given: {reportedState: {type: NodeResizeError, status: "True"}}
    concludes: {failureTopic: progress}
  - {about: the kubelet reports a problem, given: {reportedState: {type: nodeReady, status: "False"}}, concludes: {failureTopic: progress}}
  - about: the kubelet has stopped reporting
    given: {reportedState: {type: nodeReady, status: Unknown}}
    concludes: {failureTopic: progress}
  - given: {reportedState: {type: phase, status: "Failed"}}
    concludes: {failureTopic: other}
  - given: {reportedState: {type: resize, status: "Deferred"}}
    concludes: {failureTopic: resize}
  - given: {reportedState: {type: resize, status: "Infeasible"}}
    concludes: {failureTopic: resize}
  - given: {reportedState: {type: PodResizeInProgress, status: "True"}}
    silent: true
  - given: {reportedState: {type: waiting, status: "ErrImagePull"}}
    concludes: {failureTopic: other}
  - given: {reportedState: {type: waiting, status: ""}}
    silent: true
  - given: {reportedState: {type: waiting, status: "ContainerCreating"}}
    silent: true
  - given: {reportedState: {type: waiting, status: "PodInitializing"}}
    silent: true
  - given: {reportedState: {type: PodResizeInProgress, status: "True", reason: Error}}
    concludes: {failureTopic: progress}
  - given: {reportedState: {type: Progressing, status: "True", reason: Error}}
    silent: true

- name: success
  about: Custom resources choose their own conditions and phases, but most follow the conventions of Kubernetes.
  source: Kubernetes API conventions, Typical status properties
  let:
    isHealthy: reportedState.type in ["Ready", "Available", "Succeeded"] and reportedState.status = "True"
    hasSucceeded: reportedState.type = "phase" and reportedState.status = "Succeeded"
  when: isHealthy or hasSucceeded
  conclude: {isSuccess: 'true'}
  examples:
  - {given: {reportedState: {type: Ready, status: "True"}}, concludes: {isSuccess: true}}
  - {given: {reportedState: {type: Available, status: "True"}}, concludes: {isSuccess: true}}
  - {given: {reportedState: {type: Succeeded, status: "True"}}, concludes: {isSuccess: true}}
  - {given: {reportedState: {type: phase, status: Succeeded}}, concludes: {isSuccess: true}}
  - {given: {reportedState: {type: Ready, status: "False"}}, silent: true}
  - {given: {reportedState: {type: Degraded, status: "True"}}, silent: true}
  - {given: {reportedState: {type: phase, status: Running}}, silent: true}
  - {given: {reportedState: {type: resize, status: Succeeded}}, silent: true}

internal: true
tables:
  failures:
    about: The topic of each failure, by the type and status of a condition. The last three rows are other fields of a status.
    by: [type, status]
    gives: text
    rows:
      ReplicaFailure: {"True": progress}
      Progressing: {"False": progress}
      Failed: {"True": progress}
      FailureTarget: {"True": progress}
      PodScheduled: {"False": other}
      PodResizePending: {"True": resize}
      ControllerResizeError: {"True": progress}
      NodeResizeError: {"True": progress}
      nodeReady: {"False": progress, Unknown: progress}
      phase: {"Failed": other}
      resize: {Deferred: resize, Infeasible: resize}
