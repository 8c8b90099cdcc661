# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: quota-room
version: 0.7.2
about: Whether the ResourceQuotas allow all replicas, and all objects together.

# For example, ResourceQuota q allows 5 cpu, and a new Deployment has 6 replicas of 1 cpu each. A rolling update adds 2 more Pods.
# The rule "replicas" warns:
#
#   ResourceQuota q allows 5 of 6 replicas.                   the `cause`
#   Raise cpu of quota q to 8 (with updates and scaling),     the advice, from `makeRoom`
#   or run 4 replicas so that an update has room              the `otherWay`
#
# Terms, with their values in the example:
#   key          a quota and one of its resources, by which all amounts are listed                        q/cpu
#   hard         the limits of the quotas                                                                 5
#   demand       what one object needs (demands.yaml); `atRest` means with all replicas, between updates  6
#   usedNow      the usage before the objects are applied                                                 0
#   usedAtRest   the usage afterwards, without rejected objects; it decides whether most rules warn       6
#   restNeed     what the namespace needs with rejected objects too; the advice starts from it            6
#   peakNeed     what it needs while all workloads are updated at full scale (quota-needs.yaml)           8
#   short        the keys that the object adds to, and whose total is above the limit (`exceededBy`)      [q/cpu]
#   room         how many replicas fit; `roomAlone` is that number if no other object grows               5
#   ban          a key with a limit of 0, which no advice raises                                          none
#
# The rules, in order:
#   needed       a quota rejects even the first Pod or PVC of an object
#   replicas     a workload does not get all its replicas, even if no other object grows
#   together     the objects exceed a quota together
#   Helm hook    a quota is exceeded while a hook runs
#   nodes        a quota allows the Pods of a DaemonSet on fewer than 3 nodes, and the number of nodes is not known

# This `for each`, `let` and `explain` apply to every rule.
for each: {object: objects, demand: demands where demand.object = object}
# Each rule names its `short` and its `cause`. It can also set another `need`, and an `otherWay` than a larger quota.
let: {need: restNeed, otherWay: '""'}
explain:
  topic: '"room"'
  subject: quotaOf(firstOf(short))
  resource: resourceOf(firstOf(short))
  bound: hard[firstOf(short)]
  atLeast: need[firstOf(short)]
  # For screens that show several keys as a table: see "Effects" in docs/rule-language.md.
  table: quotaTable(short, need)
  inTable: raises(short, need)
  besideTable: besideTable(short, cause + ". " + setOrRaise(object, short), otherWay)
  keys: join(short, " ")
  lacks: lackOf(short, need)
  forUpdates: peakAbove(short, need)

rules:
- name: needed
  about: If a ResourceQuota rejects even the first Pod or PVC, raising it for that one alone is not enough.
  let:
    need: larger(restNeed, duringHook(demand, restNeed))
    short: exceededBy(demand.atRest, need)
    ban: banIn(short)
    cause: >-
      if ban is present then message "ResourceQuota {scopedQuota(ban)} allows no {resourceOf(ban)}"
      else "the namespace needs " + shortage(short, need)
  when: short is not empty and (any template in object.templates where template.rejection = "quota-limits/exceeded")
  warn: "{cause}. {makeRoom(object, short, need)}"
  examples:
  - about: a default is most of the amount
    given:
      hard: {limits.cpu: 2}
      object: {kind: Job}
      template:
        quotaUsage: {q/limits.cpu: 5}
        rejection: quota-limits/exceeded
        defaults:
        - {container: other, list: requests, resource: cpu, amount: 5, limitRange: sizes}
        - {container: other, list: limits, resource: memory, amount: 5, limitRange: sizes}
        - {container: app, list: limits, resource: cpu, amount: 3, limitRange: sizes}
    warns:
    - >-
      the namespace needs 5 limits.cpu, but ResourceQuota q allows 2. Container app has no cpu limit of its own: LimitRange sizes
      adds 3. Set what it needs, or raise limits.cpu of quota q to 5
  - given: {hard: {cpu: 2}, template: {copies: 3, rejection: limit-range/maximum}}
    silent: true

- name: replicas
  source: replicaset.manageReplicas, resourcequota.CheckRequest
  let:
    short: exceededBy(demand.growth, usedAtRest)
    # The key that limits the number of replicas.
    tightest: >-
      (first key in short where roomIn(only(demand.perReplica, [key]), usedNow + demand.growth, demand.replicas) = demand.roomAlone)
      otherwise ""
    otherWay: demand.fewerReplicas
    cause: >-
      message "ResourceQuota {scopedQuota(tightest)} allows {demand.roomAlone} of {demand.replicas} replicas{demand.unlessClaimsExist}"
  when: demand.isRunning and demand.isShortAlone and tightest is not empty
  warn: "{cause}. {makeRoom(object, short, need)}{otherWay}"
  explain: {shortage: cause, topic: '"replicas"'}
  examples:
  - given: {hard: {cpu: 5}, template: {copies: 6}}
    warns:
    - >-
      ResourceQuota q allows 5 of 6 replicas. Raise cpu of quota q to 8 (with updates and scaling), or run 4 replicas so that an update
      has room
  - about: only an update exceeds the memory, and nothing the number of Pods
    given: {hard: {cpu: 5, memory: 7Gi, pods: 8}, template: {copies: 6, quotaUsage: {q/cpu: 1, q/memory: 1Gi, q/pods: 1}}}
    warns:
    - >-
      ResourceQuota q allows 5 of 6 replicas. Raise cpu of quota q to 8 and memory of quota q to 8Gi (with updates and scaling), or run
      4 replicas so that an update has room
  - given: {hard: {cpu: 3}, template: {copies: 3}}
    silent: true

- name: together
  about: Controllers compete for what is left, also with the objects that are applied after their workloads. No quota rejects itself.
  let:
    # An object that is applied before the first workload that adds to a key is safe. `firstToCreate` holds positions in the input as
    # quantities, so they are compared as such. Without such a workload, the position past the last object stands in.
    short: >-
      list of key for key in exceededBy(demand.growth, usedAtRest)
      where (if object.kind = "ResourceQuota" then quotaOf(key) != object.name
      else decimalQuantity(demand.position) >= (firstToCreate[key] otherwise decimalQuantity(size(demands))))
    cause: message "all objects together need {shortage(short, need)}, so what is created last is rejected"
    otherWay: demand.fewerReplicas
  when: demand.isRunning and not demand.isShortAlone and short is not empty
  warn: "{cause}. {makeRoom(object, short, need)}{otherWay}"
  explain:
    # Minor if `kubectl apply` already rejects an object for each of these keys.
    shownAs: if (every key in short where isExceededAtOnce(key)) then "minor" else absent
  examples:
  - given:
      hard: {cpu: 2}
      object: {kind: StatefulSet}
      template: {copies: 2}
      second: {kind: Pod, templates: [{object: {kind: Pod}, quotaUsage: {q/cpu: 1}}]}
    warns:
    - >-
      all objects together need 3 cpu, but ResourceQuota q allows 2, so what is created last is rejected. Raise cpu of quota q to 3, or
      run 1 replica
    - "all objects together need 3 cpu, but ResourceQuota q allows 2, so what is created last is rejected. Raise cpu of quota q to 3"
  - given: {hard: {cpu: 3}, template: {copies: 2}, second: {kind: Pod, templates: [{object: {kind: Pod}, quotaUsage: {q/cpu: 1}}]}}
    silent: true

- name: Helm hook
  source: Helm, action.execHook
  let:
    need: duringHook(demand, restNeed)
    short: exceededBy(demand.atRest, duringHook(demand, usedAtRest))
    cause: message "with this Helm hook, the namespace needs {shortage(short, need)}"
  when: not object.hasRejectedTemplate and short is not empty
  warn: "{cause}. {makeRoom(object, short, need)}"
  explain:
    shownAs: if exceededBy(demand.atRest, usedAtRest) is empty then absent else "minor"
  examples:
  - given:
      hard: {cpu: 2}
      template: {}
      second:
        kind: Job
        metadata: {name: a, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
        templates: [{copies: 2, quotaUsage: {q/cpu: 1}}]
    warns:
    - >-
      with this Helm hook, the namespace needs 3 cpu, but ResourceQuota q allows 2. Raise cpu of quota q to 4 (with updates and scaling)

- name: nodes
  about: Few clusters have fewer than 3 nodes. If the quota suffices for 3 or more, a DaemonSet gets no warning.
  let:
    # Without a number of nodes, the usage includes 1 Pod of the DaemonSet.
    room: roomIn(demand.perReplica, usedAtRest, 1)
    short: exceededBy(demand.perReplica, usedAtRest + multipliedBy(demand.perReplica, room))
    cause: 'message "ResourceQuota {scopedQuota(firstOf(short))} allows its Pods on " + numberOf(room, "node")'
  when: object.kind = "DaemonSet" and object.nodes is absent and demand.hasAllPods and short is not empty and room < 3
  warn: "{cause}, and the number of nodes is not known. `podlaw quota --nodes N` shows what N nodes need"
  explain:
    shownAs: '"open"'
    besideTable: '""'
    onPage: 'message "{cause}. Compare that with the size of your cluster"'
  examples:
  - given: {hard: {cpu: 3}, object: {kind: DaemonSet}, template: {}}
    silent: true
  - given: {hard: {cpu: 2}, object: {kind: DaemonSet}, template: {}}
    warns:
    - >-
      ResourceQuota q allows its Pods on 2 nodes, and the number of nodes is not known. `podlaw quota --nodes N` shows what N
      nodes need

internal: true
define:
  # General helpers
  firstOf:
    about: The first of some keys.
    given: {names: list of text}
    is: item(names, 0) otherwise ""
  numberOf:
    about: A number with its noun.
    given: {number: int64, noun: text}
    is: message "{number} {noun}" + (if number = 1 then "" else "s")

  # What the objects add to the usage
  growth:
    about: What an object needs beyond what it holds.
    given: {demand: Demand}
    is: minus(demand.atRest, demand.current)
  isRunning:
    about: Whether an object is not a hook, and neither it nor its first Pod or claim is rejected.
    given: {demand: Demand}
    is: >-
      demand.hookPhases is empty and not demand.invalid and not demand.object.hasRejectedTemplate
      and demand.exceededAtOnce is empty
  usedAtRest:
    about: The usage if all objects that are not rejected get what they need.
    is: larger(usedNow, usedByNewPods) + (sum of demand.growth for demand in demands where demand.isRunning)
  hasAllPods:
    about: Whether a workload gets all its Pods.
    given: {demand: Demand}
    is: demand.isRunning and exceededBy(demand.growth, usedAtRest) is empty
  firstToCreate:
    about: By key, the position of the first demand whose controller adds to it.
    is: 'map of key: decimalQuantity(firstCreatorOf(key)) for key in keys of hard'
  firstCreatorOf:
    about: That position for one key. Absent if no controller adds to it.
    given: {key: text}
    is: min of demand.position for demand in lasting where amountOf(demand.growth, key) > amountOf(demand.applied, key)

  # How many replicas fit
  leftOf:
    about: What a usage leaves of the ResourceQuotas.
    given: {total: quantities}
    is: 'map of key: hard[key] - amountOf(total, key) for key in keys of hard'
  roomIn:
    about: How many replicas fit into the ResourceQuotas. `total` is the usage, which includes `number` of them.
    given: {replica: quantities, total: quantities, number: int64}
    let:
      withoutReplicas: minus(total, multipliedBy(replica, number))
    # For example, a quota allows 10 cpu, and 7 are used, by 2 replicas of 2 cpu and by others. The others leave 7, so 3 replicas fit.
    is: copiesWithin(replica, leftOf(withoutReplicas)) otherwise number
  tightestKey:
    about: The first of some keys whose quota allows the fewest replicas.
    given: {names: list of text, replica: quantities, total: quantities}
    let:
      room: roomIn(replica, total, 0)
    is: (first key in names where room = roomIn(only(replica, keysOfSameQuota(names, key)), total, 0)) otherwise firstOf(names)
  keysOfSameQuota:
    about: Those of some keys that belong to the ResourceQuota of a key.
    given: {names: list of text, key: text}
    is: list of other for other in names where quotaOf(other) = quotaOf(key)
  roomAlone:
    about: How many replicas fit if no other object grows.
    given: {demand: Demand}
    let:
      short: exceededBy(demand.growth, usedAtRest)
    is: roomIn(only(demand.perReplica, short), usedNow + demand.growth, demand.replicas)
  isShortAlone:
    about: Whether a workload with one kind of Pod exceeds a quota even if no other object grows.
    given: {demand: Demand}
    let:
      kindsOfPods: count of template in demand.object.created where template.kind != "PersistentVolumeClaim"
    is: demand.roomAlone < demand.replicas and kindsOfPods = 1

  # The words for the cause
  unlessClaimsExist:
    about: A stored StatefulSet may have kept the claims of earlier replicas.
    given: {demand: Demand}
    let:
      isStoredStatefulSet: demand.object.kind = "StatefulSet" and demand.object.existing is present
      claimsLackRoom: >-
        any template in demand.object.created
        where template.kind = "PersistentVolumeClaim" and exceededBy(template.quotaUsage, usedAtRest) is not empty
    is: if isStoredStatefulSet and claimsLackRoom then ", if their claims do not exist yet" else ""
  lackOf:
    about: By how much each of some keys is too small, as in "q/cpu=500m q/pods=2". A comparison tells by it whether a shortage gets worse.
    given: {short: list of text, total: quantities}
    is: join(list of key + "=" + text(amountOf(total, key) - amountOf(hard, key)) for key in short, " ")
  shortage:
    about: What is needed of the first of some keys, and what is allowed.
    given: {short: list of text, total: quantities}
    let:
      key: firstOf(short)
    is: message "{amountOf(total, key)} {resourceOf(key)}, but ResourceQuota {scopedQuota(key)} allows {amountOf(hard, key)}"
  scopesOf:
    about: The scopes of the ResourceQuota of a key.
    given: {key: text}
    is: >-
      list of scope for quota in resourceQuotas
      for scope in quota.scopes + (list of expression.inWords for expression in quota.expressions)
      where quota.name = quotaOf(key)
  inWords:
    about: An expression of a scopeSelector, such as "PriorityClass In high/urgent".
    given: {expression: ScopeExpression}
    let:
      whole: message "{expression.scope} {expression.operator} " + join(expression.values, "/")
    is: if expression.operator = "Exists" then expression.scope else withoutEnd(whole, " ")
  scopedQuota:
    about: The name of the ResourceQuota of a key, with its scopes.
    given: {key: text}
    let:
      scopes: scopesOf(key)
    is: quotaOf(key) + (if scopes is empty then "" else " (scope " + join(scopes, ", ") + ")")

  # The advice to raise a quota
  banIn:
    about: The first of some keys with a limit of 0. That is meant as a ban, so no advice raises it.
    given: {short: list of text}
    is: first key in short where amountOf(hard, key) = 0
  wayAroundBan:
    about: The advice if one of some keys is a ban.
    given: {short: list of text}
    let:
      ban: banIn(short)
    is: >-
      if ban is absent then absent
      else if "BestEffort" in scopesOf(ban) then "Set a cpu or memory request"
      else "Ask the owner of quota " + quotaOf(ban) + " what to use instead"
  raiseQuota:
    about: The advice to raise some keys to what is needed.
    given: {short: list of text, need: quantities}
    is: wayAroundBan(short) otherwise ("Raise " + raises(short, need))
  raises:
    about: The keys and the amounts of that advice. They are those of the whole namespace, so that all findings agree.
    given: {short: list of text, need: quantities}
    let:
      total: larger(need, peakNeed)
      isPeakHigher: any key in short where amountOf(peakNeed, key) > amountOf(need, key)
      # Advice that promises room for updates and scaling must cover the other keys that they exceed, too.
      others: list of key for key in exceededAtPeak where isPeakHigher and key not in short
      newLimits: list of message "{resourceOf(key)} of quota {quotaOf(key)} to {toWrite(total, key)}" for key in short + others
    is: join(newLimits, " and ") + (if isPeakHigher then " (with updates and scaling)" else "")
  exceededAtPeak:
    about: The keys to which updates or scaling add, and which they exceed. Bans are left out.
    is: list of key for key in exceededBy(hard, peakNeed) where amountOf(peakNeed, key) > amountOf(restNeed, key)

  # The same advice as a table. Semicolons separate its rows, and commas its cells:
  # "quota,key,now,needed at peak;q,cpu,5,8;q,memory,5Gi,8Gi"
  hasTable:
    about: Whether the advice for some keys is easier to read as a table.
    given: {short: list of text}
    is: size(short) > 1 and banIn(short) is absent
  quotaTable:
    about: That table. It has all keys that the namespace exceeds, so that its findings can share it.
    given: {short: list of text, need: quantities}
    let:
      total: larger(need, peakNeed)
      rows: >-
        list of message "{quotaOf(key)},{resourceOf(key)},{amountOf(hard, key)},{toWrite(total, key)}"
        for key in exceededBy(hard, total)
    is: if not hasTable(short) then absent else "quota,key,now,needed at peak;" + join(rows, ";")
  besideTable:
    about: A finding as it reads beside that table.
    given: {short: list of text, opening: text, ending: text}
    is: if hasTable(short) then opening + "the quota as in the table" + ending else absent

  # Rounding, for both the sentence and the table
  toWrite:
    about: >-
      An amount for a quota. The sum of decimal and binary units is a long number of bytes, and 1.1Gi one of thousandths, so these are
      rounded up to whole Mi.
    given: {need: quantities, key: text}
    let:
      needed: amountOf(need, key)
      isLongNumberOfBytes: matches(resourceOf(key), ".*(memory|storage)") and matches(text(needed), "[0-9]{7,}m?")
      mebibytes: roundUp(amount(needed) / amount(1Mi) otherwise 0)
    is: if isLongNumberOfBytes then text(1Mi * mebibytes) else text(needed)

  # What fills a quota
  defaultsIn:
    about: The defaults from LimitRanges that count under a key.
    given: {template: Template, key: text}
    is: list of filled for filled in template.defaults where countsUnder(filled, template, key)
  countsUnder:
    about: Whether one default does. That of an init container that is not a sidecar counts only if it sets the amount of the Pod.
    given: {filled: Default, template: Template, key: text}
    let:
      # In a ResourceQuota, cpu is short for requests.cpu.
      shortName: if filled.side = "requests" then filled.resource else ""
      hasResource: resourceOf(key) in [filled.side + "." + filled.resource, shortName]
      isOfInitContainer: startsWith(filled.field, "spec.initContainers")
      setsAmountOfPod: filled.amount >= amountOf(template.quotaUsage, key)
      isOfSidecar: any container in template.initContainers where container.name = filled.container and container.restartPolicy = "Always"
    is: hasResource and (not isOfInitContainer or setsAmountOfPod or isOfSidecar)
  mainDefaults:
    about: The defaults of an object that count under a key, if together they are more than half the amount of a Pod.
    given: {object: Object, key: text}
    # Each amount is added twice: twice the defaults are above the whole if the defaults are above its half.
    is: >-
      list of filled for template in object.templates for filled in defaultsIn(template, key)
      where (sum of other.amount + other.amount for other in defaultsIn(template, key)) > amountOf(template.quotaUsage, key)
  isExceededAtOnce:
    about: Whether `kubectl apply` rejects any object for a key.
    given: {key: text}
    is: any demand in demands where key in demand.exceededAtOnce
  finishedUnder:
    about: How many Pods that have succeeded or failed are known to count under a key (core.PodUsageFunc).
    given: {key: text}
    let:
      unscopedQuota: first quota in resourceQuotas where quota.name = quotaOf(key) and not quota.hasScopes
      inInput: >-
        count of object in objects where object.phase in ["Succeeded", "Failed"] and object.uid is not empty
        and (any template in object.templates where template.quotaUsage[key] is present)
    is: unscopedQuota.finishedPods otherwise inInput

  # The whole advice, which first names what fills the quota
  setOrRaise:
    about: How the advice to raise some keys begins. It names the default or the finished Pods that fill the first, if there are any.
    given: {object: Object, short: list of text}
    let:
      key: firstOf(short)
      filled: item(mainDefaults(object, key), 0)
      finished: finishedUnder(key)
    is: >-
      if filled is present then message "Container {filled.container} has no {filled.resource} " + withoutEnd(filled.side, "s")
      + message " of its own: LimitRange {filled.limitRange} adds {filled.amount}. Set what it needs, or raise "
      else if resourceOf(key) != "count/pods" or finished = 0 then "Raise "
      else "The count includes " + numberOf(finished, "finished Pod") + ", which you can delete. If that is not enough, raise "
  makeRoom:
    about: That advice as a whole.
    given: {object: Object, short: list of text, need: quantities}
    is: wayAroundBan(short) otherwise (setOrRaise(object, short) + raises(short, need))
  peakAbove:
    about: The first amount that covers all updates and scaling and is above what is needed now.
    given: {short: list of text, need: quantities}
    is: item(list of amountOf(peakNeed, key) for key in short where amountOf(peakNeed, key) > amountOf(need, key), 0)

  # The advice to run fewer replicas
  updatable:
    about: A number of replicas that fits into a number of Pods together with the extra Pods of an update.
    given: {object: Object, room: int64}
    let:
      surgePercent: surgeOf(object, 100)
    is: >-
      if endsWith(object.maxSurge, "%") then (room * 100 div (100 + surgePercent)) otherwise room
      else room - surgeOf(object, room)
  fewerReplicas:
    about: The advice to run fewer replicas, if that is enough and they can still be updated.
    given: {demand: Demand}
    let:
      object: demand.object
      room: roomIn(demand.perReplica, restNeed, demand.replicas)
      fewer: updatable(object, room)
      isScaledByHand: object.autoscaler is absent and object.kind in ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"]
      reason: if fewer < room then " so that an update has room" else ""
    is: if fewer > 0 and fewer < demand.replicas and isScaledByHand then ", or run " + numberOf(fewer, "replica") + reason else ""
