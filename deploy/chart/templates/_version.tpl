{{/* Such as 1.37 for v1.37.2-gke.100, so that a patch release replaces no Pods. */}}
{{- define "podlaw.clusterMinor" -}}
{{ regexFind "[0-9]+\\.[0-9]+" .Capabilities.KubeVersion.Version }}
{{- end }}

{{/*
The version for calls that name none: that of the values, or else the nearest to the cluster's that the rules cover.
The service would not start with another. A full copy of the rules has its own list of versions.
*/}}
{{- define "podlaw.controlPlane" -}}
{{- $files := .Values.rules.files }}
{{- with .Values.rules.configMap }}
{{- $files = (lookup "v1" "ConfigMap" $.Release.Namespace .).data | default dict }}
{{- end }}
{{- $manifest := get $files "policy.yaml" | default (get $files "policy.yml") | fromYaml }}
{{- $covered := $manifest.kubernetes | default (splitList " " (index .Chart.Annotations "podlaw.dev/kubernetes")) }}
{{- $cluster := (include "podlaw.clusterMinor" . | semver).Minor }}
{{- $nearest := "" }}
{{- $least := 1000 }}
{{- range sortAlpha $covered }}
{{- $distance := max (sub (semver .).Minor $cluster) (sub $cluster (semver .).Minor) }}
{{- if lt $distance $least }}{{ $nearest = . }}{{ $least = $distance }}{{ end }}
{{- end }}
{{- .Values.service.controlPlane | default $nearest }}
{{- end }}
