# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: failure-states
version: 0.2.0
about: The states of workloads, Pods and claims that are failures.

rules:
- name: failure
  source: the conditions and phases in k8s.io/api, packages apps/v1, batch/v1 and core/v1
  let:
    topic: >-
      if reportedState.type = "PodResizeInProgress" and reportedState.reason = "Error" then "progress"
      else if reportedState.type = "waiting" and reportedState.status not in ["", "ContainerCreating", "PodInitializing"] then "other"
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
  - {about: the kubelet has stopped reporting, given: {reportedState: {type: nodeReady, status: Unknown}}, concludes: {failureTopic: progress}}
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

internal: true
tables:
  failures:
    about: The topic of each failure.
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
