# Generated from deploy/chart by `make kustomizations`.
apiVersion: v1
kind: Namespace
metadata:
  name: podlaw
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
value: 1000000
description: Keeps podlaw running on full nodes, because the admission of other Pods depends on it.
---
# No selector can name an API server, so the webhook recognizes it by a secret path.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: podlaw-webhook
  namespace: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
spec:
  podSelector:
    matchLabels: {app: podlaw-webhook}
  policyTypes: [Ingress, Egress]
  ingress:
  - ports: [{port: 8443}, {port: https}] # the name covers the old Pods while an upgrade changes the number
  egress:
  - ports: # of the API server
    - {port: 443}
    - {port: 6443}
    - {port: 8443}
    - {port: 16443}
  - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}] # some clusters give Pods its name
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: podlaw-webhook
  namespace: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: podlaw-webhook}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: podlaw-webhook
  namespace: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
---
# The webhook can read what this role names, and change only its own registration.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: podlaw-webhook
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
rules:
- apiGroups: [""]
  resources: [namespaces, limitranges, resourcequotas]
  verbs: [list, watch]
# For default classes and overhead, which ResourceQuotas count.
- apiGroups: [scheduling.k8s.io]
  resources: [priorityclasses]
  verbs: [list, watch]
- apiGroups: [node.k8s.io]
  resources: [runtimeclasses]
  verbs: [list, watch]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [list, watch]
# To deny nothing that another webhook or an admission policy may still complete.
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations]
  verbs: [list, watch]
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingadmissionpolicies]
  verbs: [list]
# To tell whether new labels bring a namespace into the scope of this webhook, and to follow its secret path.
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations]
  verbs: [list, watch]
# To write that path.
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations]
  resourceNames: ["podlaw"]
  verbs: [update]
# To read a scaled workload, the owner of a Pod, and a claim that a StatefulSet may reuse.
- apiGroups: [apps]
  resources: [replicasets]
  verbs: [get]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get]
- apiGroups: [""]
  resources: [replicationcontrollers, persistentvolumeclaims]
  verbs: [get]
- apiGroups: [argoproj.io]
  resources: [rollouts]
  verbs: [get]
- apiGroups: [jobset.x-k8s.io]
  resources: [jobsets]
  verbs: [get]
- apiGroups: [keda.sh]
  resources: [scaledjobs]
  verbs: [get]
# For the same, and to name the workloads that a new LimitRange, ResourceQuota or label of their namespace concerns.
- apiGroups: [apps]
  resources: [deployments, statefulsets, daemonsets, replicasets]
  verbs: [list]
- apiGroups: [batch]
  resources: [cronjobs, jobs]
  verbs: [list]
- apiGroups: [""]
  resources: [replicationcontrollers]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: podlaw-webhook
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: podlaw-webhook
subjects:
- kind: ServiceAccount
  name: podlaw-webhook
  namespace: podlaw
---
apiVersion: v1
kind: Service
metadata:
  name: podlaw-webhook
  namespace: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
spec:
  selector: {app: podlaw-webhook}
  ports:
  - {name: https, port: 443, targetPort: https}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: podlaw-webhook
  namespace: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
spec:
  replicas: 2
  selector:
    matchLabels: {app: podlaw-webhook}
  template:
    metadata:
      labels:
        app: podlaw-webhook
        app.kubernetes.io/name: podlaw
        app.kubernetes.io/instance: "podlaw"
    spec:
      serviceAccountName: podlaw-webhook
      terminationGracePeriodSeconds: 45 # a stop takes up to 5 s of delay, 12 s for calls and 20 s for the decision log
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway # two replicas on one node are better than one
        labelSelector:
          matchLabels: {app: podlaw-webhook}
        matchLabelKeys: [pod-template-hash] # the Pods that an update replaces do not count
      priorityClassName: podlaw
      containers:
      - name: webhook
        args:
        - webhook
        - --listen=0.0.0.0:8443
        - --tls-cert=/certificate/tls.crt
        - --tls-key=/certificate/tls.key
        - --registration=podlaw
        - --workers=2
        - --delay=5
        image: podlaw:0.17.0
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 500m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
        ports:
        - {name: https, containerPort: 8443}
        readinessProbe:
          httpGet: {path: /readyz, port: https, scheme: HTTPS}
        livenessProbe:
          httpGet: {path: /healthz, port: https, scheme: HTTPS}
          initialDelaySeconds: 10
        volumeMounts:
        - {name: certificate, mountPath: /certificate, readOnly: true}
      volumes:
      - name: certificate
        secret: {secretName: podlaw-webhook-tls}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
  annotations:
    admissions.enforcer/disabled: "true" # or AKS changes the namespaceSelector, and the next upgrade conflicts with that
    cert-manager.io/inject-ca-from: podlaw/podlaw-webhook # without cert-manager: set caBundle
webhooks:
- name: resources.podlaw.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service: # the webhook writes the path, which is a secret
      name: podlaw-webhook
      namespace: podlaw
  failurePolicy: Ignore
  timeoutSeconds: 3 # podlaw answers within a second; the rest is for the transfer of a large object
  sideEffects: None
  namespaceSelector:
    matchExpressions:
    - {key: podlaw.dev/mode, operator: NotIn, values: ["off"]}
    - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["podlaw","kube-system"]}
  rules:
  - apiGroups: [apps]
    apiVersions: [v1]
    resources: [deployments, statefulsets, daemonsets, replicasets, deployments/scale, statefulsets/scale, replicasets/scale]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [batch]
    apiVersions: [v1]
    resources: [jobs, cronjobs]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [replicationcontrollers, replicationcontrollers/scale, limitranges, resourcequotas]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods, pods/resize, pods/ephemeralcontainers, persistentvolumeclaims]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  # podlaw would not check other objects, so the API server does not call it for them.
  matchConditions:
  - name: something-changes
    # House rules can read labels and annotations.
    expression: >-
      oldObject == null || object.spec != oldObject.spec ||
      (request.kind.kind in ["Pod", "PersistentVolumeClaim", "LimitRange", "ResourceQuota"] &&
      (object.metadata.?labels != oldObject.metadata.?labels ||
      object.metadata.?annotations != oldObject.metadata.?annotations))
  - name: house-rules-apply-or-no-workload-owns-it
    expression: >-
      request.kind.kind in ["Pod", "PersistentVolumeClaim", "LimitRange", "ResourceQuota"] ||
      !has(object.metadata.ownerReferences) || !object.metadata.ownerReferences.exists(owner, has(owner.controller) &&
      owner.controller && owner.apiVersion in ["apps/v1", "batch/v1", "v1"] && owner.kind in ["Deployment",
      "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob", "ReplicationController"])
# Warns if new labels of a namespace get the Pods of its workloads rejected. It never denies, and is skipped in an outage.
- name: namespaces.podlaw.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service: # the webhook writes the path, which is a secret
      name: podlaw-webhook
      namespace: podlaw
  failurePolicy: Ignore
  timeoutSeconds: 2 # podlaw answers within a second; the rest is for the transfer of a large object
  sideEffects: None
  namespaceSelector:
    matchExpressions:
    - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["podlaw","kube-system"]}
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [namespaces]
    operations: [UPDATE]
    scope: Cluster
  matchConditions:
  - name: labels-change
    expression: object.metadata.?labels != oldObject.metadata.?labels
