# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: limit-range-selection
version: 0.1.0
about: Which LimitRanges of its namespace apply to a Pod.
on: [CREATE, UPDATE/resize]

internal: true
define:
  appliesTo:
    internal: false
    about: Whether a LimitRange sets the defaults of a Pod and checks its bounds. In Kubernetes, all do, unless the Pod is being deleted.
    given: {range: LimitRange, pod: Pod}
    is: not pod.isBeingDeleted

rules:
- name: skipped LimitRanges
  about: Fixes, diagnoses and the rules about namespaces leave these out.
  source: limitranger.runLimitFunc
  let:
    names: list of range.name for range in limitRanges where not appliesTo(range, pod)
  when: names is not empty
  conclude: {skippedLimitRanges: sorted(names)}
  examples:
  - on: UPDATE/resize
    given:
      container: {}
      oldContainer: {}
      oldPod.metadata: {name: web, deletionTimestamp: "2026-01-01T00:00:00Z"}
      pod.metadata: {name: web, deletionTimestamp: "2026-01-01T00:00:00Z"}
      limitRange: {max: {cpu: 1}}
    concludes: {skippedLimitRanges: [bounds]}
  - given: {container: {}, limitRange: {max: {cpu: 1}}}
    silent: true
