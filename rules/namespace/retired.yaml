# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: retired-namespace
version: 0.2.0
about: Definitions and tables that a release offered, and that no shipped rule needs any more.
retired: true

internal: true
tables:
  sidecarOf:
    about: The name of the container that an injector adds.
    by: [injector]
    gives: text
    rows:
      Istio: istio-proxy
      Linkerd: linkerd-proxy
      Kuma: kuma-sidecar
      Consul: consul-dataplane
      Vault: vault-agent
      Dapr: daprd
      OpenTelemetry: otc-container
    otherwise: none

define:
  negativeInJob:
    about: The errors for the negative settings of a Job.
    given: {prefix: text, job: JobSettings}
    is: >-
      ifNegative(prefix + "parallelism", job.parallelism) + ifNegative(prefix + "completions", job.completions)
      + ifNegative(prefix + "backoffLimit", job.backoffLimit) + ifNegative(prefix + "activeDeadlineSeconds", job.deadline)
      + ifNegative(prefix + "ttlSecondsAfterFinished", job.lifetime)
  negativeNumbers:
    about: The errors for the negative settings of any workload or autoscaler. A StatefulSet may have a negative revisionHistoryLimit.
    given: {object: Object}
    is: >-
      if object.kind = "Job" then negativeInJob("spec.", object.ownSettings)
      else if object.kind = "CronJob" then negativeInJob("spec.jobTemplate.spec.", object.jobSettings)
      + ifNegative("spec.successfulJobsHistoryLimit", text(object.successfulJobsKept) otherwise "")
      + ifNegative("spec.failedJobsHistoryLimit", text(object.failedJobsKept) otherwise "")
      else ifNegative("spec.replicas", object.writtenReplicas) + ifNegative("spec.minReadySeconds", object.minReady)
      + ifNegative("spec.minReplicas", text(object.minReplicas) otherwise "")
      + (if object.kind = "StatefulSet" then ifNegative("spec.updateStrategy.rollingUpdate.partition", object.updateStrategy.partition)
      else ifNegative("spec.revisionHistoryLimit", text(object.revisionHistoryLimit) otherwise ""))
  updateErrors:
    about: The errors in how a workload replaces its Pods.
    given: {object: Object}
    is: >-
      if object.kind = "Deployment" then strategyErrors("spec.strategy", object.strategy, "Recreate")
      + (if object.deadlineSeconds is present and object.deadlineSeconds <= (wholeNumber(object.minReady) otherwise 0)
      then ["spec.progressDeadlineSeconds: must be greater than minReadySeconds"] else [])
      else if object.kind = "DaemonSet" then strategyErrors("spec.updateStrategy", object.updateStrategy, "OnDelete")
      else unlessAmong("spec.concurrencyPolicy", object.concurrency, ["Allow", "Forbid", "Replace"])
  podErrors:
    about: The errors for a template that its controller cannot use, although its Pod is valid.
    given: {object: Object}
    is: >-
      unlessAmong("the restartPolicy of its template", object.written.restartPolicy,
      if object.kind in ["Job", "CronJob"] then ["OnFailure", "Never"] else ["Always"])
      + (list of "spec.template.metadata.labels: `selector` does not match template `labels`" for key in keys of object.selectedLabels
      where object.podLabels is not empty and (object.podLabels[key] otherwise "") != object.selectedLabels[key]
      and matches(key + object.selectedLabels[key] + (object.podLabels[key] otherwise ""), "[^${]*"))
  lowestLimit:
    about: The limit that follows from minAllowed, at the ratio that the container has. 0 if the limit stays.
    given: {scaler: Object, container: Container, resource: text}
    is: >-
      if (policyFor(scaler, container, resource).values otherwise "") = "RequestsOnly" then 0
      else scaledBy(policyFor(scaler, container, resource).least[resource], container.resources.limits[resource],
      container.resources.requests[resource], resource) otherwise 0
  canOutgrow:
    about: Whether a VerticalPodAutoscaler has no bound for a container, or one at which its replicas alone exceed a quota.
    given: {scaler: Object, quota: ResourceQuota, name: text}
    is: >-
      matches(name, "(requests.|limits.)?(cpu|memory)") and scaler.updateMode != "Off"
      and (any target in objects where target.kind = scaler.resized.kind and target.name = scaler.resized.name
      and (any pod in target.created where any container in pod.containers
      where mayExceed(scaler, container, name, target.replicas, amountOf(quota.hard, name))))
  mayExceed:
    about: The same for one container, under one key of a quota.
    given: {scaler: Object, container: Container, name: text, number: int64, allowed: quantity}
    is: >-
      chosenPolicy(scaler, container) is absent
      or (any resource in ["cpu", "memory"] where endsWith(name, resource) and policyFor(scaler, container, resource) is present
      and not (startsWith(name, "limits.") and chosenPolicy(scaler, container).values = "RequestsOnly")
      and (no most in [chosenPolicy(scaler, container).most] where resource in keys of most
      and amountOf(multipliedBy(most, number), resource) <= allowed))
  asksForIstio:
    about: Whether a Pod or its namespace turns Istio's injection on, and neither turns it off.
    given: {pod: Template}
    let:
      inject: setting(pod, "sidecar.istio.io/inject")
      injection: inherited(pod, "istio-injection")
      revision: inherited(pod, "istio.io/rev")
      isAnySet: inject + injection + revision is not empty
    is: inject != "false" and injection != "disabled" and isAnySet
