ruleset: house-rules
version: 1.0.0
stage: houseRules
for each: {container: pod.allContainers}
let: {limit: 'enforcedLimit(pod, container, "memory")'}
rules:
- name: memory limit
  # The fallback keeps the rejection if the caller sends no Namespace. Without it, the Pod would be "not checked".
  when: limit is absent and (namespace.labels["memory-limits"] otherwise "") != "optional"
  deny: container {container.name} has no memory limit
  except:
  - {when: 'pod.labels["team"] = "search"', until: 2027-03-31, owner: search team, reason: new importer}
  examples:
  - given: {container: {}, pod.metadata: {labels: {team: search}}, time: "2027-03-30T23:59:59Z"}
    warns: ["container app has no memory limit (excepted until 2027-03-31, search team: new importer)"]
  - given: {container: {}, pod.metadata: {labels: {team: search}}, time: "2027-03-31T00:00:00Z"}
    denies: [container app has no memory limit]
  - {given: {container: {}, namespace: {metadata: {labels: {memory-limits: optional}}}}, silent: true}
- name: large memory limit
  when: limit is present and limit > 8Gi and pod.priorityClassName != "memory-heavy"
  deny: 'container {container.name} has a memory limit of {limit}: more than 8Gi needs the PriorityClass memory-heavy'
  examples:
  - given: {container: {limits: {memory: 9Gi}}}
    denies: ["container app has a memory limit of 9Gi: more than 8Gi needs the PriorityClass memory-heavy"]
  - {given: {container: {limits: {memory: 8Gi}}}, silent: true}
  - {given: {container: {limits: {memory: 9Gi}}, pod.spec: {priorityClassName: memory-heavy}}, silent: true}
- name: memory ratio
  when: amount(container.limits["memory"] otherwise 0) > amount(container.requests["memory"]) * 4
  warn: container {container.name} may use more than 4 times the memory that it requests
  examples:
  - given: {container: {limits: {memory: 5Gi}, requests: {memory: 1Gi}}}
    warns: [container app may use more than 4 times the memory that it requests]
  - {given: {container: {limits: {memory: 4Gi}, requests: {memory: 1Gi}}}, silent: true}
- name: image tag
  when: isLatest(container.image)
  deny: container {container.name} uses the latest image {container.image}
  examples:
  - {given: {pod.spec.containers.0: {image: "registry:5000/app"}}, denies: ["container app uses the latest image registry:5000/app"]}
  - {given: {pod.spec.containers.0: {image: "registry:5000/app:1.2"}}, silent: true}
