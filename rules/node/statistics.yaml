# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: statistics
version: 0.4.2
about: >-
  Warnings about statistics that belong to no Pod, and about Pods that have none. `summaryEntry` in pods.yaml says how the two are
  matched.

rules:
- name: without Pod
  source: podlaw
  for each: {entry: unmatchedEntries}
  let:
    problem: >-
      if entry.name is empty and entry.uid is empty
      then message "an entry of the summary, because pods[{entry.position}].podRef.name is missing"
      else message "the statistics of Pod {quoted(entry.name)} (namespace {quoted(entry.namespace)}, UID {quoted(entry.uid)}), because
      they match no Pod in the input, or the summary lists that Pod again"
  warn: podlaw ignores {problem}
  explain: {at: 'message "summary.pods[{entry.position}].podRef"'}
  examples:
  - about: another UID is another Pod, whatever its name
    given: {first: {}, statistics: {podRef: {name: web, uid: old}}}
    warns: ['podlaw ignores the statistics of Pod "web" (namespace "", UID "old"), because they match no Pod in the input, or the summary lists that Pod again']
  - about: two Pods that share their statistics use no second entry
    given: {first: {}, second: {metadata: {name: api, uid: web}}, summary: {pods: [{podRef: {uid: web}}, {podRef: {uid: old}}]}}
    warns: ['podlaw ignores the statistics of Pod "" (namespace "", UID "old"), because they match no Pod in the input, or the summary lists that Pod again']
  - about: an entry that names no Pod belongs to none of several
    given: {nodePods: [{metadata: {name: web}}, {metadata: {name: api}}], summary: {pods: [{podRef: {}}]}}
    warns: ["podlaw ignores an entry of the summary, because pods[0].podRef.name is missing"]
  - {about: but to a single one, given: {nodePods: [{metadata: {name: web}}], summary: {pods: [{podRef: {}}]}}, silent: true}
  - given: {nodePods: [{metadata: {name: web}}], summary: {pods: [{podRef: {name: api}}]}}
    warns: ['podlaw ignores the statistics of Pod "api" (namespace "", UID ""), because they match no Pod in the input, or the summary lists that Pod again']
  - {about: matched by UID, given: {first: {}, statistics: {}}, silent: true}
  - {about: by name if the entry has no UID, given: {first: {}, statistics: {podRef: {name: web, namespace: default}}}, silent: true}
  - {about: or if the Pod has none, given: {first: {metadata: {name: web}}, statistics: {podRef: {name: web, uid: u}}}, silent: true}
  - about: by the annotation of a mirror Pod
    given: {first: {metadata: {uid: u, annotations: {kubernetes.io/config.mirror: web}}}, statistics: {}}
    silent: true
  - about: an assumed usage keeps the match
    given: {first: {podlaw: {presence: running}}, statistics: {}, assumedUsage: {memory: "1"}}
    silent: true

- name: missing
  source: eviction.cachedStatsFunc
  for each: {pod: podsWithoutStatistics where not pod.isStarting}
  let:
    source: if metrics is empty then "the summary has" else "the metrics have"
    effect: if metrics is empty then "the kubelet ranks such a Pod first" else "podlaw ranks it first, but the kubelet may not"
  warn: "{source} no statistics of Pod {pod.nameOnNode}; {effect}"
  explain: {at: 'message "nodePods[{pod.position}].metadata"', topic: '"missingStatistics"'}
  examples:
  - about: the kubelet may have what the metrics API lacks
    given: {first: {metadata: {name: web}}, summary: {}, metrics: [{kind: NodeMetrics}]}
    warns: ["the metrics have no statistics of Pod web; podlaw ranks it first, but the kubelet may not"]
  - given: {first: {metadata: {name: web}}, statistics: {podRef: {name: web, namespace: shop}}}
    warns: [the summary has no statistics of Pod web; the kubelet ranks such a Pod first]
  - {given: {first: {podlaw: {presence: new}}, second: {podlaw: {presence: duplicate}}, summary: {}}, silent: true}
  - {about: the kubelet does not know a nominated Pod, given: {first: {status: {nominatedNodeName: a}}, summary: {}}, silent: true}
  - about: until it is bound
    given: {first: {spec: {nodeName: a}, status: {nominatedNodeName: a}}, summary: {}}
    warns: [the summary has no statistics of Pod web; the kubelet ranks such a Pod first]
  - about: a Pod of another node needs no statistics, and makes no name ambiguous
    given: {first: {}, second: {metadata: {name: web, namespace: shop}, podlaw: {presence: elsewhere}}, summary: {}}
    warns: [the summary has no statistics of Pod web; the kubelet ranks such a Pod first]

- name: starting
  source: eviction.cachedStatsFunc
  let: {names: list of pod.nameOnNode for pod in podsWithoutStatistics where pod.isStarting}
  when: names is not empty
  warn: 'Pods that are starting have no statistics yet, and go first until they have: {join(names, ", ")}'
  explain: {at: '"nodePods"'}
  examples:
  - about: one warning for all
    given: {first: {status: {phase: Pending}}, second: {status: {phase: Running, containerStatuses: [{state: {waiting: {}}}]}}, summary: {}}
    warns: ["Pods that are starting have no statistics yet, and go first until they have: web, api"]
  - about: a container runs
    given: {first: {status: {containerStatuses: [{state: {waiting: {}}}, {state: {running: {}}}]}}, summary: {}}
    silent: true
  - {about: an init container is measured, given: {first: {status: {phase: Pending}}, statistics: {}}, silent: true}
  - about: the Pod of the request is no neighbour
    given: {first: {status: {phase: Pending}, podlaw: {presence: running}}, summary: {}}
    silent: true

internal: true
define:
  podsWithoutStatistics:
    about: The Pods that run on the node, and have no statistics.
    is: list of pod for pod in activePods where pod.statistics is absent
  unmatchedEntries:
    about: The statistics that belong to no Pod. On most nodes, counting the UIDs that are matched saves a search for each.
    let:
      matchedUids: distinct(list of pod.summaryEntry.uid for pod in nodePods where pod.summaryEntry is present)
    is: >-
      if size(matchedUids) = size(summary.pods) then []
      else list of entry for entry in summary.pods where entry.position not in matchedEntries
  matchedEntries:
    about: The positions of the statistics that belong to a Pod.
    is: list of pod.summaryEntry.position for pod in nodePods where pod.summaryEntry is present
