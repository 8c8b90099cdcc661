# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: resize-on-node
version: 0.2.0
about: >-
  From 1.36, the plugins NodeDeclaredFeatureValidator and PodResizeValidator reject a resize that the Pod's node can never carry
  out. Other Pods do not count.
on: [UPDATE/resize]
for each: {host: "[hostNode]"}  # only for requests with a Node

rules:
- name: declared features
  source: nodedeclaredfeatures.validatePodUpdate
  since: "1.36"
  let: {names: 'join(undeclaredFeatures(host), ", ")'}
  when: isResizedOn(host) and names is not empty
  deny: pod update requires features {names} which are not available on node "{pod.boundNode}"
  explain:
    summary: >-
      message "node {pod.boundNode} does not list {names} in status.declaredFeatures, so it cannot carry out this resize; "
      + "upgrade its kubelet, or replace the Pod instead"
  examples:
  - given:
      container: {}
      oldContainer: {}
      podLevel: {requests: {cpu: 2}}
      oldPodLevel: {requests: {cpu: 1}}
      oldPod.spec.nodeName: a
      hostNode: {metadata: {name: a}}
    denies: ['pod update requires features InPlacePodLevelResourcesVerticalScaling which are not available on node "a"']
  - given:
      container: {}
      oldContainer: {}
      podLevel: {requests: {cpu: 2}}
      oldPodLevel: {requests: {cpu: 1}}
      oldPod.spec.nodeName: a
      hostNode: {metadata: {name: a}, status: {declaredFeatures: [InPlacePodLevelResourcesVerticalScaling]}}
    silent: true

- name: operating system
  source: podresize.validateLinuxNode
  since: "1.36"
  let: {system: 'host.systemLabel otherwise "linux"'}
  when: isResizedOn(host) and undeclaredFeatures(host) is empty and system != "linux"
  deny: pod resize is only supported on linux nodes, node "{pod.boundNode}" is "{system}"
  explain:
    summary: 'message "node {pod.boundNode} runs {system}, and only a Pod on Linux can be resized; replace the Pod instead"'
  examples:
  - given:
      container: {requests: {cpu: 2}}
      oldContainer: {requests: {cpu: 1}}
      oldPod.spec.nodeName: a
      hostNode: {metadata: {name: a, labels: {kubernetes.io/os: windows}}}
    denies: ['pod resize is only supported on linux nodes, node "a" is "windows"']
  - about: nothing changes
    given: {container: {}, oldContainer: {}, oldPod.spec.nodeName: a, hostNode: {metadata: {name: a, labels: {kubernetes.io/os: windows}}}}
    silent: true

- name: allocatable
  source: podresize.validateRequestsWithinAllocatable
  since: "1.36"
  let:
    isLinux: (host.systemLabel otherwise "linux") = "linux"
    offered: if host.allocatableList is present then host.allocatable else host.capacity
    # A Node that lists neither its number of Pods nor the resource is incomplete, and says nothing about that resource.
    exceeded: >-
      list of name for name in ["cpu", "memory"]
      where (name in offered or "pods" in offered) and (pod.totalRequests[name] otherwise 0) > (offered[name] otherwise 0)
    inKubernetesWords: >-
      list of message "{name}, requested: {asPluginPrints(pod.totalRequests, name)}, allocatable: {asPluginPrints(offered, name)}"
      for name in exceeded
    forPeople: >-
      list of message "{pod.totalRequests[name] otherwise 0} {name}, but node {pod.boundNode} "
      + message "has {shownAllocatable(offered, name)} allocatable"
      for name in exceeded
  when: isResizedOn(host) and undeclaredFeatures(host) is empty and isLinux and needsAllocatableCheck and exceeded is not empty
  deny: 'node didn''t have enough allocatable resources: {join(inKubernetesWords, "; ")}'
  explain:
    summary: '"the Pod would request " + join(forPeople, ", and ") + "; request less, or replace the Pod on a larger node"'
  examples:
  - given:
      container: {requests: {cpu: 6}}
      oldContainer: {requests: {cpu: 1}}
      oldPod.spec.nodeName: a
      hostNode: {metadata: {name: a}, status: {allocatable: {cpu: 3900m}}}
    denies: ["node didn't have enough allocatable resources: cpu, requested: 6000, allocatable: 3900"]
  - given:
      container: {requests: {cpu: 3900m, memory: 1Gi}}
      oldContainer: {requests: {cpu: 1, memory: 1Gi}}
      oldPod.spec.nodeName: a
      hostNode: {metadata: {name: a}, status: {allocatable: {cpu: 3900m}}}
    silent: true

internal: true
define:
  isResizedOn:
    about: Whether a resize changes a Pod that is bound to a Node. A Node without a name counts as that of the Pod.
    given: {host: Node}
    is: >-
      pod.boundNode is not empty and host.nodeName in ["", pod.boundNode]
      and (differsAt(pod, oldPod, resourceFields) or pod.resizesVolumes)
  undeclaredFeatures:
    about: The features that a resize needs and a Node does not declare. Before 1.38, a resize keeps the existing volumes.
    given: {host: Node}
    let:
      resizesInitContainer: >-
        any container in pod.initContainers
        where not container.sidecar and (any old in oldPod.initContainers
        where old.position = container.position and differsAt(container, old, ["resources"]))
      needed: >-
        (if differsAt(pod, oldPod, ["spec.resources"]) then ["InPlacePodLevelResourcesVerticalScaling"] else [])
        + (if resizesInitContainer then ["InPlacePodVerticalScalingInitContainers"] else [])
        + (if pod.resizesVolumes then ["InPlacePodVerticalScalingMemoryBackedVolumes"] else [])
    is: list of name for name in needed where name not in host.declaredFeatures
  needsAllocatableCheck:
    about: Whether the requests are compared with the node. From 1.38, that happens only if one of them changes.
    versions:
    - {until: "1.38", is: "true"}
    - since: "1.38"
      is: >-
        differsAt(pod, oldPod,
        ["spec.resources.requests", "spec.containers[*].resources.requests", "spec.initContainers[*].resources.requests"])
  asPluginPrints:
    about: An amount in thousandths of cpu, or in bytes.
    given: {amounts: quantities, name: text}
    is: if name = "cpu" then milliValue(amounts[name] otherwise 0) else value(amounts[name] otherwise 0)
  shownAllocatable:
    about: An amount of a node for people. A Node reports its memory in Ki or bytes.
    given: {amounts: quantities, name: text}
    let: {share: "amounts[name] otherwise 0"}
    is: if name = "cpu" then text(share) else message "{share as bytes rounded down}"
