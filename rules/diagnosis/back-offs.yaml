# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: back-offs
version: 0.1.0
about: >-
  How to make a controller try again after its Pods were rejected. It waits twice as long after each rejection, most controllers for up to
  1000 seconds, and does not notice that a quota has room again. Any change of its object, such as an annotation, makes it try once more.
  A Deployment passes its annotations on to its new ReplicaSet.

rules:
- name: way to retry
  about: >-
    A restart creates a ReplicaSet whose waits begin anew, so it also works while an old Pod is still stopping. But it replaces all
    Pods, which costs nothing only if all of them are old.
  source: workqueue.DefaultTypedControllerRateLimiter, replicaset.updateRS, deployment/util.SetNewReplicaSetAnnotations
  let:
    canRestart: backingOff.kind = "Deployment" and not backingOff.isPaused
    hasOnlyOldPods: backingOff.podCount > 0 and backingOff.updatedCount = 0
  conclude:
    retryBy: if canRestart and hasOnlyOldPods then "restart" else "annotation"
  examples:
  - about: an update without a new Pod
    given: {backingOff: {kind: Deployment, status: {replicas: 1}}}
    concludes: {retryBy: restart}
  - about: a Pod has the present template
    given: {backingOff: {kind: Deployment, status: {replicas: 2, updatedReplicas: 1}}}
    concludes: {retryBy: annotation}
  - about: there is no old Pod
    given: {backingOff: {kind: Deployment}}
    concludes: {retryBy: annotation}
  - about: kubectl does not restart a paused Deployment
    given: {backingOff: {kind: Deployment, spec: {paused: true}, status: {replicas: 1}}}
    concludes: {retryBy: annotation}
  - about: a StatefulSet keeps its back-off after a restart
    given: {backingOff: {kind: StatefulSet, status: {replicas: 1}}}
    concludes: {retryBy: annotation}
