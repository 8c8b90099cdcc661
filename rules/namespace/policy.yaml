# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/policy.schema.json
policy: kubernetes-namespace
version: 0.1.0
about: Whether the workloads of a namespace get all their Pods, can be updated and can scale, and how much quota that takes.
operations: [CREATE]
shares: [withSidecars, inheritsLabels]

questions:
- question: workloads
  internal: true
  about: What happens when the objects of a namespace are applied together, and how much quota they need.
  stages: [demands, apply, controllers]
  needs: [objects]
  answers: [quotaNeeds, smallestPods, largestPods]
  as given: true
- question: injectorSigns
  internal: true
  about: The names by which the warning about injected sidecars recognizes an injector.
  stages: [injectorSigns]
  answers: [injectorKeys, injectedNames]
  as given: true
  in reports: false
- question: placeholders
  internal: true
  about: Which amounts an injector fills into a container that a manifest has only in part.
  stages: [placeholders]
  needs: [objects]
  answers: [filledAmounts]
  as given: true
  in reports: false

stages:
- stage: demands
  about: What each object needs, and all of them together.
  rulesets: [demands, quota-needs]
- stage: apply
  about: What the API server rejects at once, in the order of the input.
  code: 403
  rulesets: [apply, workload-settings]
- stage: controllers
  about: What runs short later, or depends on timing.
  rulesets:
  - quota-room
  - rolling-updates
  - autoscalers
  - vertical-autoscalers
  - references
  - history
  - lingering-pods
  - quota-keys
  - uncounted
  - sidecars
  - unknown-usage
- stage: injectorSigns
  internal: true
  about: The labels, annotations and containers of well-known injectors.
  questions only: true
  rulesets: [injector-signs]
- stage: placeholders
  internal: true
  about: The containers that injectors complete.
  questions only: true
  rulesets: [injectors]
