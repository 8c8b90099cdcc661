// A gRPC server that conforms to the profiles limit-range and qos, which docs/profiles.md specifies.
// It is a start for your own server: it checks only what those profiles cover, so it admits some invalid Pods.
//
// Usage: node server.js [ADDRESS]
// If you copy this folder, also copy proto/, and set PROTO_FOLDER below.
//
// To follow a call, read service.js and then admission.js.
const path = require('node:path')
const grpc = require('@grpc/grpc-js')
const { loadSync } = require('@grpc/proto-loader')
const { statusOf } = require('./errors')
const { batchEvaluate, evaluate } = require('./service')

const PROTO_FOLDER = path.join(__dirname, '..', '..', 'proto')
const DEFAULT_ADDRESS = '127.0.0.1:50051'

function loadService() {
  const definition = loadSync('podlaw/v1/policy.proto', {
    includeDirs: [PROTO_FOLDER, path.join(PROTO_FOLDER, 'include')],
    defaults: true, // an empty list is [] instead of undefined
    enums: String,
    oneofs: true, // `form` names the field that a KubernetesObject has
  })
  return grpc.loadPackageDefinition(definition).podlaw.v1.PolicyService.service
}

/** Returns the gRPC handler for a function that takes a request and returns a response. */
function handlerFor(method) {
  return (call, respond) => {
    try {
      respond(null, method(call.request))
    } catch (error) {
      respond(statusOf(error))
    }
  }
}

function serve(address) {
  const server = new grpc.Server()
  // gRPC answers the other methods with UNIMPLEMENTED.
  server.addService(loadService(), { Evaluate: handlerFor(evaluate), BatchEvaluate: handlerFor(batchEvaluate) })
  server.bindAsync(address, grpc.ServerCredentials.createInsecure(), (error, port) => {
    if (error) {
      console.error(`cannot listen on ${address}; pass another address, such as 127.0.0.1:0 for a free port`)
      process.exit(1)
    }
    const host = address.replace(/:\d+$/, '')
    console.log(`serving on ${host}:${port}`)
  })
}

serve(process.argv[2] ?? DEFAULT_ADDRESS)
