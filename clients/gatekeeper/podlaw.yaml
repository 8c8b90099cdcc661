# Asks podlaw about each new Pod.
apiVersion: externaldata.gatekeeper.sh/v1beta1
kind: Provider
metadata:
  name: podlaw
spec:
  url: https://podlaw.podlaw.svc:8080/gatekeeper
  timeout: 2 # less than the timeout of Gatekeeper's webhook
  caBundle: CA_BUNDLE # the authority that signed podlaw's certificate: base64 -w0 ca.pem
---
apiVersion: syncset.gatekeeper.sh/v1alpha1
kind: SyncSet
metadata:
  name: podlaw
spec:
  gvks:
  - {group: "", version: v1, kind: LimitRange}
  - {group: "", version: v1, kind: Namespace}
---
apiVersion: templates.gatekeeper.sh/v1
kind: ConstraintTemplate
metadata:
  name: podlaw
spec:
  crd:
    spec:
      names: {kind: Podlaw}
  targets:
  - target: admission.k8s.gatekeeper.sh
    rego: |
      package podlaw

      default pod_namespace = null

      pod_namespace = data.inventory.cluster.v1.Namespace[input.review.namespace]

      answer = external_data({"provider": "podlaw", "keys": [key]}) {
        input.review.operation == "CREATE"
        key := json.marshal({
          "pod": input.review.object,
          "limitRanges": [range | range := data.inventory.namespace[input.review.namespace].v1.LimitRange[_]],
          "namespace": pod_namespace,
          "user": object.filter(input.review.userInfo, ["username", "groups"]),
          # Whole minutes, so that Gatekeeper can cache the answer.
          "time": time.format([time.now_ns(), "UTC", "2006-01-02T15:04:00Z"]),
          "facets": ["decision"],
        })
      }

      violation[{"msg": finding.summary}] {
        finding := answer.responses[_][1].verdict.findings[_]
        finding.severity == "SEVERITY_REFUSED"
      }

      reasons[reason] { reason := answer.system_error }
      reasons[reason] { reason := answer.errors[_][1] }
      reasons[reason] { reason := answer.responses[_][1].reason }

      has_decision {
        decisions := {"ADMISSION_ADMITTED", "ADMISSION_REJECTED"}
        decisions[answer.responses[_][1].outcome]
      }

      # Remove this rule to admit Pods while podlaw is down.
      violation[{"msg": sprintf("podlaw did not check the Pod: %s", [concat("", reasons)])}] {
        input.review.operation == "CREATE"
        not has_decision
      }
