# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: injectors
version: 0.3.0
about: >-
  The well-known webhooks that add containers to a Pod. sidecars.yaml and injector-signs.yaml read the table below, so a further injector
  only needs a row there. The rules here are about a placeholder, which is a container that its injector completes.
for each:
  object: objects where object.uid is empty
  pod: object.templates
  # A Namespace that is not in the input may turn the injector on.
  injector: keys of knownInjectors where isInjectedBy(pod, injector) or (namespace is absent and isEligibleFor(pod, injector))
  container: pod.containers + pod.initContainers where isPlaceholder(pod, container, injector)

rules:
- name: placeholder
  about: podlaw gives this warning if a Pod is rejected as it is written, but can be admitted once its placeholder is completed.
  source: Istio, inject.reapplyOverwrittenContainers
  warn: "{injector} fills in the amounts that container {container.name} lacks. To have them checked, set them yourself"
  examples:
  - question: placeholders
    given: {podMetadata: {labels: {sidecar.istio.io/inject: "true"}}, podSpec: {containers: [{name: istio-proxy, image: auto}]}}
    warns: ["Istio fills in the amounts that container istio-proxy lacks. To have them checked, set them yourself"]
  - about: the Namespace is unknown
    question: placeholders
    given: {podSpec: {containers: [{name: istio-proxy, image: auto}]}}
    warns: ["Istio fills in the amounts that container istio-proxy lacks. To have them checked, set them yourself"]
  - about: the Namespace does not turn Istio on
    question: placeholders
    given: {podSpec: {containers: [{name: istio-proxy, image: auto}]}, second: {kind: Namespace}}
    silent: true
  - about: a gateway
    question: placeholders
    given:
      podMetadata: {labels: {sidecar.istio.io/inject: "true"}, annotations: {inject.istio.io/templates: gateway}}
      podSpec: {containers: [{name: istio-proxy, image: auto}]}
    silent: true

- name: filled amounts
  about: If annotations give any amounts, Istio fills in only those. Otherwise, it fills in all four from the settings of the cluster.
  source: Istio, injection-template.yaml
  let:
    isAnnotated: any name in amountAnnotations where pod.annotations[name] is present
  conclude:
    filledAmounts: >-
      list of filledAmount(pod, container, side, resource) for side in ["requests", "limits"] for resource in ["cpu", "memory"]
      where not isAnnotated or annotatedAmount(pod, side, resource) is present
  keep: first
  examples:
  - question: placeholders
    given:
      podMetadata: {labels: {sidecar.istio.io/inject: "true"}}
      podSpec: {containers: [{name: istio-proxy, image: auto, resources: {requests: {cpu: 50m}}}]}
    concludes:
      filledAmounts:
      - {container: istio-proxy, side: requests, resource: cpu, usual: 100m, least: 50m}
      - {container: istio-proxy, side: requests, resource: memory, usual: 128Mi, least: 1Mi}
      - {container: istio-proxy, side: limits, resource: cpu, usual: "2", least: 50m}
      - {container: istio-proxy, side: limits, resource: memory, usual: 1Gi, least: 1Mi}
  - question: placeholders
    given:
      podMetadata: {labels: {sidecar.istio.io/inject: "true"}, annotations: {sidecar.istio.io/proxyCPULimit: 300m}}
      podSpec: {containers: [{name: istio-proxy, image: auto}]}
    concludes: {filledAmounts: [{container: istio-proxy, side: limits, resource: cpu, usual: 300m, least: 300m}]}

internal: true
tables:
  knownInjectors:
    about: What turns each injector on, and what it adds.
    by: [injector]
    gives:
      podSwitches: list of text       # labels or annotations of the Pod
      switches: list of text          # the same, but the Namespace can set them too
      onValues: list of text          # in lower case; if this is empty, any value but "false" turns it on
      vetoes: list of text            # KEY=VALUE turns it off, whatever the other switches say
      containers: list of text        # a Pod with one of these has been injected already
      placeholderImage: text          # ... unless that container has this image
      templatesKey: text              # the annotation that makes a Pod a gateway, which gets no amounts
      skipsHostNetwork: boolean
      mayLackRequests: boolean        # whether it can keep an autoscaler from measuring the Pod
      isNote: boolean                 # whether --strict lets the warning pass
    rows:
      Istio:
        podSwitches: [sidecar.istio.io/inject]
        switches: [istio-injection, istio.io/rev]
        vetoes: [sidecar.istio.io/inject=false, istio-injection=disabled]
        containers: [istio-proxy]
        placeholderImage: auto
        templatesKey: inject.istio.io/templates
        skipsHostNetwork: true
      Linkerd:
        switches: [linkerd.io/inject]
        onValues: [enabled, ingress]
        containers: [linkerd-proxy]
        skipsHostNetwork: true
        mayLackRequests: true
      Kuma: {switches: [kuma.io/sidecar-injection], onValues: [enabled, "true"], containers: [kuma-sidecar]}
      Consul:
        podSwitches: [consul.hashicorp.com/connect-inject]
        onValues: ["true", t, "1"]
        containers: [consul-dataplane]
        mayLackRequests: true
      Vault: {podSwitches: [vault.hashicorp.com/agent-inject], onValues: ["true", t, "1"], containers: [vault-agent]}
      Dapr: {podSwitches: [dapr.io/enabled], onValues: ["true", t, "1", "yes", "y", "on"], containers: [daprd], mayLackRequests: true}
      OpenTelemetry: {switches: [sidecar.opentelemetry.io/inject], containers: [otc-container], mayLackRequests: true}
      OpenTelemetry's instrumentation:
        switches:
        - instrumentation.opentelemetry.io/inject-apache-httpd
        - instrumentation.opentelemetry.io/inject-dotnet
        - instrumentation.opentelemetry.io/inject-go
        - instrumentation.opentelemetry.io/inject-java
        - instrumentation.opentelemetry.io/inject-nginx
        - instrumentation.opentelemetry.io/inject-nodejs
        - instrumentation.opentelemetry.io/inject-python
        containers:
        - opentelemetry-auto-instrumentation
        - opentelemetry-auto-instrumentation-dotnet
        - opentelemetry-auto-instrumentation-java
        - opentelemetry-auto-instrumentation-nodejs
        - opentelemetry-auto-instrumentation-python
        - otel-agent-source-container-clone
        isNote: true
  istioAmounts:
    about: The annotation that sets each amount of Istio's proxy, and the default of Istio's chart.
    by: [amount]
    gives: {annotation: text, usual: text}
    rows:
      requests.cpu: {annotation: sidecar.istio.io/proxyCPU, usual: 100m}
      requests.memory: {annotation: sidecar.istio.io/proxyMemory, usual: 128Mi}
      limits.cpu: {annotation: sidecar.istio.io/proxyCPULimit, usual: "2"}
      limits.memory: {annotation: sidecar.istio.io/proxyMemoryLimit, usual: 1Gi}
  sidecarAmounts:
    about: The annotations that set the request and the limit of a sidecar.
    by: [amount]
    gives: {injector: text, resource: text, request: text, limit: text}
    rows:
      Istio cpu: {injector: Istio, resource: cpu, request: sidecar.istio.io/proxyCPU, limit: sidecar.istio.io/proxyCPULimit}
      Istio memory: {injector: Istio, resource: memory, request: sidecar.istio.io/proxyMemory, limit: sidecar.istio.io/proxyMemoryLimit}
      Linkerd cpu:
        injector: Linkerd
        resource: cpu
        request: config.linkerd.io/proxy-cpu-request
        limit: config.linkerd.io/proxy-cpu-limit
      Linkerd memory:
        injector: Linkerd
        resource: memory
        request: config.linkerd.io/proxy-memory-request
        limit: config.linkerd.io/proxy-memory-limit
      Linkerd storage:
        injector: Linkerd
        resource: ephemeral-storage
        request: config.linkerd.io/proxy-ephemeral-storage-request
        limit: config.linkerd.io/proxy-ephemeral-storage-limit
      Consul cpu:
        injector: Consul
        resource: cpu
        request: consul.hashicorp.com/sidecar-proxy-cpu-request
        limit: consul.hashicorp.com/sidecar-proxy-cpu-limit
      Consul memory:
        injector: Consul
        resource: memory
        request: consul.hashicorp.com/sidecar-proxy-memory-request
        limit: consul.hashicorp.com/sidecar-proxy-memory-limit
      Vault cpu:
        injector: Vault
        resource: cpu
        request: vault.hashicorp.com/agent-requests-cpu
        limit: vault.hashicorp.com/agent-limits-cpu
      Vault memory:
        injector: Vault
        resource: memory
        request: vault.hashicorp.com/agent-requests-mem
        limit: vault.hashicorp.com/agent-limits-mem
      Vault storage:
        injector: Vault
        resource: ephemeral-storage
        request: vault.hashicorp.com/agent-requests-ephemeral
        limit: vault.hashicorp.com/agent-limits-ephemeral
      Dapr cpu:
        injector: Dapr
        resource: cpu
        request: dapr.io/sidecar-cpu-request
        limit: dapr.io/sidecar-cpu-limit
      Dapr memory:
        injector: Dapr
        resource: memory
        request: dapr.io/sidecar-memory-request
        limit: dapr.io/sidecar-memory-limit

define:
  switchesOf:
    about: All labels and annotations that turn an injector on or off.
    given: {injector: text}
    is: knownInjectors[injector].podSwitches + knownInjectors[injector].switches
  allSwitches:
    about: The switches of all injectors.
    is: list of name for injector in keys of knownInjectors for name in switchesOf(injector)
  isPlaceholder:
    about: Whether an injector will complete a container with requests and limits.
    given: {pod: Template, container: Container, injector: text}
    let:
      isGateway: matches(pod.annotations[knownInjectors[injector].templatesKey otherwise ""] otherwise "", "(.*[, ])?gateway([, ].*)?")
      image: knownInjectors[injector].placeholderImage otherwise ""
    is: image is not empty and container.imageName = image and container.name in knownInjectors[injector].containers and not isGateway
  amountAnnotations:
    about: The annotations that set amounts of a placeholder.
    is: list of istioAmounts[name].annotation otherwise "" for name in keys of istioAmounts
  annotatedAmount:
    about: The request or limit that a Pod's annotation gives its placeholder.
    given: {pod: Template, side: text, resource: text}
    is: pod.annotations[istioAmounts[side + "." + resource].annotation otherwise ""]
  filledAmount:
    about: What a placeholder gets if it lacks a request or limit.
    given: {pod: Template, container: Container, side: text, resource: text}
    let:
      annotated: annotatedAmount(pod, side, resource)
      smallest: container.resources.requests[resource] otherwise (if resource = "cpu" then 1m else 1Mi)
      usual: annotated otherwise istioAmounts[side + "." + resource].usual otherwise ""
      least: annotated otherwise message "{smallest}"
    is: "FilledAmount(container: container.name, side: side, resource: resource, usual: usual, least: least)"
