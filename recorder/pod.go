package main

import (
	"context"
	"encoding/json"
	"fmt"
	"sort"

	v1 "k8s.io/api/core/v1"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	resourcehelper "k8s.io/component-helpers/resource"
	api "k8s.io/kubernetes/pkg/apis/core"
	v1qos "k8s.io/kubernetes/pkg/apis/core/v1/helper/qos"
	"k8s.io/kubernetes/pkg/features"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/nodeaffinity"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/nodeports"
	"k8s.io/kubernetes/pkg/volume/emptydir"
	"k8s.io/kubernetes/plugin/pkg/admission/limitranger"
)

func (e *evaluation) qosClass() (any, error) {
	if err := e.loadPod(); err != nil {
		return nil, err
	}
	return v1qos.GetPodQOS(e.pod), nil
}

// Kubernetes adds overhead to large amounts in place, so whatever computes totals gets a copy of the pod.

func (e *evaluation) podRequests() (any, error) {
	if err := e.loadPod(); err != nil {
		return nil, err
	}
	return quantitiesOf(resourcehelper.PodRequests(e.pod.DeepCopy(), podOptions())), nil
}

func (e *evaluation) podLimits() (any, error) {
	if err := e.loadPod(); err != nil {
		return nil, err
	}
	return quantitiesOf(resourcehelper.PodLimits(e.pod.DeepCopy(), podOptions())), nil
}

func (e *evaluation) limitRangerPodRequests() (any, error) {
	if err := e.loadPod(); err != nil {
		return nil, err
	}
	return quantitiesOf(limitranger.PodRequests(e.internal)), nil
}

func (e *evaluation) limitRangerPodLimits() (any, error) {
	if err := e.loadPod(); err != nil {
		return nil, err
	}
	return quantitiesOf(limitranger.PodLimits(e.internal)), nil
}

func podOptions() resourcehelper.PodResourcesOptions {
	return resourcehelper.PodResourcesOptions{SkipPodLevelResources: !podLevelResources()}
}

func podLevelResources() bool {
	return utilfeature.DefaultFeatureGate.Enabled(features.PodLevelResources)
}

// scheduling reports whether the pod selects the node, and fits there beside the other pods.
func (e *evaluation) scheduling() (any, error) {
	if err := e.loadPod(); err != nil {
		return nil, err
	}
	node, err := e.decodeNode()
	if err != nil {
		return nil, err
	}
	info := framework.NewNodeInfo()
	info.SetNode(node)
	for i, body := range e.NodePods {
		other, err := decodeCreated(body)
		if err != nil {
			return nil, fmt.Errorf("nodePods[%d]: %w", i, err)
		}
		// The scheduler does not watch pods that are finished.
		if other.Status.Phase != v1.PodSucceeded && other.Status.Phase != v1.PodFailed {
			info.AddPod(other)
		}
	}
	reasons := []string{}
	status := new(nodeaffinity.NodeAffinity).Filter(context.Background(), framework.NewCycleState(), e.pod, info)
	if !status.IsSuccess() && len(node.Labels) > 0 { // every real Node has labels
		reasons = append(reasons, status.Reasons()...)
	}
	if !nodeports.Fits(e.pod, info) {
		reasons = append(reasons, nodeports.ErrReason)
	}
	for _, insufficient := range fits(e.pod.DeepCopy(), info) {
		reasons = append(reasons, insufficient.Reason)
	}
	sort.Strings(reasons)
	return map[string]any{"fits": len(reasons) == 0, "reasons": reasons}, nil
}

// decodeCreated returns a pod as its creation leaves it, with the status of the input.
func decodeCreated(body json.RawMessage) (*v1.Pod, error) {
	obj, err := pods.decode(body)
	if err != nil {
		return nil, err
	}
	pod := obj.(*api.Pod)
	status := pod.Status
	pods.create.PrepareForCreate(context.Background(), pod) // from 1.37 on, this sets pod-level defaults
	pod.Status = status
	return toV1(pod)
}

// emptyDirMemorySize returns the sizes of volumes in memory. Of a new pod it names the volumes on disk too, with "".
func (e *evaluation) emptyDirMemorySize() (any, error) {
	if err := e.loadPod(); err != nil {
		return nil, err
	}
	node, err := e.decodeNode()
	if err != nil {
		return nil, err
	}
	sizes := map[string]string{}
	for i := range e.pod.Spec.Volumes {
		volume := &e.pod.Spec.Volumes[i]
		switch {
		case volume.EmptyDir == nil:
		case volume.EmptyDir.Medium == v1.StorageMediumMemory:
			sizes[volume.Name] = emptydir.MemorySize(node.Status.Allocatable.Memory(), volume, e.pod.DeepCopy()).String()
		case !e.Stored:
			sizes[volume.Name] = ""
		}
	}
	return sizes, nil
}
