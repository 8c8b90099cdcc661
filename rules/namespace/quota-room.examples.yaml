examples of:
  needed:
  - about: finished Pods count, unless they are outside the scope of the quota or not stored
    given:
      hard: {count/pods: 3}
      resourceQuotas.0.status: {finishedPods: 9}
      resourceQuotas.0.spec.scopes: [BestEffort]
      object: {kind: Job}
      template: {quotaUsage: {q/count/pods: 1}, rejection: quota-limits/exceeded}
      objects.1:
        kind: Pod
        metadata: {uid: a}
        byKind: {Pod: {status: {phase: Succeeded}}}
        templates: [{copies: 1, quotaUsage: {q/count/pods: 1}}]
      objects.2:
        kind: Pod
        metadata: {uid: b}
        byKind: {Pod: {status: {phase: Failed}}}
        templates: [{copies: 1, quotaUsage: {q/count/pods: 1}}]
      objects.3: {kind: Pod, metadata: {uid: c}, byKind: {Pod: {status: {phase: Failed}}}, templates: [{}]}
      objects.4: {kind: Pod, byKind: {Pod: {status: {phase: Failed}}}, templates: [{copies: 1, quotaUsage: {q/count/pods: 1}}]}
    warns:
    - >-
      the namespace needs 4 count/pods, but ResourceQuota q (scope BestEffort) allows 3. The count includes 2 finished Pods, which you can
      delete. If that is not enough, raise count/pods of quota q to 4
  - about: a cluster has told their number
    given:
      hard: {count/pods: 1}
      resourceQuotas.0.status: {used: {count/pods: 1}, finishedPods: 1}
      object: {kind: Job}
      template: {quotaUsage: {q/count/pods: 1}, rejection: quota-limits/exceeded}
    warns:
    - >-
      the namespace needs 2 count/pods, but ResourceQuota q allows 1. The count includes 1 finished Pod, which you can delete. If that is
      not enough, raise count/pods of quota q to 2
  - about: a limit with a fraction of a byte is not rounded
    given:
      hard: {memory: 1.1Gi}
      object: {kind: Job}
      template: {quotaUsage: {q/memory: 2Gi}, rejection: quota-limits/exceeded}
    warns: ["the namespace needs 2Gi memory, but ResourceQuota q allows 1181116006400m. Raise memory of quota q to 2Gi"]
  - about: none has finished
    given:
      hard: {count/pods: 1}
      used: {count/pods: 1}
      object: {kind: Job}
      template: {quotaUsage: {q/count/pods: 1}, rejection: quota-limits/exceeded}
    warns: ["the namespace needs 2 count/pods, but ResourceQuota q allows 1. Raise count/pods of quota q to 2"]
  - about: a limit of 0 is a ban, and its scope shows the way out
    given:
      resourceQuotas:
      - {metadata: {name: q}, spec: {hard: {pods: 0}, scopes: [BestEffort]}}
      - {metadata: {name: r}, spec: {scopes: [Terminating]}}
      template: {quotaUsage: {q/pods: 1}, rejection: quota-limits/exceeded}
    warns: ["ResourceQuota q (scope BestEffort) allows no pods. Set a cpu or memory request"]
  - given:
      hard: {cpu: 0}
      resourceQuotas.0.spec.scopeSelector.matchExpressions:
      - {scopeName: PriorityClass, operator: In, values: [high, urgent]}
      - {scopeName: Terminating, operator: Exists}
      template: {rejection: quota-limits/exceeded}
    warns: ["ResourceQuota q (scope PriorityClass In high/urgent, Terminating) allows no cpu. Ask the owner of quota q what to use instead"]
  - about: the default of an init container sets the amount of the Pod
    given:
      hard: {cpu: 2}
      object: {kind: Job}
      template:
        quotaUsage: {q/cpu: 4}
        rejection: quota-limits/exceeded
        defaults: [{path: "spec.initContainers[0]", container: init, list: requests, resource: cpu, amount: 4, limitRange: sizes}]
    warns:
    - >-
      the namespace needs 4 cpu, but ResourceQuota q allows 2. Container init has no cpu request of its own: LimitRange sizes adds 4.
      Set what it needs, or raise cpu of quota q to 4
  - about: it does so even with 1.2Gi, which Kubernetes stores in thousandths of a byte
    given:
      hard: {memory: 1Gi}
      object: {kind: Job}
      template:
        copies: 5
        quotaUsage: {q/memory: 1.2Gi}
        rejection: quota-limits/exceeded
        defaults: [{path: "spec.initContainers[0]", container: init, list: requests, resource: memory, amount: 1.2Gi, limitRange: sizes}]
    warns:
    - >-
      the namespace needs 6Gi memory, but ResourceQuota q allows 1Gi. Container init has no memory request of its own: LimitRange sizes
      adds 1288490188800m. Set what it needs, or raise memory of quota q to 6Gi
  - about: beside 1.2Gi, a default of 1229Mi is just over half of the Pod
    given:
      hard: {memory: 2Gi}
      object: {kind: Job}
      template:
        copies: 5
        quotaUsage: {q/memory: 2457.8Mi}
        rejection: quota-limits/exceeded
        defaults: [{path: "spec.containers[0]", container: app, list: requests, resource: memory, amount: 1229Mi, limitRange: sizes}]
    warns:
    - >-
      the namespace needs 12289Mi memory, but ResourceQuota q allows 2Gi. Container app has no memory request of its own: LimitRange sizes
      adds 1229Mi. Set what it needs, or raise memory of quota q to 12289Mi
  - about: a sidecar runs beside the others, so its default adds up
    given:
      hard: {cpu: 2}
      object: {kind: Job}
      template:
        object: {spec: {initContainers: [{name: init}, {name: proxy, restartPolicy: Always}]}}
        quotaUsage: {q/cpu: 4}
        rejection: quota-limits/exceeded
        defaults:
        - {path: "spec.initContainers[0]", container: init, list: requests, resource: cpu, amount: 3, limitRange: sizes}
        - {path: "spec.initContainers[1]", container: proxy, list: requests, resource: cpu, amount: 3, limitRange: sizes}
    warns:
    - >-
      the namespace needs 4 cpu, but ResourceQuota q allows 2. Container proxy has no cpu request of its own: LimitRange sizes adds 3.
      Set what it needs, or raise cpu of quota q to 4
  - about: these defaults play no part, or only a small one
    given:
      hard: {cpu: 2}
      object: {kind: Job}
      template:
        quotaUsage: {q/cpu: 4}
        rejection: quota-limits/exceeded
        defaults:
        - {path: "spec.initContainers[0]", container: init, list: requests, resource: cpu, amount: 3, limitRange: sizes}
        - {container: app, list: requests, resource: cpu, amount: 2, limitRange: sizes}
        - {container: app, list: limits, resource: cpu, amount: 4, limitRange: sizes}
    warns: ["the namespace needs 4 cpu, but ResourceQuota q allows 2. Raise cpu of quota q to 4"]
  - given: {hard: {cpu: 2}, template: {copies: 3, quotaUsage: {q/cpu: 3}, rejection: quota-limits/exceeded}}
    warns: ["the namespace needs 9 cpu, but ResourceQuota q allows 2. Raise cpu of quota q to 12 (with updates and scaling)"]

  replicas:
  - about: a long number of bytes is rounded up
    given: {hard: {memory: 2Gi}, template: {copies: 3, quotaUsage: {q/memory: 1000000001}}, spec: {strategy: {type: Recreate}}}
    warns: ["ResourceQuota q allows 2 of 3 replicas. Raise memory of quota q to 2862Mi, or run 2 replicas"]
  - about: so is a fraction of a byte
    given: {hard: {memory: 3Gi}, template: {copies: 3, quotaUsage: {q/memory: 1.1Gi}}, spec: {strategy: {type: Recreate}}}
    warns: ["ResourceQuota q allows 2 of 3 replicas. Raise memory of quota q to 3380Mi, or run 2 replicas"]
  - given: {hard: {cpu: 1}, template: {copies: 2}}
    warns: ["ResourceQuota q allows 1 of 2 replicas. Raise cpu of quota q to 3 (with updates and scaling)"]
  - given: {hard: {cpu: 2, pods: 1}, object: {kind: StatefulSet}, template: {copies: 3, quotaUsage: {q/cpu: 1, q/pods: 1}}}
    warns: ["ResourceQuota q allows 1 of 3 replicas. Raise cpu of quota q to 3 and pods of quota q to 3, or run 1 replica"]
  - about: a stored StatefulSet may have its claims already
    given:
      hard: {requests.storage: 1Gi}
      object: {kind: StatefulSet, metadata: {name: web, uid: a}}
      template: {copies: 2}
      objects.0.templates.1: {copies: 2, object: {kind: PersistentVolumeClaim}, quotaUsage: {q/requests.storage: 1Gi}}
    warns:
    - >-
      ResourceQuota q allows 1 of 2 replicas, if their claims do not exist yet. Raise requests.storage of quota q to 2Gi, or run 1
      replica
  - about: the usage is that of its own Pods
    given: {hard: {cpu: 3}, used: {cpu: 3}, object: {metadata: {name: web, uid: a}}, template: {copies: 3}, status: {replicas: 3}}
    silent: true
  - given: {hard: {cpu: 1000}, template: {copies: 1001}, rollingUpdate: {maxSurge: 100%}}
    warns:
    - >-
      ResourceQuota q allows 1000 of 1001 replicas. Raise cpu of quota q to 2002 (with updates and scaling), or run 500
      replicas so that an update has room
  - about: a key to which no update adds is left to the workload that exceeds it
    given:
      hard: {cpu: 5, memory: 2Gi}
      template: {copies: 6}
      second: {kind: StatefulSet, templates: [{object: {kind: Pod}, copies: 2, quotaUsage: {q/memory: 1.1Gi}}]}
    warns:
    - >-
      ResourceQuota q allows 5 of 6 replicas. Raise cpu of quota q to 8 (with updates and scaling), or run 4 replicas so that an update
      has room
    - ResourceQuota q allows 1 of 2 replicas. Raise memory of quota q to 2253Mi, or run 1 replica
  - about: an update counts even if it adds less than the rounding to whole Mi
    given: {hard: {memory: 1Mi, limits.memory: 1.5Mi}, template: {copies: 6, quotaUsage: {q/memory: 0.2Mi, q/limits.memory: 0.2Mi}}}
    warns:
    - >-
      ResourceQuota q allows 5 of 6 replicas. Raise memory of quota q to 2Mi and limits.memory of quota q to 2Mi (with updates and
      scaling), or run 4 replicas so that an update has room

  together:
  - about: a Pod before all workloads is safe
    given:
      hard: {cpu: 2}
      object: {kind: Pod, templates: [{object: {kind: Pod}, quotaUsage: {q/cpu: 1}}]}
      second: {kind: Job, templates: [{copies: 2, quotaUsage: {q/cpu: 1}}]}
    warns: ["all objects together need 3 cpu, but ResourceQuota q allows 2, so what is created last is rejected. Raise cpu of quota q to 3"]
  - about: no quota rejects itself
    given: {hard: {resourcequotas: 0}, object: {kind: ResourceQuota, metadata: {name: q}}}
    silent: true
  - about: fewer replicas do not help here
    given: {hard: {count/controllerrevisions.apps: 0}, object: {kind: StatefulSet}, template: {}}
    warns:
    - >-
      all objects together need 1 count/controllerrevisions.apps, but ResourceQuota q allows 0, so what is created last is
      rejected. Ask the owner of quota q what to use instead

  Helm hook:
  - about: before the installation, the Deployment does not exist
    given:
      hard: {cpu: 2}
      template: {}
      second: {kind: Job, metadata: {name: a, annotations: {helm.sh/hook: "pre-install"}}, templates: [{copies: 2, quotaUsage: {q/cpu: 1}}]}
    silent: true
  - about: hooks run one after the other
    given:
      hard: {cpu: 2}
      object:
        kind: Job
        metadata: {name: a, annotations: {helm.sh/hook: "post-install"}}
        templates: [{copies: 2, quotaUsage: {q/cpu: 1}}]
      second:
        kind: Job
        metadata: {name: b, annotations: {helm.sh/hook: "post-install"}}
        templates: [{copies: 2, quotaUsage: {q/cpu: 1}}]
    silent: true
  - given:
      hard: {count/jobs.batch: 0}
      object: {apiVersion: batch/v1, kind: Job, metadata: {name: a, annotations: {helm.sh/hook: "test"}}}
    warns:
    - >-
      with this Helm hook, the namespace needs 1 count/jobs.batch, but ResourceQuota q allows 0. Ask the owner of quota q what to use
      instead
  - about: a finished hook stays by default
    given:
      hard: {count/jobs.batch: 1}
      object: {apiVersion: batch/v1, kind: Job, metadata: {name: a, annotations: {helm.sh/hook: pre-install}}}
      second: {apiVersion: batch/v1, kind: Job, spec: {template: {spec: {restartPolicy: Never}}}}
    warns:
    - "with this Helm hook, the namespace needs 2 count/jobs.batch, but ResourceQuota q allows 1. Raise count/jobs.batch of quota q to 2"
  - about: this one is deleted when it ends
    given:
      hard: {count/jobs.batch: 1}
      object:
        apiVersion: batch/v1
        kind: Job
        metadata: {name: a, annotations: {helm.sh/hook: pre-install}}
        spec: {ttlSecondsAfterFinished: 0}
      second: {apiVersion: batch/v1, kind: Job, spec: {template: {spec: {restartPolicy: Never}}}}
    silent: true
  - given: {hard: {cpu: 1}, object: {kind: Job, metadata: {name: a, annotations: {helm.sh/hook: pre-install}}}, template: {copies: 2}}
    warns: ["with this Helm hook, the namespace needs 2 cpu, but ResourceQuota q allows 1. Raise cpu of quota q to 2"]

  nodes:
  - given: {hard: {cpu: 2}, object: {kind: DaemonSet}, template: {}, nodeCount: 2}
    silent: true
  - given: {object: {kind: DaemonSet}, template: {}}
    silent: true
