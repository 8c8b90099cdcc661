package resize

import (
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apiserver/pkg/admission"
	storagev1listers "k8s.io/client-go/listers/storage/v1"
)

// NewOffline returns the plugin without a cluster. Every StorageClass exists, and all but the known one allow expansion.
func NewOffline(known *storagev1.StorageClass) admission.ValidationInterface {
	plugin := newPlugin()
	plugin.scLister = expandableClasses{known: known}
	return plugin
}

type expandableClasses struct {
	storagev1listers.StorageClassLister
	known *storagev1.StorageClass
}

func (c expandableClasses) Get(name string) (*storagev1.StorageClass, error) {
	if c.known != nil && c.known.Name == name {
		return c.known, nil
	}
	allowed := true
	return &storagev1.StorageClass{AllowVolumeExpansion: &allowed}, nil
}
