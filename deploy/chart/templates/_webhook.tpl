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
annotations:
  admissions.enforcer/disabled: "true" # or AKS changes the namespaceSelector, and the next upgrade conflicts with that
{{- if .Values.webhook.certificate.certManager }}
  cert-manager.io/inject-ca-from: {{ .Release.Namespace }}/{{ .Release.Name }}-webhook # without cert-manager: set caBundle
{{- end }}
{{- end }}

{{/* Without house rules, nothing gets past a webhook that is down: Kubernetes rejects the same Pods itself. */}}
{{- define "podlaw.failurePolicy" -}}
{{- $default := ternary "Ignore" "Fail" (empty (include "podlaw.rulesConfigMap" .)) }}
{{- range .Values.webhook.extraArgs }}
{{- if regexMatch "^--rules(=|$)" . }}{{ $default = "Fail" }}{{ end }}
{{- end }}
{{- .Values.webhook.failurePolicy | default $default }}
{{- end }}

{{/*
The entries of a webhook configuration, as a JSON list: the prefix of the name, the failurePolicy and the modes of each.
Fail is only for namespaces under deny, because warn never blocks, not even while podlaw is down.
*/}}
{{- define "podlaw.entries" -}}
{{- if eq (include "podlaw.failurePolicy" .) "Ignore" }}
{{- list (dict "prefix" "" "failurePolicy" "Ignore" "modes" (list "warn" "deny")) | toJson }}
{{- else }}
{{- $entries := list (dict "prefix" "" "failurePolicy" "Fail" "modes" (list "deny")) }}
{{- if not (and .Values.webhook.ignoreLooserLabels (eq .Values.webhook.defaultMode "deny")) }}
{{- $entries = append $entries (dict "prefix" "warn." "failurePolicy" "Ignore" "modes" (list "warn")) }}
{{- end }}
{{- toJson $entries }}
{{- end }}
{{- end }}

{{/* The expression that selects the namespaces in some modes, or nothing for all. Takes the root and the modes. */}}
{{- define "podlaw.modeSelector" -}}
{{- $webhook := (index . 0).Values.webhook }}
{{- $modes := index . 1 }}
{{- $strength := dict "off" 0 "warn" 1 "deny" 2 }}
{{- $selected := list }}
{{- $others := list }}
{{- range $label := list "off" "warn" "deny" }}
{{- $isIgnored := and $webhook.ignoreLooserLabels (lt (get $strength $label) (get $strength $webhook.defaultMode)) }}
{{- if has (ternary $webhook.defaultMode $label $isIgnored) $modes }}
{{- $selected = append $selected $label }}
{{- else }}
{{- $others = append $others $label }}
{{- end }}
{{- end }}
{{- /* NotIn also selects namespaces without the label, or with an unknown value: they have the default mode. */}}
{{- if not (has $webhook.defaultMode $modes) -}}
- {key: podlaw.dev/mode, operator: In, values: {{ toJson $selected }}}
{{- else if $others -}}
- {key: podlaw.dev/mode, operator: NotIn, values: {{ toJson $others }}}
{{- end }}
{{- end }}

{{/*
The path that the API server calls now: an upgrade keeps it, and gives it to new entries. An installation gets a random
one, because a rollback would delete a path that its revision lacks. Without a cluster, the result is empty.
*/}}
{{- define "podlaw.currentPath" -}}
{{- with lookup "admissionregistration.k8s.io/v1" "ValidatingWebhookConfiguration" "" "" }}
{{- $path := "" }}
{{- range .items }}
{{- if and (eq .metadata.name $.Release.Name) .webhooks }}
{{- $path = dig "clientConfig" "service" "path" "" (first .webhooks) }}
{{- end }}
{{- end }}
{{- $path | default (print "/review/" (randBytes 32 | sha256sum | trunc 32)) }}
{{- end }}
{{- end }}

{{/* The fields that all entries have. Takes the root, the entry, the plain path and the caBundle. */}}
{{- define "podlaw.webhook" -}}
{{- $ := index . 0 }}
{{- $entry := index . 1 }}
{{- $plainPath := index . 2 -}}
admissionReviewVersions: [v1]
clientConfig:
  service: # the webhook writes the path, which is a secret
    name: {{ $.Release.Name }}-webhook
    namespace: {{ toYaml $.Release.Namespace }}
    {{- with include "podlaw.currentPath" $ }}
    path: {{ replace "/review" $plainPath . | quote }}
    {{- end }}
  {{- with index . 3 }}
  caBundle: {{ . }}
  {{- end }}
failurePolicy: {{ $entry.failurePolicy }}
timeoutSeconds: {{ $entry.timeoutSeconds | default 3 }} # podlaw answers within a second; the rest is for the transfer of a large object
sideEffects: None
namespaceSelector:
  matchExpressions:
  {{- with include "podlaw.modeSelector" (list $ $entry.modes) }}
  {{ . }}
  {{- end }}
  - {key: kubernetes.io/metadata.name, operator: NotIn, values: {{ include "podlaw.excludedNamespaces" $ }}}
  {{- range include "podlaw.aksExpressions" $ | fromJsonArray }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{/*
What AKS added to the namespaceSelector before it was told not to, as a JSON list. AKS then owns that field, and Helm
may only write the same value again.
*/}}
{{- define "podlaw.aksExpressions" -}}
{{- $added := list }}
{{- range (lookup "admissionregistration.k8s.io/v1" "ValidatingWebhookConfiguration" "" .Release.Name).webhooks }}
{{- range .namespaceSelector.matchExpressions }}
{{- if has .key (list "control-plane" "kubernetes.azure.com/managedby") }}
{{- $added = append $added . }}
{{- end }}
{{- end }}
{{- end }}
{{- uniq $added | toJson }}
{{- end }}

{{- define "podlaw.excludedNamespaces" -}}
{{ prepend .Values.webhook.excludedNamespaces .Release.Namespace | uniq | toJson }}
{{- end }}
