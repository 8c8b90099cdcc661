# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: topmost-owner
version: 0.2.0
about: >-
  The topmost workload of a Pod, so that a CronJob, its Jobs and their Pods have one owner. House rules get it through `seen as`
  in facts.yaml.

internal: true
tables:
  creatorsOfKind:
    about: The kinds of workloads that run their Pods through workloads of another kind, the usual one first.
    by: [kind]
    gives: list of text
    rows: {Job: [CronJob, JobSet, ScaledJob], ReplicaSet: [Deployment, Rollout]}
    otherwise: []
define:
  kindOfOwner:
    about: The kind of the topmost workload.
    given: {workload: optional Owner, written: optional text}
    is: parentOf(workload).kind otherwise written
  nameOfOwner:
    about: The name of the topmost workload.
    given: {workload: optional Owner, written: optional text}
    is: parentOf(workload).name otherwise written
  parentOf:
    about: The reference to the workload that has created a Job or ReplicaSet. Absent for any other workload.
    given: {workload: optional Owner}
    is: >-
      if workload is absent then absent
      else first parent in workload.parents where parent.isController and parent.kind in creatorsOfKind[workload.ownKind]
