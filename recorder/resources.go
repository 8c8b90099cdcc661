package main

import (
	"k8s.io/apimachinery/pkg/api/resource"
	api "k8s.io/kubernetes/pkg/apis/core"
)

type (
	quantities   map[string]string     // by resource
	requirements map[string]quantities // "requests" and "limits"
)

// podResources holds the requirements of a pod and, by name, of its containers.
type podResources struct {
	Containers     map[string]requirements `json:"containers"`
	InitContainers map[string]requirements `json:"initContainers"`
	Pod            requirements            `json:"pod"`
}

func resourcesOf(pod *api.Pod) *podResources {
	r := &podResources{
		Containers:     resourcesOfAll(pod.Spec.Containers),
		InitContainers: resourcesOfAll(pod.Spec.InitContainers),
		Pod:            requirements{},
	}
	if pod.Spec.Resources != nil {
		r.Pod = requirementsOf(pod.Spec.Resources)
	}
	return r
}

func resourcesOfAll(containers []api.Container) map[string]requirements {
	all := make(map[string]requirements, len(containers))
	for i := range containers {
		all[containers[i].Name] = requirementsOf(&containers[i].Resources)
	}
	return all
}

func requirementsOf(r *api.ResourceRequirements) requirements {
	return requirements{"requests": quantitiesOf(r.Requests), "limits": quantitiesOf(r.Limits)}
}

// quantitiesOf writes quantities in their canonical form.
func quantitiesOf[Name ~string, List ~map[Name]resource.Quantity](list List) quantities {
	out := make(quantities, len(list))
	for name, quantity := range list {
		out[string(name)] = quantity.String()
	}
	return out
}

// quantity says whether a text is a quantity and, if so, gives its exact value and its canonical form.
func (e *evaluation) quantity() (any, error) {
	if e.Quantity == nil {
		return nil, errMissing
	}
	parsed, err := resource.ParseQuantity(*e.Quantity)
	if err != nil {
		return map[string]any{"valid": false}, nil
	}
	canonical := parsed.String()
	return map[string]any{"valid": true, "value": parsed.AsDec().String(), "canonical": canonical}, nil
}

func annotationOf(pod *api.Pod) *string {
	text := pod.Annotations["kubernetes.io/limit-ranger"]
	return &text
}
