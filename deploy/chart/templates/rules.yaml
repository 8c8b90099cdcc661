{{- with .Values.rules.files }}
{{- if $.Values.rules.configMap }}
{{- fail "rules.files and rules.configMap are both set: keep one of them" }}
{{- end }}
{{- if not (or (hasKey . "policy.yaml") (hasKey . "policy.yml")) }}
{{- fail "rules.files has no policy.yaml: give it all files of the rules folder, by their path in that folder" }}
{{- end }}
{{- if and $.Values.rules.locked (not (hasKey . "policy.lock")) }}
{{- fail "rules.files has no policy.lock: write it with `podlaw rules check FOLDER --lock`, or set rules.locked=false" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "podlaw.metadata" (list $ (include "podlaw.rulesConfigMap" $)) | nindent 2 }}
immutable: true
data:
  {{- range $path, $text := . }}
  {{ include "podlaw.rulesKey" $path | quote }}: {{ quote $text }}
  {{- end }}
{{- end }}
