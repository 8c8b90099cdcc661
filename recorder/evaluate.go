package main

import (
	"errors"
	"fmt"

	v1 "k8s.io/api/core/v1"
	kubeletconfig "k8s.io/kubelet/config/v1beta1"
	api "k8s.io/kubernetes/pkg/apis/core"
)

// facets names the function that computes each member of "expect". A nil value leaves the member out.
var facets = map[string]func(*evaluation) (any, error){
	"admission":               (*evaluation).admission,
	"limitRangeValidation":    (*evaluation).limitRangeValidation,
	"resourceQuotaValidation": (*evaluation).resourceQuotaValidation,
	"limitRangerInject":       (*evaluation).limitRangerInject,
	"limitRangerCheck":        (*evaluation).limitRangerCheck,
	"qosClass":                (*evaluation).qosClass,
	"podRequests":             (*evaluation).podRequests,
	"podLimits":               (*evaluation).podLimits,
	"limitRangerPodRequests":  (*evaluation).limitRangerPodRequests,
	"limitRangerPodLimits":    (*evaluation).limitRangerPodLimits,
	"quantity":                (*evaluation).quantity,
	"scheduling":              (*evaluation).scheduling,
	"emptyDirMemorySize":      (*evaluation).emptyDirMemorySize,

	"oomScoreAdj":           (*evaluation).oomScoreAdj,
	"cgroup":                (*evaluation).cgroup,
	"localStorageEviction":  (*evaluation).localStorageEviction,
	"localStorageEvictions": (*evaluation).localStorageEvictions,
	"localStorageEvicted":   (*evaluation).localStorageEvicted,
	"ranking":               (*evaluation).ranking,
	"rankingTies":           (*evaluation).rankingTies,
	"skipped":               (*evaluation).skipped,
	"evicted":               (*evaluation).evicted,
	"configError":           (*evaluation).configError,
	"thresholds":            (*evaluation).thresholds,
	"steps":                 (*evaluation).steps,
	"nodeConditions":        (*evaluation).nodeConditions,
}

// evaluation computes the facets of one input. What several facets need is computed once.
type evaluation struct {
	*input
	kubelet  *kubeletconfig.KubeletConfiguration
	admitted *admitted
	internal *api.Pod
	pod      *v1.Pod
	ranked   *ranked
	passes   []pass
}

func evaluate(in *input, names []string) (map[string]any, error) {
	kubelet, err := decodeKubeletConfig(in.KubeletConfig)
	if err != nil {
		return nil, err
	}
	restore, err := setFeatureGates(kubelet.FeatureGates)
	if err != nil {
		return nil, err
	}
	defer restore()
	e := &evaluation{input: in, kubelet: kubelet}
	expect := make(map[string]any, len(names))
	for _, name := range names {
		compute, known := facets[name]
		if !known {
			return nil, fmt.Errorf("unknown facet %q", name)
		}
		value, err := compute(e)
		if errors.Is(err, errUndecodable) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		if value != nil {
			expect[name] = value
		}
	}
	return expect, nil
}

// errUndecodable leaves out the facets of a pod that does not come about. The facet "admission" has the reason.
var errUndecodable = errors.New("the pod cannot be decoded")

// loadPod sets the pod that the cluster holds: the stored one, or what admission leaves of a new one.
func (e *evaluation) loadPod() (err error) {
	if e.pod != nil {
		return nil
	}
	if len(e.Pod) == 0 {
		return fmt.Errorf("pod: %w", errMissing)
	}
	if e.Stored {
		obj, err := decodeAsGiven(e.Pod, "Pod")
		if err != nil {
			return fmt.Errorf("pod: %w", err)
		}
		e.internal = obj.(*api.Pod)
	} else {
		result, err := e.admit()
		if err != nil {
			return err
		}
		if result.pod == nil {
			return errUndecodable
		}
		e.internal = result.pod
	}
	e.pod, err = toV1(e.internal)
	return err
}
