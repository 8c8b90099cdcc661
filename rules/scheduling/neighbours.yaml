# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: neighbours
version: 0.1.0
about: Whether another Pod on the node keeps a Pod away, because it holds a host port, or because of a required anti-affinity.
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]
for each: {host: "[node]", own: "[newcomer]"}  # only with a Node, and if podlaw has found a host port or an anti-affinity

rules:
- name: port in use
  about: The Pod does not fit beside a Pod that holds one of its host ports.
  source: nodeports.Filter, lifecycle.generalFilter
  when: portHolder(own) is present
  choose: noFreePorts
  into: lacking
  examples:
  - given:
      container: {}
      other: {}
      allocatable: {pods: 9}
      newcomer.spec.containers: [{ports: [{hostPort: 80}]}]
      neighbours: [{spec: {containers: [{ports: [{hostPort: 80}]}]}}]
    concludes: {fits: false, fitReasons: ["node(s) didn't have free ports for the requested pod ports"]}
  - given:
      container: {}
      other: {}
      allocatable: {pods: 9}
      newcomer.spec.containers: [{ports: [{hostPort: 80}]}]
      neighbours: [{spec: {containers: [{ports: [{hostPort: 80, protocol: UDP}]}]}}]
    silent: true

- name: host port
  about: Another Pod on the node holds one of the Pod's host ports, so the Pod does not fit there.
  source: nodeports.Filter, lifecycle.generalFilter
  let:
    holder: portHolder(own)
    port: if holder is absent then absent else sharedPort(own, holder)
  when: holder is present and port is present
  warn: "{noFreePorts}"
  explain:
    summary: >-
      message "Pod {holder.name} holds host port {port.hostNumber}/{port.protocol}, so the Pod cannot run beside it; "
      + "use another port or another node"
  examples:
  - given:
      container: {}
      other: {}
      node: {}
      newcomer.spec: {hostNetwork: true, containers: [{ports: [{containerPort: 80}]}]}
      neighbours: [{spec: {containers: [{ports: [{hostPort: 80}]}]}}]
    warns: ["node(s) didn't have free ports for the requested pod ports"]
  - about: a Pod that runs on the node has its ports
    given:
      container: {}
      other: {}
      node: {}
      pod: {metadata: {uid: u}, spec: {nodeName: node}}
      newcomer.spec.containers: [{ports: [{hostPort: 80}]}]
      neighbours: [{spec: {containers: [{ports: [{hostPort: 80}]}]}}]
    silent: true

- name: anti-affinity
  about: >-
    The scheduler compares the labels of namespaces and the topology of all nodes, which a request does not show. The kubelet
    ignores an anti-affinity, so it does not matter for a Pod that is bound.
  source: interpodaffinity.Filter
  let:
    avoided: first other in countedPods where (any its in settingsOf(other) where avoids(own, its))
    avoiding: first other in countedPods where (any its in settingsOf(other) where avoids(its, own))
  when: pod.boundNode is empty
  first:
  - when: avoided is present
    conclude:
      missingForFit: '"pod.spec.affinity.podAntiAffinity"'
      whyMissingForFit: 'message "matches Pod {avoided.name}, which is on the node; use another node"'
    keep: first
  - when: avoiding is present
    conclude:
      missingForFit: '"pod.metadata.labels"'
      whyMissingForFit: 'message "match the required anti-affinity of Pod {avoiding.name}, which is on the node; use another node"'
    keep: first
  examples:
  - given:
      container: {}
      allocatable: {pods: 9}
      other: {}
      neighbours: [{metadata: {labels: {app: db}}}]
      newcomer.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: db}}}]
    concludes: {missingForFit: pod.spec.affinity.podAntiAffinity}
  - given:
      container: {}
      other: {}
      allocatable: {pods: 9}
      newcomer: {}
      neighbours: [{spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {}}]}}}}]
    concludes: {missingForFit: pod.metadata.labels}
  - given:
      container: {}
      allocatable: {pods: 9}
      other: {}
      neighbours: [{metadata: {labels: {app: db}}}]
      newcomer.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: web}}}]
    silent: true

internal: true
define:
  noFreePorts:
    about: The scheduler's words for a host port that is in use.
    is: '"node(s) didn''t have free ports for the requested pod ports"'
  settingsOf:
    about: A Pod on the node among the `neighbours`, as a list that is empty if it was not supplied.
    given: {other: Pod}
    let: {found: "item(neighbours, other.position)"}
    is: if found is present then [found] else []
  portHolder:
    about: The first Pod on the node that holds a host port which the Pod of the request still needs.
    given: {own: Neighbour}
    is: if hasArrived or own.heldPorts is empty then absent else (first other in countedPods where sharedPort(own, other) is present)
  sharedPort:
    about: The first host port of the Pod of the request that another Pod holds too (framework.HostPortInfo.CheckConflict).
    given: {own: Neighbour, other: Pod}
    let:
      held: list of port for its in settingsOf(other) for port in its.heldPorts
    is: >-
      first wanted in own.heldPorts where (any port in held
      where port.hostNumber = wanted.hostNumber and port.protocol = wanted.protocol
      and (port.address = wanted.address or "0.0.0.0" in [port.address, wanted.address]))
  heldPorts:
    about: The ports that a Pod holds on its node while it runs, with their defaults (util.GetHostPorts, v1.defaultHostNetworkPorts).
    given: {owner: Neighbour}
    let:
      lasting: owner.portOwners + (list of one for one in owner.initPortOwners where one.restartPolicy = "Always")
    is: >-
      list of NodePort(
      hostNumber: if port.hostNumber in ["", "0"] then port.innerNumber else port.hostNumber,
      innerNumber: port.innerNumber,
      protocol: if port.protocol is empty then "TCP" else port.protocol,
      address: if port.address is empty then "0.0.0.0" else port.address)
      for one in lasting for port in one.listedPorts
      where port.hostNumber not in ["", "0"] or (owner.hostNetworkText = "True" and port.innerNumber is not empty)
  avoids:
    about: Whether a required anti-affinity of a Pod may match another Pod.
    given: {owner: Neighbour, target: Neighbour}
    is: any term in owner.avoidedPods where coversNamespace(term, owner, target) and coversLabels(term, owner, target)
  coversNamespace:
    about: Whether a term may be about the namespace of a Pod. A Pod without a namespace can be in any.
    given: {term: AvoidedPods, owner: Neighbour, target: Neighbour}
    let:
      names: if term.namespaces is empty then [owner.namespace] else term.namespaces
    is: term.namespaceSelector is present or target.namespace is empty or "" in names or target.namespace in names
  coversLabels:
    about: Whether a term may select the labels of a Pod. The API server adds the owner's values for the keys that the term lists.
    given: {term: AvoidedPods, owner: Neighbour, target: Neighbour}
    is: >-
      term.selector is present
      and (every key in unmatchedKeys(term.wantedLabels, target.labels)
      where hasVariable([key] + valuesOfLabel(term.wantedLabels, key) + valuesOfLabel(target.labels, key)))
      and (every one in term.requirements
      where meetsRequirement(one, valuesOfLabel(target.labels, one.key)) or hasVariable([one.key] + one.values))
      and (no key in unmatchedKeys(owner.labels, target.labels) where key in term.sameKeys)
      and (every key in term.otherKeys where key not in owner.labels or key in unmatchedKeys(owner.labels, target.labels))
