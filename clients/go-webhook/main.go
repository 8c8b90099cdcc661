// A validating admission webhook that asks podlaw about each new Pod, and again when the Pod is bound to a node:
//
//	go run . [-deny-bindings] [-protect-disks] [-reserve-disks] LISTEN CERT KEY PODLAW
//
// It needs the role in deploy/node-caller.yaml.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	podlaw "podlaw.dev/client/v1"
)

type webhook struct {
	client       podlaw.PolicyServiceClient
	cluster      *http.Client
	apiServer    *url.URL
	read         fields // what podlaw's rules read about a node
	denyBindings bool
	protectDisks bool
	reserveDisks bool
	recent       *recentBindings
	timeout      time.Duration
}

// object passes on JSON as it is, so that fields newer than this program's types reach the rules.
func object(manifest []byte) *podlaw.KubernetesObject {
	return &podlaw.KubernetesObject{Form: &podlaw.KubernetesObject_Manifest{Manifest: manifest}}
}

// get reads JSON from the API server or a kubelet. For many Pods each second, use informers instead.
func (h webhook) get(ctx context.Context, into any, address *url.URL) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), nil)
	if err != nil {
		return err
	}
	response, err := h.cluster.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("cannot read %s: %s", address.Path, response.Status)
	}
	return json.NewDecoder(response.Body).Decode(into)
}

// evaluate sends the Pod with its Namespace and LimitRanges: rules can read both.
func (h webhook) evaluate(ctx context.Context, request *admissionv1.AdmissionRequest) (*podlaw.EvaluateResponse, error) {
	var namespace, limitRanges json.RawMessage
	address := h.apiServer.JoinPath("api/v1/namespaces", request.Namespace)
	if err := h.get(ctx, &namespace, address); err != nil {
		return nil, err
	}
	if err := h.get(ctx, &limitRanges, address.JoinPath("limitranges")); err != nil {
		return nil, err
	}
	return h.ask(ctx, &podlaw.EvaluateRequest{
		Pod:         object(request.Object.Raw),
		LimitRanges: []*podlaw.KubernetesObject{object(limitRanges)},
		Namespace:   object(namespace),
		User:        &podlaw.User{Username: request.UserInfo.Username, Groups: request.UserInfo.Groups},
		Time:        time.Now().UTC().Format(time.RFC3339),
		Facets:      []string{"podRequests"}, // a small answer that still has all warnings, unlike "decision"
	})
}

// ask names the version of the API server, which can be upgraded at any time. The kubelet's version is in the Node.
func (h webhook) ask(ctx context.Context, question *podlaw.EvaluateRequest) (*podlaw.EvaluateResponse, error) {
	var version struct{ GitVersion, EmulationMajor, EmulationMinor string }
	if err := h.get(ctx, &version, h.apiServer.JoinPath("version")); err != nil {
		return nil, err
	}
	question.ControlPlane, question.AllowNearestKubernetes = version.GitVersion, true
	if version.EmulationMinor != "" {
		question.ControlPlane = version.EmulationMajor + "." + strings.TrimSuffix(version.EmulationMinor, "+")
	}
	return h.client.Evaluate(ctx, question)
}

func (h webhook) admit(ctx context.Context, request *admissionv1.AdmissionRequest) (*admissionv1.AdmissionResponse, error) {
	response := &admissionv1.AdmissionResponse{Allowed: true}
	if request.Kind.Kind != "Pod" || request.Operation != admissionv1.Create {
		return response, nil
	}
	answer, err := h.evaluate(ctx, request)
	if err != nil {
		return nil, err
	}
	if answer.Outcome == podlaw.Admission_ADMISSION_NOT_CHECKED {
		return nil, fmt.Errorf("%s", answer.Reason)
	}
	for _, finding := range answer.Verdict.Findings {
		if finding.Severity == podlaw.Severity_SEVERITY_WARNING {
			response.Warnings = append(response.Warnings, finding.Summary)
		}
	}
	requests := answer.Verdict.Conclusions.GetPodRequestNumbers()
	response.AuditAnnotations = map[string]string{"requests": fmt.Sprintf("%g cores, %.0f bytes", requests["cpu"], requests["memory"])}
	if response.Allowed = answer.Outcome == podlaw.Admission_ADMISSION_ADMITTED; !response.Allowed {
		response.Result = &metav1.Status{Code: http.StatusForbidden, Message: answer.Reason}
	}
	return response, nil
}

func (h webhook) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var review admissionv1.AdmissionReview
	if json.NewDecoder(http.MaxBytesReader(w, r.Body, 8<<20)).Decode(&review) != nil || review.Request == nil {
		http.Error(w, "not an AdmissionReview", http.StatusBadRequest)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), h.timeout)
	defer cancel()
	decide := h.admit
	if review.Request.Kind.Kind == "Binding" {
		decide = h.bind
	}
	response, err := decide(ctx, review.Request)
	if err != nil { // the failurePolicy of the webhook decides
		slog.Error("not checked", "pod", review.Request.Namespace+"/"+review.Request.Name, "error", err)
		http.Error(w, "podlaw did not check the Pod: "+err.Error(), http.StatusInternalServerError)
		return
	}
	response.UID = review.Request.UID
	w.Header().Set("Content-Type", "application/json")
	if err := json.NewEncoder(w).Encode(admissionv1.AdmissionReview{TypeMeta: review.TypeMeta, Response: response}); err != nil {
		log.Print(err)
	}
}

func main() {
	handler := webhook{recent: &recentBindings{byPod: map[types.UID]allowedBinding{}}}
	flag.BoolVar(&handler.denyBindings, "deny-bindings", false, "deny a binding if the Pod does not fit, or if it or another Pod is evicted")
	flag.BoolVar(&handler.protectDisks, "protect-disks", false,
		"like -deny-bindings, and also deny a binding if the Pod takes a disk beyond its threshold, although deleting images might free enough")
	flag.BoolVar(&handler.reserveDisks, "reserve-disks", false,
		"like -protect-disks, and also count what the annotated Pods of the node have yet to write (recommended)")
	flag.DurationVar(&handler.timeout, "timeout", 5*time.Second, "the time for a review")
	if flag.Parse(); flag.NArg() != 4 {
		log.Fatal("usage: webhook [-deny-bindings] [-protect-disks] [-reserve-disks] [-timeout 5s] LISTEN CERT KEY PODLAW")
	}
	handler.protectDisks = handler.protectDisks || handler.reserveDisks
	handler.denyBindings = handler.denyBindings || handler.protectDisks
	if err := json.Unmarshal(fieldsFile, &handler.read); err != nil {
		log.Fatal("fields.json: ", err)
	}
	connection, err := grpc.NewClient(flag.Arg(3), grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultServiceConfig(podlaw.ServiceConfig),
		grpc.WithDefaultCallOptions(grpc.MaxRetryRPCBufferSize(5<<20))) // gRPC retries only calls that fit
	if err != nil {
		log.Fatal(err)
	}
	// The file in KUBECONFIG or, in a Pod, its service account.
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(clientcmd.NewDefaultClientConfigLoadingRules(), nil).ClientConfig()
	if err != nil {
		log.Fatal(err)
	}
	handler.client = podlaw.NewPolicyServiceClient(connection)
	if handler.cluster, err = rest.HTTPClientFor(config); err != nil {
		log.Fatal(err)
	}
	if handler.apiServer, _, err = rest.DefaultServerUrlFor(config); err != nil {
		log.Fatal(err)
	}
	listener, err := net.Listen("tcp", flag.Arg(0))
	if err != nil {
		log.Fatal(err)
	}
	slog.SetDefault(slog.New(slog.NewJSONHandler(os.Stderr, nil)))
	fmt.Println("listening on", listener.Addr())
	server := http.Server{Handler: handler, ReadTimeout: 10 * time.Second}
	log.Fatal(server.ServeTLS(listener, flag.Arg(1), flag.Arg(2)))
}
