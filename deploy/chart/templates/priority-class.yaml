{{- if .Values.priorityClass.create }}
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: {{ include "podlaw.priorityClass" . }}
  labels:
    {{- include "podlaw.labels" . | nindent 4 }}
value: {{ int .Values.priorityClass.value }}
description: Keeps podlaw running on full nodes, because the admission of other Pods depends on it.
{{- end }}
