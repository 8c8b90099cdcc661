# Caps the memory limits of all sidecars together. `sum of` skips an unlimited container, so the rule also looks for one.
# If several sidecars share a pod-level limit, the sum counts that limit for each of them.
ruleset: sidecar-limits
version: 1.0.0
stage: houseRules
rules:
- name: memory
  let:
    hasUnlimited: any c in pod.sidecars where enforcedLimit(pod, c, "memory") is absent
    total: sum of enforcedLimit(pod, c, "memory") for c in pod.sidecars
  when: hasUnlimited or total > 1Gi
  deny: the sidecars need memory limits of at most 1Gi together
  examples:
  - given: {container: {}, sidecar: {}}
    denies: [the sidecars need memory limits of at most 1Gi together]
