// Asks a podlaw server about a Pod: go run ./example ADDRESS POD LIMIT-RANGE [NODE SUMMARY OTHER-POD...]
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	podlaw "podlaw.dev/client/v1"
)

func main() {
	connection, err := grpc.NewClient(os.Args[1], grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultServiceConfig(podlaw.ServiceConfig),
		grpc.WithDefaultCallOptions(grpc.MaxRetryRPCBufferSize(5<<20))) // gRPC retries only calls that fit
	if err != nil {
		log.Fatal(err)
	}
	defer connection.Close()
	request := &podlaw.EvaluateRequest{Pod: read(os.Args[2]), LimitRanges: []*podlaw.KubernetesObject{read(os.Args[3])}}
	if file := os.Getenv("NAMESPACE_FILE"); file != "" {
		request.Namespace = read(file) // house rules can read its labels
	}
	if len(os.Args) > 4 {
		request.Node = &podlaw.NodeState{Node: read(os.Args[4]), Summary: read(os.Args[5]).GetText(), Signal: "memory.available"}
		request.Node.AssumedUsage = map[string]string{"memory": "450Mi"} // a new Pod has no statistics
		for _, file := range os.Args[6:] {
			request.Node.Pods = append(request.Node.Pods, read(file))
		}
	}
	response, err := podlaw.NewPolicyServiceClient(connection).Evaluate(context.Background(), request)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(response.Outcome, response.Reason)
	for _, finding := range response.Verdict.Findings {
		fmt.Printf("%s: %s\n", finding.Name, finding.Summary)
	}
	qosClass, requests := response.Verdict.Conclusions.GetQosClass(), response.Verdict.Conclusions.GetPodRequestNumbers()
	fmt.Printf("QoS class %s, requests %.3f cores and %.0f bytes\n", qosClass, requests["cpu"], requests["memory"])
	if onNode := response.Verdict.OnNode; onNode != nil {
		fmt.Printf("fits: %s, evicted: %s\n", onNode.Fit.GetFits(), onNode.Eviction.GetEvicted())
		for _, container := range onNode.Containers {
			if container.OomScoreAdj != nil {
				fmt.Printf("container %s: oom_score_adj %d, memory.max %s\n", container.Name, *container.OomScoreAdj, container.Cgroup.GetMemoryMax())
			}
		}
		for _, rank := range onNode.Ranks {
			fmt.Printf("eviction rank %d of %d: %s\n", rank.Rank, rank.PodCount, rank.Reason)
		}
	}
	fmt.Println("digest:", response.Verdict.Digest)
}

func read(file string) *podlaw.KubernetesObject {
	manifest, err := os.ReadFile(file)
	if err != nil {
		log.Fatal(err)
	}
	return &podlaw.KubernetesObject{Form: &podlaw.KubernetesObject_Text{Text: string(manifest)}}
}
