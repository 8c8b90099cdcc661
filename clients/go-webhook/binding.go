package main

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	podlaw "podlaw.dev/client/v1"
)

// usageAnnotation says what a Pod will use, such as "memory=450Mi,ephemeral-storage=1Gi".
// Replace assumedUsage if you know better, for example from the Pod's siblings.
const usageAnnotation = "podlaw.dev/assumed-usage"

func assumedUsage(pod metav1.PartialObjectMetadata) map[string]string {
	usage := map[string]string{}
	for pair := range strings.SplitSeq(pod.Annotations[usageAnnotation], ",") {
		if resource, amount, _ := strings.Cut(pair, "="); strings.TrimSpace(pair) != "" {
			usage[strings.TrimSpace(resource)] = strings.TrimSpace(amount) // podlaw reports what is invalid
		}
	}
	return usage
}

// fields are the keys of a JSON object to keep. nil keeps the whole value.
type fields map[string]fields

//go:embed fields.json
var fieldsFile []byte

// trimmed keeps some fields of an object, or of each object in a list.
func trimmed(value json.RawMessage, keep fields) json.RawMessage {
	var members map[string]json.RawMessage
	var items []json.RawMessage
	switch {
	case keep == nil:
	case json.Unmarshal(value, &members) == nil:
		for key, member := range members {
			if inner, isRead := keep[key]; isRead {
				members[key] = trimmed(member, inner)
			} else {
				delete(members, key)
			}
		}
		value, _ = json.Marshal(members)
	case json.Unmarshal(value, &items) == nil:
		for i, item := range items {
			items[i] = trimmed(item, keep)
		}
		value, _ = json.Marshal(items)
	}
	return value
}

// kubelet returns the address of a node's kubelet. Asking it directly needs nodes/stats instead of nodes/proxy.
func kubelet(manifest []byte) (*url.URL, error) {
	var node corev1.Node
	if err := json.Unmarshal(manifest, &node); err != nil {
		return nil, err
	}
	port := strconv.Itoa(int(node.Status.DaemonEndpoints.KubeletEndpoint.Port))
	for _, address := range node.Status.Addresses {
		if address.Type == corev1.NodeInternalIP {
			return &url.URL{Scheme: "https", Host: net.JoinHostPort(address.Address, port)}, nil
		}
	}
	return nil, fmt.Errorf("node %s has no InternalIP", node.Name)
}

// nodeDocuments are a Node, its Pods, their usage and the kubelet's settings, as the cluster returns them.
type nodeDocuments struct {
	name                  string
	node, summary, config json.RawMessage
	pods                  []json.RawMessage
}

func (h webhook) readNode(ctx context.Context, name string) (nodeDocuments, error) {
	found := nodeDocuments{name: name}
	var pods struct{ Items []json.RawMessage }
	onNode := h.apiServer.JoinPath("api/v1/pods")
	onNode.RawQuery = url.Values{"fieldSelector": {"status.phase!=Succeeded,status.phase!=Failed,spec.nodeName=" + name}}.Encode()
	if err := errors.Join(h.get(ctx, &found.node, h.apiServer.JoinPath("api/v1/nodes", name)), h.get(ctx, &pods, onNode)); err != nil {
		return found, err
	}
	found.pods = pods.Items
	address, err := kubelet(found.node)
	if err != nil {
		return found, err
	}
	if err := h.get(ctx, &found.summary, address.JoinPath("stats/summary")); err != nil {
		return found, err
	}
	err = h.get(ctx, &found.config, address.JoinPath("configz"))
	return found, err
}

// nodeState keeps what podlaw's rules read of each document.
func (h webhook) nodeState(documents nodeDocuments) *podlaw.NodeState {
	state := &podlaw.NodeState{
		Node:          object(trimmed(documents.node, h.read["node"])),
		Summary:       string(trimmed(documents.summary, h.read["summary"])),
		KubeletConfig: string(trimmed(documents.config, h.read["configz"])),
	}
	for _, pod := range documents.pods {
		state.Pods = append(state.Pods, object(trimmed(pod, h.read["pod"])))
	}
	return state
}

// causesPressure reports whether the assumed usage takes the node beyond a threshold, whoever is evicted for it.
// Every release of podlaw that answers about a binding has this warning, and a missing input never causes it.
func causesPressure(answer *podlaw.EvaluateResponse) bool {
	return slices.ContainsFunc(answer.GetVerdict().GetFindings(), func(finding *podlaw.Finding) bool {
		return finding.Name == "later-cycles/causes-pressure"
	})
}

// fillsDisk reports whether such a threshold is one of a disk. If the Pod uses other resources too, it asks again without them.
func (h webhook) fillsDisk(ctx context.Context, question *podlaw.EvaluateRequest, answer *podlaw.EvaluateResponse) (bool, error) {
	onDisk := maps.Clone(question.Node.AssumedUsage)
	maps.DeleteFunc(onDisk, func(resource, _ string) bool { return !slices.Contains(diskResources, resource) })
	if len(onDisk) == 0 || !causesPressure(answer) {
		return false, nil
	}
	if len(onDisk) == len(question.Node.AssumedUsage) {
		return true, nil
	}
	aboutDisk := proto.CloneOf(question)
	aboutDisk.Node.AssumedUsage = onDisk
	answer, err := h.client.Evaluate(ctx, aboutDisk)
	return causesPressure(answer), err
}

// bind asks what the kubelet will do with a stored Pod on the node that the scheduler has chosen.
func (h webhook) bind(ctx context.Context, request *admissionv1.AdmissionRequest) (*admissionv1.AdmissionResponse, error) {
	start := time.Now()
	var binding corev1.Binding
	var pod json.RawMessage
	var metadata metav1.PartialObjectMetadata
	if err := json.Unmarshal(request.Object.Raw, &binding); err != nil {
		return nil, err
	}
	if err := h.get(ctx, &pod, h.apiServer.JoinPath("api/v1/namespaces", request.Namespace, "pods", binding.Name)); err != nil {
		return nil, err
	}
	if err := json.Unmarshal(pod, &metadata); err != nil {
		return nil, err
	}
	node, err := h.readNode(ctx, binding.Target.Name)
	if err != nil {
		return nil, err
	}
	state := h.nodeState(node)
	state.AssumedUsage = assumedUsage(metadata)
	question := &podlaw.EvaluateRequest{Operation: podlaw.Operation_OPERATION_BIND, Pod: object(trimmed(pod, h.read["pod"])),
		Node: state, Facets: []string{"onNode"}}
	answer, err := h.ask(ctx, question)
	if err != nil {
		return nil, err
	}
	fillsDisk := false
	if h.protectDisks {
		if fillsDisk, err = h.fillsDisk(ctx, question, answer); err != nil {
			return nil, err
		}
	}

	const yes, no = podlaw.Decision_DECISION_YES, podlaw.Decision_DECISION_NO
	onNode := answer.GetVerdict().GetOnNode()
	fits, evicted, victims := onNode.GetFit().GetFits(), onNode.GetEviction().GetEvicted(), []string{}
	for _, victim := range onNode.GetEviction().GetVictims() {
		if victim.Evicted == yes {
			victims = append(victims, victim.Pod)
		}
	}
	response := &admissionv1.AdmissionResponse{Allowed: true}
	for _, finding := range answer.GetVerdict().GetFindings() {
		response.Warnings = append(response.Warnings, finding.Summary)
	}
	isDenied := h.denyBindings && (fits == no || evicted == yes || len(victims) > 0 || fillsDisk)
	if h.reserveDisks && !isDenied {
		denial, err := h.reserveDisk(ctx, question, metadata, node, request.DryRun != nil && *request.DryRun)
		if err != nil {
			return nil, err
		}
		if isDenied = denial != ""; isDenied {
			response.Warnings = slices.Insert(response.Warnings, 0, denial)
		}
	}
	slog.Info("binding", "pod", request.Namespace+"/"+binding.Name, "node", binding.Target.Name,
		"fits", fits.String(), "evicted", evicted.String(), "victims", victims, "findings", response.Warnings,
		"sentBytes", proto.Size(question), "receivedBytes", proto.Size(answer), "milliseconds", time.Since(start).Milliseconds())
	if isDenied {
		return &admissionv1.AdmissionResponse{Result: &metav1.Status{Code: http.StatusForbidden, Message: strings.Join(response.Warnings, "; ")}}, nil
	}
	return response, nil
}
