# For bench/commands.py: applies limits.rego to the Deployments among some files, with the LimitRanges of their namespaces.
package files

limit_ranges[one.metadata.namespace] contains one if {
	some one in data.manifests
	one.kind == "LimitRange"
}

rejected[one.metadata.name] := decision.messages if {
	some one in data.manifests
	one.kind == "Deployment"
	request := {"pod": one.spec.template, "limitRanges": limit_ranges[one.metadata.namespace]}
	decision := data.podlaw.decision with input as request
	not decision.allowed
}
