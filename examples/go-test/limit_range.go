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

	allowed := true
	for _, container := range resourcesOfContainers(pod) {
		setDefaults(container, itemsOf(ranges, v1.LimitTypeContainer))
		for name, limit := range container.Limits {
			allowed = allowed && limit.Cmp(container.Requests[name]) >= 0
		}
		for _, item := range itemsOf(ranges, v1.LimitTypeContainer) {
			allowed = allowed && meets(item, *container, kubernetes)
		}
	}

	totals := totalsOf(pod)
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

// totalsOf adds up the limits of a Pod in the same way as its requests, as the LimitRanger does.
// resource.PodLimits differs: it leaves out a CPU or memory limit unless every container has one.
func totalsOf(pod *v1.Pod) v1.ResourceRequirements {
	limitsAsRequests := pod.DeepCopy()
	for _, container := range resourcesOfContainers(limitsAsRequests) {
		container.Requests = container.Limits
	}
	if podLevel := limitsAsRequests.Spec.Resources; podLevel != nil {
		podLevel.Requests = podLevel.Limits
	}
	options := resource.PodResourcesOptions{ExcludeOverhead: true}
	return v1.ResourceRequirements{
		Requests: resource.PodRequests(pod, options),
		Limits:   resource.PodRequests(limitsAsRequests, options),
	}
}

func resourcesOfContainers(pod *v1.Pod) (found []*v1.ResourceRequirements) {
	for _, list := range [][]v1.Container{pod.Spec.Containers, pod.Spec.InitContainers} {
		for i := range list {
			found = append(found, &list[i].Resources)
		}
	}
	return found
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
