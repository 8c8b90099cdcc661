package resize

import (
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apiserver/pkg/admission"
	storagev1listers "k8s.io/client-go/listers/storage/v1"
)

// NewOffline returns the plugin without a cluster. Every StorageClass exists, and allows expansion.
func NewOffline() admission.ValidationInterface {
	plugin := newPlugin()
	plugin.scLister = expandableClasses{}
	return plugin
}

type expandableClasses struct {
	storagev1listers.StorageClassLister
}

func (expandableClasses) Get(string) (*storagev1.StorageClass, error) {
	allowed := true
	return &storagev1.StorageClass{AllowVolumeExpansion: &allowed}, nil
}
