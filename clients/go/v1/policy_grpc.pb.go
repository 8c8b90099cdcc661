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

// Code generated by protoc-gen-go-grpc. DO NOT EDIT.
// versions:
// - protoc-gen-go-grpc v1.6.2
// - protoc             (unknown)
// source: podlaw/v1/policy.proto

package podlawv1

import (
	context "context"
	grpc "google.golang.org/grpc"
	codes "google.golang.org/grpc/codes"
	status "google.golang.org/grpc/status"
)

// This is a compile-time assertion to ensure that this generated file
// is compatible with the grpc package it is being compiled against.
// Requires gRPC-Go v1.64.0 or later.
const _ = grpc.SupportPackageIsVersion9

const (
	PolicyService_Evaluate_FullMethodName          = "/podlaw.v1.PolicyService/Evaluate"
	PolicyService_BatchEvaluate_FullMethodName     = "/podlaw.v1.PolicyService/BatchEvaluate"
	PolicyService_EvaluateManifests_FullMethodName = "/podlaw.v1.PolicyService/EvaluateManifests"
	PolicyService_DescribePolicy_FullMethodName    = "/podlaw.v1.PolicyService/DescribePolicy"
)

// PolicyServiceClient is the client API for PolicyService service.
//
// For semantics around ctx use and closing/ending streaming RPCs, please refer to https://pkg.go.dev/google.golang.org/grpc/?tab=doc#ClientConn.NewStream.
//
// Tells what Kubernetes does with the resources of an object, and why.
type PolicyServiceClient interface {
	// Evaluates a Pod under its LimitRanges, and optionally on a node. It can also evaluate a PVC, or only LimitRanges,
	// or only the state of a node.
	Evaluate(ctx context.Context, in *EvaluateRequest, opts ...grpc.CallOption) (*EvaluateResponse, error)
	// Evaluates many requests in one call.
	BatchEvaluate(ctx context.Context, in *BatchEvaluateRequest, opts ...grpc.CallOption) (*BatchEvaluateResponse, error)
	// Evaluates everything in manifests, including Deployments and other workloads, as `podlaw evaluate` does.
	EvaluateManifests(ctx context.Context, in *EvaluateManifestsRequest, opts ...grpc.CallOption) (*EvaluateManifestsResponse, error)
	// Returns the rule sets, Kubernetes versions and questions of the policy.
	DescribePolicy(ctx context.Context, in *DescribePolicyRequest, opts ...grpc.CallOption) (*DescribePolicyResponse, error)
}

type policyServiceClient struct {
	cc grpc.ClientConnInterface
}

func NewPolicyServiceClient(cc grpc.ClientConnInterface) PolicyServiceClient {
	return &policyServiceClient{cc}
}

func (c *policyServiceClient) Evaluate(ctx context.Context, in *EvaluateRequest, opts ...grpc.CallOption) (*EvaluateResponse, error) {
	cOpts := append([]grpc.CallOption{grpc.StaticMethod()}, opts...)
	out := new(EvaluateResponse)
	err := c.cc.Invoke(ctx, PolicyService_Evaluate_FullMethodName, in, out, cOpts...)
	if err != nil {
		return nil, err
	}
	return out, nil
}

func (c *policyServiceClient) BatchEvaluate(ctx context.Context, in *BatchEvaluateRequest, opts ...grpc.CallOption) (*BatchEvaluateResponse, error) {
	cOpts := append([]grpc.CallOption{grpc.StaticMethod()}, opts...)
	out := new(BatchEvaluateResponse)
	err := c.cc.Invoke(ctx, PolicyService_BatchEvaluate_FullMethodName, in, out, cOpts...)
	if err != nil {
		return nil, err
	}
	return out, nil
}

func (c *policyServiceClient) EvaluateManifests(ctx context.Context, in *EvaluateManifestsRequest, opts ...grpc.CallOption) (*EvaluateManifestsResponse, error) {
	cOpts := append([]grpc.CallOption{grpc.StaticMethod()}, opts...)
	out := new(EvaluateManifestsResponse)
	err := c.cc.Invoke(ctx, PolicyService_EvaluateManifests_FullMethodName, in, out, cOpts...)
	if err != nil {
		return nil, err
	}
	return out, nil
}

func (c *policyServiceClient) DescribePolicy(ctx context.Context, in *DescribePolicyRequest, opts ...grpc.CallOption) (*DescribePolicyResponse, error) {
	cOpts := append([]grpc.CallOption{grpc.StaticMethod()}, opts...)
	out := new(DescribePolicyResponse)
	err := c.cc.Invoke(ctx, PolicyService_DescribePolicy_FullMethodName, in, out, cOpts...)
	if err != nil {
		return nil, err
	}
	return out, nil
}

// PolicyServiceServer is the server API for PolicyService service.
// All implementations must embed UnimplementedPolicyServiceServer
// for forward compatibility.
//
// Tells what Kubernetes does with the resources of an object, and why.
type PolicyServiceServer interface {
	// Evaluates a Pod under its LimitRanges, and optionally on a node. It can also evaluate a PVC, or only LimitRanges,
	// or only the state of a node.
	Evaluate(context.Context, *EvaluateRequest) (*EvaluateResponse, error)
	// Evaluates many requests in one call.
	BatchEvaluate(context.Context, *BatchEvaluateRequest) (*BatchEvaluateResponse, error)
	// Evaluates everything in manifests, including Deployments and other workloads, as `podlaw evaluate` does.
	EvaluateManifests(context.Context, *EvaluateManifestsRequest) (*EvaluateManifestsResponse, error)
	// Returns the rule sets, Kubernetes versions and questions of the policy.
	DescribePolicy(context.Context, *DescribePolicyRequest) (*DescribePolicyResponse, error)
	mustEmbedUnimplementedPolicyServiceServer()
}

// UnimplementedPolicyServiceServer must be embedded to have
// forward compatible implementations.
//
// NOTE: this should be embedded by value instead of pointer to avoid a nil
// pointer dereference when methods are called.
type UnimplementedPolicyServiceServer struct{}

func (UnimplementedPolicyServiceServer) Evaluate(context.Context, *EvaluateRequest) (*EvaluateResponse, error) {
	return nil, status.Error(codes.Unimplemented, "method Evaluate not implemented")
}
func (UnimplementedPolicyServiceServer) BatchEvaluate(context.Context, *BatchEvaluateRequest) (*BatchEvaluateResponse, error) {
	return nil, status.Error(codes.Unimplemented, "method BatchEvaluate not implemented")
}
func (UnimplementedPolicyServiceServer) EvaluateManifests(context.Context, *EvaluateManifestsRequest) (*EvaluateManifestsResponse, error) {
	return nil, status.Error(codes.Unimplemented, "method EvaluateManifests not implemented")
}
func (UnimplementedPolicyServiceServer) DescribePolicy(context.Context, *DescribePolicyRequest) (*DescribePolicyResponse, error) {
	return nil, status.Error(codes.Unimplemented, "method DescribePolicy not implemented")
}
func (UnimplementedPolicyServiceServer) mustEmbedUnimplementedPolicyServiceServer() {}
func (UnimplementedPolicyServiceServer) testEmbeddedByValue()                       {}

// UnsafePolicyServiceServer may be embedded to opt out of forward compatibility for this service.
// Use of this interface is not recommended, as added methods to PolicyServiceServer will
// result in compilation errors.
type UnsafePolicyServiceServer interface {
	mustEmbedUnimplementedPolicyServiceServer()
}

func RegisterPolicyServiceServer(s grpc.ServiceRegistrar, srv PolicyServiceServer) {
	// If the following call panics, it indicates UnimplementedPolicyServiceServer was
	// embedded by pointer and is nil.  This will cause panics if an
	// unimplemented method is ever invoked, so we test this at initialization
	// time to prevent it from happening at runtime later due to I/O.
	if t, ok := srv.(interface{ testEmbeddedByValue() }); ok {
		t.testEmbeddedByValue()
	}
	s.RegisterService(&PolicyService_ServiceDesc, srv)
}

func _PolicyService_Evaluate_Handler(srv interface{}, ctx context.Context, dec func(interface{}) error, interceptor grpc.UnaryServerInterceptor) (interface{}, error) {
	in := new(EvaluateRequest)
	if err := dec(in); err != nil {
		return nil, err
	}
	if interceptor == nil {
		return srv.(PolicyServiceServer).Evaluate(ctx, in)
	}
	info := &grpc.UnaryServerInfo{
		Server:     srv,
		FullMethod: PolicyService_Evaluate_FullMethodName,
	}
	handler := func(ctx context.Context, req interface{}) (interface{}, error) {
		return srv.(PolicyServiceServer).Evaluate(ctx, req.(*EvaluateRequest))
	}
	return interceptor(ctx, in, info, handler)
}

func _PolicyService_BatchEvaluate_Handler(srv interface{}, ctx context.Context, dec func(interface{}) error, interceptor grpc.UnaryServerInterceptor) (interface{}, error) {
	in := new(BatchEvaluateRequest)
	if err := dec(in); err != nil {
		return nil, err
	}
	if interceptor == nil {
		return srv.(PolicyServiceServer).BatchEvaluate(ctx, in)
	}
	info := &grpc.UnaryServerInfo{
		Server:     srv,
		FullMethod: PolicyService_BatchEvaluate_FullMethodName,
	}
	handler := func(ctx context.Context, req interface{}) (interface{}, error) {
		return srv.(PolicyServiceServer).BatchEvaluate(ctx, req.(*BatchEvaluateRequest))
	}
	return interceptor(ctx, in, info, handler)
}

func _PolicyService_EvaluateManifests_Handler(srv interface{}, ctx context.Context, dec func(interface{}) error, interceptor grpc.UnaryServerInterceptor) (interface{}, error) {
	in := new(EvaluateManifestsRequest)
	if err := dec(in); err != nil {
		return nil, err
	}
	if interceptor == nil {
		return srv.(PolicyServiceServer).EvaluateManifests(ctx, in)
	}
	info := &grpc.UnaryServerInfo{
		Server:     srv,
		FullMethod: PolicyService_EvaluateManifests_FullMethodName,
	}
	handler := func(ctx context.Context, req interface{}) (interface{}, error) {
		return srv.(PolicyServiceServer).EvaluateManifests(ctx, req.(*EvaluateManifestsRequest))
	}
	return interceptor(ctx, in, info, handler)
}

func _PolicyService_DescribePolicy_Handler(srv interface{}, ctx context.Context, dec func(interface{}) error, interceptor grpc.UnaryServerInterceptor) (interface{}, error) {
	in := new(DescribePolicyRequest)
	if err := dec(in); err != nil {
		return nil, err
	}
	if interceptor == nil {
		return srv.(PolicyServiceServer).DescribePolicy(ctx, in)
	}
	info := &grpc.UnaryServerInfo{
		Server:     srv,
		FullMethod: PolicyService_DescribePolicy_FullMethodName,
	}
	handler := func(ctx context.Context, req interface{}) (interface{}, error) {
		return srv.(PolicyServiceServer).DescribePolicy(ctx, req.(*DescribePolicyRequest))
	}
	return interceptor(ctx, in, info, handler)
}

// PolicyService_ServiceDesc is the grpc.ServiceDesc for PolicyService service.
// It's only intended for direct use with grpc.RegisterService,
// and not to be introspected or modified (even as a copy)
var PolicyService_ServiceDesc = grpc.ServiceDesc{
	ServiceName: "podlaw.v1.PolicyService",
	HandlerType: (*PolicyServiceServer)(nil),
	Methods: []grpc.MethodDesc{
		{
			MethodName: "Evaluate",
			Handler:    _PolicyService_Evaluate_Handler,
		},
		{
			MethodName: "BatchEvaluate",
			Handler:    _PolicyService_BatchEvaluate_Handler,
		},
		{
			MethodName: "EvaluateManifests",
			Handler:    _PolicyService_EvaluateManifests_Handler,
		},
		{
			MethodName: "DescribePolicy",
			Handler:    _PolicyService_DescribePolicy_Handler,
		},
	},
	Streams:  []grpc.StreamDesc{},
	Metadata: "podlaw/v1/policy.proto",
}
