//go:build kubernetes1.36

package main

import (
	"context"

	"k8s.io/apiserver/pkg/admission"
	api "k8s.io/kubernetes/pkg/apis/core"
	"k8s.io/kubernetes/plugin/pkg/admission/nodedeclaredfeatures"
	"k8s.io/kubernetes/plugin/pkg/admission/podresize"
)

// checkPodResize returns what the admission plugins NodeDeclaredFeatureValidator and PodResizeValidator have against a request.
// They run only if the input has the Node that the pod is bound to.
func (e *evaluation) checkPodResize(attributes admission.Attributes) ([]string, error) {
	pod, isPod := attributes.GetObject().(*api.Pod)
	if !isPod || len(e.Node) == 0 || attributes.GetSubresource() != "resize" {
		return nil, nil
	}
	node, err := e.decodeNode()
	if err != nil || node.Name != pod.Spec.NodeName {
		return nil, err
	}
	features, err := nodedeclaredfeatures.NewOffline(node)
	if err != nil {
		return nil, err
	}
	if messages := reasons(features.Validate(context.Background(), attributes, nil)); len(messages) > 0 {
		return messages, nil
	}
	plugin, err := podresize.NewOffline(node)
	if err != nil {
		return nil, err
	}
	return reasons(plugin.Validate(context.Background(), attributes, nil)), nil
}
