# Turns the messages in `deny` into the answer of a webhook. Leave this out if your OPA has a `system.main`.
package system

import data.kubernetes.admission.deny

main := {
	"apiVersion": "admission.k8s.io/v1",
	"kind": "AdmissionReview",
	"response": {"uid": input.request.uid, "allowed": count(deny) == 0, "status": {"message": concat("; ", deny)}},
}
