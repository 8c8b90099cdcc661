// A validating admission webhook that asks podlaw about each new Pod: go run . LISTEN CERT KEY PODLAW
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	podlaw "podlaw.dev/client/v1"
)

type webhook struct{ client podlaw.PolicyServiceClient }

func (h webhook) admit(ctx context.Context, request *admissionv1.AdmissionRequest) (*admissionv1.AdmissionResponse, error) {
	response := &admissionv1.AdmissionResponse{UID: request.UID, Allowed: true}
	if request.Kind.Kind != "Pod" || request.Operation != admissionv1.Create {
		return response, nil
	}
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	answer, err := h.client.Evaluate(ctx, &podlaw.EvaluateRequest{
		Pod:  &podlaw.KubernetesObject{Form: &podlaw.KubernetesObject_Manifest{Manifest: request.Object.Raw}},
		User: &podlaw.User{Username: request.UserInfo.Username, Groups: request.UserInfo.Groups},
		Time: time.Now().UTC().Format(time.RFC3339),
	})
	if err != nil {
		return nil, err
	}
	if answer.Outcome == podlaw.Admission_ADMISSION_NOT_CHECKED {
		return nil, fmt.Errorf("%s", answer.Reason)
	}
	var rejections []string
	for _, finding := range answer.Verdict.Findings {
		if finding.Severity == podlaw.Severity_SEVERITY_REFUSED {
			rejections = append(rejections, finding.Summary)
		} else {
			response.Warnings = append(response.Warnings, finding.Summary)
		}
	}
	if response.Allowed = answer.Verdict.Allowed; !response.Allowed {
		response.Result = &metav1.Status{Code: http.StatusForbidden, Message: strings.Join(rejections, "; ")}
	}
	return response, nil
}

func (h webhook) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var review admissionv1.AdmissionReview
	if json.NewDecoder(http.MaxBytesReader(w, r.Body, 8<<20)).Decode(&review) != nil || review.Request == nil {
		http.Error(w, "not an AdmissionReview", http.StatusBadRequest)
		return
	}
	response, err := h.admit(r.Context(), review.Request)
	if err != nil { // the failurePolicy of the webhook decides
		http.Error(w, "podlaw did not check the Pod: "+err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	if err := json.NewEncoder(w).Encode(admissionv1.AdmissionReview{TypeMeta: review.TypeMeta, Response: response}); err != nil {
		log.Print(err)
	}
}

func main() {
	if len(os.Args) != 5 {
		log.Fatal("usage: webhook LISTEN CERT KEY PODLAW")
	}
	connection, err := grpc.NewClient(os.Args[4], grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultServiceConfig(podlaw.ServiceConfig))
	if err != nil {
		log.Fatal(err)
	}
	listener, err := net.Listen("tcp", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("listening on", listener.Addr())
	server := http.Server{Handler: webhook{podlaw.NewPolicyServiceClient(connection)}, ReadTimeout: 10 * time.Second}
	log.Fatal(server.ServeTLS(listener, os.Args[2], os.Args[3]))
}
