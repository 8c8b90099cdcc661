package limitrange

import (
	"encoding/json"
	"flag"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
)

var casesFile = flag.String("cases", "testdata/limit-range/1.35.jsonl", "a file of the profile limit-range")

type recordedCase struct {
	ID         string
	Kubernetes string
	Input      struct {
		Pod                   *v1.Pod
		PersistentVolumeClaim *v1.PersistentVolumeClaim
		LimitRanges           []v1.LimitRange
	}
	Expect struct {
		Admission struct {
			Allowed   bool
			Resources struct {
				Containers, InitContainers map[string]v1.ResourceRequirements
			}
		}
	}
}

func TestLimitRange(t *testing.T) {
	data, err := os.ReadFile(*casesFile)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.SplitSeq(strings.TrimSpace(string(data)), "\n") {
		var c recordedCase
		if err := json.Unmarshal([]byte(line), &c); err != nil {
			t.Fatal(err)
		}
		t.Run(c.ID, func(t *testing.T) { check(t, c) })
	}
}

func check(t *testing.T, c recordedCase) {
	pod, want := c.Input.Pod, c.Expect.Admission
	var allowed bool
	if pod == nil {
		allowed = AdmitClaim(c.Input.PersistentVolumeClaim, c.Input.LimitRanges) // your code
	} else {
		allowed = AdmitPod(pod, c.Input.LimitRanges, c.Kubernetes) // your code
		resources := maps.Clone(want.Resources.Containers)
		maps.Copy(resources, want.Resources.InitContainers)
		for _, container := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
			compare(t, container.Name+" requests", container.Resources.Requests, resources[container.Name].Requests)
			compare(t, container.Name+" limits", container.Resources.Limits, resources[container.Name].Limits)
		}
	}
	if allowed != want.Allowed {
		t.Errorf("allowed is %v, want %v", allowed, want.Allowed)
	}
}

// compare takes quantities by value, so 1024Mi equals 1Gi.
func compare(t *testing.T, what string, got, want v1.ResourceList) {
	if !equality.Semantic.DeepEqual(got, want) {
		gotText, _ := json.Marshal(got)
		wantText, _ := json.Marshal(want)
		t.Errorf("%s are %s, want %s", what, gotText, wantText)
	}
}
