# LimitRanger and the QoS class for the benchmark's workloads: the input is {pod, limitRanges}.
# It leaves out API validation, native sidecars, pod-level resources, and the canonical form of quantities.
package podlaw

decision := {"allowed": count(rejections) == 0, "messages": rejections, "containers": filled, "qosClass": class}

batch := [result | some request in input.items; result := decision with input as request]

items := [item | item := input.limitRanges[_].spec.limits[_]]

# The first LimitRange wins, and object.union_n prefers the last object.
container_items := array.reverse([item | some item in items; item.type == "Container"])

defaults(fields) := object.union_n([item[field] | some item in container_items; some field in fields])

limit_defaults := defaults(["max", "default"])

request_defaults := defaults(["min", "max", "default", "defaultRequest"])

filled := [{"name": container.name, "list": list, "requests": requests, "limits": object.union(limit_defaults, limits)} |
	some list in ["containers", "initContainers"]
	some container in input.pod.spec[list]
	limits := object.get(container, ["resources", "limits"], {})
	requests := object.union_n([request_defaults, limits, object.get(container, ["resources", "requests"], {})])
]

millis(text) := round(units.parse(text) * 1000)

parse(texts) := {resource: millis(text) | some resource, text in texts}

containers := [{"list": c.list, "requests": parse(c.requests), "limits": parse(c.limits)} | some c in filled]

pod_total(side) := {resource: max(array.concat([sum(running)], starting)) |
	some resource in {name | containers[_][side][name]}
	running := [c[side][resource] | some c in containers; c.list == "containers"]
	starting := [c[side][resource] | some c in containers; c.list == "initContainers"]
}

subjects("Container") := containers

subjects("Pod") := [{"requests": pod_total("requests"), "limits": pod_total("limits")}]

rejections contains sprintf("minimum %s usage per %s is %s, but request is %vm", [resource, item.type, text, request]) if {
	some item in items
	some resource, text in item.min
	bound := millis(text)
	some subject in subjects(item.type)
	request := object.get(subject.requests, resource, 0)
	request < bound
}

rejections contains sprintf("maximum %s usage per %s is %s, but limit is %vm", [resource, item.type, text, limit]) if {
	some item in items
	some resource, text in item.max
	bound := millis(text)
	some subject in subjects(item.type)
	limit := object.get(subject.limits, resource, "none") # a text is greater than any number
	limit > bound
}

rejections contains sprintf("%s max limit to request ratio per %s is %s, but provided ratio is %v", [resource, item.type, text, ratio]) if {
	some item in items
	some resource, text in item.maxLimitRequestRatio
	bound := millis(text)
	some subject in subjects(item.type)
	subject.limits[resource] * 1000 > subject.requests[resource] * bound
	ratio := subject.limits[resource] / subject.requests[resource]
}

class := "Guaranteed" if {
	every c in containers {
		c.requests.cpu == c.limits.cpu
		c.requests.memory == c.limits.memory
	}
} else := "Burstable" if {
	some resource in ["cpu", "memory"]
	containers[_].requests[resource] > 0
} else := "BestEffort"
