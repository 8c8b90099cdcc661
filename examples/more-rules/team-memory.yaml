# Gives each team its own maximum. A Pod without the label, or of another team, gets the value of `otherwise`.
ruleset: team-memory
version: 1.0.0
stage: houseRules
tables:
  maxMemory: {by: [team], gives: quantity, rows: {search: 64Gi, shop: 32Gi}, otherwise: 8Gi}
rules:
- name: maximum
  let:
    most: maxMemory[pod.metadata.labels["team"]]
  when: pod.totalRequests["memory"] > most
  deny: the Pod requests more than {most} of memory
  examples:
  - given: {container: {requests: {memory: 33Gi}}, pod.metadata: {labels: {team: shop}}}
    denies: [the Pod requests more than 32Gi of memory]
