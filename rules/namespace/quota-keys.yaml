# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: quota-keys
version: 0.3.0
about: Limits of a ResourceQuota that do not do what their author expects.
for each: {quota: resourceQuotas, name: keys of quota.hard}
explain:
  subject: quota.name
  resource: name
  at: message "spec.hard[{name}]"

rules:
- name: counts nothing
  about: The API server accepts any name with a slash.
  source: core.podEvaluator.MatchingResources, core.pvcEvaluator.MatchingResources, generic.ObjectCountQuotaResourceNameFor
  let:
    reason: if startsWith(name, "count/") then countError(quota, name) else resourceError(quota, name)
  # The two definitions below hold the tests. They give no reason for a name that works.
  when: contains(name, "/") and reason is not empty
  warn: "Kubernetes counts nothing under {name}: {reason}"
  examples:
  - given: {hard: {example.com/gpu: 1, limits.nvidia.com/gpu: 1}}
    warns:
    - "Kubernetes counts nothing under example.com/gpu: write requests.example.com/gpu"
    - "Kubernetes counts nothing under limits.nvidia.com/gpu: add requests.nvidia.com/gpu, unless an add-on such as HAMi reads this key"
  - given: {hard: {count/deployments: 1, count/ingress.networking.k8s.io: 1, count/Secret: 1, count/widgets: 1, count/nodes: 1}}
    warns:
    - "Kubernetes counts nothing under count/deployments: write count/deployments.apps"
    - "Kubernetes counts nothing under count/ingress.networking.k8s.io: write count/ingresses.networking.k8s.io"
    - "Kubernetes counts nothing under count/Secret: write count/secrets"
    - "Kubernetes counts nothing under count/widgets: write count/PLURAL.GROUP in lower case"
    - "Kubernetes counts nothing under count/nodes: quotas do not apply to nodes"
  - given: {hard: {fast/requests.storage: 1}}
    warns:
    - >-
      Kubernetes counts nothing under fast/requests.storage: write CLASS.storageclass.storage.k8s.io/ and then requests.storage or
      persistentvolumeclaims
  - given: {hard: {count/secrets: 1, count/pods: 1}, resourceQuotas.0.spec: {scopes: [PriorityClass]}}
    warns: ["Kubernetes counts nothing under count/secrets: a ResourceQuota with scopes counts only Pods and claims"]
  - given: {hard: {cpu: 1, requests.nvidia.com/gpu: 1, limits.nvidia.com/gpu: 1, fast.storageclass.storage.k8s.io/requests.storage: 1}}
    silent: true
  - given: {hard: {count/jobs.batch: 1, count/jobs.batch.volcano.sh: 1, count/widgets.example.com: 1}}
    silent: true

- name: outgrown
  about: A new default or a lower limit affects only new Pods, so the shortage shows when the running ones are replaced.
  let:
    # `outgrownKeys` go above their limit as the Pods are replaced, and `restNeed` is what all objects need: see quota-needs.yaml.
    short: list of key for key in outgrownKeys where quotaOf(key) = quota.name
    cause: message "once the running Pods are replaced, the namespace needs {shortage(short, restNeed)}"
  # One warning for each ResourceQuota, at the first of its keys (QUOTA/RESOURCE) that lack room.
  when: firstOf(short) = quota.name + "/" + name
  warn: "{cause}. {raiseQuota(short, restNeed)}"
  explain:
    topic: '"room"'
    lacks: lackOf(short, restNeed)
    # For screens that show several keys as a table: see "Effects" in docs/rule-language.md.
    table: quotaTable(short, restNeed)
    besideTable: besideTable(short, cause + ". Raise ", "")
  examples:
  - about: the running Pods have no amounts
    given: {hard: {cpu: 2}, used: {cpu: 0}, template: {copies: 3}, status: {replicas: 3}}
    warns:
    - >-
      once the running Pods are replaced, the namespace needs 3 cpu, but ResourceQuota q allows 2. Raise cpu of quota q to 4 (with
      updates and scaling)
  - about: the limit has been lowered
    given: {hard: {cpu: 2}, used: {cpu: 3}, template: {copies: 3}, status: {replicas: 3}}
    warns:
    - >-
      once the running Pods are replaced, the namespace needs 3 cpu, but ResourceQuota q allows 2. Raise cpu of quota q to 4 (with
      updates and scaling)
  - about: their number does not grow
    given: {hard: {pods: 2}, used: {pods: 0}, template: {copies: 3, quotaUsage: {q/pods: 1}}, status: {replicas: 3}}
    silent: true
  - about: Pods without a workload count too
    given:
      resourceQuotas:
      - {metadata: {name: q}, spec: {hard: {cpu: 2}}, status: {usedByReplacements: {cpu: 3}}}
      - {metadata: {name: r}, spec: {hard: {cpu: 1}}, status: {usedByReplacements: {cpu: 2}}}
    warns:
    - once the running Pods are replaced, the namespace needs 3 cpu, but ResourceQuota q allows 2. Raise cpu of quota q to 3
    - once the running Pods are replaced, the namespace needs 2 cpu, but ResourceQuota r allows 1. Raise cpu of quota r to 2
  - given: {hard: {cpu: 3}, used: {cpu: 1}, template: {copies: 3}, status: {replicas: 3}}
    silent: true

- name: below usage
  source: resourcequota.CheckRequest
  let:
    step: if quota.hard[name] = 0 then "" else message ". Raise it to at least {amountOf(quota.used, name)}"
    isOutgrown: (quota.name + "/" + name) in outgrownKeys  # the rule above says more
  when: quota.used[name] is present and quota.used[name] > quota.hard[name] and not isOutgrown
  warn: "it allows {quota.hard[name]} {name}, but the namespace uses {quota.used[name]}. What is deleted cannot be created again{step}"
  examples:
  - given: {hard: {cpu: 1}, used: {cpu: 2}}
    warns: ["it allows 1 cpu, but the namespace uses 2. What is deleted cannot be created again. Raise it to at least 2"]
  - given: {hard: {cpu: 0}, used: {cpu: 2}}
    warns: ["it allows 0 cpu, but the namespace uses 2. What is deleted cannot be created again"]
  - given: {hard: {cpu: 2}, used: {cpu: 2}}
    silent: true

internal: true
tables:
  groupOfResource:
    about: The API group of each built-in resource that has one.
    by: [plural]
    gives: text
    rows:
      controllerrevisions: apps
      cronjobs: batch
      daemonsets: apps
      deployments: apps
      endpointslices: discovery.k8s.io
      horizontalpodautoscalers: autoscaling
      ingresses: networking.k8s.io
      jobs: batch
      leases: coordination.k8s.io
      networkpolicies: networking.k8s.io
      poddisruptionbudgets: policy
      replicasets: apps
      rolebindings: rbac.authorization.k8s.io
      roles: rbac.authorization.k8s.io
      statefulsets: apps

define:
  coreResources:
    about: The resources without an API group that a ResourceQuota can count.
    is: >-
      ["configmaps", "endpoints", "limitranges", "persistentvolumeclaims", "pods", "podtemplates", "replicationcontrollers",
      "resourcequotas", "secrets", "serviceaccounts", "services"]
  neverCounted:
    about: Events, and common resources outside of namespaces.
    is: >-
      ["events", "namespaces", "nodes", "persistentvolumes", "clusterroles", "clusterrolebindings", "customresourcedefinitions",
      "priorityclasses", "runtimeclasses", "storageclasses"]
  countName:
    about: The name under which a built-in resource is counted.
    given: {plural: text}
    is: if plural in coreResources then "count/" + plural else "count/" + plural + "." + groupOfResource[plural]
  countedWord:
    about: The resource in the name of an object count, without its group.
    given: {name: text}
    is: lowercased(upTo(after(name, "/"), "."))
  meantName:
    about: The name of an object count with the plural and the group of a built-in resource. Empty if there is none.
    given: {name: text}
    let:
      word: countedWord(name)
    is: countName(word) otherwise countName(pluralOf(word)) otherwise ""
  countError:
    about: Why an object count counts nothing, or empty. The group of a custom resource has a dot.
    given: {quota: ResourceQuota, name: text}
    let:
      word: countedWord(name)
      meant: meantName(name)
      apiGroup: after(name, ".")
      meansBuiltIn: not contains(apiGroup, ".") or apiGroup = after(meant, ".")
      fitsCustomResource: matches(name, "count/[a-z0-9-]+([.][a-z0-9-]+){2,}")
      isOutOfScope: quota.hasScopes and name not in ["count/pods", "count/persistentvolumeclaims"]
    is: >-
      if word in neverCounted then "quotas do not apply to " + word
      else if meant not in ["", name] and meansBuiltIn then "write " + meant
      else if meant is empty and not fitsCustomResource then "write count/PLURAL.GROUP in lower case"
      else if isOutOfScope then "a ResourceQuota with scopes counts only Pods and claims"
      else ""
  resourceError:
    about: Why another name with a slash counts nothing, or empty.
    given: {quota: ResourceQuota, name: text}
    let:
      isForStorageClass: matches(name, ".+[.]storageclass[.]storage[.]k8s[.]io/(requests[.]storage|persistentvolumeclaims)")
      isForDevicesOrOpenShift: matches(name, ".+[.]deviceclass[.]resource[.]k8s[.]io/devices|openshift[.]io/.+")
      meansStorageClass: contains(lowercased(name), "storageclass") or endsWith(name, "/requests.storage")
      requestName: '"requests." + after(name, ".")'
    is: >-
      if isForStorageClass or isForDevicesOrOpenShift then ""
      else if meansStorageClass then "write CLASS.storageclass.storage.k8s.io/ and then requests.storage or persistentvolumeclaims"
      else if startsWith(name, "requests.") then ""
      else if not startsWith(name, "limits.") then "write requests." + name
      else if quota.hard[requestName] is present then ""
      else "add " + requestName + ", unless an add-on such as HAMi reads this key"
