# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: report-meanings
version: 0.2.0
about: What the reasons and messages of a cluster are about.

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
  - given: {clusterReport: {reason: ReplicaFailure}}
    concludes: {reportTopic: creation}
  - given: {clusterReport: {reason: ReplicaSetCreateError}}
    concludes: {reportTopic: creation}
  - given: {clusterReport: {reason: OOMKilled}}
    concludes: {reportTopic: oom}
  - given: {clusterReport: {reason: Evicted}}
    concludes: {reportTopic: eviction}
  - given: {clusterReport: {reason: Preempting}}
    concludes: {reportTopic: eviction}
  - given: {clusterReport: {reason: OutOfcpu}}
    concludes: {reportTopic: scheduling}
  - given: {clusterReport: {reason: Unschedulable, message: '1 Insufficient cpu.'}}
    concludes: {reportTopic: scheduling}
  - given: {clusterReport: {reason: Unschedulable, message: '1 node(s) were unschedulable.'}}
    silent: true
  - given: {clusterReport: {reason: FailedMount, message: 'Insufficient permissions'}}
    silent: true

- name: suspect
  source: the messages of runc, the kubelet and the scheduler
  let:
    words: lowercased(clusterReport.words)
    suspect: >-
      if matches(words, ".*(oom.kill|memory limit|exit (code|status) 137|(read|write) init-p).*") then "memoryLimit"
      else if matches(words, ".*nodes are available.*taint.*") then "taints"
      else if matches(words, ".*(no space|persistentvolumeclaim|devices unavailable).*")
      or (matches(words, ".*(quota|memory|cpu|storage|resource).*") and not matches(words, ".*pull(ing)? image.*")) then "amounts"
      else absent
  when: suspect is present
  conclude: {suspectedCause: suspect}
  examples:
  - given: {clusterReport: {message: 'container init was OOM-killed'}}
    concludes: {suspectedCause: memoryLimit}
  - given: {clusterReport: {message: '0/1 nodes are available: 1 node(s) had untolerated taint(s).'}}
    concludes: {suspectedCause: taints}
  - given: {clusterReport: {message: 'requested number of devices unavailable for nvidia.com/gpu'}}
    concludes: {suspectedCause: amounts}
  - given: {clusterReport: {message: 'QUOTA_EXCEEDED'}}
    concludes: {suspectedCause: amounts}
  - given: {clusterReport: {message: 'Back-off pulling image "sig-storage/csi-resizer"'}}
    silent: true
  - given: {clusterReport: {message: 'exit code 1'}}
    silent: true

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
