// Asks for an unknown version, and prints the reason and the field from the details of the error.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	pb "example.com/caller/podlawv1"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
)

func main() {
	connection, err := grpc.NewClient(os.Args[1], grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		log.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()

	pod := &pb.KubernetesObject{Form: &pb.KubernetesObject_Text{Text: "{}"}}
	_, err = pb.NewPolicyServiceClient(connection).Evaluate(ctx, &pb.EvaluateRequest{Pod: pod, Kubernetes: "0.1"})
	for _, detail := range status.Convert(err).Details() {
		switch detail := detail.(type) {
		case *errdetails.ErrorInfo:
			fmt.Println(detail.GetReason())
		case *errdetails.BadRequest:
			fmt.Println(detail.GetFieldViolations()[0].GetField())
		}
	}
}
