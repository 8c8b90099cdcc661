examples of:
  HorizontalPodAutoscaler:
  - given: {template: {}, autoscaler: {maxReplicas: 4}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 1, duringUpdates: 2, atFullScale: 4, peak: 5, raiseTo: 5}
  - about: the maximum wins against the replicas
    given: {template: {copies: 9}, autoscaler: {maxReplicas: 4}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 4, duringUpdates: 5, atFullScale: 4, peak: 5, raiseTo: 5}
  - about: both bounds default to 1
    given: {template: {}, autoscaler: {}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 1, duringUpdates: 2, atFullScale: 1, peak: 2, raiseTo: 2}
  - about: 0 replicas turn it off
    given: {hard: {cpu: 0}, template: {copies: 0}, autoscaler: {maxReplicas: 4}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, hard: 0, atRest: 0, duringUpdates: 0, atFullScale: 0, peak: 0}

  own maximum:
  - given: {object: {kind: ScaledJob, byKind: {ScaledJob: {spec: {maxReplicaCount: 3}}}}, template: {}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 1, duringUpdates: 1, atFullScale: 3, peak: 3, raiseTo: 3}
  - given:
      object: {kind: ScaledJob, byKind: {ScaledJob: {spec: {maxReplicaCount: 1, jobTargetRef: {completions: 5}}}}}
      template: {copies: 2}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1, raiseTo: 1}
  - given:
      object: {kind: ScaledJob, byKind: {ScaledJob: {spec: {maxReplicaCount: 3, jobTargetRef: {parallelism: 2}}}}}
      template: {copies: 2}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 2, duringUpdates: 2, atFullScale: 6, peak: 6, raiseTo: 6}
  - given:
      object: {apiVersion: serving.knative.dev/v1, kind: Service}
      template: {quotaUsage: {}}
      podMetadata: {annotations: {autoscaling.knative.dev/max-scale: "5"}}
    concludes:
      quotaNeeds:
      - {quota: "", resource: pods, atRest: 1, duringUpdates: 1, atFullScale: 5, peak: 5, raiseTo: 5}

  numbered claim:
  - about: the ordinals start at 5
    given:
      object: {kind: StatefulSet}
      template: {copies: 2, object: {kind: PersistentVolumeClaim, metadata: {name: data-web-5}}, quotaUsage: {}}
      second: {kind: PersistentVolumeClaim, metadata: {name: data-web-4}}
      third: {kind: PersistentVolumeClaim, metadata: {name: data-web-5}}
    concludes:
      quotaNeeds:
      - {quota: "", resource: persistentvolumeclaims, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1, raiseTo: 1}
  - about: the claim of an ephemeral volume has no number, and is created beside one with a similar name
    given:
      object: {kind: StatefulSet}
      template: {copies: 1, object: {kind: PersistentVolumeClaim, metadata: {name: web-0-scratch}}, quotaUsage: {}}
      second: {kind: PersistentVolumeClaim, metadata: {name: web-0-0}}
    concludes:
      quotaNeeds:
      - {quota: "", resource: persistentvolumeclaims, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1, raiseTo: 1}

  demand:
  - about: a workload stands for what it owns
    given:
      template: {}
      second:
        kind: ReplicaSet
        metadata: {ownerReferences: [{kind: Deployment, name: web}]}
        templates: [{copies: 1, quotaUsage: {q/cpu: 1}}]
      third: {kind: Pod, metadata: {ownerReferences: [{kind: ReplicaSet, name: web-5d8f}]}, templates: [{object: {kind: Pod}}]}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 1, duringUpdates: 2, atFullScale: 1, peak: 2, raiseTo: 2}
  - about: an owner that is not in the input stands for nothing
    given: {object: {kind: Job, metadata: {name: web, ownerReferences: [{kind: CronJob, name: gone}]}}, template: {}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1, raiseTo: 1}
  - about: existing Pods are part of the usage
    given: {hard: {cpu: 9}, used: {cpu: 5}, object: {metadata: {name: web, uid: a}}, template: {copies: 3}, status: {replicas: 2}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, hard: 9, atRest: 6, duringUpdates: 7, atFullScale: 6, peak: 7}
  - about: a new workload adds to the usage
    given: {hard: {cpu: 9}, used: {cpu: 1}, object: {kind: StatefulSet}, template: {}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, hard: 9, atRest: 2, duringUpdates: 2, atFullScale: 2, peak: 2}
  - about: the status does not show the existing Pods yet
    given: {hard: {cpu: 9}, used: {cpu: 0}, object: {metadata: {name: web, uid: a}}, template: {copies: 3}, status: {replicas: 2}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, hard: 9, atRest: 3, duringUpdates: 4, atFullScale: 3, peak: 4}
  - about: a stored custom resource is taken to have all its Pods
    given:
      hard: {cpu: 9}
      used: {cpu: 5}
      object: {apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: web, uid: a}}
      template: {}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, hard: 9, atRest: 5, duringUpdates: 5, atFullScale: 5, peak: 5}
  - about: a DaemonSet has a Pod on each node
    given: {object: {kind: DaemonSet}, template: {}, nodeCount: 3}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 3, duringUpdates: 3, atFullScale: 3, peak: 3, raiseTo: 3}
  - about: only the nodes that it selects count
    given: {object: {kind: DaemonSet, podlaw: {nodes: 2}}, template: {}, nodeCount: 3}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 2, duringUpdates: 2, atFullScale: 2, peak: 2, raiseTo: 2}
  - given: {object: {kind: DaemonSet, metadata: {name: web, uid: a}}, template: {}, status: {desiredNumberScheduled: 2}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 2, duringUpdates: 2, atFullScale: 2, peak: 2, raiseTo: 2}
  - about: percentages of extra Pods are rounded up
    given: {template: {copies: 101}, rollingUpdate: {maxSurge: 1%}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 101, duringUpdates: 103, atFullScale: 101, peak: 103, raiseTo: 103}
  - about: a stored CronJob holds its running Jobs
    given:
      hard: {count/jobs.batch: 9}
      used: {count/jobs.batch: 8, cpu: 5}
      object: {kind: CronJob, metadata: {name: web, uid: a}, byKind: {CronJob: {status: {active: [{}, {}]}}}}
      template: {}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/jobs.batch, hard: 9, atRest: 7, duringUpdates: 7, atFullScale: 7, peak: 7}
      - {quota: q, resource: cpu, atRest: 4, duringUpdates: 4, atFullScale: 4, peak: 4, raiseTo: 4}
  - about: Jobs that expire before the next run are not kept
    given:
      hard: {count/jobs.batch: 9}
      object: {kind: CronJob}
      template: {quotaUsage: {}}
      spec: {schedule: "0 3 * * *", jobTemplate: {spec: {ttlSecondsAfterFinished: 86399}}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/jobs.batch, hard: 9, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1}
  - about: this Job is still there when the next one starts
    given:
      hard: {count/jobs.batch: 9}
      object: {kind: CronJob}
      template: {quotaUsage: {}}
      spec: {schedule: "@daily", jobTemplate: {spec: {ttlSecondsAfterFinished: 86400}}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/jobs.batch, hard: 9, atRest: 1, duringUpdates: 2, atFullScale: 1, peak: 2}
  - given:
      hard: {count/jobs.batch: 9}
      object: {kind: CronJob}
      template: {quotaUsage: {}}
      spec: {schedule: "5 * * * *", jobTemplate: {spec: {ttlSecondsAfterFinished: 3600}}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/jobs.batch, hard: 9, atRest: 1, duringUpdates: 2, atFullScale: 1, peak: 2}
  - given:
      hard: {count/jobs.batch: 9}
      object: {kind: CronJob}
      template: {quotaUsage: {}}
      spec: {schedule: "*/5 * * * *", jobTemplate: {spec: {ttlSecondsAfterFinished: 299}}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/jobs.batch, hard: 9, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1}
  - about: 12 finished Jobs and a running one
    given:
      hard: {count/jobs.batch: 20}
      object: {kind: CronJob}
      template: {quotaUsage: {}}
      spec: {successfulJobsHistoryLimit: 9, failedJobsHistoryLimit: 3}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/jobs.batch, hard: 20, atRest: 1, duringUpdates: 13, atFullScale: 1, peak: 13}
  - about: without a schedule, the history limits decide
    given:
      hard: {count/jobs.batch: 9}
      object: {kind: CronJob}
      template: {quotaUsage: {}}
      spec: {jobTemplate: {spec: {ttlSecondsAfterFinished: 3600}}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/jobs.batch, hard: 9, atRest: 1, duringUpdates: 5, atFullScale: 1, peak: 5}
  - about: a Deployment that starts paused gets no Pods
    given: {hard: {cpu: 1}, template: {copies: 4}, spec: {paused: true}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, hard: 1, atRest: 0, duringUpdates: 0, atFullScale: 0, peak: 0}
  - about: a stored one still scales
    given: {object: {metadata: {name: web, uid: a}}, template: {}, spec: {paused: true, strategy: {type: Recreate}}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1, raiseTo: 1}
  - about: another controller runs the Pods elsewhere
    given: {hard: {cpu: 1}, object: {kind: Job}, template: {copies: 4}, spec: {managedBy: kueue.x-k8s.io/multikueue}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, hard: 1, atRest: 0, duringUpdates: 0, atFullScale: 0, peak: 0}
  - given: {object: {kind: Job}, template: {}, spec: {managedBy: kubernetes.io/job-controller}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1, raiseTo: 1}
  - about: the Jobs of a JobSet add up, unless one waits until another is complete
    given:
      object:
        kind: JobSet
        byKind:
          JobSet:
            spec:
              replicatedJobs:
              - {name: a}
              - {name: b, dependsOn: [{name: a, status: Ready}]}
              - {name: c, dependsOn: [{name: b, status: Ready}]}
        templates: [{copies: 4, quotaUsage: {q/cpu: 1}}, {copies: 2, quotaUsage: {q/cpu: 1}}, {copies: 8, quotaUsage: {q/cpu: 1}}]
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 14, duringUpdates: 14, atFullScale: 14, peak: 14, raiseTo: 14}
  - about: these run one after the other, so the largest counts
    given:
      object:
        kind: JobSet
        byKind:
          JobSet:
            spec:
              replicatedJobs:
              - {name: a}
              - {name: b, dependsOn: [{name: a, status: Complete}]}
              - {name: c, dependsOn: [{name: b, status: Complete}]}
        templates: [{copies: 4, quotaUsage: {q/cpu: 1}}, {copies: 2, quotaUsage: {q/cpu: 1}}, {copies: 8, quotaUsage: {q/cpu: 1}}]
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 8, duringUpdates: 8, atFullScale: 8, peak: 8, raiseTo: 8}
  - about: what is suspended needs nothing
    given: {hard: {count/jobs.batch: 9}, object: {kind: CronJob}, template: {copies: 0}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/jobs.batch, hard: 9, atRest: 0, duringUpdates: 0, atFullScale: 0, peak: 0}
  - given: {hard: {count/pods: 9}, object: {kind: Job}, template: {copies: 0, quotaUsage: {q/count/pods: 1}}, spec: {completions: 5}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/pods, hard: 9, atRest: 0, duringUpdates: 0, atFullScale: 0, peak: 0}
  - about: finished Pods still count
    given: {hard: {count/pods: 9}, object: {kind: Job}, template: {copies: 2, quotaUsage: {q/count/pods: 1}}, spec: {completions: 5}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/pods, hard: 9, atRest: 2, duringUpdates: 5, atFullScale: 2, peak: 5}
  - about: the ReplicaSets that are in use are taken to be its history
    given: {hard: {count/replicasets.apps: 12}, used: {count/replicasets.apps: 4}, object: {metadata: {name: web, uid: a}}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: count/replicasets.apps, hard: 12, atRest: 4, duringUpdates: 12, atFullScale: 4, peak: 12}
  - about: a setting that is no number adds nothing
    given: {template: {copies: 2}, rollingUpdate: {maxSurge: many}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 2, duringUpdates: 2, atFullScale: 2, peak: 2, raiseTo: 2}
  - given:
      template: {}
      autoscaler: {maxReplicas: 2}
      rollingUpdate: {maxSurge: many}
      third: {kind: Deployment, templates: [{copies: 1, quotaUsage: {q/cpu: 1}}]}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 2, duringUpdates: 3, atFullScale: 3, peak: 4, raiseTo: 4}
