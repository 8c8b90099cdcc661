// Asks a podlaw server about a Pod: node example.js ADDRESS POD LIMIT-RANGE
const { readFileSync } = require('node:fs')
const grpc = require('@grpc/grpc-js')
const { loadSync } = require('@grpc/proto-loader')

const proto = `${__dirname}/../../proto` // your copy of this folder
// Without `defaults`, empty lists and `allowed: false` would be undefined.
const definition = loadSync('podlaw/v1/policy.proto', { defaults: true, includeDirs: [proto, `${proto}/include`] })
const { PolicyService } = grpc.loadPackageDefinition(definition).podlaw.v1
const serviceConfig = readFileSync(`${proto}/podlaw/v1/service_config.json`, 'utf8')

const [address, pod, limitRange] = process.argv.slice(2)
const request = { pod: { manifest: readFileSync(pod) }, limitRanges: [{ manifest: readFileSync(limitRange) }] }
const client = new PolicyService(address, grpc.credentials.createInsecure(), { 'grpc.service_config': serviceConfig })
client.evaluate(request, (error, response) => {
  if (error) throw error
  for (const finding of response.verdict.findings) console.log(`${finding.name}: ${finding.summary}`)
  console.log('digest:', response.verdict.digest)
  client.close()
})
