// The API of podlaw. You send a pod or a claim; podlaw returns what Kubernetes would do with its resources, and why.
//
// The main call is Evaluate(Pod, LimitRanges, NodeState). As JSON, with the texts of files shortened:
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
// Read `outcome` first, then `verdict.findings` and `verdict.on_node`. A part of the answer:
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
// Three fields answer with a yes or a no. Each holds for the input as it was sent, and later releases keep these meanings:
//
// | field | yes | no | neither |
// |---|---|---|---|
// | `outcome` | `ADMITTED`: the rules accept the object, under the LimitRanges and ResourceQuotas that you sent. The state of the node plays no part. | `REJECTED`: a rule rejects it. | `NOT_CHECKED`: an input that you did not send, or that cannot be read, could get it rejected. |
// | `fits` | `YES`: the Node has enough resources for the Pod's requests, and nothing in the input reports an obstacle. A missing condition is not an obstacle. Selectors, affinity and ports do not count. | `NO`: a resource is insufficient, or node pressure keeps the Pod away. The scheduler may still make room by preempting other Pods. | `UNKNOWN`: the Node is cordoned, is not Ready or has a taint that the Pod does not tolerate, or an input is missing. |
// | `evicted` | `YES`: the input shows that the kubelet evicts the Pod, for its storage limits or for any signal. An OOM kill is not an eviction. | `NO`: the Pod is within its storage limits, and node pressure spares it. With a `signal`, only the figures of that signal are needed. If the Node reports `DiskPressure` as False, podlaw needs no disk figures of the node, unless you assume a storage usage. The same goes for the other conditions. | `UNKNOWN`: a needed figure is missing, or the input shows pressure that may or may not reach the Pod. |
//
// For a Deployment or another workload, or for whole files, call EvaluateManifests.
//
// To generate a client, put the folders proto and proto/include on the import path.
//
// A comment that starts with "Advanced" marks what few callers need. Deprecated fields keep working. So do the internal
// ones for podlaw's own commands, which only the .proto file shows.
//
// Conventions: an absent text is "", an absent number 0, an absent list empty. Quantities are texts in Kubernetes'
// notation ("100m", "512Mi"). Field paths are those of the Kubernetes API, such as
// spec.containers[0].resources.limits[cpu].
//
// A rejected pod is an answer: status OK with a verdict. Errors contain google.rpc.ErrorInfo (domain "podlaw") with a
// reason:
//
// - INVALID_ARGUMENT, reason INVALID_REQUEST: the request has errors; google.rpc.BadRequest lists each field with a reason.
// - INVALID_ARGUMENT, reason DAMAGED_MESSAGE: the bytes are not a valid message.
// - RESOURCE_EXHAUSTED, reason BUSY: the server is overloaded; google.rpc.RetryInfo says when to retry.
// - RESOURCE_EXHAUSTED, reason ANSWER_TOO_LARGE: see max_answer_bytes. Without a reason: the request is too large.
// - DEADLINE_EXCEEDED, reason TOO_SLOW: the deadline of the client or of the server passed before the answer.
// - UNIMPLEMENTED, reason NOT_SUPPORTED: the policy does not cover the request.
// - UNAVAILABLE, reason NOT_LOADED: the server has no policy at the moment. STOPPING: it ends. WORKER_LOST: the process
//   that evaluated the request ended.
// - UNAUTHENTICATED, reason UNAUTHENTICATED; PERMISSION_DENIED, reason NOT_ALLOWED: see docs/service.md.
// - INTERNAL, reason FAULT: a bug in podlaw. Never treat it as "allowed".
//
// The reasons in google.rpc.BadRequest are INVALID, REQUIRED, MALFORMED, or the name of a limit:
//
// - TOO_LARGE: a manifest has more than 3 MiB or 200000 values, or the request needs more than 250000 combinations of
//   facts, such as containers with items of LimitRanges.
// - TOO_MANY: more than 256 LimitRanges, 100 facets, or 10000 entries in a list or map. Lists and maps that no rule
//   reads do not count, nor do those of the Pods on a node.
// - TOO_LONG: a name has more than 253 characters.
// - TOO_DEEP: a manifest in YAML has more than 100 levels. In JSON, deeper values are passed on unread.
//
// A request can have 4 MiB, and so can a response unless the request allows more. A response takes at most one second,
// or as long as the client's deadline allows, up to 30 seconds.
//
// The server logs the metadata x-request-id of each call, and returns it as trailing metadata. Without one, it creates one.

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
	// Evaluates a pod under its LimitRanges and on a node; also a claim, LimitRanges or the state of a node alone.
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
	// Evaluates a pod under its LimitRanges and on a node; also a claim, LimitRanges or the state of a node alone.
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
