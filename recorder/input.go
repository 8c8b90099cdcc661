package main

import (
	"encoding/json"
	"errors"

	v1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	statsapi "k8s.io/kubelet/pkg/apis/stats/v1alpha1"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	api "k8s.io/kubernetes/pkg/apis/core"
	_ "k8s.io/kubernetes/pkg/apis/core/install"
	"k8s.io/kubernetes/pkg/kubelet/eviction"
	evictionapi "k8s.io/kubernetes/pkg/kubelet/eviction/api"
)

// input is what a case is about. API objects stay text until it is known how to decode them.
type input struct {
	Operation   string `json:"operation"`
	Subresource string `json:"subresource"`
	Stored      bool   `json:"stored"`

	Quantity *string `json:"quantity"`

	Pod            json.RawMessage   `json:"pod"`
	OldPod         json.RawMessage   `json:"oldPod"`
	Claim          json.RawMessage   `json:"persistentVolumeClaim"`
	OldClaim       json.RawMessage   `json:"oldPersistentVolumeClaim"`
	LimitRanges    []json.RawMessage `json:"limitRanges"`
	RuntimeClass   json.RawMessage   `json:"runtimeClass"`
	ResourceQuotas []json.RawMessage `json:"resourceQuotas"`
	Node           json.RawMessage   `json:"node"`
	NodePods       []json.RawMessage `json:"nodePods"`

	StorageClass *storagev1.StorageClass `json:"defaultStorageClass"`

	KubeletConfig json.RawMessage    `json:"kubeletConfig"`
	FillIn        bool               `json:"fillIn"`
	Summary       *statsapi.Summary  `json:"summary"`
	Signal        evictionapi.Signal `json:"signal"`
	DiskInfo      eviction.DiskInfo  `json:"diskInfo"`
	Steps         []step             `json:"steps"`
}

// step is a pass of the eviction manager, and the statistics that it sees.
type step struct {
	At                  metav1.Duration   `json:"at"` // since the first step
	Summary             *statsapi.Summary `json:"summary"`
	SummaryAfterReclaim *statsapi.Summary `json:"summaryAfterReclaim"`
}

var (
	decoder      = legacyscheme.Codecs.UniversalDecoder(api.SchemeGroupVersion)
	deserializer = legacyscheme.Codecs.UniversalDeserializer()
)

var errMissing = errors.New("the input has none")

func decode(d runtime.Decoder, body json.RawMessage, kind string) (runtime.Object, error) {
	if len(body) == 0 {
		return nil, errMissing
	}
	v1Kind := v1.SchemeGroupVersion.WithKind(kind)
	obj, _, err := d.Decode(body, &v1Kind, nil)
	return obj, err
}

// decodeBody decodes a request body as the API server does: as v1, with defaults, to the internal version.
func decodeBody(body json.RawMessage, kind string) (runtime.Object, error) {
	return decode(decoder, body, kind)
}

// decodeAsGiven decodes an object to the internal version without defaults.
func decodeAsGiven(body json.RawMessage, kind string) (runtime.Object, error) {
	obj, err := decode(deserializer, body, kind)
	if err != nil {
		return nil, err
	}
	return legacyscheme.Scheme.ConvertToVersion(obj, api.SchemeGroupVersion)
}

// decodeV1 decodes an object without defaults.
func decodeV1[T any](body json.RawMessage) (*T, error) {
	if len(body) == 0 {
		return nil, errMissing
	}
	obj := new(T)
	return obj, utiljson.Unmarshal(body, obj)
}

// decodeStored decodes an object as a cluster holds it, with the defaults that its creation sets.
func decodeStored[T any](body json.RawMessage) (*T, error) {
	obj, err := decodeV1[T](body)
	if err == nil {
		legacyscheme.Scheme.Default(any(obj).(runtime.Object))
	}
	return obj, err
}

// etcdObject is a pointer to an API object that etcd can hold.
type etcdObject[T any] interface {
	*T
	Marshal() ([]byte, error)
	Unmarshal(data []byte) error
}

// store encodes and decodes the object as etcd does. That makes 8000e-3 an 8, and sums with it a plain number.
func store[T any, Object etcdObject[T]](obj Object) (Object, error) {
	data, err := obj.Marshal()
	if err != nil {
		return nil, err
	}
	stored := Object(new(T))
	return stored, stored.Unmarshal(data)
}

func toV1(pod *api.Pod) (*v1.Pod, error) {
	out := &v1.Pod{}
	return out, legacyscheme.Scheme.Convert(pod, out, nil)
}
