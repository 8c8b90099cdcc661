# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: history
version: 0.4.0
about: Whether the ResourceQuotas have room for finished Jobs, their Pods and old revisions, which count until they are deleted.

# `demand` is what the object needs (demands.yaml). Amounts are listed by key, QUOTA/RESOURCE; `short` has the keys that lack room.
# `usedAtRest` is the usage between updates, without rejected objects, and decides whether there is a warning. `restNeed` includes
# them, and the advice starts from it. rolling-updates.yaml has an example with numbers.
# A workload `hasAllPods` if the quotas allow its replicas. That, and the wording of `shortage` and `raiseQuota`, is in quota-room.yaml.
for each: {object: objects, demand: demands where demand.object = object}
let:
  # `demand.history` is what this workload keeps, and `historyGrowth` what all of them can still add.
  need: restNeed + historyGrowth
  short: exceededBy(demand.history, usedAtRest + historyGrowth)
explain:
  topic: '"leftovers"'
  subject: quotaOf(firstOf(short))
  resource: resourceOf(firstOf(short))
  bound: hard[firstOf(short)]
  atLeast: need[firstOf(short)]
  # For screens that show several keys as a table: see "Effects" in docs/rule-language.md.
  table: quotaTable(short, need)
  inTable: raises(short, need)
  keys: join(short, " ")

rules:
- name: Jobs
  source: cronjob.cleanupFinishedJobs
  when: demand.hasAllPods and short is not empty and object.kind = "CronJob"
  warn: >-
    it keeps up to {numberOf(object.keptJobs, "finished Job")}, so later runs will not start: they need {shortage(short, need)}.
    {raiseQuota(short, need)}, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  examples:
  - given: {hard: {count/jobs.batch: 4}, object: {kind: CronJob}, template: {}}
    warns:
    - >-
      it keeps up to 4 finished Jobs, so later runs will not start: they need 5 count/jobs.batch, but ResourceQuota q allows 4.
      Raise count/jobs.batch of quota q to 5, or lower successfulJobsHistoryLimit and failedJobsHistoryLimit
  - given: {hard: {count/jobs.batch: 5}, object: {kind: CronJob}, template: {}}
    silent: true

- name: finished Pods
  source: core.PodUsageFunc
  when: demand.hasAllPods and short is not empty and object.kind = "Job"
  warn: "its finished Pods still count, so it will not complete: that needs {shortage(short, need)}. {raiseQuota(short, need)}"
  examples:
  - given: {hard: {count/pods: 2}, object: {kind: Job}, template: {quotaUsage: {q/count/pods: 1}}, spec: {completions: 3}}
    warns:
    - >-
      its finished Pods still count, so it will not complete: that needs 3 count/pods, but ResourceQuota q allows 2. Raise
      count/pods of quota q to 3
  - given: {hard: {pods: 2}, object: {kind: Job}, template: {quotaUsage: {q/pods: 1}}, spec: {completions: 3}}
    silent: true

- name: revisions
  about: The oldest revision is deleted only after an update has created a new one.
  source: deployment.cleanupDeployment, statefulset.truncateHistory, daemon.cleanupHistory
  when: demand.hasAllPods and short is not empty and object.kind not in ["CronJob", "Job"]
  let: {fewer: 'if object.keptRevisions > 0 then ", or lower revisionHistoryLimit" else ""'}
  explain: {topic: '"update"'}
  first:
  - when: not object.lacksFirstRevision
    warn: >-
      it keeps {numberOf(object.keptRevisions, "old revision")}, and a later update will be stuck: it needs {shortage(short, need)}.
      {raiseQuota(short, need)}{fewer}
  - warn: >-
      its first revision does not fit, so it gets no Pods. With {numberOf(object.keptRevisions, "old revision")},
      it needs {shortage(short, need)}. {raiseQuota(short, need)}
  examples:
  - given: {hard: {count/replicasets.apps: 2}, spec: {revisionHistoryLimit: 1}}
    warns:
    - >-
      it keeps 1 old revision, and a later update will be stuck: it needs 3 count/replicasets.apps, but ResourceQuota q allows 2.
      Raise count/replicasets.apps of quota q to 3, or lower revisionHistoryLimit
  - about: other workloads have used up the quota
    given:
      hard: {count/controllerrevisions.apps: 2}
      used: {count/controllerrevisions.apps: 2}
      object: {kind: StatefulSet, metadata: {name: web, uid: a}}
    warns:
    - >-
      its first revision does not fit, so it gets no Pods. With 10 old revisions, it needs 12 count/controllerrevisions.apps, but
      ResourceQuota q allows 2. Raise count/controllerrevisions.apps of quota q to 12
  - given: {hard: {count/replicasets.apps: 12}, object: {}}
    silent: true

internal: true
define:
  # What workloads keep
  keptRevisions:
    about: How many old ReplicaSets or ControllerRevisions a workload keeps.
    given: {object: Object}
    is: object.revisionHistoryLimit otherwise 10
  lacksFirstRevision:
    about: >-
      Whether a stored workload waits for room for its first revision. The controllers of StatefulSets and DaemonSets then write
      neither an event nor a status.
    given: {object: Object}
    let:
      stored: object.existing
      revision: controlledUsage(object, 1)
      hasNoPods: stored is present and stored.currentReplicas = 0 and stored.currentNodes = 0
      wasSeen: (stored.setGeneration otherwise stored.daemonGeneration) is present
    is: >-
      object.kind in ["StatefulSet", "DaemonSet"] and hasNoPods and not wasSeen
      and exceededBy(revision, reportedUsage + revision) is not empty
  historyLimit:
    about: How many finished Jobs a CronJob keeps if they do not expire.
    given: {object: Object}
    is: (object.successfulJobsKept otherwise 3) + (object.failedJobsKept otherwise 1)
  keptJobs:
    about: How many finished Jobs can exist when the next one starts.
    given: {object: Object}
    let:
      notYetExpired: object.jobLifetime div interval(object.schedule)
    # For example, an hourly Job with ttlSecondsAfterFinished: 7200 leaves 2, although the default limits allow 3 + 1.
    is: smaller(object.historyLimit, notYetExpired otherwise object.historyLimit)
  finishedPods:
    about: What a number of finished Pods of a workload need. Only count/pods includes them.
    given: {object: Object, number: int64}
    let:
      podCounts: list of key for key in keys of hard where resourceOf(key) = "count/pods"
    is: multipliedBy(only(object.replicaUsage, podCounts), number)
  keptUsage:
    about: What the objects that a workload keeps need at most.
    given: {object: Object}
    let:
      podsOfJob: object.completions otherwise object.replicas
      podsOfCronJob: (object.keptJobs + 1) * (object.jobCompletions otherwise object.replicas)
    # Each `+ 1` is the current revision or run, beside the kept ones. The Pods that run (`replicas`) are counted already, so a Job
    # with 5 completions that runs 2 Pods at once adds 3. `controlledUsage` is what that many ReplicaSets, revisions or Jobs count as.
    is: >-
      if object.kind not in ["Job", "CronJob"] then controlledUsage(object, object.keptRevisions + 1)
      else if object.replicas = 0 then {}
      else if object.kind = "Job" then finishedPods(object, podsOfJob - object.replicas)
      else controlledUsage(object, object.keptJobs) + finishedPods(object, podsOfCronJob - object.replicas)
  storedHistory:
    about: What the stored workloads may keep.
    is: sum of demand.history for demand in lasting where demand.object.existing is present
  historyGrowth:
    about: What kept objects can still add. Usage that the input does not explain is taken to be the history of stored workloads.
    let:
      atMost: sum of demand.history for demand in lasting
      keptAlready: 'map of key: smaller(storedHistory[key], amountOf(usedByOthers, key)) for key in keys of storedHistory'
    is: minus(atMost, keptAlready) + releaseSecrets

  # How often a CronJob runs
  isAmong:
    about: Whether a part of a schedule, such as 5, 8-17 or */15, includes a minute or an hour.
    given: {number: int64, part: text}
    let:
      span: upTo(part, "/")
      step: wholeNumber(after(part, "/"))
      least: wholeNumber(upTo(span, "-")) otherwise 0
      # A lone number ends where it begins. * and 20/25 have no end.
      impliedEnd: if matches(part, "[0-9]+") then least else number
      most: wholeNumber(after(span, "-")) otherwise impliedEnd
      offset: (number - least) mod step otherwise 0
    # For 8-17/3, `least` is 8, `most` 17 and `step` 3, which includes 8, 11, 14 and 17.
    is: number >= least and offset = 0 and number <= most
  timesOf:
    about: The minutes or hours that a field of a schedule names. The period is 60 or 24.
    given: {field: text, period: int64}
    let:
      zeroTo59: list of 10 * tens + ones for tens in [0, 1, 2, 3, 4, 5] for ones in [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]
    is: list of time for time in zeroTo59 where time < period and (any part in split(field, ",") where isAmong(time, part))
  leastGap:
    about: The least distance between two minutes or hours, also into the next period. For the minutes 5 and 50, it is 15.
    given: {times: list of int64, period: int64}
    is: (min of (if later > time then later - time else later + period - time) for time in times for later in times) otherwise 1
  intervalOf:
    about: The seconds between the runs at some minutes of some hours.
    given: {minutes: list of int64, hourGap: int64}
    # The minutes repeat after `hourGap` hours. Minute 0 of every sixth hour gives 360 minutes; minutes 0 and 30 give 30.
    is: 60 * leastGap(minutes, 60 * hourGap)
  interval:
    about: The seconds that lie at least between two runs of a schedule. One that cannot be read may run every minute.
    given: {schedule: text}
    let:
      nanoseconds: duration(after(schedule, " ")) otherwise 0
      isReadable: matches(schedule, "[-0-9*/,]+ +[-0-9*/,?]+ .*")
      fields: list of field for field in split(schedule, " ") where field is not empty
      minutes: timesOf(upTo(schedule, " "), 60)
      hours: timesOf(item(fields, 1) otherwise "*", 24)
    is: >-
      if startsWith(schedule, "@every ") then larger(nanoseconds div 1000000000, 1)
      else if schedule = "@hourly" then 3600
      else if startsWith(schedule, "@") then 86400
      else if not isReadable then 60
      else intervalOf(minutes, leastGap(hours, 24))
