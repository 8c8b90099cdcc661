package main

import (
	"encoding/json"
	"errors"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apiserver/pkg/admission"
	api "k8s.io/kubernetes/pkg/apis/core"
)

// verdict is the facet "admission".
type verdict struct {
	Allowed    bool          `json:"allowed"`
	Stage      string        `json:"stage"`
	Errors     any           `json:"errors"`
	Resources  *podResources `json:"resources,omitempty"`
	Annotation *string       `json:"annotation,omitempty"`
}

// admitted is the outcome of a request. The pod is absent for a claim, and when decoding fails.
type admitted struct {
	verdict verdict
	pod     *api.Pod
}

func (e *evaluation) admission() (any, error) {
	result, err := e.admit()
	if err != nil {
		return nil, err
	}
	return result.verdict, nil
}

func (e *evaluation) admit() (result *admitted, err error) {
	if e.admitted != nil {
		return e.admitted, nil
	}
	switch {
	case len(e.Pod) > 0:
		result, err = e.admitObject(pods, e.Pod, e.OldPod)
	case len(e.Claim) > 0:
		result, err = e.admitObject(claims, e.Claim, e.OldClaim)
	default:
		err = errors.New("the input has neither a pod nor a persistentVolumeClaim")
	}
	e.admitted = result
	return result, err
}

// admitObject takes a request body through the API server's steps: decode, inject, validate, check.
func (e *evaluation) admitObject(t resourceType, body, oldBody json.RawMessage) (*admitted, error) {
	ranges, err := e.loadLimitRanges()
	if err != nil {
		return nil, err
	}
	classes, err := e.loadRuntimeClass()
	if err != nil {
		return nil, err
	}
	quotas, err := e.loadQuotas()
	if err != nil {
		return nil, err
	}
	obj, err := t.decode(body)
	if err != nil {
		return &admitted{verdict: denied("defaulting", []string{err.Error()})}, nil
	}
	old, err := e.decodeOld(t, obj, oldBody)
	if err != nil {
		return nil, err
	}
	attributes := newAttributes(t, obj, old, e.Subresource)
	if err := inject(attributes, ranges); err != nil {
		return nil, err
	}
	rejected := classes.inject(attributes)
	invalid, err := t.validate(obj, old, e.Subresource) // prepares the object too, also one that is rejected
	if err != nil {
		return nil, err
	}
	result := &admitted{verdict: verdict{Allowed: true, Errors: []string{}}}
	stored := obj.DeepCopyObject() // resourcequota adds the overhead to pod-level requests such as 0.5Gi in place
	if len(rejected) > 0 {
		result.verdict = denied("runtimeClass", rejected)
	} else if len(invalid) > 0 {
		result.verdict = denied("validation", fieldErrors(invalid))
	} else if messages := check(attributes, ranges); len(messages) > 0 {
		result.verdict = denied("limitRanger", messages)
	} else if messages := e.checkClaimResize(attributes); len(messages) > 0 {
		result.verdict = denied("claimResize", messages)
	} else if messages := classes.check(attributes); len(messages) > 0 {
		result.verdict = denied("runtimeClassCheck", messages)
	} else if messages, err := e.checkPodResize(attributes); err != nil {
		return nil, err
	} else if len(messages) > 0 {
		result.verdict = denied("podResize", messages)
	} else if messages := checkQuotas(attributes, quotas); len(messages) > 0 {
		result.verdict = denied("resourceQuota", messages)
	}
	if pod, ok := stored.(*api.Pod); ok {
		result.pod = pod
		result.verdict.Resources, result.verdict.Annotation = resourcesOf(pod), annotationOf(pod)
	}
	return result, nil
}

func denied(stage string, errs any) verdict { return verdict{Stage: stage, Errors: errs} }

// decodeOld returns the object that an update replaces, or nil when there is none.
func (e *evaluation) decodeOld(t resourceType, obj runtime.Object, oldBody json.RawMessage) (runtime.Object, error) {
	switch e.Operation {
	case "", "CREATE":
		return nil, nil
	case "UPDATE":
		old, err := t.decode(oldBody)
		if err != nil {
			return nil, fmt.Errorf("old %s: %w", t.kind, err)
		}
		return old, nil
	}
	return nil, fmt.Errorf("unknown operation %q", e.Operation)
}

func newAttributes(t resourceType, obj, old runtime.Object, subresource string) admission.Attributes {
	operation := admission.Create
	if old != nil {
		operation = admission.Update
	}
	meta := obj.(metav1.Object)
	kind := schema.GroupVersionKind{Version: "v1", Kind: t.kind}
	resource := schema.GroupVersionResource{Version: "v1", Resource: t.plural}
	return admission.NewAttributesRecord(obj, old, kind, meta.GetNamespace(), meta.GetName(), resource, subresource, operation, nil, false, nil)
}
