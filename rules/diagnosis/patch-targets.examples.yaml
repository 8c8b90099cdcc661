examples of:
  managed:
  - about: Flux installs a chart
    given: {patched.workload.metadata: {annotations: {meta.helm.sh/release-name: x}, labels: {helm.toolkit.fluxcd.io/name: shop}}}
    concludes:
      manager: Make the change in the values of Flux' HelmRelease shop. A patch would be undone, or make the next upgrade fail.
  - about: Flux applies a kustomization
    given: {patched.workload.metadata: {labels: {kustomize.toolkit.fluxcd.io/name: apps}}}
    concludes:
      manager: Make the change in the source of Flux' Kustomization apps. A patch would be undone, or make the next upgrade fail.
  - about: Argo CD tracks by annotation
    given: {patched.workload.metadata: {annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/web'}}}
    concludes:
      manager: Make the change in the source of the Argo CD Application shop. A patch would be undone, or make the next upgrade fail.
  - about: Argo CD tracks by label
    given: {patched.workload.metadata: {labels: {argocd.argoproj.io/instance: shop}}}
    concludes:
      manager: Make the change in the source of the Argo CD Application shop. A patch would be undone, or make the next upgrade fail.

  no rollout:
  - about: OnDelete
    given: {patched.workload: {spec: {updateStrategy: {type: OnDelete}}}}
    concludes:
      patchEffect: 'The patch changes no running Pod: delete each, so that it is created again.'
  - about: a ReplicaSet
    given: {patched.workload: {kind: ReplicaSet}}
    concludes:
      patchEffect: 'The patch changes no running Pod: delete each, so that it is created again.'
  - about: a ReplicationController
    given: {patched.workload: {kind: ReplicationController}}
    concludes:
      patchEffect: 'The patch changes no running Pod: delete each, so that it is created again.'
  - about: a partition
    given: {patched.workload: {spec: {updateStrategy: {rollingUpdate: {partition: 1}}}}}
    concludes:
      patchEffect: The patch changes no Pod below the partition, 1.
  - about: a StatefulSet waits for its crashing Pod
    given:
      patched: {workload: {kind: StatefulSet, spec: {updateStrategy: {rollingUpdate: {partition: 0}}}}, pod: {status: {phase: Running}}}
    concludes:
      patchEffect: 'A StatefulSet may not replace a Pod that is not ready: if it stays, delete it after the patch.'
  - about: and for one whose init container crashes
    given: {patched: {workload: {kind: StatefulSet}, pod: {status: {phase: Pending}}}}
    concludes:
      patchEffect: 'A StatefulSet may not replace a Pod that is not ready: if it stays, delete it after the patch.'
  - about: a Job
    given: {patched.workload: {kind: Job}}
    concludes:
      patchEffect: 'The template of a Job cannot be changed: create the Job again with it.'
  - about: a JobSet
    given: {patched.workload: {kind: JobSet}}
    concludes:
      patchEffect: 'The template of a JobSet cannot be changed: create the JobSet again with it.'
  - about: a CronJob
    given: {patched.workload: {kind: CronJob}}
    concludes:
      patchEffect: The patch applies from the next run.
  - {about: a Deployment rolls out, given: {patched: {workload: {kind: Deployment}, pod: {status: {phase: Running}}}}, silent: true}
  - about: from Kubernetes 1.38, a StatefulSet can replace all its Pods at once, ready or not
    given: {patched.workload: {kind: StatefulSet, spec: {updateStrategy: {type: Recreate}}}}
    concludes: {patchEffect: The patch stops all Pods before new ones start.}
