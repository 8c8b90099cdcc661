{{- if .Values.webhook.enabled }}
{{- $name := printf "%s-webhook" .Release.Name }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "podlaw.metadata" (list . $name) | nindent 2 }}
---
# The webhook can read what this role names, and change only its own registration.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "podlaw.labels" . | nindent 4 }}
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
  resources: [validatingwebhookconfigurations{{ if .Values.webhook.houseDefaults }}, mutatingwebhookconfigurations{{ end }}]
  resourceNames: [{{ quote .Release.Name }}]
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
  name: {{ $name }}
  labels:
    {{- include "podlaw.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
{{- end }}
