# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: update-obstacles
version: 0.1.1
about: Why the rolling update of a Deployment or StatefulSet does not get past a failing Pod, and what lets it go on.

rules:
- name: earlier revision
  about: Only a StatefulSet with rolling updates has a partition. If it is above 0, the Pod may be meant to keep its template.
  source: statefulset.processReplica
  let:
    partition: unfinishedUpdate.partition
    revision: unfinishedUpdate.podLabels["controller-revision-hash"]
  when: partition is present and partition = 0 and revision is present and revision != unfinishedUpdate.revision
  conclude:
    updateAdvice: >-
      message "Pod {unfinishedUpdate.podName} has an earlier template, and the StatefulSet may wait forever for it to become ready.
      If the current template is right, delete the Pod."
  examples:
  - given:
      unfinishedUpdate:
        workload: {spec: {updateStrategy: {rollingUpdate: {partition: 0}}}, status: {updateRevision: new}}
        pod: {metadata: {name: db-0, labels: {controller-revision-hash: old}}}
    concludes:
      updateAdvice: >-
        Pod db-0 has an earlier template, and the StatefulSet may wait forever for it to become ready.
        If the current template is right, delete the Pod.
  - about: the Pod has the current template
    given:
      unfinishedUpdate:
        workload: {spec: {updateStrategy: {rollingUpdate: {partition: 0}}}, status: {updateRevision: new}}
        pod: {metadata: {name: db-0, labels: {controller-revision-hash: new}}}
    silent: true
  - about: the partition keeps the Pod as it is
    given:
      unfinishedUpdate:
        workload: {spec: {updateStrategy: {rollingUpdate: {partition: 1}}}, status: {updateRevision: new}}
        pod: {metadata: {name: db-0, labels: {controller-revision-hash: old}}}
    silent: true
  - given:
      unfinishedUpdate:
        workload: {spec: {updateStrategy: {type: OnDelete}}, status: {updateRevision: new}}
        pod: {metadata: {name: db-0, labels: {controller-revision-hash: old}}}
    silent: true

- name: room of old pods
  source: deployment.reconcileOldReplicaSets
  when: unfinishedUpdate.strategy = "RollingUpdate" and unfinishedUpdate.topic = "scheduling"
  conclude:
    updateAdvice: >-
      "Old Pods keep what they request until new ones are ready.
      If they hold what is short, a higher maxUnavailable frees it, but leaves fewer Pods to serve."
  examples:
  - given: {unfinishedUpdate: {workload: {spec: {strategy: {type: RollingUpdate}}}, topic: scheduling}}
    concludes:
      updateAdvice: >-
        Old Pods keep what they request until new ones are ready.
        If they hold what is short, a higher maxUnavailable frees it, but leaves fewer Pods to serve.
  - given: {unfinishedUpdate: {workload: {spec: {strategy: {type: Recreate}}}, topic: scheduling}}
    silent: true
  - given: {unfinishedUpdate: {workload: {spec: {strategy: {type: RollingUpdate}}}, topic: oom}}
    silent: true
