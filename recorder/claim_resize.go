package main

import (
	"context"

	"k8s.io/apiserver/pkg/admission"
	"k8s.io/kubernetes/plugin/pkg/admission/storage/persistentvolume/resize"
)

// checkClaimResize returns what the admission plugin PersistentVolumeClaimResize has against a request.
func (e *evaluation) checkClaimResize(attributes admission.Attributes) []string {
	return reasons(resize.NewOffline(e.StorageClass).Validate(context.Background(), attributes, nil))
}
