# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: sidecars
version: 0.5.1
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
    defaulting: >-
      first candidate in pod.appliedRanges where (any bounds in candidate.items
      where bounds.type = "Container" and mayExceedDefault(pod, injector, bounds.defaultLimits))
    hasPodLevelResources: pod.resources.requests + pod.resources.limits is not empty
    written: >-
      list of container for container in pod.containers + pod.initContainers where container.name in knownInjectors[injector].containers
    # The first reason why the unknown container matters. Without one, it is empty, and there is no warning.
    risk: >-
      if key is present then message "ResourceQuota {quotaOf(key)} may reject the Pod"
      else if range is present then message "LimitRange {range.name} may reject the Pod"
      else if defaulting is present then message "its request may be above the default limit of LimitRange {defaulting.name}"
      else if hasPodLevelResources then "the pod-level resources may be too small for it"
      else if (knownInjectors[injector].mayLackRequests otherwise false) and object.scalesOnWholePod
      then message "{object.autoscalerTitle} cannot scale unless it has requests"
      else ""
  when: risk is not empty and (every container in written where isPlaceholder(pod, container, injector))
  warn: "{injector} will add a container that was not checked, and {risk}. `podlaw why --dry-run` asks the cluster"
  explain:
    onPage: 'message "{injector} will add a container that was not checked, and {risk}. To check it, paste a Pod from your cluster"'
    shownAs: '"open"'
    topic: if key is present or range is present or defaulting is present or hasPodLevelResources then absent else "scaling"
    isNote: 'if (knownInjectors[injector].isNote otherwise false) or written is not empty then "true" else absent'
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
  - given:
      template: {quotaUsage: {}}
      podMetadata: {annotations: {linkerd.io/inject: enabled, config.linkerd.io/proxy-cpu-request: 251m}}
      limitRanges.0.spec: {limits: [{type: Container, default: {cpu: 250m}}]}
    warns:
    - >-
      Linkerd will add a container that was not checked, and its request may be above the default limit of LimitRange bounds.
      `podlaw why --dry-run` asks the cluster
  - given:
      template: {quotaUsage: {}}
      podMetadata: {annotations: {linkerd.io/inject: enabled, config.linkerd.io/proxy-cpu-request: 250m}}
      limitRanges.0.spec: {limits: [{type: Container, default: {cpu: 250m}}]}
    silent: true
  - about: the sidecar has a limit of its own, so it gets no default
    given:
      template: {quotaUsage: {}}
      podMetadata:
        annotations: {linkerd.io/inject: enabled, config.linkerd.io/proxy-cpu-request: 251m, config.linkerd.io/proxy-cpu-limit: 500m}
      limitRanges.0.spec: {limits: [{type: Container, default: {cpu: 250m}}]}
    silent: true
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
  - about: Linkerd skips a Pod on the network of its node
    given: {podMetadata: {annotations: {linkerd.io/inject: enabled}}, podSpec: {hostNetwork: true}}
    silent: true
  - about: the Pod vetoes what its namespace asks for
    given:
      podMetadata: {labels: {sidecar.istio.io/inject: "false"}}
      second: {kind: Namespace, metadata: {labels: {istio-injection: enabled}}}
    silent: true
  - about: an init container does not hinder an autoscaler
    given: {template: {quotaUsage: {}}, podMetadata: {annotations: {instrumentation.opentelemetry.io/inject-java: "true"}}, autoscaler: {}}
    silent: true
  - about: a stored Pod gets no more containers
    given: {object: {kind: Pod, metadata: {name: web, uid: a}}, podMetadata: {annotations: {linkerd.io/inject: enabled}}}
    silent: true

internal: true
define:
  mayExceedDefault:
    about: Whether annotations can leave a sidecar with a default limit that is below its request.
    given: {pod: Template, injector: text, defaults: quantities}
    is: >-
      any row in keys of sidecarAmounts where (sidecarAmounts[row].injector otherwise "") = injector
      and (any name in keys of defaults where name = (sidecarAmounts[row].resource otherwise "") and mayRequestMore(pod, row, defaults[name]))
  mayRequestMore:
    about: The same for a row of `sidecarAmounts`. An empty limit, or one of 0, removes the limit that the injector would set.
    given: {pod: Template, row: text, defaultLimit: quantity}
    let:
      request: sidecarAnnotation(pod, row, sidecarAmounts[row].request otherwise "")
      limit: sidecarAnnotation(pod, row, sidecarAmounts[row].limit otherwise "")
      removesLimit: limit is present and limit in ["", "0"]
    is: >-
      if request is absent then removesLimit
      else (limit is absent or removesLimit) and (contains(request, "$") or (quantity(request) otherwise 0) > defaultLimit)
  sidecarAnnotation:
    about: An annotation of a Pod about its sidecar. Linkerd also takes it from the Namespace.
    given: {pod: Template, row: text, name: text}
    is: pod.annotations[name] otherwise (if startsWith(row, "Linkerd") then namespace.annotations[name] else absent)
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
  switchValue:
    about: The value that one of an injector's switches has for a Pod.
    given: {pod: Template, injector: text, name: text}
    is: if name in knownInjectors[injector].podSwitches then setting(pod, name) else inherited(pod, name)
  isInjectedBy:
    about: Whether a Pod or its namespace turns an injector on, and nothing turns it off.
    given: {pod: Template, injector: text}
    let:
      settings: list of switchValue(pod, injector, name) for name in switchesOf(injector)
      onValues: knownInjectors[injector].onValues
      isOn: any word in settings where (if onValues is empty then word not in ["", "false"] else lowercased(word) in onValues)
    is: isOn and isEligibleFor(pod, injector)
  isEligibleFor:
    about: Whether nothing keeps an injector from changing a Pod, once it is turned on.
    given: {pod: Template, injector: text}
    let:
      isSkipped: (knownInjectors[injector].skipsHostNetwork otherwise false) and pod.hostNetworkText = "True"
    is: not isSkipped and not isVetoed(pod, injector)
  isVetoed:
    about: Whether a Pod or its namespace turns an injector off, whatever the other says.
    given: {pod: Template, injector: text}
    is: any name in switchesOf(injector) where name + "=" + switchValue(pod, injector, name) in knownInjectors[injector].vetoes
  hasSwitch:
    about: Whether some labels or annotations concern an injector.
    given: {entries: map of text}
    is: any name in keys of entries where name in allSwitches
  namespaceHasSwitch:
    about: Whether the Namespace has such a label or annotation.
    is: namespace is present and (hasSwitch(namespace.labels) or hasSwitch(namespace.annotations))
  injectors:
    about: The well-known injectors that a Pod asks for.
    given: {pod: Template}
    let:
      # Most Pods have no switch at all, and this is quicker than trying each injector.
      mayAsk: namespaceHasSwitch or hasSwitch(pod.labels) or hasSwitch(pod.annotations)
    is: list of injector for injector in keys of knownInjectors where mayAsk and isInjectedBy(pod, injector)
