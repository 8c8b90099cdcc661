{{/* What the service and the webhook share. */}}

{{- define "podlaw.labels" -}}
app.kubernetes.io/name: podlaw
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The metadata of an object in the namespace of the release. Takes the root and a name. */}}
{{- define "podlaw.metadata" -}}
name: {{ index . 1 }}
namespace: {{ (index . 0).Release.Namespace | toYaml }}
labels:
  {{- include "podlaw.labels" (index . 0) | nindent 2 }}
{{- end }}

{{/* Takes the root and the value of the label `app`. */}}
{{- define "podlaw.podMetadata" -}}
{{- $ := index . 0 -}}
labels:
  app: {{ index . 1 }}
  {{- include "podlaw.labels" $ | nindent 2 }}
  {{- with $.Values.podLabels }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- with $.Values.podAnnotations }}
annotations: {{ toJson . }}
{{- end }}
{{- end }}

{{- define "podlaw.priorityClass" -}}
{{ .Values.priorityClass.name | default (ternary .Release.Name "" .Values.priorityClass.create) }}
{{- end }}

{{/* The fields of a Pod besides containers and volumes. Takes the root and the value of the label `app`. */}}
{{- define "podlaw.placement" -}}
{{- $ := index . 0 -}}
terminationGracePeriodSeconds: 45 # a stop takes up to 5 s of delay, 12 s for calls and 20 s for the decision log
topologySpreadConstraints:
- topologyKey: kubernetes.io/hostname
  maxSkew: 1
  whenUnsatisfiable: ScheduleAnyway # two replicas on one node are better than one
  labelSelector:
    matchLabels: {app: {{ index . 1 }}}
  matchLabelKeys: [pod-template-hash] # the Pods that an update replaces do not count
{{- with include "podlaw.priorityClass" $ }}
priorityClassName: {{ . }}
{{- end }}
{{- with $.Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with $.Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- with $.Values.image.pullSecrets }}
imagePullSecrets:
{{- range . }}
- name: {{ quote . }}
{{- end }}
{{- end }}
{{- end }}

{{/* The last arguments of a container, and its other fields. Takes the root and the values of the component. */}}
{{- define "podlaw.container" -}}
{{- $ := index . 0 }}
{{- $own := index . 1 -}}
- --workers={{ $own.workers }}
- --delay=5
{{- if include "podlaw.rulesConfigMap" $ }}
- --rules=/house
{{- if $.Values.rules.locked }}
- --locked
{{- end }}
{{- end }}
{{- if $own.decisionLog }}
- --decision-log=-
{{- end }}
{{- range $own.extraArgs }}
- {{ quote . }}
{{- end }}
image: {{ printf "%s:%s" $.Values.image.repository ($.Values.image.tag | default $.Chart.AppVersion) | toYaml }}
resources:
  {{- toYaml $own.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  runAsNonRoot: true
  capabilities: {drop: [ALL]}
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{/* "true" if the service has a certificate, so that its HTTP port speaks only HTTPS; otherwise empty. */}}
{{- define "podlaw.serviceHasTLS" -}}
{{- $hasTLS := "" }}
{{- range .Values.service.extraArgs }}
{{- if hasPrefix "--tls-" . }}{{ $hasTLS = "true" }}{{ end }}
{{- end }}
{{- $hasTLS }}
{{- end }}

{{/* Takes the root and the value of the label `app`. */}}
{{- define "podlaw.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "podlaw.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: {{ index . 1 }}}
{{- end }}
