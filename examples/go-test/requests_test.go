package requests

import (
	_ "embed"
	"encoding/json"
	"maps"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/resource"
)

//go:embed requests.jsonl
var cases string

func TestRequests(t *testing.T) {
	for _, line := range strings.Split(strings.TrimSpace(cases), "\n") {
		var c struct {
			ID     string
			Input  struct{ Pod v1.Pod }
			Expect struct{ PodRequests v1.ResourceList }
		}
		if err := json.Unmarshal([]byte(line), &c); err != nil {
			t.Fatal(err)
		}
		answer := resource.PodRequests(&c.Input.Pod, resource.PodResourcesOptions{}) // your code
		names := maps.Clone(c.Expect.PodRequests)
		maps.Copy(names, answer)
		for name := range names {
			if got, want := answer[name], c.Expect.PodRequests[name]; !got.Equal(want) {
				t.Errorf("%s: %s is %s, want %s", c.ID, name, &got, &want)
			}
		}
	}
}
