// Asks a podlaw server about a Pod: node example.js ADDRESS POD LIMIT-RANGE [NODE SUMMARY OTHER-POD...]
const { readFileSync } = require('node:fs')
const grpc = require('@grpc/grpc-js')
const { PolicyService, serviceConfig } = require('podlaw-client')

const [address, pod, limitRange, node, summary, ...otherPods] = process.argv.slice(2)
const read = (file) => ({ text: readFileSync(file, 'utf8') })
const request = { pod: read(pod), limitRanges: [read(limitRange)] }
if (process.env.NAMESPACE_FILE) request.namespace = read(process.env.NAMESPACE_FILE) // house rules can read its labels
if (node) {
  request.node = { node: read(node), summary: read(summary).text, pods: otherPods.map(read), signal: 'memory.available' }
  request.node.assumedUsage = { memory: '450Mi' } // a new Pod has no statistics
}
const client = new PolicyService(address, grpc.credentials.createInsecure(), {
  'grpc.service_config': serviceConfig,
  'grpc.per_rpc_retry_buffer_size': 5 << 20, // gRPC retries only calls that fit, each and together
  'grpc.retry_buffer_size': 1 << 30,
})
client.evaluate(request, (error, response) => {
  if (error) throw error
  console.log(response.outcome, response.reason)
  for (const finding of response.verdict.findings) console.log(`${finding.name}: ${finding.summary}`)
  const { qosClass = '', podRequestNumbers: { cpu = 0, memory = 0 } = {} } = response.verdict.conclusions ?? {}
  console.log(`QoS class ${qosClass}, requests ${cpu.toFixed(3)} cores and ${memory.toFixed(0)} bytes`)
  if (response.verdict.onNode) {
    const { fit, eviction, containers, ranks } = response.verdict.onNode
    console.log(`fits: ${fit?.fits}, evicted: ${eviction?.evicted}`)
    for (const { name, oomScoreAdj, cgroup } of containers) {
      if (oomScoreAdj != null) console.log(`container ${name}: oom_score_adj ${oomScoreAdj}, memory.max ${cgroup?.memoryMax}`)
    }
    for (const { rank, podCount, reason } of ranks) console.log(`eviction rank ${rank} of ${podCount}: ${reason}`)
  }
  console.log('digest:', response.verdict.digest)
  client.close()
})
