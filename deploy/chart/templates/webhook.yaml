{{- if .Values.webhook.enabled }}
{{- $name := printf "%s-webhook" .Release.Name }}
{{- $metadata := include "podlaw.metadata" (list . $name) | nindent 2 }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- $metadata }}
spec:
  replicas: {{ .Values.webhook.replicas }}
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels:
        app: {{ $name }}
        {{- include "podlaw.labels" . | nindent 8 }}
    spec:
      serviceAccountName: {{ $name }}
      {{- include "podlaw.placement" (list . $name) | nindent 6 }}
      containers:
      - name: webhook
        args:
        - webhook
        - --listen=0.0.0.0:8443
        - --tls-cert=/certificate/tls.crt
        - --tls-key=/certificate/tls.key
        {{- if ne .Values.webhook.defaultMode "warn" }}
        - --default-mode={{ .Values.webhook.defaultMode }}
        {{- end }}
        {{- if .Values.webhook.ignoreLooserLabels }}
        - --ignore-looser-labels
        {{- end }}
        {{- include "podlaw.container" (list . .Values.webhook) | nindent 8 }}
        ports:
        - {name: https, containerPort: 8443}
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
# No selector can name an API server. Add its addresses as `from` and `to` with an ipBlock, if you know them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- $metadata }}
spec:
  podSelector:
    matchLabels: {app: {{ $name }}}
  policyTypes: [Ingress, Egress]
  ingress:
  - ports: [{port: 8443}]
  egress:
  - ports: # of the API server
    {{- range .Values.webhook.apiServerPorts }}
    - {port: {{ . }}}
    {{- end }}
  - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}] # some clusters give Pods its name
{{- end }}
