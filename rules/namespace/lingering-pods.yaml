# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: lingering-pods
version: 0.3.2
about: Pods that still count when their successors start. How long they run is unknown, so these rules go by their settings.

# `demand` is what the object needs (demands.yaml). Amounts are listed by key, QUOTA/RESOURCE; `short` has the keys that lack room.
# `usedAtRest` is the usage between updates, without rejected objects, and decides whether there is a warning. `restNeed` includes
# them, and the advice starts from it. rolling-updates.yaml has an example with numbers.
# A workload `hasAllPods` if the quotas allow its replicas. That, and the wording of `shortage` and `raiseQuota`, is in quota-room.yaml.
for each: {object: objects, demand: demands where demand.object = object}
let:
  # For example, 4 replicas that terminate slowly can be 8 Pods in an update: 1 extra Pod (`surge`) and 3 that linger.
  extra: demand.surge + lingering(demand, demand.replicas)
  need: restNeed + extra
  short: exceededBy(lingering(demand, demand.replicas), usedAtRest + extra)
# The details of each warning. Every rule words its own `cause`, and an `otherWay` than a larger quota.
explain:
  shownAs: '"minor"'
  subject: quotaOf(firstOf(short))
  resource: resourceOf(firstOf(short))
  bound: hard[firstOf(short)]
  atLeast: need[firstOf(short)]
  # For screens that show several keys as a table: see "Effects" in docs/rule-language.md.
  table: quotaTable(short, need)
  inTable: raises(short, need)
  besideTable: besideTable(short, cause + ". Raise ", otherWay)
  keys: join(short, " ")

rules:
- name: overlapping runs
  source: cronjob.syncCronJob
  when: object.mayOverlap and demand.hasAllPods and short is not empty
  let:
    cause: message "a run can start before the previous one ends, and two runs need {shortage(short, need)}"
    otherWay: '", or set concurrencyPolicy: Forbid, which delays or skips such a run"'
  warn: "{cause}. {raiseQuota(short, need)}{otherWay}"
  examples:
  - given: {hard: {cpu: 1}, object: {kind: CronJob}, template: {}, spec: {schedule: "*/30 * * * *"}}
    warns:
    - >-
      a run can start before the previous one ends, and two runs need 2 cpu, but ResourceQuota q allows 1. Raise cpu of quota q to 2, or
      set concurrencyPolicy: Forbid, which delays or skips such a run
  - given:
      hard: {cpu: 1}
      object: {kind: CronJob}
      template: {}
      spec: {schedule: "0 */6 * * *", jobTemplate: {spec: {activeDeadlineSeconds: 21600}}}
    silent: true

- name: terminating
  about: >-
    A Deployment replaces a terminating Pod at once, but the quota still counts it. The ReplicaSet controller doubles its wait
    after each rejection, so a step of the update can take twice as long as the Pod does.
    A grace period below half the progress deadline only delays the update, and is not counted.
  source: core.QuotaV1Pod, replicaset.processNextWorkItem, deployment.DeploymentTimedOut
  when: object.drainsSlowly and demand.hasAllPods and short is not empty
  let:
    cause: >-
      message "old Pods count for up to {object.gracePeriod} seconds while they terminate,
      so a rolling update can miss its progress deadline: it needs {shortage(short, need)}"
    otherWay: message ", or set progressDeadlineSeconds above {2 * object.gracePeriod}"
  warn: "{cause}. {raiseQuota(short, need)}{otherWay}"
  examples:
  - given: {hard: {cpu: 3}, template: {copies: 2}, podSpec: {terminationGracePeriodSeconds: 300}}
    warns:
    - >-
      old Pods count for up to 300 seconds while they terminate, so a rolling update can miss its progress deadline: it needs 4
      cpu, but ResourceQuota q allows 3. Raise cpu of quota q to 4, or set progressDeadlineSeconds above 600
  - given: {hard: {cpu: 4}, template: {copies: 2}, podSpec: {terminationGracePeriodSeconds: 300}}
    silent: true

internal: true
define:
  mayOverlap:
    about: Whether a CronJob can run twice at once. A run without a deadline is taken to end within an hour.
    given: {object: Object}
    let:
      allowsOverlap: object.concurrency not in ["Forbid", "Replace"]
      longestRun: wholeNumber(object.jobSettings.deadline) otherwise 3600
    is: object.schedule is not empty and allowsOverlap and longestRun > interval(object.schedule)
  gracePeriod:
    about: How long the Pods of a workload may take to terminate, if its template says so.
    given: {object: Object}
    is: sum of wholeNumber(template.gracePeriod) for template in object.templates where wholeNumber(template.gracePeriod) is present
  drainsSlowly:
    about: Whether waiting for a terminating Pod can exceed the progress deadline of a rolling update.
    given: {object: Object}
    is: >-
      object.kind = "Deployment" and object.strategy.type != "Recreate"
      and object.deadlineSeconds is present and 2 * object.gracePeriod >= object.deadlineSeconds
  lingering:
    about: What overlapping runs or terminating Pods add to a number of replicas and the extra Pods of their update.
    given: {demand: Demand, number: int64}
    let:
      # Up to twice the replicas exist, and the extra Pods of the update are among them.
      lingeringPods: number - surgeOf(demand.object, number)
    is: if demand.object.mayOverlap or demand.object.drainsSlowly then multipliedBy(demand.perReplica, lingeringPods) else {}
