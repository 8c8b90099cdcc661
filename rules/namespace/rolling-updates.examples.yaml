examples of:
  stuck:
  - about: no strategy helps if the new Pods do not fit even alone
    given: {hard: {cpu: 2}, used: {cpu: 1}, template: {copies: 3}, status: {replicas: 3}}
    warns:
    - "a rolling update gets stuck: ResourceQuota q allows no extra Pod, and maxUnavailable comes to 0. Raise cpu of quota q to 4"
  - given: {hard: {cpu: 2}, template: {}, second: {kind: Job, templates: [{copies: 1, quotaUsage: {q/cpu: 1}}]}}
    warns:
    - >-
      a rolling update gets stuck while Jobs run: ResourceQuota q allows no extra Pod, and maxUnavailable comes to 0.
      Raise cpu of quota q to 3, or set maxSurge: 0 and maxUnavailable: 1, which stops the only Pod first.
      If it is stuck already, also run `kubectl rollout restart`
  - given:
      hard: {cpu: 4}
      object: {kind: DaemonSet}
      template: {}
      spec: {updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}
      nodeCount: 4
    warns:
    - >-
      a rolling update gets stuck: ResourceQuota q allows no extra Pod, and maxUnavailable comes to 0. Raise cpu of quota q
      to 5, or set maxSurge: 0 and maxUnavailable: 1, which stops one Pod first.
      If it is stuck already, also run `kubectl rollout restart`
  - about: smaller Pods cannot start while the stored ones fill the quota
    given:
      hard: {cpu: 4}
      used: {cpu: 4}
      object: {stored: {kind: Deployment, status: {replicas: 2}, templates: [{quotaUsage: {q/cpu: 2}}]}}
      template: {copies: 2}
    warns:
    - >-
      a rolling update gets stuck: ResourceQuota q allows no extra Pod, and maxUnavailable comes to 0. Raise cpu of quota q
      to 5, or set maxSurge: 0 and maxUnavailable: 1, which stops one Pod first.
      If it is stuck already, also run `kubectl rollout restart`
  - about: with 4 replicas, maxUnavailable comes to 1
    given: {hard: {cpu: 4}, template: {copies: 4}}
    silent: true
  - given: {hard: {cpu: 1}, template: {}, spec: {strategy: {type: Recreate}}}
    silent: true
  - given: {hard: {cpu: 1}, template: {}, rollingUpdate: {maxSurge: 0}}
    silent: true
  - about: a StatefulSet deletes a Pod before it replaces it
    given: {hard: {cpu: 1}, object: {kind: StatefulSet}, template: {}}
    silent: true
  - given: {hard: {cpu: 1}, object: {kind: StatefulSet}, template: {copies: 2}, status: {replicas: 2}}
    silent: true

  slow:
  - about: the update cannot finish, which quota-keys/outgrown reports
    given: {hard: {cpu: 3}, used: {cpu: 1}, template: {copies: 4}, status: {replicas: 4}}
    silent: true
  - about: only the old Pods need what the namespace outgrows
    given:
      resourceQuotas: [{metadata: {name: q}, spec: {hard: {cpu: 4, memory: 4}}, status: {usedByReplacements: {memory: 9}}}]
      template: {copies: 3}
      rollingUpdate: {maxSurge: 2}
      objects.0.stored: {kind: Deployment, status: {replicas: 3}, templates: [{quotaUsage: {q/cpu: 1, q/memory: 1}}]}
    warns: ["a rolling update will be slow: ResourceQuota q allows 1 of 2 extra Pods. Raise cpu of quota q to 5, or set maxSurge: 1"]
  - given: {hard: {cpu: 4}, template: {copies: 3}, rollingUpdate: {maxSurge: 67%}}
    warns: ["a rolling update will be slow: ResourceQuota q allows 1 of 3 extra Pods. Raise cpu of quota q to 6, or set maxSurge: 1"]
  - about: the second quota has less left
    given:
      hard: {cpu: 3}
      resourceQuotas.1: {metadata: {name: small}, spec: {hard: {cpu: 2}}}
      template: {copies: 2, quotaUsage: {q/cpu: 1, small/cpu: 1}}
      rollingUpdate: {maxSurge: 2, maxUnavailable: 1}
    warns:
    - >-
      a rolling update will be slow: ResourceQuota small allows no extra Pod. Raise cpu of quota q to 4 and cpu of quota small to 4,
      or set maxSurge: 0 and maxUnavailable: 1, which stops one Pod first
  - about: there are never more extra Pods than replicas
    given: {hard: {cpu: 4}, template: {copies: 2}, rollingUpdate: {maxSurge: 5}}
    silent: true
  - given: {hard: {cpu: 4}, template: {copies: 3}}
    silent: true

  not checked:
  - given: {hard: {cpu: 1}, template: {}, rollingUpdate: {maxSurge: $SURGE}}
    warns:
    - "its update strategy was not checked, and ResourceQuota q allows only 0 of up to 1 extra Pod. Raise cpu of quota q to 2 to be safe"
  - about: the second quota has less left
    given:
      hard: {cpu: 3}
      resourceQuotas.1: {metadata: {name: small}, spec: {hard: {cpu: 2}}}
      template: {copies: 2, quotaUsage: {q/cpu: 1, small/cpu: 1}}
      object: {kind: Rollout}
    warns:
    - >-
      its update strategy was not checked, and ResourceQuota small allows only 0 of up to 2 extra Pods. Raise cpu of quota q to 4 and
      cpu of quota small to 4 to be safe
