//go:build kubernetes1.36

package nodedeclaredfeatures

import (
	corev1 "k8s.io/api/core/v1"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	corev1listers "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
)

// NewOffline returns the plugin without a cluster. It finds this Node only.
func NewOffline(node *corev1.Node) (*Plugin, error) {
	plugin, err := NewPlugin()
	if err != nil {
		return nil, err
	}
	plugin.InspectFeatureGates(utilfeature.DefaultFeatureGate)
	indexer := cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{})
	plugin.nodeLister = corev1listers.NewNodeLister(indexer)
	return plugin, indexer.Add(node)
}
