# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: injector-signs
version: 0.1.0
about: >-
  The names that sidecars.yaml looks for. A call about a single Pod runs the rule in that file only if the Pod or its Namespace has one
  of these labels or annotations, so that other calls lose no time. If you add an injector there, add its names here.

rules:
- name: names
  source: the documentation of each injector
  conclude:
    injectorKeys: >-
      ["sidecar.istio.io/inject", "istio-injection", "istio.io/rev", "linkerd.io/inject", "kuma.io/sidecar-injection",
      "consul.hashicorp.com/connect-inject", "vault.hashicorp.com/agent-inject", "dapr.io/enabled", "sidecar.opentelemetry.io/inject"]
    injectedNames: '["istio-proxy", "linkerd-proxy", "kuma-sidecar", "consul-dataplane", "vault-agent", "daprd", "otc-container"]'
  examples:
  - question: injectorSigns
    given: {objects: []}
    concludes:
      injectorKeys: [sidecar.istio.io/inject, istio-injection, istio.io/rev, linkerd.io/inject, kuma.io/sidecar-injection,
        consul.hashicorp.com/connect-inject, vault.hashicorp.com/agent-inject, dapr.io/enabled, sidecar.opentelemetry.io/inject]
      injectedNames: [istio-proxy, linkerd-proxy, kuma-sidecar, consul-dataplane, vault-agent, daprd, otc-container]
