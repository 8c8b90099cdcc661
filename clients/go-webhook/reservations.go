package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"math"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	podlaw "podlaw.dev/client/v1"
)

// diskResources are the parts of an assumed usage that are on a disk.
var diskResources = []string{"ephemeral-storage", "inodes"}

// bindingTime is how long the API server can take to store a binding: its default timeout for a request.
const bindingTime = time.Minute

// recentBindings remembers the bindings that were just allowed. The scheduler binds replicas in parallel, so the
// API server may not list the first one on its node when the second one is reviewed.
type recentBindings struct {
	sync.Mutex
	byPod map[types.UID]allowedBinding
}

type allowedBinding struct {
	pod  metav1.PartialObjectMetadata
	node string
	time time.Time
}

// podsOn returns the Pods that are on a node or were just bound to it. The caller holds the lock.
func (r *recentBindings) podsOn(node nodeDocuments) (map[types.UID]metav1.PartialObjectMetadata, error) {
	maps.DeleteFunc(r.byPod, func(_ types.UID, binding allowedBinding) bool { return time.Since(binding.time) > bindingTime })
	pods := map[types.UID]metav1.PartialObjectMetadata{}
	for uid, binding := range r.byPod {
		if binding.node == node.name {
			pods[uid] = binding.pod
		}
	}
	for _, manifest := range node.pods {
		var pod metav1.PartialObjectMetadata
		if err := json.Unmarshal(manifest, &pod); err != nil {
			return nil, err
		}
		pods[pod.UID] = pod
	}
	return pods, nil
}

// statedDiskUsage returns the positive disk quantities in a Pod's annotation. It skips an invalid one, so that a typo
// in a running Pod does not keep all other Pods off its node.
func statedDiskUsage(pod metav1.PartialObjectMetadata) map[string]resource.Quantity {
	usage, stated := assumedUsage(pod), map[string]resource.Quantity{}
	for _, name := range diskResources {
		if usage[name] == "" {
			continue
		}
		if quantity, err := resource.ParseQuantity(usage[name]); err != nil {
			slog.Warn("invalid annotation reserves nothing", "pod", pod.Namespace+"/"+pod.Name, name, usage[name])
		} else if quantity.Sign() > 0 {
			stated[name] = quantity
		}
	}
	return stated
}

// yetToWrite adds up how far each Pod is below the disk usage in its annotation. A Pod without statistics has written nothing.
func yetToWrite(pods map[types.UID]metav1.PartialObjectMetadata, summary json.RawMessage) (map[string]resource.Quantity, error) {
	var statistics struct {
		Pods []struct {
			PodRef  struct{ UID types.UID }
			Storage struct{ UsedBytes, InodesUsed int64 } `json:"ephemeral-storage"`
		}
	}
	if err := json.Unmarshal(summary, &statistics); err != nil {
		return nil, err
	}
	written := map[types.UID]map[string]int64{}
	for _, entry := range statistics.Pods {
		written[entry.PodRef.UID] = map[string]int64{"ephemeral-storage": entry.Storage.UsedBytes, "inodes": entry.Storage.InodesUsed}
	}

	total := map[string]resource.Quantity{}
	for uid, pod := range pods {
		for name, rest := range statedDiskUsage(pod) {
			rest.Sub(*resource.NewQuantity(written[uid][name], rest.Format))
			if rest.Sign() > 0 {
				rest.Add(total[name])
				total[name] = rest
			}
		}
	}
	return total, nil
}

// reserveDisk reserves the disk usage that a Pod states. If that usage would cross a threshold together with what the
// other Pods of the node have yet to write, it returns a message for the denial instead.
func (h webhook) reserveDisk(ctx context.Context, question *podlaw.EvaluateRequest, pod metav1.PartialObjectMetadata,
	node nodeDocuments, isDryRun bool) (string, error) {
	stated := statedDiskUsage(pod)
	if len(stated) == 0 {
		return "", nil
	}
	h.recent.Lock()
	defer h.recent.Unlock()
	others, err := h.recent.podsOn(node)
	if err != nil {
		return "", err
	}
	delete(others, pod.UID) // the scheduler may be repeating a binding that failed
	reserved, err := yetToWrite(others, node.summary)
	if err != nil {
		return "", err
	}

	// Whether a threshold is crossed does not depend on who writes, so ask as if this Pod wrote everything.
	together := proto.CloneOf(question)
	together.Node.AssumedUsage = map[string]string{}
	var reservedInWords []string
	for _, name := range diskResources {
		if sum, rest := stated[name], reserved[name]; !sum.IsZero() && !rest.IsZero() {
			sum.Add(rest)
			together.Node.AssumedUsage[name] = sum.String()
			reservedInWords = append(reservedInWords, inWords(name, rest))
		}
	}
	if len(together.Node.AssumedUsage) > 0 {
		answer, err := h.client.Evaluate(ctx, together)
		if err != nil {
			return "", err
		}
		if causesPressure(answer) {
			return fmt.Sprintf("other Pods on node %s have yet to write %s, according to their annotation %s. "+
				"With this Pod, a disk would cross its eviction threshold. Use another node, or make the Pods write less",
				node.name, strings.Join(reservedInWords, " and "), usageAnnotation), nil
		}
	}
	if !isDryRun {
		h.recent.byPod[pod.UID] = allowedBinding{pod, node.name, time.Now()}
	}
	return "", nil
}

func inWords(name string, quantity resource.Quantity) string {
	if name == "inodes" {
		return fmt.Sprintf("%d files", quantity.Value())
	}
	return fmt.Sprintf("%.0fMi", math.Ceil(quantity.AsApproximateFloat64()/(1<<20)))
}
