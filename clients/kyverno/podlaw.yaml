# Asks podlaw about each new Pod.
apiVersion: kyverno.io/v1
kind: ClusterPolicy
metadata:
  name: podlaw
  annotations:
    pod-policies.kyverno.io/autogen-controllers: none # the request below takes a Pod, not a workload
spec:
  background: false
  webhookConfiguration:
    failurePolicy: Fail # Ignore admits Pods while podlaw is down
  rules:
  - name: evaluate
    match:
      any:
      - resources: {kinds: [Pod], operations: [CREATE]}
    exclude:
      any:
      - resources: {namespaces: [kube-system, podlaw]}
    context:
    - name: limitRanges
      apiCall:
        urlPath: "/api/v1/namespaces/{{ request.namespace }}/limitranges"
        jmesPath: "items[].{manifest: base64_encode(to_string(@))}"
    - name: podNamespace
      apiCall: {urlPath: "/api/v1/namespaces/{{ request.namespace }}"}
    - name: podlaw
      apiCall:
        method: POST
        service:
          url: http://podlaw.podlaw.svc:8080/podlaw.v1.PolicyService/Evaluate
          headers:
          - {key: Content-Type, value: application/json}
        data:
        # Base64 keeps Kyverno from evaluating double braces inside the objects, such as templates in annotations.
        - {key: pod, value: {manifest: "{{ base64_encode(to_string(request.object)) }}"}}
        - {key: limitRanges, value: "{{ limitRanges }}"}
        - {key: namespace, value: {manifest: "{{ base64_encode(to_string(podNamespace)) }}"}}
        - {key: time, value: "{{ time_now_utc() }}"}
        - {key: facets, value: [decision]}
    validate:
      failureAction: Enforce
      message: "{{ join('; ', podlaw.verdict.findings[?severity == 'SEVERITY_REFUSED'].summary) || podlaw.reason }}"
      deny:
        conditions:
          any:
          - {key: "{{ podlaw.outcome }}", operator: NotEquals, value: ADMISSION_ADMITTED}
