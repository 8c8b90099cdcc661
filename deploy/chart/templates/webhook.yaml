{{- if .Values.webhook.enabled }}
{{- $name := printf "%s-webhook" .Release.Name }}
{{- $metadata := include "podlaw.metadata" (list . $name) | nindent 2 }}
{{- /* With --reuse-values, a release of 0.4.0 has no port. */}}
{{- $port := .Values.webhook.port | default 8443 | int }}
{{- if and .Values.webhook.hostNetwork (eq $port 10250) }}
{{- fail "webhook.port 10250 belongs to the kubelet: with webhook.hostNetwork, choose a port that is free on the nodes" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- $metadata }}
spec:
  replicas: {{ .Values.webhook.replicas }}
  {{- if .Values.webhook.hostNetwork }}
  strategy:
    rollingUpdate: {maxUnavailable: 1} # if every node has a Pod, one must give up its port first
  {{- end }}
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      {{- include "podlaw.podMetadata" (list . $name) | nindent 6 }}
    spec:
      serviceAccountName: {{ $name }}
      {{- if .Values.webhook.hostNetwork }}
      hostNetwork: true
      {{- end }}
      {{- include "podlaw.placement" (list . $name) | nindent 6 }}
      containers:
      - name: webhook
        args:
        - webhook
        - --listen=0.0.0.0:{{ $port }}
        - --tls-cert=/certificate/tls.crt
        - --tls-key=/certificate/tls.key
        - --registration={{ .Release.Name }}
        {{- if ne .Values.webhook.defaultMode "warn" }}
        - --default-mode={{ .Values.webhook.defaultMode }}
        {{- end }}
        {{- if .Values.webhook.ignoreLooserLabels }}
        - --ignore-looser-labels
        {{- end }}
        {{- range .Values.webhook.ignoredMutators }}
        - --ignore-mutator={{ . }}
        {{- end }}
        {{- include "podlaw.container" (list . .Values.webhook) | nindent 8 }}
        ports:
        - {name: https, containerPort: {{ $port }}}
        readinessProbe:
          httpGet: {path: /readyz, port: https, scheme: HTTPS}
        livenessProbe:
          httpGet: {path: /healthz, port: https, scheme: HTTPS}
          initialDelaySeconds: 10
        volumeMounts:
        - {name: certificate, mountPath: /certificate, readOnly: true}
        {{- with include "podlaw.volumeMounts" . | trim }}
        {{- nindent 8 . }}
        {{- end }}
      volumes:
      - name: certificate
        secret: {secretName: {{ include "podlaw.certificateSecret" . }}}
      {{- with include "podlaw.volumes" . | trim }}
      {{- nindent 6 . }}
      {{- end }}
---
apiVersion: v1
kind: Service
metadata: {{- $metadata }}
spec:
  selector: {app: {{ $name }}}
  ports:
  - {name: https, port: 443, targetPort: https}
---
{{ include "podlaw.disruptionBudget" (list . $name) }}
---
# No selector can name an API server, so the webhook recognizes it by a secret path.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- $metadata }}
spec:
  podSelector:
    matchLabels: {app: {{ $name }}}
  policyTypes: [Ingress, Egress]
  ingress:
  - ports: [{port: {{ $port }}}, {port: https}] # the name covers the old Pods while an upgrade changes the number
  egress:
  - ports: # of the API server
    {{- range .Values.webhook.apiServerPorts }}
    - {port: {{ . }}}
    {{- end }}
  - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}] # some clusters give Pods its name
{{- end }}
