{{- define "podlaw.whileUnavailable" }}
          {{- if eq (include "podlaw.failurePolicy" .) "Fail" }}
          The API server rejects new Pods under deny. To admit them unchecked, run
          `kubectl delete validatingwebhookconfiguration,mutatingwebhookconfiguration {{ .Release.Name }} --ignore-not-found`.
          {{- end }}
{{- end }}
{{- if .Values.alerts.enabled }}
{{- $name := .Release.Name }}
{{- $own := printf `namespace="%s", app=~"%s|%s-webhook"` .Release.Namespace $name $name }}
{{- $labels := merge (include "podlaw.labels" . | fromYaml) .Values.alerts.labels | toJson }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{ $labels }}
spec:
  selector:
    matchLabels:
      {{- include "podlaw.labels" . | nindent 6 }}
  podTargetLabels: [app]
  podMetricsEndpoints:
  - port: http
    {{- if include "podlaw.serviceHasTLS" . }}
    scheme: https
    tlsConfig: {insecureSkipVerify: true} # Prometheus calls the Pod's address, which the certificate does not name
    {{- end }}
  - port: https
    scheme: https
    tlsConfig: {insecureSkipVerify: true} # the alert about an expired certificate needs metrics, too
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  namespace: {{ toYaml .Release.Namespace }}
  labels: {{ $labels }}
spec:
  groups:
  - name: podlaw
    rules:
    - alert: PodlawReloadFailed
      expr: podlaw_last_reload_successful{ {{- $own -}} } == 0
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: {{`"{{ $labels.pod }} could not load the changed rules, and answers with the old ones."`}}
        description: New Pods of podlaw cannot start. Correct the rules; the log line "rules not loaded" has the errors.
    {{- $lost := printf "podlaw_decisions_not_logged_total{%s}" $own }}
    - alert: PodlawDecisionsLost
      # A new Pod can lose calls before its first scrape, which increase() does not see.
      expr: >-
        increase({{ $lost }}[10m]) > 0
        or ({{ $lost }} > 0 unless {{ $lost }} offset 10m)
      labels: {severity: warning}
      annotations:
        summary: {{`"{{ $labels.pod }} could not write some calls to its decision log in the last 10 minutes."`}}
        description: The calls were answered, but a replay will lack them. The log line "decisions not logged" has the cause.
    {{- if .Values.webhook.enabled }}
    - alert: PodlawWebhookDown
      expr: absent(up{namespace="{{ .Release.Namespace }}", app="{{ $name }}-webhook"} == 1)
      for: 2m
      labels: {severity: critical, namespace: {{ quote .Release.Namespace }}}
      annotations:
        summary: No Pod of the webhook is up.
        description: >-
          Find out why with `kubectl describe pods -n {{ .Release.Namespace }} -l app={{ $name }}-webhook`.
          {{- template "podlaw.whileUnavailable" . }}
    - alert: PodlawWebhookNotReady
      expr: max by (namespace) (podlaw_ready{namespace="{{ .Release.Namespace }}", app="{{ $name }}-webhook"}) == 0
      for: 2m
      labels: {severity: critical}
      annotations:
        summary: The webhook runs, but none of its Pods is ready, so the API server cannot call it.
        description: >-
          Usually it cannot read from the API server.
          Find out why with `kubectl logs -n {{ .Release.Namespace }} -l app={{ $name }}-webhook`.
          {{- template "podlaw.whileUnavailable" . }}
    - alert: PodlawReviewsUnchecked
      expr: >-
        sum by (namespace) (increase(podlaw_reviews_total{ {{- $own }}, result="unchecked"}[10m])) > 0
        or sum by (namespace) (increase(podlaw_mutations_total{ {{- $own }}, result="unchecked"}[10m])) > 0
      labels: {severity: warning}
      annotations:
        summary: The webhook did not check some objects in the last 10 minutes.
        description: Its log names each object and the reason. `podlaw audit` finds stored objects that break a rule.
    {{- $denied := printf "podlaw_controller_pods_denied_total{%s}" $own }}
    - alert: PodlawPodsDenied
      # A controller retries at least every 1000 seconds. One denial matches for 20 minutes, so it does not fire.
      # A new Pod can deny before its first scrape, which increase() does not see.
      expr: >-
        count by (namespace) (increase({{ $denied }}[20m]) > 0
        or ({{ $denied }} > 0 unless last_over_time({{ $denied }}[10m] offset 20m)))
      for: 25m
      labels: {severity: warning}
      annotations:
        summary: The webhook keeps denying the Pods of a controller.
        description: >-
          A workload lacks Pods. Find it, and the rule that it breaks, with
          `kubectl get events --all-namespaces --field-selector reason=FailedCreate`.
    {{- $open := `apiserver_admission_webhook_fail_open_count{name=~"(warn[.])?(resources|defaults)[.]podlaw[.]dev"}` }}
    - alert: PodlawFailedOpen
      # The API server creates its counter at the first failure, which increase() does not see.
      expr: >-
        count by (name) (increase({{ $open }}[10m]) > 0
        or ({{ $open }} > 0 unless {{ $open }} offset 10m))
      labels: {severity: warning}
      annotations:
        summary: {{`"The API server admitted objects without an answer of {{ $labels.name }} in the last 10 minutes."`}}
        description: Check that the webhook is ready and reachable. `podlaw audit` finds stored objects that break a rule.
    - alert: PodlawCertificateExpires
      # cert-manager renews 30 days before the end.
      expr: podlaw_certificate_expiry_timestamp_seconds{ {{- $own -}} } - time() < 14 * 86400
      for: 15m
      labels: {severity: critical}
      annotations:
        summary: {{`"The certificate of {{ $labels.pod }} is valid for less than 14 more days."`}}
        description: >-
          The API server cannot call the webhook once it has expired.
          {{- if .Values.webhook.certificate.certManager }} Find out why cert-manager does not renew it.
          {{- else }} Upgrade the release with webhook.certificate.generation={{ add1 .Values.webhook.certificate.generation }}.
          {{- end }}
    {{- end }}
{{- end }}
