# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: defaults-in-force
version: 0.1.1
about: >-
  Which requests and limits of a stored Pod are not its own: LimitRanger set them when the Pod was created, and listed
  them in an annotation. A Pod that replaces it gets those of the LimitRanges that apply then.
on: [CREATE]

rules:
# A clause of the annotation reads `cpu, memory request for container app`. Semicolons separate the clauses.
- name: default of a LimitRange
  source: limitranger.mergePodResourceRequirements
  for each:
    container: pod.allContainers
    side: '["request", "limit"]'
    clause: 'split(after(pod.annotation, "LimitRanger plugin set: "), "; ")'
  let:
    field: container.path + ".resources." + side + "s"
    resources: split(upTo(clause, " " + side + " for "), ", ")
  when: endsWith(clause, " " + side + " for " + container.role + " " + container.name)
  conclude:
    defaultsInForce[field]: resources
  examples:
  - given:
      pod.metadata:
        annotations:
          kubernetes.io/limit-ranger: "LimitRanger plugin set: cpu, memory request for container app; cpu limit for container app"
      container: {requests: {cpu: 100m, memory: 128Mi}, limits: {cpu: 500m, memory: 1Gi}}
    question: defaultsInForce
    concludes: {defaultsInForce: {"spec.containers[0].resources.requests": [cpu, memory], "spec.containers[0].resources.limits": [cpu]}}
