# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: sidecars
version: 0.2.3
about: Warns if a webhook will add a container that no manifest shows, and its unknown resources can matter.

rules:
- name: injected
  about: podlaw recognizes the injectors of Istio, Linkerd, Kuma, Consul, Vault, Dapr and OpenTelemetry.
  source: the documentation of each injector
  for each:
    object: objects where object.kind != "Pod" or object.existing is absent
    pod: object.templates where pod.kind = "Pod"
    injector: pod.injectors
  let:
    # A key of a ResourceQuota for cpu or memory that counts this Pod, and a LimitRange with bounds for it.
    key: first name in keys of pod.quotaUsage where matches(resourceOf(name), "(requests[.]|limits[.])?(cpu|memory)")
    range: >-
      first candidate in pod.appliedRanges where (any bounds in candidate.items
      where bounds.type in ["Container", "Pod"] and bounds.minimums + bounds.maximums + bounds.ratios is not empty)
    hasPodLevelResources: pod.resources.requests + pod.resources.limits is not empty
    mayLackRequests: injector in ["Linkerd", "Dapr", "Consul", "OpenTelemetry"]
    # The first reason why the unknown container matters. Without one, it is empty, and there is no warning.
    risk: >-
      if key is present then message "ResourceQuota {quotaOf(key)} may reject the Pod"
      else if range is present then message "LimitRange {range.name} may reject the Pod"
      else if hasPodLevelResources then "the pod-level resources may be too small for it"
      else if mayLackRequests and object.scalesOnWholePod then message "{object.autoscalerTitle} cannot scale unless it has requests"
      else ""
  when: risk is not empty and (no container in pod.containers + pod.initContainers where container.name = sidecarOf[injector])
  warn: "{injector} will add a container that was not checked, and {risk}. `podlaw why --dry-run` asks the cluster"
  explain: {shownAs: '"open"'}
  examples:
  - given: {podMetadata: {annotations: {linkerd.io/inject: enabled}}}
    warns:
    - >-
      Linkerd will add a container that was not checked, and ResourceQuota q may reject the Pod. `podlaw why --dry-run` asks the
      cluster
  - given:
      template: {quotaUsage: {}}
      podSpec: {}
      second: {kind: Namespace, metadata: {labels: {istio-injection: enabled}}}
      limitRanges.0.spec: {limits: [{type: Container, max: {cpu: 1}}]}
    warns:
    - >-
      Istio will add a container that was not checked, and LimitRange bounds may reject the Pod. `podlaw why --dry-run` asks the
      cluster
  - given: {template: {quotaUsage: {}}, podMetadata: {annotations: {linkerd.io/inject: enabled}}, podSpec: {resources: {limits: {cpu: 1}}}}
    warns:
    - >-
      Linkerd will add a container that was not checked, and the pod-level resources may be too small for it. `podlaw why --dry-run`
      asks the cluster
  - about: pod-level requests must cover those of all containers
    given:
      template: {quotaUsage: {}}
      podMetadata: {annotations: {linkerd.io/inject: enabled}}
      podSpec: {resources: {requests: {cpu: 1}}}
    warns:
    - >-
      Linkerd will add a container that was not checked, and the pod-level resources may be too small for it. `podlaw why --dry-run`
      asks the cluster
  - given: {template: {quotaUsage: {}}, podMetadata: {annotations: {dapr.io/enabled: "true"}}, autoscaler: {}}
    warns:
    - >-
      Dapr will add a container that was not checked, and HorizontalPodAutoscaler second cannot scale unless it has requests.
      `podlaw why --dry-run` asks the cluster
  - about: the Pod overrides its namespace
    given:
      podMetadata: {annotations: {linkerd.io/inject: disabled}}
      second: {kind: Namespace, metadata: {annotations: {linkerd.io/inject: enabled}}}
    silent: true
  - about: a sidecar adds nothing to the number of Pods
    given: {template: {quotaUsage: {q/pods: 1}}, podMetadata: {annotations: {linkerd.io/inject: enabled}}}
    silent: true
  - about: the manifest has the sidecar already
    given: {podMetadata: {annotations: {linkerd.io/inject: enabled}}, podSpec: {containers: [{name: linkerd-proxy}]}}
    silent: true
  - about: a stored Pod gets no more containers
    given: {object: {kind: Pod, metadata: {name: web, uid: a}}, podMetadata: {annotations: {linkerd.io/inject: enabled}}}
    silent: true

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
  scalesOnWholePod:
    about: Whether an autoscaler measures the utilization of whole Pods, for which each container needs a request.
    given: {object: Object}
    is: any metric in object.utilizations where metric.container is empty
  namespace:
    about: The Namespace, if the input has it.
    is: last object in objects where object.kind = "Namespace"
  setting:
    about: A label or annotation of a Pod.
    given: {pod: Template, name: text}
    is: pod.labels[name] otherwise pod.annotations[name] otherwise ""
  inherited:
    about: A label or annotation of a Pod, or else that of its namespace.
    given: {pod: Template, name: text}
    is: >-
      if setting(pod, name) is not empty or namespace is absent then setting(pod, name)
      else namespace.labels[name] otherwise namespace.annotations[name] otherwise ""
  asksForIstio:
    about: Whether a Pod or its namespace turns Istio's injection on, and neither turns it off.
    given: {pod: Template}
    let:
      inject: setting(pod, "sidecar.istio.io/inject")
      injection: inherited(pod, "istio-injection")
      revision: inherited(pod, "istio.io/rev")
      isAnySet: inject + injection + revision is not empty
    is: inject != "false" and injection != "disabled" and isAnySet
  injectors:
    about: The well-known injectors that a Pod asks for.
    given: {pod: Template}
    is: >-
      (if pod.asksForIstio then ["Istio"] else [])
      + (if inherited(pod, "linkerd.io/inject") in ["enabled", "ingress"] then ["Linkerd"] else [])
      + (if inherited(pod, "kuma.io/sidecar-injection") in ["enabled", "true"] then ["Kuma"] else [])
      + (if setting(pod, "consul.hashicorp.com/connect-inject") = "true" then ["Consul"] else [])
      + (if setting(pod, "vault.hashicorp.com/agent-inject") = "true" then ["Vault"] else [])
      + (if setting(pod, "dapr.io/enabled") = "true" then ["Dapr"] else [])
      + (if inherited(pod, "sidecar.opentelemetry.io/inject") not in ["", "false"] then ["OpenTelemetry"] else [])
