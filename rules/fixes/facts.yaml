# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/facts.schema.json
facts: 1
about: What the search for a fix tells the rules, and what they answer.

inputs:
  written: {type: WrittenAmount, about: An amount that is not a quantity or is rejected.}
  change: {type: Change, about: "A kind of change, without its amounts, except for an old amount of 0."}
  rejection: {type: Rejection, about: The rejection to solve.}
  fix: {type: Fix, about: The result of the search.}
  edit: {type: Edit, about: What a change of files does to one object.}
  changedRuleSets:
    type: list of text
    internal: true
    about: The rule sets of Kubernetes that a folder changes. Advice cannot rely on them.

conclusions:
  # fix-spelling.yaml
  meantAmount: {type: text, about: The amount that the author meant.}
  wholeAmounts: {type: list of text, internal: true, about: "What to write for a fraction of a byte: the next whole Mi above and below."}
  isFractionOfByte: {type: boolean, internal: true, about: "Whether the amount is no whole number of bytes, so that no fix may write it."}
  # fix-harm.yaml
  isNewLimit: {type: boolean, internal: true, about: Whether the change limits what was unlimited.}
  harm: {type: int64, about: The weight of a change. The search multiplies it by the depth of the cut; 0 is harmless.}
  copiedFrom: {type: text, internal: true, about: The side whose amount this side gets if it has none.}
  # fix-candidates.yaml
  remedy:
    type: text
    words: [none, amount, any, name]
    about: >-
      What to change in the object: nothing, only the amount that the rejection is about, any amount, or a name, which only its author
      can correct.
  targets: {type: list of Target, about: "Amounts to try, besides the bounds of the rejection."}
  amountSources: {type: list of text, about: The fields of other objects whose amounts are worth trying.}
  subresourceToTry: {type: text, internal: true, about: The subresource that may admit the unchanged object.}
  subresourceAdvice: {type: text, internal: true, about: What to say if it does.}
  # fix-advice.yaml
  risks: {type: list of text, about: What can happen to the containers after the fix.}
  largeRaises: {type: list of text, about: The risks of the amounts that grow much.}
  isDrastic: {type: boolean, about: Whether the fix cuts too deep to be offered in place of a larger quota.}
  isUnavoidable: {type: boolean, about: Whether a rejection remains after the alternatives.}
  alternatives: {type: list of text, about: The changes that together make the cuts unnecessary.}
  limitChanges: {type: list of LimitChange, about: The fields of LimitRanges that the alternatives change.}
  quotaNeeds: {type: list of text, about: The changes of ResourceQuotas that all replicas need.}
  howToApply: {type: text, internal: true, about: What it takes to apply changes to a field that is immutable.}
  # fix-writing.yaml
  objections: {type: list of text, about: Why an edit is left to people.}
  buildsOnSlip: {type: boolean, about: "Whether the changes follow a slip that they leave as it is, so that nobody should make them."}
  homes:
    type: list of text
    about: >-
      Where the amount belongs instead: in the `source` of the file, the values of the `parent` chart, its `next` version, a file of the
      `unit` alone, or its own `line`.
  effects: {type: list of Effect, about: What else the changes of an edit move.}

kinds:
  WrittenAmount:
    about: An amount as its author wrote it.
    fields:
      resource: {type: text, path: resource, about: Its resource.}
      number: {type: text, path: number, about: "The digits, points and commas at its start."}
      suffix: {type: text, path: suffix, about: "The rest, in lower case and without spaces around it."}
      quantity: {type: optional quantity, path: quantity, about: "What Kubernetes reads, if it can."}
  Change:
    about: A change of a request or limit. Defaults count as amounts of the object.
    fields:
      side: {type: text, path: side, about: "`requests` or `limits`."}
      resource: {type: text, path: resource, about: Its resource.}
      direction: {type: text, path: direction, about: "`add`, `raise`, `lower` or `remove`."}
      old: {type: optional quantity, path: old, about: The amount before the change.}
      new: {type: optional quantity, path: new, about: The amount after it.}
      field: {type: text, path: field, about: Its path in the Pod or claim.}
      container: {type: text, path: container, about: The name of its container.}
      keepsRunning: {type: boolean, path: keepsRunning, about: Whether that is a regular container or a sidecar.}
  Rejection:
    about: A finding that rejects the object, with its explanation.
    fields:
      name: {type: text, path: name, about: "Its name, such as limit-range/maximum."}
      limitRange: {type: text, path: limitRange, about: The LimitRange.}
      item: {type: text, path: item, about: The position of its item.}
      resource: {type: text, path: resource, about: The resource.}
      at: {type: text, path: at, about: The path of the amount that it is about.}
      observed: {type: text, path: observed, about: What the rule observed.}
      bound: {type: text, path: bound, about: What the rule allows.}
      amount: {type: optional quantity, path: amount, about: "The amount at `at`. Absent for a total."}
      podRequests: {type: quantities, path: conclusions.limitRangerPodRequests, about: The requests of the whole Pod.}
      podLimits: {type: quantities, path: conclusions.limitRangerPodLimits, about: The limits of the whole Pod.}
  LimitChange:
    about: The field of a LimitRange that one of the alternatives changes.
    fields:
      advice: {type: text, about: The text of the alternative.}
      limitRange: {type: text, about: The name of the LimitRange.}
      field: {type: text, about: "The path, such as spec.limits[0].max[cpu]."}
      amount: {type: text, about: The new amount. Empty to remove it.}
  Target:
    about: The least value of an amount, or of a total.
    fields:
      atLeast: {type: quantity, about: The value.}
      observed: {type: optional quantity, about: The present value of the total.}
  Fix:
    about: A changed object.
    fields:
      changes: {type: list of Change, path: changes, about: The changes.}
      rejections: {type: list of Rejection, path: rejections, about: The rejections that remain without the cuts.}
      charges: {type: list of Charge, path: conclusions.quotaAmounts, about: What the changed object needs of quotas.}
      ranges: {type: list of LimitRange, path: inputs.limitRanges, about: The LimitRanges.}
      quotas: {type: list of Quota, path: inputs.resourceQuotas, about: The ResourceQuotas.}
      kind: {type: text, path: inputs.owner.kind, internal: true, about: The kind of its workload.}
      uid: {type: text, path: inputs.owner.metadata.uid, internal: true, about: "The UID of its workload, if that is stored."}
      replicas: {type: optional int64, path: inputs.owner.spec.replicas, about: The replicas of its workload.}
      parallelism: {type: optional int64, path: inputs.owner.spec.parallelism, about: The parallel Pods of its Job.}
      completions: {type: optional int64, path: inputs.owner.spec.completions, about: The completions of its Job.}
      cronParallelism:
        type: optional int64
        path: inputs.owner.spec.jobTemplate.spec.parallelism
        about: The parallel Pods of a Job of its CronJob.
      existing: {type: optional int64, path: inputs.owner.status.replicas, about: The replicas that exist.}
  Charge:
    about: What one object needs of a resource in a ResourceQuota.
    fields:
      quota: {type: text, path: quota, about: The name of the ResourceQuota.}
      resource: {type: text, path: resource, about: "The resource, such as requests.cpu."}
      requested: {type: quantity, path: requested, about: The amount that the object adds to the usage.}
      left: {type: quantity, path: left, about: What is left before it.}
  Quota:
    about: A ResourceQuota.
    fields:
      name: {type: text, path: metadata.name, about: Its name.}
      hard: {type: quantities, path: status.hard, about: Its limits.}
  LimitRange:
    about: A LimitRange as it is written.
    fields:
      name: {type: text, path: metadata.name, about: Its name.}
      items: {type: list of LimitRangeItem, path: spec.limits, about: Its items.}
  LimitRangeItem:
    about: An item of a LimitRange.
    fields:
      type: {type: text, path: type, about: What it limits.}
      maximums: {type: list of text, path: max, reading: names, about: The resources with a maximum.}
      defaults: {type: list of text, path: default, reading: names, about: The resources with a default limit.}
  Edit:
    about: What a change of files does to one Pod or claim.
    fields:
      kind: {type: text, path: kind, about: "The kind of the object, or of its workload."}
      name: {type: text, path: name, about: Its name.}
      changes: {type: list of Change, path: changes, about: "The amounts that change, including defaults."}
      amounts: {type: list of Change, path: amounts, about: "If it has an autoscaler, all its amounts, changed or not."}
      rejections: {type: list of Rejection, path: rejections, about: Its rejections before the change.}
      warnings: {type: list of Rejection, path: warnings, about: "Its warnings before and after the change, and those of its LimitRanges."}
      nodes: {type: list of Node, path: nodes, about: The Nodes of the input.}
      autoscalers: {type: list of Autoscaler, path: autoscalers, about: The autoscalers of its namespace.}
      files: {type: list of File, path: files, about: The files to change.}
      otherUsers: {type: list of User, path: otherUsers, about: What else uses the changed lines.}
  Effect:
    about: What a change moves.
    fields:
      field: {type: text, about: The path of the amount.}
      words: {type: text, about: The effect.}
  Node:
    about: A Node.
    fields:
      allocatable: {type: quantities, path: status.allocatable, about: What it has for Pods.}
  File:
    about: A file to change.
    fields:
      name: {type: text, path: name, about: Its name for people.}
      inInput: {type: text, path: inInput, about: Its path in the repository.}
      header: {type: text, path: header, about: The comments before its first key.}
      hasComments: {type: boolean, path: hasComments, about: Whether it has any comment or template action.}
      hasTemplate: {type: boolean, path: hasTemplate, about: "Whether a template such as web.yaml.j2 lies beside it."}
      attributes: {type: list of text, path: attributes, about: The attributes that .gitattributes sets for it.}
      above: {type: list of text, path: above, about: "The names in its folder, and in those above it up to the top of the input."}
      upstream: {type: text, path: upstream, about: The repository from which its chart was copied.}
      release:
        type: text
        path: release
        about: "The version of its chart, if its package lies beside it or its folder is named after that version."
      inChart: {type: text, path: inChart, about: "Its path below the nearest chart, if it is in one."}
      chartFiles: {type: list of text, path: chartFiles, about: The names in the folder of that chart.}
      chartFields: {type: list of text, path: chartFields, about: The fields that its Chart.yaml sets.}
      chartSources: {type: list of text, path: chartSources, about: "The `sources` and the `home` of its chart, each as host and path."}
      remotes: {type: list of text, path: remotes, about: "The remotes of its Git repository, in the same form."}
      objects: {type: list of Written, path: objects, about: "Its objects, unless it belongs to a chart."}
  Written:
    about: An object in a file.
    fields:
      kind: {type: text, path: kind, about: Its kind.}
      labels: {type: list of text, path: labels, about: "Its labels, each as `key=value`."}
  User:
    about: "An object, unit or file that uses a changed line, and is not rejected for it."
    fields:
      name: {type: text, path: name, about: Its name for people.}
      state:
        type: text
        path: state
        about: "`changed`, `not checked` or `not rendered`; `moved` for a field that is not a request or limit."
  Autoscaler:
    about: A HorizontalPodAutoscaler or ScaledObject.
    fields:
      ownKind: {type: text, path: kind, about: Its kind.}
      ownName: {type: text, path: metadata.name, about: Its name.}
      kind: {type: text, path: spec.scaleTargetRef.kind, about: The kind of its workload.}
      name: {type: text, path: spec.scaleTargetRef.name, about: The name of its workload.}
      cpuPercent: {type: optional int64, path: spec.targetCPUUtilizationPercentage, about: The target in autoscaling/v1.}
      metrics: {type: list of Metric, path: spec.metrics, about: The metrics in autoscaling/v2.}
      triggers: {type: list of Trigger, path: spec.triggers, about: The metrics of a ScaledObject.}
  Metric:
    about: A metric of a HorizontalPodAutoscaler.
    fields:
      podResource: {type: text, path: resource.name, about: A resource of the whole Pod.}
      podPercent: {type: optional int64, path: resource.target.averageUtilization, about: Its target.}
      containerResource: {type: text, path: containerResource.name, about: A resource of one container.}
      container: {type: text, path: containerResource.container, about: That container.}
      containerPercent: {type: optional int64, path: containerResource.target.averageUtilization, about: Its target.}
  Trigger:
    about: A metric of a ScaledObject.
    fields:
      type: {type: text, path: type, about: "The scaler, such as cpu."}
      metricType: {type: text, path: metricType, about: Utilization for a share of the request.}
      target: {type: text, path: metadata.value, reading: number or text, about: Its target.}
      container: {type: text, path: metadata.containerName, about: The only container that it measures.}
