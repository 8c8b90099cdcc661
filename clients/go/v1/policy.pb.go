// The API of podlaw. You send a Pod or a PersistentVolumeClaim (PVC), and podlaw returns what Kubernetes would do with
// its resources, and why.
//
// The main call is Evaluate(Pod, LimitRanges, NodeState). This is a request as JSON, with the objects shortened:
//
//     {
//       "pod": {"text": "kind: Pod ..."},
//       "limitRanges": [{"text": "kind: LimitRange ..."}],
//       "node": {
//         "node": {"text": "kind: Node ..."},
//         "pods": [{"text": "kind: Pod ..."}],
//         "summary": "the kubelet's /stats/summary ...",
//         "assumedUsage": {"memory": "450Mi"},
//         "signal": "memory.available"
//       },
//       "facets": ["onNode"]
//     }
//
// Read `outcome` first, then `verdict.findings` and `verdict.on_node`. JSON can spell a field as `onNode` or `on_node`,
// depending on your client, but the facet is always "onNode". This is a part of the response:
//
//     {
//       "outcome": "ADMISSION_ADMITTED",
//       "verdict": {
//         "onNode": {
//           "qos": {"qosClass": "Burstable"},
//           "fit": {"fits": "DECISION_YES"},
//           "containers": [{"name": "app", "oomScoreAdj": 907, "requests": {"cpu": "120m", "memory": "384Mi"}}],
//           "eviction": {"evicted": "DECISION_NO", "isAssumed": true},
//           "ranks": [{"signal": "memory.available", "rank": 3, "podCount": 4, "isAssumed": true}]
//         }
//       }
//     }
//
// The fields `outcome`, `fits` and `evicted` apply to the input as you sent it, and later releases keep these meanings:
//
// | `outcome` | meaning |
// |---|---|
// | `ADMITTED` | The rules accept the object, under the LimitRanges and ResourceQuotas that you sent. The state of the node plays no part. |
// | `REJECTED` | A rule rejects the object. |
// | `NOT_CHECKED` | An input is missing or unreadable, and that input could get the object rejected. |
//
// | `fit.fits` | meaning |
// |---|---|
// | `YES` | The Node has enough free resources for the Pod's requests, and nothing in the input reports an obstacle. |
// | `NO` | A resource is insufficient, or node pressure keeps the Pod off the Node. The scheduler may still preempt other Pods to place it. |
// | `UNKNOWN` | The Node is cordoned, is not Ready, or has a taint that the Pod does not tolerate; or an input is missing. |
//
// `fits` does not cover node selectors, affinity or host ports. A condition that is absent from the Node's status is not
// treated as an obstacle.
//
// | `eviction.evicted` | meaning |
// |---|---|
// | `YES` | The kubelet evicts the Pod, either for exceeding a storage limit or because of node pressure on any signal. An OOM kill is not an eviction. |
// | `NO` | The Pod is within its storage limits, and is not evicted because of node pressure. |
// | `UNKNOWN` | A necessary statistic is missing, or the node is under pressure that may or may not reach this Pod. |
//
// To rule out an eviction, podlaw normally needs statistics for every eviction signal. There are two exceptions:
//
// - If you set `signal`, such as `memory.available`, podlaw needs only the statistics for that signal.
// - If the Node reports `DiskPressure` as False, podlaw does not need the node's disk statistics, unless your
//   `assumed_usage` includes storage. `MemoryPressure` and `PIDPressure` work in the same way.
//
// For a Deployment or another workload, or for whole files, call EvaluateManifests.
//
// To generate a client, put the folders proto and proto/include on the import path.
//
// Few callers need the fields that are marked "Advanced". The .proto file also has fields that are marked "Internal",
// which podlaw's own commands use. Both internal and deprecated fields keep working in later releases.
//
// An absent string is "", an absent number is 0, and an absent list is empty. Quantities are strings in Kubernetes'
// notation ("100m", "512Mi"). Field paths are those of the Kubernetes API, such as
// spec.containers[0].resources.limits[cpu].
//
// A rejected Pod is not an error: the call returns OK with a verdict. If a call fails, its status contains a
// google.rpc.ErrorInfo with the domain "podlaw" and one of these reasons:
//
// - INVALID_ARGUMENT, reason INVALID_REQUEST: the request has errors, which google.rpc.BadRequest lists by field.
// - INVALID_ARGUMENT, reason DAMAGED_MESSAGE: the bytes are not a valid message.
// - RESOURCE_EXHAUSTED, reason BUSY: the server is overloaded; google.rpc.RetryInfo says when to retry.
// - RESOURCE_EXHAUSTED, reason ANSWER_TOO_LARGE: the response exceeds max_answer_bytes, which is 4 MiB by default.
// - RESOURCE_EXHAUSTED without a reason: the request exceeds 4 MiB.
// - DEADLINE_EXCEEDED, reason TOO_SLOW: the call took longer than the client or the server allows.
// - UNIMPLEMENTED, reason NOT_SUPPORTED: the rules do not cover the request.
// - UNAVAILABLE, reason NOT_LOADED: the server has not loaded its rules.
// - UNAVAILABLE, reason STOPPING: the server is shutting down.
// - UNAVAILABLE, reason WORKER_LOST: a worker process ended during the call.
// - UNAUTHENTICATED, reason UNAUTHENTICATED: the server requires valid credentials.
// - PERMISSION_DENIED, reason NOT_ALLOWED: the server does not accept calls with your certificate.
// - INTERNAL, reason FAULT: podlaw has a bug. Never treat the object as admitted.
//
// Each field in google.rpc.BadRequest has a reason too: INVALID, REQUIRED, MALFORMED, or one of these exceeded limits:
//
// - TOO_LARGE: a manifest has more than 3 MiB or 200000 values, or the rules would have to check more than 250000
//   combinations, such as each container with each item of a LimitRange.
// - TOO_MANY: the request has more than 256 LimitRanges, 100 facets, or 10000 entries in a list or map. The last limit
//   applies only to lists and maps that rules read, and not within the other Pods on a node.
// - TOO_LONG: a name has more than 253 characters.
// - TOO_DEEP: a YAML manifest is nested more than 100 levels deep. In JSON, podlaw keeps deeper values without reading them.
//
// If you set no deadline, the server gives up after one second. With a deadline, a call can take up to 30 seconds.
//
// To find a call in the server's log, send an ID in the metadata x-request-id. If you send none, the server creates one.
// In both cases, it returns the ID as trailing metadata.

// Code generated by protoc-gen-go. DO NOT EDIT.
// versions:
// 	protoc-gen-go v1.36.12
// 	protoc        (unknown)
// source: podlaw/v1/policy.proto

package podlawv1

import (
	status "google.golang.org/genproto/googleapis/rpc/status"
	protoreflect "google.golang.org/protobuf/reflect/protoreflect"
	protoimpl "google.golang.org/protobuf/runtime/protoimpl"
	v1 "podlaw.dev/client/core/v1"
	reflect "reflect"
	sync "sync"
	unsafe "unsafe"
)

const (
	// Verify that this generated code is sufficiently up-to-date.
	_ = protoimpl.EnforceVersion(20 - protoimpl.MinVersion)
	// Verify that runtime/protoimpl is sufficiently up-to-date.
	_ = protoimpl.EnforceVersion(protoimpl.MaxVersion - 20)
)

// The operation on the object.
type Operation int32

const (
	// Default: the object is created.
	Operation_OPERATION_UNSPECIFIED Operation = 0
	// The object is created.
	Operation_OPERATION_CREATE Operation = 1
	// The object is updated.
	Operation_OPERATION_UPDATE Operation = 2
	// The Pod already exists, and is being bound to the node in the request. podlaw adds no defaults and skips admission,
	// so the outcome is ADMITTED. The result is in Verdict.on_node.
	Operation_OPERATION_BIND Operation = 3
)

// Enum value maps for Operation.
var (
	Operation_name = map[int32]string{
		0: "OPERATION_UNSPECIFIED",
		1: "OPERATION_CREATE",
		2: "OPERATION_UPDATE",
		3: "OPERATION_BIND",
	}
	Operation_value = map[string]int32{
		"OPERATION_UNSPECIFIED": 0,
		"OPERATION_CREATE":      1,
		"OPERATION_UPDATE":      2,
		"OPERATION_BIND":        3,
	}
)

func (x Operation) Enum() *Operation {
	p := new(Operation)
	*p = x
	return p
}

func (x Operation) String() string {
	return protoimpl.X.EnumStringOf(x.Descriptor(), protoreflect.EnumNumber(x))
}

func (Operation) Descriptor() protoreflect.EnumDescriptor {
	return file_podlaw_v1_policy_proto_enumTypes[0].Descriptor()
}

func (Operation) Type() protoreflect.EnumType {
	return &file_podlaw_v1_policy_proto_enumTypes[0]
}

func (x Operation) Number() protoreflect.EnumNumber {
	return protoreflect.EnumNumber(x)
}

// Deprecated: Use Operation.Descriptor instead.
func (Operation) EnumDescriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{0}
}

// How much detail a verdict contains.
type TraceLevel int32

const (
	// Default: findings and values.
	TraceLevel_TRACE_LEVEL_UNSPECIFIED TraceLevel = 0
	// Also every check that passed, with the quantities that it compared.
	TraceLevel_TRACE_LEVEL_CHECKS TraceLevel = 1
	// Also every branch of a rule that took effect, in the order of the policy.
	TraceLevel_TRACE_LEVEL_FIRINGS TraceLevel = 2
)

// Enum value maps for TraceLevel.
var (
	TraceLevel_name = map[int32]string{
		0: "TRACE_LEVEL_UNSPECIFIED",
		1: "TRACE_LEVEL_CHECKS",
		2: "TRACE_LEVEL_FIRINGS",
	}
	TraceLevel_value = map[string]int32{
		"TRACE_LEVEL_UNSPECIFIED": 0,
		"TRACE_LEVEL_CHECKS":      1,
		"TRACE_LEVEL_FIRINGS":     2,
	}
)

func (x TraceLevel) Enum() *TraceLevel {
	p := new(TraceLevel)
	*p = x
	return p
}

func (x TraceLevel) String() string {
	return protoimpl.X.EnumStringOf(x.Descriptor(), protoreflect.EnumNumber(x))
}

func (TraceLevel) Descriptor() protoreflect.EnumDescriptor {
	return file_podlaw_v1_policy_proto_enumTypes[1].Descriptor()
}

func (TraceLevel) Type() protoreflect.EnumType {
	return &file_podlaw_v1_policy_proto_enumTypes[1]
}

func (x TraceLevel) Number() protoreflect.EnumNumber {
	return protoreflect.EnumNumber(x)
}

// Deprecated: Use TraceLevel.Descriptor instead.
func (TraceLevel) EnumDescriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{1}
}

// The outcome of admission for an object.
type Admission int32

const (
	// The request is not about admission.
	Admission_ADMISSION_UNSPECIFIED Admission = 0
	// No rule rejects the object.
	Admission_ADMISSION_ADMITTED Admission = 1
	// Kubernetes or one of your own rules rejects the object.
	Admission_ADMISSION_REJECTED Admission = 2
	// An input is missing that could get the object rejected. Do not treat the object as admitted.
	Admission_ADMISSION_NOT_CHECKED Admission = 3
)

// Enum value maps for Admission.
var (
	Admission_name = map[int32]string{
		0: "ADMISSION_UNSPECIFIED",
		1: "ADMISSION_ADMITTED",
		2: "ADMISSION_REJECTED",
		3: "ADMISSION_NOT_CHECKED",
	}
	Admission_value = map[string]int32{
		"ADMISSION_UNSPECIFIED": 0,
		"ADMISSION_ADMITTED":    1,
		"ADMISSION_REJECTED":    2,
		"ADMISSION_NOT_CHECKED": 3,
	}
)

func (x Admission) Enum() *Admission {
	p := new(Admission)
	*p = x
	return p
}

func (x Admission) String() string {
	return protoimpl.X.EnumStringOf(x.Descriptor(), protoreflect.EnumNumber(x))
}

func (Admission) Descriptor() protoreflect.EnumDescriptor {
	return file_podlaw_v1_policy_proto_enumTypes[2].Descriptor()
}

func (Admission) Type() protoreflect.EnumType {
	return &file_podlaw_v1_policy_proto_enumTypes[2]
}

func (x Admission) Number() protoreflect.EnumNumber {
	return protoreflect.EnumNumber(x)
}

// Deprecated: Use Admission.Descriptor instead.
func (Admission) EnumDescriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{2}
}

// The answer to a yes-or-no question.
type Decision int32

const (
	// The question was not asked.
	Decision_DECISION_UNSPECIFIED Decision = 0
	// Yes.
	Decision_DECISION_YES Decision = 1
	// No.
	Decision_DECISION_NO Decision = 2
	// The input is not enough to tell.
	Decision_DECISION_UNKNOWN Decision = 3
)

// Enum value maps for Decision.
var (
	Decision_name = map[int32]string{
		0: "DECISION_UNSPECIFIED",
		1: "DECISION_YES",
		2: "DECISION_NO",
		3: "DECISION_UNKNOWN",
	}
	Decision_value = map[string]int32{
		"DECISION_UNSPECIFIED": 0,
		"DECISION_YES":         1,
		"DECISION_NO":          2,
		"DECISION_UNKNOWN":     3,
	}
)

func (x Decision) Enum() *Decision {
	p := new(Decision)
	*p = x
	return p
}

func (x Decision) String() string {
	return protoimpl.X.EnumStringOf(x.Descriptor(), protoreflect.EnumNumber(x))
}

func (Decision) Descriptor() protoreflect.EnumDescriptor {
	return file_podlaw_v1_policy_proto_enumTypes[3].Descriptor()
}

func (Decision) Type() protoreflect.EnumType {
	return &file_podlaw_v1_policy_proto_enumTypes[3]
}

func (x Decision) Number() protoreflect.EnumNumber {
	return protoreflect.EnumNumber(x)
}

// Deprecated: Use Decision.Descriptor instead.
func (Decision) EnumDescriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{3}
}

// How serious a finding is.
type Severity int32

const (
	// Not used.
	Severity_SEVERITY_UNSPECIFIED Severity = 0
	// Kubernetes or one of your own rules rejects the object.
	Severity_SEVERITY_REFUSED Severity = 1
	// The finding does not reject the object, but points to possible trouble.
	Severity_SEVERITY_WARNING Severity = 2
)

// Enum value maps for Severity.
var (
	Severity_name = map[int32]string{
		0: "SEVERITY_UNSPECIFIED",
		1: "SEVERITY_REFUSED",
		2: "SEVERITY_WARNING",
	}
	Severity_value = map[string]int32{
		"SEVERITY_UNSPECIFIED": 0,
		"SEVERITY_REFUSED":     1,
		"SEVERITY_WARNING":     2,
	}
)

func (x Severity) Enum() *Severity {
	p := new(Severity)
	*p = x
	return p
}

func (x Severity) String() string {
	return protoimpl.X.EnumStringOf(x.Descriptor(), protoreflect.EnumNumber(x))
}

func (Severity) Descriptor() protoreflect.EnumDescriptor {
	return file_podlaw_v1_policy_proto_enumTypes[4].Descriptor()
}

func (Severity) Type() protoreflect.EnumType {
	return &file_podlaw_v1_policy_proto_enumTypes[4]
}

func (x Severity) Number() protoreflect.EnumNumber {
	return protoreflect.EnumNumber(x)
}

// Deprecated: Use Severity.Descriptor instead.
func (Severity) EnumDescriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{4}
}

// How a value was set.
type OriginKind int32

const (
	// Not used.
	OriginKind_ORIGIN_KIND_UNSPECIFIED OriginKind = 0
	// The object contains it.
	OriginKind_ORIGIN_KIND_DECLARED OriginKind = 1
	// Copied from another field of the object.
	OriginKind_ORIGIN_KIND_COPIED OriginKind = 2
	// Taken from another object, such as a LimitRange.
	OriginKind_ORIGIN_KIND_FILLED OriginKind = 3
	// A rule removed the value. Only in `Verdict.removed`.
	OriginKind_ORIGIN_KIND_REMOVED OriginKind = 4
)

// Enum value maps for OriginKind.
var (
	OriginKind_name = map[int32]string{
		0: "ORIGIN_KIND_UNSPECIFIED",
		1: "ORIGIN_KIND_DECLARED",
		2: "ORIGIN_KIND_COPIED",
		3: "ORIGIN_KIND_FILLED",
		4: "ORIGIN_KIND_REMOVED",
	}
	OriginKind_value = map[string]int32{
		"ORIGIN_KIND_UNSPECIFIED": 0,
		"ORIGIN_KIND_DECLARED":    1,
		"ORIGIN_KIND_COPIED":      2,
		"ORIGIN_KIND_FILLED":      3,
		"ORIGIN_KIND_REMOVED":     4,
	}
)

func (x OriginKind) Enum() *OriginKind {
	p := new(OriginKind)
	*p = x
	return p
}

func (x OriginKind) String() string {
	return protoimpl.X.EnumStringOf(x.Descriptor(), protoreflect.EnumNumber(x))
}

func (OriginKind) Descriptor() protoreflect.EnumDescriptor {
	return file_podlaw_v1_policy_proto_enumTypes[5].Descriptor()
}

func (OriginKind) Type() protoreflect.EnumType {
	return &file_podlaw_v1_policy_proto_enumTypes[5]
}

func (x OriginKind) Number() protoreflect.EnumNumber {
	return protoreflect.EnumNumber(x)
}

// Deprecated: Use OriginKind.Descriptor instead.
func (OriginKind) EnumDescriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{5}
}

// The object to evaluate, and the other objects that affect it. Most calls set only the first four fields.
type EvaluateRequest struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The Pod, as a client would send it to the API server.
	Pod *KubernetesObject `protobuf:"bytes,1,opt,name=pod,proto3" json:"pod,omitempty"`
	// The LimitRanges of the object's namespace. An entry can be a whole List. podlaw applies them in this order, whereas
	// Kubernetes picks a random order, so you get a warning if another order would give the Pod different defaults. A
	// LimitRange that is invalid or belongs to another namespace still applies, with a warning. If you send no Pod or
	// PVC, podlaw validates the LimitRanges themselves.
	LimitRanges []*KubernetesObject `protobuf:"bytes,2,rep,name=limit_ranges,json=limitRanges,proto3" json:"limit_ranges,omitempty"`
	// The node on which the Pod is to run. The result is in Verdict.on_node. If you send a Pod and a node, always include
	// the facet "onNode" or "wholeVerdict". Otherwise the response covers every Pod on the node, and is much larger and
	// slower.
	Node *NodeState `protobuf:"bytes,15,opt,name=node,proto3" json:"node,omitempty"`
	// The parts of the response that you want besides the outcome.
	// "decision" is the fastest. It returns the rejections that Kubernetes reports, but no digest and few warnings: it
	// does warn if a LimitRange or ResourceQuota is invalid, or if the order of the LimitRanges matters. You can combine
	// it only with "jsonPatch" and "object".
	// "qosClass" returns all findings and Conclusions.qos_class.
	// "onNode" returns all findings and Verdict.on_node, even without a node.
	// "wholeVerdict" returns the whole verdict, and nothing about the other Pods on the node.
	// "nodeReport" returns EvaluateResponse.node_report, which covers every Pod on the node.
	// "values" adds the origin of each request and limit, "object" adds the whole Pod, and "jsonPatch" adds its changes.
	// Default: the whole verdict, but Verdict.on_node only if you send a node.
	Facets []string `protobuf:"bytes,10,rep,name=facets,proto3" json:"facets,omitempty"`
	// The Kubernetes version of both the control plane and the kubelet, such as "1.35", "v1.35" or "1.35.4". Only the
	// minor version matters, and an unknown one is an error. If you set no version, podlaw uses that of the Node, but at
	// least 1.34 for the control plane. Without a Node, it uses the default version of the policy.
	Kubernetes string `protobuf:"bytes,3,opt,name=kubernetes,proto3" json:"kubernetes,omitempty"`
	// The version of the API server and the scheduler, such as the gitVersion from /version. The kubelet's version then
	// comes from the Node. For a real cluster, set this field instead of `kubernetes`; setting both is an error. Servers
	// before 0.9.0 do not support it. Default, unless you set `kubernetes`: the server's option --control-plane.
	ControlPlane string `protobuf:"bytes,41,opt,name=control_plane,json=controlPlane,proto3" json:"control_plane,omitempty"`
	// If the rules do not cover your Kubernetes version, use the nearest one instead of returning an error. The verdict
	// then names the version that was used, and has the warning "kubernetes/nearest-version".
	AllowNearestKubernetes bool `protobuf:"varint,26,opt,name=allow_nearest_kubernetes,json=allowNearestKubernetes,proto3" json:"allow_nearest_kubernetes,omitempty"`
	// Whether to search for a small change that gets a rejected object admitted (Finding.changes), and to evaluate other
	// orders of the LimitRanges. This can take several hundred evaluations.
	Advice bool `protobuf:"varint,14,opt,name=advice,proto3" json:"advice,omitempty"`
	// How much detail the verdict contains. Default: findings and values.
	Trace TraceLevel `protobuf:"varint,6,opt,name=trace,proto3,enum=podlaw.v1.TraceLevel" json:"trace,omitempty"`
	// Which of the server's policies to use: a policy version, a range such as "^1.2.0" or ">=1.2.0 <3.0.0", or a digest.
	// The server uses the highest matching version. If there is none, the error lists the available versions. Default:
	// the server's default policy.
	Policy string `protobuf:"bytes,9,opt,name=policy,proto3" json:"policy,omitempty"`
	// The PersistentVolumeClaim, instead of a Pod.
	PersistentVolumeClaim *KubernetesObject `protobuf:"bytes,7,opt,name=persistent_volume_claim,json=persistentVolumeClaim,proto3" json:"persistent_volume_claim,omitempty"`
	// The operation. Default: the object is created.
	Operation Operation `protobuf:"varint,4,opt,name=operation,proto3,enum=podlaw.v1.Operation" json:"operation,omitempty"`
	// The subresource, such as "resize" or "status". It needs OPERATION_UPDATE. Default: the object itself.
	Subresource string `protobuf:"bytes,5,opt,name=subresource,proto3" json:"subresource,omitempty"`
	// For an update, the existing object. It must have the same kind and form as the new one, and `operation` must be
	// OPERATION_UPDATE. Only a request about a Pod or PVC can set this field.
	OldObject *KubernetesObject `protobuf:"bytes,8,opt,name=old_object,json=oldObject,proto3" json:"old_object,omitempty"`
	// For an update: whether to also apply the house rules for new objects, as podlaw's webhook does. They reject the
	// update if it adds a violation or makes one worse. If they change the outcome, the verdict has no digest and no
	// advice. This field has no effect on other operations, or with a question. Servers before 0.15.0 reject it in JSON,
	// and ignore it in protobuf.
	CheckAsNew bool `protobuf:"varint,43,opt,name=check_as_new,json=checkAsNew,proto3" json:"check_as_new,omitempty"`
	// The Namespace.
	Namespace *KubernetesObject `protobuf:"bytes,16,opt,name=namespace,proto3" json:"namespace,omitempty"`
	// The time of the request in RFC 3339, such as "2026-12-24T18:00:00Z". Default: now, see EvaluateResponse.time.
	Time string `protobuf:"bytes,17,opt,name=time,proto3" json:"time,omitempty"`
	// Who makes the request.
	User *User `protobuf:"bytes,18,opt,name=user,proto3" json:"user,omitempty"`
	// The workload that creates the Pod, such as a Deployment. Default: the kind and the name of the owner in the
	// metadata of the Pod.
	Owner *KubernetesObject `protobuf:"bytes,19,opt,name=owner,proto3" json:"owner,omitempty"`
	// The PriorityClass that the Pod names. If it does not exist in the cluster, send an empty object.
	PriorityClass *KubernetesObject `protobuf:"bytes,20,opt,name=priority_class,json=priorityClass,proto3" json:"priority_class,omitempty"`
	// The RuntimeClass that the Pod names, whose overhead is added to the Pod's requests. If it does not exist in the
	// cluster, send an empty object.
	RuntimeClass *KubernetesObject `protobuf:"bytes,21,opt,name=runtime_class,json=runtimeClass,proto3" json:"runtime_class,omitempty"`
	// The ResourceQuotas of the namespace, in the order in which they apply. Include status.hard and status.used, because
	// Kubernetes enforces those. An entry can be a whole List. podlaw validates quotas in the same way as LimitRanges.
	ResourceQuotas []*KubernetesObject `protobuf:"bytes,22,rep,name=resource_quotas,json=resourceQuotas,proto3" json:"resource_quotas,omitempty"`
	// Advanced. Evaluates only one step of the calculation, such as "oomScore". DescribePolicy lists the questions and
	// the inputs that each needs; a missing input is an error. Questions about the kubelet use the Pod as it is after
	// admission. Default: the complete admission.
	Question string `protobuf:"bytes,11,opt,name=question,proto3" json:"question,omitempty"`
	// Advanced. Whether to return the result for every order of the LimitRanges. The API server picks one random order to
	// set defaults, and another to check the bounds. The verdict always uses the order of the request.
	Orders bool `protobuf:"varint,12,opt,name=orders,proto3" json:"orders,omitempty"`
	// Advanced. The largest response that the client accepts, in bytes, up to 64 MiB. Default: 4 MiB, the default limit
	// of gRPC clients (grpc.max_receive_message_length, MaxCallRecvMsgSize). A larger response is an error:
	// RESOURCE_EXHAUSTED, reason ANSWER_TOO_LARGE, with its size.
	MaxAnswerBytes uint32 `protobuf:"varint,13,opt,name=max_answer_bytes,json=maxAnswerBytes,proto3" json:"max_answer_bytes,omitempty"`
	// Internal. For the question "workloads": up to 10,000 objects of one namespace, in the order in which they are
	// applied, and the Namespace itself. The verdict lists all findings; the root of each names its object, such as
	// "objects[3]". EvaluateManifests asks this question for you.
	Objects []*NamespaceObject `protobuf:"bytes,23,rep,name=objects,proto3" json:"objects,omitempty"`
	// Internal. For the same question: how many nodes run a Pod of each DaemonSet. Default: not known.
	NodeCount uint32 `protobuf:"varint,24,opt,name=node_count,json=nodeCount,proto3" json:"node_count,omitempty"`
	// Internal. With advice: whether to return the verdicts on the changed object, too (after_changes, without_cuts).
	AdviceVerdicts bool `protobuf:"varint,25,opt,name=advice_verdicts,json=adviceVerdicts,proto3" json:"advice_verdicts,omitempty"`
	// Whether to evaluate the object without the values that house rules set or remove. Set this if you validate an
	// object, and will not apply these changes to it.
	WithoutHouseValues bool `protobuf:"varint,40,opt,name=without_house_values,json=withoutHouseValues,proto3" json:"without_house_values,omitempty"`
	// Internal. Set for the objects of a manifest, in which a tool such as envsubst has yet to replace texts like ${NAME}.
	// A house rule that needs such a text is undecided. Default: every text is a value.
	ManifestVariables *ManifestVariables `protobuf:"bytes,42,opt,name=manifest_variables,json=manifestVariables,proto3" json:"manifest_variables,omitempty"`
	unknownFields     protoimpl.UnknownFields
	sizeCache         protoimpl.SizeCache
}

func (x *EvaluateRequest) Reset() {
	*x = EvaluateRequest{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[0]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *EvaluateRequest) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*EvaluateRequest) ProtoMessage() {}

func (x *EvaluateRequest) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[0]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use EvaluateRequest.ProtoReflect.Descriptor instead.
func (*EvaluateRequest) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{0}
}

func (x *EvaluateRequest) GetPod() *KubernetesObject {
	if x != nil {
		return x.Pod
	}
	return nil
}

func (x *EvaluateRequest) GetLimitRanges() []*KubernetesObject {
	if x != nil {
		return x.LimitRanges
	}
	return nil
}

func (x *EvaluateRequest) GetNode() *NodeState {
	if x != nil {
		return x.Node
	}
	return nil
}

func (x *EvaluateRequest) GetFacets() []string {
	if x != nil {
		return x.Facets
	}
	return nil
}

func (x *EvaluateRequest) GetKubernetes() string {
	if x != nil {
		return x.Kubernetes
	}
	return ""
}

func (x *EvaluateRequest) GetControlPlane() string {
	if x != nil {
		return x.ControlPlane
	}
	return ""
}

func (x *EvaluateRequest) GetAllowNearestKubernetes() bool {
	if x != nil {
		return x.AllowNearestKubernetes
	}
	return false
}

func (x *EvaluateRequest) GetAdvice() bool {
	if x != nil {
		return x.Advice
	}
	return false
}

func (x *EvaluateRequest) GetTrace() TraceLevel {
	if x != nil {
		return x.Trace
	}
	return TraceLevel_TRACE_LEVEL_UNSPECIFIED
}

func (x *EvaluateRequest) GetPolicy() string {
	if x != nil {
		return x.Policy
	}
	return ""
}

func (x *EvaluateRequest) GetPersistentVolumeClaim() *KubernetesObject {
	if x != nil {
		return x.PersistentVolumeClaim
	}
	return nil
}

func (x *EvaluateRequest) GetOperation() Operation {
	if x != nil {
		return x.Operation
	}
	return Operation_OPERATION_UNSPECIFIED
}

func (x *EvaluateRequest) GetSubresource() string {
	if x != nil {
		return x.Subresource
	}
	return ""
}

func (x *EvaluateRequest) GetOldObject() *KubernetesObject {
	if x != nil {
		return x.OldObject
	}
	return nil
}

func (x *EvaluateRequest) GetCheckAsNew() bool {
	if x != nil {
		return x.CheckAsNew
	}
	return false
}

func (x *EvaluateRequest) GetNamespace() *KubernetesObject {
	if x != nil {
		return x.Namespace
	}
	return nil
}

func (x *EvaluateRequest) GetTime() string {
	if x != nil {
		return x.Time
	}
	return ""
}

func (x *EvaluateRequest) GetUser() *User {
	if x != nil {
		return x.User
	}
	return nil
}

func (x *EvaluateRequest) GetOwner() *KubernetesObject {
	if x != nil {
		return x.Owner
	}
	return nil
}

func (x *EvaluateRequest) GetPriorityClass() *KubernetesObject {
	if x != nil {
		return x.PriorityClass
	}
	return nil
}

func (x *EvaluateRequest) GetRuntimeClass() *KubernetesObject {
	if x != nil {
		return x.RuntimeClass
	}
	return nil
}

func (x *EvaluateRequest) GetResourceQuotas() []*KubernetesObject {
	if x != nil {
		return x.ResourceQuotas
	}
	return nil
}

func (x *EvaluateRequest) GetQuestion() string {
	if x != nil {
		return x.Question
	}
	return ""
}

func (x *EvaluateRequest) GetOrders() bool {
	if x != nil {
		return x.Orders
	}
	return false
}

func (x *EvaluateRequest) GetMaxAnswerBytes() uint32 {
	if x != nil {
		return x.MaxAnswerBytes
	}
	return 0
}

func (x *EvaluateRequest) GetObjects() []*NamespaceObject {
	if x != nil {
		return x.Objects
	}
	return nil
}

func (x *EvaluateRequest) GetNodeCount() uint32 {
	if x != nil {
		return x.NodeCount
	}
	return 0
}

func (x *EvaluateRequest) GetAdviceVerdicts() bool {
	if x != nil {
		return x.AdviceVerdicts
	}
	return false
}

func (x *EvaluateRequest) GetWithoutHouseValues() bool {
	if x != nil {
		return x.WithoutHouseValues
	}
	return false
}

func (x *EvaluateRequest) GetManifestVariables() *ManifestVariables {
	if x != nil {
		return x.ManifestVariables
	}
	return nil
}

// Internal. What the objects of a request do not show about their variables.
type ManifestVariables struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The names with variables that the sender has replaced by valid ones, by their path, such as "pod.metadata.name".
	WrittenNames  map[string]string `protobuf:"bytes,1,rep,name=written_names,json=writtenNames,proto3" json:"written_names,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *ManifestVariables) Reset() {
	*x = ManifestVariables{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[1]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *ManifestVariables) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*ManifestVariables) ProtoMessage() {}

func (x *ManifestVariables) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[1]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use ManifestVariables.ProtoReflect.Descriptor instead.
func (*ManifestVariables) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{1}
}

func (x *ManifestVariables) GetWrittenNames() map[string]string {
	if x != nil {
		return x.WrittenNames
	}
	return nil
}

// Internal. An object of any kind, with the Pods and PVCs that it creates.
type NamespaceObject struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The object. If it has a uid, it exists: the usage of the ResourceQuotas includes what its status reports.
	Object *KubernetesObject `protobuf:"bytes,1,opt,name=object,proto3" json:"object,omitempty"`
	// Its Pods and PVCs. For a Pod or PVC, also the object itself.
	Templates []*EvaluatedTemplate `protobuf:"bytes,2,rep,name=templates,proto3" json:"templates,omitempty"`
	// For an update or a change of scale: the existing object, with its status and its own templates.
	Stored *NamespaceObject `protobuf:"bytes,3,opt,name=stored,proto3" json:"stored,omitempty"`
	// Whether it may create Pods or PVCs that its templates do not show in full.
	UnknownUsage  bool `protobuf:"varint,4,opt,name=unknown_usage,json=unknownUsage,proto3" json:"unknown_usage,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *NamespaceObject) Reset() {
	*x = NamespaceObject{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[2]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *NamespaceObject) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*NamespaceObject) ProtoMessage() {}

func (x *NamespaceObject) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[2]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use NamespaceObject.ProtoReflect.Descriptor instead.
func (*NamespaceObject) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{2}
}

func (x *NamespaceObject) GetObject() *KubernetesObject {
	if x != nil {
		return x.Object
	}
	return nil
}

func (x *NamespaceObject) GetTemplates() []*EvaluatedTemplate {
	if x != nil {
		return x.Templates
	}
	return nil
}

func (x *NamespaceObject) GetStored() *NamespaceObject {
	if x != nil {
		return x.Stored
	}
	return nil
}

func (x *NamespaceObject) GetUnknownUsage() bool {
	if x != nil {
		return x.UnknownUsage
	}
	return false
}

// Internal. A Pod or PVC, with parts of the verdict on it alone.
type EvaluatedTemplate struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The Pod or PVC after its defaults.
	Object *KubernetesObject `protobuf:"bytes,1,opt,name=object,proto3" json:"object,omitempty"`
	// How many of it the workload asks for.
	Copies uint32 `protobuf:"varint,2,opt,name=copies,proto3" json:"copies,omitempty"`
	// The conclusion podRequests.
	PodRequests map[string]string `protobuf:"bytes,3,rep,name=pod_requests,json=podRequests,proto3" json:"pod_requests,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// The sum of the declared limits. Unlike the conclusion podLimits from 1.38, it counts a resource even if one
	// container has no limit for it.
	PodLimits map[string]string `protobuf:"bytes,4,rep,name=pod_limits,json=podLimits,proto3" json:"pod_limits,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// The requested quantities of the conclusion quotaAmounts, by "QUOTA/RESOURCE".
	QuotaUsage map[string]string `protobuf:"bytes,5,rep,name=quota_usage,json=quotaUsage,proto3" json:"quota_usage,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// The name of the first finding that rejects it; "" if it is admitted.
	Rejection string `protobuf:"bytes,6,opt,name=rejection,proto3" json:"rejection,omitempty"`
	// The findings that reject it without LimitRanges.
	Errors []*Finding `protobuf:"bytes,7,rep,name=errors,proto3" json:"errors,omitempty"`
	// The requests and limits that a LimitRange has filled in.
	Defaults []*Value `protobuf:"bytes,8,rep,name=defaults,proto3" json:"defaults,omitempty"`
	// The conclusion skippedLimitRanges: the names of the LimitRanges that do not apply to it.
	SkippedLimitRanges []string `protobuf:"bytes,9,rep,name=skipped_limit_ranges,json=skippedLimitRanges,proto3" json:"skipped_limit_ranges,omitempty"`
	unknownFields      protoimpl.UnknownFields
	sizeCache          protoimpl.SizeCache
}

func (x *EvaluatedTemplate) Reset() {
	*x = EvaluatedTemplate{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[3]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *EvaluatedTemplate) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*EvaluatedTemplate) ProtoMessage() {}

func (x *EvaluatedTemplate) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[3]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use EvaluatedTemplate.ProtoReflect.Descriptor instead.
func (*EvaluatedTemplate) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{3}
}

func (x *EvaluatedTemplate) GetObject() *KubernetesObject {
	if x != nil {
		return x.Object
	}
	return nil
}

func (x *EvaluatedTemplate) GetCopies() uint32 {
	if x != nil {
		return x.Copies
	}
	return 0
}

func (x *EvaluatedTemplate) GetPodRequests() map[string]string {
	if x != nil {
		return x.PodRequests
	}
	return nil
}

func (x *EvaluatedTemplate) GetPodLimits() map[string]string {
	if x != nil {
		return x.PodLimits
	}
	return nil
}

func (x *EvaluatedTemplate) GetQuotaUsage() map[string]string {
	if x != nil {
		return x.QuotaUsage
	}
	return nil
}

func (x *EvaluatedTemplate) GetRejection() string {
	if x != nil {
		return x.Rejection
	}
	return ""
}

func (x *EvaluatedTemplate) GetErrors() []*Finding {
	if x != nil {
		return x.Errors
	}
	return nil
}

func (x *EvaluatedTemplate) GetDefaults() []*Value {
	if x != nil {
		return x.Defaults
	}
	return nil
}

func (x *EvaluatedTemplate) GetSkippedLimitRanges() []string {
	if x != nil {
		return x.SkippedLimitRanges
	}
	return nil
}

// A user or service account, as in an AdmissionReview.
type User struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The name, such as "system:serviceaccount:build:runner".
	Username string `protobuf:"bytes,1,opt,name=username,proto3" json:"username,omitempty"`
	// The groups.
	Groups        []string `protobuf:"bytes,2,rep,name=groups,proto3" json:"groups,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *User) Reset() {
	*x = User{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[4]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *User) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*User) ProtoMessage() {}

func (x *User) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[4]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use User.ProtoReflect.Descriptor instead.
func (*User) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{4}
}

func (x *User) GetUsername() string {
	if x != nil {
		return x.Username
	}
	return ""
}

func (x *User) GetGroups() []string {
	if x != nil {
		return x.Groups
	}
	return nil
}

// A Kubernetes object. The verdict returns it in the same form.
//
// Prefer `text`, because a typed message loses some detail. It cannot distinguish an absent map from an empty one, or a
// null or empty quantity from "0". Its maps also have no order, so if several quantities are invalid, podlaw may not
// report the first one.
type KubernetesObject struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The form of the object.
	//
	// Types that are valid to be assigned to Form:
	//
	//	*KubernetesObject_Manifest
	//	*KubernetesObject_Text
	//	*KubernetesObject_Pod
	//	*KubernetesObject_PersistentVolumeClaim
	//	*KubernetesObject_LimitRange
	//	*KubernetesObject_Node
	Form          isKubernetesObject_Form `protobuf_oneof:"form"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *KubernetesObject) Reset() {
	*x = KubernetesObject{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[5]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *KubernetesObject) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*KubernetesObject) ProtoMessage() {}

func (x *KubernetesObject) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[5]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use KubernetesObject.ProtoReflect.Descriptor instead.
func (*KubernetesObject) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{5}
}

func (x *KubernetesObject) GetForm() isKubernetesObject_Form {
	if x != nil {
		return x.Form
	}
	return nil
}

func (x *KubernetesObject) GetManifest() []byte {
	if x != nil {
		if x, ok := x.Form.(*KubernetesObject_Manifest); ok {
			return x.Manifest
		}
	}
	return nil
}

func (x *KubernetesObject) GetText() string {
	if x != nil {
		if x, ok := x.Form.(*KubernetesObject_Text); ok {
			return x.Text
		}
	}
	return ""
}

func (x *KubernetesObject) GetPod() *v1.Pod {
	if x != nil {
		if x, ok := x.Form.(*KubernetesObject_Pod); ok {
			return x.Pod
		}
	}
	return nil
}

func (x *KubernetesObject) GetPersistentVolumeClaim() *v1.PersistentVolumeClaim {
	if x != nil {
		if x, ok := x.Form.(*KubernetesObject_PersistentVolumeClaim); ok {
			return x.PersistentVolumeClaim
		}
	}
	return nil
}

func (x *KubernetesObject) GetLimitRange() *v1.LimitRange {
	if x != nil {
		if x, ok := x.Form.(*KubernetesObject_LimitRange); ok {
			return x.LimitRange
		}
	}
	return nil
}

func (x *KubernetesObject) GetNode() *v1.Node {
	if x != nil {
		if x, ok := x.Form.(*KubernetesObject_Node); ok {
			return x.Node
		}
	}
	return nil
}

type isKubernetesObject_Form interface {
	isKubernetesObject_Form()
}

type KubernetesObject_Manifest struct {
	// One JSON or YAML document in UTF-8. podlaw reads it as kubectl does: it converts YAML to JSON, and keeps numbers
	// as they are written. A duplicate key is an error.
	Manifest []byte `protobuf:"bytes,1,opt,name=manifest,proto3,oneof"`
}

type KubernetesObject_Text struct {
	// The same document as a string. In a JSON request, this is more convenient than `manifest`, which needs base64.
	Text string `protobuf:"bytes,6,opt,name=text,proto3,oneof"`
}

type KubernetesObject_Pod struct {
	// A Pod, in the wire format of Kubernetes.
	Pod *v1.Pod `protobuf:"bytes,2,opt,name=pod,proto3,oneof"`
}

type KubernetesObject_PersistentVolumeClaim struct {
	// A PVC, in the wire format of Kubernetes.
	PersistentVolumeClaim *v1.PersistentVolumeClaim `protobuf:"bytes,3,opt,name=persistent_volume_claim,json=persistentVolumeClaim,proto3,oneof"`
}

type KubernetesObject_LimitRange struct {
	// A LimitRange, in the wire format of Kubernetes.
	LimitRange *v1.LimitRange `protobuf:"bytes,4,opt,name=limit_range,json=limitRange,proto3,oneof"`
}

type KubernetesObject_Node struct {
	// A Node, in the wire format of Kubernetes.
	Node *v1.Node `protobuf:"bytes,5,opt,name=node,proto3,oneof"` // Numbers 7 to 15 are kept free for further kinds.
}

func (*KubernetesObject_Manifest) isKubernetesObject_Form() {}

func (*KubernetesObject_Text) isKubernetesObject_Form() {}

func (*KubernetesObject_Pod) isKubernetesObject_Form() {}

func (*KubernetesObject_PersistentVolumeClaim) isKubernetesObject_Form() {}

func (*KubernetesObject_LimitRange) isKubernetesObject_Form() {}

func (*KubernetesObject_Node) isKubernetesObject_Form() {}

// The state of a node, in the formats that a cluster provides. All fields are optional. If podlaw needs one that you
// left out, PodOnNode.unknown names it.
type NodeState struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The Node.
	Node *KubernetesObject `protobuf:"bytes,1,opt,name=node,proto3" json:"node,omitempty"`
	// The existing Pods on the node, in the kubelet's order. An entry can be a PodList or a List.
	// podlaw adds no LimitRange defaults or RuntimeClass overhead to these Pods. If you have only a template, give it a
	// name, evaluate it first, and send the resulting Verdict.pod.
	// Pods of other nodes are ignored, and so are unbound Pods whose condition PodScheduled is False. A Pod that is
	// nominated for this node does reserve its requests, unless your Pod is already bound or has a higher priority.
	Pods []*KubernetesObject `protobuf:"bytes,2,rep,name=pods,proto3" json:"pods,omitempty"`
	// The output of the kubelet's /stats/summary: JSON. A number of bytes can also be a quantity, such as "300Mi".
	Summary string `protobuf:"bytes,3,opt,name=summary,proto3" json:"summary,omitempty"`
	// Responses of the metrics API, if you have no summary. Each is a PodMetrics, a NodeMetrics or a list of them, with
	// or without `kind`. From these, podlaw can calculate the pressure and the eviction order only for memory. It ignores
	// entries about other nodes and their Pods.
	Metrics []string `protobuf:"bytes,15,rep,name=metrics,proto3" json:"metrics,omitempty"`
	// What you expect your Pod to use, such as {"memory": "450Mi"}. The keys are "memory", "ephemeral-storage", "inodes"
	// and "pids"; "cpu" is accepted, but never causes an eviction. podlaw uses these values instead of the Pod's
	// statistics, and subtracts them from what the node has available. Results that depend on them have is_assumed set.
	// If you cannot estimate the usage, read PodOnNode.usage_thresholds.
	AssumedUsage map[string]string `protobuf:"bytes,13,rep,name=assumed_usage,json=assumedUsage,proto3" json:"assumed_usage,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// The eviction signal to ask about, such as "memory.available". Default: every signal, unless you set `question`.
	Signal string `protobuf:"bytes,6,opt,name=signal,proto3" json:"signal,omitempty"`
	// The kubelet's configuration: a KubeletConfiguration as JSON or YAML, or the output of /configz. Fields that no rule
	// reads are ignored. If you write thresholds in another form, such as the kubelet's flags, you get a warning.
	KubeletConfig string `protobuf:"bytes,4,opt,name=kubelet_config,json=kubeletConfig,proto3" json:"kubelet_config,omitempty"`
	// Advanced. Which file systems are separate. Default: those with different capacities in the summary.
	DiskInfo *DiskInfo `protobuf:"bytes,5,opt,name=disk_info,json=diskInfo,proto3" json:"disk_info,omitempty"`
	// Advanced. The time since the first cycle of the eviction manager, such as "30s". Default: no cycle is evaluated.
	At string `protobuf:"bytes,7,opt,name=at,proto3" json:"at,omitempty"`
	// Advanced. The output of /stats/summary after the kubelet has deleted unused containers and images. Do not include
	// the assumed usage. If nothing can be deleted, send a copy of `summary`. By default, podlaw treats the freed space
	// as unknown, or as zero when it evaluates a single cycle.
	SummaryAfterReclaim string `protobuf:"bytes,8,opt,name=summary_after_reclaim,json=summaryAfterReclaim,proto3" json:"summary_after_reclaim,omitempty"`
	// Advanced. Whether to add the kubelet's default eviction settings to kubelet_config.
	FillIn bool `protobuf:"varint,9,opt,name=fill_in,json=fillIn,proto3" json:"fill_in,omitempty"`
	// Advanced. The state of the previous cycle: the JSON of its conclusions "history", "conditionsSeen" and
	// "observationsSeen", by name. The server stores nothing between cycles.
	Memories map[string]string `protobuf:"bytes,10,rep,name=memories,proto3" json:"memories,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// Deprecated: use the facet "onNode". Whether to answer about the Pod of the request only.
	//
	// Deprecated: Marked as deprecated in podlaw/v1/policy.proto.
	OnlyPod bool `protobuf:"varint,11,opt,name=only_pod,json=onlyPod,proto3" json:"only_pod,omitempty"`
	// Internal. Whether the rules about nodes take all Pods exactly as they are sent, without admission and defaults.
	Stored bool `protobuf:"varint,12,opt,name=stored,proto3" json:"stored,omitempty"`
	// Internal. How many of the last Pods come from manifests and name no node. They use capacity only if they have
	// statistics.
	UnboundPods   uint32 `protobuf:"varint,14,opt,name=unbound_pods,json=unboundPods,proto3" json:"unbound_pods,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *NodeState) Reset() {
	*x = NodeState{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[6]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *NodeState) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*NodeState) ProtoMessage() {}

func (x *NodeState) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[6]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use NodeState.ProtoReflect.Descriptor instead.
func (*NodeState) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{6}
}

func (x *NodeState) GetNode() *KubernetesObject {
	if x != nil {
		return x.Node
	}
	return nil
}

func (x *NodeState) GetPods() []*KubernetesObject {
	if x != nil {
		return x.Pods
	}
	return nil
}

func (x *NodeState) GetSummary() string {
	if x != nil {
		return x.Summary
	}
	return ""
}

func (x *NodeState) GetMetrics() []string {
	if x != nil {
		return x.Metrics
	}
	return nil
}

func (x *NodeState) GetAssumedUsage() map[string]string {
	if x != nil {
		return x.AssumedUsage
	}
	return nil
}

func (x *NodeState) GetSignal() string {
	if x != nil {
		return x.Signal
	}
	return ""
}

func (x *NodeState) GetKubeletConfig() string {
	if x != nil {
		return x.KubeletConfig
	}
	return ""
}

func (x *NodeState) GetDiskInfo() *DiskInfo {
	if x != nil {
		return x.DiskInfo
	}
	return nil
}

func (x *NodeState) GetAt() string {
	if x != nil {
		return x.At
	}
	return ""
}

func (x *NodeState) GetSummaryAfterReclaim() string {
	if x != nil {
		return x.SummaryAfterReclaim
	}
	return ""
}

func (x *NodeState) GetFillIn() bool {
	if x != nil {
		return x.FillIn
	}
	return false
}

func (x *NodeState) GetMemories() map[string]string {
	if x != nil {
		return x.Memories
	}
	return nil
}

// Deprecated: Marked as deprecated in podlaw/v1/policy.proto.
func (x *NodeState) GetOnlyPod() bool {
	if x != nil {
		return x.OnlyPod
	}
	return false
}

func (x *NodeState) GetStored() bool {
	if x != nil {
		return x.Stored
	}
	return false
}

func (x *NodeState) GetUnboundPods() uint32 {
	if x != nil {
		return x.UnboundPods
	}
	return 0
}

// Advanced. Which file systems of a node are separate from the main one.
type DiskInfo struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Images have a separate file system.
	HasDedicatedImageFs bool `protobuf:"varint,1,opt,name=has_dedicated_image_fs,json=hasDedicatedImageFs,proto3" json:"has_dedicated_image_fs,omitempty"`
	// Containers have a file system separate from images.
	HasDedicatedContainerFs bool `protobuf:"varint,2,opt,name=has_dedicated_container_fs,json=hasDedicatedContainerFs,proto3" json:"has_dedicated_container_fs,omitempty"`
	unknownFields           protoimpl.UnknownFields
	sizeCache               protoimpl.SizeCache
}

func (x *DiskInfo) Reset() {
	*x = DiskInfo{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[7]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *DiskInfo) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*DiskInfo) ProtoMessage() {}

func (x *DiskInfo) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[7]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use DiskInfo.ProtoReflect.Descriptor instead.
func (*DiskInfo) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{7}
}

func (x *DiskInfo) GetHasDedicatedImageFs() bool {
	if x != nil {
		return x.HasDedicatedImageFs
	}
	return false
}

func (x *DiskInfo) GetHasDedicatedContainerFs() bool {
	if x != nil {
		return x.HasDedicatedContainerFs
	}
	return false
}

// The answer.
type EvaluateResponse struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Whether the object is admitted, rejected or not checked. Unspecified if the request asks a question, or sends only
	// a node.
	Outcome Admission `protobuf:"varint,5,opt,name=outcome,proto3,enum=podlaw.v1.Admission" json:"outcome,omitempty"`
	// Why the object is not checked.
	Reason string `protobuf:"bytes,6,opt,name=reason,proto3" json:"reason,omitempty"`
	// The server's time, if a rule read the time and the request did not set it. Send this value to reproduce the answer.
	Time string `protobuf:"bytes,9,opt,name=time,proto3" json:"time,omitempty"`
	// The verdict on the object.
	Verdict *Verdict `protobuf:"bytes,1,opt,name=verdict,proto3" json:"verdict,omitempty"`
	// Advanced. The answers for other orders of the LimitRanges. Only if the request asks for them.
	Orders *Orders `protobuf:"bytes,2,opt,name=orders,proto3" json:"orders,omitempty"`
	// Advanced. The answers to every question about the node for which the request has the inputs. Set only if you send a
	// node without a question, and without the facets "onNode", "nodeReport" and "wholeVerdict". `verdict` is then absent
	// unless you also send a Pod.
	Answers []*Answer `protobuf:"bytes,3,rep,name=answers,proto3" json:"answers,omitempty"`
	// The node and its Pods. Only with the facet "nodeReport", or together with `answers`.
	NodeReport *NodeReport `protobuf:"bytes,4,opt,name=node_report,json=nodeReport,proto3" json:"node_report,omitempty"`
	// The Kubernetes version that was used for node_report. Set only if the response has no `verdict` and no `answers`.
	Kubernetes *string `protobuf:"bytes,20,opt,name=kubernetes,proto3,oneof" json:"kubernetes,omitempty"`
	// The digest of the policy. Set only if the response has no `verdict` and no `answers`.
	PolicyDigest *string `protobuf:"bytes,21,opt,name=policy_digest,json=policyDigest,proto3,oneof" json:"policy_digest,omitempty"`
	// Internal. The verdict after the changes of the findings. Only with advice_verdicts.
	AfterChanges *Verdict `protobuf:"bytes,7,opt,name=after_changes,json=afterChanges,proto3" json:"after_changes,omitempty"`
	// Internal. The verdict on the object that the note "alternative" leads to, under the present LimitRanges. Only
	// with advice_verdicts.
	WithoutCuts   *Verdict `protobuf:"bytes,8,opt,name=without_cuts,json=withoutCuts,proto3" json:"without_cuts,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *EvaluateResponse) Reset() {
	*x = EvaluateResponse{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[8]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *EvaluateResponse) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*EvaluateResponse) ProtoMessage() {}

func (x *EvaluateResponse) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[8]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use EvaluateResponse.ProtoReflect.Descriptor instead.
func (*EvaluateResponse) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{8}
}

func (x *EvaluateResponse) GetOutcome() Admission {
	if x != nil {
		return x.Outcome
	}
	return Admission_ADMISSION_UNSPECIFIED
}

func (x *EvaluateResponse) GetReason() string {
	if x != nil {
		return x.Reason
	}
	return ""
}

func (x *EvaluateResponse) GetTime() string {
	if x != nil {
		return x.Time
	}
	return ""
}

func (x *EvaluateResponse) GetVerdict() *Verdict {
	if x != nil {
		return x.Verdict
	}
	return nil
}

func (x *EvaluateResponse) GetOrders() *Orders {
	if x != nil {
		return x.Orders
	}
	return nil
}

func (x *EvaluateResponse) GetAnswers() []*Answer {
	if x != nil {
		return x.Answers
	}
	return nil
}

func (x *EvaluateResponse) GetNodeReport() *NodeReport {
	if x != nil {
		return x.NodeReport
	}
	return nil
}

func (x *EvaluateResponse) GetKubernetes() string {
	if x != nil && x.Kubernetes != nil {
		return *x.Kubernetes
	}
	return ""
}

func (x *EvaluateResponse) GetPolicyDigest() string {
	if x != nil && x.PolicyDigest != nil {
		return *x.PolicyDigest
	}
	return ""
}

func (x *EvaluateResponse) GetAfterChanges() *Verdict {
	if x != nil {
		return x.AfterChanges
	}
	return nil
}

func (x *EvaluateResponse) GetWithoutCuts() *Verdict {
	if x != nil {
		return x.WithoutCuts
	}
	return nil
}

// Many requests.
type BatchEvaluateRequest struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The requests, at most 1000.
	Requests []*EvaluateRequest `protobuf:"bytes,1,rep,name=requests,proto3" json:"requests,omitempty"`
	// The LimitRanges for all requests that have none of their own.
	LimitRanges []*KubernetesObject `protobuf:"bytes,2,rep,name=limit_ranges,json=limitRanges,proto3" json:"limit_ranges,omitempty"`
	// The largest response that the client accepts, as in EvaluateRequest; the requests' own values have no effect.
	MaxAnswerBytes uint32 `protobuf:"varint,3,opt,name=max_answer_bytes,json=maxAnswerBytes,proto3" json:"max_answer_bytes,omitempty"`
	unknownFields  protoimpl.UnknownFields
	sizeCache      protoimpl.SizeCache
}

func (x *BatchEvaluateRequest) Reset() {
	*x = BatchEvaluateRequest{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[9]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *BatchEvaluateRequest) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*BatchEvaluateRequest) ProtoMessage() {}

func (x *BatchEvaluateRequest) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[9]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use BatchEvaluateRequest.ProtoReflect.Descriptor instead.
func (*BatchEvaluateRequest) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{9}
}

func (x *BatchEvaluateRequest) GetRequests() []*EvaluateRequest {
	if x != nil {
		return x.Requests
	}
	return nil
}

func (x *BatchEvaluateRequest) GetLimitRanges() []*KubernetesObject {
	if x != nil {
		return x.LimitRanges
	}
	return nil
}

func (x *BatchEvaluateRequest) GetMaxAnswerBytes() uint32 {
	if x != nil {
		return x.MaxAnswerBytes
	}
	return 0
}

// The answers to many requests.
type BatchEvaluateResponse struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// One for each request, in the same order.
	Results       []*BatchResult `protobuf:"bytes,1,rep,name=results,proto3" json:"results,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *BatchEvaluateResponse) Reset() {
	*x = BatchEvaluateResponse{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[10]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *BatchEvaluateResponse) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*BatchEvaluateResponse) ProtoMessage() {}

func (x *BatchEvaluateResponse) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[10]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use BatchEvaluateResponse.ProtoReflect.Descriptor instead.
func (*BatchEvaluateResponse) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{10}
}

func (x *BatchEvaluateResponse) GetResults() []*BatchResult {
	if x != nil {
		return x.Results
	}
	return nil
}

// The answer to one request of a batch.
type BatchResult struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Either the answer or an error.
	//
	// Types that are valid to be assigned to Result:
	//
	//	*BatchResult_Response
	//	*BatchResult_Error
	Result        isBatchResult_Result `protobuf_oneof:"result"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *BatchResult) Reset() {
	*x = BatchResult{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[11]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *BatchResult) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*BatchResult) ProtoMessage() {}

func (x *BatchResult) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[11]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use BatchResult.ProtoReflect.Descriptor instead.
func (*BatchResult) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{11}
}

func (x *BatchResult) GetResult() isBatchResult_Result {
	if x != nil {
		return x.Result
	}
	return nil
}

func (x *BatchResult) GetResponse() *EvaluateResponse {
	if x != nil {
		if x, ok := x.Result.(*BatchResult_Response); ok {
			return x.Response
		}
	}
	return nil
}

func (x *BatchResult) GetError() *status.Status {
	if x != nil {
		if x, ok := x.Result.(*BatchResult_Error); ok {
			return x.Error
		}
	}
	return nil
}

type isBatchResult_Result interface {
	isBatchResult_Result()
}

type BatchResult_Response struct {
	// The answer.
	Response *EvaluateResponse `protobuf:"bytes,1,opt,name=response,proto3,oneof"`
}

type BatchResult_Error struct {
	// The error that a single call would return. After the deadline of the call, DEADLINE_EXCEEDED.
	Error *status.Status `protobuf:"bytes,2,opt,name=error,proto3,oneof"`
}

func (*BatchResult_Response) isBatchResult_Result() {}

func (*BatchResult_Error) isBatchResult_Result() {}

// Manifests, with the LimitRanges and quotas of their objects.
type EvaluateManifestsRequest struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The files, with at most 1000 objects to evaluate.
	Files []*ManifestFile `protobuf:"bytes,1,rep,name=files,proto3" json:"files,omitempty"`
	// The namespace of objects that name none. Default: "default".
	Namespace string `protobuf:"bytes,2,opt,name=namespace,proto3" json:"namespace,omitempty"`
	// The Kubernetes version, as in EvaluateRequest.
	Kubernetes string `protobuf:"bytes,3,opt,name=kubernetes,proto3" json:"kubernetes,omitempty"`
	// How much detail the verdicts contain, as in EvaluateRequest.
	Trace TraceLevel `protobuf:"varint,4,opt,name=trace,proto3,enum=podlaw.v1.TraceLevel" json:"trace,omitempty"`
	// Whether to look for a small change that makes each rejected object admitted, as in EvaluateRequest.
	Advice bool `protobuf:"varint,5,opt,name=advice,proto3" json:"advice,omitempty"`
	// Whether to try all orders of the LimitRanges, as in EvaluateRequest.
	Orders bool `protobuf:"varint,6,opt,name=orders,proto3" json:"orders,omitempty"`
	// The largest response that the client accepts, as in EvaluateRequest.
	MaxAnswerBytes uint32 `protobuf:"varint,7,opt,name=max_answer_bytes,json=maxAnswerBytes,proto3" json:"max_answer_bytes,omitempty"`
	// Questions to answer for each admitted Pod, such as "cgroup" or "oomScore"; DescribePolicy lists them. If you set
	// `advice`, they are also answered for each rejected Pod, as if its fix had been applied.
	Questions []string `protobuf:"bytes,8,rep,name=questions,proto3" json:"questions,omitempty"`
	// The state of a node, for Verdict.on_node and for `questions`. If the files contain a Node, it replaces the Node in
	// this field. Questions treat each Pod as the only one on the node.
	Node *NodeState `protobuf:"bytes,9,opt,name=node,proto3" json:"node,omitempty"`
	// Another Kubernetes version to compare with, as `podlaw upgrade` does. The result is in ObjectAnswer.comparison.
	CompareWith string `protobuf:"bytes,10,opt,name=compare_with,json=compareWith,proto3" json:"compare_with,omitempty"`
	// Which policy to use, as in EvaluateRequest.
	Policy string `protobuf:"bytes,11,opt,name=policy,proto3" json:"policy,omitempty"`
	// Whether to use the nearest known Kubernetes version, as in EvaluateRequest. The warning is in
	// EvaluateManifestsResponse.warnings.
	AllowNearestKubernetes bool `protobuf:"varint,12,opt,name=allow_nearest_kubernetes,json=allowNearestKubernetes,proto3" json:"allow_nearest_kubernetes,omitempty"`
	// Who creates the objects, as in EvaluateRequest.
	User          *User `protobuf:"bytes,13,opt,name=user,proto3" json:"user,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *EvaluateManifestsRequest) Reset() {
	*x = EvaluateManifestsRequest{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[12]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *EvaluateManifestsRequest) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*EvaluateManifestsRequest) ProtoMessage() {}

func (x *EvaluateManifestsRequest) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[12]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use EvaluateManifestsRequest.ProtoReflect.Descriptor instead.
func (*EvaluateManifestsRequest) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{12}
}

func (x *EvaluateManifestsRequest) GetFiles() []*ManifestFile {
	if x != nil {
		return x.Files
	}
	return nil
}

func (x *EvaluateManifestsRequest) GetNamespace() string {
	if x != nil {
		return x.Namespace
	}
	return ""
}

func (x *EvaluateManifestsRequest) GetKubernetes() string {
	if x != nil {
		return x.Kubernetes
	}
	return ""
}

func (x *EvaluateManifestsRequest) GetTrace() TraceLevel {
	if x != nil {
		return x.Trace
	}
	return TraceLevel_TRACE_LEVEL_UNSPECIFIED
}

func (x *EvaluateManifestsRequest) GetAdvice() bool {
	if x != nil {
		return x.Advice
	}
	return false
}

func (x *EvaluateManifestsRequest) GetOrders() bool {
	if x != nil {
		return x.Orders
	}
	return false
}

func (x *EvaluateManifestsRequest) GetMaxAnswerBytes() uint32 {
	if x != nil {
		return x.MaxAnswerBytes
	}
	return 0
}

func (x *EvaluateManifestsRequest) GetQuestions() []string {
	if x != nil {
		return x.Questions
	}
	return nil
}

func (x *EvaluateManifestsRequest) GetNode() *NodeState {
	if x != nil {
		return x.Node
	}
	return nil
}

func (x *EvaluateManifestsRequest) GetCompareWith() string {
	if x != nil {
		return x.CompareWith
	}
	return ""
}

func (x *EvaluateManifestsRequest) GetPolicy() string {
	if x != nil {
		return x.Policy
	}
	return ""
}

func (x *EvaluateManifestsRequest) GetAllowNearestKubernetes() bool {
	if x != nil {
		return x.AllowNearestKubernetes
	}
	return false
}

func (x *EvaluateManifestsRequest) GetUser() *User {
	if x != nil {
		return x.User
	}
	return nil
}

// A file with manifests.
type ManifestFile struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The name of the file, which the response uses in locations.
	Name string `protobuf:"bytes,1,opt,name=name,proto3" json:"name,omitempty"`
	// The content of the file: YAML or JSON, with any number of objects. podlaw evaluates Pods, workloads, PVCs and
	// LimitRanges, and takes their ResourceQuotas, Namespaces and PriorityClasses into account. It skips unrelated kinds.
	Text          string `protobuf:"bytes,2,opt,name=text,proto3" json:"text,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *ManifestFile) Reset() {
	*x = ManifestFile{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[13]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *ManifestFile) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*ManifestFile) ProtoMessage() {}

func (x *ManifestFile) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[13]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use ManifestFile.ProtoReflect.Descriptor instead.
func (*ManifestFile) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{13}
}

func (x *ManifestFile) GetName() string {
	if x != nil {
		return x.Name
	}
	return ""
}

func (x *ManifestFile) GetText() string {
	if x != nil {
		return x.Text
	}
	return ""
}

// The answers about manifests.
type EvaluateManifestsResponse struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// One for each object, in the order of the files. A workload has one for its Pod and one for each of its PVCs.
	Objects []*ObjectAnswer `protobuf:"bytes,1,rep,name=objects,proto3" json:"objects,omitempty"`
	// Errors in reading the files, each with its location.
	Errors []string `protobuf:"bytes,2,rep,name=errors,proto3" json:"errors,omitempty"`
	// The kinds that were skipped, with the number of objects.
	Skipped map[string]int32 `protobuf:"bytes,3,rep,name=skipped,proto3" json:"skipped,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"varint,2,opt,name=value"`
	// Remarks, such as about LimitRanges that apply to no object.
	Notes []string `protobuf:"bytes,4,rep,name=notes,proto3" json:"notes,omitempty"`
	// A report on the node, including the Pods from the files that run on it. Set only if the request has a node with a
	// summary.
	NodeReport *NodeReport `protobuf:"bytes,5,opt,name=node_report,json=nodeReport,proto3" json:"node_report,omitempty"`
	// REJECTED if any object is rejected. ADMITTED only if there is at least one object, and all input was read and
	// checked.
	Outcome Admission `protobuf:"varint,6,opt,name=outcome,proto3,enum=podlaw.v1.Admission" json:"outcome,omitempty"`
	// Input that may create Pods that podlaw cannot see, such as a HelmRelease.
	NotChecked []*Notice `protobuf:"bytes,7,rep,name=not_checked,json=notChecked,proto3" json:"not_checked,omitempty"`
	// Warnings about the files themselves.
	Warnings []*Notice `protobuf:"bytes,8,rep,name=warnings,proto3" json:"warnings,omitempty"`
	// Set if your objects have no namespace, so that the LimitRanges and quotas in the files did not apply to them. It
	// lists the namespaces of those LimitRanges and quotas. Repeat the call with one of them as `namespace`.
	SuggestedNamespaces []string `protobuf:"bytes,9,rep,name=suggested_namespaces,json=suggestedNamespaces,proto3" json:"suggested_namespaces,omitempty"`
	unknownFields       protoimpl.UnknownFields
	sizeCache           protoimpl.SizeCache
}

func (x *EvaluateManifestsResponse) Reset() {
	*x = EvaluateManifestsResponse{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[14]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *EvaluateManifestsResponse) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*EvaluateManifestsResponse) ProtoMessage() {}

func (x *EvaluateManifestsResponse) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[14]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use EvaluateManifestsResponse.ProtoReflect.Descriptor instead.
func (*EvaluateManifestsResponse) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{14}
}

func (x *EvaluateManifestsResponse) GetObjects() []*ObjectAnswer {
	if x != nil {
		return x.Objects
	}
	return nil
}

func (x *EvaluateManifestsResponse) GetErrors() []string {
	if x != nil {
		return x.Errors
	}
	return nil
}

func (x *EvaluateManifestsResponse) GetSkipped() map[string]int32 {
	if x != nil {
		return x.Skipped
	}
	return nil
}

func (x *EvaluateManifestsResponse) GetNotes() []string {
	if x != nil {
		return x.Notes
	}
	return nil
}

func (x *EvaluateManifestsResponse) GetNodeReport() *NodeReport {
	if x != nil {
		return x.NodeReport
	}
	return nil
}

func (x *EvaluateManifestsResponse) GetOutcome() Admission {
	if x != nil {
		return x.Outcome
	}
	return Admission_ADMISSION_UNSPECIFIED
}

func (x *EvaluateManifestsResponse) GetNotChecked() []*Notice {
	if x != nil {
		return x.NotChecked
	}
	return nil
}

func (x *EvaluateManifestsResponse) GetWarnings() []*Notice {
	if x != nil {
		return x.Warnings
	}
	return nil
}

func (x *EvaluateManifestsResponse) GetSuggestedNamespaces() []string {
	if x != nil {
		return x.SuggestedNamespaces
	}
	return nil
}

// A warning about the input, or why a part of it is not checked.
type Notice struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// What it is about, such as "HelmRelease shop/web".
	Title string `protobuf:"bytes,1,opt,name=title,proto3" json:"title,omitempty"`
	// The warning or the reason.
	Text string `protobuf:"bytes,2,opt,name=text,proto3" json:"text,omitempty"`
	// Where it is. Line and column are 0 if they are not known.
	Place *Place `protobuf:"bytes,3,opt,name=place,proto3" json:"place,omitempty"`
	// The stable name of a warning.
	Name          string `protobuf:"bytes,4,opt,name=name,proto3" json:"name,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Notice) Reset() {
	*x = Notice{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[15]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Notice) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Notice) ProtoMessage() {}

func (x *Notice) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[15]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Notice.ProtoReflect.Descriptor instead.
func (*Notice) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{15}
}

func (x *Notice) GetTitle() string {
	if x != nil {
		return x.Title
	}
	return ""
}

func (x *Notice) GetText() string {
	if x != nil {
		return x.Text
	}
	return ""
}

func (x *Notice) GetPlace() *Place {
	if x != nil {
		return x.Place
	}
	return nil
}

func (x *Notice) GetName() string {
	if x != nil {
		return x.Name
	}
	return ""
}

// The answer about one object of a manifest.
type ObjectAnswer struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// A name to display, such as "Deployment shop/web" for the Pod of that Deployment.
	Title string `protobuf:"bytes,1,opt,name=title,proto3" json:"title,omitempty"`
	// What was evaluated: "Pod", "PersistentVolumeClaim" or "LimitRange".
	Kind string `protobuf:"bytes,2,opt,name=kind,proto3" json:"kind,omitempty"`
	// Where the object is; for the Pod of a workload, where its template is.
	Place *Place `protobuf:"bytes,3,opt,name=place,proto3" json:"place,omitempty"`
	// The verdict. Absent if the object could not be evaluated.
	Verdict *Verdict `protobuf:"bytes,4,opt,name=verdict,proto3" json:"verdict,omitempty"`
	// Why the object could not be evaluated.
	Errors []string `protobuf:"bytes,5,rep,name=errors,proto3" json:"errors,omitempty"`
	// The answers for other orders of the LimitRanges, if the request asks for them.
	Orders *Orders `protobuf:"bytes,6,opt,name=orders,proto3" json:"orders,omitempty"`
	// The text edits that apply the suggested fix to your files. Empty if there is no fix, or if an edit would also
	// change something else. Before you apply them, check for a risk as described at Finding.changes.
	Edits []*TextEdit `protobuf:"bytes,7,rep,name=edits,proto3" json:"edits,omitempty"`
	// The answers to the questions of the request.
	Answers []*Answer `protobuf:"bytes,8,rep,name=answers,proto3" json:"answers,omitempty"`
	// The ResourceQuotas that do not allow all replicas.
	Shortages []string `protobuf:"bytes,9,rep,name=shortages,proto3" json:"shortages,omitempty"`
	// What differs in the version that compare_with names.
	Comparison *VersionComparison `protobuf:"bytes,10,opt,name=comparison,proto3" json:"comparison,omitempty"`
	// Whether the object is admitted, rejected or not checked.
	Outcome Admission `protobuf:"varint,11,opt,name=outcome,proto3,enum=podlaw.v1.Admission" json:"outcome,omitempty"`
	// Why the object is not checked.
	Reason string `protobuf:"bytes,12,opt,name=reason,proto3" json:"reason,omitempty"`
	// Internal. The positions in Verdict.findings of the findings about the object itself. This excludes findings about
	// its LimitRanges and quotas, and about the free capacity of an unnamed Node.
	OwnFindings   []int32 `protobuf:"varint,13,rep,packed,name=own_findings,json=ownFindings,proto3" json:"own_findings,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *ObjectAnswer) Reset() {
	*x = ObjectAnswer{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[16]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *ObjectAnswer) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*ObjectAnswer) ProtoMessage() {}

func (x *ObjectAnswer) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[16]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use ObjectAnswer.ProtoReflect.Descriptor instead.
func (*ObjectAnswer) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{16}
}

func (x *ObjectAnswer) GetTitle() string {
	if x != nil {
		return x.Title
	}
	return ""
}

func (x *ObjectAnswer) GetKind() string {
	if x != nil {
		return x.Kind
	}
	return ""
}

func (x *ObjectAnswer) GetPlace() *Place {
	if x != nil {
		return x.Place
	}
	return nil
}

func (x *ObjectAnswer) GetVerdict() *Verdict {
	if x != nil {
		return x.Verdict
	}
	return nil
}

func (x *ObjectAnswer) GetErrors() []string {
	if x != nil {
		return x.Errors
	}
	return nil
}

func (x *ObjectAnswer) GetOrders() *Orders {
	if x != nil {
		return x.Orders
	}
	return nil
}

func (x *ObjectAnswer) GetEdits() []*TextEdit {
	if x != nil {
		return x.Edits
	}
	return nil
}

func (x *ObjectAnswer) GetAnswers() []*Answer {
	if x != nil {
		return x.Answers
	}
	return nil
}

func (x *ObjectAnswer) GetShortages() []string {
	if x != nil {
		return x.Shortages
	}
	return nil
}

func (x *ObjectAnswer) GetComparison() *VersionComparison {
	if x != nil {
		return x.Comparison
	}
	return nil
}

func (x *ObjectAnswer) GetOutcome() Admission {
	if x != nil {
		return x.Outcome
	}
	return Admission_ADMISSION_UNSPECIFIED
}

func (x *ObjectAnswer) GetReason() string {
	if x != nil {
		return x.Reason
	}
	return ""
}

func (x *ObjectAnswer) GetOwnFindings() []int32 {
	if x != nil {
		return x.OwnFindings
	}
	return nil
}

// How the verdict on an object differs in a different Kubernetes version.
type VersionComparison struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The other version.
	Kubernetes string `protobuf:"bytes,1,opt,name=kubernetes,proto3" json:"kubernetes,omitempty"`
	// Whether it admits the object.
	Allowed bool `protobuf:"varint,2,opt,name=allowed,proto3" json:"allowed,omitempty"`
	// What differs.
	Differences []*VerdictDifference `protobuf:"bytes,3,rep,name=differences,proto3" json:"differences,omitempty"`
	// The rule that causes the differences. Absent if there are none, or if no rule acts differently.
	Cause *RuleReference `protobuf:"bytes,4,opt,name=cause,proto3" json:"cause,omitempty"`
	// Why one of the versions has no verdict; nothing is compared then.
	Errors        []string `protobuf:"bytes,5,rep,name=errors,proto3" json:"errors,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *VersionComparison) Reset() {
	*x = VersionComparison{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[17]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *VersionComparison) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*VersionComparison) ProtoMessage() {}

func (x *VersionComparison) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[17]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use VersionComparison.ProtoReflect.Descriptor instead.
func (*VersionComparison) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{17}
}

func (x *VersionComparison) GetKubernetes() string {
	if x != nil {
		return x.Kubernetes
	}
	return ""
}

func (x *VersionComparison) GetAllowed() bool {
	if x != nil {
		return x.Allowed
	}
	return false
}

func (x *VersionComparison) GetDifferences() []*VerdictDifference {
	if x != nil {
		return x.Differences
	}
	return nil
}

func (x *VersionComparison) GetCause() *RuleReference {
	if x != nil {
		return x.Cause
	}
	return nil
}

func (x *VersionComparison) GetErrors() []string {
	if x != nil {
		return x.Errors
	}
	return nil
}

// One thing that differs between two verdicts.
type VerdictDifference struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// "outcome", "rejection", "warning", "value" or "conclusion"; "patch" if only other fields of the object differ.
	Kind string `protobuf:"bytes,1,opt,name=kind,proto3" json:"kind,omitempty"`
	// The path of the value or field, the name of the conclusion, or the text of the finding.
	Name string `protobuf:"bytes,2,opt,name=name,proto3" json:"name,omitempty"`
	// Its text in the version of the request; "" if it is absent.
	Before string `protobuf:"bytes,3,opt,name=before,proto3" json:"before,omitempty"`
	// Its text in the other version; "" if it is absent.
	After         string `protobuf:"bytes,4,opt,name=after,proto3" json:"after,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *VerdictDifference) Reset() {
	*x = VerdictDifference{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[18]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *VerdictDifference) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*VerdictDifference) ProtoMessage() {}

func (x *VerdictDifference) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[18]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use VerdictDifference.ProtoReflect.Descriptor instead.
func (*VerdictDifference) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{18}
}

func (x *VerdictDifference) GetKind() string {
	if x != nil {
		return x.Kind
	}
	return ""
}

func (x *VerdictDifference) GetName() string {
	if x != nil {
		return x.Name
	}
	return ""
}

func (x *VerdictDifference) GetBefore() string {
	if x != nil {
		return x.Before
	}
	return ""
}

func (x *VerdictDifference) GetAfter() string {
	if x != nil {
		return x.After
	}
	return ""
}

// A change of a text.
type TextEdit struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Where it begins. Columns count Unicode characters.
	Place *Place `protobuf:"bytes,1,opt,name=place,proto3" json:"place,omitempty"`
	// The number of characters to replace; a line break is one of them.
	Length int32 `protobuf:"varint,2,opt,name=length,proto3" json:"length,omitempty"`
	// The new text.
	Text          string `protobuf:"bytes,3,opt,name=text,proto3" json:"text,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *TextEdit) Reset() {
	*x = TextEdit{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[19]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *TextEdit) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*TextEdit) ProtoMessage() {}

func (x *TextEdit) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[19]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use TextEdit.ProtoReflect.Descriptor instead.
func (*TextEdit) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{19}
}

func (x *TextEdit) GetPlace() *Place {
	if x != nil {
		return x.Place
	}
	return nil
}

func (x *TextEdit) GetLength() int32 {
	if x != nil {
		return x.Length
	}
	return 0
}

func (x *TextEdit) GetText() string {
	if x != nil {
		return x.Text
	}
	return ""
}

// Advanced. The answer to one question about a node.
type Answer struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The question, as in DescribePolicy.
	Question string `protobuf:"bytes,1,opt,name=question,proto3" json:"question,omitempty"`
	// What this answer is about, if the question has several answers: an input such as "pod" or "nodePods[3]", or a
	// signal. Otherwise "".
	About string `protobuf:"bytes,2,opt,name=about,proto3" json:"about,omitempty"`
	// The verdict with its conclusions, without objects and values. Absent if the question could not be answered.
	Verdict *Verdict `protobuf:"bytes,3,opt,name=verdict,proto3" json:"verdict,omitempty"`
	// Why the question could not be answered, with the paths of the errors. Otherwise "".
	Refused       string `protobuf:"bytes,4,opt,name=refused,proto3" json:"refused,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Answer) Reset() {
	*x = Answer{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[20]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Answer) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Answer) ProtoMessage() {}

func (x *Answer) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[20]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Answer.ProtoReflect.Descriptor instead.
func (*Answer) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{20}
}

func (x *Answer) GetQuestion() string {
	if x != nil {
		return x.Question
	}
	return ""
}

func (x *Answer) GetAbout() string {
	if x != nil {
		return x.About
	}
	return ""
}

func (x *Answer) GetVerdict() *Verdict {
	if x != nil {
		return x.Verdict
	}
	return nil
}

func (x *Answer) GetRefused() string {
	if x != nil {
		return x.Refused
	}
	return ""
}

// A node and its Pods.
type NodeReport struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The name of the Node; "" if unknown.
	Name string `protobuf:"bytes,1,opt,name=name,proto3" json:"name,omitempty"`
	// The Pods on the node, in the order of the request, including your Pod if it is admitted. If you add up their
	// requests, leave out Pods whose status.phase is Succeeded or Failed, because they use no capacity.
	Pods []*PodOnNode `protobuf:"bytes,2,rep,name=pods,proto3" json:"pods,omitempty"`
	// What is wrong with the state of the node, such as statistics that match no Pod. Each names its field.
	Findings []*Finding `protobuf:"bytes,3,rep,name=findings,proto3" json:"findings,omitempty"`
	// The conditions that the node reports, such as "MemoryPressure".
	Conditions []string `protobuf:"bytes,4,rep,name=conditions,proto3" json:"conditions,omitempty"`
	// How close the node is to its eviction thresholds. Signals that have the same eviction order share one entry.
	Pressures     []*Pressure `protobuf:"bytes,5,rep,name=pressures,proto3" json:"pressures,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *NodeReport) Reset() {
	*x = NodeReport{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[21]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *NodeReport) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*NodeReport) ProtoMessage() {}

func (x *NodeReport) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[21]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use NodeReport.ProtoReflect.Descriptor instead.
func (*NodeReport) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{21}
}

func (x *NodeReport) GetName() string {
	if x != nil {
		return x.Name
	}
	return ""
}

func (x *NodeReport) GetPods() []*PodOnNode {
	if x != nil {
		return x.Pods
	}
	return nil
}

func (x *NodeReport) GetFindings() []*Finding {
	if x != nil {
		return x.Findings
	}
	return nil
}

func (x *NodeReport) GetConditions() []string {
	if x != nil {
		return x.Conditions
	}
	return nil
}

func (x *NodeReport) GetPressures() []*Pressure {
	if x != nil {
		return x.Pressures
	}
	return nil
}

// How much of a resource is left on a node, and what uses it. The numbers are bytes, inodes or processes.
type Pressure struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The signal whose threshold is crossed, such as "nodefs.available". If none is crossed, the signal closest to its
	// threshold.
	Signal string `protobuf:"bytes,1,opt,name=signal,proto3" json:"signal,omitempty"`
	// All signals with the same eviction order.
	Signals []string `protobuf:"bytes,2,rep,name=signals,proto3" json:"signals,omitempty"`
	// The resource: "memory", "ephemeral-storage", "inodes" or "pids".
	Resource string `protobuf:"bytes,3,opt,name=resource,proto3" json:"resource,omitempty"`
	// What the kubelet does about the resource.
	// "evicting": it evicts Pods.
	// "reclaiming": it first deletes unused containers and images, or is still freeing its evictionMinimumReclaim.
	// "waiting": a grace period is running.
	// "reported": the Node's conditions show pressure, but the statistics do not.
	// "unguarded": less than 5% is left, but there is no threshold.
	// "none": there is no pressure.
	State string `protobuf:"bytes,4,opt,name=state,proto3" json:"state,omitempty"`
	// How much of the resource is available.
	Available int64 `protobuf:"varint,5,opt,name=available,proto3" json:"available,omitempty"`
	// The capacity.
	Capacity int64 `protobuf:"varint,6,opt,name=capacity,proto3" json:"capacity,omitempty"`
	// How much of the resource must stay free. Absent if the signal has no threshold.
	Threshold *int64 `protobuf:"varint,7,opt,name=threshold,proto3,oneof" json:"threshold,omitempty"`
	// Whether the threshold is a default, because the request does not contain this setting of the kubelet.
	IsAssumed bool `protobuf:"varint,8,opt,name=is_assumed,json=isAssumed,proto3" json:"is_assumed,omitempty"`
	// The name of the resource in plain English, such as "disk space".
	Title string `protobuf:"bytes,9,opt,name=title,proto3" json:"title,omitempty"`
	// How much is left and what the kubelet does, in plain English.
	Summary string `protobuf:"bytes,10,opt,name=summary,proto3" json:"summary,omitempty"`
	// The Pods with a measured usage, in the order of eviction. Only under pressure, or for the signal of the request.
	Pods []*Consumer `protobuf:"bytes,11,rep,name=pods,proto3" json:"pods,omitempty"`
	// What is used outside Pods. Only together with `pods`.
	OutsidePods *Consumer `protobuf:"bytes,12,opt,name=outside_pods,json=outsidePods,proto3" json:"outside_pods,omitempty"`
	// What to do, in plain English. Only under pressure.
	Advice        []string `protobuf:"bytes,13,rep,name=advice,proto3" json:"advice,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Pressure) Reset() {
	*x = Pressure{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[22]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Pressure) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Pressure) ProtoMessage() {}

func (x *Pressure) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[22]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Pressure.ProtoReflect.Descriptor instead.
func (*Pressure) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{22}
}

func (x *Pressure) GetSignal() string {
	if x != nil {
		return x.Signal
	}
	return ""
}

func (x *Pressure) GetSignals() []string {
	if x != nil {
		return x.Signals
	}
	return nil
}

func (x *Pressure) GetResource() string {
	if x != nil {
		return x.Resource
	}
	return ""
}

func (x *Pressure) GetState() string {
	if x != nil {
		return x.State
	}
	return ""
}

func (x *Pressure) GetAvailable() int64 {
	if x != nil {
		return x.Available
	}
	return 0
}

func (x *Pressure) GetCapacity() int64 {
	if x != nil {
		return x.Capacity
	}
	return 0
}

func (x *Pressure) GetThreshold() int64 {
	if x != nil && x.Threshold != nil {
		return *x.Threshold
	}
	return 0
}

func (x *Pressure) GetIsAssumed() bool {
	if x != nil {
		return x.IsAssumed
	}
	return false
}

func (x *Pressure) GetTitle() string {
	if x != nil {
		return x.Title
	}
	return ""
}

func (x *Pressure) GetSummary() string {
	if x != nil {
		return x.Summary
	}
	return ""
}

func (x *Pressure) GetPods() []*Consumer {
	if x != nil {
		return x.Pods
	}
	return nil
}

func (x *Pressure) GetOutsidePods() *Consumer {
	if x != nil {
		return x.OutsidePods
	}
	return nil
}

func (x *Pressure) GetAdvice() []string {
	if x != nil {
		return x.Advice
	}
	return nil
}

// Something that uses a resource of a node.
type Consumer struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Its name, such as "web" or "volume scratch".
	Name string `protobuf:"bytes,1,opt,name=name,proto3" json:"name,omitempty"`
	// The usage, in bytes, inodes or processes.
	Usage int64 `protobuf:"varint,2,opt,name=usage,proto3" json:"usage,omitempty"`
	// Its parts, as far as they are measured.
	Parts []*Consumer `protobuf:"bytes,3,rep,name=parts,proto3" json:"parts,omitempty"`
	// For a Pod: its name with the namespace, as "namespace/name".
	Pod string `protobuf:"bytes,4,opt,name=pod,proto3" json:"pod,omitempty"`
	// For a Pod: whether the kubelet has to evict it to end the pressure, if usage stays as it is.
	IsNeeded      bool `protobuf:"varint,5,opt,name=is_needed,json=isNeeded,proto3" json:"is_needed,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Consumer) Reset() {
	*x = Consumer{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[23]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Consumer) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Consumer) ProtoMessage() {}

func (x *Consumer) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[23]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Consumer.ProtoReflect.Descriptor instead.
func (*Consumer) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{23}
}

func (x *Consumer) GetName() string {
	if x != nil {
		return x.Name
	}
	return ""
}

func (x *Consumer) GetUsage() int64 {
	if x != nil {
		return x.Usage
	}
	return 0
}

func (x *Consumer) GetParts() []*Consumer {
	if x != nil {
		return x.Parts
	}
	return nil
}

func (x *Consumer) GetPod() string {
	if x != nil {
		return x.Pod
	}
	return ""
}

func (x *Consumer) GetIsNeeded() bool {
	if x != nil {
		return x.IsNeeded
	}
	return false
}

// What happens to a Pod on a node. If podlaw lacks the input for a part, that part is absent or UNKNOWN, and `unknown`
// says what is missing.
type PodOnNode struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The Pod.
	Object *ObjectReference `protobuf:"bytes,1,opt,name=object,proto3" json:"object,omitempty"`
	// Where the Pod is in the request: "pod", or an entry of NodeState.pods such as "nodePods[3]".
	About string `protobuf:"bytes,2,opt,name=about,proto3" json:"about,omitempty"`
	// The name of the Node; "" if unknown.
	NodeName string `protobuf:"bytes,3,opt,name=node_name,json=nodeName,proto3" json:"node_name,omitempty"`
	// Its QoS class.
	Qos *QualityOfService `protobuf:"bytes,4,opt,name=qos,proto3" json:"qos,omitempty"`
	// Its effective requests, by resource. During a resize, those that the kubelet has allocated, not those of the spec.
	Requests map[string]string `protobuf:"bytes,5,rep,name=requests,proto3" json:"requests,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// Its effective limits, by resource.
	Limits map[string]string `protobuf:"bytes,6,rep,name=limits,proto3" json:"limits,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// Whether it fits together with the other Pods. Only for the Pod of the request.
	Fit *Fit `protobuf:"bytes,7,opt,name=fit,proto3" json:"fit,omitempty"`
	// The cgroup of the whole Pod.
	Cgroup *Cgroup `protobuf:"bytes,8,opt,name=cgroup,proto3" json:"cgroup,omitempty"`
	// The regular containers, then the init containers.
	Containers []*ContainerOnNode `protobuf:"bytes,9,rep,name=containers,proto3" json:"containers,omitempty"`
	// The effective size of each emptyDir in memory, by volume.
	MemoryVolumes map[string]string `protobuf:"bytes,10,rep,name=memory_volumes,json=memoryVolumes,proto3" json:"memory_volumes,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// Its limit on local storage, and its usage.
	Storage *LocalStorage `protobuf:"bytes,11,opt,name=storage,proto3" json:"storage,omitempty"`
	// Whether the kubelet evicts it.
	Eviction *Eviction `protobuf:"bytes,12,opt,name=eviction,proto3" json:"eviction,omitempty"`
	// Its place in the eviction order, for each signal.
	Ranks []*EvictionRank `protobuf:"bytes,13,rep,name=ranks,proto3" json:"ranks,omitempty"`
	// Warnings, such as "node-fit/does-not-fit", "evicted/local-storage" and "evicted/node-pressure". In Verdict.on_node,
	// this includes the warnings about the node itself.
	Findings []*Finding `protobuf:"bytes,14,rep,name=findings,proto3" json:"findings,omitempty"`
	// The parts that podlaw could not calculate, each with the input that it lacks.
	Unknown []*Unknown `protobuf:"bytes,15,rep,name=unknown,proto3" json:"unknown,omitempty"`
	// For a rejected Pod, what would happen on the node after the suggested fix. Set only by EvaluateManifests.
	AfterFix *PodOnNode `protobuf:"bytes,16,opt,name=after_fix,json=afterFix,proto3" json:"after_fix,omitempty"`
	// Reasons why the real values on the node can differ from the Pod's spec or from this message, such as a pending
	// resize.
	Remarks []*Remark `protobuf:"bytes,17,rep,name=remarks,proto3" json:"remarks,omitempty"`
	// For each signal, the usage at which the Pod would move up in the eviction order. Set only for your Pod, if you send
	// a summary, and only for resources that are not in NodeState.assumed_usage.
	UsageThresholds []*UsageThreshold `protobuf:"bytes,18,rep,name=usage_thresholds,json=usageThresholds,proto3" json:"usage_thresholds,omitempty"`
	unknownFields   protoimpl.UnknownFields
	sizeCache       protoimpl.SizeCache
}

func (x *PodOnNode) Reset() {
	*x = PodOnNode{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[24]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *PodOnNode) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*PodOnNode) ProtoMessage() {}

func (x *PodOnNode) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[24]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use PodOnNode.ProtoReflect.Descriptor instead.
func (*PodOnNode) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{24}
}

func (x *PodOnNode) GetObject() *ObjectReference {
	if x != nil {
		return x.Object
	}
	return nil
}

func (x *PodOnNode) GetAbout() string {
	if x != nil {
		return x.About
	}
	return ""
}

func (x *PodOnNode) GetNodeName() string {
	if x != nil {
		return x.NodeName
	}
	return ""
}

func (x *PodOnNode) GetQos() *QualityOfService {
	if x != nil {
		return x.Qos
	}
	return nil
}

func (x *PodOnNode) GetRequests() map[string]string {
	if x != nil {
		return x.Requests
	}
	return nil
}

func (x *PodOnNode) GetLimits() map[string]string {
	if x != nil {
		return x.Limits
	}
	return nil
}

func (x *PodOnNode) GetFit() *Fit {
	if x != nil {
		return x.Fit
	}
	return nil
}

func (x *PodOnNode) GetCgroup() *Cgroup {
	if x != nil {
		return x.Cgroup
	}
	return nil
}

func (x *PodOnNode) GetContainers() []*ContainerOnNode {
	if x != nil {
		return x.Containers
	}
	return nil
}

func (x *PodOnNode) GetMemoryVolumes() map[string]string {
	if x != nil {
		return x.MemoryVolumes
	}
	return nil
}

func (x *PodOnNode) GetStorage() *LocalStorage {
	if x != nil {
		return x.Storage
	}
	return nil
}

func (x *PodOnNode) GetEviction() *Eviction {
	if x != nil {
		return x.Eviction
	}
	return nil
}

func (x *PodOnNode) GetRanks() []*EvictionRank {
	if x != nil {
		return x.Ranks
	}
	return nil
}

func (x *PodOnNode) GetFindings() []*Finding {
	if x != nil {
		return x.Findings
	}
	return nil
}

func (x *PodOnNode) GetUnknown() []*Unknown {
	if x != nil {
		return x.Unknown
	}
	return nil
}

func (x *PodOnNode) GetAfterFix() *PodOnNode {
	if x != nil {
		return x.AfterFix
	}
	return nil
}

func (x *PodOnNode) GetRemarks() []*Remark {
	if x != nil {
		return x.Remarks
	}
	return nil
}

func (x *PodOnNode) GetUsageThresholds() []*UsageThreshold {
	if x != nil {
		return x.UsageThresholds
	}
	return nil
}

// How much a Pod can use before it is the first to be evicted, if the other Pods keep their usage.
type UsageThreshold struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The signal, such as "memory.available".
	Signal string `protobuf:"bytes,1,opt,name=signal,proto3" json:"signal,omitempty"`
	// The resource: "memory", "ephemeral-storage", "inodes" or "pids".
	Resource string `protobuf:"bytes,2,opt,name=resource,proto3" json:"resource,omitempty"`
	// The largest usage in bytes that is within its request. Absent for inodes and processes.
	WithinRequestUpTo *int64 `protobuf:"varint,3,opt,name=within_request_up_to,json=withinRequestUpTo,proto3,oneof" json:"within_request_up_to,omitempty"`
	// Whether any usage would make this Pod the first to be evicted. `reason` says if the Pod's own limit is below that
	// usage.
	CanBeFirst Decision `protobuf:"varint,4,opt,name=can_be_first,json=canBeFirst,proto3,enum=podlaw.v1.Decision" json:"can_be_first,omitempty"`
	// The smallest such usage, in bytes, inodes or processes. Absent unless can_be_first is YES.
	FirstFrom *int64 `protobuf:"varint,5,opt,name=first_from,json=firstFrom,proto3,oneof" json:"first_from,omitempty"`
	// An explanation of these values in plain English.
	Reason        string `protobuf:"bytes,6,opt,name=reason,proto3" json:"reason,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *UsageThreshold) Reset() {
	*x = UsageThreshold{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[25]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *UsageThreshold) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*UsageThreshold) ProtoMessage() {}

func (x *UsageThreshold) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[25]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use UsageThreshold.ProtoReflect.Descriptor instead.
func (*UsageThreshold) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{25}
}

func (x *UsageThreshold) GetSignal() string {
	if x != nil {
		return x.Signal
	}
	return ""
}

func (x *UsageThreshold) GetResource() string {
	if x != nil {
		return x.Resource
	}
	return ""
}

func (x *UsageThreshold) GetWithinRequestUpTo() int64 {
	if x != nil && x.WithinRequestUpTo != nil {
		return *x.WithinRequestUpTo
	}
	return 0
}

func (x *UsageThreshold) GetCanBeFirst() Decision {
	if x != nil {
		return x.CanBeFirst
	}
	return Decision_DECISION_UNSPECIFIED
}

func (x *UsageThreshold) GetFirstFrom() int64 {
	if x != nil && x.FirstFrom != nil {
		return *x.FirstFrom
	}
	return 0
}

func (x *UsageThreshold) GetReason() string {
	if x != nil {
		return x.Reason
	}
	return ""
}

// A difference between a node and what the spec of a Pod suggests.
type Remark struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The kind of difference.
	// "pendingResize": a resize is pending, so the reported values are those from before it.
	// "keptAfterResize": if the Pod was resized, the node still has an older value.
	// "pageRounding": the kernel rounds the value to whole pages.
	Kind string `protobuf:"bytes,1,opt,name=kind,proto3" json:"kind,omitempty"`
	// What the remark is about, such as "the Pod", "container app" or "volume cache".
	Part string `protobuf:"bytes,2,opt,name=part,proto3" json:"part,omitempty"`
	// The remark in plain English.
	Text string `protobuf:"bytes,3,opt,name=text,proto3" json:"text,omitempty"`
	// For "pageRounding": the value of the kernel, with pages of 4Ki.
	Bytes         *int64 `protobuf:"varint,4,opt,name=bytes,proto3,oneof" json:"bytes,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Remark) Reset() {
	*x = Remark{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[26]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Remark) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Remark) ProtoMessage() {}

func (x *Remark) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[26]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Remark.ProtoReflect.Descriptor instead.
func (*Remark) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{26}
}

func (x *Remark) GetKind() string {
	if x != nil {
		return x.Kind
	}
	return ""
}

func (x *Remark) GetPart() string {
	if x != nil {
		return x.Part
	}
	return ""
}

func (x *Remark) GetText() string {
	if x != nil {
		return x.Text
	}
	return ""
}

func (x *Remark) GetBytes() int64 {
	if x != nil && x.Bytes != nil {
		return *x.Bytes
	}
	return 0
}

// A part of the answer that podlaw could not calculate from the input.
type Unknown struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The part: "qos", "fit", "oomScoreAdj", "cgroup", "memoryVolumes", "storage", "eviction", "victims", "nodePressure",
	// "ranks", "requests" or "swap". "otherSignals" stands for pressure on signals that you did not select with
	// NodeState.signal or, if that is unset, with NodeState.assumed_usage.
	Part string `protobuf:"bytes,1,opt,name=part,proto3" json:"part,omitempty"`
	// The field of the request that is missing or unusable, such as "node.summary".
	Input string `protobuf:"bytes,2,opt,name=input,proto3" json:"input,omitempty"`
	// What is wrong with that field, such as "is missing".
	Reason        string `protobuf:"bytes,3,opt,name=reason,proto3" json:"reason,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Unknown) Reset() {
	*x = Unknown{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[27]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Unknown) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Unknown) ProtoMessage() {}

func (x *Unknown) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[27]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Unknown.ProtoReflect.Descriptor instead.
func (*Unknown) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{27}
}

func (x *Unknown) GetPart() string {
	if x != nil {
		return x.Part
	}
	return ""
}

func (x *Unknown) GetInput() string {
	if x != nil {
		return x.Input
	}
	return ""
}

func (x *Unknown) GetReason() string {
	if x != nil {
		return x.Reason
	}
	return ""
}

// A QoS class with its reason.
type QualityOfService struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The QoS class: "BestEffort", "Burstable" or "Guaranteed".
	QosClass string `protobuf:"bytes,1,opt,name=qos_class,json=qosClass,proto3" json:"qos_class,omitempty"`
	// Why, in plain English.
	Reason string `protobuf:"bytes,2,opt,name=reason,proto3" json:"reason,omitempty"`
	// The parent of the Pod's cgroup: "kubepods", "kubepods/burstable" or "kubepods/besteffort".
	CgroupTier    string `protobuf:"bytes,3,opt,name=cgroup_tier,json=cgroupTier,proto3" json:"cgroup_tier,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *QualityOfService) Reset() {
	*x = QualityOfService{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[28]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *QualityOfService) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*QualityOfService) ProtoMessage() {}

func (x *QualityOfService) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[28]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use QualityOfService.ProtoReflect.Descriptor instead.
func (*QualityOfService) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{28}
}

func (x *QualityOfService) GetQosClass() string {
	if x != nil {
		return x.QosClass
	}
	return ""
}

func (x *QualityOfService) GetReason() string {
	if x != nil {
		return x.Reason
	}
	return ""
}

func (x *QualityOfService) GetCgroupTier() string {
	if x != nil {
		return x.CgroupTier
	}
	return ""
}

// Whether a Pod fits on a node. The introduction says what each answer covers.
type Fit struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Whether the Pod fits.
	Fits Decision `protobuf:"varint,1,opt,name=fits,proto3,enum=podlaw.v1.Decision" json:"fits,omitempty"`
	// Why not, in the scheduler's words.
	Reasons []string `protobuf:"bytes,2,rep,name=reasons,proto3" json:"reasons,omitempty"`
	// The calculation for each resource that the Pod requests, and for the number of Pods.
	Resources []*ResourceFit `protobuf:"bytes,3,rep,name=resources,proto3" json:"resources,omitempty"`
	// Whether podlaw treated the node as empty, because you sent no other Pods that run on it. A real node almost always
	// has some.
	IsNodeEmpty   bool `protobuf:"varint,4,opt,name=is_node_empty,json=isNodeEmpty,proto3" json:"is_node_empty,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Fit) Reset() {
	*x = Fit{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[29]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Fit) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Fit) ProtoMessage() {}

func (x *Fit) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[29]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Fit.ProtoReflect.Descriptor instead.
func (*Fit) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{29}
}

func (x *Fit) GetFits() Decision {
	if x != nil {
		return x.Fits
	}
	return Decision_DECISION_UNSPECIFIED
}

func (x *Fit) GetReasons() []string {
	if x != nil {
		return x.Reasons
	}
	return nil
}

func (x *Fit) GetResources() []*ResourceFit {
	if x != nil {
		return x.Resources
	}
	return nil
}

func (x *Fit) GetIsNodeEmpty() bool {
	if x != nil {
		return x.IsNodeEmpty
	}
	return false
}

// One resource of a node.
type ResourceFit struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The resource.
	Resource string `protobuf:"bytes,1,opt,name=resource,proto3" json:"resource,omitempty"`
	// What the Pod requests.
	Requested string `protobuf:"bytes,2,opt,name=requested,proto3" json:"requested,omitempty"`
	// What the other Pods request.
	Used string `protobuf:"bytes,3,opt,name=used,proto3" json:"used,omitempty"`
	// What the node offers.
	Allocatable string `protobuf:"bytes,4,opt,name=allocatable,proto3" json:"allocatable,omitempty"`
	// What is left for the Pod.
	Free          string `protobuf:"bytes,5,opt,name=free,proto3" json:"free,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *ResourceFit) Reset() {
	*x = ResourceFit{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[30]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *ResourceFit) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*ResourceFit) ProtoMessage() {}

func (x *ResourceFit) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[30]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use ResourceFit.ProtoReflect.Descriptor instead.
func (*ResourceFit) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{30}
}

func (x *ResourceFit) GetResource() string {
	if x != nil {
		return x.Resource
	}
	return ""
}

func (x *ResourceFit) GetRequested() string {
	if x != nil {
		return x.Requested
	}
	return ""
}

func (x *ResourceFit) GetUsed() string {
	if x != nil {
		return x.Used
	}
	return ""
}

func (x *ResourceFit) GetAllocatable() string {
	if x != nil {
		return x.Allocatable
	}
	return ""
}

func (x *ResourceFit) GetFree() string {
	if x != nil {
		return x.Free
	}
	return ""
}

// A container on a node.
type ContainerOnNode struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Its name.
	Name string `protobuf:"bytes,1,opt,name=name,proto3" json:"name,omitempty"`
	// Its oom_score_adj, from -997 (killed last) to 1000 (killed first). Absent if unknown.
	OomScoreAdj *int32 `protobuf:"varint,2,opt,name=oom_score_adj,json=oomScoreAdj,proto3,oneof" json:"oom_score_adj,omitempty"`
	// Its cgroup.
	Cgroup *Cgroup `protobuf:"bytes,3,opt,name=cgroup,proto3" json:"cgroup,omitempty"`
	// Its requests with all defaults, by resource.
	Requests map[string]string `protobuf:"bytes,4,rep,name=requests,proto3" json:"requests,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// Its limits with all defaults, by resource.
	Limits        map[string]string `protobuf:"bytes,5,rep,name=limits,proto3" json:"limits,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *ContainerOnNode) Reset() {
	*x = ContainerOnNode{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[31]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *ContainerOnNode) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*ContainerOnNode) ProtoMessage() {}

func (x *ContainerOnNode) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[31]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use ContainerOnNode.ProtoReflect.Descriptor instead.
func (*ContainerOnNode) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{31}
}

func (x *ContainerOnNode) GetName() string {
	if x != nil {
		return x.Name
	}
	return ""
}

func (x *ContainerOnNode) GetOomScoreAdj() int32 {
	if x != nil && x.OomScoreAdj != nil {
		return *x.OomScoreAdj
	}
	return 0
}

func (x *ContainerOnNode) GetCgroup() *Cgroup {
	if x != nil {
		return x.Cgroup
	}
	return nil
}

func (x *ContainerOnNode) GetRequests() map[string]string {
	if x != nil {
		return x.Requests
	}
	return nil
}

func (x *ContainerOnNode) GetLimits() map[string]string {
	if x != nil {
		return x.Limits
	}
	return nil
}

// The values of a cgroup (version 2).
type Cgroup struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// cpu.max: the quota and the period in microseconds, such as "50000 100000", or "no limit".
	CpuMax string `protobuf:"bytes,1,opt,name=cpu_max,json=cpuMax,proto3" json:"cpu_max,omitempty"`
	// memory.max as a quantity, such as "1Gi", or "no limit".
	MemoryMax string `protobuf:"bytes,2,opt,name=memory_max,json=memoryMax,proto3" json:"memory_max,omitempty"`
	// cpu.weight.
	CpuWeight int32 `protobuf:"varint,3,opt,name=cpu_weight,json=cpuWeight,proto3" json:"cpu_weight,omitempty"`
	// The quota of cpu.max in microseconds. Absent without a limit.
	CpuQuota *int64 `protobuf:"varint,4,opt,name=cpu_quota,json=cpuQuota,proto3,oneof" json:"cpu_quota,omitempty"`
	// The period of cpu.max in microseconds. Absent without a limit.
	CpuPeriod *int64 `protobuf:"varint,5,opt,name=cpu_period,json=cpuPeriod,proto3,oneof" json:"cpu_period,omitempty"`
	// memory.max in bytes. Absent without a limit.
	MemoryLimitBytes *int64 `protobuf:"varint,6,opt,name=memory_limit_bytes,json=memoryLimitBytes,proto3,oneof" json:"memory_limit_bytes,omitempty"`
	// memory.min in bytes, if the kubelet sets it.
	MemoryMinBytes *int64 `protobuf:"varint,7,opt,name=memory_min_bytes,json=memoryMinBytes,proto3,oneof" json:"memory_min_bytes,omitempty"`
	// memory.low in bytes, if the kubelet sets it.
	MemoryLowBytes *int64 `protobuf:"varint,8,opt,name=memory_low_bytes,json=memoryLowBytes,proto3,oneof" json:"memory_low_bytes,omitempty"`
	// memory.high in bytes, if the kubelet sets it.
	MemoryHighBytes *int64 `protobuf:"varint,9,opt,name=memory_high_bytes,json=memoryHighBytes,proto3,oneof" json:"memory_high_bytes,omitempty"`
	// cpu.shares of cgroup version 1.
	CpuShares     int32 `protobuf:"varint,10,opt,name=cpu_shares,json=cpuShares,proto3" json:"cpu_shares,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Cgroup) Reset() {
	*x = Cgroup{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[32]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Cgroup) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Cgroup) ProtoMessage() {}

func (x *Cgroup) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[32]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Cgroup.ProtoReflect.Descriptor instead.
func (*Cgroup) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{32}
}

func (x *Cgroup) GetCpuMax() string {
	if x != nil {
		return x.CpuMax
	}
	return ""
}

func (x *Cgroup) GetMemoryMax() string {
	if x != nil {
		return x.MemoryMax
	}
	return ""
}

func (x *Cgroup) GetCpuWeight() int32 {
	if x != nil {
		return x.CpuWeight
	}
	return 0
}

func (x *Cgroup) GetCpuQuota() int64 {
	if x != nil && x.CpuQuota != nil {
		return *x.CpuQuota
	}
	return 0
}

func (x *Cgroup) GetCpuPeriod() int64 {
	if x != nil && x.CpuPeriod != nil {
		return *x.CpuPeriod
	}
	return 0
}

func (x *Cgroup) GetMemoryLimitBytes() int64 {
	if x != nil && x.MemoryLimitBytes != nil {
		return *x.MemoryLimitBytes
	}
	return 0
}

func (x *Cgroup) GetMemoryMinBytes() int64 {
	if x != nil && x.MemoryMinBytes != nil {
		return *x.MemoryMinBytes
	}
	return 0
}

func (x *Cgroup) GetMemoryLowBytes() int64 {
	if x != nil && x.MemoryLowBytes != nil {
		return *x.MemoryLowBytes
	}
	return 0
}

func (x *Cgroup) GetMemoryHighBytes() int64 {
	if x != nil && x.MemoryHighBytes != nil {
		return *x.MemoryHighBytes
	}
	return 0
}

func (x *Cgroup) GetCpuShares() int32 {
	if x != nil {
		return x.CpuShares
	}
	return 0
}

// The local storage of a Pod.
type LocalStorage struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The limit of the whole Pod; "" if it has none.
	Budget string `protobuf:"bytes,1,opt,name=budget,proto3" json:"budget,omitempty"`
	// What each container contributes to that limit.
	BudgetTerms []*StorageTerm `protobuf:"bytes,2,rep,name=budget_terms,json=budgetTerms,proto3" json:"budget_terms,omitempty"`
	// The containers and volumes that can use local storage.
	Uses []*StorageUse `protobuf:"bytes,3,rep,name=uses,proto3" json:"uses,omitempty"`
	// The usage of the whole Pod; "" if unknown.
	Used string `protobuf:"bytes,4,opt,name=used,proto3" json:"used,omitempty"`
	// What each container and volume contributes to that usage.
	UsageTerms []*StorageTerm `protobuf:"bytes,5,rep,name=usage_terms,json=usageTerms,proto3" json:"usage_terms,omitempty"`
	// The checks of the kubelet, in its order. Empty if the usage is unknown.
	Checks        []*StorageCheck `protobuf:"bytes,6,rep,name=checks,proto3" json:"checks,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *LocalStorage) Reset() {
	*x = LocalStorage{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[33]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *LocalStorage) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*LocalStorage) ProtoMessage() {}

func (x *LocalStorage) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[33]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use LocalStorage.ProtoReflect.Descriptor instead.
func (*LocalStorage) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{33}
}

func (x *LocalStorage) GetBudget() string {
	if x != nil {
		return x.Budget
	}
	return ""
}

func (x *LocalStorage) GetBudgetTerms() []*StorageTerm {
	if x != nil {
		return x.BudgetTerms
	}
	return nil
}

func (x *LocalStorage) GetUses() []*StorageUse {
	if x != nil {
		return x.Uses
	}
	return nil
}

func (x *LocalStorage) GetUsed() string {
	if x != nil {
		return x.Used
	}
	return ""
}

func (x *LocalStorage) GetUsageTerms() []*StorageTerm {
	if x != nil {
		return x.UsageTerms
	}
	return nil
}

func (x *LocalStorage) GetChecks() []*StorageCheck {
	if x != nil {
		return x.Checks
	}
	return nil
}

// One part of a Pod's total storage limit or usage.
type StorageTerm struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The container or volume, such as "container app".
	Part string `protobuf:"bytes,1,opt,name=part,proto3" json:"part,omitempty"`
	// Its limit or usage, as a quantity.
	Amount string `protobuf:"bytes,2,opt,name=amount,proto3" json:"amount,omitempty"`
	// Whether it is included in the total.
	IsCounted bool `protobuf:"varint,3,opt,name=is_counted,json=isCounted,proto3" json:"is_counted,omitempty"`
	// Why it is included or left out.
	Reason        string `protobuf:"bytes,4,opt,name=reason,proto3" json:"reason,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *StorageTerm) Reset() {
	*x = StorageTerm{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[34]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *StorageTerm) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*StorageTerm) ProtoMessage() {}

func (x *StorageTerm) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[34]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use StorageTerm.ProtoReflect.Descriptor instead.
func (*StorageTerm) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{34}
}

func (x *StorageTerm) GetPart() string {
	if x != nil {
		return x.Part
	}
	return ""
}

func (x *StorageTerm) GetAmount() string {
	if x != nil {
		return x.Amount
	}
	return ""
}

func (x *StorageTerm) GetIsCounted() bool {
	if x != nil {
		return x.IsCounted
	}
	return false
}

func (x *StorageTerm) GetReason() string {
	if x != nil {
		return x.Reason
	}
	return ""
}

// A container or volume that can use local storage.
type StorageUse struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The container or volume, such as "volume cache".
	Part string `protobuf:"bytes,1,opt,name=part,proto3" json:"part,omitempty"`
	// Whether its usage counts against the limit of the Pod.
	IsCounted bool `protobuf:"varint,2,opt,name=is_counted,json=isCounted,proto3" json:"is_counted,omitempty"`
	// What is counted, or why nothing is.
	Reason string `protobuf:"bytes,3,opt,name=reason,proto3" json:"reason,omitempty"`
	// Its request, which limits nothing.
	Request string `protobuf:"bytes,4,opt,name=request,proto3" json:"request,omitempty"`
	// Its own limit; "" if it has none.
	Limit         string `protobuf:"bytes,5,opt,name=limit,proto3" json:"limit,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *StorageUse) Reset() {
	*x = StorageUse{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[35]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *StorageUse) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*StorageUse) ProtoMessage() {}

func (x *StorageUse) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[35]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use StorageUse.ProtoReflect.Descriptor instead.
func (*StorageUse) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{35}
}

func (x *StorageUse) GetPart() string {
	if x != nil {
		return x.Part
	}
	return ""
}

func (x *StorageUse) GetIsCounted() bool {
	if x != nil {
		return x.IsCounted
	}
	return false
}

func (x *StorageUse) GetReason() string {
	if x != nil {
		return x.Reason
	}
	return ""
}

func (x *StorageUse) GetRequest() string {
	if x != nil {
		return x.Request
	}
	return ""
}

func (x *StorageUse) GetLimit() string {
	if x != nil {
		return x.Limit
	}
	return ""
}

// One check of local storage.
type StorageCheck struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The check: "emptyDir", "pod" or "container".
	Check string `protobuf:"bytes,1,opt,name=check,proto3" json:"check,omitempty"`
	// The container or volume, or "the Pod".
	Part string `protobuf:"bytes,2,opt,name=part,proto3" json:"part,omitempty"`
	// The limit.
	Limit string `protobuf:"bytes,3,opt,name=limit,proto3" json:"limit,omitempty"`
	// The usage.
	Used string `protobuf:"bytes,4,opt,name=used,proto3" json:"used,omitempty"`
	// The space that is left; negative above the limit.
	Left string `protobuf:"bytes,5,opt,name=left,proto3" json:"left,omitempty"`
	// Whether the usage exceeds the limit.
	IsOver bool `protobuf:"varint,6,opt,name=is_over,json=isOver,proto3" json:"is_over,omitempty"`
	// What to change so that the check passes; "" if it does.
	ToChange      string `protobuf:"bytes,7,opt,name=to_change,json=toChange,proto3" json:"to_change,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *StorageCheck) Reset() {
	*x = StorageCheck{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[36]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *StorageCheck) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*StorageCheck) ProtoMessage() {}

func (x *StorageCheck) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[36]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use StorageCheck.ProtoReflect.Descriptor instead.
func (*StorageCheck) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{36}
}

func (x *StorageCheck) GetCheck() string {
	if x != nil {
		return x.Check
	}
	return ""
}

func (x *StorageCheck) GetPart() string {
	if x != nil {
		return x.Part
	}
	return ""
}

func (x *StorageCheck) GetLimit() string {
	if x != nil {
		return x.Limit
	}
	return ""
}

func (x *StorageCheck) GetUsed() string {
	if x != nil {
		return x.Used
	}
	return ""
}

func (x *StorageCheck) GetLeft() string {
	if x != nil {
		return x.Left
	}
	return ""
}

func (x *StorageCheck) GetIsOver() bool {
	if x != nil {
		return x.IsOver
	}
	return false
}

func (x *StorageCheck) GetToChange() string {
	if x != nil {
		return x.ToChange
	}
	return ""
}

// Whether the kubelet evicts a Pod, now or before the node pressure ends. podlaw assumes that usage stays constant.
type Eviction struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Whether the Pod is evicted. The introduction says what each answer covers.
	Evicted Decision `protobuf:"varint,1,opt,name=evicted,proto3,enum=podlaw.v1.Decision" json:"evicted,omitempty"`
	// The check that evicts it: "emptyDir", "pod" or "container" for local storage, or "nodePressure".
	Check string `protobuf:"bytes,2,opt,name=check,proto3" json:"check,omitempty"`
	// The signal, for node pressure.
	Signal string `protobuf:"bytes,3,opt,name=signal,proto3" json:"signal,omitempty"`
	// The kubelet's message if it evicts the Pod in its first cycle; otherwise the reason in plain English. With an
	// assumed usage, the text also says whether the Pod might survive by growing slowly, and which disk it is assumed to
	// write to.
	Message string `protobuf:"bytes,4,opt,name=message,proto3" json:"message,omitempty"`
	// Whether the kubelet never evicts this Pod, because it is static or critical.
	IsProtected bool `protobuf:"varint,5,opt,name=is_protected,json=isProtected,proto3" json:"is_protected,omitempty"`
	// Whether the answer is for NodeState.assumed_usage, not for measurements alone.
	IsAssumed bool `protobuf:"varint,6,opt,name=is_assumed,json=isAssumed,proto3" json:"is_assumed,omitempty"`
	// Advanced. Whether a single cycle of the eviction manager evicts the Pod. Unlike `evicted`, this skips any check for
	// which statistics are missing, as the kubelet does.
	FirstCycle Decision `protobuf:"varint,7,opt,name=first_cycle,json=firstCycle,proto3,enum=podlaw.v1.Decision" json:"first_cycle,omitempty"`
	// Whether podlaw assumed the eviction thresholds, because NodeState.kubelet_config sets none. It uses the kubelet's
	// defaults, unless the Node and the summary imply a higher threshold for memory.
	HasAssumedThresholds bool `protobuf:"varint,8,opt,name=has_assumed_thresholds,json=hasAssumedThresholds,proto3" json:"has_assumed_thresholds,omitempty"`
	// The other Pods that are evicted because of this Pod's assumed usage, in the order of eviction.
	Victims []*Victim `protobuf:"bytes,9,rep,name=victims,proto3" json:"victims,omitempty"`
	// How much the kubelet must free by deleting unused containers and images to avoid the evictions. Set only if that is
	// why this Pod or a victim is UNKNOWN. The key "ephemeral-storage" has bytes, and "inodes" has a count. Both are in
	// addition to what NodeState.summary_after_reclaim shows as freed.
	ToReclaim     map[string]int64 `protobuf:"bytes,10,rep,name=to_reclaim,json=toReclaim,proto3" json:"to_reclaim,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"varint,2,opt,name=value"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Eviction) Reset() {
	*x = Eviction{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[37]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Eviction) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Eviction) ProtoMessage() {}

func (x *Eviction) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[37]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Eviction.ProtoReflect.Descriptor instead.
func (*Eviction) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{37}
}

func (x *Eviction) GetEvicted() Decision {
	if x != nil {
		return x.Evicted
	}
	return Decision_DECISION_UNSPECIFIED
}

func (x *Eviction) GetCheck() string {
	if x != nil {
		return x.Check
	}
	return ""
}

func (x *Eviction) GetSignal() string {
	if x != nil {
		return x.Signal
	}
	return ""
}

func (x *Eviction) GetMessage() string {
	if x != nil {
		return x.Message
	}
	return ""
}

func (x *Eviction) GetIsProtected() bool {
	if x != nil {
		return x.IsProtected
	}
	return false
}

func (x *Eviction) GetIsAssumed() bool {
	if x != nil {
		return x.IsAssumed
	}
	return false
}

func (x *Eviction) GetFirstCycle() Decision {
	if x != nil {
		return x.FirstCycle
	}
	return Decision_DECISION_UNSPECIFIED
}

func (x *Eviction) GetHasAssumedThresholds() bool {
	if x != nil {
		return x.HasAssumedThresholds
	}
	return false
}

func (x *Eviction) GetVictims() []*Victim {
	if x != nil {
		return x.Victims
	}
	return nil
}

func (x *Eviction) GetToReclaim() map[string]int64 {
	if x != nil {
		return x.ToReclaim
	}
	return nil
}

// A Pod that is evicted because of another one.
type Victim struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Its name with the namespace, as "namespace/name".
	Pod string `protobuf:"bytes,1,opt,name=pod,proto3" json:"pod,omitempty"`
	// YES or UNKNOWN. It is UNKNOWN if something else may end the pressure first, or if the eviction depends on how fast
	// your Pod grows.
	Evicted       Decision `protobuf:"varint,2,opt,name=evicted,proto3,enum=podlaw.v1.Decision" json:"evicted,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Victim) Reset() {
	*x = Victim{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[38]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Victim) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Victim) ProtoMessage() {}

func (x *Victim) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[38]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Victim.ProtoReflect.Descriptor instead.
func (*Victim) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{38}
}

func (x *Victim) GetPod() string {
	if x != nil {
		return x.Pod
	}
	return ""
}

func (x *Victim) GetEvicted() Decision {
	if x != nil {
		return x.Evicted
	}
	return Decision_DECISION_UNSPECIFIED
}

// The place of a Pod in the order in which the kubelet evicts Pods when a resource runs short.
type EvictionRank struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The signal, such as "memory.available".
	Signal string `protobuf:"bytes,1,opt,name=signal,proto3" json:"signal,omitempty"`
	// The position in the order. The Pod with rank 1 is evicted first, unless it is static or critical.
	Rank int32 `protobuf:"varint,2,opt,name=rank,proto3" json:"rank,omitempty"`
	// The number of ranked Pods.
	PodCount int32 `protobuf:"varint,3,opt,name=pod_count,json=podCount,proto3" json:"pod_count,omitempty"`
	// Why it has this place, in plain English.
	Reason string `protobuf:"bytes,4,opt,name=reason,proto3" json:"reason,omitempty"`
	// The criterion that ranks this Pod before the next one: "unmeasured", "aboveRequest", "priority", "excess", "usage"
	// or "none". For the last Pod, it is the criterion that ranks it after the previous one.
	Criterion string `protobuf:"bytes,5,opt,name=criterion,proto3" json:"criterion,omitempty"`
	// The resource: "memory", "ephemeral-storage", "inodes" or "pids".
	Resource string `protobuf:"bytes,6,opt,name=resource,proto3" json:"resource,omitempty"`
	// The request that the ranking uses, in bytes; 0 for inodes and processes.
	Request int64 `protobuf:"varint,7,opt,name=request,proto3" json:"request,omitempty"`
	// The usage, in bytes, inodes or processes. Absent without statistics.
	Usage *int64 `protobuf:"varint,8,opt,name=usage,proto3,oneof" json:"usage,omitempty"`
	// The limit of the whole Pod, in bytes. Absent if it has none.
	Limit *int64 `protobuf:"varint,9,opt,name=limit,proto3,oneof" json:"limit,omitempty"`
	// The priority of the Pod.
	Priority int64 `protobuf:"varint,10,opt,name=priority,proto3" json:"priority,omitempty"`
	// Whether the order is for NodeState.assumed_usage, not for measurements alone.
	IsAssumed     bool `protobuf:"varint,11,opt,name=is_assumed,json=isAssumed,proto3" json:"is_assumed,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *EvictionRank) Reset() {
	*x = EvictionRank{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[39]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *EvictionRank) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*EvictionRank) ProtoMessage() {}

func (x *EvictionRank) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[39]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use EvictionRank.ProtoReflect.Descriptor instead.
func (*EvictionRank) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{39}
}

func (x *EvictionRank) GetSignal() string {
	if x != nil {
		return x.Signal
	}
	return ""
}

func (x *EvictionRank) GetRank() int32 {
	if x != nil {
		return x.Rank
	}
	return 0
}

func (x *EvictionRank) GetPodCount() int32 {
	if x != nil {
		return x.PodCount
	}
	return 0
}

func (x *EvictionRank) GetReason() string {
	if x != nil {
		return x.Reason
	}
	return ""
}

func (x *EvictionRank) GetCriterion() string {
	if x != nil {
		return x.Criterion
	}
	return ""
}

func (x *EvictionRank) GetResource() string {
	if x != nil {
		return x.Resource
	}
	return ""
}

func (x *EvictionRank) GetRequest() int64 {
	if x != nil {
		return x.Request
	}
	return 0
}

func (x *EvictionRank) GetUsage() int64 {
	if x != nil && x.Usage != nil {
		return *x.Usage
	}
	return 0
}

func (x *EvictionRank) GetLimit() int64 {
	if x != nil && x.Limit != nil {
		return *x.Limit
	}
	return 0
}

func (x *EvictionRank) GetPriority() int64 {
	if x != nil {
		return x.Priority
	}
	return 0
}

func (x *EvictionRank) GetIsAssumed() bool {
	if x != nil {
		return x.IsAssumed
	}
	return false
}

// Advanced. The answers for all orders of the LimitRanges.
type Orders struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// How many orders were tried: all, or only the given one if there are more than 5 LimitRanges.
	Tried int32 `protobuf:"varint,1,opt,name=tried,proto3" json:"tried,omitempty"`
	// How many orders are possible; at most the largest 64-bit number.
	Possible int64 `protobuf:"varint,2,opt,name=possible,proto3" json:"possible,omitempty"`
	// Whether the answer depends on the order, among those tried.
	Depends bool `protobuf:"varint,3,opt,name=depends,proto3" json:"depends,omitempty"`
	// The distinct answers. The first one is for the order of the request.
	Outcomes      []*Outcome `protobuf:"bytes,4,rep,name=outcomes,proto3" json:"outcomes,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Orders) Reset() {
	*x = Orders{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[40]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Orders) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Orders) ProtoMessage() {}

func (x *Orders) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[40]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Orders.ProtoReflect.Descriptor instead.
func (*Orders) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{40}
}

func (x *Orders) GetTried() int32 {
	if x != nil {
		return x.Tried
	}
	return 0
}

func (x *Orders) GetPossible() int64 {
	if x != nil {
		return x.Possible
	}
	return 0
}

func (x *Orders) GetDepends() bool {
	if x != nil {
		return x.Depends
	}
	return false
}

func (x *Orders) GetOutcomes() []*Outcome {
	if x != nil {
		return x.Outcomes
	}
	return nil
}

// Advanced. A possible answer, with an order that leads to it. For the outcome of a request, see Admission.
type Outcome struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The names of the LimitRanges in that order.
	Order []string `protobuf:"bytes,1,rep,name=order,proto3" json:"order,omitempty"`
	// Whether no rule rejects the object, and no undecided rule could.
	Allowed bool `protobuf:"varint,2,opt,name=allowed,proto3" json:"allowed,omitempty"`
	// The stage that rejects the object; "" if none does.
	Stage string `protobuf:"bytes,3,opt,name=stage,proto3" json:"stage,omitempty"`
	// The rejections that Kubernetes reports.
	Findings []*Finding `protobuf:"bytes,4,rep,name=findings,proto3" json:"findings,omitempty"`
	// The number of omitted findings, if there are more than 1000.
	FindingsLeftOut int32 `protobuf:"varint,5,opt,name=findings_left_out,json=findingsLeftOut,proto3" json:"findings_left_out,omitempty"`
	// All resource values of the object after defaulting, with their origins.
	Values []*Value `protobuf:"bytes,6,rep,name=values,proto3" json:"values,omitempty"`
	// The conclusions about the object. Absent if there are none.
	Conclusions *Conclusions `protobuf:"bytes,7,opt,name=conclusions,proto3" json:"conclusions,omitempty"`
	// Whether this answer needs the API server to check the bounds in another order than the one in which it set the
	// defaults.
	OtherFirst bool `protobuf:"varint,8,opt,name=other_first,json=otherFirst,proto3" json:"other_first,omitempty"`
	// The number of orders that can lead to this answer.
	Orders        int32 `protobuf:"varint,9,opt,name=orders,proto3" json:"orders,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Outcome) Reset() {
	*x = Outcome{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[41]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Outcome) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Outcome) ProtoMessage() {}

func (x *Outcome) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[41]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Outcome.ProtoReflect.Descriptor instead.
func (*Outcome) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{41}
}

func (x *Outcome) GetOrder() []string {
	if x != nil {
		return x.Order
	}
	return nil
}

func (x *Outcome) GetAllowed() bool {
	if x != nil {
		return x.Allowed
	}
	return false
}

func (x *Outcome) GetStage() string {
	if x != nil {
		return x.Stage
	}
	return ""
}

func (x *Outcome) GetFindings() []*Finding {
	if x != nil {
		return x.Findings
	}
	return nil
}

func (x *Outcome) GetFindingsLeftOut() int32 {
	if x != nil {
		return x.FindingsLeftOut
	}
	return 0
}

func (x *Outcome) GetValues() []*Value {
	if x != nil {
		return x.Values
	}
	return nil
}

func (x *Outcome) GetConclusions() *Conclusions {
	if x != nil {
		return x.Conclusions
	}
	return nil
}

func (x *Outcome) GetOtherFirst() bool {
	if x != nil {
		return x.OtherFirst
	}
	return false
}

func (x *Outcome) GetOrders() int32 {
	if x != nil {
		return x.Orders
	}
	return 0
}

// The complete answer about one object.
type Verdict struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Deprecated: read EvaluateResponse.outcome. False if a rule rejects the object, or if a rule that could reject or
	// change it cannot read a value. It is true if the object is not checked for another reason, such as a missing
	// Namespace.
	//
	// Deprecated: Marked as deprecated in podlaw/v1/policy.proto.
	Allowed bool `protobuf:"varint,1,opt,name=allowed,proto3" json:"allowed,omitempty"`
	// The stage that rejects the object, such as "validation" or "limitRanger"; "" if none does.
	Stage string `protobuf:"bytes,2,opt,name=stage,proto3" json:"stage,omitempty"`
	// The HTTP status of the rejection, such as 403 or 422; 0 if there is none.
	Code int32 `protobuf:"varint,3,opt,name=code,proto3" json:"code,omitempty"`
	// What is wrong. The rejections that Kubernetes reports come first, in Kubernetes' order. They are followed by the
	// rejections that it would report once those are fixed, and then by warnings.
	Findings []*Finding `protobuf:"bytes,4,rep,name=findings,proto3" json:"findings,omitempty"`
	// The number of omitted findings, if there are more than 1000.
	FindingsLeftOut int32 `protobuf:"varint,5,opt,name=findings_left_out,json=findingsLeftOut,proto3" json:"findings_left_out,omitempty"`
	// All resource values of the object after defaulting, with their origins, in the order of the object. Empty for
	// LimitRanges alone.
	Values []*Value `protobuf:"bytes,6,rep,name=values,proto3" json:"values,omitempty"`
	// The conclusions about the object. Absent if there are none, for example if it cannot be decoded.
	Conclusions *Conclusions `protobuf:"bytes,7,opt,name=conclusions,proto3" json:"conclusions,omitempty"`
	// The Kubernetes minor version of the answer.
	Kubernetes string `protobuf:"bytes,8,opt,name=kubernetes,proto3" json:"kubernetes,omitempty"`
	// The version of the policy.
	PolicyVersion string `protobuf:"bytes,9,opt,name=policy_version,json=policyVersion,proto3" json:"policy_version,omitempty"`
	// The digest of all files of the policy.
	PolicyDigest string `protobuf:"bytes,10,opt,name=policy_digest,json=policyDigest,proto3" json:"policy_digest,omitempty"`
	// The Pod after admission, or as it was when it was rejected. If you sent text or a manifest, this is JSON. If you
	// sent a typed message, its unknown fields are preserved.
	Pod *KubernetesObject `protobuf:"bytes,13,opt,name=pod,proto3" json:"pod,omitempty"`
	// Every branch of a rule that took effect, in the order of the policy. Only with TRACE_LEVEL_FIRINGS.
	Trace []*Firing `protobuf:"bytes,16,rep,name=trace,proto3" json:"trace,omitempty"`
	// The PVC after admission, if the request contains one.
	PersistentVolumeClaim *KubernetesObject `protobuf:"bytes,14,opt,name=persistent_volume_claim,json=persistentVolumeClaim,proto3" json:"persistent_volume_claim,omitempty"`
	// The LimitRanges with their defaults, as the API server would store them. Set only if the request contains nothing
	// else.
	LimitRanges []*KubernetesObject `protobuf:"bytes,15,rep,name=limit_ranges,json=limitRanges,proto3" json:"limit_ranges,omitempty"`
	// Every check that passed, with the quantities that it compared. Only if the request asks for a trace.
	Checks []*Check `protobuf:"bytes,17,rep,name=checks,proto3" json:"checks,omitempty"`
	// The changes that admission makes to the Pod or PVC, as a JSON Patch (RFC 6902) that a mutating webhook can return.
	// The patch applies to the object's JSON, whichever form you sent. It is "[]" if nothing changes, and "" if the
	// request has no Pod or PVC. It does not rewrite the notation of a quantity, or touch the unknown fields of a typed
	// message.
	JsonPatch string `protobuf:"bytes,12,opt,name=json_patch,json=jsonPatch,proto3" json:"json_patch,omitempty"`
	// A SHA-256 hash in hexadecimal, with which you can compare two answers. It does not depend on `facets`, `trace` or
	// `advice`, except that it is empty with the facet "decision".
	// The hashed text is a JSON object in UTF-8, with sorted keys and no whitespace. Its keys are allowed, stage, code,
	// findings, values (by path), conclusions (by name, with numbers and booleans as strings), kubernetes and
	// policyDigest. Each finding is the list [name, "refused" or "warning", field, message]. The findings order/random,
	// kubernetes/*, inputs/typed-message and inputs/unknown-overhead are left out, as are misspellings in LimitRanges
	// and quotas.
	Digest string `protobuf:"bytes,11,opt,name=digest,proto3" json:"digest,omitempty"`
	// The names of the LimitRanges in the order of the request, which the verdict uses.
	Order []string `protobuf:"bytes,18,rep,name=order,proto3" json:"order,omitempty"`
	// What happens to the Pod on the node. Set if the request has a node or the facet "onNode", unless it asks a
	// question.
	// With the facet "onNode", this message is shortened: its findings appear only in Verdict.findings, `storage` does
	// not show how its totals add up, and `fit.resources` is empty if the Pod fits.
	// `digest` covers neither this message nor its findings.
	OnNode *PodOnNode `protobuf:"bytes,19,opt,name=on_node,json=onNode,proto3" json:"on_node,omitempty"`
	// Whether you have rules of your own about whole namespaces. A verdict on a single object does not apply those rules,
	// so call EvaluateManifests to check them.
	HasNamespaceRules bool `protobuf:"varint,30,opt,name=has_namespace_rules,json=hasNamespaceRules,proto3" json:"has_namespace_rules,omitempty"`
	// The requests and limits that your own rules have removed, each with its last value. Part of the facet "values".
	Removed       []*Value `protobuf:"bytes,31,rep,name=removed,proto3" json:"removed,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Verdict) Reset() {
	*x = Verdict{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[42]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Verdict) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Verdict) ProtoMessage() {}

func (x *Verdict) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[42]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Verdict.ProtoReflect.Descriptor instead.
func (*Verdict) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{42}
}

// Deprecated: Marked as deprecated in podlaw/v1/policy.proto.
func (x *Verdict) GetAllowed() bool {
	if x != nil {
		return x.Allowed
	}
	return false
}

func (x *Verdict) GetStage() string {
	if x != nil {
		return x.Stage
	}
	return ""
}

func (x *Verdict) GetCode() int32 {
	if x != nil {
		return x.Code
	}
	return 0
}

func (x *Verdict) GetFindings() []*Finding {
	if x != nil {
		return x.Findings
	}
	return nil
}

func (x *Verdict) GetFindingsLeftOut() int32 {
	if x != nil {
		return x.FindingsLeftOut
	}
	return 0
}

func (x *Verdict) GetValues() []*Value {
	if x != nil {
		return x.Values
	}
	return nil
}

func (x *Verdict) GetConclusions() *Conclusions {
	if x != nil {
		return x.Conclusions
	}
	return nil
}

func (x *Verdict) GetKubernetes() string {
	if x != nil {
		return x.Kubernetes
	}
	return ""
}

func (x *Verdict) GetPolicyVersion() string {
	if x != nil {
		return x.PolicyVersion
	}
	return ""
}

func (x *Verdict) GetPolicyDigest() string {
	if x != nil {
		return x.PolicyDigest
	}
	return ""
}

func (x *Verdict) GetPod() *KubernetesObject {
	if x != nil {
		return x.Pod
	}
	return nil
}

func (x *Verdict) GetTrace() []*Firing {
	if x != nil {
		return x.Trace
	}
	return nil
}

func (x *Verdict) GetPersistentVolumeClaim() *KubernetesObject {
	if x != nil {
		return x.PersistentVolumeClaim
	}
	return nil
}

func (x *Verdict) GetLimitRanges() []*KubernetesObject {
	if x != nil {
		return x.LimitRanges
	}
	return nil
}

func (x *Verdict) GetChecks() []*Check {
	if x != nil {
		return x.Checks
	}
	return nil
}

func (x *Verdict) GetJsonPatch() string {
	if x != nil {
		return x.JsonPatch
	}
	return ""
}

func (x *Verdict) GetDigest() string {
	if x != nil {
		return x.Digest
	}
	return ""
}

func (x *Verdict) GetOrder() []string {
	if x != nil {
		return x.Order
	}
	return nil
}

func (x *Verdict) GetOnNode() *PodOnNode {
	if x != nil {
		return x.OnNode
	}
	return nil
}

func (x *Verdict) GetHasNamespaceRules() bool {
	if x != nil {
		return x.HasNamespaceRules
	}
	return false
}

func (x *Verdict) GetRemoved() []*Value {
	if x != nil {
		return x.Removed
	}
	return nil
}

// A rule and its location.
//
// The fields `version`, `case`, `file`, `line`, `since` and `until` follow the text of the rule, so they can change in
// a release that gives the same answers. To recognize a finding in a program, use Finding.name.
type RuleReference struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The name of the rule set.
	Ruleset string `protobuf:"bytes,1,opt,name=ruleset,proto3" json:"ruleset,omitempty"`
	// The version of the rule set.
	Version string `protobuf:"bytes,2,opt,name=version,proto3" json:"version,omitempty"`
	// The name of the rule.
	Rule string `protobuf:"bytes,3,opt,name=rule,proto3" json:"rule,omitempty"`
	// The number of the branch in the rule's `cases`, counted from 1.
	Case int32 `protobuf:"varint,4,opt,name=case,proto3" json:"case,omitempty"`
	// The rule file, starting with the name of the rules folder, such as rules/limit-range/limit-range.yaml.
	File string `protobuf:"bytes,5,opt,name=file,proto3" json:"file,omitempty"`
	// The line in the file, counted from 1.
	Line int32 `protobuf:"varint,6,opt,name=line,proto3" json:"line,omitempty"`
	// The first Kubernetes minor version to which the rule or branch applies; "" if not limited.
	Since string `protobuf:"bytes,7,opt,name=since,proto3" json:"since,omitempty"`
	// The first Kubernetes minor version to which it no longer applies; "" if not limited.
	Until string `protobuf:"bytes,8,opt,name=until,proto3" json:"until,omitempty"`
	// Whether this is a house rule: one of your own, rather than a built-in rule. Kubernetes itself does not apply it or
	// print its message.
	House         bool `protobuf:"varint,9,opt,name=house,proto3" json:"house,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *RuleReference) Reset() {
	*x = RuleReference{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[43]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *RuleReference) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*RuleReference) ProtoMessage() {}

func (x *RuleReference) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[43]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use RuleReference.ProtoReflect.Descriptor instead.
func (*RuleReference) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{43}
}

func (x *RuleReference) GetRuleset() string {
	if x != nil {
		return x.Ruleset
	}
	return ""
}

func (x *RuleReference) GetVersion() string {
	if x != nil {
		return x.Version
	}
	return ""
}

func (x *RuleReference) GetRule() string {
	if x != nil {
		return x.Rule
	}
	return ""
}

func (x *RuleReference) GetCase() int32 {
	if x != nil {
		return x.Case
	}
	return 0
}

func (x *RuleReference) GetFile() string {
	if x != nil {
		return x.File
	}
	return ""
}

func (x *RuleReference) GetLine() int32 {
	if x != nil {
		return x.Line
	}
	return 0
}

func (x *RuleReference) GetSince() string {
	if x != nil {
		return x.Since
	}
	return ""
}

func (x *RuleReference) GetUntil() string {
	if x != nil {
		return x.Until
	}
	return ""
}

func (x *RuleReference) GetHouse() bool {
	if x != nil {
		return x.House
	}
	return false
}

// A comparison in the condition of a rule.
//
// The fields `left` and `right` follow the text of the rule, so they can change in a release that gives the same
// answers. To read the quantities of a finding in a program, use Finding.explanation.
type Comparison struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The left side, as written in the rule.
	Left string `protobuf:"bytes,1,opt,name=left,proto3" json:"left,omitempty"`
	// The operator, such as ">".
	Operator string `protobuf:"bytes,2,opt,name=operator,proto3" json:"operator,omitempty"`
	// The right side, as written in the rule.
	Right string `protobuf:"bytes,3,opt,name=right,proto3" json:"right,omitempty"`
	// The value of the left side.
	LeftValue string `protobuf:"bytes,4,opt,name=left_value,json=leftValue,proto3" json:"left_value,omitempty"`
	// The value of the right side.
	RightValue    string `protobuf:"bytes,5,opt,name=right_value,json=rightValue,proto3" json:"right_value,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Comparison) Reset() {
	*x = Comparison{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[44]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Comparison) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Comparison) ProtoMessage() {}

func (x *Comparison) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[44]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Comparison.ProtoReflect.Descriptor instead.
func (*Comparison) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{44}
}

func (x *Comparison) GetLeft() string {
	if x != nil {
		return x.Left
	}
	return ""
}

func (x *Comparison) GetOperator() string {
	if x != nil {
		return x.Operator
	}
	return ""
}

func (x *Comparison) GetRight() string {
	if x != nil {
		return x.Right
	}
	return ""
}

func (x *Comparison) GetLeftValue() string {
	if x != nil {
		return x.LeftValue
	}
	return ""
}

func (x *Comparison) GetRightValue() string {
	if x != nil {
		return x.RightValue
	}
	return ""
}

// The details of a finding. Fields that do not apply are "".
type Explanation struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The name of the LimitRange.
	LimitRange string `protobuf:"bytes,1,opt,name=limit_range,json=limitRange,proto3" json:"limit_range,omitempty"`
	// The item of the LimitRange: its position or its type.
	Item string `protobuf:"bytes,2,opt,name=item,proto3" json:"item,omitempty"`
	// The container or Pod.
	Subject string `protobuf:"bytes,3,opt,name=subject,proto3" json:"subject,omitempty"`
	// The resource, such as "cpu".
	Resource string `protobuf:"bytes,4,opt,name=resource,proto3" json:"resource,omitempty"`
	// The actual value.
	Observed string `protobuf:"bytes,5,opt,name=observed,proto3" json:"observed,omitempty"`
	// The limit that it was compared with.
	Bound string `protobuf:"bytes,6,opt,name=bound,proto3" json:"bound,omitempty"`
	// Further details by name, such as the "risk" of a fix, or details that your own rules declare.
	More map[string]string `protobuf:"bytes,7,rep,name=more,proto3" json:"more,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// The field to change so that the check passes, such as spec.containers[0].resources.limits[cpu]. If the limit
	// applies to the whole Pod, a text that names the total, such as "the sum of limits[cpu]".
	At string `protobuf:"bytes,8,opt,name=at,proto3" json:"at,omitempty"`
	// The smallest value of that field that passes; "" if there is none.
	AtLeast string `protobuf:"bytes,9,opt,name=at_least,json=atLeast,proto3" json:"at_least,omitempty"`
	// The largest value of that field that passes; "" if there is none.
	AtMost string `protobuf:"bytes,10,opt,name=at_most,json=atMost,proto3" json:"at_most,omitempty"`
	// The total that all containers share; "" if the finding is about something else.
	Budget        string `protobuf:"bytes,11,opt,name=budget,proto3" json:"budget,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Explanation) Reset() {
	*x = Explanation{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[45]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Explanation) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Explanation) ProtoMessage() {}

func (x *Explanation) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[45]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Explanation.ProtoReflect.Descriptor instead.
func (*Explanation) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{45}
}

func (x *Explanation) GetLimitRange() string {
	if x != nil {
		return x.LimitRange
	}
	return ""
}

func (x *Explanation) GetItem() string {
	if x != nil {
		return x.Item
	}
	return ""
}

func (x *Explanation) GetSubject() string {
	if x != nil {
		return x.Subject
	}
	return ""
}

func (x *Explanation) GetResource() string {
	if x != nil {
		return x.Resource
	}
	return ""
}

func (x *Explanation) GetObserved() string {
	if x != nil {
		return x.Observed
	}
	return ""
}

func (x *Explanation) GetBound() string {
	if x != nil {
		return x.Bound
	}
	return ""
}

func (x *Explanation) GetMore() map[string]string {
	if x != nil {
		return x.More
	}
	return nil
}

func (x *Explanation) GetAt() string {
	if x != nil {
		return x.At
	}
	return ""
}

func (x *Explanation) GetAtLeast() string {
	if x != nil {
		return x.AtLeast
	}
	return ""
}

func (x *Explanation) GetAtMost() string {
	if x != nil {
		return x.AtMost
	}
	return ""
}

func (x *Explanation) GetBudget() string {
	if x != nil {
		return x.Budget
	}
	return ""
}

// Something that is wrong with an object.
type Finding struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The stable name, such as "limit-range/maximum".
	Name string `protobuf:"bytes,1,opt,name=name,proto3" json:"name,omitempty"`
	// How serious it is.
	Severity Severity `protobuf:"varint,2,opt,name=severity,proto3,enum=podlaw.v1.Severity" json:"severity,omitempty"`
	// What is wrong, in plain English.
	Summary string `protobuf:"bytes,3,opt,name=summary,proto3" json:"summary,omitempty"`
	// The message that Kubernetes prints. For a field error, this is the part after the field and its value. For a
	// warning, it is the text from podlaw's rule.
	Message string `protobuf:"bytes,4,opt,name=message,proto3" json:"message,omitempty"`
	// The path of the field in Kubernetes' message; "" if it names none.
	Field string `protobuf:"bytes,5,opt,name=field,proto3" json:"field,omitempty"`
	// The type of a field error, such as "FieldValueInvalid".
	Type string `protobuf:"bytes,6,opt,name=type,proto3" json:"type,omitempty"`
	// The stage of the policy.
	Stage string `protobuf:"bytes,7,opt,name=stage,proto3" json:"stage,omitempty"`
	// The rule.
	Rule *RuleReference `protobuf:"bytes,8,opt,name=rule,proto3" json:"rule,omitempty"`
	// The details.
	Explanation *Explanation `protobuf:"bytes,9,opt,name=explanation,proto3" json:"explanation,omitempty"`
	// The comparisons that caused it, with their values.
	Comparisons []*Comparison `protobuf:"bytes,10,rep,name=comparisons,proto3" json:"comparisons,omitempty"`
	// Whether Kubernetes' error would mention this finding. Kubernetes stops at the first stage that rejects the object,
	// so it does not report the findings of later stages.
	Reported bool `protobuf:"varint,11,opt,name=reported,proto3" json:"reported,omitempty"`
	// The input that it is about, such as "pod" or "limitRanges[0]"; "" if none.
	Root string `protobuf:"bytes,12,opt,name=root,proto3" json:"root,omitempty"`
	// The object that it is about. For a Pod, this is its workload, such as its Deployment.
	Object *ObjectReference `protobuf:"bytes,13,opt,name=object,proto3" json:"object,omitempty"`
	// This finding's part of the suggested fix, if you set `advice`. Apply the changes of all findings together. They are
	// the least harmful fix that podlaw found, and work in every order of the LimitRanges, but they may need more quota.
	// If any finding has a "risk" in explanation.more, the fix can harm the workload, so ask a person before you apply
	// it.
	Changes []*Change `protobuf:"bytes,14,rep,name=changes,proto3" json:"changes,omitempty"`
	// If the request asks for a fix and podlaw finds none: the requirements that it could not meet.
	NoFix string `protobuf:"bytes,15,opt,name=no_fix,json=noFix,proto3" json:"no_fix,omitempty"`
	// The location of the field in its file. Set only by EvaluateManifests.
	Place *Place `protobuf:"bytes,16,opt,name=place,proto3" json:"place,omitempty"`
	// What you can do instead of a risky fix, such as raising the maximum of a LimitRange. Apply all steps together. The
	// note "alternative" in explanation.more has the same advice as text.
	AlternativeSteps []*AlternativeStep `protobuf:"bytes,17,rep,name=alternative_steps,json=alternativeSteps,proto3" json:"alternative_steps,omitempty"`
	unknownFields    protoimpl.UnknownFields
	sizeCache        protoimpl.SizeCache
}

func (x *Finding) Reset() {
	*x = Finding{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[46]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Finding) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Finding) ProtoMessage() {}

func (x *Finding) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[46]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Finding.ProtoReflect.Descriptor instead.
func (*Finding) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{46}
}

func (x *Finding) GetName() string {
	if x != nil {
		return x.Name
	}
	return ""
}

func (x *Finding) GetSeverity() Severity {
	if x != nil {
		return x.Severity
	}
	return Severity_SEVERITY_UNSPECIFIED
}

func (x *Finding) GetSummary() string {
	if x != nil {
		return x.Summary
	}
	return ""
}

func (x *Finding) GetMessage() string {
	if x != nil {
		return x.Message
	}
	return ""
}

func (x *Finding) GetField() string {
	if x != nil {
		return x.Field
	}
	return ""
}

func (x *Finding) GetType() string {
	if x != nil {
		return x.Type
	}
	return ""
}

func (x *Finding) GetStage() string {
	if x != nil {
		return x.Stage
	}
	return ""
}

func (x *Finding) GetRule() *RuleReference {
	if x != nil {
		return x.Rule
	}
	return nil
}

func (x *Finding) GetExplanation() *Explanation {
	if x != nil {
		return x.Explanation
	}
	return nil
}

func (x *Finding) GetComparisons() []*Comparison {
	if x != nil {
		return x.Comparisons
	}
	return nil
}

func (x *Finding) GetReported() bool {
	if x != nil {
		return x.Reported
	}
	return false
}

func (x *Finding) GetRoot() string {
	if x != nil {
		return x.Root
	}
	return ""
}

func (x *Finding) GetObject() *ObjectReference {
	if x != nil {
		return x.Object
	}
	return nil
}

func (x *Finding) GetChanges() []*Change {
	if x != nil {
		return x.Changes
	}
	return nil
}

func (x *Finding) GetNoFix() string {
	if x != nil {
		return x.NoFix
	}
	return ""
}

func (x *Finding) GetPlace() *Place {
	if x != nil {
		return x.Place
	}
	return nil
}

func (x *Finding) GetAlternativeSteps() []*AlternativeStep {
	if x != nil {
		return x.AlternativeSteps
	}
	return nil
}

// One change to a LimitRange, or to the object itself, that helps to avoid lowering a request or limit.
type AlternativeStep struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// What to do, in plain English.
	Text string `protobuf:"bytes,1,opt,name=text,proto3" json:"text,omitempty"`
	// The input to change, such as "limitRanges[0]"; "" for the object itself.
	Root string `protobuf:"bytes,2,opt,name=root,proto3" json:"root,omitempty"`
	// The field, such as spec.limits[0].max[cpu]; "" if the step is not about one field.
	Path string `protobuf:"bytes,3,opt,name=path,proto3" json:"path,omitempty"`
	// The new value; "" to remove it.
	After string `protobuf:"bytes,4,opt,name=after,proto3" json:"after,omitempty"`
	// The location of the field in its file. Set only by EvaluateManifests.
	Place         *Place `protobuf:"bytes,5,opt,name=place,proto3" json:"place,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *AlternativeStep) Reset() {
	*x = AlternativeStep{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[47]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *AlternativeStep) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*AlternativeStep) ProtoMessage() {}

func (x *AlternativeStep) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[47]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use AlternativeStep.ProtoReflect.Descriptor instead.
func (*AlternativeStep) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{47}
}

func (x *AlternativeStep) GetText() string {
	if x != nil {
		return x.Text
	}
	return ""
}

func (x *AlternativeStep) GetRoot() string {
	if x != nil {
		return x.Root
	}
	return ""
}

func (x *AlternativeStep) GetPath() string {
	if x != nil {
		return x.Path
	}
	return ""
}

func (x *AlternativeStep) GetAfter() string {
	if x != nil {
		return x.After
	}
	return ""
}

func (x *AlternativeStep) GetPlace() *Place {
	if x != nil {
		return x.Place
	}
	return nil
}

// The name of an object.
type ObjectReference struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The kind, such as "Deployment".
	Kind string `protobuf:"bytes,1,opt,name=kind,proto3" json:"kind,omitempty"`
	// The namespace; "" if unknown.
	Namespace string `protobuf:"bytes,2,opt,name=namespace,proto3" json:"namespace,omitempty"`
	// The name.
	Name          string `protobuf:"bytes,3,opt,name=name,proto3" json:"name,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *ObjectReference) Reset() {
	*x = ObjectReference{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[48]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *ObjectReference) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*ObjectReference) ProtoMessage() {}

func (x *ObjectReference) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[48]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use ObjectReference.ProtoReflect.Descriptor instead.
func (*ObjectReference) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{48}
}

func (x *ObjectReference) GetKind() string {
	if x != nil {
		return x.Kind
	}
	return ""
}

func (x *ObjectReference) GetNamespace() string {
	if x != nil {
		return x.Namespace
	}
	return ""
}

func (x *ObjectReference) GetName() string {
	if x != nil {
		return x.Name
	}
	return ""
}

// A change of a request or limit.
type Change struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The path, such as spec.containers[0].resources.limits[cpu].
	Path string `protobuf:"bytes,1,opt,name=path,proto3" json:"path,omitempty"`
	// The present value; "" if there is none.
	Before string `protobuf:"bytes,2,opt,name=before,proto3" json:"before,omitempty"`
	// The new value; "" to remove it.
	After         string `protobuf:"bytes,3,opt,name=after,proto3" json:"after,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Change) Reset() {
	*x = Change{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[49]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Change) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Change) ProtoMessage() {}

func (x *Change) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[49]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Change.ProtoReflect.Descriptor instead.
func (*Change) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{49}
}

func (x *Change) GetPath() string {
	if x != nil {
		return x.Path
	}
	return ""
}

func (x *Change) GetBefore() string {
	if x != nil {
		return x.Before
	}
	return ""
}

func (x *Change) GetAfter() string {
	if x != nil {
		return x.After
	}
	return ""
}

// A location in a file.
type Place struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The file.
	File string `protobuf:"bytes,1,opt,name=file,proto3" json:"file,omitempty"`
	// The line, counted from 1.
	Line int32 `protobuf:"varint,2,opt,name=line,proto3" json:"line,omitempty"`
	// The column, counted from 1.
	Column        int32 `protobuf:"varint,3,opt,name=column,proto3" json:"column,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Place) Reset() {
	*x = Place{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[50]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Place) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Place) ProtoMessage() {}

func (x *Place) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[50]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Place.ProtoReflect.Descriptor instead.
func (*Place) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{50}
}

func (x *Place) GetFile() string {
	if x != nil {
		return x.File
	}
	return ""
}

func (x *Place) GetLine() int32 {
	if x != nil {
		return x.Line
	}
	return 0
}

func (x *Place) GetColumn() int32 {
	if x != nil {
		return x.Column
	}
	return 0
}

// The origin of a value.
type Origin struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// How the value was set.
	Kind OriginKind `protobuf:"varint,1,opt,name=kind,proto3,enum=podlaw.v1.OriginKind" json:"kind,omitempty"`
	// The path from which the value was taken, such as limitRanges[0].spec.limits[0].default[cpu]. If the value comes
	// from EvaluateRequest.old_object, the path starts with oldPod or oldPersistentVolumeClaim.
	Source string `protobuf:"bytes,2,opt,name=source,proto3" json:"source,omitempty"`
	// The name of the object that contains the source.
	SourceName string `protobuf:"bytes,3,opt,name=source_name,json=sourceName,proto3" json:"source_name,omitempty"`
	// The rule that set the value. Absent for a declared value.
	Rule *RuleReference `protobuf:"bytes,4,opt,name=rule,proto3" json:"rule,omitempty"`
	// The origin of the source, if a rule set it too.
	Earlier *Origin `protobuf:"bytes,5,opt,name=earlier,proto3" json:"earlier,omitempty"`
	// The location of the value in a file, or that of its source. Set only by EvaluateManifests.
	Place         *Place `protobuf:"bytes,6,opt,name=place,proto3" json:"place,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Origin) Reset() {
	*x = Origin{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[51]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Origin) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Origin) ProtoMessage() {}

func (x *Origin) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[51]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Origin.ProtoReflect.Descriptor instead.
func (*Origin) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{51}
}

func (x *Origin) GetKind() OriginKind {
	if x != nil {
		return x.Kind
	}
	return OriginKind_ORIGIN_KIND_UNSPECIFIED
}

func (x *Origin) GetSource() string {
	if x != nil {
		return x.Source
	}
	return ""
}

func (x *Origin) GetSourceName() string {
	if x != nil {
		return x.SourceName
	}
	return ""
}

func (x *Origin) GetRule() *RuleReference {
	if x != nil {
		return x.Rule
	}
	return nil
}

func (x *Origin) GetEarlier() *Origin {
	if x != nil {
		return x.Earlier
	}
	return nil
}

func (x *Origin) GetPlace() *Place {
	if x != nil {
		return x.Place
	}
	return nil
}

// A quantity of the object after defaulting.
type Value struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The path of the value.
	Path string `protobuf:"bytes,1,opt,name=path,proto3" json:"path,omitempty"`
	// The container; "" for the Pod itself.
	Subject string `protobuf:"bytes,2,opt,name=subject,proto3" json:"subject,omitempty"`
	// The list: "requests" or "limits".
	List string `protobuf:"bytes,3,opt,name=list,proto3" json:"list,omitempty"`
	// The resource, such as "cpu".
	Resource string `protobuf:"bytes,4,opt,name=resource,proto3" json:"resource,omitempty"`
	// The quantity, as Kubernetes prints it.
	Value string `protobuf:"bytes,5,opt,name=value,proto3" json:"value,omitempty"`
	// The origin.
	Origin        *Origin `protobuf:"bytes,6,opt,name=origin,proto3" json:"origin,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Value) Reset() {
	*x = Value{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[52]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Value) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Value) ProtoMessage() {}

func (x *Value) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[52]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Value.ProtoReflect.Descriptor instead.
func (*Value) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{52}
}

func (x *Value) GetPath() string {
	if x != nil {
		return x.Path
	}
	return ""
}

func (x *Value) GetSubject() string {
	if x != nil {
		return x.Subject
	}
	return ""
}

func (x *Value) GetList() string {
	if x != nil {
		return x.List
	}
	return ""
}

func (x *Value) GetResource() string {
	if x != nil {
		return x.Resource
	}
	return ""
}

func (x *Value) GetValue() string {
	if x != nil {
		return x.Value
	}
	return ""
}

func (x *Value) GetOrigin() *Origin {
	if x != nil {
		return x.Origin
	}
	return nil
}

// What podlaw has calculated about an object. The maps have one quantity for each resource, in Kubernetes' notation.
type Conclusions struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The QoS class: "BestEffort", "Burstable" or "Guaranteed". If you ask only for the facet "onNode", read
	// PodOnNode.qos instead.
	QosClass string `protobuf:"bytes,1,opt,name=qos_class,json=qosClass,proto3" json:"qos_class,omitempty"`
	// The annotation kubernetes.io/limit-ranger; "" if LimitRanger set no value.
	Annotation string `protobuf:"bytes,2,opt,name=annotation,proto3" json:"annotation,omitempty"`
	// The requests of the whole Pod, with init containers and overhead. If the overhead is unknown, you get the warning
	// "inputs/unknown-overhead".
	// The facet "podRequests" adds up the spec, so during a resize it has the desired requests. The question "totals"
	// returns the requests that the kubelet has allocated. Until the resize ends, the scheduler may use either.
	PodRequests map[string]string `protobuf:"bytes,3,rep,name=pod_requests,json=podRequests,proto3" json:"pod_requests,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// The Pod's effective limits, as the scheduler computes them.
	PodLimits map[string]string `protobuf:"bytes,4,rep,name=pod_limits,json=podLimits,proto3" json:"pod_limits,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// The Pod's requests as LimitRanger computes them, without overhead.
	LimitRangerPodRequests map[string]string `protobuf:"bytes,5,rep,name=limit_ranger_pod_requests,json=limitRangerPodRequests,proto3" json:"limit_ranger_pod_requests,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// The Pod's limits as LimitRanger computes them, without overhead.
	LimitRangerPodLimits map[string]string `protobuf:"bytes,6,rep,name=limit_ranger_pod_limits,json=limitRangerPodLimits,proto3" json:"limit_ranger_pod_limits,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// Other conclusions, by name.
	More          map[string]*OtherConclusion `protobuf:"bytes,99,rep,name=more,proto3" json:"more,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Conclusions) Reset() {
	*x = Conclusions{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[53]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Conclusions) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Conclusions) ProtoMessage() {}

func (x *Conclusions) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[53]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Conclusions.ProtoReflect.Descriptor instead.
func (*Conclusions) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{53}
}

func (x *Conclusions) GetQosClass() string {
	if x != nil {
		return x.QosClass
	}
	return ""
}

func (x *Conclusions) GetAnnotation() string {
	if x != nil {
		return x.Annotation
	}
	return ""
}

func (x *Conclusions) GetPodRequests() map[string]string {
	if x != nil {
		return x.PodRequests
	}
	return nil
}

func (x *Conclusions) GetPodLimits() map[string]string {
	if x != nil {
		return x.PodLimits
	}
	return nil
}

func (x *Conclusions) GetLimitRangerPodRequests() map[string]string {
	if x != nil {
		return x.LimitRangerPodRequests
	}
	return nil
}

func (x *Conclusions) GetLimitRangerPodLimits() map[string]string {
	if x != nil {
		return x.LimitRangerPodLimits
	}
	return nil
}

func (x *Conclusions) GetMore() map[string]*OtherConclusion {
	if x != nil {
		return x.More
	}
	return nil
}

// Advanced. A conclusion without a field of its own.
type OtherConclusion struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The value, if it is a single text.
	Text string `protobuf:"bytes,1,opt,name=text,proto3" json:"text,omitempty"`
	// The entries, if it is a map. Numbers are decimal, booleans "true" or "false".
	Entries map[string]string `protobuf:"bytes,2,rep,name=entries,proto3" json:"entries,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// The items, if it is a list of texts or numbers.
	Items []string `protobuf:"bytes,3,rep,name=items,proto3" json:"items,omitempty"`
	// The value as JSON, always present. Quantities are strings.
	Json          string `protobuf:"bytes,4,opt,name=json,proto3" json:"json,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *OtherConclusion) Reset() {
	*x = OtherConclusion{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[54]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *OtherConclusion) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*OtherConclusion) ProtoMessage() {}

func (x *OtherConclusion) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[54]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use OtherConclusion.ProtoReflect.Descriptor instead.
func (*OtherConclusion) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{54}
}

func (x *OtherConclusion) GetText() string {
	if x != nil {
		return x.Text
	}
	return ""
}

func (x *OtherConclusion) GetEntries() map[string]string {
	if x != nil {
		return x.Entries
	}
	return nil
}

func (x *OtherConclusion) GetItems() []string {
	if x != nil {
		return x.Items
	}
	return nil
}

func (x *OtherConclusion) GetJson() string {
	if x != nil {
		return x.Json
	}
	return ""
}

// Advanced. A branch of a rule that took effect.
type Firing struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The stage of the policy.
	Stage string `protobuf:"bytes,1,opt,name=stage,proto3" json:"stage,omitempty"`
	// The rule and its branch.
	Rule *RuleReference `protobuf:"bytes,2,opt,name=rule,proto3" json:"rule,omitempty"`
	// The facts that the rule applied to, by name.
	Bindings map[string]string `protobuf:"bytes,3,rep,name=bindings,proto3" json:"bindings,omitempty" protobuf_key:"bytes,1,opt,name=key" protobuf_val:"bytes,2,opt,name=value"`
	// What the branch did, in words.
	Effect string `protobuf:"bytes,4,opt,name=effect,proto3" json:"effect,omitempty"`
	// The comparisons of its condition, with their values.
	Comparisons []*Comparison `protobuf:"bytes,5,rep,name=comparisons,proto3" json:"comparisons,omitempty"`
	// The path of the value that was set, or the names of the conclusions.
	Target string `protobuf:"bytes,6,opt,name=target,proto3" json:"target,omitempty"`
	// The new value, or the conclusion if there is only one.
	Value         string `protobuf:"bytes,7,opt,name=value,proto3" json:"value,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Firing) Reset() {
	*x = Firing{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[55]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Firing) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Firing) ProtoMessage() {}

func (x *Firing) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[55]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Firing.ProtoReflect.Descriptor instead.
func (*Firing) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{55}
}

func (x *Firing) GetStage() string {
	if x != nil {
		return x.Stage
	}
	return ""
}

func (x *Firing) GetRule() *RuleReference {
	if x != nil {
		return x.Rule
	}
	return nil
}

func (x *Firing) GetBindings() map[string]string {
	if x != nil {
		return x.Bindings
	}
	return nil
}

func (x *Firing) GetEffect() string {
	if x != nil {
		return x.Effect
	}
	return ""
}

func (x *Firing) GetComparisons() []*Comparison {
	if x != nil {
		return x.Comparisons
	}
	return nil
}

func (x *Firing) GetTarget() string {
	if x != nil {
		return x.Target
	}
	return ""
}

func (x *Firing) GetValue() string {
	if x != nil {
		return x.Value
	}
	return ""
}

// Advanced. A check that passed.
type Check struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The stage of the policy.
	Stage string `protobuf:"bytes,1,opt,name=stage,proto3" json:"stage,omitempty"`
	// The rule and its branch.
	Rule *RuleReference `protobuf:"bytes,2,opt,name=rule,proto3" json:"rule,omitempty"`
	// The details.
	Explanation *Explanation `protobuf:"bytes,3,opt,name=explanation,proto3" json:"explanation,omitempty"`
	// The comparisons that would cause a rejection, with their values. At least one of them is false.
	Comparisons   []*Comparison `protobuf:"bytes,4,rep,name=comparisons,proto3" json:"comparisons,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *Check) Reset() {
	*x = Check{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[56]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *Check) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*Check) ProtoMessage() {}

func (x *Check) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[56]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use Check.ProtoReflect.Descriptor instead.
func (*Check) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{56}
}

func (x *Check) GetStage() string {
	if x != nil {
		return x.Stage
	}
	return ""
}

func (x *Check) GetRule() *RuleReference {
	if x != nil {
		return x.Rule
	}
	return nil
}

func (x *Check) GetExplanation() *Explanation {
	if x != nil {
		return x.Explanation
	}
	return nil
}

func (x *Check) GetComparisons() []*Comparison {
	if x != nil {
		return x.Comparisons
	}
	return nil
}

// Asks for a description of the policy.
type DescribePolicyRequest struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The policy to describe, as in EvaluateRequest.
	Policy string `protobuf:"bytes,1,opt,name=policy,proto3" json:"policy,omitempty"`
	// Advanced. To get PolicyDescription.field_reads, set this to a Kubernetes minor version, such as "1.35".
	FieldReadsFor string `protobuf:"bytes,2,opt,name=field_reads_for,json=fieldReadsFor,proto3" json:"field_reads_for,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *DescribePolicyRequest) Reset() {
	*x = DescribePolicyRequest{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[57]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *DescribePolicyRequest) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*DescribePolicyRequest) ProtoMessage() {}

func (x *DescribePolicyRequest) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[57]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use DescribePolicyRequest.ProtoReflect.Descriptor instead.
func (*DescribePolicyRequest) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{57}
}

func (x *DescribePolicyRequest) GetPolicy() string {
	if x != nil {
		return x.Policy
	}
	return ""
}

func (x *DescribePolicyRequest) GetFieldReadsFor() string {
	if x != nil {
		return x.FieldReadsFor
	}
	return ""
}

// The description of the policy.
type DescribePolicyResponse struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The policy.
	Policy *PolicyDescription `protobuf:"bytes,1,opt,name=policy,proto3" json:"policy,omitempty"`
	// The versions of all policies that the server holds. The first is the default.
	Versions      []string `protobuf:"bytes,2,rep,name=versions,proto3" json:"versions,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *DescribePolicyResponse) Reset() {
	*x = DescribePolicyResponse{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[58]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *DescribePolicyResponse) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*DescribePolicyResponse) ProtoMessage() {}

func (x *DescribePolicyResponse) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[58]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use DescribePolicyResponse.ProtoReflect.Descriptor instead.
func (*DescribePolicyResponse) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{58}
}

func (x *DescribePolicyResponse) GetPolicy() *PolicyDescription {
	if x != nil {
		return x.Policy
	}
	return nil
}

func (x *DescribePolicyResponse) GetVersions() []string {
	if x != nil {
		return x.Versions
	}
	return nil
}

// The content of a policy.
type PolicyDescription struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Its version.
	Version string `protobuf:"bytes,1,opt,name=version,proto3" json:"version,omitempty"`
	// The digest of all its files.
	Digest string `protobuf:"bytes,2,opt,name=digest,proto3" json:"digest,omitempty"`
	// The Kubernetes minor versions that it covers.
	Minors []*MinorDescription `protobuf:"bytes,3,rep,name=minors,proto3" json:"minors,omitempty"`
	// The default Kubernetes minor version.
	DefaultKubernetes string `protobuf:"bytes,4,opt,name=default_kubernetes,json=defaultKubernetes,proto3" json:"default_kubernetes,omitempty"`
	// The operations that it covers, with the subresource after a slash, such as "CREATE" or "UPDATE/resize".
	Operations []string `protobuf:"bytes,5,rep,name=operations,proto3" json:"operations,omitempty"`
	// The questions that can be evaluated alone.
	Questions []*QuestionDescription `protobuf:"bytes,6,rep,name=questions,proto3" json:"questions,omitempty"`
	// The parts of a verdict that a request can select.
	Facets []string `protobuf:"bytes,7,rep,name=facets,proto3" json:"facets,omitempty"`
	// Its rule sets, sorted by name.
	RuleSets []*RuleSetDescription `protobuf:"bytes,8,rep,name=rule_sets,json=ruleSets,proto3" json:"rule_sets,omitempty"`
	// The entries of `facets` that callers do not need, because they serve podlaw's own commands or duplicate a typed
	// field.
	InternalFacets []string `protobuf:"bytes,9,rep,name=internal_facets,json=internalFacets,proto3" json:"internal_facets,omitempty"`
	// The inputs that your own admission rules read, such as "namespace", "pod" and "user", in alphabetical order.
	HouseInputs []string `protobuf:"bytes,10,rep,name=house_inputs,json=houseInputs,proto3" json:"house_inputs,omitempty"`
	// Advanced. Set only if the request has `field_reads_for`, and never by servers before 0.8.0.
	FieldReads *FieldReads `protobuf:"bytes,11,opt,name=field_reads,json=fieldReads,proto3" json:"field_reads,omitempty"`
	// Internal. The digests that the same house rules had in podlaw 0.10.0 and earlier, by which `podlaw cases replay`
	// recognizes their decision logs. Set only if the request has `field_reads_for`.
	EarlierDigests []string `protobuf:"bytes,12,rep,name=earlier_digests,json=earlierDigests,proto3" json:"earlier_digests,omitempty"`
	unknownFields  protoimpl.UnknownFields
	sizeCache      protoimpl.SizeCache
}

func (x *PolicyDescription) Reset() {
	*x = PolicyDescription{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[59]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *PolicyDescription) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*PolicyDescription) ProtoMessage() {}

func (x *PolicyDescription) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[59]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use PolicyDescription.ProtoReflect.Descriptor instead.
func (*PolicyDescription) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{59}
}

func (x *PolicyDescription) GetVersion() string {
	if x != nil {
		return x.Version
	}
	return ""
}

func (x *PolicyDescription) GetDigest() string {
	if x != nil {
		return x.Digest
	}
	return ""
}

func (x *PolicyDescription) GetMinors() []*MinorDescription {
	if x != nil {
		return x.Minors
	}
	return nil
}

func (x *PolicyDescription) GetDefaultKubernetes() string {
	if x != nil {
		return x.DefaultKubernetes
	}
	return ""
}

func (x *PolicyDescription) GetOperations() []string {
	if x != nil {
		return x.Operations
	}
	return nil
}

func (x *PolicyDescription) GetQuestions() []*QuestionDescription {
	if x != nil {
		return x.Questions
	}
	return nil
}

func (x *PolicyDescription) GetFacets() []string {
	if x != nil {
		return x.Facets
	}
	return nil
}

func (x *PolicyDescription) GetRuleSets() []*RuleSetDescription {
	if x != nil {
		return x.RuleSets
	}
	return nil
}

func (x *PolicyDescription) GetInternalFacets() []string {
	if x != nil {
		return x.InternalFacets
	}
	return nil
}

func (x *PolicyDescription) GetHouseInputs() []string {
	if x != nil {
		return x.HouseInputs
	}
	return nil
}

func (x *PolicyDescription) GetFieldReads() *FieldReads {
	if x != nil {
		return x.FieldReads
	}
	return nil
}

func (x *PolicyDescription) GetEarlierDigests() []string {
	if x != nil {
		return x.EarlierDigests
	}
	return nil
}

// The fields that a policy reads in addition to those that the built-in rules read. `podlaw cases replay` uses this
// list to notice if the rules need a value that a decision log has masked.
type FieldReads struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The fields; one can occur several times. Empty for a Kubernetes version that the policy does not cover.
	Fields        []*FieldRead `protobuf:"bytes,1,rep,name=fields,proto3" json:"fields,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *FieldReads) Reset() {
	*x = FieldReads{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[60]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *FieldReads) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*FieldReads) ProtoMessage() {}

func (x *FieldReads) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[60]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use FieldReads.ProtoReflect.Descriptor instead.
func (*FieldReads) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{60}
}

func (x *FieldReads) GetFields() []*FieldRead {
	if x != nil {
		return x.Fields
	}
	return nil
}

// A field that rules use, or that is decoded as something other than text.
type FieldRead struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The input that has it, such as "pod".
	Input string `protobuf:"bytes,1,opt,name=input,proto3" json:"input,omitempty"`
	// The keys that lead to the field, without list indexes.
	Path []string `protobuf:"bytes,2,rep,name=path,proto3" json:"path,omitempty"`
	// Whether it is read only for questions about a node.
	AboutNode bool `protobuf:"varint,3,opt,name=about_node,json=aboutNode,proto3" json:"about_node,omitempty"`
	// Whether it is a text, or a list or map of texts.
	HoldsTexts bool `protobuf:"varint,4,opt,name=holds_texts,json=holdsTexts,proto3" json:"holds_texts,omitempty"`
	// How the rules use the field.
	Uses          []*FieldUse `protobuf:"bytes,5,rep,name=uses,proto3" json:"uses,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *FieldRead) Reset() {
	*x = FieldRead{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[61]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *FieldRead) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*FieldRead) ProtoMessage() {}

func (x *FieldRead) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[61]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use FieldRead.ProtoReflect.Descriptor instead.
func (*FieldRead) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{61}
}

func (x *FieldRead) GetInput() string {
	if x != nil {
		return x.Input
	}
	return ""
}

func (x *FieldRead) GetPath() []string {
	if x != nil {
		return x.Path
	}
	return nil
}

func (x *FieldRead) GetAboutNode() bool {
	if x != nil {
		return x.AboutNode
	}
	return false
}

func (x *FieldRead) GetHoldsTexts() bool {
	if x != nil {
		return x.HoldsTexts
	}
	return false
}

func (x *FieldRead) GetUses() []*FieldUse {
	if x != nil {
		return x.Uses
	}
	return nil
}

// How some rules use a field. If neither `whole_value` nor `entries` is set, they read only its presence, size or keys.
type FieldUse struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The operations on which these rules run; empty for all.
	Operations []string `protobuf:"bytes,1,rep,name=operations,proto3" json:"operations,omitempty"`
	// The inputs without which they do not run.
	Needs []string `protobuf:"bytes,2,rep,name=needs,proto3" json:"needs,omitempty"`
	// Whether they can read all of the value.
	WholeValue bool `protobuf:"varint,3,opt,name=whole_value,json=wholeValue,proto3" json:"whole_value,omitempty"`
	// The keys of the entries that they read in a map.
	Entries       []string `protobuf:"bytes,4,rep,name=entries,proto3" json:"entries,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *FieldUse) Reset() {
	*x = FieldUse{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[62]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *FieldUse) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*FieldUse) ProtoMessage() {}

func (x *FieldUse) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[62]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use FieldUse.ProtoReflect.Descriptor instead.
func (*FieldUse) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{62}
}

func (x *FieldUse) GetOperations() []string {
	if x != nil {
		return x.Operations
	}
	return nil
}

func (x *FieldUse) GetNeeds() []string {
	if x != nil {
		return x.Needs
	}
	return nil
}

func (x *FieldUse) GetWholeValue() bool {
	if x != nil {
		return x.WholeValue
	}
	return false
}

func (x *FieldUse) GetEntries() []string {
	if x != nil {
		return x.Entries
	}
	return nil
}

// A Kubernetes minor version that the policy covers.
type MinorDescription struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// The version, such as "1.35".
	Kubernetes string `protobuf:"bytes,1,opt,name=kubernetes,proto3" json:"kubernetes,omitempty"`
	// The digest of the compiled rules. If two versions have the same digest, the policy gives the same answers for
	// both.
	Digest        string `protobuf:"bytes,2,opt,name=digest,proto3" json:"digest,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *MinorDescription) Reset() {
	*x = MinorDescription{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[63]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *MinorDescription) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*MinorDescription) ProtoMessage() {}

func (x *MinorDescription) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[63]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use MinorDescription.ProtoReflect.Descriptor instead.
func (*MinorDescription) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{63}
}

func (x *MinorDescription) GetKubernetes() string {
	if x != nil {
		return x.Kubernetes
	}
	return ""
}

func (x *MinorDescription) GetDigest() string {
	if x != nil {
		return x.Digest
	}
	return ""
}

// A question that can be evaluated alone.
type QuestionDescription struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Its name.
	Name string `protobuf:"bytes,1,opt,name=name,proto3" json:"name,omitempty"`
	// Its meaning.
	About string `protobuf:"bytes,2,opt,name=about,proto3" json:"about,omitempty"`
	// The inputs that the question needs: "pod", or fields of NodeState. "nodePods" stands for NodeState.pods.
	Needs []string `protobuf:"bytes,3,rep,name=needs,proto3" json:"needs,omitempty"`
	// Whether the question only serves podlaw's own commands, or duplicates a typed field of the response.
	Internal      bool `protobuf:"varint,4,opt,name=internal,proto3" json:"internal,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *QuestionDescription) Reset() {
	*x = QuestionDescription{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[64]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *QuestionDescription) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*QuestionDescription) ProtoMessage() {}

func (x *QuestionDescription) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[64]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use QuestionDescription.ProtoReflect.Descriptor instead.
func (*QuestionDescription) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{64}
}

func (x *QuestionDescription) GetName() string {
	if x != nil {
		return x.Name
	}
	return ""
}

func (x *QuestionDescription) GetAbout() string {
	if x != nil {
		return x.About
	}
	return ""
}

func (x *QuestionDescription) GetNeeds() []string {
	if x != nil {
		return x.Needs
	}
	return nil
}

func (x *QuestionDescription) GetInternal() bool {
	if x != nil {
		return x.Internal
	}
	return false
}

// A rule set, which is one file.
type RuleSetDescription struct {
	state protoimpl.MessageState `protogen:"open.v1"`
	// Its name.
	Name string `protobuf:"bytes,1,opt,name=name,proto3" json:"name,omitempty"`
	// Its version.
	Version string `protobuf:"bytes,2,opt,name=version,proto3" json:"version,omitempty"`
	// Its subject.
	About string `protobuf:"bytes,3,opt,name=about,proto3" json:"about,omitempty"`
	// The number of its rules.
	Rules         int32 `protobuf:"varint,4,opt,name=rules,proto3" json:"rules,omitempty"`
	unknownFields protoimpl.UnknownFields
	sizeCache     protoimpl.SizeCache
}

func (x *RuleSetDescription) Reset() {
	*x = RuleSetDescription{}
	mi := &file_podlaw_v1_policy_proto_msgTypes[65]
	ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
	ms.StoreMessageInfo(mi)
}

func (x *RuleSetDescription) String() string {
	return protoimpl.X.MessageStringOf(x)
}

func (*RuleSetDescription) ProtoMessage() {}

func (x *RuleSetDescription) ProtoReflect() protoreflect.Message {
	mi := &file_podlaw_v1_policy_proto_msgTypes[65]
	if x != nil {
		ms := protoimpl.X.MessageStateOf(protoimpl.Pointer(x))
		if ms.LoadMessageInfo() == nil {
			ms.StoreMessageInfo(mi)
		}
		return ms
	}
	return mi.MessageOf(x)
}

// Deprecated: Use RuleSetDescription.ProtoReflect.Descriptor instead.
func (*RuleSetDescription) Descriptor() ([]byte, []int) {
	return file_podlaw_v1_policy_proto_rawDescGZIP(), []int{65}
}

func (x *RuleSetDescription) GetName() string {
	if x != nil {
		return x.Name
	}
	return ""
}

func (x *RuleSetDescription) GetVersion() string {
	if x != nil {
		return x.Version
	}
	return ""
}

func (x *RuleSetDescription) GetAbout() string {
	if x != nil {
		return x.About
	}
	return ""
}

func (x *RuleSetDescription) GetRules() int32 {
	if x != nil {
		return x.Rules
	}
	return 0
}

var File_podlaw_v1_policy_proto protoreflect.FileDescriptor

const file_podlaw_v1_policy_proto_rawDesc = "" +
	"\n" +
	"\x16podlaw/v1/policy.proto\x12\tpodlaw.v1\x1a\x17google/rpc/status.proto\x1a\x19podlaw/core/v1/core.proto\"\xf5\n" +
	"\n" +
	"\x0fEvaluateRequest\x12-\n" +
	"\x03pod\x18\x01 \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\x03pod\x12>\n" +
	"\flimit_ranges\x18\x02 \x03(\v2\x1b.podlaw.v1.KubernetesObjectR\vlimitRanges\x12(\n" +
	"\x04node\x18\x0f \x01(\v2\x14.podlaw.v1.NodeStateR\x04node\x12\x16\n" +
	"\x06facets\x18\n" +
	" \x03(\tR\x06facets\x12\x1e\n" +
	"\n" +
	"kubernetes\x18\x03 \x01(\tR\n" +
	"kubernetes\x12#\n" +
	"\rcontrol_plane\x18) \x01(\tR\fcontrolPlane\x128\n" +
	"\x18allow_nearest_kubernetes\x18\x1a \x01(\bR\x16allowNearestKubernetes\x12\x16\n" +
	"\x06advice\x18\x0e \x01(\bR\x06advice\x12+\n" +
	"\x05trace\x18\x06 \x01(\x0e2\x15.podlaw.v1.TraceLevelR\x05trace\x12\x16\n" +
	"\x06policy\x18\t \x01(\tR\x06policy\x12S\n" +
	"\x17persistent_volume_claim\x18\a \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\x15persistentVolumeClaim\x122\n" +
	"\toperation\x18\x04 \x01(\x0e2\x14.podlaw.v1.OperationR\toperation\x12 \n" +
	"\vsubresource\x18\x05 \x01(\tR\vsubresource\x12:\n" +
	"\n" +
	"old_object\x18\b \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\toldObject\x12 \n" +
	"\fcheck_as_new\x18+ \x01(\bR\n" +
	"checkAsNew\x129\n" +
	"\tnamespace\x18\x10 \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\tnamespace\x12\x12\n" +
	"\x04time\x18\x11 \x01(\tR\x04time\x12#\n" +
	"\x04user\x18\x12 \x01(\v2\x0f.podlaw.v1.UserR\x04user\x121\n" +
	"\x05owner\x18\x13 \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\x05owner\x12B\n" +
	"\x0epriority_class\x18\x14 \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\rpriorityClass\x12@\n" +
	"\rruntime_class\x18\x15 \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\fruntimeClass\x12D\n" +
	"\x0fresource_quotas\x18\x16 \x03(\v2\x1b.podlaw.v1.KubernetesObjectR\x0eresourceQuotas\x12\x1a\n" +
	"\bquestion\x18\v \x01(\tR\bquestion\x12\x16\n" +
	"\x06orders\x18\f \x01(\bR\x06orders\x12(\n" +
	"\x10max_answer_bytes\x18\r \x01(\rR\x0emaxAnswerBytes\x124\n" +
	"\aobjects\x18\x17 \x03(\v2\x1a.podlaw.v1.NamespaceObjectR\aobjects\x12\x1d\n" +
	"\n" +
	"node_count\x18\x18 \x01(\rR\tnodeCount\x12'\n" +
	"\x0fadvice_verdicts\x18\x19 \x01(\bR\x0eadviceVerdicts\x120\n" +
	"\x14without_house_values\x18( \x01(\bR\x12withoutHouseValues\x12K\n" +
	"\x12manifest_variables\x18* \x01(\v2\x1c.podlaw.v1.ManifestVariablesR\x11manifestVariables\"\xa9\x01\n" +
	"\x11ManifestVariables\x12S\n" +
	"\rwritten_names\x18\x01 \x03(\v2..podlaw.v1.ManifestVariables.WrittenNamesEntryR\fwrittenNames\x1a?\n" +
	"\x11WrittenNamesEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\"\xdb\x01\n" +
	"\x0fNamespaceObject\x123\n" +
	"\x06object\x18\x01 \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\x06object\x12:\n" +
	"\ttemplates\x18\x02 \x03(\v2\x1c.podlaw.v1.EvaluatedTemplateR\ttemplates\x122\n" +
	"\x06stored\x18\x03 \x01(\v2\x1a.podlaw.v1.NamespaceObjectR\x06stored\x12#\n" +
	"\runknown_usage\x18\x04 \x01(\bR\funknownUsage\"\xb4\x05\n" +
	"\x11EvaluatedTemplate\x123\n" +
	"\x06object\x18\x01 \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\x06object\x12\x16\n" +
	"\x06copies\x18\x02 \x01(\rR\x06copies\x12P\n" +
	"\fpod_requests\x18\x03 \x03(\v2-.podlaw.v1.EvaluatedTemplate.PodRequestsEntryR\vpodRequests\x12J\n" +
	"\n" +
	"pod_limits\x18\x04 \x03(\v2+.podlaw.v1.EvaluatedTemplate.PodLimitsEntryR\tpodLimits\x12M\n" +
	"\vquota_usage\x18\x05 \x03(\v2,.podlaw.v1.EvaluatedTemplate.QuotaUsageEntryR\n" +
	"quotaUsage\x12\x1c\n" +
	"\trejection\x18\x06 \x01(\tR\trejection\x12*\n" +
	"\x06errors\x18\a \x03(\v2\x12.podlaw.v1.FindingR\x06errors\x12,\n" +
	"\bdefaults\x18\b \x03(\v2\x10.podlaw.v1.ValueR\bdefaults\x120\n" +
	"\x14skipped_limit_ranges\x18\t \x03(\tR\x12skippedLimitRanges\x1a>\n" +
	"\x10PodRequestsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\x1a<\n" +
	"\x0ePodLimitsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\x1a=\n" +
	"\x0fQuotaUsageEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\":\n" +
	"\x04User\x12\x1a\n" +
	"\busername\x18\x01 \x01(\tR\busername\x12\x16\n" +
	"\x06groups\x18\x02 \x03(\tR\x06groups\"\xc3\x02\n" +
	"\x10KubernetesObject\x12\x1c\n" +
	"\bmanifest\x18\x01 \x01(\fH\x00R\bmanifest\x12\x14\n" +
	"\x04text\x18\x06 \x01(\tH\x00R\x04text\x12'\n" +
	"\x03pod\x18\x02 \x01(\v2\x13.podlaw.core.v1.PodH\x00R\x03pod\x12_\n" +
	"\x17persistent_volume_claim\x18\x03 \x01(\v2%.podlaw.core.v1.PersistentVolumeClaimH\x00R\x15persistentVolumeClaim\x12=\n" +
	"\vlimit_range\x18\x04 \x01(\v2\x1a.podlaw.core.v1.LimitRangeH\x00R\n" +
	"limitRange\x12*\n" +
	"\x04node\x18\x05 \x01(\v2\x14.podlaw.core.v1.NodeH\x00R\x04nodeB\x06\n" +
	"\x04form\"\xd4\x05\n" +
	"\tNodeState\x12/\n" +
	"\x04node\x18\x01 \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\x04node\x12/\n" +
	"\x04pods\x18\x02 \x03(\v2\x1b.podlaw.v1.KubernetesObjectR\x04pods\x12\x18\n" +
	"\asummary\x18\x03 \x01(\tR\asummary\x12\x18\n" +
	"\ametrics\x18\x0f \x03(\tR\ametrics\x12K\n" +
	"\rassumed_usage\x18\r \x03(\v2&.podlaw.v1.NodeState.AssumedUsageEntryR\fassumedUsage\x12\x16\n" +
	"\x06signal\x18\x06 \x01(\tR\x06signal\x12%\n" +
	"\x0ekubelet_config\x18\x04 \x01(\tR\rkubeletConfig\x120\n" +
	"\tdisk_info\x18\x05 \x01(\v2\x13.podlaw.v1.DiskInfoR\bdiskInfo\x12\x0e\n" +
	"\x02at\x18\a \x01(\tR\x02at\x122\n" +
	"\x15summary_after_reclaim\x18\b \x01(\tR\x13summaryAfterReclaim\x12\x17\n" +
	"\afill_in\x18\t \x01(\bR\x06fillIn\x12>\n" +
	"\bmemories\x18\n" +
	" \x03(\v2\".podlaw.v1.NodeState.MemoriesEntryR\bmemories\x12\x1d\n" +
	"\bonly_pod\x18\v \x01(\bB\x02\x18\x01R\aonlyPod\x12\x16\n" +
	"\x06stored\x18\f \x01(\bR\x06stored\x12!\n" +
	"\funbound_pods\x18\x0e \x01(\rR\vunboundPods\x1a?\n" +
	"\x11AssumedUsageEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\x1a;\n" +
	"\rMemoriesEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\"|\n" +
	"\bDiskInfo\x123\n" +
	"\x16has_dedicated_image_fs\x18\x01 \x01(\bR\x13hasDedicatedImageFs\x12;\n" +
	"\x1ahas_dedicated_container_fs\x18\x02 \x01(\bR\x17hasDedicatedContainerFs\"\x8c\x04\n" +
	"\x10EvaluateResponse\x12.\n" +
	"\aoutcome\x18\x05 \x01(\x0e2\x14.podlaw.v1.AdmissionR\aoutcome\x12\x16\n" +
	"\x06reason\x18\x06 \x01(\tR\x06reason\x12\x12\n" +
	"\x04time\x18\t \x01(\tR\x04time\x12,\n" +
	"\averdict\x18\x01 \x01(\v2\x12.podlaw.v1.VerdictR\averdict\x12)\n" +
	"\x06orders\x18\x02 \x01(\v2\x11.podlaw.v1.OrdersR\x06orders\x12+\n" +
	"\aanswers\x18\x03 \x03(\v2\x11.podlaw.v1.AnswerR\aanswers\x126\n" +
	"\vnode_report\x18\x04 \x01(\v2\x15.podlaw.v1.NodeReportR\n" +
	"nodeReport\x12#\n" +
	"\n" +
	"kubernetes\x18\x14 \x01(\tH\x00R\n" +
	"kubernetes\x88\x01\x01\x12(\n" +
	"\rpolicy_digest\x18\x15 \x01(\tH\x01R\fpolicyDigest\x88\x01\x01\x127\n" +
	"\rafter_changes\x18\a \x01(\v2\x12.podlaw.v1.VerdictR\fafterChanges\x125\n" +
	"\fwithout_cuts\x18\b \x01(\v2\x12.podlaw.v1.VerdictR\vwithoutCutsB\r\n" +
	"\v_kubernetesB\x10\n" +
	"\x0e_policy_digest\"\xb8\x01\n" +
	"\x14BatchEvaluateRequest\x126\n" +
	"\brequests\x18\x01 \x03(\v2\x1a.podlaw.v1.EvaluateRequestR\brequests\x12>\n" +
	"\flimit_ranges\x18\x02 \x03(\v2\x1b.podlaw.v1.KubernetesObjectR\vlimitRanges\x12(\n" +
	"\x10max_answer_bytes\x18\x03 \x01(\rR\x0emaxAnswerBytes\"I\n" +
	"\x15BatchEvaluateResponse\x120\n" +
	"\aresults\x18\x01 \x03(\v2\x16.podlaw.v1.BatchResultR\aresults\"~\n" +
	"\vBatchResult\x129\n" +
	"\bresponse\x18\x01 \x01(\v2\x1b.podlaw.v1.EvaluateResponseH\x00R\bresponse\x12*\n" +
	"\x05error\x18\x02 \x01(\v2\x12.google.rpc.StatusH\x00R\x05errorB\b\n" +
	"\x06result\"\xf0\x03\n" +
	"\x18EvaluateManifestsRequest\x12-\n" +
	"\x05files\x18\x01 \x03(\v2\x17.podlaw.v1.ManifestFileR\x05files\x12\x1c\n" +
	"\tnamespace\x18\x02 \x01(\tR\tnamespace\x12\x1e\n" +
	"\n" +
	"kubernetes\x18\x03 \x01(\tR\n" +
	"kubernetes\x12+\n" +
	"\x05trace\x18\x04 \x01(\x0e2\x15.podlaw.v1.TraceLevelR\x05trace\x12\x16\n" +
	"\x06advice\x18\x05 \x01(\bR\x06advice\x12\x16\n" +
	"\x06orders\x18\x06 \x01(\bR\x06orders\x12(\n" +
	"\x10max_answer_bytes\x18\a \x01(\rR\x0emaxAnswerBytes\x12\x1c\n" +
	"\tquestions\x18\b \x03(\tR\tquestions\x12(\n" +
	"\x04node\x18\t \x01(\v2\x14.podlaw.v1.NodeStateR\x04node\x12!\n" +
	"\fcompare_with\x18\n" +
	" \x01(\tR\vcompareWith\x12\x16\n" +
	"\x06policy\x18\v \x01(\tR\x06policy\x128\n" +
	"\x18allow_nearest_kubernetes\x18\f \x01(\bR\x16allowNearestKubernetes\x12#\n" +
	"\x04user\x18\r \x01(\v2\x0f.podlaw.v1.UserR\x04user\"6\n" +
	"\fManifestFile\x12\x12\n" +
	"\x04name\x18\x01 \x01(\tR\x04name\x12\x12\n" +
	"\x04text\x18\x02 \x01(\tR\x04text\"\x83\x04\n" +
	"\x19EvaluateManifestsResponse\x121\n" +
	"\aobjects\x18\x01 \x03(\v2\x17.podlaw.v1.ObjectAnswerR\aobjects\x12\x16\n" +
	"\x06errors\x18\x02 \x03(\tR\x06errors\x12K\n" +
	"\askipped\x18\x03 \x03(\v21.podlaw.v1.EvaluateManifestsResponse.SkippedEntryR\askipped\x12\x14\n" +
	"\x05notes\x18\x04 \x03(\tR\x05notes\x126\n" +
	"\vnode_report\x18\x05 \x01(\v2\x15.podlaw.v1.NodeReportR\n" +
	"nodeReport\x12.\n" +
	"\aoutcome\x18\x06 \x01(\x0e2\x14.podlaw.v1.AdmissionR\aoutcome\x122\n" +
	"\vnot_checked\x18\a \x03(\v2\x11.podlaw.v1.NoticeR\n" +
	"notChecked\x12-\n" +
	"\bwarnings\x18\b \x03(\v2\x11.podlaw.v1.NoticeR\bwarnings\x121\n" +
	"\x14suggested_namespaces\x18\t \x03(\tR\x13suggestedNamespaces\x1a:\n" +
	"\fSkippedEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\x05R\x05value:\x028\x01\"n\n" +
	"\x06Notice\x12\x14\n" +
	"\x05title\x18\x01 \x01(\tR\x05title\x12\x12\n" +
	"\x04text\x18\x02 \x01(\tR\x04text\x12&\n" +
	"\x05place\x18\x03 \x01(\v2\x10.podlaw.v1.PlaceR\x05place\x12\x12\n" +
	"\x04name\x18\x04 \x01(\tR\x04name\"\xf0\x03\n" +
	"\fObjectAnswer\x12\x14\n" +
	"\x05title\x18\x01 \x01(\tR\x05title\x12\x12\n" +
	"\x04kind\x18\x02 \x01(\tR\x04kind\x12&\n" +
	"\x05place\x18\x03 \x01(\v2\x10.podlaw.v1.PlaceR\x05place\x12,\n" +
	"\averdict\x18\x04 \x01(\v2\x12.podlaw.v1.VerdictR\averdict\x12\x16\n" +
	"\x06errors\x18\x05 \x03(\tR\x06errors\x12)\n" +
	"\x06orders\x18\x06 \x01(\v2\x11.podlaw.v1.OrdersR\x06orders\x12)\n" +
	"\x05edits\x18\a \x03(\v2\x13.podlaw.v1.TextEditR\x05edits\x12+\n" +
	"\aanswers\x18\b \x03(\v2\x11.podlaw.v1.AnswerR\aanswers\x12\x1c\n" +
	"\tshortages\x18\t \x03(\tR\tshortages\x12<\n" +
	"\n" +
	"comparison\x18\n" +
	" \x01(\v2\x1c.podlaw.v1.VersionComparisonR\n" +
	"comparison\x12.\n" +
	"\aoutcome\x18\v \x01(\x0e2\x14.podlaw.v1.AdmissionR\aoutcome\x12\x16\n" +
	"\x06reason\x18\f \x01(\tR\x06reason\x12!\n" +
	"\fown_findings\x18\r \x03(\x05R\vownFindings\"\xd5\x01\n" +
	"\x11VersionComparison\x12\x1e\n" +
	"\n" +
	"kubernetes\x18\x01 \x01(\tR\n" +
	"kubernetes\x12\x18\n" +
	"\aallowed\x18\x02 \x01(\bR\aallowed\x12>\n" +
	"\vdifferences\x18\x03 \x03(\v2\x1c.podlaw.v1.VerdictDifferenceR\vdifferences\x12.\n" +
	"\x05cause\x18\x04 \x01(\v2\x18.podlaw.v1.RuleReferenceR\x05cause\x12\x16\n" +
	"\x06errors\x18\x05 \x03(\tR\x06errors\"i\n" +
	"\x11VerdictDifference\x12\x12\n" +
	"\x04kind\x18\x01 \x01(\tR\x04kind\x12\x12\n" +
	"\x04name\x18\x02 \x01(\tR\x04name\x12\x16\n" +
	"\x06before\x18\x03 \x01(\tR\x06before\x12\x14\n" +
	"\x05after\x18\x04 \x01(\tR\x05after\"^\n" +
	"\bTextEdit\x12&\n" +
	"\x05place\x18\x01 \x01(\v2\x10.podlaw.v1.PlaceR\x05place\x12\x16\n" +
	"\x06length\x18\x02 \x01(\x05R\x06length\x12\x12\n" +
	"\x04text\x18\x03 \x01(\tR\x04text\"\x82\x01\n" +
	"\x06Answer\x12\x1a\n" +
	"\bquestion\x18\x01 \x01(\tR\bquestion\x12\x14\n" +
	"\x05about\x18\x02 \x01(\tR\x05about\x12,\n" +
	"\averdict\x18\x03 \x01(\v2\x12.podlaw.v1.VerdictR\averdict\x12\x18\n" +
	"\arefused\x18\x04 \x01(\tR\arefused\"\xcd\x01\n" +
	"\n" +
	"NodeReport\x12\x12\n" +
	"\x04name\x18\x01 \x01(\tR\x04name\x12(\n" +
	"\x04pods\x18\x02 \x03(\v2\x14.podlaw.v1.PodOnNodeR\x04pods\x12.\n" +
	"\bfindings\x18\x03 \x03(\v2\x12.podlaw.v1.FindingR\bfindings\x12\x1e\n" +
	"\n" +
	"conditions\x18\x04 \x03(\tR\n" +
	"conditions\x121\n" +
	"\tpressures\x18\x05 \x03(\v2\x13.podlaw.v1.PressureR\tpressures\"\xa1\x03\n" +
	"\bPressure\x12\x16\n" +
	"\x06signal\x18\x01 \x01(\tR\x06signal\x12\x18\n" +
	"\asignals\x18\x02 \x03(\tR\asignals\x12\x1a\n" +
	"\bresource\x18\x03 \x01(\tR\bresource\x12\x14\n" +
	"\x05state\x18\x04 \x01(\tR\x05state\x12\x1c\n" +
	"\tavailable\x18\x05 \x01(\x03R\tavailable\x12\x1a\n" +
	"\bcapacity\x18\x06 \x01(\x03R\bcapacity\x12!\n" +
	"\tthreshold\x18\a \x01(\x03H\x00R\tthreshold\x88\x01\x01\x12\x1d\n" +
	"\n" +
	"is_assumed\x18\b \x01(\bR\tisAssumed\x12\x14\n" +
	"\x05title\x18\t \x01(\tR\x05title\x12\x18\n" +
	"\asummary\x18\n" +
	" \x01(\tR\asummary\x12'\n" +
	"\x04pods\x18\v \x03(\v2\x13.podlaw.v1.ConsumerR\x04pods\x126\n" +
	"\foutside_pods\x18\f \x01(\v2\x13.podlaw.v1.ConsumerR\voutsidePods\x12\x16\n" +
	"\x06advice\x18\r \x03(\tR\x06adviceB\f\n" +
	"\n" +
	"_threshold\"\x8e\x01\n" +
	"\bConsumer\x12\x12\n" +
	"\x04name\x18\x01 \x01(\tR\x04name\x12\x14\n" +
	"\x05usage\x18\x02 \x01(\x03R\x05usage\x12)\n" +
	"\x05parts\x18\x03 \x03(\v2\x13.podlaw.v1.ConsumerR\x05parts\x12\x10\n" +
	"\x03pod\x18\x04 \x01(\tR\x03pod\x12\x1b\n" +
	"\tis_needed\x18\x05 \x01(\bR\bisNeeded\"\xc5\b\n" +
	"\tPodOnNode\x122\n" +
	"\x06object\x18\x01 \x01(\v2\x1a.podlaw.v1.ObjectReferenceR\x06object\x12\x14\n" +
	"\x05about\x18\x02 \x01(\tR\x05about\x12\x1b\n" +
	"\tnode_name\x18\x03 \x01(\tR\bnodeName\x12-\n" +
	"\x03qos\x18\x04 \x01(\v2\x1b.podlaw.v1.QualityOfServiceR\x03qos\x12>\n" +
	"\brequests\x18\x05 \x03(\v2\".podlaw.v1.PodOnNode.RequestsEntryR\brequests\x128\n" +
	"\x06limits\x18\x06 \x03(\v2 .podlaw.v1.PodOnNode.LimitsEntryR\x06limits\x12 \n" +
	"\x03fit\x18\a \x01(\v2\x0e.podlaw.v1.FitR\x03fit\x12)\n" +
	"\x06cgroup\x18\b \x01(\v2\x11.podlaw.v1.CgroupR\x06cgroup\x12:\n" +
	"\n" +
	"containers\x18\t \x03(\v2\x1a.podlaw.v1.ContainerOnNodeR\n" +
	"containers\x12N\n" +
	"\x0ememory_volumes\x18\n" +
	" \x03(\v2'.podlaw.v1.PodOnNode.MemoryVolumesEntryR\rmemoryVolumes\x121\n" +
	"\astorage\x18\v \x01(\v2\x17.podlaw.v1.LocalStorageR\astorage\x12/\n" +
	"\beviction\x18\f \x01(\v2\x13.podlaw.v1.EvictionR\beviction\x12-\n" +
	"\x05ranks\x18\r \x03(\v2\x17.podlaw.v1.EvictionRankR\x05ranks\x12.\n" +
	"\bfindings\x18\x0e \x03(\v2\x12.podlaw.v1.FindingR\bfindings\x12,\n" +
	"\aunknown\x18\x0f \x03(\v2\x12.podlaw.v1.UnknownR\aunknown\x121\n" +
	"\tafter_fix\x18\x10 \x01(\v2\x14.podlaw.v1.PodOnNodeR\bafterFix\x12+\n" +
	"\aremarks\x18\x11 \x03(\v2\x11.podlaw.v1.RemarkR\aremarks\x12D\n" +
	"\x10usage_thresholds\x18\x12 \x03(\v2\x19.podlaw.v1.UsageThresholdR\x0fusageThresholds\x1a;\n" +
	"\rRequestsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\x1a9\n" +
	"\vLimitsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\x1a@\n" +
	"\x12MemoryVolumesEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\"\x95\x02\n" +
	"\x0eUsageThreshold\x12\x16\n" +
	"\x06signal\x18\x01 \x01(\tR\x06signal\x12\x1a\n" +
	"\bresource\x18\x02 \x01(\tR\bresource\x124\n" +
	"\x14within_request_up_to\x18\x03 \x01(\x03H\x00R\x11withinRequestUpTo\x88\x01\x01\x125\n" +
	"\fcan_be_first\x18\x04 \x01(\x0e2\x13.podlaw.v1.DecisionR\n" +
	"canBeFirst\x12\"\n" +
	"\n" +
	"first_from\x18\x05 \x01(\x03H\x01R\tfirstFrom\x88\x01\x01\x12\x16\n" +
	"\x06reason\x18\x06 \x01(\tR\x06reasonB\x17\n" +
	"\x15_within_request_up_toB\r\n" +
	"\v_first_from\"i\n" +
	"\x06Remark\x12\x12\n" +
	"\x04kind\x18\x01 \x01(\tR\x04kind\x12\x12\n" +
	"\x04part\x18\x02 \x01(\tR\x04part\x12\x12\n" +
	"\x04text\x18\x03 \x01(\tR\x04text\x12\x19\n" +
	"\x05bytes\x18\x04 \x01(\x03H\x00R\x05bytes\x88\x01\x01B\b\n" +
	"\x06_bytes\"K\n" +
	"\aUnknown\x12\x12\n" +
	"\x04part\x18\x01 \x01(\tR\x04part\x12\x14\n" +
	"\x05input\x18\x02 \x01(\tR\x05input\x12\x16\n" +
	"\x06reason\x18\x03 \x01(\tR\x06reason\"h\n" +
	"\x10QualityOfService\x12\x1b\n" +
	"\tqos_class\x18\x01 \x01(\tR\bqosClass\x12\x16\n" +
	"\x06reason\x18\x02 \x01(\tR\x06reason\x12\x1f\n" +
	"\vcgroup_tier\x18\x03 \x01(\tR\n" +
	"cgroupTier\"\xa2\x01\n" +
	"\x03Fit\x12'\n" +
	"\x04fits\x18\x01 \x01(\x0e2\x13.podlaw.v1.DecisionR\x04fits\x12\x18\n" +
	"\areasons\x18\x02 \x03(\tR\areasons\x124\n" +
	"\tresources\x18\x03 \x03(\v2\x16.podlaw.v1.ResourceFitR\tresources\x12\"\n" +
	"\ris_node_empty\x18\x04 \x01(\bR\visNodeEmpty\"\x91\x01\n" +
	"\vResourceFit\x12\x1a\n" +
	"\bresource\x18\x01 \x01(\tR\bresource\x12\x1c\n" +
	"\trequested\x18\x02 \x01(\tR\trequested\x12\x12\n" +
	"\x04used\x18\x03 \x01(\tR\x04used\x12 \n" +
	"\vallocatable\x18\x04 \x01(\tR\vallocatable\x12\x12\n" +
	"\x04free\x18\x05 \x01(\tR\x04free\"\x89\x03\n" +
	"\x0fContainerOnNode\x12\x12\n" +
	"\x04name\x18\x01 \x01(\tR\x04name\x12'\n" +
	"\room_score_adj\x18\x02 \x01(\x05H\x00R\voomScoreAdj\x88\x01\x01\x12)\n" +
	"\x06cgroup\x18\x03 \x01(\v2\x11.podlaw.v1.CgroupR\x06cgroup\x12D\n" +
	"\brequests\x18\x04 \x03(\v2(.podlaw.v1.ContainerOnNode.RequestsEntryR\brequests\x12>\n" +
	"\x06limits\x18\x05 \x03(\v2&.podlaw.v1.ContainerOnNode.LimitsEntryR\x06limits\x1a;\n" +
	"\rRequestsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\x1a9\n" +
	"\vLimitsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01B\x10\n" +
	"\x0e_oom_score_adj\"\xfa\x03\n" +
	"\x06Cgroup\x12\x17\n" +
	"\acpu_max\x18\x01 \x01(\tR\x06cpuMax\x12\x1d\n" +
	"\n" +
	"memory_max\x18\x02 \x01(\tR\tmemoryMax\x12\x1d\n" +
	"\n" +
	"cpu_weight\x18\x03 \x01(\x05R\tcpuWeight\x12 \n" +
	"\tcpu_quota\x18\x04 \x01(\x03H\x00R\bcpuQuota\x88\x01\x01\x12\"\n" +
	"\n" +
	"cpu_period\x18\x05 \x01(\x03H\x01R\tcpuPeriod\x88\x01\x01\x121\n" +
	"\x12memory_limit_bytes\x18\x06 \x01(\x03H\x02R\x10memoryLimitBytes\x88\x01\x01\x12-\n" +
	"\x10memory_min_bytes\x18\a \x01(\x03H\x03R\x0ememoryMinBytes\x88\x01\x01\x12-\n" +
	"\x10memory_low_bytes\x18\b \x01(\x03H\x04R\x0ememoryLowBytes\x88\x01\x01\x12/\n" +
	"\x11memory_high_bytes\x18\t \x01(\x03H\x05R\x0fmemoryHighBytes\x88\x01\x01\x12\x1d\n" +
	"\n" +
	"cpu_shares\x18\n" +
	" \x01(\x05R\tcpuSharesB\f\n" +
	"\n" +
	"_cpu_quotaB\r\n" +
	"\v_cpu_periodB\x15\n" +
	"\x13_memory_limit_bytesB\x13\n" +
	"\x11_memory_min_bytesB\x13\n" +
	"\x11_memory_low_bytesB\x14\n" +
	"\x12_memory_high_bytes\"\x8a\x02\n" +
	"\fLocalStorage\x12\x16\n" +
	"\x06budget\x18\x01 \x01(\tR\x06budget\x129\n" +
	"\fbudget_terms\x18\x02 \x03(\v2\x16.podlaw.v1.StorageTermR\vbudgetTerms\x12)\n" +
	"\x04uses\x18\x03 \x03(\v2\x15.podlaw.v1.StorageUseR\x04uses\x12\x12\n" +
	"\x04used\x18\x04 \x01(\tR\x04used\x127\n" +
	"\vusage_terms\x18\x05 \x03(\v2\x16.podlaw.v1.StorageTermR\n" +
	"usageTerms\x12/\n" +
	"\x06checks\x18\x06 \x03(\v2\x17.podlaw.v1.StorageCheckR\x06checks\"p\n" +
	"\vStorageTerm\x12\x12\n" +
	"\x04part\x18\x01 \x01(\tR\x04part\x12\x16\n" +
	"\x06amount\x18\x02 \x01(\tR\x06amount\x12\x1d\n" +
	"\n" +
	"is_counted\x18\x03 \x01(\bR\tisCounted\x12\x16\n" +
	"\x06reason\x18\x04 \x01(\tR\x06reason\"\x87\x01\n" +
	"\n" +
	"StorageUse\x12\x12\n" +
	"\x04part\x18\x01 \x01(\tR\x04part\x12\x1d\n" +
	"\n" +
	"is_counted\x18\x02 \x01(\bR\tisCounted\x12\x16\n" +
	"\x06reason\x18\x03 \x01(\tR\x06reason\x12\x18\n" +
	"\arequest\x18\x04 \x01(\tR\arequest\x12\x14\n" +
	"\x05limit\x18\x05 \x01(\tR\x05limit\"\xac\x01\n" +
	"\fStorageCheck\x12\x14\n" +
	"\x05check\x18\x01 \x01(\tR\x05check\x12\x12\n" +
	"\x04part\x18\x02 \x01(\tR\x04part\x12\x14\n" +
	"\x05limit\x18\x03 \x01(\tR\x05limit\x12\x12\n" +
	"\x04used\x18\x04 \x01(\tR\x04used\x12\x12\n" +
	"\x04left\x18\x05 \x01(\tR\x04left\x12\x17\n" +
	"\ais_over\x18\x06 \x01(\bR\x06isOver\x12\x1b\n" +
	"\tto_change\x18\a \x01(\tR\btoChange\"\xdd\x03\n" +
	"\bEviction\x12-\n" +
	"\aevicted\x18\x01 \x01(\x0e2\x13.podlaw.v1.DecisionR\aevicted\x12\x14\n" +
	"\x05check\x18\x02 \x01(\tR\x05check\x12\x16\n" +
	"\x06signal\x18\x03 \x01(\tR\x06signal\x12\x18\n" +
	"\amessage\x18\x04 \x01(\tR\amessage\x12!\n" +
	"\fis_protected\x18\x05 \x01(\bR\visProtected\x12\x1d\n" +
	"\n" +
	"is_assumed\x18\x06 \x01(\bR\tisAssumed\x124\n" +
	"\vfirst_cycle\x18\a \x01(\x0e2\x13.podlaw.v1.DecisionR\n" +
	"firstCycle\x124\n" +
	"\x16has_assumed_thresholds\x18\b \x01(\bR\x14hasAssumedThresholds\x12+\n" +
	"\avictims\x18\t \x03(\v2\x11.podlaw.v1.VictimR\avictims\x12A\n" +
	"\n" +
	"to_reclaim\x18\n" +
	" \x03(\v2\".podlaw.v1.Eviction.ToReclaimEntryR\ttoReclaim\x1a<\n" +
	"\x0eToReclaimEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\x03R\x05value:\x028\x01\"I\n" +
	"\x06Victim\x12\x10\n" +
	"\x03pod\x18\x01 \x01(\tR\x03pod\x12-\n" +
	"\aevicted\x18\x02 \x01(\x0e2\x13.podlaw.v1.DecisionR\aevicted\"\xc8\x02\n" +
	"\fEvictionRank\x12\x16\n" +
	"\x06signal\x18\x01 \x01(\tR\x06signal\x12\x12\n" +
	"\x04rank\x18\x02 \x01(\x05R\x04rank\x12\x1b\n" +
	"\tpod_count\x18\x03 \x01(\x05R\bpodCount\x12\x16\n" +
	"\x06reason\x18\x04 \x01(\tR\x06reason\x12\x1c\n" +
	"\tcriterion\x18\x05 \x01(\tR\tcriterion\x12\x1a\n" +
	"\bresource\x18\x06 \x01(\tR\bresource\x12\x18\n" +
	"\arequest\x18\a \x01(\x03R\arequest\x12\x19\n" +
	"\x05usage\x18\b \x01(\x03H\x00R\x05usage\x88\x01\x01\x12\x19\n" +
	"\x05limit\x18\t \x01(\x03H\x01R\x05limit\x88\x01\x01\x12\x1a\n" +
	"\bpriority\x18\n" +
	" \x01(\x03R\bpriority\x12\x1d\n" +
	"\n" +
	"is_assumed\x18\v \x01(\bR\tisAssumedB\b\n" +
	"\x06_usageB\b\n" +
	"\x06_limit\"\x84\x01\n" +
	"\x06Orders\x12\x14\n" +
	"\x05tried\x18\x01 \x01(\x05R\x05tried\x12\x1a\n" +
	"\bpossible\x18\x02 \x01(\x03R\bpossible\x12\x18\n" +
	"\adepends\x18\x03 \x01(\bR\adepends\x12.\n" +
	"\boutcomes\x18\x04 \x03(\v2\x12.podlaw.v1.OutcomeR\boutcomes\"\xc8\x02\n" +
	"\aOutcome\x12\x14\n" +
	"\x05order\x18\x01 \x03(\tR\x05order\x12\x18\n" +
	"\aallowed\x18\x02 \x01(\bR\aallowed\x12\x14\n" +
	"\x05stage\x18\x03 \x01(\tR\x05stage\x12.\n" +
	"\bfindings\x18\x04 \x03(\v2\x12.podlaw.v1.FindingR\bfindings\x12*\n" +
	"\x11findings_left_out\x18\x05 \x01(\x05R\x0ffindingsLeftOut\x12(\n" +
	"\x06values\x18\x06 \x03(\v2\x10.podlaw.v1.ValueR\x06values\x128\n" +
	"\vconclusions\x18\a \x01(\v2\x16.podlaw.v1.ConclusionsR\vconclusions\x12\x1f\n" +
	"\vother_first\x18\b \x01(\bR\n" +
	"otherFirst\x12\x16\n" +
	"\x06orders\x18\t \x01(\x05R\x06orders\"\xec\x06\n" +
	"\aVerdict\x12\x1c\n" +
	"\aallowed\x18\x01 \x01(\bB\x02\x18\x01R\aallowed\x12\x14\n" +
	"\x05stage\x18\x02 \x01(\tR\x05stage\x12\x12\n" +
	"\x04code\x18\x03 \x01(\x05R\x04code\x12.\n" +
	"\bfindings\x18\x04 \x03(\v2\x12.podlaw.v1.FindingR\bfindings\x12*\n" +
	"\x11findings_left_out\x18\x05 \x01(\x05R\x0ffindingsLeftOut\x12(\n" +
	"\x06values\x18\x06 \x03(\v2\x10.podlaw.v1.ValueR\x06values\x128\n" +
	"\vconclusions\x18\a \x01(\v2\x16.podlaw.v1.ConclusionsR\vconclusions\x12\x1e\n" +
	"\n" +
	"kubernetes\x18\b \x01(\tR\n" +
	"kubernetes\x12%\n" +
	"\x0epolicy_version\x18\t \x01(\tR\rpolicyVersion\x12#\n" +
	"\rpolicy_digest\x18\n" +
	" \x01(\tR\fpolicyDigest\x12-\n" +
	"\x03pod\x18\r \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\x03pod\x12'\n" +
	"\x05trace\x18\x10 \x03(\v2\x11.podlaw.v1.FiringR\x05trace\x12S\n" +
	"\x17persistent_volume_claim\x18\x0e \x01(\v2\x1b.podlaw.v1.KubernetesObjectR\x15persistentVolumeClaim\x12>\n" +
	"\flimit_ranges\x18\x0f \x03(\v2\x1b.podlaw.v1.KubernetesObjectR\vlimitRanges\x12(\n" +
	"\x06checks\x18\x11 \x03(\v2\x10.podlaw.v1.CheckR\x06checks\x12\x1d\n" +
	"\n" +
	"json_patch\x18\f \x01(\tR\tjsonPatch\x12\x16\n" +
	"\x06digest\x18\v \x01(\tR\x06digest\x12\x14\n" +
	"\x05order\x18\x12 \x03(\tR\x05order\x12-\n" +
	"\aon_node\x18\x13 \x01(\v2\x14.podlaw.v1.PodOnNodeR\x06onNode\x12.\n" +
	"\x13has_namespace_rules\x18\x1e \x01(\bR\x11hasNamespaceRules\x12*\n" +
	"\aremoved\x18\x1f \x03(\v2\x10.podlaw.v1.ValueR\aremoved\"\xd5\x01\n" +
	"\rRuleReference\x12\x18\n" +
	"\aruleset\x18\x01 \x01(\tR\aruleset\x12\x18\n" +
	"\aversion\x18\x02 \x01(\tR\aversion\x12\x12\n" +
	"\x04rule\x18\x03 \x01(\tR\x04rule\x12\x12\n" +
	"\x04case\x18\x04 \x01(\x05R\x04case\x12\x12\n" +
	"\x04file\x18\x05 \x01(\tR\x04file\x12\x12\n" +
	"\x04line\x18\x06 \x01(\x05R\x04line\x12\x14\n" +
	"\x05since\x18\a \x01(\tR\x05since\x12\x14\n" +
	"\x05until\x18\b \x01(\tR\x05until\x12\x14\n" +
	"\x05house\x18\t \x01(\bR\x05house\"\x92\x01\n" +
	"\n" +
	"Comparison\x12\x12\n" +
	"\x04left\x18\x01 \x01(\tR\x04left\x12\x1a\n" +
	"\boperator\x18\x02 \x01(\tR\boperator\x12\x14\n" +
	"\x05right\x18\x03 \x01(\tR\x05right\x12\x1d\n" +
	"\n" +
	"left_value\x18\x04 \x01(\tR\tleftValue\x12\x1f\n" +
	"\vright_value\x18\x05 \x01(\tR\n" +
	"rightValue\"\xf5\x02\n" +
	"\vExplanation\x12\x1f\n" +
	"\vlimit_range\x18\x01 \x01(\tR\n" +
	"limitRange\x12\x12\n" +
	"\x04item\x18\x02 \x01(\tR\x04item\x12\x18\n" +
	"\asubject\x18\x03 \x01(\tR\asubject\x12\x1a\n" +
	"\bresource\x18\x04 \x01(\tR\bresource\x12\x1a\n" +
	"\bobserved\x18\x05 \x01(\tR\bobserved\x12\x14\n" +
	"\x05bound\x18\x06 \x01(\tR\x05bound\x124\n" +
	"\x04more\x18\a \x03(\v2 .podlaw.v1.Explanation.MoreEntryR\x04more\x12\x0e\n" +
	"\x02at\x18\b \x01(\tR\x02at\x12\x19\n" +
	"\bat_least\x18\t \x01(\tR\aatLeast\x12\x17\n" +
	"\aat_most\x18\n" +
	" \x01(\tR\x06atMost\x12\x16\n" +
	"\x06budget\x18\v \x01(\tR\x06budget\x1a7\n" +
	"\tMoreEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\"\xfc\x04\n" +
	"\aFinding\x12\x12\n" +
	"\x04name\x18\x01 \x01(\tR\x04name\x12/\n" +
	"\bseverity\x18\x02 \x01(\x0e2\x13.podlaw.v1.SeverityR\bseverity\x12\x18\n" +
	"\asummary\x18\x03 \x01(\tR\asummary\x12\x18\n" +
	"\amessage\x18\x04 \x01(\tR\amessage\x12\x14\n" +
	"\x05field\x18\x05 \x01(\tR\x05field\x12\x12\n" +
	"\x04type\x18\x06 \x01(\tR\x04type\x12\x14\n" +
	"\x05stage\x18\a \x01(\tR\x05stage\x12,\n" +
	"\x04rule\x18\b \x01(\v2\x18.podlaw.v1.RuleReferenceR\x04rule\x128\n" +
	"\vexplanation\x18\t \x01(\v2\x16.podlaw.v1.ExplanationR\vexplanation\x127\n" +
	"\vcomparisons\x18\n" +
	" \x03(\v2\x15.podlaw.v1.ComparisonR\vcomparisons\x12\x1a\n" +
	"\breported\x18\v \x01(\bR\breported\x12\x12\n" +
	"\x04root\x18\f \x01(\tR\x04root\x122\n" +
	"\x06object\x18\r \x01(\v2\x1a.podlaw.v1.ObjectReferenceR\x06object\x12+\n" +
	"\achanges\x18\x0e \x03(\v2\x11.podlaw.v1.ChangeR\achanges\x12\x15\n" +
	"\x06no_fix\x18\x0f \x01(\tR\x05noFix\x12&\n" +
	"\x05place\x18\x10 \x01(\v2\x10.podlaw.v1.PlaceR\x05place\x12G\n" +
	"\x11alternative_steps\x18\x11 \x03(\v2\x1a.podlaw.v1.AlternativeStepR\x10alternativeSteps\"\x8b\x01\n" +
	"\x0fAlternativeStep\x12\x12\n" +
	"\x04text\x18\x01 \x01(\tR\x04text\x12\x12\n" +
	"\x04root\x18\x02 \x01(\tR\x04root\x12\x12\n" +
	"\x04path\x18\x03 \x01(\tR\x04path\x12\x14\n" +
	"\x05after\x18\x04 \x01(\tR\x05after\x12&\n" +
	"\x05place\x18\x05 \x01(\v2\x10.podlaw.v1.PlaceR\x05place\"W\n" +
	"\x0fObjectReference\x12\x12\n" +
	"\x04kind\x18\x01 \x01(\tR\x04kind\x12\x1c\n" +
	"\tnamespace\x18\x02 \x01(\tR\tnamespace\x12\x12\n" +
	"\x04name\x18\x03 \x01(\tR\x04name\"J\n" +
	"\x06Change\x12\x12\n" +
	"\x04path\x18\x01 \x01(\tR\x04path\x12\x16\n" +
	"\x06before\x18\x02 \x01(\tR\x06before\x12\x14\n" +
	"\x05after\x18\x03 \x01(\tR\x05after\"G\n" +
	"\x05Place\x12\x12\n" +
	"\x04file\x18\x01 \x01(\tR\x04file\x12\x12\n" +
	"\x04line\x18\x02 \x01(\x05R\x04line\x12\x16\n" +
	"\x06column\x18\x03 \x01(\x05R\x06column\"\xef\x01\n" +
	"\x06Origin\x12)\n" +
	"\x04kind\x18\x01 \x01(\x0e2\x15.podlaw.v1.OriginKindR\x04kind\x12\x16\n" +
	"\x06source\x18\x02 \x01(\tR\x06source\x12\x1f\n" +
	"\vsource_name\x18\x03 \x01(\tR\n" +
	"sourceName\x12,\n" +
	"\x04rule\x18\x04 \x01(\v2\x18.podlaw.v1.RuleReferenceR\x04rule\x12+\n" +
	"\aearlier\x18\x05 \x01(\v2\x11.podlaw.v1.OriginR\aearlier\x12&\n" +
	"\x05place\x18\x06 \x01(\v2\x10.podlaw.v1.PlaceR\x05place\"\xa6\x01\n" +
	"\x05Value\x12\x12\n" +
	"\x04path\x18\x01 \x01(\tR\x04path\x12\x18\n" +
	"\asubject\x18\x02 \x01(\tR\asubject\x12\x12\n" +
	"\x04list\x18\x03 \x01(\tR\x04list\x12\x1a\n" +
	"\bresource\x18\x04 \x01(\tR\bresource\x12\x14\n" +
	"\x05value\x18\x05 \x01(\tR\x05value\x12)\n" +
	"\x06origin\x18\x06 \x01(\v2\x11.podlaw.v1.OriginR\x06origin\"\xd1\x06\n" +
	"\vConclusions\x12\x1b\n" +
	"\tqos_class\x18\x01 \x01(\tR\bqosClass\x12\x1e\n" +
	"\n" +
	"annotation\x18\x02 \x01(\tR\n" +
	"annotation\x12J\n" +
	"\fpod_requests\x18\x03 \x03(\v2'.podlaw.v1.Conclusions.PodRequestsEntryR\vpodRequests\x12D\n" +
	"\n" +
	"pod_limits\x18\x04 \x03(\v2%.podlaw.v1.Conclusions.PodLimitsEntryR\tpodLimits\x12m\n" +
	"\x19limit_ranger_pod_requests\x18\x05 \x03(\v22.podlaw.v1.Conclusions.LimitRangerPodRequestsEntryR\x16limitRangerPodRequests\x12g\n" +
	"\x17limit_ranger_pod_limits\x18\x06 \x03(\v20.podlaw.v1.Conclusions.LimitRangerPodLimitsEntryR\x14limitRangerPodLimits\x124\n" +
	"\x04more\x18c \x03(\v2 .podlaw.v1.Conclusions.MoreEntryR\x04more\x1a>\n" +
	"\x10PodRequestsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\x1a<\n" +
	"\x0ePodLimitsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\x1aI\n" +
	"\x1bLimitRangerPodRequestsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\x1aG\n" +
	"\x19LimitRangerPodLimitsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\x1aS\n" +
	"\tMoreEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x120\n" +
	"\x05value\x18\x02 \x01(\v2\x1a.podlaw.v1.OtherConclusionR\x05value:\x028\x01\"\xce\x01\n" +
	"\x0fOtherConclusion\x12\x12\n" +
	"\x04text\x18\x01 \x01(\tR\x04text\x12A\n" +
	"\aentries\x18\x02 \x03(\v2'.podlaw.v1.OtherConclusion.EntriesEntryR\aentries\x12\x14\n" +
	"\x05items\x18\x03 \x03(\tR\x05items\x12\x12\n" +
	"\x04json\x18\x04 \x01(\tR\x04json\x1a:\n" +
	"\fEntriesEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\"\xc5\x02\n" +
	"\x06Firing\x12\x14\n" +
	"\x05stage\x18\x01 \x01(\tR\x05stage\x12,\n" +
	"\x04rule\x18\x02 \x01(\v2\x18.podlaw.v1.RuleReferenceR\x04rule\x12;\n" +
	"\bbindings\x18\x03 \x03(\v2\x1f.podlaw.v1.Firing.BindingsEntryR\bbindings\x12\x16\n" +
	"\x06effect\x18\x04 \x01(\tR\x06effect\x127\n" +
	"\vcomparisons\x18\x05 \x03(\v2\x15.podlaw.v1.ComparisonR\vcomparisons\x12\x16\n" +
	"\x06target\x18\x06 \x01(\tR\x06target\x12\x14\n" +
	"\x05value\x18\a \x01(\tR\x05value\x1a;\n" +
	"\rBindingsEntry\x12\x10\n" +
	"\x03key\x18\x01 \x01(\tR\x03key\x12\x14\n" +
	"\x05value\x18\x02 \x01(\tR\x05value:\x028\x01\"\xbe\x01\n" +
	"\x05Check\x12\x14\n" +
	"\x05stage\x18\x01 \x01(\tR\x05stage\x12,\n" +
	"\x04rule\x18\x02 \x01(\v2\x18.podlaw.v1.RuleReferenceR\x04rule\x128\n" +
	"\vexplanation\x18\x03 \x01(\v2\x16.podlaw.v1.ExplanationR\vexplanation\x127\n" +
	"\vcomparisons\x18\x04 \x03(\v2\x15.podlaw.v1.ComparisonR\vcomparisons\"W\n" +
	"\x15DescribePolicyRequest\x12\x16\n" +
	"\x06policy\x18\x01 \x01(\tR\x06policy\x12&\n" +
	"\x0ffield_reads_for\x18\x02 \x01(\tR\rfieldReadsFor\"j\n" +
	"\x16DescribePolicyResponse\x124\n" +
	"\x06policy\x18\x01 \x01(\v2\x1c.podlaw.v1.PolicyDescriptionR\x06policy\x12\x1a\n" +
	"\bversions\x18\x02 \x03(\tR\bversions\"\x88\x04\n" +
	"\x11PolicyDescription\x12\x18\n" +
	"\aversion\x18\x01 \x01(\tR\aversion\x12\x16\n" +
	"\x06digest\x18\x02 \x01(\tR\x06digest\x123\n" +
	"\x06minors\x18\x03 \x03(\v2\x1b.podlaw.v1.MinorDescriptionR\x06minors\x12-\n" +
	"\x12default_kubernetes\x18\x04 \x01(\tR\x11defaultKubernetes\x12\x1e\n" +
	"\n" +
	"operations\x18\x05 \x03(\tR\n" +
	"operations\x12<\n" +
	"\tquestions\x18\x06 \x03(\v2\x1e.podlaw.v1.QuestionDescriptionR\tquestions\x12\x16\n" +
	"\x06facets\x18\a \x03(\tR\x06facets\x12:\n" +
	"\trule_sets\x18\b \x03(\v2\x1d.podlaw.v1.RuleSetDescriptionR\bruleSets\x12'\n" +
	"\x0finternal_facets\x18\t \x03(\tR\x0einternalFacets\x12!\n" +
	"\fhouse_inputs\x18\n" +
	" \x03(\tR\vhouseInputs\x126\n" +
	"\vfield_reads\x18\v \x01(\v2\x15.podlaw.v1.FieldReadsR\n" +
	"fieldReads\x12'\n" +
	"\x0fearlier_digests\x18\f \x03(\tR\x0eearlierDigests\":\n" +
	"\n" +
	"FieldReads\x12,\n" +
	"\x06fields\x18\x01 \x03(\v2\x14.podlaw.v1.FieldReadR\x06fields\"\x9e\x01\n" +
	"\tFieldRead\x12\x14\n" +
	"\x05input\x18\x01 \x01(\tR\x05input\x12\x12\n" +
	"\x04path\x18\x02 \x03(\tR\x04path\x12\x1d\n" +
	"\n" +
	"about_node\x18\x03 \x01(\bR\taboutNode\x12\x1f\n" +
	"\vholds_texts\x18\x04 \x01(\bR\n" +
	"holdsTexts\x12'\n" +
	"\x04uses\x18\x05 \x03(\v2\x13.podlaw.v1.FieldUseR\x04uses\"{\n" +
	"\bFieldUse\x12\x1e\n" +
	"\n" +
	"operations\x18\x01 \x03(\tR\n" +
	"operations\x12\x14\n" +
	"\x05needs\x18\x02 \x03(\tR\x05needs\x12\x1f\n" +
	"\vwhole_value\x18\x03 \x01(\bR\n" +
	"wholeValue\x12\x18\n" +
	"\aentries\x18\x04 \x03(\tR\aentries\"J\n" +
	"\x10MinorDescription\x12\x1e\n" +
	"\n" +
	"kubernetes\x18\x01 \x01(\tR\n" +
	"kubernetes\x12\x16\n" +
	"\x06digest\x18\x02 \x01(\tR\x06digest\"q\n" +
	"\x13QuestionDescription\x12\x12\n" +
	"\x04name\x18\x01 \x01(\tR\x04name\x12\x14\n" +
	"\x05about\x18\x02 \x01(\tR\x05about\x12\x14\n" +
	"\x05needs\x18\x03 \x03(\tR\x05needs\x12\x1a\n" +
	"\binternal\x18\x04 \x01(\bR\binternal\"n\n" +
	"\x12RuleSetDescription\x12\x12\n" +
	"\x04name\x18\x01 \x01(\tR\x04name\x12\x18\n" +
	"\aversion\x18\x02 \x01(\tR\aversion\x12\x14\n" +
	"\x05about\x18\x03 \x01(\tR\x05about\x12\x14\n" +
	"\x05rules\x18\x04 \x01(\x05R\x05rules*f\n" +
	"\tOperation\x12\x19\n" +
	"\x15OPERATION_UNSPECIFIED\x10\x00\x12\x14\n" +
	"\x10OPERATION_CREATE\x10\x01\x12\x14\n" +
	"\x10OPERATION_UPDATE\x10\x02\x12\x12\n" +
	"\x0eOPERATION_BIND\x10\x03*Z\n" +
	"\n" +
	"TraceLevel\x12\x1b\n" +
	"\x17TRACE_LEVEL_UNSPECIFIED\x10\x00\x12\x16\n" +
	"\x12TRACE_LEVEL_CHECKS\x10\x01\x12\x17\n" +
	"\x13TRACE_LEVEL_FIRINGS\x10\x02*q\n" +
	"\tAdmission\x12\x19\n" +
	"\x15ADMISSION_UNSPECIFIED\x10\x00\x12\x16\n" +
	"\x12ADMISSION_ADMITTED\x10\x01\x12\x16\n" +
	"\x12ADMISSION_REJECTED\x10\x02\x12\x19\n" +
	"\x15ADMISSION_NOT_CHECKED\x10\x03*]\n" +
	"\bDecision\x12\x18\n" +
	"\x14DECISION_UNSPECIFIED\x10\x00\x12\x10\n" +
	"\fDECISION_YES\x10\x01\x12\x0f\n" +
	"\vDECISION_NO\x10\x02\x12\x14\n" +
	"\x10DECISION_UNKNOWN\x10\x03*P\n" +
	"\bSeverity\x12\x18\n" +
	"\x14SEVERITY_UNSPECIFIED\x10\x00\x12\x14\n" +
	"\x10SEVERITY_REFUSED\x10\x01\x12\x14\n" +
	"\x10SEVERITY_WARNING\x10\x02*\x8c\x01\n" +
	"\n" +
	"OriginKind\x12\x1b\n" +
	"\x17ORIGIN_KIND_UNSPECIFIED\x10\x00\x12\x18\n" +
	"\x14ORIGIN_KIND_DECLARED\x10\x01\x12\x16\n" +
	"\x12ORIGIN_KIND_COPIED\x10\x02\x12\x16\n" +
	"\x12ORIGIN_KIND_FILLED\x10\x03\x12\x17\n" +
	"\x13ORIGIN_KIND_REMOVED\x10\x042\xdf\x02\n" +
	"\rPolicyService\x12C\n" +
	"\bEvaluate\x12\x1a.podlaw.v1.EvaluateRequest\x1a\x1b.podlaw.v1.EvaluateResponse\x12R\n" +
	"\rBatchEvaluate\x12\x1f.podlaw.v1.BatchEvaluateRequest\x1a .podlaw.v1.BatchEvaluateResponse\x12^\n" +
	"\x11EvaluateManifests\x12#.podlaw.v1.EvaluateManifestsRequest\x1a$.podlaw.v1.EvaluateManifestsResponse\x12U\n" +
	"\x0eDescribePolicy\x12 .podlaw.v1.DescribePolicyRequest\x1a!.podlaw.v1.DescribePolicyResponseB,\n" +
	"\tpodlaw.v1P\x01Z\x1dpodlaw.dev/client/v1;podlawv1b\x06proto3"

var (
	file_podlaw_v1_policy_proto_rawDescOnce sync.Once
	file_podlaw_v1_policy_proto_rawDescData []byte
)

func file_podlaw_v1_policy_proto_rawDescGZIP() []byte {
	file_podlaw_v1_policy_proto_rawDescOnce.Do(func() {
		file_podlaw_v1_policy_proto_rawDescData = protoimpl.X.CompressGZIP(unsafe.Slice(unsafe.StringData(file_podlaw_v1_policy_proto_rawDesc), len(file_podlaw_v1_policy_proto_rawDesc)))
	})
	return file_podlaw_v1_policy_proto_rawDescData
}

var file_podlaw_v1_policy_proto_enumTypes = make([]protoimpl.EnumInfo, 6)
var file_podlaw_v1_policy_proto_msgTypes = make([]protoimpl.MessageInfo, 87)
var file_podlaw_v1_policy_proto_goTypes = []any{
	(Operation)(0),                    // 0: podlaw.v1.Operation
	(TraceLevel)(0),                   // 1: podlaw.v1.TraceLevel
	(Admission)(0),                    // 2: podlaw.v1.Admission
	(Decision)(0),                     // 3: podlaw.v1.Decision
	(Severity)(0),                     // 4: podlaw.v1.Severity
	(OriginKind)(0),                   // 5: podlaw.v1.OriginKind
	(*EvaluateRequest)(nil),           // 6: podlaw.v1.EvaluateRequest
	(*ManifestVariables)(nil),         // 7: podlaw.v1.ManifestVariables
	(*NamespaceObject)(nil),           // 8: podlaw.v1.NamespaceObject
	(*EvaluatedTemplate)(nil),         // 9: podlaw.v1.EvaluatedTemplate
	(*User)(nil),                      // 10: podlaw.v1.User
	(*KubernetesObject)(nil),          // 11: podlaw.v1.KubernetesObject
	(*NodeState)(nil),                 // 12: podlaw.v1.NodeState
	(*DiskInfo)(nil),                  // 13: podlaw.v1.DiskInfo
	(*EvaluateResponse)(nil),          // 14: podlaw.v1.EvaluateResponse
	(*BatchEvaluateRequest)(nil),      // 15: podlaw.v1.BatchEvaluateRequest
	(*BatchEvaluateResponse)(nil),     // 16: podlaw.v1.BatchEvaluateResponse
	(*BatchResult)(nil),               // 17: podlaw.v1.BatchResult
	(*EvaluateManifestsRequest)(nil),  // 18: podlaw.v1.EvaluateManifestsRequest
	(*ManifestFile)(nil),              // 19: podlaw.v1.ManifestFile
	(*EvaluateManifestsResponse)(nil), // 20: podlaw.v1.EvaluateManifestsResponse
	(*Notice)(nil),                    // 21: podlaw.v1.Notice
	(*ObjectAnswer)(nil),              // 22: podlaw.v1.ObjectAnswer
	(*VersionComparison)(nil),         // 23: podlaw.v1.VersionComparison
	(*VerdictDifference)(nil),         // 24: podlaw.v1.VerdictDifference
	(*TextEdit)(nil),                  // 25: podlaw.v1.TextEdit
	(*Answer)(nil),                    // 26: podlaw.v1.Answer
	(*NodeReport)(nil),                // 27: podlaw.v1.NodeReport
	(*Pressure)(nil),                  // 28: podlaw.v1.Pressure
	(*Consumer)(nil),                  // 29: podlaw.v1.Consumer
	(*PodOnNode)(nil),                 // 30: podlaw.v1.PodOnNode
	(*UsageThreshold)(nil),            // 31: podlaw.v1.UsageThreshold
	(*Remark)(nil),                    // 32: podlaw.v1.Remark
	(*Unknown)(nil),                   // 33: podlaw.v1.Unknown
	(*QualityOfService)(nil),          // 34: podlaw.v1.QualityOfService
	(*Fit)(nil),                       // 35: podlaw.v1.Fit
	(*ResourceFit)(nil),               // 36: podlaw.v1.ResourceFit
	(*ContainerOnNode)(nil),           // 37: podlaw.v1.ContainerOnNode
	(*Cgroup)(nil),                    // 38: podlaw.v1.Cgroup
	(*LocalStorage)(nil),              // 39: podlaw.v1.LocalStorage
	(*StorageTerm)(nil),               // 40: podlaw.v1.StorageTerm
	(*StorageUse)(nil),                // 41: podlaw.v1.StorageUse
	(*StorageCheck)(nil),              // 42: podlaw.v1.StorageCheck
	(*Eviction)(nil),                  // 43: podlaw.v1.Eviction
	(*Victim)(nil),                    // 44: podlaw.v1.Victim
	(*EvictionRank)(nil),              // 45: podlaw.v1.EvictionRank
	(*Orders)(nil),                    // 46: podlaw.v1.Orders
	(*Outcome)(nil),                   // 47: podlaw.v1.Outcome
	(*Verdict)(nil),                   // 48: podlaw.v1.Verdict
	(*RuleReference)(nil),             // 49: podlaw.v1.RuleReference
	(*Comparison)(nil),                // 50: podlaw.v1.Comparison
	(*Explanation)(nil),               // 51: podlaw.v1.Explanation
	(*Finding)(nil),                   // 52: podlaw.v1.Finding
	(*AlternativeStep)(nil),           // 53: podlaw.v1.AlternativeStep
	(*ObjectReference)(nil),           // 54: podlaw.v1.ObjectReference
	(*Change)(nil),                    // 55: podlaw.v1.Change
	(*Place)(nil),                     // 56: podlaw.v1.Place
	(*Origin)(nil),                    // 57: podlaw.v1.Origin
	(*Value)(nil),                     // 58: podlaw.v1.Value
	(*Conclusions)(nil),               // 59: podlaw.v1.Conclusions
	(*OtherConclusion)(nil),           // 60: podlaw.v1.OtherConclusion
	(*Firing)(nil),                    // 61: podlaw.v1.Firing
	(*Check)(nil),                     // 62: podlaw.v1.Check
	(*DescribePolicyRequest)(nil),     // 63: podlaw.v1.DescribePolicyRequest
	(*DescribePolicyResponse)(nil),    // 64: podlaw.v1.DescribePolicyResponse
	(*PolicyDescription)(nil),         // 65: podlaw.v1.PolicyDescription
	(*FieldReads)(nil),                // 66: podlaw.v1.FieldReads
	(*FieldRead)(nil),                 // 67: podlaw.v1.FieldRead
	(*FieldUse)(nil),                  // 68: podlaw.v1.FieldUse
	(*MinorDescription)(nil),          // 69: podlaw.v1.MinorDescription
	(*QuestionDescription)(nil),       // 70: podlaw.v1.QuestionDescription
	(*RuleSetDescription)(nil),        // 71: podlaw.v1.RuleSetDescription
	nil,                               // 72: podlaw.v1.ManifestVariables.WrittenNamesEntry
	nil,                               // 73: podlaw.v1.EvaluatedTemplate.PodRequestsEntry
	nil,                               // 74: podlaw.v1.EvaluatedTemplate.PodLimitsEntry
	nil,                               // 75: podlaw.v1.EvaluatedTemplate.QuotaUsageEntry
	nil,                               // 76: podlaw.v1.NodeState.AssumedUsageEntry
	nil,                               // 77: podlaw.v1.NodeState.MemoriesEntry
	nil,                               // 78: podlaw.v1.EvaluateManifestsResponse.SkippedEntry
	nil,                               // 79: podlaw.v1.PodOnNode.RequestsEntry
	nil,                               // 80: podlaw.v1.PodOnNode.LimitsEntry
	nil,                               // 81: podlaw.v1.PodOnNode.MemoryVolumesEntry
	nil,                               // 82: podlaw.v1.ContainerOnNode.RequestsEntry
	nil,                               // 83: podlaw.v1.ContainerOnNode.LimitsEntry
	nil,                               // 84: podlaw.v1.Eviction.ToReclaimEntry
	nil,                               // 85: podlaw.v1.Explanation.MoreEntry
	nil,                               // 86: podlaw.v1.Conclusions.PodRequestsEntry
	nil,                               // 87: podlaw.v1.Conclusions.PodLimitsEntry
	nil,                               // 88: podlaw.v1.Conclusions.LimitRangerPodRequestsEntry
	nil,                               // 89: podlaw.v1.Conclusions.LimitRangerPodLimitsEntry
	nil,                               // 90: podlaw.v1.Conclusions.MoreEntry
	nil,                               // 91: podlaw.v1.OtherConclusion.EntriesEntry
	nil,                               // 92: podlaw.v1.Firing.BindingsEntry
	(*v1.Pod)(nil),                    // 93: podlaw.core.v1.Pod
	(*v1.PersistentVolumeClaim)(nil),  // 94: podlaw.core.v1.PersistentVolumeClaim
	(*v1.LimitRange)(nil),             // 95: podlaw.core.v1.LimitRange
	(*v1.Node)(nil),                   // 96: podlaw.core.v1.Node
	(*status.Status)(nil),             // 97: google.rpc.Status
}
var file_podlaw_v1_policy_proto_depIdxs = []int32{
	11,  // 0: podlaw.v1.EvaluateRequest.pod:type_name -> podlaw.v1.KubernetesObject
	11,  // 1: podlaw.v1.EvaluateRequest.limit_ranges:type_name -> podlaw.v1.KubernetesObject
	12,  // 2: podlaw.v1.EvaluateRequest.node:type_name -> podlaw.v1.NodeState
	1,   // 3: podlaw.v1.EvaluateRequest.trace:type_name -> podlaw.v1.TraceLevel
	11,  // 4: podlaw.v1.EvaluateRequest.persistent_volume_claim:type_name -> podlaw.v1.KubernetesObject
	0,   // 5: podlaw.v1.EvaluateRequest.operation:type_name -> podlaw.v1.Operation
	11,  // 6: podlaw.v1.EvaluateRequest.old_object:type_name -> podlaw.v1.KubernetesObject
	11,  // 7: podlaw.v1.EvaluateRequest.namespace:type_name -> podlaw.v1.KubernetesObject
	10,  // 8: podlaw.v1.EvaluateRequest.user:type_name -> podlaw.v1.User
	11,  // 9: podlaw.v1.EvaluateRequest.owner:type_name -> podlaw.v1.KubernetesObject
	11,  // 10: podlaw.v1.EvaluateRequest.priority_class:type_name -> podlaw.v1.KubernetesObject
	11,  // 11: podlaw.v1.EvaluateRequest.runtime_class:type_name -> podlaw.v1.KubernetesObject
	11,  // 12: podlaw.v1.EvaluateRequest.resource_quotas:type_name -> podlaw.v1.KubernetesObject
	8,   // 13: podlaw.v1.EvaluateRequest.objects:type_name -> podlaw.v1.NamespaceObject
	7,   // 14: podlaw.v1.EvaluateRequest.manifest_variables:type_name -> podlaw.v1.ManifestVariables
	72,  // 15: podlaw.v1.ManifestVariables.written_names:type_name -> podlaw.v1.ManifestVariables.WrittenNamesEntry
	11,  // 16: podlaw.v1.NamespaceObject.object:type_name -> podlaw.v1.KubernetesObject
	9,   // 17: podlaw.v1.NamespaceObject.templates:type_name -> podlaw.v1.EvaluatedTemplate
	8,   // 18: podlaw.v1.NamespaceObject.stored:type_name -> podlaw.v1.NamespaceObject
	11,  // 19: podlaw.v1.EvaluatedTemplate.object:type_name -> podlaw.v1.KubernetesObject
	73,  // 20: podlaw.v1.EvaluatedTemplate.pod_requests:type_name -> podlaw.v1.EvaluatedTemplate.PodRequestsEntry
	74,  // 21: podlaw.v1.EvaluatedTemplate.pod_limits:type_name -> podlaw.v1.EvaluatedTemplate.PodLimitsEntry
	75,  // 22: podlaw.v1.EvaluatedTemplate.quota_usage:type_name -> podlaw.v1.EvaluatedTemplate.QuotaUsageEntry
	52,  // 23: podlaw.v1.EvaluatedTemplate.errors:type_name -> podlaw.v1.Finding
	58,  // 24: podlaw.v1.EvaluatedTemplate.defaults:type_name -> podlaw.v1.Value
	93,  // 25: podlaw.v1.KubernetesObject.pod:type_name -> podlaw.core.v1.Pod
	94,  // 26: podlaw.v1.KubernetesObject.persistent_volume_claim:type_name -> podlaw.core.v1.PersistentVolumeClaim
	95,  // 27: podlaw.v1.KubernetesObject.limit_range:type_name -> podlaw.core.v1.LimitRange
	96,  // 28: podlaw.v1.KubernetesObject.node:type_name -> podlaw.core.v1.Node
	11,  // 29: podlaw.v1.NodeState.node:type_name -> podlaw.v1.KubernetesObject
	11,  // 30: podlaw.v1.NodeState.pods:type_name -> podlaw.v1.KubernetesObject
	76,  // 31: podlaw.v1.NodeState.assumed_usage:type_name -> podlaw.v1.NodeState.AssumedUsageEntry
	13,  // 32: podlaw.v1.NodeState.disk_info:type_name -> podlaw.v1.DiskInfo
	77,  // 33: podlaw.v1.NodeState.memories:type_name -> podlaw.v1.NodeState.MemoriesEntry
	2,   // 34: podlaw.v1.EvaluateResponse.outcome:type_name -> podlaw.v1.Admission
	48,  // 35: podlaw.v1.EvaluateResponse.verdict:type_name -> podlaw.v1.Verdict
	46,  // 36: podlaw.v1.EvaluateResponse.orders:type_name -> podlaw.v1.Orders
	26,  // 37: podlaw.v1.EvaluateResponse.answers:type_name -> podlaw.v1.Answer
	27,  // 38: podlaw.v1.EvaluateResponse.node_report:type_name -> podlaw.v1.NodeReport
	48,  // 39: podlaw.v1.EvaluateResponse.after_changes:type_name -> podlaw.v1.Verdict
	48,  // 40: podlaw.v1.EvaluateResponse.without_cuts:type_name -> podlaw.v1.Verdict
	6,   // 41: podlaw.v1.BatchEvaluateRequest.requests:type_name -> podlaw.v1.EvaluateRequest
	11,  // 42: podlaw.v1.BatchEvaluateRequest.limit_ranges:type_name -> podlaw.v1.KubernetesObject
	17,  // 43: podlaw.v1.BatchEvaluateResponse.results:type_name -> podlaw.v1.BatchResult
	14,  // 44: podlaw.v1.BatchResult.response:type_name -> podlaw.v1.EvaluateResponse
	97,  // 45: podlaw.v1.BatchResult.error:type_name -> google.rpc.Status
	19,  // 46: podlaw.v1.EvaluateManifestsRequest.files:type_name -> podlaw.v1.ManifestFile
	1,   // 47: podlaw.v1.EvaluateManifestsRequest.trace:type_name -> podlaw.v1.TraceLevel
	12,  // 48: podlaw.v1.EvaluateManifestsRequest.node:type_name -> podlaw.v1.NodeState
	10,  // 49: podlaw.v1.EvaluateManifestsRequest.user:type_name -> podlaw.v1.User
	22,  // 50: podlaw.v1.EvaluateManifestsResponse.objects:type_name -> podlaw.v1.ObjectAnswer
	78,  // 51: podlaw.v1.EvaluateManifestsResponse.skipped:type_name -> podlaw.v1.EvaluateManifestsResponse.SkippedEntry
	27,  // 52: podlaw.v1.EvaluateManifestsResponse.node_report:type_name -> podlaw.v1.NodeReport
	2,   // 53: podlaw.v1.EvaluateManifestsResponse.outcome:type_name -> podlaw.v1.Admission
	21,  // 54: podlaw.v1.EvaluateManifestsResponse.not_checked:type_name -> podlaw.v1.Notice
	21,  // 55: podlaw.v1.EvaluateManifestsResponse.warnings:type_name -> podlaw.v1.Notice
	56,  // 56: podlaw.v1.Notice.place:type_name -> podlaw.v1.Place
	56,  // 57: podlaw.v1.ObjectAnswer.place:type_name -> podlaw.v1.Place
	48,  // 58: podlaw.v1.ObjectAnswer.verdict:type_name -> podlaw.v1.Verdict
	46,  // 59: podlaw.v1.ObjectAnswer.orders:type_name -> podlaw.v1.Orders
	25,  // 60: podlaw.v1.ObjectAnswer.edits:type_name -> podlaw.v1.TextEdit
	26,  // 61: podlaw.v1.ObjectAnswer.answers:type_name -> podlaw.v1.Answer
	23,  // 62: podlaw.v1.ObjectAnswer.comparison:type_name -> podlaw.v1.VersionComparison
	2,   // 63: podlaw.v1.ObjectAnswer.outcome:type_name -> podlaw.v1.Admission
	24,  // 64: podlaw.v1.VersionComparison.differences:type_name -> podlaw.v1.VerdictDifference
	49,  // 65: podlaw.v1.VersionComparison.cause:type_name -> podlaw.v1.RuleReference
	56,  // 66: podlaw.v1.TextEdit.place:type_name -> podlaw.v1.Place
	48,  // 67: podlaw.v1.Answer.verdict:type_name -> podlaw.v1.Verdict
	30,  // 68: podlaw.v1.NodeReport.pods:type_name -> podlaw.v1.PodOnNode
	52,  // 69: podlaw.v1.NodeReport.findings:type_name -> podlaw.v1.Finding
	28,  // 70: podlaw.v1.NodeReport.pressures:type_name -> podlaw.v1.Pressure
	29,  // 71: podlaw.v1.Pressure.pods:type_name -> podlaw.v1.Consumer
	29,  // 72: podlaw.v1.Pressure.outside_pods:type_name -> podlaw.v1.Consumer
	29,  // 73: podlaw.v1.Consumer.parts:type_name -> podlaw.v1.Consumer
	54,  // 74: podlaw.v1.PodOnNode.object:type_name -> podlaw.v1.ObjectReference
	34,  // 75: podlaw.v1.PodOnNode.qos:type_name -> podlaw.v1.QualityOfService
	79,  // 76: podlaw.v1.PodOnNode.requests:type_name -> podlaw.v1.PodOnNode.RequestsEntry
	80,  // 77: podlaw.v1.PodOnNode.limits:type_name -> podlaw.v1.PodOnNode.LimitsEntry
	35,  // 78: podlaw.v1.PodOnNode.fit:type_name -> podlaw.v1.Fit
	38,  // 79: podlaw.v1.PodOnNode.cgroup:type_name -> podlaw.v1.Cgroup
	37,  // 80: podlaw.v1.PodOnNode.containers:type_name -> podlaw.v1.ContainerOnNode
	81,  // 81: podlaw.v1.PodOnNode.memory_volumes:type_name -> podlaw.v1.PodOnNode.MemoryVolumesEntry
	39,  // 82: podlaw.v1.PodOnNode.storage:type_name -> podlaw.v1.LocalStorage
	43,  // 83: podlaw.v1.PodOnNode.eviction:type_name -> podlaw.v1.Eviction
	45,  // 84: podlaw.v1.PodOnNode.ranks:type_name -> podlaw.v1.EvictionRank
	52,  // 85: podlaw.v1.PodOnNode.findings:type_name -> podlaw.v1.Finding
	33,  // 86: podlaw.v1.PodOnNode.unknown:type_name -> podlaw.v1.Unknown
	30,  // 87: podlaw.v1.PodOnNode.after_fix:type_name -> podlaw.v1.PodOnNode
	32,  // 88: podlaw.v1.PodOnNode.remarks:type_name -> podlaw.v1.Remark
	31,  // 89: podlaw.v1.PodOnNode.usage_thresholds:type_name -> podlaw.v1.UsageThreshold
	3,   // 90: podlaw.v1.UsageThreshold.can_be_first:type_name -> podlaw.v1.Decision
	3,   // 91: podlaw.v1.Fit.fits:type_name -> podlaw.v1.Decision
	36,  // 92: podlaw.v1.Fit.resources:type_name -> podlaw.v1.ResourceFit
	38,  // 93: podlaw.v1.ContainerOnNode.cgroup:type_name -> podlaw.v1.Cgroup
	82,  // 94: podlaw.v1.ContainerOnNode.requests:type_name -> podlaw.v1.ContainerOnNode.RequestsEntry
	83,  // 95: podlaw.v1.ContainerOnNode.limits:type_name -> podlaw.v1.ContainerOnNode.LimitsEntry
	40,  // 96: podlaw.v1.LocalStorage.budget_terms:type_name -> podlaw.v1.StorageTerm
	41,  // 97: podlaw.v1.LocalStorage.uses:type_name -> podlaw.v1.StorageUse
	40,  // 98: podlaw.v1.LocalStorage.usage_terms:type_name -> podlaw.v1.StorageTerm
	42,  // 99: podlaw.v1.LocalStorage.checks:type_name -> podlaw.v1.StorageCheck
	3,   // 100: podlaw.v1.Eviction.evicted:type_name -> podlaw.v1.Decision
	3,   // 101: podlaw.v1.Eviction.first_cycle:type_name -> podlaw.v1.Decision
	44,  // 102: podlaw.v1.Eviction.victims:type_name -> podlaw.v1.Victim
	84,  // 103: podlaw.v1.Eviction.to_reclaim:type_name -> podlaw.v1.Eviction.ToReclaimEntry
	3,   // 104: podlaw.v1.Victim.evicted:type_name -> podlaw.v1.Decision
	47,  // 105: podlaw.v1.Orders.outcomes:type_name -> podlaw.v1.Outcome
	52,  // 106: podlaw.v1.Outcome.findings:type_name -> podlaw.v1.Finding
	58,  // 107: podlaw.v1.Outcome.values:type_name -> podlaw.v1.Value
	59,  // 108: podlaw.v1.Outcome.conclusions:type_name -> podlaw.v1.Conclusions
	52,  // 109: podlaw.v1.Verdict.findings:type_name -> podlaw.v1.Finding
	58,  // 110: podlaw.v1.Verdict.values:type_name -> podlaw.v1.Value
	59,  // 111: podlaw.v1.Verdict.conclusions:type_name -> podlaw.v1.Conclusions
	11,  // 112: podlaw.v1.Verdict.pod:type_name -> podlaw.v1.KubernetesObject
	61,  // 113: podlaw.v1.Verdict.trace:type_name -> podlaw.v1.Firing
	11,  // 114: podlaw.v1.Verdict.persistent_volume_claim:type_name -> podlaw.v1.KubernetesObject
	11,  // 115: podlaw.v1.Verdict.limit_ranges:type_name -> podlaw.v1.KubernetesObject
	62,  // 116: podlaw.v1.Verdict.checks:type_name -> podlaw.v1.Check
	30,  // 117: podlaw.v1.Verdict.on_node:type_name -> podlaw.v1.PodOnNode
	58,  // 118: podlaw.v1.Verdict.removed:type_name -> podlaw.v1.Value
	85,  // 119: podlaw.v1.Explanation.more:type_name -> podlaw.v1.Explanation.MoreEntry
	4,   // 120: podlaw.v1.Finding.severity:type_name -> podlaw.v1.Severity
	49,  // 121: podlaw.v1.Finding.rule:type_name -> podlaw.v1.RuleReference
	51,  // 122: podlaw.v1.Finding.explanation:type_name -> podlaw.v1.Explanation
	50,  // 123: podlaw.v1.Finding.comparisons:type_name -> podlaw.v1.Comparison
	54,  // 124: podlaw.v1.Finding.object:type_name -> podlaw.v1.ObjectReference
	55,  // 125: podlaw.v1.Finding.changes:type_name -> podlaw.v1.Change
	56,  // 126: podlaw.v1.Finding.place:type_name -> podlaw.v1.Place
	53,  // 127: podlaw.v1.Finding.alternative_steps:type_name -> podlaw.v1.AlternativeStep
	56,  // 128: podlaw.v1.AlternativeStep.place:type_name -> podlaw.v1.Place
	5,   // 129: podlaw.v1.Origin.kind:type_name -> podlaw.v1.OriginKind
	49,  // 130: podlaw.v1.Origin.rule:type_name -> podlaw.v1.RuleReference
	57,  // 131: podlaw.v1.Origin.earlier:type_name -> podlaw.v1.Origin
	56,  // 132: podlaw.v1.Origin.place:type_name -> podlaw.v1.Place
	57,  // 133: podlaw.v1.Value.origin:type_name -> podlaw.v1.Origin
	86,  // 134: podlaw.v1.Conclusions.pod_requests:type_name -> podlaw.v1.Conclusions.PodRequestsEntry
	87,  // 135: podlaw.v1.Conclusions.pod_limits:type_name -> podlaw.v1.Conclusions.PodLimitsEntry
	88,  // 136: podlaw.v1.Conclusions.limit_ranger_pod_requests:type_name -> podlaw.v1.Conclusions.LimitRangerPodRequestsEntry
	89,  // 137: podlaw.v1.Conclusions.limit_ranger_pod_limits:type_name -> podlaw.v1.Conclusions.LimitRangerPodLimitsEntry
	90,  // 138: podlaw.v1.Conclusions.more:type_name -> podlaw.v1.Conclusions.MoreEntry
	91,  // 139: podlaw.v1.OtherConclusion.entries:type_name -> podlaw.v1.OtherConclusion.EntriesEntry
	49,  // 140: podlaw.v1.Firing.rule:type_name -> podlaw.v1.RuleReference
	92,  // 141: podlaw.v1.Firing.bindings:type_name -> podlaw.v1.Firing.BindingsEntry
	50,  // 142: podlaw.v1.Firing.comparisons:type_name -> podlaw.v1.Comparison
	49,  // 143: podlaw.v1.Check.rule:type_name -> podlaw.v1.RuleReference
	51,  // 144: podlaw.v1.Check.explanation:type_name -> podlaw.v1.Explanation
	50,  // 145: podlaw.v1.Check.comparisons:type_name -> podlaw.v1.Comparison
	65,  // 146: podlaw.v1.DescribePolicyResponse.policy:type_name -> podlaw.v1.PolicyDescription
	69,  // 147: podlaw.v1.PolicyDescription.minors:type_name -> podlaw.v1.MinorDescription
	70,  // 148: podlaw.v1.PolicyDescription.questions:type_name -> podlaw.v1.QuestionDescription
	71,  // 149: podlaw.v1.PolicyDescription.rule_sets:type_name -> podlaw.v1.RuleSetDescription
	66,  // 150: podlaw.v1.PolicyDescription.field_reads:type_name -> podlaw.v1.FieldReads
	67,  // 151: podlaw.v1.FieldReads.fields:type_name -> podlaw.v1.FieldRead
	68,  // 152: podlaw.v1.FieldRead.uses:type_name -> podlaw.v1.FieldUse
	60,  // 153: podlaw.v1.Conclusions.MoreEntry.value:type_name -> podlaw.v1.OtherConclusion
	6,   // 154: podlaw.v1.PolicyService.Evaluate:input_type -> podlaw.v1.EvaluateRequest
	15,  // 155: podlaw.v1.PolicyService.BatchEvaluate:input_type -> podlaw.v1.BatchEvaluateRequest
	18,  // 156: podlaw.v1.PolicyService.EvaluateManifests:input_type -> podlaw.v1.EvaluateManifestsRequest
	63,  // 157: podlaw.v1.PolicyService.DescribePolicy:input_type -> podlaw.v1.DescribePolicyRequest
	14,  // 158: podlaw.v1.PolicyService.Evaluate:output_type -> podlaw.v1.EvaluateResponse
	16,  // 159: podlaw.v1.PolicyService.BatchEvaluate:output_type -> podlaw.v1.BatchEvaluateResponse
	20,  // 160: podlaw.v1.PolicyService.EvaluateManifests:output_type -> podlaw.v1.EvaluateManifestsResponse
	64,  // 161: podlaw.v1.PolicyService.DescribePolicy:output_type -> podlaw.v1.DescribePolicyResponse
	158, // [158:162] is the sub-list for method output_type
	154, // [154:158] is the sub-list for method input_type
	154, // [154:154] is the sub-list for extension type_name
	154, // [154:154] is the sub-list for extension extendee
	0,   // [0:154] is the sub-list for field type_name
}

func init() { file_podlaw_v1_policy_proto_init() }
func file_podlaw_v1_policy_proto_init() {
	if File_podlaw_v1_policy_proto != nil {
		return
	}
	file_podlaw_v1_policy_proto_msgTypes[5].OneofWrappers = []any{
		(*KubernetesObject_Manifest)(nil),
		(*KubernetesObject_Text)(nil),
		(*KubernetesObject_Pod)(nil),
		(*KubernetesObject_PersistentVolumeClaim)(nil),
		(*KubernetesObject_LimitRange)(nil),
		(*KubernetesObject_Node)(nil),
	}
	file_podlaw_v1_policy_proto_msgTypes[8].OneofWrappers = []any{}
	file_podlaw_v1_policy_proto_msgTypes[11].OneofWrappers = []any{
		(*BatchResult_Response)(nil),
		(*BatchResult_Error)(nil),
	}
	file_podlaw_v1_policy_proto_msgTypes[22].OneofWrappers = []any{}
	file_podlaw_v1_policy_proto_msgTypes[25].OneofWrappers = []any{}
	file_podlaw_v1_policy_proto_msgTypes[26].OneofWrappers = []any{}
	file_podlaw_v1_policy_proto_msgTypes[31].OneofWrappers = []any{}
	file_podlaw_v1_policy_proto_msgTypes[32].OneofWrappers = []any{}
	file_podlaw_v1_policy_proto_msgTypes[39].OneofWrappers = []any{}
	type x struct{}
	out := protoimpl.TypeBuilder{
		File: protoimpl.DescBuilder{
			GoPackagePath: reflect.TypeOf(x{}).PkgPath(),
			RawDescriptor: unsafe.Slice(unsafe.StringData(file_podlaw_v1_policy_proto_rawDesc), len(file_podlaw_v1_policy_proto_rawDesc)),
			NumEnums:      6,
			NumMessages:   87,
			NumExtensions: 0,
			NumServices:   1,
		},
		GoTypes:           file_podlaw_v1_policy_proto_goTypes,
		DependencyIndexes: file_podlaw_v1_policy_proto_depIdxs,
		EnumInfos:         file_podlaw_v1_policy_proto_enumTypes,
		MessageInfos:      file_podlaw_v1_policy_proto_msgTypes,
	}.Build()
	File_podlaw_v1_policy_proto = out.File
	file_podlaw_v1_policy_proto_goTypes = nil
	file_podlaw_v1_policy_proto_depIdxs = nil
}
