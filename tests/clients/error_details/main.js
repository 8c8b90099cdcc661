// Asks for an unknown version, and prints the reason and the field from the details of the error.
const grpc = require('@grpc/grpc-js')
const { loadSync } = require('@grpc/proto-loader')

const files = ['podlaw/v1/policy.proto', 'google/rpc/error_details.proto']
const definitions = loadSync(files, { includeDirs: ['proto', 'proto/include'] })
const { PolicyService } = grpc.loadPackageDefinition(definitions).podlaw.v1
const service = new PolicyService(process.argv[2], grpc.credentials.createInsecure())

service.Evaluate({ pod: { text: '{}' }, kubernetes: '0.1' }, { deadline: Date.now() + 30_000 }, (error) => {
  const { details } = definitions['google.rpc.Status'].deserialize(error.metadata.get('grpc-status-details-bin')[0])
  const decode = (name) => definitions[name].deserialize(details.find((detail) => detail.type_url.endsWith(name)).value)
  console.log(decode('google.rpc.ErrorInfo').reason, decode('google.rpc.BadRequest').fieldViolations[0].field)
})
