{{/*
The name of the ConfigMap with the house rules, or nothing. That of the chart depends on the content, so that running
Pods keep their rules, and rules with errors fail the rollout.
*/}}
{{- define "podlaw.rulesConfigMap" -}}
{{- with .Values.rules.files -}}
{{ $.Release.Name }}-rules-{{ toJson . | sha256sum | trunc 10 }}
{{- else -}}
{{ .Values.rules.configMap }}
{{- end }}
{{- end }}

{{/* The key for a path: a key has few characters to choose from, and no slash. */}}
{{- define "podlaw.rulesKey" -}}
{{- if regexMatch "^[\\w-][\\w.-]{0,252}$" . -}}
{{ . }}
{{- else -}}
{{ sha256sum . | trunc 8 }}-{{ regexReplaceAll "[^\\w.-]" (base .) "_" | trunc 200 }}
{{- end }}
{{- end }}

{{- define "podlaw.volumeMounts" -}}
{{- if include "podlaw.rulesConfigMap" . }}
- {name: house-rules, mountPath: /house, readOnly: true} # without subPath: the kubelet never updates such a mount
{{- end }}
{{- range .Values.extraVolumeMounts }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{- define "podlaw.volumes" -}}
{{- with include "podlaw.rulesConfigMap" . }}
- name: house-rules
  configMap:
    name: {{ toYaml . }}
    {{- with $.Values.rules.files }}
    items:
    {{- range $path, $_ := . }}
    - {key: {{ include "podlaw.rulesKey" $path | quote }}, path: {{ quote $path }}}
    {{- end }}
    {{- end }}
{{- end }}
{{- range .Values.extraVolumes }}
- {{ toJson . }}
{{- end }}
{{- end }}
