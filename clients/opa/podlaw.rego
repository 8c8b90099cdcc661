# Asks podlaw about each new Pod and each resize. The input is an AdmissionReview.
package kubernetes.admission

podlaw_url := "http://podlaw.podlaw.svc:8080"

subresource := object.get(input.request, "subResource", "")

is_checked if {
	input.request.kind.kind == "Pod"
	[input.request.operation, subresource] in {["CREATE", ""], ["UPDATE", "resize"]}
}

default pod_namespace := null

pod_namespace := data.kubernetes.namespaces[input.request.namespace]

podlaw := http.send({
	"method": "POST",
	"url": concat("", [podlaw_url, "/podlaw.v1.PolicyService/Evaluate"]),
	"headers": {"Content-Type": "application/json", "Connect-Timeout-Ms": "4500"}, # less than the timeout below
	"body": {
		"pod": input.request.object,
		"operation": concat("_", ["OPERATION", input.request.operation]),
		"subresource": subresource,
		"oldObject": object.get(input.request, "oldObject", null),
		"limitRanges": [range | some range in data.kubernetes.limitranges[input.request.namespace]],
		"namespace": pod_namespace,
		"user": object.filter(input.request.userInfo, ["username", "groups"]),
		"time": time.format(time.now_ns()),
		"withoutHouseValues": true,
		"facets": ["decision"],
	},
	"timeout": "5s",
	"raise_error": false,
}) if is_checked

deny contains finding.summary if {
	some finding in podlaw.body.verdict.findings
	finding.severity == "SEVERITY_REFUSED"
}

has_decision if podlaw.body.outcome in {"ADMISSION_ADMITTED", "ADMISSION_REJECTED"}

# Remove this rule to admit Pods while podlaw is down.
deny contains concat(": ", array.concat(["podlaw did not check the Pod"], reasons)) if {
	is_checked
	not has_decision
	reasons := [reason |
		some path in [["error", "message"], ["body", "message"], ["body", "reason"]]
		reason := object.get(podlaw, path, "")
		reason != ""
	]
}
