# See docs/deploy.md. values.schema.json rejects keys that are not listed here.
# The advice for GKE, EKS, AKS and OpenShift has not been tested on their clusters.

image:
  repository: podlaw # no image is published: `make image` builds it
  tag: "" # by default the version of the chart
  pullSecrets: [] # names of Secrets

# House rules, for both the webhook and the service. Set either `files` or `configMap`.
rules:
  # The files of a rules folder, by their path in it. A change replaces the Pods one by one.
  files: {}
  # Or the name of a ConfigMap of yours. Running Pods load its changes.
  configMap: ""
  # Load only rules that have a policy.lock, so that no damaged or missing file can remove a rule.
  locked: true

webhook:
  enabled: true
  # The mode of namespaces without the label podlaw.dev/mode: off, warn or deny. Quote "off".
  defaultMode: warn
  # With true, no label can set a namespace to a weaker mode than defaultMode.
  ignoreLooserLabels: false
  # Apply the values that house rules set to new Pods and claims. This adds the mutating webhook.
  houseDefaults: false
  # What the API server does under deny if it gets no answer: Ignore admits the object, Fail rejects it.
  # By default Fail if there are house rules, and otherwise Ignore.
  failurePolicy: ""
  # Never checked. Neither is the namespace of the release: podlaw could not start again after an outage.
  # On AKS, add the namespaces of the add-ons. On OpenShift, add each openshift-* namespace by its full name.
  excludedNamespaces: [kube-system]
  # Mutating webhooks and admission policies that change no amount or image, besides those that podlaw knows.
  # Any other one excuses a workload under deny; the log line "workload excused" has their names.
  # On GKE, list pod-ready.common-webhooks.networking.gke.io and warden-mutating.common-webhooks.networking.gke.io.
  ignoredMutators: []
  # The port of its Pods, which the API server must reach. A private GKE cluster blocks 8443, so use 10250 there.
  port: 8443
  # Use the network of the node, if the API server cannot reach that of the Pods, as on EKS with a network plugin other
  # than Amazon's. Each replica then needs a node on which `port` is free, and the namespace needs the Pod Security
  # level privileged. Most network plugins then ignore the NetworkPolicy. An upgrade stops an old Pod before it starts
  # a new one, so keep at least two replicas.
  hostNetwork: false
  certificate:
    # With false, the chart creates a certificate, and upgrades keep it.
    certManager: false
    # For that certificate: how long it is valid, and a number that you raise to replace it.
    days: 3650
    generation: 1
  # The ports that its NetworkPolicy lets it connect to, besides DNS.
  apiServerPorts: [443, 6443, 8443, 16443]
  replicas: 2
  workers: 2
  # During a reload, the old and the new rules are both in memory.
  resources:
    requests: {cpu: 500m, memory: 512Mi}
    limits: {memory: 1Gi}
  decisionLog: false # to standard output
  extraArgs: []

service:
  enabled: true
  # The Kubernetes version for calls that name none, in quotes, such as "1.37". By default that of the cluster.
  controlPlane: ""
  # Who may call, as the `from` of a NetworkPolicy. By default, the Pods in the namespace of the release.
  callers:
  - podSelector: {}
  replicas: 2
  workers: 2
  resources:
    requests: {cpu: 500m, memory: 512Mi}
    limits: {memory: 1Gi}
  decisionLog: false # to standard output
  # With --tls-cert and --tls-key, the probes and the PodMonitor use HTTPS.
  extraArgs: []

priorityClass:
  # With false, the Pods get the existing class `name`, or none if that is empty.
  create: true
  name: "" # by default the name of the release
  value: 1000000 # Kubernetes does not let an upgrade change it
# For the Pods of both components.
podLabels: {}
podAnnotations: {}
nodeSelector: {}
tolerations: []
# For both components, such as for a folder that your rules extend, or the files of extraArgs.
extraVolumes: []
extraVolumeMounts: []

# Alerts, and the PodMonitors for their metrics. They need the Prometheus Operator.
alerts:
  enabled: false
  # The labels by which your Prometheus selects PrometheusRules and PodMonitors.
  labels: {}
  # The NetworkPolicy of the service admits this namespace to its HTTP port.
  prometheusNamespace: monitoring
