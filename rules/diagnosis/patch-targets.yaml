# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: patch-targets
version: 0.2.0
about: Whether a patch of a workload lasts, and whether it reaches the running Pods.

rules:
- name: managed
  about: Flux and Argo CD come first, because they also install Helm charts.
  source: the marks of Flux' helm-controller and kustomize-controller, Argo CD's resource tracking, Helm's setMetadataVisitor
  let:
    helmRelease: patched.labels["helm.toolkit.fluxcd.io/name"]
    kustomization: patched.labels["kustomize.toolkit.fluxcd.io/name"]
    application: patched.annotations["argocd.argoproj.io/tracking-id"] otherwise patched.labels["argocd.argoproj.io/instance"]
    release: patched.annotations["meta.helm.sh/release-name"]
    place: >-
      if helmRelease is present then message "the values of Flux' HelmRelease {helmRelease}"
      else if kustomization is present then message "the source of Flux' Kustomization {kustomization}"
      else if application is present then "the source of the Argo CD Application " + upTo(application, ":")
      else if release is present then message "the values of the Helm release {release}"
      else absent
  when: place is present
  conclude:
    manager: message "Make the change in {place}. A patch would be undone, or make the next upgrade fail."
  examples:
  - about: Helm
    given: {patched.workload.metadata: {annotations: {meta.helm.sh/release-name: shop}}}
    concludes:
      manager: Make the change in the values of the Helm release shop. A patch would be undone, or make the next upgrade fail.
  - {about: anyone may set this label, given: {patched.workload.metadata: {labels: {app.kubernetes.io/instance: shop}}}, silent: true}

- name: no rollout
  source: deployment.syncDeployment, statefulset.updateStatefulSet, daemon.updateDaemonSet, replicaset.manageReplicas
  let:
    neverReplacesPods: patched.strategy = "OnDelete" or patched.kind in ["ReplicaSet", "ReplicationController"]
    partition: patched.partition
    mayWaitForPod: patched.kind = "StatefulSet" and patched.phase in ["Pending", "Running"]
    isJob: patched.kind in ["Job", "JobSet"]
    effect: >-
      if patched.isPaused then "The Deployment is paused: the patch changes no Pod until `kubectl rollout resume`."
      else if neverReplacesPods then "The patch changes no running Pod: delete each, so that it is created again."
      else if partition is present and partition != 0 then message "The patch changes no Pod below the partition, {partition}."
      else if patched.strategy = "Recreate" then "The patch stops all Pods before new ones start."
      else if mayWaitForPod then "A StatefulSet may not replace a Pod that is not ready: if it stays, delete it after the patch."
      else if isJob then message "The template of a {patched.kind} cannot be changed: create the {patched.kind} again with it."
      else if patched.kind = "CronJob" then "The patch applies from the next run."
      else absent
  when: effect is present
  conclude: {patchEffect: effect}
  examples:
  - about: a paused Deployment
    given: {patched.workload: {spec: {paused: true}}}
    concludes:
      patchEffect: 'The Deployment is paused: the patch changes no Pod until `kubectl rollout resume`.'
  - {about: it replaces an evicted one, given: {patched: {workload: {kind: StatefulSet}, pod: {status: {phase: Failed}}}}, silent: true}

- name: immutable field
  about: >-
    To change an immutable field, the workload has to be created again. A new selector gets no such advice, because the new workload would
    not adopt the old Pods.
  source: validation.ValidateStatefulSetUpdate, validatePodTemplateUpdate
  first:
  - when: patched.field = "spec.volumeClaimTemplates"
    conclude:
      recreation: '"first delete the StatefulSet with `kubectl delete --cascade=orphan`, which keeps its Pods and claims"'
  - when: patched.field in ["spec.template", "spec.replicatedJobs"]
    conclude:
      recreation: message "first delete the {patched.kind}, which then starts anew"
  examples:
  - given: {patched: {field: spec.volumeClaimTemplates, workload: {kind: StatefulSet}}}
    concludes:
      recreation: first delete the StatefulSet with `kubectl delete --cascade=orphan`, which keeps its Pods and claims
  - given: {patched: {field: spec.template, workload: {kind: Job}}}
    concludes: {recreation: 'first delete the Job, which then starts anew'}
  - given: {patched: {field: spec.replicatedJobs, workload: {kind: JobSet}}}
    concludes: {recreation: 'first delete the JobSet, which then starts anew'}
  - {given: {patched: {field: spec.selector, workload: {kind: StatefulSet}}}, silent: true}
