# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: sidecars
version: 0.2.3
about: Webhooks add containers that no manifest shows. Their resources depend on the installation.

rules:
- name: injected
  about: podlaw recognizes the injectors of Istio, Linkerd, Kuma, Consul, Vault, Dapr and OpenTelemetry.
  source: the documentation of each injector
  for each:
    object: objects where object.kind != "Pod" or object.existing is absent
    pod: object.templates where pod.kind = "Pod"
    injector: pod.injectors
  let:
    key: first name in keys of pod.quotaUsage where matches(resourceOf(name), "(requests[.]|limits[.])?(cpu|memory)")
    range: >-
      first candidate in pod.appliedRanges where (any bounds in candidate.items
      where bounds.type in ["Container", "Pod"] and bounds.minimums + bounds.maximums + bounds.ratios is not empty)
    risk: >-
      if key is present then message "ResourceQuota {quotaOf(key)} may reject the Pod"
      else if range is present then message "LimitRange {range.name} may reject the Pod"
      else if pod.resources.requests + pod.resources.limits is not empty then "the pod-level resources may be too small for it"
      else if injector in ["Linkerd", "Dapr", "Consul", "OpenTelemetry"] and (any metric in object.utilizations where metric.container is empty)
      then message "{object.autoscalerTitle} cannot scale unless it has requests" else ""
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
    given: {template: {quotaUsage: {}}, podMetadata: {annotations: {linkerd.io/inject: enabled}}, podSpec: {resources: {requests: {cpu: 1}}}}
    warns:
    - >-
      Linkerd will add a container that was not checked, and the pod-level resources may be too small for it. `podlaw why --dry-run`
      asks the cluster
  - given: {template: {quotaUsage: {}}, podMetadata: {annotations: {dapr.io/enabled: "true"}}, autoscaler: {}}
    warns:
    - >-
      Dapr will add a container that was not checked, and HorizontalPodAutoscaler second cannot scale unless it has requests.
      `podlaw why --dry-run` asks the cluster
  - given:
      podMetadata: {annotations: {linkerd.io/inject: disabled}}
      second: {kind: Namespace, metadata: {annotations: {linkerd.io/inject: enabled}}}
    silent: true
  - given: {template: {quotaUsage: {q/pods: 1}}, podMetadata: {annotations: {linkerd.io/inject: enabled}}}
    silent: true
  - given: {podMetadata: {annotations: {linkerd.io/inject: enabled}}, podSpec: {containers: [{name: linkerd-proxy}]}}
    silent: true
  - about: a stored Pod gets no more containers
    given: {object: {kind: Pod, metadata: {name: web, uid: a}}, podMetadata: {annotations: {linkerd.io/inject: enabled}}}
    silent: true

internal: true
tables:
  sidecarOf:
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
  namespace:
    about: The Namespace, if the input has it.
    is: last object in objects where object.kind = "Namespace"
  setting:
    about: A label or annotation of a Pod.
    given: {pod: Template, name: text}
    is: pod.labels[name] otherwise pod.annotations[name] otherwise ""
  inherited:
    about: The same, or else that of its namespace.
    given: {pod: Template, name: text}
    is: >-
      if setting(pod, name) is not empty or namespace is absent then setting(pod, name)
      else namespace.labels[name] otherwise namespace.annotations[name] otherwise ""
  asksForIstio:
    about: Whether a Pod or its namespace turns Istio's injection on, and neither turns it off.
    given: {pod: Template}
    is: >-
      setting(pod, "sidecar.istio.io/inject") != "false" and inherited(pod, "istio-injection") != "disabled"
      and setting(pod, "sidecar.istio.io/inject") + inherited(pod, "istio-injection") + inherited(pod, "istio.io/rev") is not empty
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
