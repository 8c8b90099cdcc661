examples of:
  overlapping runs:
  - about: a run may take a second longer than the 6 hours between two runs
    given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "0 */6 * * *", jobTemplate: {spec: {activeDeadlineSeconds: 21601}}}
    warns:
    - >-
      a run can start before the previous one ends, and two runs need 2 cpu, but ResourceQuota q allows 1. Raise cpu of quota q to 2, or
      set concurrencyPolicy: Forbid, which delays or skips such a run
  - about: the closest runs are at 8.50 and 9.05
    given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "5,50 8-9 * * *", jobTemplate: {spec: {activeDeadlineSeconds: 900}}}
    silent: true
  - given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "5,50 8-9 * * *", jobTemplate: {spec: {activeDeadlineSeconds: 901}}}
    warns:
    - >-
      a run can start before the previous one ends, and two runs need 2 cpu, but ResourceQuota q allows 1. Raise cpu of quota q to 2, or
      set concurrencyPolicy: Forbid, which delays or skips such a run
  - about: the closest runs are at 8.05 and 8.50
    given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "5,50 8,10 * * *", jobTemplate: {spec: {activeDeadlineSeconds: 2700}}}
    silent: true
  - given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "5,50 8,10 * * *", jobTemplate: {spec: {activeDeadlineSeconds: 2701}}}
    warns:
    - >-
      a run can start before the previous one ends, and two runs need 2 cpu, but ResourceQuota q allows 1. Raise cpu of quota q to 2, or
      set concurrencyPolicy: Forbid, which delays or skips such a run
  - about: the closest runs are at hours 23 and 1
    given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "0  1-23/11 * * *", jobTemplate: {spec: {activeDeadlineSeconds: 7200}}}
    silent: true
  - given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "0  1-23/11 * * *", jobTemplate: {spec: {activeDeadlineSeconds: 7201}}}
    warns:
    - >-
      a run can start before the previous one ends, and two runs need 2 cpu, but ResourceQuota q allows 1. Raise cpu of quota q to 2, or
      set concurrencyPolicy: Forbid, which delays or skips such a run
  - about: the runs are at minutes 20 and 45
    given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "20/25 * * * *", jobTemplate: {spec: {activeDeadlineSeconds: 1500}}}
    silent: true
  - given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "20/25 * * * *", jobTemplate: {spec: {activeDeadlineSeconds: 1501}}}
    warns:
    - >-
      a run can start before the previous one ends, and two runs need 2 cpu, but ResourceQuota q allows 1. Raise cpu of quota q to 2, or
      set concurrencyPolicy: Forbid, which delays or skips such a run
  - given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "@every 12h", jobTemplate: {spec: {activeDeadlineSeconds: 43200}}}
    silent: true
  - given:
      hard: {cpu: 3}
      object: {kind: CronJob}
      template: {copies: 2}
      spec: {schedule: "@hourly", jobTemplate: {spec: {activeDeadlineSeconds: 3601}}}
    warns:
    - >-
      a run can start before the previous one ends, and two runs need 4 cpu, but ResourceQuota q allows 3. Raise cpu of quota q to 4, or
      set concurrencyPolicy: Forbid, which delays or skips such a run
  - about: two runs fit
    given: {hard: {cpu: 2}, object: {kind: CronJob}, template: {}, spec: {schedule: "* * * * *"}}
    silent: true
  - about: not even one run fits, which quota-room reports
    given: {hard: {cpu: 0}, object: {kind: CronJob}, template: {}, spec: {schedule: "* * * * *"}}
    silent: true
  - about: a run without a deadline is taken to end within an hour
    given: {hard: {cpu: 1}, object: {kind: CronJob}, template: {}, spec: {schedule: "@hourly"}}
    silent: true
  - given: {hard: {cpu: 1}, object: {kind: CronJob}, template: {}, spec: {schedule: "* * * * *", concurrencyPolicy: Forbid}}
    silent: true
  - about: not a CronJob
    given: {hard: {cpu: 3}, template: {copies: 2}, podSpec: {terminationGracePeriodSeconds: 300}}
    silent: true

  terminating:
  - about: not even the replicas fit, which quota-room reports
    given: {hard: {cpu: 1}, template: {copies: 2}, podSpec: {terminationGracePeriodSeconds: 300}}
    silent: true
  - about: just below half the default progress deadline
    given: {hard: {cpu: 3}, template: {copies: 2}, podSpec: {terminationGracePeriodSeconds: 299}}
    silent: true
  - given: {hard: {cpu: 3}, template: {copies: 2}, podSpec: {terminationGracePeriodSeconds: 300}, spec: {strategy: {type: Recreate}}}
    silent: true
  - given: {hard: {cpu: 3}, object: {kind: StatefulSet}, template: {copies: 2}, podSpec: {terminationGracePeriodSeconds: 300}}
    silent: true
  - given: {hard: {cpu: 1}, object: {kind: CronJob}, template: {}, spec: {schedule: "* * * * *"}}
    silent: true
