{{/* The two sources have a Secret each, so that an upgrade can switch between them. */}}
{{- define "podlaw.certificateSecret" -}}
{{ .Release.Name }}-webhook-{{ ternary "tls" "certificate" .Values.webhook.certificate.certManager }}
{{- end }}

{{/*
The data of the chart's own Secret, as JSON: that in the cluster, unless its generation differs. Each call can create
another certificate, so call it once. After a replacement, Pods serve the old certificate until the kubelet updates
their volume, so ca.crt keeps the previous authority.
*/}}
{{- define "podlaw.certificate" -}}
{{- $wanted := .Values.webhook.certificate }}
{{- $generation := int $wanted.generation | toString | b64enc }}
{{- $stored := (lookup "v1" "Secret" .Release.Namespace (include "podlaw.certificateSecret" .)).data | default dict }}
{{- if eq (get $stored "generation") $generation }}
{{- toJson $stored }}
{{- else }}
{{- $host := printf "%s-webhook.%s.svc" .Release.Name .Release.Namespace }}
{{- $authority := genCA (printf "podlaw-%d" (int $wanted.generation)) (int $wanted.days) }}
{{- $issued := genSignedCert "podlaw-webhook" nil (list $host) (int $wanted.days) $authority }}
{{- $previous := get $stored "ca.crt" | b64dec | regexFind "(?s)^.*?-----END CERTIFICATE-----\n" }}
{{- $data := dict "tls.crt" (b64enc $issued.Cert) "tls.key" (b64enc $issued.Key) "generation" $generation }}
{{- set $data "ca.crt" (print $authority.Cert $previous | b64enc) | toJson }}
{{- end }}
{{- end }}

{{- define "podlaw.configurationMetadata" -}}
name: {{ .Release.Name }}
labels:
  {{- include "podlaw.labels" . | nindent 2 }}
{{- if .Values.webhook.certificate.certManager }}
annotations:
  cert-manager.io/inject-ca-from: {{ .Release.Namespace }}/{{ .Release.Name }}-webhook # without cert-manager: set caBundle
{{- end }}
{{- end }}

{{/* The fields that both webhooks share. Takes the root, the path and the caBundle. */}}
{{- define "podlaw.webhook" -}}
{{- $ := index . 0 -}}
admissionReviewVersions: [v1]
clientConfig:
  service: {name: {{ $.Release.Name }}-webhook, namespace: {{ toYaml $.Release.Namespace }}, path: {{ index . 1 }}}
  {{- with index . 2 }}
  caBundle: {{ . }}
  {{- end }}
failurePolicy: {{ $.Values.webhook.failurePolicy }}
timeoutSeconds: 1
sideEffects: None
namespaceSelector:
  matchExpressions:
  {{- if $.Values.webhook.labelsCanLoosen }}
  - {key: podlaw.dev/mode, operator: NotIn, values: ["off"]}
  {{- end }}
  - key: kubernetes.io/metadata.name
    operator: NotIn
    values: {{ include "podlaw.excludedNamespaces" $ }}
{{- end }}

{{- define "podlaw.excludedNamespaces" -}}
{{ prepend .Values.webhook.excludedNamespaces .Release.Namespace | uniq | toJson }}
{{- end }}
