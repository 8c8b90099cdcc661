examples of:
  Jobs:
  - about: the Pods of a finished Job count, too
    given:
      hard: {count/pods: 3}
      object: {kind: CronJob}
      template: {quotaUsage: {q/count/pods: 1}}
      spec: {schedule: "*/5 * * * *", concurrencyPolicy: Forbid, jobTemplate: {spec: {completions: 2, ttlSecondsAfterFinished: 300}}}
    warns:
    - >-
      it keeps up to 1 finished Job, so later runs will not start: they need 4 count/pods, but ResourceQuota q allows 3. Raise
      count/pods of quota q to 4, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - about: the Job is gone a second before the next run
    given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "@hourly", jobTemplate: {spec: {ttlSecondsAfterFinished: 3599}}}
    silent: true
  - about: the closest two runs decide; each digit of a minute counts
    given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "0,11 * * * *", jobTemplate: {spec: {ttlSecondsAfterFinished: 660}}}
    warns:
    - >-
      it keeps up to 1 finished Job, so later runs will not start: they need 2 count/jobs.batch, but ResourceQuota q allows 1.
      Raise count/jobs.batch of quota q to 2, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "22,33 * * * *", jobTemplate: {spec: {ttlSecondsAfterFinished: 660}}}
    warns:
    - >-
      it keeps up to 1 finished Job, so later runs will not start: they need 2 count/jobs.batch, but ResourceQuota q allows 1.
      Raise count/jobs.batch of quota q to 2, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "44,55 * * * *", jobTemplate: {spec: {ttlSecondsAfterFinished: 660}}}
    warns:
    - >-
      it keeps up to 1 finished Job, so later runs will not start: they need 2 count/jobs.batch, but ResourceQuota q allows 1.
      Raise count/jobs.batch of quota q to 2, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "6,7 * * * *", jobTemplate: {spec: {ttlSecondsAfterFinished: 60}}}
    warns:
    - >-
      it keeps up to 1 finished Job, so later runs will not start: they need 2 count/jobs.batch, but ResourceQuota q allows 1.
      Raise count/jobs.batch of quota q to 2, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "8,9 * * * *", jobTemplate: {spec: {ttlSecondsAfterFinished: 60}}}
    warns:
    - >-
      it keeps up to 1 finished Job, so later runs will not start: they need 2 count/jobs.batch, but ResourceQuota q allows 1.
      Raise count/jobs.batch of quota q to 2, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - about: an unknown schedule may run every minute
    given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "$SCHEDULE", jobTemplate: {spec: {ttlSecondsAfterFinished: 60}}}
    warns:
    - >-
      it keeps up to 1 finished Job, so later runs will not start: they need 2 count/jobs.batch, but ResourceQuota q allows 1.
      Raise count/jobs.batch of quota q to 2, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "$SCHEDULE", jobTemplate: {spec: {ttlSecondsAfterFinished: 59}}}
    silent: true
  - about: runs are at least a second apart
    given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "@every 500ms", jobTemplate: {spec: {ttlSecondsAfterFinished: 1}}}
    warns:
    - >-
      it keeps up to 1 finished Job, so later runs will not start: they need 2 count/jobs.batch, but ResourceQuota q allows 1.
      Raise count/jobs.batch of quota q to 2, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - about: a fraction of a second is dropped
    given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "@every 1999999999ns", jobTemplate: {spec: {ttlSecondsAfterFinished: 1}}}
    warns:
    - >-
      it keeps up to 1 finished Job, so later runs will not start: they need 2 count/jobs.batch, but ResourceQuota q allows 1.
      Raise count/jobs.batch of quota q to 2, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - about: steps begin at 0, so the runs at minutes 59 and 0 are a minute apart
    given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "*/59 * * * *", jobTemplate: {spec: {ttlSecondsAfterFinished: 60}}}
    warns:
    - >-
      it keeps up to 1 finished Job, so later runs will not start: they need 2 count/jobs.batch, but ResourceQuota q allows 1.
      Raise count/jobs.batch of quota q to 2, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - about: the Job is gone a second before the next day's run
    given:
      hard: {count/jobs.batch: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "@daily", jobTemplate: {spec: {ttlSecondsAfterFinished: 86399}}}
    silent: true

  revisions:
  - about: an update needs a second ReplicaSet even without a history
    given: {hard: {count/replicasets.apps: 1}, spec: {revisionHistoryLimit: 0}}
    warns:
    - >-
      it keeps 0 old revisions, and a later update will be stuck: it needs 2 count/replicasets.apps, but ResourceQuota q allows 1.
      Raise count/replicasets.apps of quota q to 2
  - about: the usage includes the history of a stored workload
    given: {hard: {count/replicasets.apps: 12}, used: {count/replicasets.apps: 11}, object: {metadata: {name: web, uid: a}}}
    silent: true
