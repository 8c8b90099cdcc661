# The house rule of bench/edit_loop.py, with its two examples as tests.
package disk

deny contains message if {
	some container in array.concat(input.spec.containers, object.get(input.spec, "initContainers", []))
	limit := container.resources.limits["ephemeral-storage"]
	units.parse_bytes(limit) > units.parse_bytes("10Gi")
	message := sprintf("container %s may write %s, which is more than 10Gi", [container.name, limit])
}

pod(limit) := {"spec": {"containers": [{"name": "app", "resources": {"limits": {"ephemeral-storage": limit}}}]}}

test_too_much if deny == {"container app may write 11Gi, which is more than 10Gi"} with input as pod("11Gi")

test_fine if count(deny) == 0 with input as pod("10Gi")
