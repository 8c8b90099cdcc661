package main

import (
	"cmp"
	"encoding/json"
	"slices"

	"k8s.io/kubernetes/pkg/kubelet/eviction"
	evictionapi "k8s.io/kubernetes/pkg/kubelet/eviction/api"
)

func (e *evaluation) parseThresholds() ([]evictionapi.Threshold, error) {
	c := e.kubelet
	hard := c.EvictionHard
	if e.FillIn && hard == nil {
		hard = eviction.DefaultEvictionHard // as in loadConfigFile of cmd/kubelet
	}
	return eviction.ParseThresholdConfig(c.EnforceNodeAllocatable, hard, c.EvictionSoft, c.EvictionSoftGracePeriod, c.EvictionMinimumReclaim)
}

func (e *evaluation) configError() (any, error) {
	if _, err := e.parseThresholds(); err != nil {
		return err.Error(), nil
	}
	return nil, nil
}

func (e *evaluation) thresholds() (any, error) {
	parsed, err := e.parseThresholds()
	if err != nil {
		return nil, nil // configError has it
	}
	list := make([]json.RawMessage, len(parsed))
	for i, threshold := range parsed {
		if list[i], err = json.Marshal(describe(threshold)); err != nil {
			return nil, err
		}
	}
	slices.SortFunc(list, func(a, b json.RawMessage) int { return cmp.Compare(string(a), string(b)) })
	return list, nil
}

func describe(threshold evictionapi.Threshold) map[string]any {
	d := map[string]any{"signal": threshold.Signal, "kind": "hard", "value": describeValue(threshold.Value)}
	if !eviction.IsHard(threshold) {
		d["kind"], d["gracePeriod"] = "soft", threshold.GracePeriod.String()
	}
	if threshold.MinReclaim != nil {
		d["minReclaim"] = describeValue(*threshold.MinReclaim)
	}
	return d
}

func describeValue(value evictionapi.ThresholdValue) map[string]any {
	if value.Quantity != nil {
		return map[string]any{"quantity": value.Quantity.String()}
	}
	return map[string]any{"percentage": value.Percentage}
}

// label names a threshold, for example memory.available/hard.
func label(threshold evictionapi.Threshold) string {
	if eviction.IsHard(threshold) {
		return string(threshold.Signal) + "/hard"
	}
	return string(threshold.Signal) + "/soft"
}

func labels(thresholds []evictionapi.Threshold) []string {
	list := []string{}
	for _, threshold := range thresholds {
		list = insert(list, label(threshold))
	}
	return list
}
