# For `promtool test rules`. Each alert has a case that fires, and near misses. The clock begins at 0.
rule_files: [rules.json]
tests:
- name: a reload fails, and is repaired; a short failure and another release do not count
  interval: 1m
  input_series:
  - {series: 'podlaw_last_reload_successful{namespace="policy", app="podlaw", pod="a"}', values: 1 0x9 1x9}
  - {series: 'podlaw_last_reload_successful{namespace="policy", app="podlaw-webhook", pod="b"}', values: 1x5 0x2 1x9}
  - {series: 'podlaw_last_reload_successful{namespace="policy", app="podlaw-test", pod="c"}', values: 0x20}
  promql_expr_test:
  - expr: &firing count by (alertname, pod, name) (ALERTS{alertstate="firing", alertname!="PodlawWebhookDown"})
    eval_time: 8m
    exp_samples: [{labels: '{alertname="PodlawReloadFailed", pod="a"}', value: 1}]
  - {expr: *firing, eval_time: 12m}

- name: decisions are lost, also before the first scrape; earlier losses and another release do not count
  interval: 1m
  input_series:
  - {series: 'podlaw_decisions_not_logged_total{namespace="policy", app="podlaw", pod="a"}', values: 3x14 9x20}
  - {series: 'podlaw_decisions_not_logged_total{namespace="policy", app="podlaw-webhook", pod="b"}', values: _x15 5x20}
  - {series: 'podlaw_decisions_not_logged_total{namespace="policy", app="podlaw", pod="c"}', values: _x15 0x20}
  - {series: 'podlaw_decisions_not_logged_total{namespace="policy", app="podlaw-test", pod="d"}', values: 0+1x35}
  promql_expr_test:
  - {expr: *firing, eval_time: 14m}
  - expr: *firing
    eval_time: 16m
    exp_samples:
    - {labels: '{alertname="PodlawDecisionsLost", pod="a"}', value: 1}
    - {labels: '{alertname="PodlawDecisionsLost", pod="b"}', value: 1}
  - {expr: *firing, eval_time: 30m}

- name: one review is not checked; earlier ones and denials do not count
  interval: 1m
  input_series:
  - {series: 'podlaw_reviews_total{namespace="policy", app="podlaw-webhook", result="unchecked"}', values: 3x14 4x20}
  - {series: 'podlaw_reviews_total{namespace="policy", app="podlaw-webhook", result="denied"}', values: 0+1x35}
  promql_expr_test: &unchecked
  - {expr: *firing, eval_time: 14m}
  - {expr: *firing, eval_time: 16m, exp_samples: [{labels: '{alertname="PodlawReviewsUnchecked"}', value: 1}]}
  - {expr: *firing, eval_time: 30m}

- name: one Pod gets no defaults
  interval: 1m
  input_series:
  - {series: 'podlaw_mutations_total{namespace="policy", app="podlaw-webhook", result="unchecked"}', values: 0x14 1x20}
  promql_expr_test: *unchecked

- name: the first call fails open, and later another; other webhooks do not count
  interval: 1m
  input_series:
  - {series: 'apiserver_admission_webhook_fail_open_count{name="resources.podlaw.dev"}', values: _x15 1x24 2x20}
  - {series: 'apiserver_admission_webhook_fail_open_count{name="other.example"}', values: 0+1x60}
  promql_expr_test:
  - {expr: *firing, eval_time: 14m}
  - expr: *firing
    eval_time: 16m
    exp_samples: &open [{labels: '{alertname="PodlawFailedOpen", name="resources.podlaw.dev"}', value: 1}]
  - {expr: *firing, eval_time: 30m}
  - {expr: *firing, eval_time: 42m, exp_samples: *open}
  - {expr: *firing, eval_time: 55m}

- name: a controller retries every 17 minutes until its Pods are mended; another release does not count
  interval: 1m
  input_series:
  - series: 'podlaw_controller_pods_denied_total{namespace="policy", app="podlaw-webhook", pod="a"}'
    values: _x10 14x4 17x10 18x16 19x16 20x60
  - series: 'podlaw_controller_pods_denied_total{namespace="policy", app="podlaw-test", pod="b"}'
    values: 0+1x120
  promql_expr_test:
  - {expr: &denied 'count by (namespace) (ALERTS{alertstate="firing", alertname="PodlawPodsDenied"})', eval_time: 34m}
  - {expr: *denied, eval_time: 42m, exp_samples: &own [{labels: '{namespace="policy"}', value: 1}]}
  - {expr: *denied, eval_time: 59m, exp_samples: *own}
  - {expr: *denied, eval_time: 67m, exp_samples: *own}
  - {expr: *denied, eval_time: 85m}
  alert_rule_test:
  - alertname: PodlawPodsDenied
    eval_time: 36m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: policy}
      exp_annotations:
        summary: The webhook keeps denying the Pods of a controller.
        description: >-
          A workload lacks Pods. Find it, and the rule that it breaks, with
          `kubectl get events --all-namespaces --field-selector reason=FailedCreate`.

- name: one denial does not count
  interval: 1m
  input_series:
  - series: 'podlaw_controller_pods_denied_total{namespace="policy", app="podlaw-webhook", pod="a"}'
    values: _x10 1x110
  promql_expr_test:
  - {expr: *denied, eval_time: 36m}
  - {expr: *denied, eval_time: 42m}
  - {expr: *denied, eval_time: 59m}
  - {expr: *denied, eval_time: 67m}

- name: a short series of denials does not count
  interval: 1m
  input_series:
  - series: 'podlaw_controller_pods_denied_total{namespace="policy", app="podlaw-webhook", pod="b"}'
    values: 5x40 19 20 21x80
  promql_expr_test:
  - {expr: *denied, eval_time: 36m}
  - {expr: *denied, eval_time: 42m}
  - {expr: *denied, eval_time: 59m}
  - {expr: *denied, eval_time: 67m}

- name: the retries reach one webhook Pod after the other, and one scrape fails
  interval: 1m
  input_series:
  - series: 'podlaw_controller_pods_denied_total{namespace="policy", app="podlaw-webhook", pod="a"}'
    values: _x5 1x14 stale
  - series: 'podlaw_controller_pods_denied_total{namespace="policy", app="podlaw-webhook", pod="b"}'
    values: _x20 1x16 2x5 stale 2x60
  promql_expr_test:
  - {expr: *denied, eval_time: 35m, exp_samples: *own}
  - {expr: *denied, eval_time: 50m, exp_samples: *own}
  - {expr: *denied, eval_time: 63m}

- name: a certificate has 13 days left, and another 15
  interval: 1m
  input_series:
  - {series: 'podlaw_certificate_expiry_timestamp_seconds{namespace="policy", app="podlaw-webhook", pod="a"}', values: 1123200x20}
  - {series: 'podlaw_certificate_expiry_timestamp_seconds{namespace="policy", app="podlaw-webhook", pod="b"}', values: 1296000x20}
  alert_rule_test:
  - alertname: PodlawCertificateExpires
    eval_time: 20m
    exp_alerts:
    - exp_labels: {severity: critical, namespace: policy, app: podlaw-webhook, pod: a}
      exp_annotations:
        summary: The certificate of a is valid for less than 14 more days.
        description: >-
          The API server cannot call the webhook once it has expired.
          Upgrade the release with webhook.certificate.generation=2.

- name: both webhook Pods fail, one returns, and then both are gone; the service does not count
  interval: 1m
  input_series:
  - {series: 'up{namespace="policy", app="podlaw-webhook", pod="a"}', values: 0x19 stale}
  - {series: 'up{namespace="policy", app="podlaw-webhook", pod="b"}', values: 1x4 0x4 1x9 stale}
  - {series: 'up{namespace="policy", app="podlaw", pod="c"}', values: 1x30}
  promql_expr_test:
  - {expr: &down 'count(ALERTS{alertstate="firing", alertname="PodlawWebhookDown"})', eval_time: 6m}
  - {expr: *down, eval_time: 8m, exp_samples: [{value: 1}]}
  - {expr: *down, eval_time: 15m}
  - {expr: *down, eval_time: 24m, exp_samples: [{value: 1}]}

- name: both webhook Pods run but are not ready, until one is; a short start and the service do not count
  interval: 1m
  input_series:
  - {series: 'podlaw_ready{namespace="policy", app="podlaw-webhook", pod="a"}', values: 0x1 1x4 0x20}
  - {series: 'podlaw_ready{namespace="policy", app="podlaw-webhook", pod="b"}', values: 0x1 1x4 0x7 1x12}
  - {series: 'podlaw_ready{namespace="policy", app="podlaw", pod="c"}', values: 1x27}
  promql_expr_test:
  - {expr: *firing, eval_time: 1m}
  - {expr: *firing, eval_time: 3m}
  - {expr: *firing, eval_time: 12m, exp_samples: [{labels: '{alertname="PodlawWebhookNotReady"}', value: 1}]}
  - {expr: *firing, eval_time: 20m}
