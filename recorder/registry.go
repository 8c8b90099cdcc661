package main

import (
	"context"
	"encoding/json"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/kubernetes/pkg/registry/core/limitrange"
	"k8s.io/kubernetes/pkg/registry/core/persistentvolumeclaim"
	"k8s.io/kubernetes/pkg/registry/core/pod"
	"k8s.io/kubernetes/pkg/registry/core/resourcequota"
)

// resourceType holds what the API server has for one type of object.
type resourceType struct {
	kind, plural string
	create       rest.RESTCreateStrategy
	update       map[string]rest.RESTUpdateStrategy // by subresource
}

var (
	pods = resourceType{"Pod", "pods", pod.Strategy, map[string]rest.RESTUpdateStrategy{
		"":       pod.Strategy,
		"resize": pod.ResizeStrategy,
		"status": pod.StatusStrategy,
	}}
	claims = resourceType{"PersistentVolumeClaim", "persistentvolumeclaims", persistentvolumeclaim.Strategy, map[string]rest.RESTUpdateStrategy{
		"":       persistentvolumeclaim.Strategy,
		"status": persistentvolumeclaim.StatusStrategy,
	}}
	limitRanges    = resourceType{"LimitRange", "limitranges", limitrange.Strategy, nil}
	resourceQuotas = resourceType{"ResourceQuota", "resourcequotas", resourcequota.Strategy, nil}
)

// decode decodes a request body, and completes its metadata as the API server does.
func (t resourceType) decode(body json.RawMessage) (runtime.Object, error) {
	obj, err := decodeBody(body, t.kind)
	if err != nil {
		return nil, err
	}
	meta := obj.(metav1.Object)
	if meta.GetNamespace() == "" {
		meta.SetNamespace(metav1.NamespaceDefault) // a request always has one
	}
	if meta.GetName() == "" && meta.GetGenerateName() != "" {
		meta.SetName(t.create.GenerateName(meta.GetGenerateName()))
	}
	return obj, nil
}

// keepSystemFields gives an update the metadata that a client cannot change, as the registry does.
func keepSystemFields(obj, old metav1.Object) {
	if old.GetResourceVersion() == "" {
		old.SetResourceVersion("1")
	}
	if obj.GetResourceVersion() == "" {
		obj.SetResourceVersion(old.GetResourceVersion())
	}
	if obj.GetUID() == "" {
		obj.SetUID(old.GetUID())
	}
	obj.SetCreationTimestamp(old.GetCreationTimestamp())
	if old.GetDeletionTimestamp() != nil {
		obj.SetDeletionTimestamp(old.GetDeletionTimestamp())
	}
	if obj.GetDeletionGracePeriodSeconds() == nil {
		obj.SetDeletionGracePeriodSeconds(old.GetDeletionGracePeriodSeconds())
	}
}

// validate prepares the object for storage and returns what API validation has against it.
func (t resourceType) validate(obj, old runtime.Object, subresource string) (field.ErrorList, error) {
	ctx := context.Background()
	if old == nil {
		t.create.PrepareForCreate(ctx, obj)
		return t.create.Validate(ctx, obj), nil
	}
	strategy, known := t.update[subresource]
	if !known {
		return nil, fmt.Errorf("%s have no subresource %q", t.plural, subresource)
	}
	obj.(metav1.Object).SetGeneration(old.(metav1.Object).GetGeneration()) // the strategy raises it if the spec changes
	strategy.PrepareForUpdate(ctx, obj, old)
	keepSystemFields(obj.(metav1.Object), old.(metav1.Object))
	return strategy.ValidateUpdate(ctx, obj, old), nil
}

// validateNew returns what API validation has against each of several new objects.
func (t resourceType) validateNew(bodies []json.RawMessage) ([][]fieldError, error) {
	list := make([][]fieldError, len(bodies))
	for i, body := range bodies {
		obj, err := t.decode(body)
		if err != nil {
			return nil, fmt.Errorf("%s[%d]: %w", t.plural, i, err)
		}
		invalid, err := t.validate(obj, nil, "")
		if err != nil {
			return nil, err
		}
		list[i] = fieldErrors(invalid)
	}
	return list, nil
}
