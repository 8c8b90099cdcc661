//go:build !kubernetes1.36

package main

import "k8s.io/apiserver/pkg/admission"

// checkPodResize finds nothing: these versions lack the admission plugin PodResizeValidator.
func (e *evaluation) checkPodResize(admission.Attributes) ([]string, error) { return nil, nil }
