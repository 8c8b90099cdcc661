// Package limitrange implements the profile limit-range, without its error texts. It stands in for your own code.
package limitrange

import (
	"math/big"

	v1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/resource"
)

// AdmitPod gives a Pod its defaults, and reports whether a Kubernetes version such as "1.35" admits it.
func AdmitPod(pod *v1.Pod, ranges []v1.LimitRange, kubernetes string) bool {
	if kubernetes < "1.34" {
		pod.Spec.Resources = nil
	}
	var containers []*v1.ResourceRequirements
	for _, list := range [][]v1.Container{pod.Spec.Containers, pod.Spec.InitContainers} {
		for i := range list {
			containers = append(containers, &list[i].Resources)
		}
	}

	allowed := true
	for _, container := range containers {
		setDefaults(container, itemsOf(ranges, v1.LimitTypeContainer))
		for name, limit := range container.Limits {
			allowed = allowed && limit.Cmp(container.Requests[name]) >= 0
		}
		for _, item := range itemsOf(ranges, v1.LimitTypeContainer) {
			allowed = allowed && meets(item, *container, kubernetes)
		}
	}

	options := resource.PodResourcesOptions{ExcludeOverhead: true}
	totals := v1.ResourceRequirements{Requests: resource.PodRequests(pod, options), Limits: resource.PodLimits(pod, options)}
	for _, item := range itemsOf(ranges, v1.LimitTypePod) {
		allowed = allowed && meets(item, totals, kubernetes)
	}
	return allowed
}

// AdmitClaim reports whether Kubernetes admits a PersistentVolumeClaim. Its limits play no part.
func AdmitClaim(claim *v1.PersistentVolumeClaim, ranges []v1.LimitRange) bool {
	requests := claim.Spec.Resources.Requests
	for _, item := range itemsOf(ranges, v1.LimitTypePersistentVolumeClaim) {
		if !meetsMinAndMax(item, v1.ResourceRequirements{Requests: requests, Limits: requests}) {
			return false
		}
	}
	return true
}

func itemsOf(ranges []v1.LimitRange, kind v1.LimitType) (items []v1.LimitRangeItem) {
	for _, limitRange := range ranges {
		for _, item := range limitRange.Spec.Limits {
			if item.Type == kind {
				items = append(items, item)
			}
		}
	}
	return items
}

// setDefaults completes a container. Its own limit becomes its request before any LimitRange applies.
func setDefaults(container *v1.ResourceRequirements, items []v1.LimitRangeItem) {
	container.Requests = firstOf(container.Requests, container.Limits)
	for _, item := range items {
		container.Limits = firstOf(container.Limits, item.Default, item.Max)
		container.Requests = firstOf(container.Requests, item.DefaultRequest, item.Default, item.Max, item.Min)
	}
}

// firstOf takes each resource from the first list that has it.
func firstOf(lists ...v1.ResourceList) v1.ResourceList {
	merged := v1.ResourceList{}
	for _, list := range lists {
		for name, quantity := range list {
			if _, found := merged[name]; !found {
				merged[name] = quantity
			}
		}
	}
	return merged
}

func meets(item v1.LimitRangeItem, r v1.ResourceRequirements, kubernetes string) bool {
	for name, bound := range item.MaxLimitRequestRatio {
		request, limit := r.Requests[name], r.Limits[name]
		if request.IsZero() || limit.IsZero() {
			return false
		}
		isAbove := float64(limit.MilliValue())/float64(request.MilliValue())*1000 > float64(bound.MilliValue())
		if kubernetes >= "1.38" {
			isAbove = big.NewRat(limit.MilliValue(), request.MilliValue()).Cmp(big.NewRat(bound.MilliValue(), 1000)) > 0
		}
		if isAbove {
			return false
		}
	}
	return meetsMinAndMax(item, r)
}

func meetsMinAndMax(item v1.LimitRangeItem, r v1.ResourceRequirements) bool {
	for name, least := range item.Min {
		request, hasRequest := r.Requests[name]
		limit, hasLimit := r.Limits[name]
		if !hasRequest || request.Cmp(least) < 0 || (hasLimit && limit.Cmp(least) < 0) {
			return false
		}
	}
	for name, most := range item.Max {
		limit, hasLimit := r.Limits[name]
		if !hasLimit || limit.Cmp(most) > 0 || most.Cmp(r.Requests[name]) < 0 {
			return false
		}
	}
	return true
}
