// Asks a podlaw server about a Pod: java -cp CLASSPATH Example.java ADDRESS POD LIMIT-RANGE [NODE SUMMARY OTHER-POD...]
import com.google.gson.Gson;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import podlaw.v1.EvaluateRequest;
import podlaw.v1.KubernetesObject;
import podlaw.v1.PolicyServiceGrpc;

@SuppressWarnings("unchecked")
void main(String[] args) throws IOException {
  var request = EvaluateRequest.newBuilder().setPod(read(args[1])).addLimitRanges(read(args[2]));
  var namespace = System.getenv().getOrDefault("NAMESPACE_FILE", "");
  if (!namespace.isEmpty()) request.setNamespace(read(namespace)); // house rules can read its labels
  if (args.length > 3) {
    var node = request.getNodeBuilder().setNode(read(args[3])).setSummary(Files.readString(Path.of(args[4])))
        .setSignal("memory.available")
        .putAssumedUsage("memory", "450Mi"); // a new Pod has no statistics
    for (int i = 5; i < args.length; i++) node.addPods(read(args[i]));
  }
  var config = new InputStreamReader(PolicyServiceGrpc.class.getResourceAsStream("service_config.json"));
  var channel = Grpc.newChannelBuilder(args[0], InsecureChannelCredentials.create())
      .defaultServiceConfig(new Gson().fromJson(config, Map.class))
      .perRpcBufferLimit(5 << 20).retryBufferSize(1 << 30) // gRPC retries only calls that fit, each and together
      .build();
  var response = PolicyServiceGrpc.newBlockingStub(channel).evaluate(request.build());
  IO.println(response.getOutcome() + " " + response.getReason());
  var verdict = response.getVerdict();
  verdict.getFindingsList().forEach(finding -> IO.println(finding.getName() + ": " + finding.getSummary()));
  var totals = verdict.getConclusions();
  System.out.printf("QoS class %s, requests %.3f cores and %.0f bytes%n", totals.getQosClass(),
      totals.getPodRequestNumbersOrDefault("cpu", 0), totals.getPodRequestNumbersOrDefault("memory", 0));
  if (verdict.hasOnNode()) {
    var onNode = verdict.getOnNode();
    System.out.printf("fits: %s, evicted: %s%n", onNode.getFit().getFits(), onNode.getEviction().getEvicted());
    for (var container : onNode.getContainersList()) {
      if (!container.hasOomScoreAdj()) continue;
      System.out.printf("container %s: oom_score_adj %d, memory.max %s%n",
          container.getName(), container.getOomScoreAdj(), container.getCgroup().getMemoryMax());
    }
    for (var rank : onNode.getRanksList()) {
      System.out.printf("eviction rank %d of %d: %s%n", rank.getRank(), rank.getPodCount(), rank.getReason());
    }
  }
  IO.println("digest: " + verdict.getDigest());
  channel.shutdown();
}

KubernetesObject read(String file) throws IOException {
  return KubernetesObject.newBuilder().setText(Files.readString(Path.of(file))).build();
}
