{{- if .Values.webhook.enabled }}
{{- $name := printf "%s-webhook" .Release.Name }}
{{- $bundle := "" }}
{{- if .Values.webhook.certificate.certManager }}
# cert-manager renews this certificate, and enters its authority as caBundle.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "podlaw.metadata" (list . $name) | nindent 2 }}
spec:
  secretName: {{ include "podlaw.certificateSecret" . }}
  dnsNames: [{{ $name }}.{{ .Release.Namespace }}.svc]
  issuerRef: {name: {{ $name }}}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  {{- include "podlaw.metadata" (list . $name) | nindent 2 }}
spec:
  selfSigned: {}
{{- else }}
{{- $data := include "podlaw.certificate" . | fromJson }}
{{- $bundle = get $data "ca.crt" }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "podlaw.metadata" (list . (include "podlaw.certificateSecret" .)) | nindent 2 }}
type: kubernetes.io/tls
data:
  {{- toYaml $data | nindent 2 }}
{{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  {{- include "podlaw.configurationMetadata" . | nindent 2 }}
webhooks:
{{- range include "podlaw.entries" . | fromJsonArray }}
- name: {{ .prefix }}resources.podlaw.dev
  {{- include "podlaw.webhook" (list $ . "/review" $bundle) | nindent 2 }}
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
{{- end }}
# Warns if new labels of a namespace get the Pods of its workloads rejected. It never denies, and is skipped in an outage.
- name: namespaces.podlaw.dev
  {{- /* All modes count: a namespace that leaves warn or deny loses its house defaults. */}}
  {{- $entry := dict "failurePolicy" "Ignore" "timeoutSeconds" 2 "modes" (list "off" "warn" "deny") }}
  {{- include "podlaw.webhook" (list $ $entry "/review" $bundle) | nindent 2 }}
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [namespaces]
    operations: [UPDATE]
    scope: Cluster
  matchConditions:
  - name: labels-change
    expression: object.metadata.?labels != oldObject.metadata.?labels
{{- if .Values.webhook.houseDefaults }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  {{- include "podlaw.configurationMetadata" . | nindent 2 }}
webhooks:
{{- range include "podlaw.entries" . | fromJsonArray }}
- name: {{ .prefix }}defaults.podlaw.dev # podlaw tells itself from other mutating webhooks by this name
  {{- include "podlaw.webhook" (list $ . "/mutate" $bundle) | nindent 2 }}
  reinvocationPolicy: IfNeeded # for containers that later webhooks add
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods, persistentvolumeclaims]
    operations: [CREATE]
    scope: Namespaced
{{- end }}
{{- end }}
{{- end }}
