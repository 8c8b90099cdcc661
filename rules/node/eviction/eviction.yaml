ruleset: eviction
version: 0.3.0
about: >-
  Which Pod would go first if the signal that a request asks about ran short: the first of the ranking that is not protected.
  Whether the kubelet evicts one now is decided in node-pressure-eviction.yaml.

rules:
- name: eviction
  source: eviction.synchronize, evictPod
  when: signal is present and ranked is not empty
  conclude:
    ranking: list of one.name for one in ranked
    evicted: if firstEvictable is present then firstEvictable.name else ""
    skipped: >-
      if firstEvictable is present then list of one.name for one in before(ranked, firstEvictable)
      else list of one.name for one in ranked
  examples:
  - about: a protected Pod is ranked, but skipped
    given:
      first: {metadata: {name: web, uid: web, annotations: {kubernetes.io/config.source: file}}, spec: {containers: [{name: app}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {memory: {workingSetBytes: 2000}}
      secondStatistics: {memory: {workingSetBytes: 1000}}
      signal: memory.available
    concludes: {ranking: [web, api], evicted: api, skipped: [web]}

- name: no figures
  about: Without measurements of the resource, the ranking counts 0 for all Pods, and says nothing about the real node.
  source: podlaw
  when: signal is present and ranked is not empty and resourceOf[signal] in unmeasuredResources
  conclude: {unknown: '[withoutFigures(resourceOf[signal], "ranks")]'}
  examples:
  - given: {first: {}, statistics: {}, signal: pid.available}
    concludes: {unknown: [{part: ranks, input: "summary.pods[*].process_stats", reason: "is missing, so there is no order for pids"}]}
  - {given: {first: {}, statistics: {process_stats: {process_count: 0}}, signal: pid.available}, silent: true}
  - {given: {summary: {}, signal: pid.available}, silent: true}

internal: true
define:
  firstEvictable:
    about: The first Pod of the ranking that is not protected.
    is: first one in ranked where not one.pod.isProtected
